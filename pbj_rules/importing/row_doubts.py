"""Why a row of a table may not be meant: it is struck through, remarked, or the sum of the rows below it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from decimal import Decimal
from itertools import islice
from typing import Final, NamedTuple
from unicodedata import normalize

from pbj_rules.importing.package_sums import Amount, Package, Total
from pbj_rules.importing.tables.cells import Doubt, Row, cell_text
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import matches, mentions, remove_mentions

__all__ = ["find_doubt", "list_remark_columns", "mark_sums"]

_CODE: Final = re.compile(r"[0-9A-Z]{1,4}(?:[. ][0-9]{1,4})*\.?")
_SUM: Final = "pagunya sama dengan jumlah baris-baris di bawahnya"


def list_remark_columns(table: Table) -> list[int]:
    """Return the unused columns that hold remarks."""
    unused = (at for at, field in enumerate(table.fields) if field is None)
    return [at for at in unused if matches("kolom_catatan", table.headings[at])]


def find_doubt(row: Row, table: Table, remarks: Iterable[int]) -> Doubt | None:
    """Return the doubt about a row that its author struck through, or remarked as withdrawn."""
    if table.is_struck(row):
        return Doubt("dicoret")
    for at in remarks:
        remark = "".join(map(cell_text, row.cells[at : at + 1]))
        if mentions("ditarik", remove_mentions(("tidak_ditarik",), normalize("NFKC", remark))):
            return Doubt(f"keterangannya “{remark:.60}”")
    return None


class _Branch(NamedTuple):
    """A row with all that it adds up. ``parts``: how many rows or branches that is; 0 for a package."""

    package: Package
    amount: Amount
    parts: int


class _Hierarchy(NamedTuple):
    """Positions of the rows that equal the rows below them: the ``headings``, and ``others`` that may do so by chance.

    ``is_nested``: a heading adds up only other headings, which chance does not bring about.
    """

    headings: set[int]
    others: set[int]
    is_nested: bool


def mark_sums(packages: Iterable[Package], name: int, window: int, totals: Collection[Total]) -> Iterator[Package]:
    """Yield the packages, with a doubt on each whose amount is the sum of the rows below it, so may be a heading.

    Amounts add up by chance, so a name like a heading's counts only if ``totals`` or sums within sums bear it out.
    ``name``: the column of names. ``window``: how many rows are compared at a time.
    """
    stream = iter(packages)
    while part := list(islice(stream, window)):
        yield from _mark_part(part, name, {amount for _, amount in totals})


def _mark_part(packages: Sequence[Package], name: int, totals: Collection[Amount]) -> Iterator[Package]:
    """Yield one batch of packages. Headings get a doubt that leaves them out until ticked, and lose their amount.

    Other rows without details that equal a sum are doubted but still taken, unless a stated total includes them.
    """
    by_names = _find_hierarchy(packages, name, trusts_names=True)
    are_names_proved = by_names.is_nested or _add_without(packages, by_names.headings) in totals
    hierarchy = by_names if are_names_proved else _find_hierarchy(packages, name, trusts_names=False)
    matches_stated_total = _add_without(packages, hierarchy.headings) in totals
    suspects = set() if matches_stated_total else hierarchy.others | by_names.headings
    for position, package in enumerate(packages):
        if position in hierarchy.headings:
            yield _add_doubt(package, Doubt(_SUM))._replace(amount=None)
        elif position in suspects and not package.has_details:
            yield _add_doubt(package, Doubt(_SUM, is_taken=True))
        else:
            yield package


def _add_without(packages: Sequence[Package], headings: Collection[int]) -> Amount:
    return sum(package.amount or 0 for position, package in enumerate(packages) if position not in headings)


def _add_doubt(package: Package, doubt: Doubt) -> Package:
    return package._replace(row=package.row._replace(doubt=doubt))


def _find_hierarchy(packages: Sequence[Package], name: int, *, trusts_names: bool) -> _Hierarchy:
    """Find the rows that equal the rows below them. It goes from the bottom up, and a heading replaces its rows."""
    headings = set()
    others = set()
    is_nested = False
    below: list[_Branch] = []  # the nearest last
    for position, package in reversed(list(enumerate(packages))):
        if not package.amount or package.row.doubt:
            continue
        parts = _find_parts(package.amount, below)
        if parts and _is_heading(package, parts, name, trusts_names=trusts_names):
            headings.add(position)
            is_nested = is_nested or _are_real_groups(parts)
            below[-len(parts) :] = [_Branch(package, package.amount, len(parts))]
            continue
        if len(parts) > 1 and not package.has_details:
            others.add(position)
        below.append(_Branch(package, package.amount, 0))
    return _Hierarchy(headings, others, is_nested)


def _are_real_groups(branches: Sequence[_Branch]) -> bool:
    """Return whether all of these are headings, and one of them adds up several rows."""
    counts = [branch.parts for branch in branches]
    return min(counts) > 0 and max(counts) > 1


def _find_parts(amount: Amount, below: Sequence[_Branch]) -> list[_Branch]:
    """Return the nearest branches that add up to exactly this amount; none if they do not."""
    total, parts = Decimal(0), []
    for branch in reversed(below):
        total += branch.amount
        parts.append(branch)
        if total >= amount:
            break
    return parts if total == amount else []


def _is_heading(package: Package, parts: Sequence[_Branch], name: int, *, trusts_names: bool) -> bool:
    """Return whether a row whose amount is the sum of ``parts`` is their heading, rather than equal by chance.

    It is if its code leads theirs, it lacks the details that they all have, or they are several headings themselves.
    A name like a heading's suffices only with ``trusts_names``; over one row, lacking details needs such a name too.
    """
    if _has_outer_code(package.row, [part.package.row for part in parts], name):
        return True
    is_named = _is_named_as_heading(package, parts, name)
    if not package.has_details and all(part.package.has_details for part in parts):
        return len(parts) > 1 or is_named
    if len(parts) > 1 and all(part.parts for part in parts):
        return True
    return is_named and trusts_names


def _has_outer_code(row: Row, rows: Sequence[Row], name: int) -> bool:
    """Return whether a row's code begins those of the other rows, or it alone has one."""
    for column, cell in enumerate(row.cells):
        code = _read(row, column).rstrip(".")
        if column == name or not isinstance(cell, str | int) or not _CODE.fullmatch(code):
            continue
        codes_below = [_read(other, column) for other in rows]
        if _heads_codes(code, codes_below, is_before_name=column < name):
            return True
    return False


def _heads_codes(code: str, codes_below: Sequence[str], *, is_before_name: bool) -> bool:
    """Return whether `1.02` stands above `1.02.01` and the like, or a long code above rows without any."""
    if not any(codes_below):
        return code.count(".") > 1
    is_prefix = all(below.startswith((f"{code}.", f"{code} ")) for below in codes_below)
    return is_prefix and (is_before_name or "." in code)  # after the name, a plain figure is no code


def _is_named_as_heading(package: Package, parts: Sequence[_Branch], name: int) -> bool:
    """Return whether a row's name looks like a heading over ``parts``, in a way that none of their names does.

    It is in capitals (which does not count over a single package), or begins with a word such as `Program`.
    """
    text = _read(package.row, name)
    texts = [_read(part.package.row, name) for part in parts]
    if text.isupper() and not any(other.isupper() for other in texts) and (len(parts) > 1 or parts[0].parts):
        return True
    if any(other.split()[:1] == text.split()[:1] for other in texts):
        return False
    return matches("label_kelompok", " ".join(text.removeprefix("Sub").split()[:1]))


def _read(row: Row, at: int) -> str:
    return "".join(map(cell_text, row.cells[at : at + 1]))
