"""The pages of packages: a new one, and one with its question, decisions and papers."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from heapq import merge
from itertools import dropwhile
from operator import attrgetter
from typing import Annotated, Any, Final
from urllib.parse import quote, urlencode

from attrs import evolve
from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.proposals import list_models
from pbj_rules.app.packages import places
from pbj_rules.app.packages.awaiting import list_due_findings
from pbj_rules.app.packages.copies import paper_with
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_reviews import list_returned
from pbj_rules.app.packages.places import remedy
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.packages.winners import name_supplier
from pbj_rules.app.packages.work import arrange_tasks
from pbj_rules.app.permissions.redaction import HIDDEN
from pbj_rules.app.purchases.service import Purchases
from pbj_rules.app.records.legal import list_verdicts, signatures
from pbj_rules.app.records.points import count_open
from pbj_rules.app.records.recap import list_paid
from pbj_rules.app.stage_forms.paper_sets import can_make_pdf
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.forms import SentTexts
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.web.workflow.repair import show_repair
from pbj_rules.app.web.workflow.rounds import describe_ending
from pbj_rules.app.workflow import decided, progress
from pbj_rules.app.workflow.beginning import new_package
from pbj_rules.app.workflow.drafts import list_addable
from pbj_rules.app.workflow.follow_ups import find_first_round_answer
from pbj_rules.app.workflow.known_values import find_only_unit
from pbj_rules.app.workflow.methods import describe_method, is_small_purchase
from pbj_rules.app.workflow.questioning import Asked, asked_again, asked_now, find_open_question, parse_answer
from pbj_rules.app.workflow.reports import describe_omitted
from pbj_rules.app.workflow.screening import screen_package
from pbj_rules.app.workflow.sittings import describe_dropped, list_sitting_questions, save_answers
from pbj_rules.documents.papers.profile_guards import GUARDED_PARTS
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.language.tree import Kind
from pbj_rules.errors import Refusal
from pbj_rules.store import Change
from pbj_rules.store.package_list.summaries import KINDS, get_kind
from pbj_rules.store.signoffs import SignOff
from pbj_rules.values.parse import format_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
Answers = Annotated[tuple[str, ...], Form()]
Text = Annotated[str, Form()]
_FOLLOWING: Final = "lalu:"


@ROUTES.get("/baru")
def blank_package(request: Request, _: Asking, seperti: str = "", perihal: str = "") -> Response:
    """What is needed to begin a package. ``seperti``: the earlier one that it is to be like."""
    asked = dict.fromkeys(("nama", "perangkat_daerah", "jenis", "pagu", "sop", "tahun_anggaran"), "")
    if perihal in ("", "paket") and not seperti:
        with desk_of(request).open_access() as access:
            asked["perangkat_daerah"] = find_only_unit(access)
    today = format_value("tanggal", desk_of(request).now().date())
    return _new(request, asked | {"seperti": seperti, "tanggal": today}, {}, perihal)


@ROUTES.post("/baru")
def begin(
    request: Request,
    who: Asking,
    nama: Text = "",
    perangkat_daerah: Text = "",
    jenis: Text = "",
    pagu: Text = "",
    sop: Text = "",
    seperti: Text = "",
    metode: Text = "",
    tanggal: Text = "",
    tahun_anggaran: Text = "",
) -> Response:
    """Begins a package; where something is wrong, what was typed stays."""
    given = {"nama": nama, "perangkat_daerah": perangkat_daerah, "jenis": jenis, "pagu": pagu, "sop": sop}
    given["seperti"] = seperti if re.fullmatch("[0-9]{1,9}", seperti) else ""
    given |= {"tanggal": tanggal, "tahun_anggaran": tahun_anggaran}
    with Refusal() as refusal:
        return _to(new_package(desk_of(request), who.name, metode=metode, **given))
    wrong = {(one.path or "").rpartition(".")[2]: describe_problem(one) for one in reversed(refusal.problems)}
    return _new(request, given, wrong)


@ROUTES.get("/paket/{number}")
def package(request: Request, found: Requested) -> Response:
    """Where a package stands, and what to do now."""
    return show_repair(request, found) if found.faults else _package(request, found)


@ROUTES.post("/paket/{number}/jawaban")
def answer(
    request: Request,
    who: Asking,
    number: int,
    fakta: Text,
    kunjungan: Annotated[int, Form()],
    sent: SentTexts,
    nilai: Answers = (),
    ke_tahap: Text = "",
) -> Response:
    """Answer the question that the page showed, and those of its sitting (``lalu:<fact>``) that then come next.

    A question that somebody answered meanwhile is not answered again.
    """
    desk = desk_of(request)
    now = desk.package(number)
    following = {name.removeprefix(_FOLLOWING): text for name, text in sent.items() if name.startswith(_FOLLOWING)}
    following = {fact: text for fact, text in following.items() if text}
    asked = find_open_question(now, fakta, kunjungan)
    if asked is None:
        return _package(request, now, "Pertanyaan itu baru saja dijawab. Ini yang berikut.", 409, chosen=following)
    with Refusal() as refusal:
        value = parse_answer(asked.question, nilai, desk.now().date(), is_signed=asked.is_calculated)
        answered, dropped = save_answers(desk, now, who.name, fakta, value, following)
        if known := find_first_round_answer(answered, desk.rounds.list(number)):
            with suppress(NotAllowedError):  # then it stays the question of whoever may answer it
                answered = desk.answer(number, who.name, *known)
        beneath = "/tahap" if ke_tahap and answered.result.status in ("menunggu", "selesai") else ""
        query = f"?{urlencode({'tak_disimpan': ','.join(dropped)})}" if dropped else ""
        return _to(answered, beneath + query)
    chosen = following | {fakta: "".join(nilai[:1])}
    return _package(request, now, describe_problem(refusal.problems[0]), 422, chosen=chosen)


@ROUTES.post("/paket/{number}/identitas")
def save_identity(request: Request, who: Asking, found: Requested, sent: SentTexts) -> Response:
    """Store who applies, so that the blacklist answers the waiting question."""
    desk, asked = desk_of(request), asked_now(found)
    if asked is None or not asked.identity:
        return _package(request, found, "Identitas pemohon baru saja diisi.", 409)
    texts = {place: sent.get(place, "") for place in asked.identity}
    filling = Filling(desk, found.id, "", who.name)
    with Refusal() as refusal:
        return _to(desk.fill_by(found.id, who.name, lambda now: filling.plan(now, texts)))
    return _package(request, found, describe_problem(refusal.problems[0]), 422, evolve(asked, identity=texts))


@ROUTES.post("/paket/{number}/berlanjut")
def continue_package(request: Request, who: Asking, number: int) -> Response:
    """Let a package that began midway go on to the procedures that follow."""
    return _to(desk_of(request).fill(number, who.name, {"berlanjut": True}))


@ROUTES.get("/paket/{number}/ubah/{fact}/{visit}")
def ask_again(request: Request, package: Requested, fact: str, visit: int) -> Response:
    """Asks a question again that was answered."""
    return page(request, "ubah.html", paket=package, tanya=asked_again(package, fact, visit), salah="")


@ROUTES.post("/paket/{number}/ubah/{fact}/{visit}")
def reconsider(
    request: Request, who: Asking, number: int, fact: str, visit: int, nilai: Answers = (), pasti: Text = ""
) -> Response:
    """Tells what another answer would change; asked a second time, with what was told in view, changes it."""
    desk = desk_of(request)
    package = desk.package(number)
    asked = asked_again(package, fact, visit)
    with Refusal() as refusal:
        value = parse_answer(asked.question, nilai, desk.now().date(), is_signed=asked.is_calculated)
        if pasti == str(package.stored.revision):
            return _to(desk.reconsider(number, who.name, fact, visit, value, package.stored.revision))
        effects = desk.preview_answer(number, fact, visit, value)
    if refusal.problems:
        return page(request, "ubah.html", 422, paket=package, tanya=asked, salah=describe_problem(refusal.problems[0]))
    told = {"akibat": effects, "jawaban": package.names.value(value, Kind(asked.question.tipe))}
    return page(request, "akibat.html", paket=package, tanya=asked, nilai=nilai, **told)


@ROUTES.post("/paket/{number}/alasan")
def give_reason(request: Request, who: Asking, number: int, pemeriksaan: Text, alasan: Text = "") -> Response:
    """Keeps why something that contradicts itself is right this time."""
    return _to(desk_of(request).fill(number, who.name, {f"alasan.{pemeriksaan}": alasan.strip() or None}))


@ROUTES.get("/paket/{number}/ke")
def lead(package: Requested, p: str) -> Response:
    """Leads to wherever the value of a place is filled in."""
    if p == "daftar_hitam":
        return RedirectResponse("/daftar-hitam", 303)
    if p.partition(".")[0] in GUARDED_PARTS:
        return RedirectResponse("/kantor", 303)
    if own_page := {"paket.metode": "/metode", "lampiran": "/lampiran", "tanggal": "/jadwal"}.get(p):
        return _to(package, own_page)
    post = re.fullmatch(r"pejabat\.(\w+)(?:\[.*)?", p)
    if post and post[1] in package.prepared.profile.defaults.find_dated_posts(package.case):
        return _to(package, f"/pejabat?peran={post[1]}")
    if p.startswith("fakta."):
        fact, _bracket, visit = p.removeprefix("fakta.").rstrip("]").partition("[")
        is_answered = fact in package.typed.fakta  # else the package's page asks it, if its path needs it
        return _to(package, f"/ubah/{quote(fact)}/{quote(visit) or 1}" if is_answered else "")
    if (paper := paper_with(package, p)) is not None:
        is_typed_in_place = not package.drafts[paper].compiled.computes
        editor = f"/naskah/{paper}" if is_typed_in_place else f"/tahap?hanya={paper}&p={quote(p)}"
        return _to(package, "" if package.withholds(paper) else f"{editor}#{quote(p)}")
    if p == "paket.pagu":
        return _to(package, "/pagu")
    draft = next((one.id for one in package.papers if one.keadaan != "terbit" and not package.withholds(one.id)), "")
    if draft and p.startswith(("penyedia[", "paket.")):  # no paper prints it, but every form has it
        return _to(package, f"/tahap?hanya={draft}&p={quote(p)}#{quote(p)}")
    entry = places.entry_of(package, p)  # a table that none of its papers prints yet can be pasted all the same
    return _to(package, f"/impor?ke={quote(p)}" if entry is not None and entry.kind == "daftar" else "")


@ROUTES.get("/paket/{number}/lanjut")
def go_on(package: Requested, naskah: str) -> Response:
    """Leads from a paper to the next that has not left the office; after the last to the package."""
    papers = [one for of_sop in progress.papers_by_sop(package).values() for one in of_sop]
    later = dropwhile(lambda one: one.id != naskah, papers)
    following = next((one.id for one in later if one.keadaan != "terbit" and not package.withholds(one.id)), None)
    return _to(package, f"/naskah/{following}" if following is not None else "")


@ROUTES.get("/paket/{number}/riwayat")
def history(request: Request, _: Asking, number: int) -> Response:
    """Who changed what, and when."""
    desk = desk_of(request)
    package = desk.package(number)
    said = {"sebut": partial(places.called, package), "bunyi": partial(places.quoted, package)}
    changes = desk.history(number)
    events = _merge_verdicts(changes, list_verdicts(package))
    return page(request, "riwayat.html", paket=package, riwayat=changes, peristiwa=events, rahasia=HIDDEN, **said)


def _merge_verdicts(changes: Sequence[Change], verdicts: Sequence[SignOff]) -> list[Change | SignOff]:
    """Return both in one list, the latest first. Each keeps its own order, also if a clock was set back."""
    return list(merge(verdicts, changes, key=attrgetter("when"), reverse=True))


@ROUTES.post("/paket/{number}/riwayat")
def undo(request: Request, who: Asking, number: int, revisi: Annotated[int | None, Form()] = None) -> Response:
    """Takes back the latest change of whoever asks. A second click is a retry, and leads to the same page."""
    retry = None if revisi is None else f"riwayat-{revisi}"
    return _to(desk_of(request).undo(number, who.name, revisi, key=retry), "/riwayat")


def _to(package: Package, beneath: str = "") -> Response:
    return RedirectResponse(f"/paket/{package.stored.id}{beneath}", 303)


def _new(request: Request, given: dict[str, str], wrong: dict[str, str], subject: str = "") -> Response:
    office = desk_of(request).office()
    regulation = office.engine.regulation
    names, kind = ShortNames(regulation, office.templates.fields.words), regulation.fakta.get("paket.jenis")
    subject = get_kind(given["sop"]) if given["sop"] else subject if subject in KINDS else "paket"
    with desk_of(request).open_access() as access:
        earlier = list_models(access, subject, given["seperti"])
    known: dict[str, Any] = {
        "unit": office.profile.perangkat_daerah,
        "sop": {sop: names.sop(sop) for sop in regulation.sop if get_kind(sop) == subject},
        "perihal": subject,
        "pengadaan": subject == "paket" and regulation.is_procurement,
    }
    known["jenis"] = {value: names.value(value) for value in (kind.nilai if kind is not None else ())}
    return page(request, "baru.html", 422 if wrong else 200, isi=given, salah=wrong, terdahulu=earlier, **known)


def _package(
    request: Request,
    package: Package,
    message: str = "",
    status: int = 200,
    asked: Asked | None = None,
    chosen: Mapping[str, str] | None = None,
) -> Response:
    """The page of a package. ``message``: what to say at its question. ``chosen``: unsaved answers, by fact."""
    desk = desk_of(request)
    history, decisions = desk.history(package.id), decided.decisions(package)
    shown: dict[str, Any] = describe_ending(desk, package)
    shown |= {"tanya": asked or asked_now(package), "metode": describe_method(package)}
    line = Purchases(desk).find_line(package.id)
    if line is not None and line.is_spent_by_purchases(package):
        shown |= {"tanya": None, "metode": None, "kerja": evolve(shown["kerja"], tasks=())}
    with desk.open_access() as access:
        shown["urutan"] = arrange_tasks(shown["kerja"].tasks, access.turn_actors, shown["hari_ini"])
        shown["serentak"] = list_sitting_questions(access, package) if shown["tanya"] else {}
    shown |= {
        "dipilih": chosen or {},
        "penyedia": name_supplier(package),
        "dibayar": list_paid(desk, package.id) if package.left else [],
        "ada_pdf": can_make_pdf(),
        "belanja_kecil": is_small_purchase(package),
        "tak_disimpan": describe_dropped(package, request.query_params.get("tak_disimpan", "")),
        "rencana": line,
        "berikutnya": progress.find_next_sop(package),
        "dikembalikan": list_returned(package),
        "tinjauan": next(iter(signatures(package)), None),
        "catatan_terbuka": count_open(history),
        "hitam": screen_package(package),
        "diragukan": [text for _, text in package.office.engine.list_step_warnings(package.typed)],
        "perlu_diperiksa": list_due_findings(package),
        "lalu": next((one for one in decisions if one.answered), None),
        "otomatis": decided.list_latest_automatic(decisions),
        "tahap": progress.stages(package, shown["kerja"]),
        "kelompok": progress.papers_by_sop(package),
        "terlewat": progress.list_missing(package),
        "tawaran": progress.offer_requests(package),
        "luar": progress.from_elsewhere(package),
        "pelengkap": list_addable(package),
        "perbaikan": partial(remedy, package),
        "naskah_dengan": partial(paper_with, package),
        "sebut": partial(places.called, package),
        "tidak_dimuat": describe_omitted(history),
    }
    return page(
        request, "paket.html", status, paket=package, terakhir=history[0], pesan=message, keputusan=decisions, **shown
    )
