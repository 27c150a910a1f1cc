"""The register of issued numbers, as far as the caller sees their packages."""

from __future__ import annotations

from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.packages.titles import list_titles
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.errors import InputError
from pbj_rules.inputs import UNPRINTABLE, node_from_python
from pbj_rules.inputs.shapes import Integer, Text, parse_shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.series import SeriesReport
from pbj_rules.store.numbers import HIDDEN_CASE
from pbj_rules.store.register_search import RegisterEntry, RegisterQuery, search_register
from pbj_rules.values.formatting import angka

__all__ = ["Numbers", "name_papers", "redact_series"]

_PAGE_SIZE: Final = 50
_MAX_EXPORT: Final = 50_000
_COLUMNS: Final = {
    "Nomor": 36, "Tanggal": 13, "Naskah": 32, "Paket": 48, "Unit": 32, "Kode": 24, "Diganti oleh": 36, "Keterangan": 20
}  # fmt: skip


@frozen
class Numbers:
    """`Desk.numbers`. Each word of ``text`` must occur in the number, paper, package, unit or verification code."""

    session: Session

    def search(
        self, text: str = "", year: int | None = None, after: int | None = None
    ) -> tuple[list[RegisterEntry], int | None]:
        """Return a page, the latest issued first, and the ``after`` of the next page. Raises InputError."""
        found = self._find(text, year, after, _PAGE_SIZE + 1)
        return found[:_PAGE_SIZE], found[_PAGE_SIZE - 1].id if len(found) > _PAGE_SIZE else None

    def find_numbered(self, text: str) -> list[RegisterEntry]:
        """Return the papers whose whole number a text names, whatever its capitals, spaces and leading zeros."""
        return self._read(RegisterQuery((), None, None, _PAGE_SIZE, number=text))

    def export(self, text: str = "", year: int | None = None) -> bytes:
        """Return all matches as an Excel file, in the order of issue. Raises InputError."""
        from openpyxl import Workbook

        from pbj_rules.documents.ooxml.sheets import write_sheet
        from pbj_rules.documents.ooxml.workbooks import packed_workbook

        found = self._find(text, year, None, _MAX_EXPORT + 1)
        if len(found) > _MAX_EXPORT:
            message, remedy = f"ada lebih dari {angka(_MAX_EXPORT)} nomor", "pilih tahun, atau cari nama unitnya"
            raise InputError.of(message, remedy=remedy, kode="berkas-terlalu-besar")
        book = Workbook(write_only=True)
        write_sheet(book, "Register", _COLUMNS, map(_list_cells, reversed(found)), {"Tanggal": "dd/mm/yyyy"})
        return packed_workbook(book, "Register nomor", self.session.now().date())

    def _find(self, text: str, year: int | None, after: int | None, limit: int) -> list[RegisterEntry]:
        text = parse_shape(
            Text(blank=True, longest=200), node_from_python(UNPRINTABLE.sub(" ", text)), None, path="cari"
        )
        for name, value, largest in (("tahun", year, 9999), ("sesudah", after, 2**31 - 1)):
            if value is not None:
                parse_shape(Integer(1, largest), node_from_python(value), None, path=name)
        return self._read(RegisterQuery(tuple(text.split()), year, after, limit))

    def _read(self, wanted: RegisterQuery) -> list[RegisterEntry]:
        titles = name_papers(self.session.office())
        with self.session.open_access() as access:
            return search_register(access.kept.connection, wanted, titles, access.match_visible())


def _list_cells(one: RegisterEntry) -> tuple[object, ...]:
    remark = "Paket dibatalkan" if one.dibatalkan else None
    return one.nomor, one.tanggal, one.judul, one.paket, one.kantor, one.kode, one.pengganti, remark


def redact_series(access: Access, report: SeriesReport) -> SeriesReport:
    """Return a report that names no hidden package. An administrator still learns of every duplicate."""
    manages, visible = "mengelola" in access.rights, access.match_visible()

    def sees(case: str) -> bool:
        return visible(case) or (manages and access.kept.cases.find(case) is None)  # only they look after case files

    duplicates = tuple(
        evolve(one, kasus=tuple(case if sees(case) else HIDDEN_CASE for case in one.kasus))
        for one in report.ganda
        if manages or all(map(sees, one.kasus))
    )
    missing = {case: count for case, count in report.tanpa_naskah.items() if sees(case)}
    return evolve(report, ganda=duplicates, tanpa_naskah=missing)


def name_papers(office: OfficeParts) -> dict[str, str]:
    """Return the short name of every paper, by id."""
    return {paper: short for paper, (short, _) in list_titles(office).items()}
