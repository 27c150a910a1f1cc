"""Infers how a table's columns are written: the heading's unit, the date order and the separators."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from pbj_rules.errors import InputError
from pbj_rules.values.budget_years import is_year_place, list_source_years
from pbj_rules.values.convention import DAY_FIRST, FILE, MONTH_FIRST, Convention, ParseError
from pbj_rules.values.dates import find_date_orders
from pbj_rules.values.formatting import angka, rupiah
from pbj_rules.values.money import parse_exact_amount, round_money, strip_currency
from pbj_rules.values.number_words import SCALES
from pbj_rules.values.numbers import OTHER_SIGN, find_decimal_sign, is_ambiguous
from pbj_rules.values.parse import SIGNED, format_value, parse_value
from pbj_rules.values.quantities import find_figures
from pbj_rules.values.text import MAX_LENGTH, normalize_text

__all__ = ["SCANNED_KINDS", "ColumnScanner", "describe_guess", "find_scale"]

SCANNED_KINDS: Final = frozenset({"rupiah", "jumlah", "bilangan", "ukuran", "tanggal", SIGNED})
_SCALES: Final = {**SCALES, "thousand": 10**3, "million": 10**6, "billion": 10**9}
# The commonest spellings, whose meaning needs no parsing.
_ISO_DATE: Final = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_MILLIONS: Final = re.compile(r"[1-9][0-9]{0,2}(?:\.[0-9]{3}){2,}")
_ONE_GROUP: Final = re.compile(r"(?<![0-9])(?<![0-9][.,])[0-9]{1,3}[.,][0-9]{3}(?![.,]?[0-9])")
_DOTTED_DATE: Final = re.compile(r"[^0-9]*[0-9]{1,2} ?\.")
_STYLES: Final = {
    ",": "koma sebagai tanda desimal dan titik sebagai pemisah ribuan",
    ".": "titik sebagai tanda desimal dan koma sebagai pemisah ribuan",
    DAY_FIRST: "urutan hari/bulan/tahun",
    MONTH_FIRST: "urutan bulan/hari/tahun",
}


def find_scale(heading: str) -> int:
    """Return the multiple of rupiah that a heading names.

    >>> [find_scale(text) for text in ("Pagu (Rp juta)", "HPS (Rp 000)", "pagu_miliar", "Harga (Rp/m)")]
    [1000000, 1000, 1000000000, 1]
    """
    text = normalize_text(heading[:MAX_LENGTH]).replace("_", " ")
    names = "|".join(name for name in _SCALES if name != "m")
    if found := re.search(rf"(?<!per )(?<!/)\b(?:rp)?({names})(?:an|s)?\b", text):
        return _SCALES[found[1]]
    if re.search(r"\b(?:rp|idr|dalam)\.? ?m\b|\b(?:pagu|hps|anggaran|kontrak) ?\(m\)|\(m (?:rp|rupiah)\)", text):
        return _SCALES["m"]  # elsewhere it is a metre
    found = re.search(r"(?:\(|\b(?:rp|idr|x|dalam)|\u00d7)[ .']*1?((?:[.,]?000){1,4})(?![0-9])", text)
    return int(10 ** found[1].count("0")) if found else 1


def describe_guess(kind: str, cell: str, convention: Convention) -> str:
    """Say how a readable cell was taken, if another column's spelling would give it another value; else empty.

    >>> describe_guess("tanggal", "6/1/2026", Convention(date_order=DAY_FIRST))
    '“6/1/2026” dapat berarti dua dan dibaca 6 Januari 2026, bukan 1 Juni 2026'
    """
    if convention.stated or _ISO_DATE.fullmatch(cell):
        return ""
    if kind == "tanggal":
        is_day_first = convention.date_order != MONTH_FIRST
        if is_day_first and _DOTTED_DATE.match(cell):  # no locale puts the month first with dots
            return ""
        opposite = convention._replace(date_order=MONTH_FIRST if is_day_first else DAY_FIRST)
    elif convention.decimal and _ONE_GROUP.search(cell):
        if kind == "rupiah" and _is_padded(cell, convention.scale):
            return ""
        opposite = convention._replace(decimal=OTHER_SIGN[convention.decimal])
    else:
        return ""
    try:
        taken, other = (parse_value(kind, cell, convention=reading) for reading in (convention, opposite))
    except InputError:
        return ""
    if taken == other:
        return ""
    return f"“{cell:.40}” dapat berarti dua dan dibaca {_spell(kind, taken)}, bukan {_spell(kind, other)}"


def _describe_day_first(cell: str) -> str:
    """Say how a date with two meanings was taken, and how to write the other."""
    try:
        readings = (Convention(date_order=order) for order in (DAY_FIRST, MONTH_FIRST))
        taken, other = (_spell("tanggal", parse_value("tanggal", cell, convention=reading)) for reading in readings)
    except InputError:
        return f"“{cell:.40}” dibaca dengan {_STYLES[DAY_FIRST]}"
    return f"“{cell:.40}” dibaca {taken}; bila maksudnya {other}, tulis nama bulannya dalam kolom itu"


def _spell(kind: str, value: object) -> str:
    """Write a value without the thousands sign, which is the very thing in doubt."""
    text = format_value(kind, value)
    return text.replace(".", "") if kind == "rupiah" else text.replace(".", ",")


def _is_padded(amount: str, scale: int) -> bool:
    """Return whether an amount is like `850.000`, which has one meaning: no price is padded to three decimals."""
    figures = strip_currency(normalize_text(amount))
    return scale == 1 and is_ambiguous(figures) and figures.endswith("0")


class ColumnScanner:
    """Collects, in constant memory, what the cells of one column show about how it is written."""

    def __init__(self, kind: str, heading: str = "", zone: str | None = None, place: str = "") -> None:
        self.kind, self.zone = kind, zone
        self.is_year = is_year_place(place)
        self.scale = find_scale(heading) if kind == "rupiah" else 1
        self.evidence: dict[str, str] = {}  # a decimal sign or date order, and the first cell that proves it
        self._ambiguous = ""
        self._notes: dict[str, str] = {}

    def add(self, cell: object) -> None:
        """Take the next cell. Typed cells prove nothing about the text cells around them."""
        if self.kind not in SCANNED_KINDS or cell is None or isinstance(cell, int):
            return
        if isinstance(cell, str):
            if cell.isdecimal() or len(cell) > MAX_LENGTH:
                return
            if _ISO_DATE.fullmatch(cell) or ("," in self.evidence and _MILLIONS.fullmatch(cell)):
                return
            if self.is_year:
                self._note_words(cell)
                return
            (self._add_date if self.kind == "tanggal" else self._add_number)(cell.strip())
        if self.kind == "rupiah" and (not isinstance(cell, str) or re.search("[0-9]{3}$", cell.strip())):
            self._note_rounding(cell, "")

    def convention(self, neighbours: Iterable[ColumnScanner] = (), stated: Convention = FILE) -> Convention:
        """Decide by what is stated, this column's cells, or the other columns'; else assume Indonesian and note it."""
        dated = self.kind == "tanggal"
        evidence = self.evidence or {
            style: cell
            for other in neighbours
            if (other.kind == "tanggal") == dated
            for style, cell in other.evidence.items()
        }
        notes = [f"angka dikalikan {angka(self.scale)} menurut satuan yang tertulis"] if self.scale != 1 else []
        style = stated.date_order if dated else stated.decimal
        is_stated = bool(style)
        conflict = ""
        if is_stated:
            if self._ambiguous and self.kind == "rupiah":
                self._note_rounding(self._ambiguous, style)
        elif len(evidence) > 1:
            cells = " dan ".join(f"“{cell:.40}”" for cell in evidence.values())
            what = "urutan hari dan bulan" if dated else "pemisah ribuan dan tanda desimal"
            conflict = f"{'kolom' if self.evidence else 'tabel'} ini mencampur {what} ({cells})"
        else:
            style = next(iter(evidence), "") or self._assume_style()
            if self._ambiguous and dated and not evidence:
                notes.append(_describe_day_first(self._ambiguous))
            elif self._ambiguous and (not evidence or style in (".", MONTH_FIRST)):
                basis = f", seperti “{evidence[style]:.40}”" if evidence else "; periksa apakah itu maksudnya"
                notes.append(f"“{self._ambiguous}” dapat berarti dua dan dibaca dengan {_STYLES[style]}{basis}")
            if self._ambiguous and self.kind == "rupiah":
                self._note_rounding(self._ambiguous, style)
        decimal, order = ("", style) if dated else (style, "")
        notes += self._notes.values()
        return Convention(
            decimal,
            order,
            self.scale,
            table=True,
            conflict=conflict,
            notes=tuple(notes),
            zone=self.zone,
            stated=is_stated,
        )

    def _assume_style(self) -> str:
        if self.kind == "tanggal":
            return DAY_FIRST
        whole = self.kind in ("rupiah", "jumlah") and self.scale == 1
        return OTHER_SIGN[self._ambiguous[-4]] if whole and self._ambiguous else ","

    def _add_date(self, cell: str) -> None:
        orders = find_date_orders(cell)
        if len(orders) == 1:
            self.evidence.setdefault(orders[0], cell)
        elif orders:
            self._ambiguous = self._ambiguous or cell
        elif self.zone is None and re.search(r"[T ](?:1[5-9]|2[0-3]):[0-9:.]+(?:Z|\+00:?00)$", cell):
            note = f"“{cell}” dibaca menurut tanggal yang tertulis, tanpa mengubah UTC ke waktu setempat"
            self._notes.setdefault("zone", note)

    def _add_number(self, cell: str) -> None:
        text = normalize_text(cell)
        for figures in [strip_currency(text)] if self.kind == "rupiah" else find_figures(text):
            if not is_ambiguous(figures):
                if sign := find_decimal_sign(figures):
                    self.evidence.setdefault(sign, cell)
                    if "e" in figures:
                        self._notes.setdefault("power", f"“{cell}” bernotasi ilmiah dan mungkin sudah dibulatkan")
            elif self.kind == "rupiah" and _is_padded(figures, self.scale):
                self.evidence.setdefault(OTHER_SIGN[figures[-4]], cell)
            elif not self._ambiguous:
                self._ambiguous = figures
            elif self.kind == "rupiah" and self.scale == 1 and figures[-4] != self._ambiguous[-4]:
                self.evidence |= {OTHER_SIGN[one[-4]]: one for one in (self._ambiguous, figures)}

    def _note_words(self, cell: str) -> None:
        if list_source_years(cell) and any(letter.isalpha() for letter in cell):
            self._notes.setdefault("year", f"dari sel seperti “{cell:.40}” hanya tahunnya yang dibaca")

    def _note_rounding(self, cell: object, decimal: str) -> None:
        if "sen" in self._notes:
            return
        try:
            exact = parse_exact_amount(cell, Convention(decimal, scale=self.scale, table=True))
        except ParseError:  # reported when its row is converted
            return
        if (rounded := round_money(exact)) != exact:
            self._notes["sen"] = f"jumlah uang dibulatkan ke sen, mis. Rp{angka(exact)} menjadi {rupiah(rounded)}"
