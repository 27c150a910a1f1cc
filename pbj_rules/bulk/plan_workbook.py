"""The check of a year's plan as an Excel workbook, written row by row."""

from __future__ import annotations

import io
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from openpyxl import Workbook

from pbj_rules.bulk.plan_ledger import PlanLedger
from pbj_rules.bulk.plan_rows import PlanRow, Verdict
from pbj_rules.documents.ooxml.sheets import write_sheet

__all__ = ["build_plan_workbook"]

Cells = Sequence[str | float | None]

# Column widths by heading.
_PACKAGE: Final = {"Perangkat daerah": 30, "Baris": 10, "Kode": 13, "Nama paket": 46, "Pagu": 17, "HPS": 17}
_FINDING: Final = {"Jenis": 20, "Metode": 20, "Batas": 15, "Sebab": 46, "Pasal": 32, "Catatan": 30}
_GROUP: Final = {"Kelompok": 12, "Kode rekening": 24, "Jumlah kelompok": 18, "Batas": 15, "Pertanyaan": 32, "Pasal": 34}
_UNIT: Final = {"Perangkat daerah": 56, "Paket": 10, "Pagu": 20, **{one.label: 14 for one in Verdict}}


def build_plan_workbook(ledger: PlanLedger, title: str, account: Iterable[str], origin: str = "") -> bytes:
    """``account``: what the reader says of the input. ``origin``: see `name_origin`."""
    book = Workbook(write_only=True)
    book.properties.creator = "pbj-rules"
    book.properties.identifier = origin
    write_sheet(book, "Ringkasan", {"Hal": 40, "Keterangan": 110, "Jumlah": 12}, _summarize(ledger, title, account))
    units = ((one.name, sum(one.counts), one.budget, *one.counts, one.groups) for one in ledger.list_units())
    write_sheet(book, "Per perangkat daerah", _UNIT | {"Pertanyaan pemecahan": 14}, units)
    _write_findings(book, Verdict.MISFIT.label, ledger.list_rows(Verdict.MISFIT))
    write_sheet(book, "Pertanyaan pemecahan", _PACKAGE | _GROUP, _list_questions(ledger))
    for verdict in (Verdict.UNDECIDED, Verdict.NOT_COVERED):
        _write_findings(book, verdict.label, ledger.list_rows(verdict))
    _write_findings(book, "Sesuai dengan catatan", ledger.list_noted())
    buffer = io.BytesIO()
    book.save(buffer)  # not `packed_workbook`, which unpacks every sheet in memory
    return buffer.getvalue()


def _summarize(ledger: PlanLedger, title: str, account: Iterable[str]) -> Iterator[Cells]:
    splitting = ledger.rules.pemecahan
    yield "Paket", title, ledger.verdicts.total()
    yield from (("Metode", one.label, ledger.verdicts[one]) for one in Verdict)
    yield "Pertanyaan pemecahan", f"{splitting.pertanyaan} {splitting.penjelasan}", ledger.groups_by_unit.total()
    yield "Dasar pertanyaan", f"{splitting.article}: “{splitting.kutipan}”"
    yield from (("Catatan data", note, count) for note, count in ledger.notes.most_common())
    yield from (("Tidak dapat dinilai dari rencana", text) for text in ledger.list_caveats())
    yield from (("Pembacaan", line) for line in account)


def _identify(row: PlanRow) -> Cells:
    return row.unit, row.place, row.code, row.name, row.budget, row.estimate


def _list_questions(ledger: PlanLedger) -> Iterator[Cells]:
    splitting = ledger.rules.pemecahan
    for number, group in enumerate(ledger.list_groups(), 1):
        for at, row in enumerate(ledger.list_members(group)):
            question = (row.account, group.total, group.ceiling, splitting.pertanyaan, splitting.article)
            yield *_identify(row), number, *(() if at else question)


def _write_findings(book: Workbook, title: str, rows: Iterable[PlanRow]) -> None:
    cells = (
        (*_identify(one), one.kind, one.printed_method, one.ceiling, one.reason, one.article, one.notes) for one in rows
    )
    write_sheet(book, title, _PACKAGE | _FINDING, cells)
