"""The page of a paper: the sheet as a form, and beside it what is left to do until it leaves."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Annotated, Any, Final, Literal
from urllib.parse import parse_qsl

from attrs import evolve
from fastapi import APIRouter, Depends, Form, HTTPException, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.editor.filling import Filling, OvertakenError
from pbj_rules.app.editor.proposals import load_earlier, proposals
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.places import called, remedy
from pbj_rules.app.permissions.access import LONGEST_REASON
from pbj_rules.app.stage_forms.paper_day import preview_paper
from pbj_rules.app.stage_forms.preview import join_marks
from pbj_rules.app.stage_forms.sent_day import DAY, SentDay
from pbj_rules.app.stage_forms.submitting import submit_sheet
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.editor.day_box import collect_day
from pbj_rules.app.web.editor.stage_fields import collect_reasons
from pbj_rules.app.web.forms import SentForm, select_texts
from pbj_rules.app.web.records.issued import show_copy
from pbj_rules.app.web.rendering import describe_problem, page, rendered
from pbj_rules.app.workflow.drafts import explain_kept, find_addable, find_name
from pbj_rules.app.workflow.progress import papers_by_sop
from pbj_rules.documents.forms.form import FormValue
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.pdf import to_pdf
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.errors import InputError, Refusal, reraise_outage
from pbj_rules.importing.tables.questions import UnansweredError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import value_at
from pbj_rules.office.issuing.refusal import UNCONFIRMED, select_questions
from pbj_rules.review.approval.reviewing import explain_draft
from pbj_rules.values.parse import format_value

ROUTES: Final = APIRouter(prefix="/paket/{number}/naskah/{paper}", include_in_schema=False)
# Seconds that somebody waits for the print view, and what they do where there is none.
_PATIENCE: Final = 30
_INSTEAD: Final = "unduh berkas Word naskah ini, lalu lihat cetakannya di sana"
# Why a value stands there that nobody typed.
_SOURCES: Final = {
    "turunan": "mengikuti isian lain",
    "jadwal": "menurut jadwal",
    "lazim": "yang lazim ditulis",
    "profil": "dari profil kantor",
    "register": "diberikan ketika terbit",
}


def _sheet(request: Request, _: Asking, number: int, paper: str) -> Sheet:
    package = desk_of(request).package(number)
    with suppress(InputError):  # the issued papers of a broken package stay in reach
        paper = find_name(package, paper) or paper
    return Sheet(package, paper)


async def _filling(request: Request, who: Asking, number: int, paper: str) -> Filling:
    return Filling(desk_of(request), number, paper, who.name)


Shown = Annotated[Sheet, Depends(_sheet)]
By = Annotated[Filling, Depends(_filling)]
Text = Annotated[str, Form()]
Texts = Annotated[list[str], Form()]
SomeTexts = Annotated[tuple[str, ...], Form()]
Change = Annotated[Literal["tambah", "hapus", "kosongkan"], Form()]
PasteMode = Annotated[Literal["", "ganti", "timpa"], Form()]


@ROUTES.get("")
def paper_page(request: Request, sheet: Shown) -> Response:
    """The paper, to be filled in."""
    return _page(request, sheet)


@ROUTES.get("/rak")
def others(request: Request, sheet: Shown) -> Response:
    """The papers of the package, which take longer than this one."""
    return page(request, "_rak.html", lembar=sheet, kelompok=papers_by_sop(sheet.package))


@ROUTES.get("/usul")
def proposed(request: Request, sheet: Shown) -> dict[str, tuple[str, ...]]:
    """What may be meant at each blank."""
    with desk_of(request).open_access() as access:
        return proposals(sheet, load_earlier(access, sheet.package.stored))


@ROUTES.get("/konsep.docx")
def word(request: Request, sheet: Shown, bertanggal: str = "", tinjau: str = "") -> Response:
    """The Word file: the draft, or what left. ``bertanggal``: with its page's day.

    ``tinjau``: a draft comes with comments on why it exists, and on the words that rules decided.
    """
    paper = _explain_paper(sheet) if tinjau else _date_paper(request, sheet, bertanggal)
    return _file(paper.content, paper.name, WORD)


@ROUTES.get("/cetakan.pdf")
def print_view(request: Request, sheet: Shown, bertanggal: str = "") -> Response:
    """The same as it will be printed."""
    paper = _date_paper(request, sheet, bertanggal)
    try:
        (printed,) = to_pdf([paper], limit=_PATIENCE)
    except InputError as error:  # what helps whoever runs the program does not help whoever looks at a page
        raise InputError(evolve(one, expected="", remedy=_INSTEAD) for one in error.problems) from error
    return _file(printed.content, printed.name, "application/pdf")


@ROUTES.post("/isi")
def fill(request: Request, by: By, tempat: Texts, nilai: Texts, dulu: Texts) -> Response:
    """Takes what was typed: of one value, or of the whole list of blanks."""
    texts, seen = _paired(tempat, nilai), _paired(tempat, dulu)
    return _changed(request, lambda: (by.type(texts, seen), ""))


@ROUTES.post("/baris")
def change_rows(
    request: Request, by: By, baris: Text, buat: Change, kolom: SomeTexts = (), nilai: SomeTexts = ()
) -> Response:
    """Adds a row with what its columns begin with, takes one away, or says that there are none."""
    first = _paired(kolom, nilai)
    return _changed(request, lambda: (by.change_rows(baris, buat, first), ""))


@ROUTES.post("/pihak")
def pick_party(request: Request, by: By, tempat: Text, kunci: Text) -> Response:
    """Copy a supplier or official from an earlier package."""
    return _changed(request, lambda: (by.pick(tempat, kunci), "Disalin dari paket terdahulu."))


@ROUTES.post("/tempel")
def paste(
    request: Request, by: By, tempat: Text, teks: Text, cara: PasteMode = "", jawaban: Annotated[str, Form()] = ""
) -> Response:
    """Takes rows from a spreadsheet. ``jawaban``: the replies to its questions, as a query string."""
    return _changed(request, lambda: by.paste(tempat, teks, cara, dict(parse_qsl(jawaban))))


@ROUTES.post("/urung")
def undo(request: Request, by: By) -> Response:
    """Takes back the latest change of whoever asks."""
    return _changed(request, lambda: (by.undo(), "Perubahan terakhir dibatalkan."))


@ROUTES.post("/koreksi")
def correct(request: Request, by: By, sebab: Text, juga: SomeTexts = (), semua: Text = "") -> Response:
    """Begin the correction of an issued paper, and of those in ``juga``. ``semua``: of all, and go on to their form."""
    if semua:
        package = by.session.package(by.package)
        others = [one.id for one in Sheet(package, by.paper).repeating if not package.withholds(one.id)]
        package = by.correct(sebab, others).package
        begun = [paper.naskah for paper in package.pending if paper.dimulai and not package.withholds(paper.naskah)]
        return RedirectResponse(f"/paket/{by.package}/tahap?hanya={','.join(begun)}", 303)
    return _changed(request, lambda: (by.correct(sebab, juga), ""))


@ROUTES.post("/terbit")
def issue(
    request: Request,
    by: By,
    sent: SentForm,
    pemeriksaan: SomeTexts = (),
    alasan: SomeTexts = (),
    usulan: Text = "",
    tanggal_naskah: Text = "",
    hari_dibuka: Text = "",
    hari_semula: Text = "",
) -> Response:
    """Issue the paper, with the reasons for what a check calls wrong, and the answers to its questions.

    ``usulan``: the digest of what was shown.
    """
    day = SentDay(tanggal_naskah, hari_dibuka, hari_semula) if tanggal_naskah or hari_dibuka else None
    with Refusal() as refusal:
        submit_sheet(by, _paired(pemeriksaan, alasan) | collect_reasons(select_texts(sent)), usulan, day)
        return _back(request)
    if any(problem.path == DAY for problem in refusal.problems):
        day = None
    return _page(request, Sheet(by.session.package(by.package), by.paper), 422, InputError(refusal.problems), day)


def _date_paper(request: Request, sheet: Sheet, is_dated: str) -> Paper:
    if not is_dated or sheet.issued is not None:
        return sheet.paper
    return preview_paper(desk_of(request), sheet).sheets[0].paper


def _explain_paper(sheet: Sheet) -> Paper:
    if sheet.copy is not None:
        return sheet.paper
    (draft,) = sheet.prepared.render_drafts([PaperKey.from_name(sheet.name).name])
    state = sheet.prepared.reference
    return explain_draft(state.case, state.result, state.profile, state.regulation, draft)


def _paired(names: Sequence[str], values: Sequence[str]) -> dict[str, str]:
    """What a form says in two fields that it repeats side by side."""
    if len(names) != len(values):
        raise HTTPException(400)
    return dict(zip(names, values, strict=True))


def _page(
    request: Request, sheet: Sheet, status: int = 200, refused: InputError | None = None, day: SentDay | None = None
) -> Response:
    if sheet.copy is not None and not (sheet.has_form and sheet.name in sheet.package.produced):
        return show_copy(request, sheet.package.stored.id, sheet.copy, outdated=not sheet.has_form)
    with desk_of(request).open_access() as access:
        owner = None if sheet.issued else access.find_owner(sheet.package, sheet.name)
    values = {"pemilik": owner, "batas": LONGEST_REASON}
    return page(request, "naskah.html", status, **values, **_told(request, sheet, refused=refused, day=day))


def _told(
    request: Request,
    sheet: Sheet,
    news: str = "",
    refused: InputError | None = None,
    *,
    changed: bool = False,
    day: SentDay | None = None,
) -> dict[str, Any]:
    """What the templates of a paper are given. ``isian``: what can be filled in, which issued papers have no more."""
    preview = preview_paper(desk_of(request), sheet, day)
    sheet = preview.sheets[0] if preview.sheets else sheet
    form, package = sheet.form, f"/paket/{sheet.package.stored.id}"
    open_values = () if sheet.issued else (*form.values.values(), *sheet.unseen, *form.optional)
    return {
        "lembar": sheet,
        "alamat_paket": package,
        "alamat_naskah": f"{package}/naskah/{sheet.name}",
        "isian": {one.place: _describe_input(sheet, one) for one in open_values if one.place not in sheet.numbers},
        "salah": [problem for problem in refused.problems if problem.kode != UNCONFIRMED] if refused else (),
        "sebut": partial(called, sheet.package),
        "perbaikan": partial(remedy, sheet.package),
        "lihat": preview,
        **collect_day(preview),
        "tanda": join_marks,
        "ditagih": select_questions(refused.problems if refused else ()),
        "sekolom": sheet.open_ticks,
        "berikutnya": find_addable(sheet.package, form.id),
        "dapat_dihapus": sheet.is_supplementary and not explain_kept(sheet.package, sheet.name),
        "kabar": news,
        "baru": changed,
    }


def _describe_input(sheet: Sheet, one: FormValue) -> dict[str, Any]:
    """Return an input as the page's script reads it. ``dulu`` is sent back, to notice another person's change."""
    package = sheet.package
    elsewhere = one.place.startswith("isian.") and not one.place.startswith(f"{sheet.place}.")
    is_issued = index_place(one.place) in package.binding.held.places and sheet.prepared is package.bound
    origins = ["dari naskah yang sudah terbit" if is_issued else _SOURCES.get(one.source, "")]
    if one.place.startswith(("paket.", "penyedia[", "pejabat.")):
        origins.append("sama di semua naskah")
    typed = format_value(one.kind, value_at(package.stored.file, one.place))
    is_given = package.is_given_day(one.place)
    return {
        "judul": called(package, one.place) if elsewhere else one.title,
        "jenis": one.kind,
        "pilihan": list(one.choices),
        "asal": " · ".join(filter(None, origins)),
        "isi": typed or format_value(one.kind, one.value),
        "dulu": "" if is_given else typed,
    }


def _changed(request: Request, change: Callable[[], tuple[Sheet, str]]) -> Response:
    """Makes a change and gives the paper as it is then: to our script in parts, to a plain form as its page.

    What is refused, the script shows where it was typed.
    """
    if "application/json" not in request.headers.get("accept", ""):
        sheet, _ = change()
        is_shown = sheet.has_form or sheet.issued is not None
        return _back(request) if is_shown else RedirectResponse(f"/paket/{sheet.package.id}", 303)
    try:
        sheet, news = change()
    except UnansweredError as error:
        question = error.questions[0]
        return JSONResponse({"salah": question.text, "tanya": question.key, "pilihan": list(question.choices.items())})
    except InputError as error:
        reraise_outage(error)
        return JSONResponse({"salah": describe_problem(error.problems[0]), "kode": error.problems[0].kode})
    except OvertakenError as error:
        who, when = error.change.who, error.change.when
        became = f"mengubahnya menjadi “{error.now}”" if error.now else "mengosongkannya"
        return JSONResponse({"salah": f"{who} {became} pukul {when:%H.%M}.", "kini": error.now})
    if not sheet.has_form:  # the change is saved, so an error would mislead
        beside = rendered("_tidak_dibuat.html", paket=sheet.package)
        return JSONResponse({"lembar": "", "isian": {}, "samping": beside})
    told = _told(request, sheet, news, changed=True)
    beside = rendered("_samping.html", saya=request.state.person, **told)
    return JSONResponse({"lembar": told["lembar"].html, "isian": told["isian"], "samping": beside})


def _back(request: Request) -> Response:
    return RedirectResponse(request.url.path.rpartition("/")[0], 303)


def _file(content: bytes, name: str, kind: str) -> Response:
    return Response(content, media_type=kind, headers={"Content-Disposition": f'inline; filename="{name}"'})
