"""What a bill's account says about its reading. Every difference and doubt says `periksa`."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from pbj_rules.importing.bill_columns import list_rivals, locate_roles
from pbj_rules.importing.bill_taxes import check_tax, find_tax
from pbj_rules.importing.file_totals import adds_up
from pbj_rules.importing.item_values import BillColumns, compute_amount, multiply
from pbj_rules.importing.products import includes_tax
from pbj_rules.importing.subtotals import Line, Stated, Sums
from pbj_rules.importing.subtotals.rounding import measure_gap
from pbj_rules.importing.tables.account import FileTotal
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import mentions
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

__all__ = [
    "check_closing",
    "check_columns",
    "check_discounts",
    "check_left_out",
    "check_lost_discounts",
    "check_overhead",
    "check_rows",
    "check_scale",
    "check_tax",
    "check_total",
    "compute_amount",
    "find_difference",
    "find_tax",
    "multiply",
]

_EXAMPLES: Final = 5
_SMALL_TOTAL: Final = 1_000
_SCALE: Final = re.compile(r"(?i)\b(?:dalam|dlm|satuan|rp)\W*(?:rp\W*)?(?:ribu|juta|mil[iy]ar|000\b)")


class _Priced(NamedTuple):
    """An ``item`` with a volume and a price, their ``product``, and the amount that is ``written``, if any."""

    item: Line
    volume: Decimal
    product: Money
    written: Money | None


def check_rows(sums: Sums, places: Mapping[Role, str], *, taxed: bool, agrees: bool) -> Iterator[str]:
    """Yield notes on whether volume times price gives each amount, and on recomputed or empty rows.

    ``taxed``: the amounts include a tax. ``agrees``: the items add up to the file's totals.
    """
    priced = list(_list_priced(sums.items, places))
    checked = [row for row in priced if not _lacks_amount(row)]
    wrong = [row for row in checked if _is_miscalculated(row, taxed=taxed)]
    empty = _list_empty(sums.items, places, agrees=agrees)
    if wrong:
        yield _describe_miscalculated(wrong)
    elif checked and not empty:
        yield f"Volume kali harga satuan cocok dengan jumlahnya di {len(checked)} baris."
    yield from _describe_recomputed(priced, is_doubted=bool(checked) and not agrees)
    if empty:
        yield f"Jumlah harga baris {_name(empty)} kosong atau 0; periksa volume dan harga satuannya."


def _list_priced(items: Sequence[Line], places: Mapping[Role, str]) -> Iterator[_Priced]:
    """Yield the items that have both a volume and a price."""
    for item in items:
        multiplied = multiply(item.record.values, places)
        if multiplied is not None:
            volume, product = multiplied
            yield _Priced(item, volume, product, item.record.values.get(places.get(Role.AMOUNT, "")))


def _lacks_amount(row: _Priced) -> bool:
    """Return whether a row's amount is empty, or 0 although its volume and price give more."""
    return row.written is None or (row.written == 0 and row.product != 0)


def _is_miscalculated(row: _Priced, *, taxed: bool) -> bool:
    """Return whether a written amount is not volume times price. With a tax in it, it may be higher."""
    excess = (row.written or 0) - row.product
    if taxed and excess > 0:
        return False
    return abs(Decimal(excess)) > abs(row.volume) / 2 + 1  # a printed price may be rounded to the rupiah


def _list_empty(items: Sequence[Line], places: Mapping[Role, str], *, agrees: bool) -> list[Line]:
    """Return the readable items that cost nothing; none unless the table has columns of volumes and prices.

    If the items add up to the file's totals (``agrees``), a written price of 0 is meant, so its row is not returned.
    """
    if Role.QUANTITY not in places or Role.PRICE not in places:
        return []
    empty = [item for item in items if not item.amount and not item.record.problems]
    if agrees:
        return [item for item in empty if item.record.values.get(places[Role.PRICE]) != 0]
    return empty


def _describe_miscalculated(rows: Sequence[_Priced]) -> str:
    """Name the rows whose amount is not volume times price, with the first as an example."""
    example = rows[0]
    gap = sum(measure_gap(row.item.amount, row.product) for row in rows)
    return (
        f"Volume kali harga satuan tidak sama dengan jumlahnya di baris {_name([row.item for row in rows])}, "
        f"mis. {rupiah(example.product)} tertulis {rupiah(example.item.amount)}; selisihnya {rupiah(gap)}. "
        "Yang diambil adalah angka yang tertulis; periksa angka, satuan uang, dan pilihan kolomnya."
    )


def _describe_recomputed(rows: Sequence[_Priced], *, is_doubted: bool) -> Iterator[str]:
    """Yield notes on the rows whose amount was 0 or blank, and was computed from volume and price instead.

    ``is_doubted``: no total confirms the items, so such rows may not be charged. Blank ones are named only then.
    """
    doubt = "; periksa apakah butir itu memang dibayar" if is_doubted else ""
    zeros = [row.item for row in rows if row.product and row.written == 0]
    blanks = [row.item for row in rows if row.product and row.written is None]
    if zeros:
        yield f"Jumlah harga 0 di baris {_name(zeros)} dihitung ulang dari volume dan harga satuan{doubt}."
    if blanks and is_doubted:
        yield f"Jumlah harga yang kosong di baris {_name(blanks)} dihitung dari volume dan harga satuan{doubt}."


def check_columns(columns: BillColumns, sums: Sums) -> Iterator[str]:
    """Yield a warning for each of: a rival column of amounts, no column of descriptions, unused columns of figures.

    Unused figures matter only if neither volume times price nor a total confirms the chosen columns.
    """
    table = columns.table
    if rivals := _list_rival_columns(columns):
        yield (
            f"Jumlah harga diambil dari kolom {_name_columns(table, [locate_roles(table)[Role.AMOUNT]])}, tetapi "
            f"kolom {_name_columns(table, rivals)} memuat jumlah lain; periksa mana yang berlaku."
        )
    if table.header.rows and Role.DESCRIPTION not in locate_roles(table):
        yield "Kolom uraian tidak ditemukan, jadi baris jumlah tidak dikenali; periksa pilihan kolomnya."
    unused = _list_unused_figures(columns)
    if unused and columns.product is None and not sums.agrees:
        named = _name_columns(table, unused)
        yield f"Angka di kolom {named} tidak dipakai; periksa apakah itu volume, harga, pajak, atau jumlah."


def _list_rival_columns(columns: BillColumns) -> list[int]:
    """Return the columns that may hold other amounts than the proved ones; none if no product proves any."""
    if columns.product is None:
        return []
    rivals = list_rivals(columns.figures, columns.products, columns.product)
    units = locate_roles(columns.table).get(Role.UNIT)  # `M2` holds a figure
    return [column for column in rivals if column != units]


def _list_unused_figures(columns: BillColumns) -> list[int]:
    """Return the columns of figures that have no field. A first one without a heading only numbers the rows."""
    table = columns.table
    unused = [column for column in columns.figures.columns if not table.fields[column]]
    return [column for column in unused if column > 0 or table.headings[column]]


def _name_columns(table: Table, columns: Sequence[int]) -> str:
    return ", ".join(f"“{table.headings[column]:.40}” (ke-{column + 1})" for column in columns)


def find_difference(table: Table, sums: Sums, total: FileTotal | None, *, is_alone: bool) -> str:
    """Return how the items differ from the table's totals; empty if they do not.

    ``is_alone``: no other table is read. A missed grand total is then asked about once the rows are ticked.
    """
    return "" if is_alone and _is_about_own_total(sums, total, table) else sums.difference


def check_total(table: Table, sums: Sums, total: FileTotal | None, net: Money) -> Iterator[str]:
    """Yield at most one note: the items match the file's totals, or have none to match. ``net``: their stored sum."""
    if sums.difference:
        return
    if total is not None:
        if adds_up(total, net):
            yield f"Butirnya cocok dengan jumlah yang tertulis di {total.locate([table.sheet.name])}."
    elif sums.in_parts:
        yield "Butirnya cocok dengan jumlah tiap bagian; jumlah seluruhnya tidak tertulis."
    elif sums.items:
        yield from _describe_missing_total(table)


def _is_about_own_total(sums: Sums, total: FileTotal | None, table: Table) -> bool:
    """Return whether `sums.difference` reports the missed grand total, and the file's ``total`` is on this sheet."""
    if total is None or total.sheet != table.sheet.name or sums.missed is None:
        return False
    # The sentence begins with the first wrong total, which may be a subtotal instead.
    return sums.difference.startswith(f"Baris {sums.missed.line} ")


def _describe_missing_total(table: Table) -> Iterator[str]:
    """Say that a table has amounts but no total. One without amounts has nothing that a total could confirm."""
    if locate_roles(table).keys() >= {Role.DESCRIPTION, Role.QUANTITY, Role.PRICE, Role.AMOUNT}:
        yield "Tabel tidak menyebut jumlah seluruhnya."


def check_closing(sums: Sums, stated: Sequence[Stated]) -> Iterator[str]:
    """Yield a warning if items go on below the last tax row, and only subtotals, no grand total, confirm the bill.

    Tax closes a table, so those items may be a second one, such as the details of a summary, and count twice.
    """
    last_tax = max((row.line for row in stated if row.is_tax), default=0)
    below = [item for item in sums.items if item.record.line > last_tax]
    if last_tax and sums.agrees and not sums.whole and 0 < len(below) < len(sums.items):
        yield (
            f"Butir mulai baris {below[0].record.line} berada di bawah baris pajak, dan tidak ada jumlah untuk "
            "semuanya; periksa apakah itu tabel lain yang membuat biaya terhitung dua kali."
        )


def check_left_out(lines: Sequence[Line], hidden: Container[int], places: Mapping[Role, str]) -> Iterator[str]:
    """Yield warnings about the visible rows that have a volume but were left out as not charged (``lines``).

    Such a row looks needed: its author may have forgotten its price, or the formula for its amount.
    """
    visible = [line for line in lines if line.record.line not in hidden]
    needed = [line for line in visible if line.volume and places.get(Role.QUANTITY) in line.record.cells]
    forgotten = [line for line in needed if places.get(Role.PRICE) not in line.record.values]
    priced = [line for line in needed if line.amount]
    if forgotten:
        state = "kosong atau tidak terbaca" if any(line.record.problems for line in forgotten) else "kosong"
        yield f"Harga satuan baris {_name(forgotten)} {state}, jadi baris itu tidak diambil; periksa apakah terlupa."
    if priced:
        worth = rupiah(sum(line.amount for line in priced))
        yield (
            f"Baris {_name(priced)} mempunyai volume dan harga senilai {worth}, tetapi berkas tidak menghitungnya, "
            "jadi tidak diambil; periksa apakah rumus jumlahnya terlupa."
        )


def check_overhead(sums: Sums) -> Iterator[str]:
    """Yield a warning for each item with a volume of at most 1 that is named as profit or overhead.

    That belongs in the paper's own field for profit; without it, the paper says that its prices include profit.
    """
    for item in sums.items:
        if item.volume <= 1 and mentions("keuntungan", item.label) and not includes_tax(item.label):
            remedy = f"hapus baris itu lalu ketik {rupiah(item.amount)} pada isian keuntungan naskahnya"
            yield (
                f"Baris {item.record.line} (“{item.label:.40}”) diambil sebagai butir; periksa, dan bila itu "
                f"keuntungan atau biaya tidak langsung, {remedy}."
            )


def check_discounts(cuts: Sequence[Stated]) -> Iterator[str]:
    """Yield a note for each of the first few discounts that fill the paper's own field."""
    for cut in cuts[:_EXAMPLES]:
        yield f"{_name_discount(cut)}, dan mengisi diskon naskahnya; periksa apakah itu memang potongan harga."


def check_lost_discounts(cuts: Sequence[Stated], net: Money) -> Iterator[str]:
    """Yield one question about the discounts for which the paper has no field. ``net``: the sum of the items."""
    if cuts:
        named = "; ".join(map(_name_discount, cuts[:_EXAMPLES]))
        sums = f"Butirnya {rupiah(net)}, bukan {rupiah(net - sum(cut.amount for cut in cuts))}"
        remedy = "ketik diskon sebelum PPN pada isian diskon naskahnya bila ada, atau turunkan harga satuannya"
        yield f"{named} dan tidak diambil. {sums}; periksa, dan {remedy}."


def _name_discount(cut: Stated) -> str:
    return f"Baris {cut.line} (“{cut.label:.40}”) adalah diskon {rupiah(cut.amount)}"


def check_scale(table: Table, sums: Sums, remarks: Sequence[str]) -> Iterator[str]:
    """Yield a warning if amounts that were read as rupiah may be in thousands or millions.

    The signs are a title or note (``remarks``) such as `dalam ribuan`, or a tiny sum. Silent if a column is scaled.
    """
    if any(column.convention.scale > 1 for column in table.converter.columns):
        return
    if said := next(filter(_SCALE.search, remarks), ""):
        yield f"Tabel menyebut “{said:.60}”, tetapi angkanya dibaca dalam rupiah; periksa satuan di judul kolom."
    elif 0 < sums.total < _SMALL_TOTAL:
        yield "Jumlahnya sangat kecil; periksa apakah angkanya dalam ribuan atau jutaan rupiah."


def _name(items: Sequence[Line]) -> str:
    more = f" dan {len(items) - _EXAMPLES} lainnya" if len(items) > _EXAMPLES else ""
    return ", ".join(str(item.record.line) for item in items[:_EXAMPLES]) + more
