"""Makes one row of a package's rows: their amounts added up, or a question if they may not be."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final, NamedTuple

from pbj_rules.errors import Problem
from pbj_rules.importing.exports import is_too_small
from pbj_rules.importing.package_rows.grouping import is_under
from pbj_rules.importing.package_rows.lines import AGENCY, AMOUNTS, FUNDING, LISTED, ListLine, PackageList
from pbj_rules.importing.package_sums import Amount, Package
from pbj_rules.importing.row_doubts import find_doubt
from pbj_rules.importing.tables.cells import Row, cell_text
from pbj_rules.importing.tables.reader import Record

__all__ = ["combine_group"]

_SHORT_FIGURE: Final = re.compile(r"[0-9]{1,4}(?:[.,][0-9]{3})?(?:[.,][0-9]{1,2})?")  # saves most a second parse


class _Shape(NamedTuple):
    """How the rows of one package stand to each other.

    Attributes:
        is_under_head: The later rows lie under the first one's name.
        has_distinct_funding: No two rows name the same funding.
        is_itemized: Only the later rows name funding, and all of them do.
    """

    is_under_head: bool
    has_distinct_funding: bool
    is_itemized: bool


class _Sum(NamedTuple):
    """A package's ``amount``. ``is_doubtful``: its rows were added, but perhaps must not be."""

    amount: Amount
    is_doubtful: bool = False


def combine_group(source: PackageList, group: Sequence[ListLine]) -> Package:
    """Return a package's one row, with what the list's sums need to know of it."""
    head = group[0]
    if len(group) == 1:
        _question_small_budget(source, head)
        row = head.row
    else:
        row = _merge_rows(source, group)
    row = row._replace(doubt=find_doubt(row, source.table, source.remark_columns))
    return Package(row, source.read_budget(row), head.level, bool(head.details), head.opens, head.get_text(AGENCY))


def _question_small_budget(source: PackageList, line: ListLine) -> None:
    """Ask whether the table is in thousands or millions, if a pagu is too small to be in rupiah."""
    cell = line.cells.get("pagu")
    if cell is None or not _SHORT_FIGURE.fullmatch(cell_text(cell)):
        return
    if is_too_small(source.read_budget(line.row), cell):
        question = "Ada pagu di bawah Rp10.000: apakah angkanya dalam ribuan atau jutaan rupiah?"
        source.account.note(f"{question} Bila ya, tulis satuannya di judul kolom, mis. “Pagu (Rp juta)”.")


def _merge_rows(source: PackageList, group: Sequence[ListLine]) -> Row:
    """Return a package's rows as one: the first, with the summed amounts and all their funding, locations and kinds.

    The later rows are recorded as skipped.
    A row holds only one problem, so it gets the first: an unreadable amount, else a doubt about adding up.
    """
    head, *rest = group
    records = [source.converter.convert(line.row) for line in group]
    sums = _add_amounts(source, group, records)
    problems = _list_amount_problems(source, records)
    problems += [_ask_about_sum(group, place) for place, total in sums.items() if total.is_doubtful]
    for place, text in _join_listed_cells(group).items():
        source.set_cell(head, place, text)
    for line in rest:
        source.skip(line, "digabung dengan baris lain dari paket yang sama")
    amounts = {source.prefix + place: total.amount for place, total in sums.items()}
    return head.row._replace(problem=problems[0] if problems else None, added={**(head.row.added or {}), **amounts})


def _list_amount_problems(source: PackageList, records: Sequence[Record]) -> list[Problem]:
    paths = {source.prefix + place for place in AMOUNTS}
    return [problem for record in records for problem in record.problems if problem.path in paths]


def _add_amounts(source: PackageList, group: Sequence[ListLine], records: Sequence[Record]) -> dict[str, _Sum]:
    """Return the pagu and the HPS of a package, as far as its rows have them."""
    shape = _read_shape(source, group)
    sums = {}
    for place in AMOUNTS:
        path = source.prefix + place
        amounts = [record.values[path] for record in records if path in record.values]
        if amounts:
            sums[place] = _add_up(amounts, place, shape, is_in_head=place in group[0].cells)
    return sums


def _read_shape(source: PackageList, group: Sequence[ListLine]) -> _Shape:
    """Return how the rows of one package stand to each other, which tells whether their amounts are parts."""
    head, *rest = group
    funding = [tuple(map(line.get_text, FUNDING)) for line in group]
    names_funding = [any(texts) for texts in funding]
    return _Shape(
        is_under_head=all(is_under(source, head, line) for line in rest),
        has_distinct_funding=len(set(funding)) == len(group),
        is_itemized=not names_funding[0] and all(names_funding[1:]),
    )


def _add_up(amounts: Sequence[Amount], place: str, shape: _Shape, *, is_in_head: bool) -> _Sum:
    """Return a package's pagu or HPS: the sum of its rows' ``amounts``, or the first if that is already the whole.

    A sum is doubtful if the rows may not be parts: they repeat one amount, nothing sets them apart, or they itemize
    the first row without adding up to it. ``is_in_head``: the package's first row has an amount at this ``place``.
    """
    first, *later = amounts
    if not later:
        return _Sum(first)
    is_repeated = len(set(amounts)) == 1 and not shape.is_under_head
    if is_repeated and place == "hps":  # an export repeats the whole HPS beside each source of funds
        return _Sum(first)
    if shape.is_itemized and is_in_head:
        return _Sum(first) if first == sum(later) else _Sum(sum(amounts), is_doubtful=True)
    are_parts = shape.is_under_head or shape.has_distinct_funding
    return _Sum(sum(amounts), is_doubtful=is_repeated or not are_parts)


def _join_listed_cells(group: Sequence[ListLine]) -> dict[str, str]:
    """Return, by place, each different funding, location and kind that the rows name, as one text."""
    joined = {}
    for place, separator in LISTED.items():
        texts = dict.fromkeys(line.get_text(place) for line in group if place in line.cells)
        if texts:
            joined[place] = separator.join(texts)
    return joined


def _ask_about_sum(group: Sequence[ListLine], place: str) -> Problem:
    lines = ", ".join(str(line.row.line) for line in group[:10])
    message = f"baris {lines} adalah satu paket, tetapi tidak jelas apakah {place} tiap barisnya harus dijumlahkan"
    return Problem(message, remedy=f"jadikan satu baris dengan {place} seluruh paket", kode="baris-ganda")
