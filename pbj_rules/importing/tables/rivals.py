"""Chooses between columns that mean the same field, where the table makes it clear. The rest become questions."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Cell, Row, Sheet, cell_name, cell_text
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import Field
from pbj_rules.importing.tables.vocabulary import is_blank, matches, mentions, remove_mentions

__all__ = ["Choice", "ask_about_rivals", "find_qualified_field", "settle_rivals"]

_VERSIONS: Final = ("kolom_usang", "kolom_berlaku", "kolom_versi")
_GROSS: Final = ("pagu", "hps", "penawaran.harga", "harga_terkoreksi", "harga_negosiasi")  # these include PPN


@frozen
class Choice:
    """The user's answers: ``columns`` to use, by heading or letter. ``how``: the route's way to give one."""

    columns: tuple[str, ...] = ()
    how: str = ""


def find_qualified_field(find_field: Callable[[str], Field | None], heading: str) -> Field | None:
    """Find a heading's field, also behind a version: `Pagu Setelah Perubahan`, `Pagu 2026`."""
    if field := find_field(heading):
        return field
    for patterns in (_VERSIONS[:2], (*_VERSIONS, "kolom_tanpa_pajak")):
        if any(mentions(pattern, heading) for pattern in patterns):
            field = find_field(remove_mentions(patterns, heading))
            # `Awal` and `Akhir` are versions of an amount, but the two ends of a period.
            if field and not field.role and (field.kind == "rupiah" or "kolom_versi" not in patterns):
                return field
    return None


def settle_rivals(header: Header, sheet: Sheet, choice: Choice, account: Account) -> Header:
    """Leave each field one column, or none and an entry in ``doubts``. A bill's columns are left to its arithmetic."""
    columns: dict[str, list[int]] = {}
    fields, doubts = list(_claim_versions(header)), []
    for at, field in enumerate(fields):
        if field and not field.role:
            columns.setdefault(field.place, []).append(at)
    for place, rivals in columns.items():
        chosen = _find_chosen(rivals, header, choice)
        left, reason = (chosen, "sesuai pilihan Anda") if chosen else _narrow(rivals, header, sheet)
        is_settled = len(left) == 1 and bool(chosen or not _find_caveat(place, header.headings[left[0]]))
        for at in rivals:
            fields[at] = fields[at] if is_settled and left == [at] else None
        if not is_settled:
            doubts.append((place, tuple(left)))
        elif reason and len(rivals) > 1:
            others = _name_columns(header, (at for at in rivals if at not in left))
            account.note(f"Kolom {_name_columns(header, left)} dipakai, bukan {others}: {reason}.")
    return evolve(header, fields=tuple(fields), doubts=tuple(doubts))


def ask_about_rivals(header: Header, sheet: str, file: str | None, how: str = "") -> list[Problem]:
    """Return a question for each field whose column is still in doubt."""
    where = f" di lembar “{sheet}”" if sheet else ""
    questions = []
    for place, rivals in header.doubts:
        names = _name_columns(header, rivals)
        if len(rivals) > 1:
            message = f"kolom `{place.lstrip('_')}` ada {'dua' if len(rivals) == 2 else len(rivals)}{where}: {names}"
            remedies = (how, "hapus kolom yang tidak dipakai dari tabelnya")
        else:
            message = f"kolom {names}{where} {_find_caveat(place, header.headings[rivals[0]])}"
            remedies = ("perbaiki angka dan judulnya", how and f"bila tetap dipakai, {how}")
        remedy = ", atau ".join(filter(None, remedies))
        questions.append(Problem(message, file, header.last_line if file else None, remedy=remedy, kode="kolom-ganda"))
    return questions


def _claim_versions(header: Header) -> Iterator[Field | None]:
    """Each column's field. In `Pagu Semula | Menjadi`, the second heading leans on the first."""
    last = None
    for heading, field in zip(header.headings, header.fields, strict=True):
        leans = last and last.kind == "rupiah" and not last.role and any(mentions(one, heading) for one in _VERSIONS)
        last = field or (last if leans and matches("kolom_uang", remove_mentions(_VERSIONS, heading)) else None)
        yield last


def _find_caveat(place: str, heading: str) -> str:
    """Why a column's amounts may not be the ones that count, even without a rival."""
    if not place.endswith(_GROSS):
        return ""
    if mentions("kolom_tanpa_pajak", heading):
        return "belum termasuk PPN, padahal yang dinilai sudah termasuk PPN"
    return "berisi angka sebelum perubahan" if mentions("kolom_usang", heading) else ""


def _find_chosen(rivals: list[int], header: Header, choice: Choice) -> list[int]:
    answers = {" ".join(answer.casefold().split()) for answer in choice.columns}
    return [at for at in rivals if answers & {header.headings[at].casefold(), _letter(at).casefold()}]


def _narrow(rivals: list[int], header: Header, sheet: Sheet) -> tuple[list[int], str]:
    if len(rivals) == 1:
        return rivals, ""
    headings = header.headings
    hidden = sheet.hidden_columns()
    left = [at for at in rivals if at not in hidden] or rivals
    if len(left) == 1:
        return left, "yang lain disembunyikan"
    if len({headings[at].casefold() for at in left}) == 1:
        return left, ""
    newest_first = sorted(left, key=lambda at: mentions("kolom_usang", headings[at]))
    if (whole := _find_covering(newest_first, header, sheet.rows())) is not None:
        return [whole], ""
    losing = ("kolom_usang", "kolom_orang", "kolom_tanpa_pajak")
    left = [at for at in left if not any(mentions(pattern, headings[at]) for pattern in losing)] or left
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
