"""Finds what makes an expression unclear: units that do not fit together, or brackets that are missing.

Such an expression still loads, because stored packages rest on its value. Each doubt says how to write it clearly.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.statements import (
    AddMonths,
    Count,
    DaysBetween,
    Difference,
    Divisor,
    Expression,
    Extreme,
    Product,
    Subtrahend,
    Sum,
    Total,
)
from pbj_rules.engine.language.tree import (
    BARE,
    CALENDAR_DAYS,
    MONTHS,
    PLAIN_DAYS,
    RATIO,
    WORKING_DAYS,
    YEARS,
    AddDays,
    Compare,
    Kind,
    Literal,
    OneOf,
    Symbol,
    Type,
    get_kind,
    list_nodes,
    symbols_of,
)
from pbj_rules.engine.language.units import DAY_UNITS, HUNDRED, NUMBERS, is_days, is_number

__all__ = ["find_doubt", "find_mixed_units"]

_PERIODS: Final = (*DAY_UNITS, MONTHS, YEARS)
_WITHOUT_UNIT: Final = ("", BARE, RATIO)
_HUNDREDTH: Final = Decimal("0.01")
_NAME_THE_UNIT: Final = "tulis `satuan: hari kerja`, `hari kalender`, `bulan` atau `tahun`"


def find_doubt(tree: Any, declared: Type | None = None) -> str:
    """Return what is unclear about an expression, and its clear spelling; empty if it is clear.

    ``declared``: the type that a fact states for this expression.
    """
    for part in list_nodes(tree):
        if isinstance(part, Total | Count | Difference) and part.readings:
            read, other = part.readings
            return f"tanpa kurung ada dua bacaan; tulis `{read}`, yang kini dipakai, atau `{other}`"
    doubt = find_mixed_units(tree)
    if not doubt and declared is not None and declared.kind in NUMBERS and get_kind(tree) in NUMBERS:
        return _doubt_declared_type(tree, declared)
    return doubt


def find_mixed_units(tree: Any) -> str:
    """Return the first doubt about the units in an expression, from the outside in; empty if there is none."""
    for part in list_nodes(tree):
        doubt = _doubt_part(part)
        if doubt:
            return doubt
    return ""


def _doubt_part(part: Any) -> str:
    match part:
        case Compare(first, _, second) | Extreme(_, first, second) | Difference(first, second):
            return _doubt_percentages((first, second)) or _doubt_periods((first, second))
        case OneOf(name, values):
            return _doubt_percentages((name, *values))
        case Sum(parts):
            without_one = [term for term in parts if not is_number(term, 1)]  # `1 + p` is a factor
            return _doubt_percentages(without_one) or _doubt_periods(parts)
        case Product():
            factors = list(_list_factors(part))
            days = [factor for factor in factors if is_days(factor.type)]
            return _doubt_hundred(factors) or _doubt_periods(days)
        case AddDays(_, days, working):
            return _doubt_added(days, WORKING_DAYS if working else CALENDAR_DAYS)
        case AddMonths(_, number, unit):
            return _doubt_added(number, unit)
    return ""


def _doubt_percentages(parts: Sequence[Expression]) -> str:
    """Doubt a plain number beside a percentage: 80 is far more than 80%. Zero is zero in both."""
    shares = [part for part in parts if part.type.kind is Kind.SHARE]
    for part in parts if shares else ():
        if part.type.kind is Kind.SHARE or part.type.unit == RATIO or is_number(part, 0):
            continue
        mixed = f"persentase {_name_part(shares[0])} bercampur dengan bilangan biasa {_name_part(part)}"
        return f"{mixed}; {_advise_percentage(part)}"
    return ""


def _advise_percentage(number: Expression) -> str:
    if isinstance(number, Subtrahend):
        number = number.part
    if isinstance(number, Literal) and number.type.unit == BARE:
        return f"tulis `{_spell_literal(number)}%`"
    if isinstance(number, Symbol):
        return f"beri `{number.name}` `tipe: persen`, atau tulis `{number.name} dibagi 100`"
    return "jadikan keduanya persentase, tanpa `kali 100`, atau tulis persentase itu dengan `dari`"


def _list_factors(product: Product) -> Iterator[Expression]:
    for part in product.parts:
        if isinstance(part, Product):
            yield from _list_factors(part)
        else:
            yield part


def _doubt_hundred(factors: Sequence[Expression]) -> str:
    """Doubt `harga kali p dibagi 100` and `harga kali 100 dibagi p`: a percentage is a hundredth already."""
    hundreds = [factor for factor in factors if is_number(factor, HUNDRED)]
    for share in filter(_holds_percentage, factors):
        if any(is_number(factor, _HUNDREDTH) for factor in factors):
            return f"persentase {_name_part(share)} sudah berarti perseratus; hapus `0,01` di sini"
        if any(isinstance(hundred, Divisor) != isinstance(share, Divisor) for hundred in hundreds):
            return (
                f"persentase {_name_part(share)} sudah berarti perseratus, tetapi dihitung lagi dengan 100; "
                "tulis `100%` untuk setiap `100` di sini"
            )
    return ""


def _holds_percentage(factor: Expression) -> bool:
    if isinstance(factor, Divisor):
        factor = factor.part
    terms = factor.parts if isinstance(factor, Sum) else (factor,)
    return any(term.type.kind is Kind.SHARE for term in terms)


def _doubt_periods(parts: Sequence[Expression]) -> str:
    """Doubt a period beside a number in another unit."""
    by_unit: dict[str, Expression] = {}
    for part in parts:
        if part.type.unit not in _WITHOUT_UNIT:
            by_unit.setdefault(_get_unit(part.type), part)
    has_period = any(is_days(part.type) or part.type.unit in _PERIODS for part in by_unit.values())
    if len(by_unit) < 2 or not has_period:
        return ""
    for unit, part in by_unit.items():
        if unit not in _PERIODS:
            return _doubt_unknown_unit(part)
    mixed = " bercampur dengan ".join(f"{_name_part(part)} dalam {unit}" for unit, part in by_unit.items())
    if by_unit.keys() == {WORKING_DAYS, CALENDAR_DAYS}:
        return f"{mixed}; hitung dengan `hari kerja dari … sampai …`, atau samakan `satuan:` keduanya"
    return f"{mixed}; bandingkan tanggalnya, mis. `awal + 3 bulan`, atau samakan `satuan:` keduanya"


def _get_unit(of: Type) -> str:
    return CALENDAR_DAYS if of.unit == PLAIN_DAYS else of.unit


def _doubt_unknown_unit(number: Expression) -> str:
    return f"satuan waktu `{number.type.unit}` dari {_name_part(number)} tidak dikenal; {_NAME_THE_UNIT}"


def _doubt_added(number: Expression, added_as: str) -> str:
    """Doubt a number that is added to a date in another unit than its own."""
    unit = number.type.unit
    if number.type.kind is Kind.SHARE:
        return f"persentase {_name_part(number)} ditambahkan sebagai {added_as}; tulis persentase itu dengan `dari`"
    if unit in _WITHOUT_UNIT or unit == added_as or (unit == PLAIN_DAYS and added_as in DAY_UNITS):
        return ""
    if unit not in _PERIODS:
        return _doubt_unknown_unit(number)
    word = PLAIN_DAYS if unit == CALENDAR_DAYS else unit
    return (
        f"{_name_part(number)} dalam {unit} ditambahkan sebagai {added_as}; "
        f"tulis `{word}` sesudahnya, atau beri ia `satuan: {added_as}`"
    )


def _doubt_declared_type(tree: Expression, declared: Type) -> str:
    """Doubt a fact that is declared as something else than its expression gives."""
    is_share = tree.type.kind is Kind.SHARE
    if declared.kind is Kind.SHARE and not is_share and tree.type.unit != RATIO and not is_number(tree, 0):
        return (
            "hitungan ini memberi bilangan biasa, bukan persentase; tulis `dibagi 100`, atau hapus `kali 100` bila ada"
        )
    if declared.kind is not Kind.SHARE and is_share:
        return "hitungan ini memberi persentase, sehingga 80% menjadi 0,8; tulis `tipe: persen`"
    if {declared.unit, _get_unit(tree.type)} == {WORKING_DAYS, CALENDAR_DAYS}:
        word = WORKING_DAYS if declared.unit == WORKING_DAYS else PLAIN_DAYS
        return (
            f"hitungan ini memberi {_get_unit(tree.type)}, padahal satuannya {declared.unit}; "
            f"hitung dengan `{word} dari … sampai …`, atau perbaiki `satuan:`"
        )
    return ""


def _name_part(part: Expression) -> str:
    """Return a few words by which an author finds a part again."""
    if isinstance(part, Subtrahend | Divisor):
        return _name_part(part.part)
    if isinstance(part, Literal):
        return f"`{_spell_literal(part)}`"
    if isinstance(part, DaysBetween):
        return "`hari kerja dari …`" if part.working else "`hari dari …`"
    symbols = symbols_of(part)
    if isinstance(part, Symbol):
        return f"`{part.name}`"
    return f"(yang memuat `{symbols[0].name}`)" if symbols else "ini"


def _spell_literal(literal: Literal) -> str:
    value: Any = literal.value
    if literal.type.kind is Kind.SHARE:
        return say_value(value * HUNDRED, Kind.SHARE)
    if literal.type.kind is Kind.RUPIAH:
        return say_value(value, Kind.RUPIAH)
    return say_value(value).replace(".", "")
