"""The steps of reading a bill: prove its columns, classify its rows, let its totals judge them, and say the doubts."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import partial
from math import inf
from typing import Final, NamedTuple

from attrs import evolve, frozen

from pbj_rules.importing import bill_checks
from pbj_rules.importing.bill_columns import locate_roles, map_places
from pbj_rules.importing.bill_questions import BillQuestions, TaxRule, add_tax
from pbj_rules.importing.bill_rows import BillRows, Skips, classify_rows, read_row_numbers
from pbj_rules.importing.bill_taxes import check_tax, find_tax, wants_tax
from pbj_rules.importing.descriptions import Label, join_descriptions
from pbj_rules.importing.file_totals import adds_up, find_total, find_uncharged, list_hidden, list_unpriced
from pbj_rules.importing.item_values import (
    BillColumns,
    complete_lump_sum,
    merge_helpers,
    prove_columns,
    store_item,
)
from pbj_rules.importing.sections import find_sections
from pbj_rules.importing.subtotals import Line, Stated, Sums, find_closing_rows, find_items
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import Doubt, cell_text
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import HIDDEN_ROWS, Record, Table
from pbj_rules.importing.tables.rows import SECTION, TOTAL, is_section_number
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

__all__ = ["Bill", "read_as_items", "read_bill"]

_ANALYSIS_ROWS: Final = 15  # a printed page of a long bill has more
_READINGS: Final = 4  # totals that one reading finds may change which rows the next takes for headings


@frozen
class Bill:
    """``records``: the rows as they are stored, of which those with ``doubts`` are left out. ``items``: the others.

    ``total``: the sum of the items. ``sums``: that, with and without the rows that have no amount.
    ``stated``: the file's own total for them. ``closing``: the table's totals and taxes.
    ``sections``: the titles above each row, by line.
    ``repeats``: it is many small tables under the same headings, without a grand total, as a price analysis is.
    ``tax``: as `find_tax` gives it. ``difference``: how its items miss its totals, if they do.
    """

    records: Sequence[Record]
    doubts: Mapping[int, Doubt]
    items: Sequence[Line]
    total: Money
    sums: tuple[Money, Money]
    stated: FileTotal | None
    closing: Sequence[Stated]
    sections: Mapping[int, tuple[str, ...]]
    repeats: bool
    tax: tuple[Money, Money] | None
    difference: str


@frozen(kw_only=True)
class _Charges:
    """Which of a bill's possible items it charges.

    Attributes:
        sums: The items, compared with the totals.
        unpriced: The rows whose amount is empty or 0.
        left_out: Those of them that the file does not count, with their ``doubts`` by line.
        switched_off: The hidden rows, if none of them is an item.
        reasons: Why each row that is neither an item nor left out is skipped, by line.
        notes: What a person must know about the rows so far.
    """

    sums: Sums
    unpriced: Sequence[Line]
    left_out: Sequence[Line]
    doubts: Mapping[int, Doubt]
    switched_off: set[int]
    reasons: Mapping[int, str]
    notes: Sequence[str]


class _Items(NamedTuple):
    """The ``records`` to store, their ``sections`` by line, and the lines that were ``joined`` into descriptions."""

    records: list[Record]
    sections: dict[int, tuple[str, ...]]
    joined: set[int]


class _Totals(NamedTuple):
    """The ``net`` sum of the stored items, the file's ``stated`` total for them, their ``tax``, and doubts about it."""

    net: Money
    stated: FileTotal | None
    tax: tuple[Money, Money] | None
    tax_doubts: tuple[str, ...]

    @property
    def agree(self) -> bool:
        return self.stated is not None and adds_up(self.stated, self.net)


class _Reading(NamedTuple):
    """What each step of `read_bill` has found."""

    columns: BillColumns
    rows: BillRows
    charges: _Charges
    items: _Items
    totals: _Totals


def read_bill(
    table: Table,
    account: Account,
    *,
    one_of_several: bool = False,
    takes_discount: bool = False,
    rule: TaxRule | None = None,
) -> Bill:
    """Read a table as a bill, and record its skipped rows, its discounts, its questions and its notes in ``account``.

    ``one_of_several``: other tables are read too, so each note names its sheet.
    ``takes_discount``: the paper has a field for a discount before tax. ``rule``: how it computes its PPN.
    """
    questions = BillQuestions(account, f"Lembar “{table.sheet.name}”: " if one_of_several else "", rule)
    columns = prove_columns(table)
    rows, charges = _read_rows(columns, questions)
    totals = _settle_totals(columns, rows, charges.sums)
    rows, totals = _ask_about_tax(columns, rows, charges.sums, totals, questions)
    items = _describe_items(columns.table, rows, charges)
    reading = _Reading(columns, rows, charges, items, totals)
    bill = _build_bill(reading, is_alone=not one_of_several)

    _record_rows(reading, account, takes_discount=takes_discount)
    for text in _list_differences(reading, takes_discount=takes_discount):
        questions.ask(text)
    for note in _list_notes(reading, bill, takes_discount=takes_discount):
        account.note(questions.prefix + note)
    return bill


def _read_rows(columns: BillColumns, questions: BillQuestions) -> tuple[BillRows, _Charges]:
    """Tell the rows apart. While the amounts show totals or taxes among the items, do so again with those."""
    table, places = columns.table, map_places(columns.table.fields)
    numbers = read_row_numbers(table)
    closing: list[Stated] = []
    for _ in range(_READINGS):
        rows = classify_rows(columns, numbers, closing)
        charges = _judge_rows(table, rows)
        totals = {line for line, reason in charges.reasons.items() if reason == TOTAL}
        lines = [*charges.sums.items, *(line for line in rows.lines if line.record.line in totals)]
        is_item = partial(questions.is_item, totals=totals, is_counted=charges.sums.whole is not None)
        found = find_closing_rows(lines, rows.stated, rows.cuts, places, is_item) if Role.DESCRIPTION in places else []
        if all(row.line in totals and not row.is_tax for row in found):
            break
        closing += found
    told = tuple(f"Baris {line} (" for line in questions.asked)  # one row gives one message
    return rows, evolve(charges, notes=[note for note in charges.notes if not note.startswith(told)])


def _ask_about_tax(
    columns: BillColumns, rows: BillRows, sums: Sums, totals: _Totals, questions: BillQuestions
) -> tuple[BillRows, _Totals]:
    """Ask about a tax that the paper would leave out or count twice. Return the rows and totals as answered."""
    if not totals.tax_doubts:
        return rows, totals
    doubt, net = " ".join(totals.tax_doubts), totals.net
    taxed = find_tax(sums, rows.stated, rows.cuts, net) if wants_tax(columns.table) else None
    if taxed is None or taxed[0] != net or columns.is_taxed:
        paper = questions.rule(net) if questions.rule and not wants_tax(columns.table) else None
        stated = max([net, *(row.amount for row in rows.stated if not row.is_tax)])
        shown = paper.total if paper else net
        both = f"Total tabel {rupiah(stated)}, tetapi naskah akan memuat {rupiah(shown)}. " if stated != shown else ""
        questions.ask(both + doubt)
        return rows, totals
    factor = questions.ask_added_tax(doubt, *taxed)
    if factor is None:
        return rows, totals
    places = map_places(columns.table.fields)
    rows = evolve(rows, stored={line: add_tax(item, places, factor) for line, item in rows.stored.items()})
    total = totals.stated and totals.stated._replace(amount=sum(taxed), tax=0, doubts=())
    return rows, _Totals(rows.add_stored(sums.items), total, None, ())


def _judge_rows(table: Table, rows: BillRows) -> _Charges:
    """Let the bill's totals decide which rows it does not count, and which only add up others."""
    places = map_places(table.fields)
    hidden = list_hidden(table)
    skips = Skips()
    if Role.DESCRIPTION in places:
        unpriced = list_unpriced(rows.lines, places, hidden)
        doubts = find_uncharged(table, rows.lines, unpriced, rows.stated, rows.cuts)
        charged = [line for line in rows.lines if line.record.line not in doubts]
        sums = find_items(charged, rows.stated, skips, rows.cuts)
    else:  # without descriptions, totals cannot be told from items
        unpriced = []
        doubts = {}
        sums = Sums(rows.lines, whole=None, in_parts=False)
    has_hidden_item = any(item.record.line in hidden for item in sums.items)
    return _Charges(
        sums=sums,
        unpriced=unpriced,
        left_out=[line for line in rows.lines if line.record.line in doubts],
        doubts=doubts,
        switched_off=set() if has_hidden_item else hidden,
        reasons={**rows.reasons, **skips.by_line},
        notes=[*rows.notes, *skips.notes],
    )


def _describe_items(table: Table, rows: BillRows, charges: _Charges) -> _Items:
    """Complete the items, and the rows that were left out, with their whole descriptions and their sections."""
    lines = sorted([*charges.sums.items, *charges.left_out], key=lambda line: line.record.line)
    description = map_places(table.fields).get(Role.DESCRIPTION)
    if description is None:
        return _Items([_store_record(line, rows, {}) for line in lines], {}, set())
    texts, joined = join_descriptions(_list_labels(table, lines, rows, charges.reasons))
    records = []
    for line in lines:
        text = texts[line.record.line]
        records.append(_store_record(line, rows, {description: text} if text else {}))
    reasons = {**charges.reasons, **_find_headings(table, charges.left_out)}
    item_lines = texts.keys() - reasons
    sections = find_sections(table, rows.numbers, item_lines, reasons, joined, charges.switched_off)
    return _Items(records, sections, joined)


def _store_record(line: Line, rows: BillRows, changes: Mapping[str, str]) -> Record:
    return evolve(line.record, values={**rows.stored[line.record.line].values, **changes})


def _list_labels(table: Table, items: Sequence[Line], rows: BillRows, reasons: Mapping[int, str]) -> list[Label]:
    """Return a label for each item and each skipped row below the headings, from the top down.

    Of the skipped rows (``reasons``), only section rows keep their number and words; others, such as totals, are blank.
    """
    column = locate_roles(table)[Role.DESCRIPTION]
    labels = [Label(item.record.line, item.number, item.label, is_item=True) for item in items]
    for line, reason in reasons.items():
        if line <= table.line:
            continue
        text = ""
        if reason == SECTION and line in rows.skipped:
            text = "".join(map(cell_text, rows.skipped[line].cells[column : column + 1]))
        labels.append(Label(line, rows.numbers[line] if text else "", text, is_item=False))
    return sorted(labels)


def _find_headings(table: Table, left_out: Sequence[Line]) -> dict[int, str]:
    """Return the uncharged rows that head a section. Such a heading may carry a volume, such as `1 unit`."""
    price = map_places(table.fields).get(Role.PRICE)
    headings = [line for line in left_out if is_section_number(line.number) and price not in line.record.values]
    return {line.record.line: SECTION for line in headings}


def _settle_totals(columns: BillColumns, rows: BillRows, sums: Sums) -> _Totals:
    """Return the items' stored sum, the file's total for them, their PPN, and any doubts about tax in the prices.

    A table that is silent on tax takes the PPN and doubts of a summary on another sheet, if it gives that total.
    """
    table = columns.table
    net = rows.add_stored(sums.items)
    tax_doubts = tuple(check_tax(table, sums, rows.stated, rows.list_remarks(), taxed=columns.is_taxed))
    tax = None if tax_doubts else find_tax(sums, [*rows.stated, *rows.empty_taxes], rows.cuts, net)
    stated = _choose_total(columns, rows, sums, net)
    if stated is None:
        return _Totals(net, None, tax, tax_doubts)
    if stated.sheet == table.sheet.name:
        return _Totals(net, stated._replace(ppn=tax, doubts=tax_doubts), tax, tax_doubts)
    is_silent_on_tax = tax is None and not tax_doubts
    if is_silent_on_tax and adds_up(stated, net):
        return _Totals(net, stated, stated.ppn, stated.doubts)
    return _Totals(net, stated, tax, tax_doubts)


def _choose_total(columns: BillColumns, rows: BillRows, sums: Sums, net: Money) -> FileTotal | None:
    """Return the total that another table states for this one, else its own; None if there is neither.

    The stored sum (``net``) may differ from the written amounts. That gap is added to the total's tax if it is the
    table's own and a tax column explains the gap; otherwise to its slack.
    """
    table = columns.table
    total = table.total or find_total(table.sheet.name, sums, rows.stated, rows.cuts)
    if total is None:
        return None
    written_minus_stored = sums.total - net
    if columns.is_taxed and not table.total:
        return total._replace(tax=total.tax + written_minus_stored)
    # A paper without a column of amounts multiplies rounded prices; `check_rows` reports more than that.
    return total._replace(slack=max(total.slack, sums.slack) + abs(Decimal(written_minus_stored)))


def _build_bill(reading: _Reading, *, is_alone: bool) -> Bill:
    """Return what other modules need of a reading."""
    rows, charges, totals = reading.rows, reading.charges, reading.totals
    with_unpriced = totals.net + rows.add_stored(charges.left_out)
    without_unpriced = with_unpriced - rows.add_stored(charges.unpriced)
    return Bill(
        records=reading.items.records,
        doubts=charges.doubts,
        items=charges.sums.items,
        total=totals.net,
        sums=(with_unpriced, without_unpriced),
        stated=totals.stated,
        closing=rows.stated,
        sections=reading.items.sections,
        repeats=_is_many_small_tables(reading),
        tax=totals.tax,
        difference=bill_checks.find_difference(reading.columns.table, charges.sums, totals.stated, is_alone=is_alone),
    )


def _is_many_small_tables(reading: _Reading) -> bool:
    """Return whether the headings return every few items, and no total covers them all."""
    header_rows = reading.columns.table.header.rows
    if not header_rows or reading.totals.agree:
        return False
    first_item = min((record.line for record in reading.items.records), default=0)
    later_rows = [row for row in reading.rows.skipped.values() if row.line > first_item]
    tables = 1 + sum(row.cells == header_rows[0].cells for row in later_rows)
    return tables > 1 and len(reading.charges.sums.items) < tables * _ANALYSIS_ROWS


def _record_rows(reading: _Reading, account: Account, *, takes_discount: bool) -> None:
    """Record the columns that turned out to be used, the skipped rows, and the discounts that the paper takes."""
    table = reading.columns.table
    if reading.columns.product is not None:
        account.unused = [heading for heading in account.unused if heading in table.unused]
    joined = dict.fromkeys(reading.items.joined, "digabungkan ke uraian butirnya")
    for line, reason in sorted({**reading.charges.reasons, **joined}.items()):
        account.skip(line, reason, table.sheet.name)
    if takes_discount:
        account.discounts |= {(table.sheet.name, cut.line): cut.amount for cut in _list_cuts_before_tax(reading)}


def _list_cuts_before_tax(reading: _Reading) -> list[Stated]:
    """Return the discounts above the first tax row; none if the amounts hold a tax already."""
    if reading.columns.is_taxed:
        return []
    first_tax = min((row.line for row in reading.rows.stated if row.is_tax and row.line), default=inf)
    return [cut for cut in reading.rows.cuts if cut.line < first_tax]


def _list_differences(reading: _Reading, *, takes_discount: bool) -> Iterator[str]:
    """Yield what keeps the paper's total from being the table's, even if the items add up."""
    rows, totals = reading.rows, reading.totals
    for line, cell in rows.unread.items():
        yield f"Jumlah di baris {line} tidak terbaca (“{cell:.40}”); periksa apakah butirnya {rupiah(totals.net)}."
    taken = _list_cuts_before_tax(reading) if takes_discount else []
    yield from bill_checks.check_lost_discounts([cut for cut in rows.cuts if cut not in taken], totals.net)


def _list_notes(reading: _Reading, bill: Bill, *, takes_discount: bool) -> Iterator[str]:
    """Yield what a person is told about a bill: how it was read, what agrees, and what to check."""
    columns, rows, charges, _, totals = reading
    table = columns.table
    sums = charges.sums
    places = map_places(table.fields)
    for note in charges.notes:
        if not (note == HIDDEN_ROWS and charges.switched_off):
            yield note
    yield from bill_checks.check_columns(columns, sums)
    yield from bill_checks.check_rows(sums, places, taxed=columns.is_taxed, agrees=sums.agrees or totals.agree)
    yield from bill_checks.check_closing(sums, rows.stated)
    proved = [line for line in charges.left_out if charges.doubts[line.record.line].is_proved]
    yield from bill_checks.check_left_out(proved, list_hidden(table), places)
    yield from bill_checks.check_total(table, sums, totals.stated, totals.net)
    if takes_discount:
        yield from bill_checks.check_overhead(sums)
        yield from bill_checks.check_discounts(_list_cuts_before_tax(reading))
    yield from bill_checks.check_scale(table, sums, rows.list_remarks())
    if bill.repeats:
        yield "Ada beberapa tabel tanpa jumlah bersama; periksa apakah ini analisis harga, bukan RAB."
    if totals.net:
        yield f"Jumlah semua butir {rupiah(totals.net)}."


def read_as_items(table: Table, lines: Container[int]) -> list[Record]:
    """Read some rows as items, whatever they look like."""
    table = prove_columns(table).table
    places = map_places(table.fields)
    items = []
    for row in table.sheet.rows():
        if row.line in lines:
            record = merge_helpers(table.converter.convert(row), table)
            record = complete_lump_sum(record, table)
            items.append(evolve(record, values=store_item(record, places, taxed=False).values))
    return items
