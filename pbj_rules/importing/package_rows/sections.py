"""Classifies the rows of a list: agencies, other headings, totals and packages. Each package gets its agency."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from pbj_rules.importing.agencies import is_agency
from pbj_rules.importing.package_rows.lines import (
    AGENCY,
    LEADING_NUMBER,
    NAME,
    NUMBER,
    ListLine,
    PackageList,
    pair_with_following,
)
from pbj_rules.importing.package_sums import SUB_LEVEL, Total
from pbj_rules.importing.tables.cells import Cell, cell_text
from pbj_rules.importing.tables.dittos import is_ditto
from pbj_rules.importing.tables.rows import SECTION, TOTAL, is_figure, is_ordinal, is_section_number
from pbj_rules.importing.tables.vocabulary import matches

__all__ = ["select_packages"]

_LABEL: Final = re.compile(r"^[^:]{2,25}: *")  # `OPD: Dinas Contoh`
_WORD: Final = re.compile(r"[^\W\d]{3}")


class _Heading(NamedTuple):
    """The number and title of a row that may head the rows below."""

    number: str
    title: str


class _Agency(NamedTuple):
    """The agency of the rows that follow.

    Attributes:
        heading: The last heading that named an agency.
        last_written: The last agency that a package below it wrote in its own cell.
        is_repeated: Whether packages repeat their agency there, so that an empty cell means nothing.
    """

    name: str
    heading: _Heading | None = None
    last_written: str = ""
    is_repeated: bool = False


def select_packages(
    source: PackageList, lines: Iterable[ListLine], title_agency: str, totals: deque[Total]
) -> Iterator[ListLine]:
    """Yield the rows of packages, each with the agency of the title, its section or the row above.

    The other rows are recorded as skipped, and the totals among them are added to ``totals``.
    """
    agency = _Agency(title_agency)
    has_packages = False
    follows_section_or_total = False
    for line, following in pair_with_following(lines):
        heading = _read_heading(line, following)
        if heading and has_packages and _may_end_name(line, heading, agency):
            heading = None
        if heading and _names_agency(line, heading, agency):
            agency = _Agency(_LABEL.sub("", heading.title), heading)
            source.skip(line, "nama perangkat daerah bagi paket di bawahnya")
            follows_section_or_total = True
        elif _is_no_package(line, heading):
            totals.extend(_read_total(source, line))
            source.skip(line, line.reason or SECTION)
            follows_section_or_total = follows_section_or_total or line.reason == TOTAL or heading is not None
        else:
            has_packages = True
            agency = _share_agency(source, line, agency)
            if _heads_group(source, line, following):
                source.skip(line, SECTION)
                follows_section_or_total = True
            else:
                line.opens = follows_section_or_total
                follows_section_or_total = False
                yield line


def _read_heading(line: ListLine, following: ListLine | None) -> _Heading | None:
    """Return the heading in a row that has one text and no details, with or without a subtotal."""
    if following is None or not _may_be_heading(line):
        return None
    text = _find_only_text(line)
    if text is None:
        return None
    heading = _split_number(text, line)
    is_heading = bool(line.reason) or NAME not in line.cells or _stands_over(line, heading.number, following)
    return heading if is_heading and heading.title else None


def _may_be_heading(line: ListLine) -> bool:
    """Return whether a row has nothing that only a package has. Words in the column of RUP codes are no code."""
    has_details = bool(line.details - {"kode_rup"}) or is_figure(line.cells.get("kode_rup"))
    return not (has_details or line.row.problem or line.reason == TOTAL)


def _find_only_text(line: ListLine) -> str | None:
    """Return the one text in a row's name and agency, or else in the whole row. A label such as `OPD` is dropped."""
    named_cells = [line.cells[place] for place in (NAME, AGENCY) if place in line.cells]
    texts = [str(cell) for cell in named_cells or line.row.cells if _has_words(cell)]
    if len(texts) == 2 and matches("label_perangkat_daerah", texts[0]):
        return texts[1].lstrip(": ")
    return texts[0] if len(texts) == 1 else None


def _has_words(cell: Cell) -> bool:
    """Return whether a cell holds words, perhaps after a number, rather than a number or a figure with its unit."""
    if not isinstance(cell, str) or not _WORD.search(cell) or is_ordinal(cell):
        return False
    return LEADING_NUMBER.match(cell) is not None or not is_figure(cell)


def _split_number(text: str, line: ListLine) -> _Heading:
    """Return a text with its number: the one typed before it, else the one in the row's first cell."""
    typed = LEADING_NUMBER.match(text)
    if typed:
        return _Heading(typed[1], text[typed.end() :])
    first_cell = next(cell for cell in line.row.cells if cell is not None)
    return _Heading(cell_text(first_cell) if is_ordinal(first_cell) else "", text)


def _stands_over(line: ListLine, number: str, following: ListLine) -> bool:
    """Return whether a row with a name is a heading over the next row, rather than a package.

    It is if it has a section number (`II`, `B`) and the next row another kind of number; or if only the next row has
    an amount or details, unless the two are numbered in sequence.
    """
    next_number = following.get_text(NUMBER)
    if is_section_number(number) and next_number and _find_style(next_number) != _find_style(number):
        return True
    # A package that merely lacks its details is numbered like the next one.
    if number.isdigit() and next_number.rstrip(".") == str(int(number) + 1):
        return False
    lacks_amount = following.has_amount and not line.has_amount
    lacks_details = bool(following.details) and not is_section_number(next_number)
    return lacks_amount or lacks_details


def _find_style(number: str) -> str:
    """Return `I` for a Roman section number, `A` for a letter, and nothing for any other number."""
    if not is_section_number(number):
        return ""
    return "I" if number[0] in "IVX" else "A"


def _may_end_name(line: ListLine, heading: _Heading, agency: _Agency) -> bool:
    """Return whether a seeming heading, such as `Kecamatan Contoh`, may just be the end of the package name above.

    It may if the row holds only an unnumbered, unlabelled name, unless the last agency heading looked the same:
    unnumbered too, and likewise in capitals or not.
    """
    is_lone = line.cells.keys() == {NAME} and not heading.number and ":" not in heading.title
    last = agency.heading
    looks_like_last = last is not None and not last.number and last.title.isupper() == heading.title.isupper()
    return is_lone and not looks_like_last


def _names_agency(line: ListLine, heading: _Heading, agency: _Agency) -> bool:
    """Return whether a heading is an agency: by its column, by its words, or as it is numbered like the last one."""
    if AGENCY in line.cells or is_agency(heading.title):
        return True
    last_style = _find_style(agency.heading.number) if agency.heading else ""
    return bool(last_style) and _find_style(heading.number) == last_style


def _is_no_package(line: ListLine, heading: _Heading | None) -> bool:
    """Return whether a row was skipped by its looks, or is a heading with a section's number."""
    return bool(line.reason) or (heading is not None and is_section_number(heading.number))


def _read_total(source: PackageList, line: ListLine) -> list[Total]:
    """Return a total row's line and pagu; nothing for any other row."""
    amount = source.read_budget(line.row) if line.reason == TOTAL else None
    return [(line.row.line, amount)] if amount else []


def _share_agency(source: PackageList, line: ListLine, agency: _Agency) -> _Agency:
    """Give a package the current agency unless it writes its own, and return the agency of the rows that follow."""
    written = line.get_text(AGENCY)
    if written and not is_ditto(written):
        is_repeated = agency.is_repeated or written == agency.last_written
        return _Agency(written, agency.heading, written, is_repeated)
    if agency.name and (is_ditto(written) or _leaves_agency_open(source, line, agency)):
        source.set_cell(line, AGENCY, agency.name)
        source.account.note("Paket tanpa perangkat daerah mengikuti perangkat daerah yang disebut di atasnya.")
    return agency


def _leaves_agency_open(source: PackageList, line: ListLine, agency: _Agency) -> bool:
    """Return whether a package without an agency takes the one above it.

    Not if its cell holds a placeholder such as `-`, nor if other packages each write theirs, unless it is a sub-row.
    """
    column = source.columns.get(AGENCY, len(line.row.cells))
    has_placeholder = any(line.row.cells[column : column + 1])
    # Where each package repeats its agency, only a sub-numbered row leaves it out.
    is_meant_empty = agency.is_repeated and line.level < SUB_LEVEL
    return not has_placeholder and not is_meant_empty


def _heads_group(source: PackageList, line: ListLine, following: ListLine | None) -> bool:
    """Return whether a row with only a name heads a group of packages, instead of being one.

    It does with a label such as `Program: …`, or if it is unnumbered, begins with a capital and precedes row number 1.
    Never in a table that has only names and agencies.
    """
    has_only_names = source.columns.keys() <= {NAME, AGENCY}
    is_lone_name = line.cells.keys() - {NUMBER, AGENCY} == {NAME} and not line.row.problem
    if has_only_names or not is_lone_name or following is None:
        return False
    label, colon, _ = line.get_text(NAME).partition(":")
    if colon and matches("label_kelompok", label):
        return True
    return NUMBER not in line.cells and following.is_first and label[:1].isupper()
