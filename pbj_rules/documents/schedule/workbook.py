"""A schedule as an Excel workbook, whose days are days: they can be sorted, and counted with."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Final, TypeAlias

from openpyxl import Workbook
from openpyxl.styles import Alignment, Font

from pbj_rules.documents.ooxml.sheets import BORDER, HEAD_FILL, add_sheet
from pbj_rules.documents.ooxml.workbooks import packed_workbook
from pbj_rules.documents.schedule.stages import Schedule
from pbj_rules.documents.schedule.wording import limit_said, other_end_cited, shown_stages

__all__ = ["schedule_workbook"]

_DAY: Final = "ddd, d mmm yyyy"
_STAGES: Final = (
    ("Baris", 26), ("Kegiatan", 48), ("Pelaksana", 24), ("Waktu menurut SOP", 14), ("Mulai", 17), ("Selesai", 17),
    ("Hari kalender", 10), ("Hari kerja", 10), ("Keadaan", 12), ("Tenggat dan ujung lain", 64),
)  # fmt: skip
_LIMITS: Final = (
    ("Tenggat", 42), ("Baris", 26), ("Mulai", 17), ("Selesai", 17), ("Bila lewat tanpa jawaban", 36), ("Menurut", 40),
    ("Kutipan", 70),
)  # fmt: skip
_Cell: TypeAlias = "str | int | date | None"


def schedule_workbook(schedule: Schedule) -> bytes:
    """The workbook."""
    book = Workbook()
    del book["Sheet"]  # a new workbook has one
    shown = shown_stages(schedule)
    stages = (
        (
            stage.baris, stage.judul, stage.pelaksana, stage.waktu, stage.mulai, stage.selesai,
            stage.hari_kalender or None, stage.hari_kerja or None, stage.keadaan,
            "\n".join((*map(limit_said, stage.tenggat), *map(other_end_cited, stage.ujung_lain))),
        )
        for stage in shown
    )  # fmt: skip
    limits = (
        (
            limit.judul, stage.baris, limit.mulai, limit.selesai, limit.bila_lewat,
            limit.menurut or ", ".join(("Perbup", *limit.anomali)), limit.kutipan,
        )
        for stage in shown
        for limit in stage.tenggat
    )  # fmt: skip
    _sheet(book, "Jadwal", _STAGES, stages)
    _sheet(book, "Tenggat", _LIMITS, limits)
    return packed_workbook(book, f"Jadwal {schedule.kasus}", schedule.mulai)


def _sheet(book: Workbook, title: str, columns: Sequence[tuple[str, int]], rows: Iterable[Sequence[_Cell]]) -> None:
    sheet = add_sheet(book, title, (width for _, width in columns))
    sheet.append([heading for heading, _ in columns])
    for row in rows:
        sheet.append([None if cell == "" else cell for cell in row])
    for line in sheet.iter_rows():
        head = line[0].row == 1
        lines = 1
        for cell, (_, width) in zip(line, columns, strict=True):
            cell.border = BORDER
            cell.font = Font("Arial", 10, bold=head, color="FFFFFF" if head else "000000")
            cell.alignment = Alignment(vertical="center" if head else "top", wrap_text=True)
            if head:
                cell.fill = HEAD_FILL
            if isinstance(cell.value, date):
                cell.number_format = _DAY
            elif isinstance(cell.value, str):
                cell.data_type = "s"  # never a formula, whatever it begins with
                lines = max(lines, sum(1 + len(part) // width for part in cell.value.split("\n")))
        sheet.row_dimensions[line[0].row or 1].height = 30 if head else 4 + 13 * lines
    sheet.freeze_panes = "C2" if title == "Jadwal" else "B2"
    sheet.auto_filter.ref = sheet.dimensions
