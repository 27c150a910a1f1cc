"""Carries a person's ticks from one page of the import grid to the next."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from starlette.datastructures import FormData

from pbj_rules.app.admin.import_grid import GridRow
from pbj_rules.importing.tables.account import RowKey

__all__ = ["format_shown", "format_ticks", "read_ticks"]

_TICK: Final = re.compile(r"([0-9]{1,4}):([0-9]{1,8})([+-])")  # the sheet's position, the line, and its state


def read_ticks(form: FormData, sheets: Sequence[str]) -> dict[RowKey, bool]:
    """Return the ticks that a person changed: on earlier pages, and on the one that was sent."""
    ticked = set(map(str, form.getlist("baris")))
    changed = {(sheet, line): state == "+" for sheet, line, state in _TICK.findall(str(form.get("centang", "")))}
    for sheet, line, state in _TICK.findall(str(form.get("tampil", ""))):
        if (is_ticked := f"{sheet}:{line}" in ticked) != (state == "+"):
            changed[sheet, line] = is_ticked
    return {(sheets[int(at)], int(line)): state for (at, line), state in changed.items() if int(at) < len(sheets)}


def format_ticks(ticks: Mapping[RowKey, bool], sheets: Sequence[str]) -> str:
    """Return ticks as the value of a hidden field."""
    return " ".join(
        f"{sheets.index(sheet)}:{line}{'+' if state else '-'}" for (sheet, line), state in sorted(ticks.items())
    )


def format_shown(rows: Iterable[GridRow], sheets: Sequence[str]) -> str:
    """Return the state of a page's ticks, as a browser sends nothing for an empty box."""
    return format_ticks({(row.sheet, row.line): row.is_taken for row in rows}, sheets)
