"""What the paper editor offers or asks besides single blanks."""

from __future__ import annotations

from datetime import date

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.date_doubts import describe_date

__all__ = ["find_date_doubt", "group_open_ticks"]


def find_date_doubt(sheet: Sheet, today: date) -> tuple[str, str] | None:
    """Return a draft's date in ISO form and what is doubtful about it, if it must be confirmed."""
    day = sheet.form.draft.context["tanggal"] if sheet.form.draft is not None else None
    doubt = describe_date(day, sheet.prepared.case, today)
    return (str(day), doubt) if doubt else None


def group_open_ticks(sheet: Sheet) -> list[list[str]]:
    """Return the blank cells of each yes/no column that has several, so that one act can answer them."""
    columns: dict[str, list[str]] = {}
    for one in sheet.form.values.values():
        if one.kind == "ya-tidak" and one.source == "kosong" and one.place.startswith(f"{sheet.place}."):
            columns.setdefault(strip_indexes(one.place), []).append(one.place)
    return [places for places in columns.values() if len(places) > 1]
