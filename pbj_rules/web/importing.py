"""Tables and case files that come in, and the file of a package that goes out."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Final
from urllib.parse import quote

from attrs import frozen
from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import RedirectResponse
from starlette.datastructures import UploadFile

from pbj_rules.case_writing import case_text
from pbj_rules.desk import Desk
from pbj_rules.desk.filling import Filling
from pbj_rules.desk.importing import Importing
from pbj_rules.errors import InputError
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import Incoming, incoming
from pbj_rules.importing.tables import Table, table_in, table_text
from pbj_rules.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, Target, target_named
from pbj_rules.places import value_at
from pbj_rules.reading import read_text
from pbj_rules.values.parse import format_value
from pbj_rules.web.access import Asking
from pbj_rules.web.rendering import page

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
_EXAMPLES: Final = 3
_LARGEST: Final = 20_000_000  # bytes of a field: what is pasted has no file of its own


@frozen
class Sent:
    """What a form holds: a file or a text; then, once it was shown, the places of its columns and what to take."""

    name: str
    content: bytes | str
    places: tuple[str, ...]
    seen: str
    take: str


async def _sent(request: Request, _: Asking) -> Sent:
    async with request.form(max_part_size=_LARGEST) as form:
        said = {key: str(form.get(key, "")) for key in ("tabel", "dilihat", "ambil")}
        places = tuple(map(str, form.getlist("kolom")))
        file = form.get("berkas")
        if isinstance(file, UploadFile) and file.filename:
            return Sent(file.filename, await file.read(), places, said["dilihat"], said["ambil"])
        return Sent("", said["tabel"], places, said["dilihat"], said["ambil"])


def _packages(request: Request, _: Asking) -> Importing:
    return Importing(request.app.state.desk, PACKAGES_PLACE)


def _of_package(request: Request, _: Asking, number: int, ke: str = BIDDERS_PLACE) -> Importing:
    return Importing(request.app.state.desk, ke, number)


Packages = Annotated[Importing, Depends(_packages)]
OfPackage = Annotated[Importing, Depends(_of_package)]
Form = Annotated[Sent, Depends(_sent)]


@ROUTES.get("/paket/{number}/berkas")
def file_of(request: Request, _: Asking, number: int) -> Response:
    """The package as an ordinary case file."""
    file = request.app.state.desk.package(number).stored.file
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
        return _case_file(request, who.name, into.desk, sent.name, sent.content)
    return _brought(request, who.name, into, sent)


@ROUTES.post("/paket/{number}/impor")
def bring_to_package(request: Request, who: Asking, into: OfPackage, sent: Form) -> Response:
    """The same for the rows of a package."""
    return _brought(request, who.name, into, sent)


@ROUTES.post("/paket/{number}/impor/urung")
def undo(request: Request, who: Asking, number: int) -> Response:
    """Takes back what came, which was one change."""
    Filling(request.app.state.desk, number, "", who.name).undo()
    return RedirectResponse(f"/paket/{number}", 303)


def _case_file(request: Request, who: str, desk: Desk, name: str, content: bytes) -> Response:
    try:
        file = read_text(content.decode("utf-8-sig", "replace"), name, is_json=name.lower().endswith(".json")).plain()
        begun = desk.begin(file if isinstance(file, dict) else {}, who)
    except InputError as error:
        return _choosing(request, Importing(desk, PACKAGES_PLACE), error)
    return RedirectResponse(f"/paket/{begun.stored.id}", 303)


def _choosing(request: Request, into: Importing, error: InputError | None = None, came: int = 0) -> Response:
    target = target_named(into.desk.office(), into.place)
    wrong = error.problems if error is not None else ()
    return page(request, "impor.html", 422 if wrong else 200, ke=target, paket=into.package, salah=wrong, masuk=came)


def _brought(request: Request, who: str, into: Importing, sent: Sent) -> Response:
    office = into.desk.office()
    target, headings = target_named(office, into.place), Headings.of(office)
    try:
        table = table_in(sent.content, headings.known(target))
    except InputError as error:
        return _choosing(request, into, error)
    known = {column.place for column in target.columns}
    chosen = len(sent.places) == len(table.headings) and known.issuperset(filter(None, sent.places))
    places = sent.places if chosen else headings.proposed(target, table)
    brought = incoming(office, into.beginning(), target, table, places, into.desk.now().date())
    if sent.take and sent.seen == " ".join(places):
        into.take(brought.records, who, known_too=sent.take == "semua")
        headings.keep(target, table, places)
        told = f"/paket/{into.package}/impor?ke={quote(into.place)}&masuk={len(brought.records)}"
        return RedirectResponse("/" if into.package is None else told, 303)
    arrival = into.arrival(brought.records)
    return page(
        request,
        "impor_tabel.html",
        ke=target,
        paket=into.package,
        tabel=table,
        teks=table_text(table),
        tempat=places,
        contoh=_examples(target, table, places, brought),
        datang=arrival,
        salah=sorted((*brought.faults, *arrival.faults), key=lambda fault: fault.row),
        berubah=bool(sent.take),
    )


def _examples(target: Target, table: Table, places: Sequence[str], brought: Incoming) -> list[list[str]]:
    """The first values of each column, as they were understood; of one that is not used as they stand there."""
    kinds = {column.place: column.kind for column in target.columns}
    return [
        [format_value(kinds[place], value_at(record.value, place)) for record in brought.records[:_EXAMPLES]]
        if place and brought.records
        else [cells[at] for _, cells in table.rows[:_EXAMPLES]]
        for at, place in enumerate(places)
    ]
