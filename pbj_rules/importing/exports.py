"""What the helper columns of SIRUP and SPSE exports mean for a row. Their places begin with `_` and are not stored."""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Cell, cell_text
from pbj_rules.importing.tables.layout import Field, find_alias, normalize_heading
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.importing.tables.vocabulary import get_implied_methods, matches
from pbj_rules.values.npwp import parse_npwp, restore_npwp
from pbj_rules.values.spellings import match_spelling

__all__ = [
    "BIDDER_HELPERS",
    "PACKAGE_HELPERS",
    "RECORDED",
    "START",
    "TENDER",
    "Spellings",
    "adjust_bidder",
    "adjust_package",
    "complete_portal_columns",
    "excuse_mixed_kind",
    "get_smallest_budget",
    "is_cancelled",
    "is_too_small",
    "list_method_spellings",
    "parse_method",
]

Spellings = tuple[tuple[str, str], ...]
_METHOD_WORDS: Final = 5  # in the longest name of a method

TENDER: Final = "_kode_tender"
START: Final = "_mulai"
RECORDED: Final = {"_dibuat": "tanggal paket dibuat di SPSE", "_diumumkan": "tanggal pengumuman di SPSE"}


def _read_day(cell: Cell, read: Callable[[Cell], Any]) -> Any:
    """A date is read as its column writes dates. Anything else, such as a month, stays a text and refuses no row."""
    try:
        return read(cell)
    except InputError:
        return cell_text(cell)


PACKAGE_HELPERS: Final = (
    *(Field(place, "tanggal", parse=_read_day, title=title) for place, title in RECORDED.items()),
    Field(START, "tanggal", parse=_read_day, title="waktu pemilihan (tanggal mulai paket)"),
    Field("_dihapus", title="dihapus dari RUP"),
    Field("_swakelola", title="tipe swakelola"),
    Field("_cara", title="cara pengadaan"),
    Field("_status", title="status tender"),
)
BIDDER_HELPERS: Final = (
    Field(TENDER, title="kode tender (penyaring)"),
    Field("_npwp_16", title="NPWP 16 angka"),
    Field("_pemenang", title="pemenang (peringkat 1)"),
)


def list_method_spellings(regulation: Regulation) -> Spellings:
    """Each spelling with its value of `paket.metode`; none under rules that know no methods."""
    fact = regulation.fakta.get("paket.metode")
    return (*((value, value) for value in fact.nilai), *fact.mentions) if fact else ()


@lru_cache(maxsize=256)
def parse_method(text: str, methods: Spellings) -> str | None:
    """Return the id of the method that a cell begins with; None if there is none, or the cell lists another one too.

    A method later in the text does not count: `Non Tender` is no tender.
    """
    found = []
    for part in dict.fromkeys(re.split(r"[;,/]| dan | atau ", text)):
        words = part.split()[:_METHOD_WORDS]
        prefix_matches = (match_spelling(" ".join(words[:end]), methods) for end in range(len(words), 0, -1))
        found.append(next(filter(None, prefix_matches), None))
    return found[0] if len(set(found) - {None}) == 1 else None


def adjust_package(values: Mapping[str, Any], prefix: str = "", methods: Spellings = ()) -> tuple[dict[str, Any], str]:
    """Return a package row without its helper columns, and why to skip it: it was deleted from the RUP; else empty.

    A missing `metode_pemilihan` is filled in if a helper column implies one (Swakelola), and `metode` from its text.
    ``prefix`` leads each place.
    """
    package = {place: value for place, value in values.items() if not place.startswith(f"{prefix}_")}
    method_text_place = f"{prefix}metode_pemilihan"
    for helper, name in get_implied_methods().items():
        if prefix + helper in values or str(values.get(f"{prefix}_cara")).casefold() == name.casefold():
            package.setdefault(method_text_place, name)
    if method_text_place in package and (method := parse_method(str(package[method_text_place]), methods)):
        package.setdefault(f"{prefix}metode", method)
    return package, "sudah dihapus dari RUP" if matches("benar", values.get(f"{prefix}_dihapus", "")) else ""


def complete_portal_columns(
    table: Table, aliases: Mapping[str, str], find_field: Callable[[str], Field | None], account: Account
) -> Table:
    """Return the table with fields for INAPROC's ambiguous columns, unless ``aliases`` know their headings.

    `Total Nilai` is the pagu in a list of plans; in a list of orders it stays unused, with a note.
    `Kode Paket` beside a RUP code is the `kode_tender`. ``find_field`` returns the field of a place.
    """
    places = {place.rpartition(".")[2] for place in table.header.places}
    lacks_order_code = "kode_rup" in places and "kode_tender" not in places
    is_orders = _lists_orders(table.headings, places)
    fields = list(table.fields)
    for column, heading in enumerate(table.headings):
        if fields[column] or find_alias(aliases, heading) is not None:
            continue
        is_value = matches("nilai_portal", heading) and "pagu" not in places
        if lacks_order_code and matches("kode_portal", heading):
            fields[column] = find_field("kode_tender")
        elif is_value and is_orders:
            account.note(f"Tabel ini daftar realisasi: kolom {heading} adalah nilai pesanan, bukan pagu.")
        elif is_value:
            fields[column] = find_field("pagu")
    return table.with_fields(fields)


def _lists_orders(headings: Sequence[str], places: set[str]) -> bool:
    """Return whether a table lists what was bought rather than what is planned: by its words, or its orders' codes."""
    if "kode_tender" in places or any(matches("realisasi", heading) for heading in headings):
        return True
    return "kode_rup" in places and any(matches("kode_portal", heading) for heading in headings)


def excuse_mixed_kind(record: Record, fields: Iterable[Field | None], place: str = "jenis") -> Record:
    """Return the record without its problem at ``place``, if that cell lists several known kinds or a swakelola.

    The package is then taken without a kind, instead of being refused. Any other record is returned itself.
    """
    other_problems = tuple(problem for problem in record.problems if problem.path != place)
    if len(other_problems) == len(record.problems):
        return record
    kinds = next(field.choices for field in fields if field and field.place == place)
    if _names_only_known(str(record.cells[place]), kinds):
        return evolve(record, problems=other_problems)
    return record


def _names_only_known(text: str, kinds: Container[str]) -> bool:
    """Return whether each part of a list is one of the kinds, or begins with a method that implies none."""
    names = [normalize_heading(part) for part in re.split("[;,]", text) if part.strip()]
    methods = tuple(map(normalize_heading, get_implied_methods().values()))
    return bool(names) and all(name in kinds or name.startswith(methods) for name in names)


def get_smallest_budget() -> int:
    """Return the amount below which a pagu is more likely in thousands or millions."""
    return SHIPPED.definitions.guards.amounts.smallest_total


def is_too_small(budget: Any, cell: object) -> bool:
    """Whether a pagu probably lacks its unit. A cell that says `Rp` means what it says."""
    return bool(budget) and 0 < budget < get_smallest_budget() and "rp" not in str(cell).casefold()


def is_cancelled(values: Mapping[str, Any]) -> bool:
    """Whether a package row is a tender that failed or was cancelled."""
    return "_status" in values and matches("batal", values["_status"])


def adjust_bidder(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a bidder row without its helper columns, and without bid values of 0, which SPSE gives to non-bidders.

    The helpers fill in what is missing: the NPWP from its 16-digit column, and rank 1 for the winner.
    """
    bidder = {
        place: value
        for place, value in values.items()
        if not place.startswith("_") and not (place.startswith("penawaran.") and value == 0)
    }
    if parse_npwp(values.get("_npwp_16", "")):
        bidder.setdefault("npwp", restore_npwp(values["_npwp_16"]))
    if matches("benar", values.get("_pemenang", "")):
        bidder.setdefault("penawaran.peringkat", 1)
    return bidder
