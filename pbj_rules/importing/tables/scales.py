"""Finds the unit of a table's amounts in its titles and footnotes."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.cells import Row, join_note
from pbj_rules.values.columns import find_scale

__all__ = ["find_unit", "find_unit_note", "select_unit"]

_MAX_LENGTH: Final = 300
_RP: Final = r"(?:(?:rp|idr)\.? ?)"
_END: Final = r"(?= ?(?:$|rupiah|rp\b|[^\w ]))"
_SAYS_MONEY: Final = re.compile(r"\b(?:rp|idr|rupiah|dalam|dlm|satuan)", re.IGNORECASE)
# An amount is no unit: `di atas Rp200 juta`, `dua ratus juta rupiah`, `dalam 1.000 hari`.
_UNIT: Final = re.compile(
    rf"(?:\b(?:dalam|dlm\.?|satuan ?[:=]?) ?{_RP}?|[(\[] ?{_RP}?|\b{_RP}|^:? ?)"
    rf"((?:ribu|juta|mil[iy]ar|triliun)(?:an)?|rb|jt)\b{_END}"
    rf"|(?:\b(?:dalam|dlm\.?|satuan ?[:=]?|x(?= ?rp)|(?<=\()x) ?{_RP}?1?|\( ?{_RP}?)[.']?(000(?:[.,]000)*+){_END}"
)


def find_unit(text: str) -> str:
    """The unit that a title or note states, in a form that `find_scale` reads.

    >>> [find_unit(text) for text in ("Satuan: juta rupiah", "RUP 2026 (Rp 000)", "Paket di atas Rp200 juta")]
    ['juta', '(000)', '']
    """
    found = _UNIT.search(" ".join(text[:_MAX_LENGTH].casefold().split()))
    return (found[1] or f"({found[2]})") if found else ""


def find_unit_note(row: Row) -> str:
    """The text of a row that only states a unit; else empty. `Brosur (ribuan)` is an item."""
    text = join_note(row)
    return text[:_MAX_LENGTH] if _SAYS_MONEY.search(text) and find_unit(text) else ""


def select_unit(notes: Iterable[str], name: str, names: Iterable[str]) -> str:
    """The unit of the column called ``name``. A note that names some of the columns holds only for those.

    Raises InputError if the notes disagree.
    """
    units = {}
    others = set(names)
    for note in filter(find_unit, notes):
        named = others.intersection(re.findall(r"\w+", note.casefold()))
        # A title names its document, as `HPS (Rp juta)` does; `dalam` makes it a statement about a column.
        if name in named or not named or not re.search(r"\b(?:pagu|hps) (?:\w+ )?dalam\b", note.casefold()):
            units[find_scale(find_unit(note))] = note
    if len(units) > 1:
        message = f"satuan angkanya disebut berbeda: {' dan '.join(f'“{note:.60}”' for note in units.values())}"
        raise InputError.of(message, remedy="tulis satuannya di judul kolom, mis. `Pagu (Rp juta)`", kode="bukan-tabel")
    return next(map(find_unit, units.values()), "")
