"""Chooses between columns that mean the same field, where the table makes it clear. The rest become questions."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence

from attrs import evolve, frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Cell, Row, Sheet, cell_name, cell_text
from pbj_rules.documents.tables.headings import Header
from pbj_rules.documents.tables.layout import Field
from pbj_rules.documents.tables.vocabulary import is_blank, mentions, remove_mentions
from pbj_rules.errors import Problem

__all__ = ["Choice", "ask_about_rivals", "find_qualified_field", "settle_rivals"]


@frozen
class Choice:
    """The user's answers: ``columns`` to use, by heading or letter. ``how``: the route's way to give one."""

    columns: tuple[str, ...] = ()
    how: str = ""


def find_qualified_field(find_field: Callable[[str], Field | None], heading: str) -> Field | None:
    """Find a heading's field, also behind a version: `Pagu Setelah Perubahan`, `Pagu 2026`."""
    if field := find_field(heading):
        return field
    for patterns in (("kolom_usang", "kolom_berlaku"), ("kolom_usang", "kolom_berlaku", "kolom_versi")):
        if any(mentions(pattern, heading) for pattern in patterns):
            field = find_field(remove_mentions(patterns, heading))
            # `Awal` and `Akhir` are versions of an amount, but the two ends of a period.
            if field and not field.role and (field.kind == "rupiah" or "kolom_versi" not in patterns):
                return field
    return None


def settle_rivals(header: Header, sheet: Sheet, choice: Choice, account: Account) -> Header:
    """Leave each field one column, or none and an entry in ``doubts``. A bill's columns are left to its arithmetic."""
    columns: dict[str, list[int]] = {}
    for at, field in enumerate(header.fields):
        if field and not field.role:
            columns.setdefault(field.place, []).append(at)
    fields, doubts = list(header.fields), []
    for place, rivals in columns.items():
        if len(rivals) < 2:
            continue
        left, reason = _narrow(rivals, header, sheet, choice)
        for at in rivals:
            fields[at] = fields[at] if left == [at] else None
        if len(left) > 1:
            doubts.append((place, tuple(left)))
        elif reason:
            others = _name_columns(header, (at for at in rivals if at not in left))
            account.note(f"Kolom {_name_columns(header, left)} dipakai, bukan {others}: {reason}.")
    return evolve(header, fields=tuple(fields), doubts=tuple(doubts))


def ask_about_rivals(header: Header, sheet: str, file: str | None, how: str = "") -> list[Problem]:
    """Return a question for each field whose column is still in doubt."""
    where = f" di lembar “{sheet}”" if sheet else ""
    remedy = ", atau ".join(filter(None, (how, "hapus kolom yang tidak dipakai dari tabelnya")))
    return [
        Problem(
            f"kolom `{place.lstrip('_')}` ada {'dua' if len(rivals) == 2 else len(rivals)}{where}: "
            f"{_name_columns(header, rivals)}",
            file,
            header.last_line,
            remedy=remedy,
            kode="kolom-ganda",
        )
        for place, rivals in header.doubts
    ]


def _narrow(rivals: list[int], header: Header, sheet: Sheet, choice: Choice) -> tuple[list[int], str]:
    headings = header.headings
    answers = {" ".join(answer.casefold().split()) for answer in choice.columns}
    if chosen := [at for at in rivals if answers & {headings[at].casefold(), _letter(at).casefold()}]:
        return chosen, "sesuai pilihan Anda"
    hidden = sheet.hidden_columns()
    left = [at for at in rivals if at not in hidden] or rivals
    if len(left) == 1:
        return left, "yang lain disembunyikan"
    if len({headings[at].casefold() for at in left}) == 1:
        return left, ""
    if (whole := _find_covering(left, header, sheet.rows())) is not None:
        return [whole], ""
    left = [at for at in left if not any(mentions(one, headings[at]) for one in ("kolom_usang", "kolom_orang"))] or left
    current = [at for at in left if mentions("kolom_berlaku", headings[at])]
    if len(current) == 1:
        return current, "menurut judulnya"
    # `Pagu Perubahan` may be the new amount, or the difference.
    if len(left) == 1 and mentions("kolom_versi", headings[left[0]]):
        return rivals, ""
    return left, "menurut judulnya"


def _find_covering(rivals: Sequence[int], header: Header, rows: Iterable[Row]) -> int | None:
    """The first column that holds every value of the others, so that the choice changes nothing."""
    covering = list(rivals)
    for row in rows:
        if row.line <= header.last_line or row.problem:
            continue
        values = {at: _fold(row.cells[at]) for at in rivals if at < len(row.cells) and not is_blank(row.cells[at])}
        covering = [at for at in covering if all(values.get(at) == value for value in values.values())]
        if not covering:
            return None
    return covering[0]


def _fold(cell: Cell) -> str:
    """An NPWP is the same with its punctuation or its leading zero."""
    text = cell_text(cell).casefold()
    return re.sub("[.-]", "", text).lstrip("0") if re.fullmatch("[0-9.-]{15,}", text) else text


def _letter(column: int) -> str:
    return cell_name(1, column)[:-1]


def _name_columns(header: Header, columns: Iterable[int]) -> str:
    return " dan ".join(f"“{header.headings[at]:.60}” ({_letter(at)})" for at in columns)
