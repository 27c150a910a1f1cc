"""Doubts one person or firm twice in a list, and two rows that print alike."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Mapping
from datetime import date
from typing import Any, Final, TypeAlias

from pbj_rules.documents.fields.guard_terms import GuardTerms
from pbj_rules.documents.guards.declared_values import DeclaredList, Slip
from pbj_rules.documents.guards.texts import find_id_kind, is_empty_text
from pbj_rules.engine.result import REPEATED_ROW
from pbj_rules.values.formatting import keep_digits, tanggal_panjang
from pbj_rules.values.names import fold_name
from pbj_rules.values.npwp import parse_npwp
from pbj_rules.values.text import fold_text

__all__ = ["doubt_rows"]

Row: TypeAlias = Mapping[str, Any]

_NAME: Final = "nama"
_POSITIONS: Final = ("ke", "no")  # that a printed row has
_LONGEST_QUOTE: Final = 80


def doubt_rows(listed: DeclaredList, terms: GuardTerms, read: Callable[[str], Any]) -> Iterator[Slip]:
    """Yield a doubt for each row that repeats an earlier one. ``read``: gives a table as its paper prints it."""
    if len(listed.rows) < 2:
        return
    ids = {}
    for column in listed.columns:
        if kind := find_id_kind(f"{listed.name}.{column.name}", column.kind, terms):
            ids[column.name] = kind
    has_names = any(column.name == _NAME for column in listed.columns)
    if ids and has_names:
        yield from _doubt_parties(listed, ids, terms)
    else:
        yield from _doubt_copies(listed, read)


def _doubt_parties(listed: DeclaredList, ids: Mapping[str, str], terms: GuardTerms) -> Iterator[Slip]:
    """Its rows are persons or firms. ``ids``: the kind of id in each column that holds one."""
    numbers = [_read_id(row, ids) for row in listed.rows]
    seen: dict[str, list[int]] = {}
    repeats: dict[int, int] = {}
    for index, row in enumerate(listed.rows):
        name = row.get(_NAME) or ""
        name_key = "" if is_empty_text(name, terms) else fold_name(name)
        namesakes = [other for other in seen.get(name_key, ()) if not (numbers[index] and numbers[other])]
        for other in (*seen.get(numbers[index], ()), *namesakes):
            if _is_same_occasion(row, listed.rows[other]):
                repeats[index] = other
                break
        for key in filter(None, (numbers[index], name_key)):
            seen.setdefault(key, []).append(index)
    for index, other in repeats.items():
        who = _name_party(listed.rows[other], listed.rows[index], numbers[index])
        message = (
            f"{who} tercatat dua kali dalam {listed.title}, pada baris {other + 1} dan {index + 1}, sehingga "
            f"daftar itu hanya memuat {len(listed.rows) - len(repeats)} nama. Ganti atau hapus baris {index + 1}."
        )
        yield Slip(REPEATED_ROW, _locate(listed, index, other), message, is_certain="NIP" in ids.values())


def _read_id(row: Row, ids: Mapping[str, str]) -> str:
    """Return the digits that tell whose row it is; empty for a dash, a mask or a placeholder of zeros."""
    for column, kind in ids.items():
        written = row.get(column) or ""
        digits = (parse_npwp(written) or "") if kind == "NPWP" else keep_digits(written)
        if digits.strip("0"):
            return digits
    return ""


def _is_same_occasion(row: Row, other: Row) -> bool:
    """Two rows with their own days, such as two terms of one member, are no repeat."""
    days, other_days = _list_days(row), _list_days(other)
    return not days or not other_days or days == other_days


def _list_days(row: Row) -> list[date]:
    return [value for value in row.values() if isinstance(value, date)]


def _name_party(first: Row, second: Row, number: str) -> str:
    names = {fold_name(row.get(_NAME) or "") for row in (first, second)}
    return first[_NAME] if len(names) == 1 and first.get(_NAME) else f"Nomor {number}"


def _doubt_copies(listed: DeclaredList, read: Callable[[str], Any]) -> Iterator[Slip]:
    seen: dict[Hashable, int] = {}
    for index, row in enumerate(listed.rows):
        other = seen.setdefault(_fold_row(row), index)
        if other == index:
            continue
        label = row.get(listed.label) or _find_shared_label(listed, read, index, other)
        if not label and row.get(listed.day):
            label = tanggal_panjang(row[listed.day])
        if label:
            message = (
                f"Baris {index + 1} dalam {listed.title} sama dengan baris {other + 1}: “{_shorten(str(label))}”. "
                "Ganti atau hapus baris itu."
            )
            yield Slip(REPEATED_ROW, _locate(listed, index, other), message)


def _find_shared_label(listed: DeclaredList, read: Callable[[str], Any], index: int, other: int) -> str:
    """Rows without a label answer proposed rows by position. They print alike only if those have one label too."""
    has_text = any(isinstance(cell, str) for cell in listed.rows[index].values())
    printed = read(listed.name) if has_text and "." in listed.name else None
    if not printed or len(printed) != len(listed.rows):
        return ""
    label = printed[index].get(listed.label) or ""
    if fold_text(label) != fold_text(printed[other].get(listed.label)):  # most rows, and a printed one is wide
        return ""
    return label if _fold_row(printed[index]) == _fold_row(printed[other]) else ""


def _fold_row(row: Row) -> Hashable:
    cells = set()
    for key, value in row.items():
        if value is not None and key not in _POSITIONS:
            cells.add((key, fold_text(value)))
    return frozenset(cells)


def _shorten(text: str) -> str:
    return text if len(text) <= _LONGEST_QUOTE else f"{text[:_LONGEST_QUOTE]}…"


def _locate(listed: DeclaredList, index: int, other: int) -> tuple[str, str]:
    return f"{listed.place}[{index + 1}]", f"{listed.place}[{other + 1}]"
