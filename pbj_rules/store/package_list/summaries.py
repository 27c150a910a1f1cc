"""A row of the package list, and the part of it that is read from a case file without rules."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any, Final

from attrs import asdict, frozen

from pbj_rules.documents.papers.letters import find_applicant
from pbj_rules.engine.case.model import written_value
from pbj_rules.inputs import read_file
from pbj_rules.inputs.paper_entries import list_entries
from pbj_rules.inputs.places import value_at, values_at_places
from pbj_rules.store.package_list.search import join_item_words, join_words
from pbj_rules.store.package_list.tasks import Task, load_tasks
from pbj_rules.values.arithmetic import ARITHMETIC, use_own_arithmetic
from pbj_rules.values.budget_years import find_budget_year
from pbj_rules.values.names import fold_name
from pbj_rules.values.text import normalize_text

__all__ = [
    "KINDS",
    "Summary",
    "extract_columns",
    "format_method",
    "from_sen",
    "get_kind",
    "list_item_places",
    "load_summary",
    "make_key",
]

KINDS: Final = ("paket", "pendaftaran", "laporan")
_LONGEST_KEY: Final = 300  # PostgreSQL limits the size of an index entry


@frozen(kw_only=True)
class Summary:
    """A package in a list. What is unknown or does not apply is None.

    Attributes:
        kasus: The case name; ``nama`` is that of its package or applicant.
        kode: The RUP code, or the applicant's NPWP or NIP.
        perihal: ``paket``, ``pendaftaran`` or ``laporan``.
        tahun: The budget year, else the year in which the case starts.
        status: As in `Result`; ``tidak-terbaca`` with the cause in ``masalah``; None until it is evaluated.
            A package that asks nothing more but has a pending correction is ``perlu-koreksi``.
        koreksi: How many issued papers wait for a correction.
        peran: The id of the role whose turn it is; ``giliran`` is its name.
        tenggat: The day on which the waiting row is due by the schedule.
        keadaan: The state that pages show. Unlike ``status``, it is ``selesai`` only when no work is left.
        pekerjaan: All outstanding work; ``peran``, ``giliran`` and ``tenggat`` describe only the open question.
    """

    id: int
    revisi: int
    kasus: str
    nama: str
    kode: str | None
    perihal: str
    tahun: int
    perangkat_daerah: str | None
    metode: str | None
    pagu: int | Decimal | None
    hps: int | Decimal | None
    status: str | None
    pertanyaan: str | None
    peran: str | None
    giliran: str | None
    tenggat: date | None
    masalah: str | None
    koreksi: int | None = None
    keadaan: str | None = None
    pekerjaan: tuple[Task, ...] = ()

    def to_dict(self) -> dict[str, Any]:
        """Return the summary as JSON values."""
        values = {key: written_value(value) for key, value in asdict(self, recurse=False).items() if key != "pekerjaan"}
        return values | {"id": str(self.id), "pekerjaan": [one.to_dict() for one in self.pekerjaan]}


def load_summary(row: Mapping[Any, Any]) -> Summary:
    """Return the summary in a row of the list."""
    copied = ("revisi", "kode", "perihal", "tahun", "perangkat_daerah", "metode")
    evaluated = ("status", "pertanyaan", "peran", "giliran", "tenggat", "masalah", "koreksi", "keadaan")
    return Summary(
        id=row["kasus"],
        kasus=row["nama"],
        nama=row["judul"],
        pagu=from_sen(row["pagu_sen"]),
        hps=from_sen(row["hps_sen"]),
        pekerjaan=load_tasks(row["pekerjaan"]),
        **{name: row[name] for name in (*copied, *evaluated)},
    )


def extract_columns(file: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns that a stored case file states, even one that the rules refuse."""
    package, kind = file.get("paket") or {}, get_kind(file["sop"])
    name, code, unit = package.get("nama"), package.get("kode_rup"), package.get("perangkat_daerah")
    applicant: Mapping[str, Any] = {}
    if kind == "pendaftaran":
        applicant = find_applicant(file.get("penyedia") or (), file.get("pejabat") or {})
        code = code or applicant.get("npwp") or applicant.get("nip")
    title = name or applicant.get("nama") or file["kasus"]
    words = join_words((file["kasus"], name, applicant.get("nama"), code, package.get("kode_tender"), unit))
    return {
        "nama": file["kasus"],
        "judul": title,
        "abjad": make_key(title),
        "mulai": date.fromisoformat(file["tanggal"]),
        "diketik": _has_typed_papers(file),
        "kode": code,
        "perihal": kind,
        "tahun": find_budget_year(package, file["tanggal"]),
        "perangkat_daerah": unit,
        "unit": make_key(unit),
        "kelompok": make_key(package.get("kelompok_kerja")),
        "metode": format_method(package.get("metode") or package.get("metode_pemilihan")),
        "pagu_sen": _to_sen(value_at(file, "paket.pagu")),
        "hps_sen": _to_sen(value_at(file, "paket.hps")),
        "teks": words + join_item_words(_list_items(file)),
    }


def get_kind(sop: str) -> str:
    """Return which of `KINDS` the cases of an SOP are."""
    return _load_kinds().get(sop, "paket")


def make_key(name: str | None) -> str:
    """Return the form in which the list compares a name."""
    return fold_name(name or "")[:_LONGEST_KEY]


def format_method(method: str | None) -> str | None:
    """Return a procurement method as an id: lower case, with dashes, without the details after a comma."""
    return normalize_text((method or "").partition(",")[0]).replace(" ", "-")[:_LONGEST_KEY] or None


@cache
def list_item_places() -> tuple[str, ...]:
    """Return the columns, as places without indexes, by whose texts a package is found."""
    return tuple(read_file(Path(__file__).with_name("butir.yaml")).plain()["dicari"])


def _list_items(file: Mapping[str, Any]) -> list[str]:
    items = []
    for place in list_item_places():
        _, paper, table, column = place.split(".")
        typed = (file.get("isian") or {}).get(paper)
        for entries in list_entries(typed):
            rows = entries.get(table)
            if isinstance(rows, list):
                items += [str(row[column]) for row in rows if isinstance(row, Mapping) and row.get(column)]
    return items


def _has_typed_papers(file: Mapping[str, Any]) -> bool:
    """Every new package has empty drafts and switches. They must not crowd real work out of the suggestions."""
    return any(value and not isinstance(value, bool) for _, value in values_at_places(file.get("isian")))


@cache
def _load_kinds() -> dict[str, str]:
    listed = read_file(Path(__file__).with_name("perihal.yaml")).plain()
    return {sop: kind for kind, sops in listed.items() for sop in sops}


def _to_sen(amount: int | str | None) -> int | None:
    return None if amount is None else int(Decimal(amount) * 100)


@use_own_arithmetic
def from_sen(sen: int | None) -> int | Decimal | None:
    """Return an amount in rupiah."""
    if sen is None:
        return None
    return Decimal(sen).scaleb(-2, ARITHMETIC) if sen % 100 else sen // 100
