"""Tables and case files that come in, and the file of a package that goes out."""

from __future__ import annotations

from collections.abc import Sequence
from importlib.util import find_spec
from typing import Annotated, Any, Final
from urllib.parse import quote

from attrs import evolve, frozen
from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import RedirectResponse
from starlette.datastructures import FormData, UploadFile

from pbj_rules.app.admin.import_grid import Grid
from pbj_rules.app.admin.importing import Importing, require_rows, settle_account
from pbj_rules.app.desk import Desk
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.pasting import fit_to_package
from pbj_rules.app.packages.refusals import ReasonRequiredError
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.admin.import_doubts import load_doubts, save_doubts
from pbj_rules.app.web.admin.import_ticks import format_shown, format_ticks, read_ticks
from pbj_rules.app.web.forms import open_form
from pbj_rules.app.web.jobs import run_page
from pbj_rules.app.web.reasons import ask_reason
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.web.uploads import MAX_TABLE_BYTES, pack_upload, unpack_upload
from pbj_rules.app.workflow.tables import describe_table
from pbj_rules.engine.case.writer import case_text
from pbj_rules.errors import InputError, Problem, Refusal, reraise_outage
from pbj_rules.importing.exports import TENDER
from pbj_rules.importing.headings import Headings, choose_places, list_places
from pbj_rules.importing.incoming import (
    AGENCY,
    Answers,
    Incoming,
    Record,
    load_source,
    read_rows,
    row_limit,
    validate_rows,
)
from pbj_rules.importing.starts import parse_start
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import name_sheet
from pbj_rules.importing.tables.questions import UNANSWERED, select_replies
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.sources import SUFFIXES
from pbj_rules.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, Target, target_named
from pbj_rules.inputs.files import read_text, text_in
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.jobs import Report
from pbj_rules.values.formatting import angka, rupiah
from pbj_rules.values.parse import format_value

__all__ = ["ROUTES", "check_size"]

ROUTES: Final = APIRouter(include_in_schema=False)
_ANSWERS: Final = {"ya": True, "tidak": False}
_MEGABYTES: Final = MAX_TABLE_BYTES // 1_000_000


@frozen
class Sent:
    """A file or a text; after its preview also the choices made there. ``seen``: the choices that it showed."""

    name: str
    content: bytes | str
    places: tuple[str, ...]
    sheets: tuple[str, ...]
    seen: str
    take: str
    tender: str
    form: FormData


async def _sent(request: Request, _: Asking) -> Sent:
    async with open_form(request) as form:
        text, packed, seen, take = (str(form.get(key, "")) for key in ("tabel", "unggahan", "dilihat", "ambil"))
        places, sheets = (tuple(map(str, form.getlist(key))) for key in ("kolom", "lembar"))
        name, content = "", unpack_upload(packed) if packed else text
        file = form.get("berkas")
        if isinstance(file, UploadFile) and file.filename:
            name, content = file.filename, await file.read()
        return Sent(name, content, places, sheets, seen, take, str(form.get("tender", "")).strip(), form)


def _packages(request: Request, _: Asking) -> Importing:
    return Importing(desk_of(request), PACKAGES_PLACE)


def _of_package(request: Request, _: Asking, number: int, ke: str = BIDDERS_PLACE) -> Importing:
    return Importing(desk_of(request), ke, number)


Packages = Annotated[Importing, Depends(_packages)]
OfPackage = Annotated[Importing, Depends(_of_package)]
Form = Annotated[Sent, Depends(_sent)]


@ROUTES.get("/paket/{number}/berkas")
def file_of(request: Request, _: Asking, number: int) -> Response:
    """The package as an ordinary case file."""
    file = desk_of(request).package(number).stored.file
    name = {"Content-Disposition": f'attachment; filename="paket-{number}.yaml"'}
    return Response(case_text(file), media_type="application/yaml", headers=name)


@ROUTES.get("/impor")
def packages(request: Request, into: Packages) -> Response:
    """Where a table of packages, or a case file, is chosen."""
    return _choosing(request, into)


@ROUTES.get("/paket/{number}/impor")
def of_package(request: Request, into: OfPackage, masuk: int = 0) -> Response:
    """Where a table for a package is chosen: of its bidders, or of a paper. ``masuk``: how many rows just came."""
    return _choosing(request, into, came=masuk)


@ROUTES.post("/impor")
def bring_packages(request: Request, who: Asking, into: Packages, sent: Form) -> Response:
    """Shows what a table would bring, and takes it in once somebody has seen it; a case file comes in at once."""
    if isinstance(sent.content, bytes) and sent.name.lower().endswith((".yaml", ".yml", ".json")):
        return _case_file(request, who.name, desk_of(request), sent.name, sent.content)
    return _run_import(request, who.name, into, sent)


@ROUTES.post("/paket/{number}/impor")
def bring_to_package(request: Request, who: Asking, into: OfPackage, sent: Form) -> Response:
    """The same for the rows of a package."""
    return _run_import(request, who.name, into, sent)


@ROUTES.post("/paket/{number}/impor/urung")
def undo(request: Request, who: Asking, number: int) -> Response:
    """Takes back what came, which was one change."""
    Filling(desk_of(request), number, "", who.name).undo()
    return RedirectResponse(f"/paket/{number}", 303)


def _case_file(request: Request, who: str, desk: Desk, name: str, content: bytes) -> Response:
    with Refusal() as refusal:
        file = read_text(text_in(content, name), name, is_json=name.lower().endswith(".json")).plain()
        begun = desk.begin(file if isinstance(file, dict) else {}, who)
        return RedirectResponse(f"/paket/{begun.stored.id}", 303)
    return _choosing(request, Importing(desk, PACKAGES_PLACE), refusal.problems)


def _choosing(request: Request, into: Importing, problems: Sequence[Problem] = (), came: int = 0) -> Response:
    target = target_named(into.office(), into.place)
    limits = f"{angka(row_limit(target))} baris dan {_MEGABYTES} MB"
    suffixes = [suffix for suffix in SUFFIXES if suffix != ".parquet" or find_spec("pyarrow")]
    values = {"ke": target, "paket": into.package, "masuk": came, "batas": limits, "jenis": suffixes, "hasil": ""}
    if came and into.package is not None:
        values["hasil"] = describe_table(into.session.package(into.package), into.place)
    values["ragu"] = load_doubts(request) if came else []
    return page(request, "impor.html", 422 if problems else 200, tujuan=_get_address(request), salah=problems, **values)


def _get_address(request: Request) -> str:
    return f"{request.url.path}?{request.url.query}".rstrip("?")


def _run_import(request: Request, who: str, into: Importing, sent: Sent) -> Response:
    def work(report: Report) -> Response:
        try:
            return _bring_table(request, who, into, sent, report)
        except ReasonRequiredError as error:  # the request for the progress page has no form to repeat
            return ask_reason(request, error, sent.form)

    return run_page(request, "Impor sedang berjalan", work)


def _bring_table(request: Request, who: str, into: Importing, sent: Sent, report: Report) -> Response:
    """Take the rows if that was asked and the preview showed the same choices; else show the preview."""
    report("Membaca tabel", 0, 0)
    start = str(sent.form.get("tanggal", "")).strip()
    with Refusal() as unreadable:
        into = evolve(into, start=parse_start(into.office(), start, into.session.now().date()) if start else None)
    target = target_named(into.office(), into.place)
    if into.package is not None:
        target = fit_to_package(target, into.session.package(into.package), into.place)
    try:
        reading = _read_table(into, target, sent, report)
    except InputError as error:
        reraise_outage(error)
        return _choosing(request, into, error.problems)
    # An agency or a start changes which packages are updated, and that must be seen first.
    is_same_scope = reading.answers.agency == str(sent.form.get("pemilik_dilihat", ""))
    if sent.take == "semua" and "tanggal" in sent.form:
        is_same_scope &= start == sent.form.get("tanggal_dilihat", start)
    is_seen = sent.seen == reading.choices and (is_same_scope or not into.arrival(reading.valid.records).matched)
    if sent.take and is_seen and reading.account.unanswered:
        reading.problems.append(Problem(UNANSWERED, kode="tabel-perlu-dipastikan"))
    elif sent.take and is_seen and reading.valid.records and not unreadable.problems:
        with Refusal() as refusal:  # valid rows may still clash with the package, as a second winner does
            return _take_rows(who, into, reading, sent, report)
        reading.problems.extend(refusal.problems)
    is_dated = any(one.recorded for one in reading.records)
    return page(
        request,
        "impor_tabel.html",
        422 if reading.problems or unreadable.problems else 200,
        tujuan=_get_address(request),
        tanggal=start or ("" if is_dated else format_value("tanggal", into.beginning()["tanggal"])),
        bertanggal=is_dated,
        tanggal_salah=[describe_problem(one) for one in unreadable.problems],
        berubah=bool(sent.take) and not is_seen,
        **_describe_reading(into, reading, sent),
    )


@frozen
class _Reading:
    """A table as the form's choices read it. ``proposed``: its first sheet before them. ``choices``: them as a text."""

    headings: Headings
    sheets: list[str]
    proposed: Table
    tables: list[Table]
    answers: Answers
    tender: str | None
    choices: str
    records: list[Record]
    valid: Incoming
    problems: list[Problem]
    account: Account


def _read_table(into: Importing, target: Target, sent: Sent, report: Report) -> _Reading:
    """Raises InputError if no choice on the preview could make the file readable."""
    office, file, account = into.office(), into.beginning(), Account(by_row=True, replies=select_replies(sent.form))
    check_size(sent.content)
    headings = Headings(office.folder, target)
    source = load_source(sent.content)
    found = headings.find_tables(source, account)
    proposed = _choose_sheets(found, target, sent.sheets, account)
    if target.is_bill:  # a paper prints them in the file's order
        order = {name_sheet(sheet.name): at for at, sheet in enumerate(source.sheets)}
        proposed.sort(key=lambda table: (order[name_sheet(table.sheet.name)], table.line))
    sheets = "".join(f"{table.sheet.name}/" for table in proposed) if len(found) > 1 else ""
    # Columns that were chosen for another sheet do not carry over.
    same_sheet = not sheets or sent.seen.startswith(f"{proposed[0].sheet.name}/")
    agency, multiplier = (str(sent.form.get(key, "")).strip()[:200] for key in (AGENCY, "pengali"))
    tables = choose_places(proposed, target, sent.places if same_sheet else ())
    tables = [table.with_multiplier(_ANSWERS.get(multiplier)) for table in tables]
    places, names = list_places(tables[0]), [table.sheet.name for table in found]
    answers = Answers(read_ticks(sent.form, names), agency)
    code = sent.tender or str(value_at(file, "paket.kode_tender") or "")
    problems: list[Problem] = []
    try:
        records = read_rows(target, tables, account, code, "pilih kolomnya di bawah “Kolomnya”", answers)
        require_rows(records, account)
    except InputError as error:
        if len(found) == 1 and not tables[0].header.doubts:
            raise
        records, problems = [], list(error.problems)  # another sheet or column can still be chosen
    into.note_doubts(records, account)
    tender = code if TENDER in places else None
    is_rescaled = multiplier == ("tidak" if any(table.converter.unsure for table in tables) else "ya")
    choices = sheets + " ".join(places) + (tender or "")
    choices += "".join(f"|{one}" for one in (format_ticks(answers.ticks, names), is_rescaled) if one)
    valid = validate_rows(office, file, target, records, report)
    return _Reading(headings, names, proposed[0], tables, answers, tender, choices, records, valid, problems, account)


def _take_rows(who: str, into: Importing, reading: _Reading, sent: Sent, report: Report) -> Response:
    records, discount = reading.valid.records, sum(reading.account.discounts.values())
    into.take(records, who, known_too=sent.take == "semua", report=report, discount=discount)
    reading.headings.remember(reading.proposed, list_places(reading.tables[0]))
    if into.package is None:
        return RedirectResponse("/", 303)
    answer = RedirectResponse(f"/paket/{into.package}/impor?ke={quote(into.place)}&masuk={len(records)}", 303)
    save_doubts(answer, into.package, reading.account)
    return answer


def _describe_reading(into: Importing, reading: _Reading, sent: Sent) -> dict[str, Any]:
    """Return the values of the preview."""
    tables, records, account, agency = reading.tables, reading.records, reading.account, reading.answers.agency
    arrival = into.arrival(reading.valid.records)
    faults = sorted((*reading.valid.faults, *arrival.faults), key=lambda fault: (fault.sheet, fault.row))
    settle_account(account, records, faults)
    into.explain_starts(arrival, account)
    grid = Grid(reading.headings.target, tables, records, faults, arrival, account, reading.answers.ticks)
    number = _read_page_number(sent.form, grid.page_count)
    rows = grid.list_rows(number)
    asks_agency = agency or (into.package is None and any(AGENCY not in one.value for one in records))
    return {
        "ke": grid.target,
        "paket": into.package,
        "tabel": tables[0],
        "unggahan": pack_upload(sent.content),
        "dilihat": reading.choices,
        "tempat": list_places(tables[0]),
        "lembar": {name: name not in account.unread for name in reading.sheets},
        "tender": reading.tender,
        "kisi": grid,
        "rupiah": rupiah,
        "baris": rows,
        "halaman": number,
        "semua_lembar": reading.sheets,
        "centang": format_ticks(reading.answers.ticks, reading.sheets),
        "tampil": format_shown(rows, reading.sheets),
        "pemilik": agency if asks_agency else None,
        "berskala": [heading for table in tables for heading in table.converter.scaled],
        "tak_pasti": [heading for table in tables for heading in table.converter.unsure],
        "pengali": sent.form.get("pengali", ""),
        "datang": arrival,
        "salah": faults,
        "masalah": reading.problems,
        "laporan": account,
    }


def _read_page_number(form: FormData, count: int) -> int:
    """A button names the next page, and a hidden field the one that was shown."""
    text = str(form.get("ke_halaman") or form.get("halaman", ""))
    return min(max(int(text), 1), count) if text.isdecimal() and len(text) < 6 else 1


def check_size(content: bytes | str) -> None:
    if len(content) > MAX_TABLE_BYTES:
        expected, remedy = f"paling besar {_MEGABYTES} MB", "bagi menjadi beberapa tabel"
        raise InputError.of("tabel ini terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar")


def _choose_sheets(tables: Sequence[Table], target: Target, names: Sequence[str], account: Account) -> list[Table]:
    """By default a paper takes one sheet: beside a RAB lie its summary and price analyses, which would count twice."""
    chosen = [table for table in tables if table.sheet.name in names]
    for name in names:  # the name of a sheet with several tables means the best of them
        chosen += [table for table in tables if table.sheet.name != name == name_sheet(table.sheet.name)][:1]
    chosen = chosen or [*(tables[:1] if target.in_paper else tables)]
    for table in tables:
        if table not in chosen:
            account.skip_sheet(table.sheet.name, "tidak dipilih")
    return chosen
