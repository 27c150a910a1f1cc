"""Reads a list of packages as people lay it out: agencies as sections, and one package over several rows."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from decimal import Decimal
from itertools import chain, pairwise, starmap
from typing import Any, Final

from attrs import define, evolve

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Cell, Row, cell_text
from pbj_rules.documents.tables.conversion import Converter
from pbj_rules.documents.tables.dittos import fill_dittos, is_ditto
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.rows import SECTION, TOTAL, is_figure, is_ordinal, is_section_number
from pbj_rules.documents.tables.vocabulary import is_blank, matches
from pbj_rules.errors import Problem
from pbj_rules.office.importing.agencies import find_title_agency, is_agency
from pbj_rules.office.importing.exports import is_too_small
from pbj_rules.office.importing.package_sums import SUB_LEVEL, Amount, Package, Sums, find_level
from pbj_rules.office.importing.row_doubts import find_doubt, list_remark_columns, mark_sums

__all__ = ["read_package_rows"]

_WINDOW: Final = 2_000  # packages that wait for more rows with their code; memory must not grow with the table
_AGENCY: Final = "perangkat_daerah"
_AMOUNTS: Final = ("pagu", "hps")
_FUNDING: Final = ("sumber_dana", "kode_rekening")
_LISTED: Final = {"sumber_dana": ", ", "kode_rekening": ", ", "lokasi": "; ", "jenis": ";"}  # and what joins them
_NUMBER: Final = "#"  # the running number, among a row's cells
_LEADING_NUMBER: Final = re.compile(r"([IVX]{1,5}|[A-Z]|[0-9]{1,3})[.)] +")
_SUB_NUMBER: Final = re.compile(r"([-\u2013•*]|\(?[0-9a-z.]{1,7}[.)]|[0-9]+\.[0-9]{1,2}) ")  # typed before the name
_SHORT_FIGURE: Final = re.compile(r"[0-9]{1,4}(?:[.,][0-9]{3})?(?:[.,][0-9]{1,2})?")  # saves most a second parse
_LABEL: Final = re.compile(r"^[^:]{2,25}: *")  # `OPD: Dinas Contoh`


@define
class _Line:
    """A row, the reason to skip it, and its filled cells by place. ``opens``: it follows a section or a total."""

    row: Row
    reason: str
    cells: dict[str, Cell]
    opens: bool = False

    @property
    def details(self) -> set[str]:
        """The places that only a package fills."""
        return self.cells.keys() - {_NUMBER, "nama", _AGENCY, *_AMOUNTS}

    @property
    def level(self) -> int:
        """How deep a named row is numbered; 0 if it is not."""
        lead = _SUB_NUMBER.match(self.get_text("nama"))
        return find_level(self.get_text(_NUMBER) or (lead[1] if lead else "")) if "nama" in self.cells else 0

    def get_text(self, place: str) -> str:
        return cell_text(self.cells.get(place))


def read_package_rows(
    table: Table, converter: Converter, account: Account, prefix: str = "", window: int = _WINDOW
) -> Iterator[Row]:
    """One row for each package, some with a doubt; other rows are recorded in ``account``.

    ``prefix`` leads each place. ``window``: how many rows one may be the sum of.
    """
    reader = _Reader(table, converter, account, prefix)
    if "nama" not in reader.columns or "kasus" in reader.columns:  # named cases are no hand-made list
        return table.rows(account)
    # The agency above may be that of a section, and a copied amount may count twice.
    copied = (at for place, at in reader.columns.items() if place not in (_AGENCY, *_AMOUNTS))
    rows = fill_dittos(table.classify(account), copied, reader.columns["nama"], account)
    agency = find_title_agency(table, _AGENCY in reader.columns, account)
    lines = reader.join_names(reader.assign_agencies(starmap(reader.read_line, rows), agency))
    packages = reader.sums.drop_parents(map(reader.measure, reader.group(lines)))
    marked = mark_sums(packages, reader.columns["nama"], window, reader.sums.totals)
    return reader.sums.check_totals(marked)


class _Reader:
    """The steps, each a stream."""

    def __init__(self, table: Table, converter: Converter, account: Account, prefix: str) -> None:
        self.converter, self.account, self.prefix, self.sheet = converter, account, prefix, table.sheet.name
        self.columns = {field.place.removeprefix(prefix): at for at, field in enumerate(table.fields) if field}
        numbers = [at for at, heading in enumerate(table.headings) if matches("nomor_urut", heading)]
        self.read = self.columns | ({_NUMBER: numbers[0]} if numbers else {})
        names = (merge for merge in table.sheet.merged() if merge.left == self.columns.get("nama"))
        self.merged = {merge.top: merge.bottom for merge in names}
        self.sums = Sums(account, self.sheet)
        self.table, self.remarks = table, list_remark_columns(table)
        budgets = tuple(one for one in converter.columns if one.field.place == f"{prefix}pagu")
        self.budgets = evolve(converter, columns=budgets)

    def read_line(self, row: Row, reason: str) -> _Line:
        cells = row.cells
        filled = {place: cells[at] for place, at in self.read.items() if at < len(cells) and not is_blank(cells[at])}
        return _Line(row, reason, filled)

    def skip(self, line: _Line, reason: str) -> None:
        self.account.skip(line.row.line, reason, self.sheet)

    def assign_agencies(self, lines: Iterable[_Line], agency: str) -> Iterator[_Line]:
        """Drop the rows that are no package, and give each the agency of the title, its section or the row above."""
        style, written, is_repeated, opens = "", "", False, False
        looks: tuple[bool, bool] | None = None  # of the last agency's row: numbered, in capitals
        has_packages = False
        for line, following in pairwise(chain(lines, [None])):
            assert line is not None
            number, title = self._read_section(line, following)
            is_bare = line.cells.keys() == {"nama"} and not number and ":" not in title
            if has_packages and is_bare and looks != (False, title.isupper()):
                title = ""  # `Kecamatan Contoh` may end the name above
            if title and (_AGENCY in line.cells or is_agency(title) or (style and _find_style(number) == style)):
                agency, style, is_repeated = _LABEL.sub("", title), _find_style(number), False
                looks, written, opens = (bool(number), title.isupper()), "", True
                self.skip(line, "nama perangkat daerah bagi paket di bawahnya")
                continue
            if line.reason or (title and is_section_number(number)):
                if line.reason == TOTAL and (stated := self._read_budget(line.row)):
                    self.sums.totals.append((line.row.line, stated))
                opens = opens or line.reason == TOTAL or bool(title)
                self.skip(line, line.reason or SECTION)
                continue
            has_packages = True
            own, at = line.get_text(_AGENCY), self.columns.get(_AGENCY, len(line.row.cells))
            is_same = is_ditto(own)
            if own and not is_same:
                # A table that repeats the agency on each row means nothing by an empty cell.
                agency, written, is_repeated = own, own, is_repeated or own == written
            elif agency and (
                is_same or not (any(line.row.cells[at : at + 1]) or (is_repeated and line.level < SUB_LEVEL))
            ):
                self._set(line, _AGENCY, agency)
                self.account.note("Paket tanpa perangkat daerah mengikuti perangkat daerah yang disebut di atasnya.")
            if self.columns.keys() - {"nama", _AGENCY} and _is_heading(line, following):
                self.skip(line, SECTION)
                opens = True
                continue
            line.opens, opens = opens, False
            yield line

    def _read_section(self, line: _Line, following: _Line | None) -> tuple[str, str]:
        """The number and title of a row that may head the rows below, with or without their subtotal."""
        if line.details - {"kode_rup"} or line.row.problem or line.reason == TOTAL or following is None:
            return "", ""
        cells = [line.cells[place] for place in ("nama", _AGENCY) if place in line.cells] or line.row.cells
        words = [one for one in cells if isinstance(one, str) and re.search(r"[^\W\d]{3}", one)]
        words = [one for one in words if not is_ordinal(one) and (_LEADING_NUMBER.match(one) or not is_figure(one))]
        if len(words) == 2 and matches("label_perangkat_daerah", words[0]):
            words = [words[1].lstrip(": ")]
        if len(words) != 1 or is_figure(line.cells.get("kode_rup")):
            return "", ""
        lead = _LEADING_NUMBER.match(words[0])
        first = next(cell for cell in line.row.cells if cell is not None)
        number = lead[1] if lead else cell_text(first) if is_ordinal(first) else ""
        is_bare = line.cells.keys().isdisjoint(_AMOUNTS) and not following.cells.keys().isdisjoint(_AMOUNTS)
        below = following.get_text(_NUMBER)
        is_outer = is_section_number(number) and bool(below) and _find_style(below) != _find_style(number)
        # A package that merely lacks its details is numbered like the next one.
        is_peer = number.isdigit() and below.rstrip(".") == str(int(number) + 1)
        has_more = is_bare or (bool(following.details) and not is_section_number(below))
        heads = line.reason or is_outer or "nama" not in line.cells or (has_more and not is_peer)
        return (number, words[0][lead.end() if lead else 0 :]) if heads else ("", "")

    def join_names(self, lines: Iterable[_Line]) -> Iterator[_Line]:
        """Join a name that runs on into the next row."""
        held: _Line | None = None
        last = 0
        for line, following in pairwise(chain(lines, [None])):
            assert line is not None
            if held and line.row.line == last + 1 and _continues_name(held, line, following):
                name = f"{held.get_text('nama')} {line.get_text('nama')}"
                for place, cell in (line.cells | held.cells | {"nama": name}).items():
                    self._set(held, place, cell)
                self.skip(line, "lanjutan nama paket di atasnya")
            else:
                yield from [held] if held else []
                held = line
            last = line.row.line
        yield from [held] if held else []

    def group(self, lines: Iterable[_Line]) -> Iterator[list[_Line]]:
        """Collect the rows of each package: those under its name, and those that repeat its RUP code."""
        waiting: deque[tuple[tuple[str, ...], list[_Line]]] = deque()
        by_key: dict[tuple[str, ...], list[_Line]] = {}
        places = [place for place in self.columns if place not in (*_AMOUNTS, *_LISTED)]
        for line in lines:
            is_planned = "kode_rup" in line.cells and "kode_tender" not in line.cells and not line.row.problem
            key = tuple(line.get_text(place).casefold() for place in places) if is_planned else ()
            if waiting and self._is_under(waiting[-1][1][0], line):
                waiting[-1][1].append(line)
            elif key in by_key and "pagu" in line.cells and not any(_repeats(one, line) for one in by_key[key][:50]):
                by_key[key].append(line)
            else:
                waiting.append((key, [line]))
                if key:
                    by_key[key] = waiting[-1][1]
            if len(waiting) > _WINDOW:
                key, group = waiting.popleft()
                if by_key.get(key) is group:
                    del by_key[key]
                yield group
        yield from (group for _, group in waiting)

    def _is_under(self, head: _Line, line: _Line) -> bool:
        """Whether a row is covered by a package's merged name, or gives funding without naming a package."""
        is_merged = line.row.line <= self.merged.get(head.row.line, 0)
        if not is_merged and ("nama" in line.cells or line.cells.keys().isdisjoint(_FUNDING)):
            return False
        own = line.cells.keys() - {*_AMOUNTS, *_LISTED}
        is_whole = "nama" in head.cells and not (head.row.problem or line.row.problem)
        return is_whole and all(line.cells[place] == head.cells.get(place) for place in own)

    def measure(self, group: list[_Line]) -> Package:
        """A package's one row, with what the sums need to know of it."""
        row, head = self.combine(group), group[0]
        row = row._replace(doubt=find_doubt(row, self.table, self.remarks))
        return Package(row, self._read_budget(row), head.level, bool(head.details), head.opens, head.get_text(_AGENCY))

    def _read_budget(self, row: Row) -> Amount | None:
        amount = self.budgets.convert(row).values.get(f"{self.prefix}pagu")
        return amount if isinstance(amount, int | Decimal) else None

    def combine(self, group: list[_Line]) -> Row:
        """One row with the sums of a package's rows, or with a question if they may not be added."""
        head, *rest = group
        if not rest:
            self._question_small_budget(head)
            return head.row
        records = [self.converter.convert(line.row) for line in group]
        paths = {self.prefix + place for place in _AMOUNTS}
        problem = next((one for record in records for one in record.problems if one.path in paths), None)
        is_under = all(self._is_under(head, line) for line in rest)
        funding = [tuple(map(line.get_text, _FUNDING)) for line in group]
        sums = {}
        for place in _AMOUNTS:
            amounts = [one.values[self.prefix + place] for one in records if self.prefix + place in one.values]
            is_same = len(amounts) > 1 and len(set(amounts)) == 1 and not is_under
            is_itemized = place in head.cells and not any(funding[0]) and all(map(any, funding[1:]))
            if len(amounts) < 2 or (is_same and place == "hps") or (is_itemized and amounts[0] == sum(amounts[1:])):
                amounts = amounts[:1]
            elif is_same or is_itemized or not (is_under or len(set(funding)) == len(group)):
                problem = problem or _ask_about_sum(group, place)
            if amounts:
                sums[self.prefix + place] = sum(amounts)
        for place, separator in _LISTED.items():
            if texts := dict.fromkeys(line.get_text(place) for line in group if place in line.cells):
                self._set(head, place, separator.join(texts))
        for line in rest:
            self.skip(line, "digabung dengan baris lain dari paket yang sama")
        return head.row._replace(problem=problem, added=(head.row.added or {}) | sums)

    def _question_small_budget(self, line: _Line) -> None:
        cell = line.cells.get("pagu")
        if cell is None or not _SHORT_FIGURE.fullmatch(cell_text(cell)):
            return
        if is_too_small(self.converter.convert(line.row).values.get(f"{self.prefix}pagu"), cell):
            question = "Ada pagu di bawah Rp10.000: apakah angkanya dalam ribuan atau jutaan rupiah?"
            self.account.note(f"{question} Bila ya, tulis satuannya di judul kolom, mis. “Pagu (Rp juta)”.")

    def _set(self, line: _Line, place: str, cell: Any) -> None:
        line.cells[place] = cell
        if (at := self.read.get(place)) is None:
            line.row = line.row._replace(added={self.prefix + place: " ".join(cell.split())})
        else:
            cells = [*line.row.cells, *[None] * (at + 1 - len(line.row.cells))]
            line.row = line.row._replace(cells=(*cells[:at], cell, *cells[at + 1 :]))


def _is_heading(line: _Line, following: _Line | None) -> bool:
    """Whether a lone name is labelled as a group, or stands unnumbered above a row number 1."""
    if line.cells.keys() - {_NUMBER, _AGENCY} != {"nama"} or line.row.problem or following is None:
        return False
    label, colon, _ = line.get_text("nama").partition(":")
    restarts = _NUMBER not in line.cells and following.get_text(_NUMBER).rstrip(".") == "1"
    return (bool(colon) and matches("label_kelompok", label)) or (restarts and label[:1].isupper())


def _find_style(number: str) -> str:
    """Sections that are numbered alike are of one level."""
    return "" if not is_section_number(number) else "I" if number[0] in "IVX" else "A"


def _repeats(first: _Line, line: _Line) -> bool:
    return all(first.cells.get(place) == line.cells.get(place) for place in ("pagu", *_FUNDING))


def _continues_name(head: _Line, line: _Line, following: _Line | None) -> bool:
    """In a numbered list, a row without a number goes on with the name above, if only one of the two has the rest."""
    marks = head.cells.keys() & {_NUMBER, "kode_rup"}
    if not marks or not marks.isdisjoint(line.cells) or head.row.problem or line.row.problem:
        return False
    first, second = head.cells.get("nama"), line.cells.get("nama")
    if not isinstance(first, str) or not isinstance(second, str) or first == second or second[0] in "-•*":
        return False
    shared = (head.cells.keys() & line.cells.keys()) - {"nama"}
    if shared - {_AGENCY} or head.cells.get(_AGENCY) != line.cells.get(_AGENCY) or _LEADING_NUMBER.match(second):
        return False
    if second[0].islower() or second[0] == "(":
        return True
    if following is None:
        return first.isupper() == second.isupper()
    restarts = following.get_text(_NUMBER).rstrip(".") == "1"
    has_peer = marks.isdisjoint(following.cells) and not following.cells.keys().isdisjoint(_AMOUNTS)
    return first.isupper() == second.isupper() and not restarts and not has_peer


def _ask_about_sum(group: list[_Line], place: str) -> Problem:
    lines = ", ".join(str(line.row.line) for line in group[:10])
    message = f"baris {lines} adalah satu paket, tetapi tidak jelas apakah {place} tiap barisnya harus dijumlahkan"
    return Problem(message, remedy=f"jadikan satu baris dengan {place} seluruh paket", kode="baris-ganda")
