"""What a bill's account says about its reading. Every difference and doubt says `periksa`."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from pbj_rules.documents.tables.account import FileTotal
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.vocabulary import mentions
from pbj_rules.office.importing.bill_columns import locate_roles
from pbj_rules.office.importing.file_totals import adds_up
from pbj_rules.office.importing.products import includes_tax
from pbj_rules.office.importing.subtotals import Line, Stated, Sums, is_near
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money, round_money
from pbj_rules.values.quantities import quantity_amount

__all__ = [
    "check_closing",
    "check_discounts",
    "check_left_out",
    "check_overhead",
    "check_rows",
    "check_scale",
    "check_tax",
    "check_total",
    "compute_amount",
    "find_tax",
    "multiply",
]

_EXAMPLES: Final = 5
_SMALL_TOTAL: Final = 1_000
_TAX_BASE: Final = re.compile(r"(?i)\W*(?:dpp|dasar)")
_EXEMPT: Final = re.compile(r"(?i)bebas|nihil|tidak (?:di)?(?:pungut|kena)|ditanggung|(?<![0-9.,])0 ?%")
_SCALE: Final = re.compile(r"(?i)\b(?:dalam|dlm|satuan|rp)\W*(?:rp\W*)?(?:ribu|juta|mil[iy]ar|000\b)")


def multiply(values: Mapping[str, object], places: Mapping[Role, str]) -> tuple[Decimal, Money] | None:
    """A row's volume, and its volume times its price; None if either is missing."""
    volume, price = (values.get(places.get(role, "")) for role in (Role.QUANTITY, Role.PRICE))
    if isinstance(volume, str):
        volume = quantity_amount(volume)
    if not (isinstance(volume, int | Decimal) and isinstance(price, int | Decimal)):
        return None
    return Decimal(volume), round_money(Decimal(volume * price))


def compute_amount(values: Mapping[str, Any], places: Mapping[Role, str]) -> Money:
    """Return the amount that a paper shows for a row: the written one, else its volume times its price."""
    product = multiply(values, places)
    amount: Money = values.get(places.get(Role.AMOUNT, ""), product[1] if product else 0)
    return amount


def check_rows(sums: Sums, places: Mapping[Role, str], *, taxed: bool, agrees: bool) -> Iterator[str]:
    """Whether volume times price gives each amount. ``taxed``: amounts include a tax. ``agrees``: they add up."""
    wrong: list[tuple[Line, Money]] = []
    zeros, checked = [], 0
    blanks: list[Line] = []
    for item in sums.items:
        written = item.record.values.get(places.get(Role.AMOUNT, ""))
        if (found := multiply(item.record.values, places)) is None:
            continue
        if written is None:
            blanks += [item] if found[1] else []
            continue
        volume, result = found
        if result and not written:
            zeros.append(item)
            continue
        checked += 1
        # A printed price may be rounded to the rupiah.
        if abs(result - written) > abs(volume) / 2 + 1 and not (taxed and result < written):
            wrong.append((item, result))
    empty = [item for item in sums.items if not (item.amount or item.record.problems)]
    if not places.keys() >= {Role.QUANTITY, Role.PRICE}:
        empty = []
    elif agrees:  # a written 0 is a price
        empty = [item for item in empty if item.record.values.get(places[Role.PRICE]) != 0]
    if wrong:
        item, result = wrong[0]
        gap = rupiah(sum(abs(Decimal(one.amount - right)) for one, right in wrong))
        yield (
            f"Volume kali harga satuan tidak sama dengan jumlahnya di baris {_name([one for one, _ in wrong])}, "
            f"mis. {rupiah(result)} tertulis {rupiah(item.amount)}; selisihnya {gap}. "
            "Yang diambil adalah angka yang tertulis; periksa angka, satuan uang, dan pilihan kolomnya."
        )
    elif checked and not empty:
        yield f"Volume kali harga satuan cocok dengan jumlahnya di {checked} baris."
    doubt = "; periksa apakah butir itu memang dibayar" if checked and not agrees else ""
    if zeros:
        yield f"Jumlah harga 0 di baris {_name(zeros)} dihitung ulang dari volume dan harga satuan{doubt}."
    if blanks and doubt:
        yield f"Jumlah harga yang kosong di baris {_name(blanks)} dihitung dari volume dan harga satuan{doubt}."
    if unread := [item for item in sums.items if item.record.problems]:
        yield f"Baris {_name(unread)} tidak terbaca utuh dan belum ikut dijumlahkan; periksa selnya."
    if empty:
        yield f"Jumlah harga baris {_name(empty)} kosong atau 0; periksa volume dan harga satuannya."


def check_total(table: Table, sums: Sums, total: FileTotal | None, net: Money, *, is_alone: bool) -> Iterator[str]:
    """Whether the items give the totals. ``net``: their sum as it is stored.

    ``is_alone``: no other table is read, so that `Account.gap` will speak of a missed grand total.
    """
    is_own = total is not None and total.sheet == table.sheet.name
    if sums.difference:
        is_said = is_alone and is_own and sums.missed and sums.difference.startswith(f"Baris {sums.missed.line} ")
        yield from () if is_said else (sums.difference,)
    elif total is not None:
        if adds_up(total, net):
            yield f"Butirnya cocok dengan jumlah yang tertulis di {total.locate([table.sheet.name])}."
    elif sums.in_parts:
        yield "Butirnya cocok dengan jumlah tiap bagian; jumlah seluruhnya tidak tertulis."
    elif sums.items and Role.DESCRIPTION in (roles := locate_roles(table)) and len(roles) > 1:
        is_checked = roles.keys() >= {Role.QUANTITY, Role.PRICE, Role.AMOUNT}
        yield "Tabel tidak menyebut jumlah seluruhnya" + (
            "." if is_checked else ", jadi tidak ada yang dapat dicocokkan."
        )


def check_closing(sums: Sums, stated: Sequence[Stated]) -> Iterator[str]:
    """Tax closes a table, so items below the last tax may be another one, such as the details of a summary."""
    last_tax = max((row.line for row in stated if row.is_tax), default=0)
    below = [item for item in sums.items if item.record.line > last_tax]
    if last_tax and sums.agrees and not sums.whole and 0 < len(below) < len(sums.items):
        yield (
            f"Butir mulai baris {below[0].record.line} berada di bawah baris pajak, dan tidak ada jumlah untuk "
            "semuanya; periksa apakah itu tabel lain yang membuat biaya terhitung dua kali."
        )


def check_left_out(lines: Sequence[Line], hidden: Container[int], places: Mapping[Role, str]) -> Iterator[str]:
    """A visible row with a volume looks needed, so the file may be wrong. ``lines``: those that are not charged."""
    quantity, price = places.get(Role.QUANTITY), places.get(Role.PRICE)
    needed = [
        line for line in lines if line.volume and quantity in line.record.cells and line.record.line not in hidden
    ]
    if forgotten := [line for line in needed if price not in line.record.values]:
        yield f"Harga satuan baris {_name(forgotten)} kosong, jadi baris itu tidak diambil; periksa apakah terlupa."
    if priced := [line for line in needed if line.amount]:
        worth = rupiah(sum(line.amount for line in priced))
        yield (
            f"Baris {_name(priced)} mempunyai volume dan harga senilai {worth}, tetapi berkas tidak menghitungnya, "
            "jadi tidak diambil; periksa apakah rumus jumlahnya terlupa."
        )


def check_overhead(sums: Sums) -> Iterator[str]:
    """An estimate says that its prices include profit, unless its own field states it."""
    for item in sums.items:
        if item.volume <= 1 and mentions("keuntungan", item.label) and not includes_tax(item.label):
            remedy = f"hapus baris itu lalu ketik {rupiah(item.amount)} pada isian keuntungan naskahnya"
            yield (
                f"Baris {item.record.line} (“{item.label:.40}”) diambil sebagai butir; periksa, dan bila itu "
                f"keuntungan atau biaya tidak langsung, {remedy}."
            )


def check_tax(
    table: Table, sums: Sums, stated: Sequence[Stated], remarks: Sequence[str], *, taxed: bool
) -> Iterator[str]:
    """Whether the bill and the paper agree on tax being in the prices. ``remarks``: its titles and notes."""
    roles = locate_roles(table)
    at = roles.get(Role.PRICE, roles.get(Role.AMOUNT))
    if at is None or (field := table.fields[at]) is None:
        return
    taxes = [one.amount for one in stated if one.is_tax and one.amount > 0]
    last_tax = max(taxes[-2:], default=0)
    slack = len(sums.items) + 1
    # Either the tax rows split the total into base and tax, or they add to it.
    is_split = any(abs(Decimal(one.amount + tax - sums.total)) <= slack for one in stated[-4:] for tax in taxes[-2:])
    is_added = taxed or (bool(last_tax) and not is_split)
    headings = [table.headings[roles[role]] for role in (Role.PRICE, Role.AMOUNT) if role in roles and not taxed]
    labels = [one.label for one in stated if abs(Decimal(one.amount - sums.total)) <= slack]
    said = next(filter(includes_tax, (*headings, *(() if is_added else (*labels, *remarks)))), "")
    if includes_tax(field.title):
        if is_added and not said:
            yield f"Tabel menambahkan pajak di luar harganya, padahal yang diminta {field.title}; periksa harganya."
    elif said or (is_split and not any(one.amount > sums.total + slack for one in stated)):
        source = f"“{said:.60}”" if said else "menurut baris pajaknya"
        yield (
            f"Harga dalam tabel sudah termasuk PPN ({source}), padahal naskah menghitung PPN sendiri; "
            "periksa, dan pakai harga sebelum PPN supaya pajaknya tidak terhitung dua kali."
        )


def find_tax(sums: Sums, stated: Sequence[Stated], cuts: Sequence[Stated], net: Money) -> tuple[Money, Money] | None:
    """The sum on which a bill charges PPN, and that PPN; None if it states none, or if its sums are wrong."""
    rows = [one for one in stated if one.is_tax and not _TAX_BASE.match(one.label)]
    rows = [one for one in rows if one.line and one.amount] or rows  # line 0 stands for a tax column
    if not rows or sums.difference or not net:
        return None
    base, slack = net - sum(cut.amount for cut in cuts if cut.line < rows[-1].line), len(sums.items) + 1
    totals = [one.amount for one in stated if not one.is_tax]
    *others, last = (abs(Decimal(one.amount)) for one in rows)
    if not (last or any(others)):  # it may be a formula without a value
        is_meant = any(_EXEMPT.search(one.label) for one in rows) or any(
            is_near(one, base, slack) for one in totals[-1:]
        )
        return (base, 0) if is_meant else None
    is_whole = is_near(last, sum(others), slack) and not any(is_near(one, base + 2 * last, slack) for one in totals)
    is_whole = is_whole or any(is_near(one, base + last, slack) for one in totals)
    return base, round_money(last if is_whole else last + sum(others))


def check_discounts(cuts: Sequence[Stated], taken: Sequence[Stated]) -> Iterator[str]:
    """``taken``: those that go into the paper's own field."""
    for cut in cuts[:_EXAMPLES]:
        said = f"Baris {cut.line} (“{cut.label:.40}”) adalah diskon {rupiah(cut.amount)}"
        if cut in taken:
            yield f"{said}, dan mengisi diskon naskahnya; periksa apakah itu memang potongan harga."
        else:
            remedy = "ketik diskon sebelum PPN pada isian diskon naskahnya bila ada, atau turunkan harga satuannya"
            yield f"{said} dan tidak diambil; periksa, dan {remedy}."


def check_scale(table: Table, sums: Sums, remarks: Sequence[str]) -> Iterator[str]:
    """Whether amounts that were read as rupiah may be thousands or millions."""
    if any(column.convention.scale > 1 for column in table.converter.columns):
        return
    if said := next(filter(_SCALE.search, remarks), ""):
        yield f"Tabel menyebut “{said:.60}”, tetapi angkanya dibaca dalam rupiah; periksa satuan di judul kolom."
    elif 0 < sums.total < _SMALL_TOTAL:
        yield "Jumlahnya sangat kecil; periksa apakah angkanya dalam ribuan atau jutaan rupiah."


def _name(items: Sequence[Line]) -> str:
    more = f" dan {len(items) - _EXAMPLES} lainnya" if len(items) > _EXAMPLES else ""
    return ", ".join(str(item.record.line) for item in items[:_EXAMPLES]) + more
