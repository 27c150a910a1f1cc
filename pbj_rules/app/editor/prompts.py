"""What the paper editor offers or asks besides single blanks."""

from __future__ import annotations

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.inputs.places import strip_indexes

__all__ = ["group_open_ticks"]


def group_open_ticks(sheet: Sheet) -> list[list[str]]:
    """Return the blank cells of each yes/no column that has several, so that one act can answer them."""
    columns: dict[str, list[str]] = {}
    for one in sheet.form.values.values():
        if one.kind == "ya-tidak" and one.source == "kosong" and one.place.startswith(f"{sheet.place}."):
            columns.setdefault(strip_indexes(one.place), []).append(one.place)
    return [places for places in columns.values() if len(places) > 1]
