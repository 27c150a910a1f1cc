"""Finds what makes an expression unclear: units that do not fit together, or brackets that are missing.

Such an expression is an error, but it loads: stored packages rest on its value. Each doubt gives the clear spelling.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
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
    RuleList,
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
    list_operands,
    symbols_of,
)
from pbj_rules.engine.language.units import DAY_UNITS, HUNDRED, NUMBERS, ONE_PERCENT, is_days, is_number, is_whole

__all__ = ["find_doubt", "find_mixed_units"]

_PERIODS: Final = (*DAY_UNITS, MONTHS, YEARS)
_WITHOUT_UNIT: Final = ("", BARE, RATIO)
_HUNDREDTH: Final = Decimal("0.01")
_NO_RATES: Final[Mapping[str, Any]] = {}
_MONTH: Final = 30  # days; a multiple of it is a period sooner than a rate
_LEAST_PERCENTAGE: Final = 11  # one amount is seldom this many times another
_NAME_THE_UNIT: Final = "tulis `satuan: hari kerja`, `hari kalender`, `bulan` atau `tahun`"


def find_doubt(tree: Any, declared: Type | None = None, rates: Mapping[str, Any] = _NO_RATES) -> str:
    """Return what is unclear about an expression, and its clear spelling; empty if it is clear.

    ``declared``: the type that a fact states for this expression. ``rates``: the value of each parameter.
    """
    for part in _list_own_parts(tree):
        if isinstance(part, Total | Count | Difference) and part.readings:
            read, other = part.readings
            return f"tanpa kurung ada dua bacaan; tulis `{read}` atau `{other}`"
    if doubt := find_mixed_units(tree, rates):
        return doubt
    if _is_ratio_in_percent(tree) and (declared is None or declared.kind is not Kind.SHARE):
        return "`kali 100%` tidak mengubah nilai, sehingga seperempat menjadi 0,25; untuk 25 tulis `kali 100`"
    if declared is not None and declared.kind in NUMBERS and get_kind(tree) in NUMBERS:
        return _doubt_declared_type(tree, declared)
    return ""


def find_mixed_units(tree: Any, rates: Mapping[str, Any] = _NO_RATES) -> str:
    """Return the first doubt about the units in an expression, from the outside in; empty if there is none."""
    for part in _list_own_parts(tree):
        doubt = _doubt_part(part, rates)
        if doubt:
            return doubt
    return ""


def _list_own_parts(tree: Any) -> Iterator[Any]:
    """Yield a tree and its parts, but for the rows of a list of rules, which are doubted where they are written."""
    yield tree
    for part in list_operands(tree):
        if not isinstance(part, RuleList):
            yield from _list_own_parts(part)


def _doubt_part(part: Any, rates: Mapping[str, Any]) -> str:
    match part:
        case Compare(first, _, second):
            return _doubt_neighbours((first, second)) or _doubt_ratio(first, second) or _doubt_ratio(second, first)
        case Extreme(_, first, second) | Difference(first, second):
            return _doubt_neighbours((first, second))
        case OneOf(name, values):
            return _doubt_percentages((name, *values))
        case Sum(parts):
            without_one = [term for term in parts if not is_number(term, 1)]  # `1 + p` is a factor
            return _doubt_neighbours(without_one) or _doubt_percentages(_list_weighted(parts))
        case Product():
            factors = list(_list_factors(part))
            days = [factor for factor in factors if is_days(factor.type)]
            return _doubt_hundred(factors, rates) or _doubt_units(days)
        case DaysBetween(working=True, says_calendar=True):
            return (
                "`hari kalender dari …` bercampur dengan hari kerja; tulis `hari kerja dari …`, atau samakan `satuan:`"
            )
        case AddDays(_, days, working):
            return _doubt_added(days, WORKING_DAYS if working else CALENDAR_DAYS)
        case AddMonths(_, number, unit):
            return _doubt_added(number, unit)
    return ""


def _doubt_neighbours(parts: Sequence[Expression]) -> str:
    """Doubt numbers that are added, compared or chosen between."""
    return _doubt_amounts(parts) or _doubt_percentages(parts) or _doubt_units(parts)


def _doubt_amounts(parts: Sequence[Expression]) -> str:
    """Doubt an amount beside a count or a percentage. Only a check gets this far with one."""
    amounts = [part for part in parts if part.type.kind is Kind.RUPIAH]
    for part in parts if amounts else ():
        amount, other = _name_part(amounts[0]), _name_part(part)
        if part.type.kind is Kind.SHARE:
            return f"uang {amount} bercampur dengan persentase {other}; tulis dari apa, mis. `harga + 10% dari harga`"
        # A paper calls any whole number that it computes a count, also a sum of amounts.
        is_of_paper = not part.type.unit and any("." in symbol.name for symbol in symbols_of(part))
        if is_whole(part.type) and part.type.unit != BARE and not is_of_paper:
            return f"uang {amount} bercampur dengan bilangan {other}; kalikan dahulu dengan tarifnya, atau `kali Rp1`"
    return ""


def _doubt_ratio(ratio: Expression, limit: Expression) -> str:
    """Doubt `hps dibagi pagu < 80`, which holds at 95% too."""
    if not isinstance(ratio, Product) or ratio.type.unit != RATIO or not isinstance(limit, Literal):
        return ""
    number: Any = limit.value
    is_plain = all(factor.type.kind is Kind.RUPIAH for factor in _list_factors(ratio))
    if not is_plain or limit.type.unit != BARE or not _LEAST_PERCENTAGE <= number <= HUNDRED:
        return ""
    written = _spell_literal(limit)
    return (
        f"perbandingan dua jumlah uang bercampur dengan `{written}`; "
        f"tulis `{written}%`, atau untuk {written} kali lipat bandingkan dengan `{written} kali` pembaginya"
    )


def _is_ratio_in_percent(tree: Any) -> bool:
    """Return whether a value is written as `a dibagi b kali 100%`."""
    if not isinstance(tree, Product) or tree.type.unit != RATIO:
        return False
    return Literal(Decimal(1), Type(Kind.SHARE)) in tree.parts[1:]


def _list_weighted(terms: Sequence[Expression]) -> list[Expression]:
    """Return what the percentages weigh in `30% kali a + 70% kali b`."""
    weighted = []
    for term in terms:
        if isinstance(term, Product) and len(term.parts) == 2 and not isinstance(term.parts[1], Divisor):
            first, second = term.parts
            if first.type.kind is Kind.SHARE:
                weighted.append(second)
            elif second.type.kind is Kind.SHARE:
                weighted.append(first)
    return weighted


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
    """Yield the factors and divisors of a product, whatever brackets it has."""
    for part in product.parts:
        if isinstance(part, Product):
            yield from _list_factors(part)
        elif isinstance(part, Divisor) and isinstance(part.part, Product):
            for inner in _list_factors(part.part):
                yield inner.part if isinstance(inner, Divisor) else Divisor(inner, inner.type)
        else:
            yield part


def _doubt_hundred(factors: Sequence[Expression], rates: Mapping[str, Any]) -> str:
    """Doubt `harga kali p dibagi 100` and its like: a percentage is a hundredth already."""
    shares = [factor for factor in factors if _holds_percentage(factor)]
    is_balanced = 2 * sum(isinstance(share, Divisor) for share in shares) == len(shares)
    if is_balanced and 2 * sum(map(_is_one_percent, shares)) >= len(shares):  # `p dibagi 1%` is a plain number
        return ""
    hundreds = [factor for factor in factors if is_number(factor, HUNDRED)]
    for share in shares:
        if any(is_number(factor, _HUNDREDTH) for factor in factors):
            return f"persentase {_name_part(share)} sudah berarti perseratus; hapus `0,01` di sini"
        if any(isinstance(hundred, Divisor) != isinstance(share, Divisor) for hundred in hundreds):
            return (
                f"persentase {_name_part(share)} sudah berarti perseratus, tetapi dihitung lagi dengan 100; "
                "tulis `100%` untuk setiap `100` di sini"
            )
        for factor in () if isinstance(share, Divisor) else factors:
            if isinstance(factor, Divisor) and (doubt := _doubt_divisor(share, factor.part, rates)):
                return doubt
    return ""


def _doubt_divisor(share: Expression, divisor: Expression, rates: Mapping[str, Any]) -> str:
    """Doubt a percentage that is divided by 1200, or by 111 where it is 11%."""
    if not isinstance(divisor, Literal) or divisor.type.unit != BARE:
        return ""
    number: Any = divisor.value
    written = _spell_literal(divisor)
    fault = f"persentase {_name_part(share)} sudah berarti perseratus, tetapi dibagi lagi dengan `{written}`"
    if number > 0 and number % HUNDRED == 0:
        meant = str(number // HUNDRED)
    elif _may_be_rate(share, number - HUNDRED, rates):
        meant = f"{written}%"
    else:
        return ""
    return f"{fault}; tulis `dibagi {meant}`, atau `dibagi {int(number * HUNDRED)}%` bila memang dibagi {written}"


def _may_be_rate(share: Expression, number: int | Decimal, rates: Mapping[str, Any]) -> bool:
    """Return whether a percentage is so many percent, or can be in some case."""
    if isinstance(share, Literal):
        return share.value == Decimal(number) / HUNDRED
    if not isinstance(share, Symbol):
        return False
    if share.name in rates:
        return bool(rates[share.name] == number)
    return 0 < number < HUNDRED and (HUNDRED + number) % _MONTH != 0


def _is_one_percent(factor: Expression) -> bool:
    return (factor.part if isinstance(factor, Divisor) else factor) == ONE_PERCENT


def _holds_percentage(factor: Expression) -> bool:
    if isinstance(factor, Divisor):
        factor = factor.part
    terms = factor.parts if isinstance(factor, Sum) else (factor,)
    return any(term.type.kind is Kind.SHARE for term in terms)


def _doubt_units(parts: Sequence[Expression]) -> str:
    """Doubt numbers in different units, such as kilograms and tons."""
    by_unit: dict[str, Expression] = {}
    for part in parts:
        if part.type.unit not in _WITHOUT_UNIT:
            by_unit.setdefault(_get_unit(part.type), part)
    if len(by_unit) < 2:
        return ""
    mixed = " bercampur dengan ".join(f"{_name_part(part)} dalam {unit}" for unit, part in by_unit.items())
    if not any(is_days(part.type) or part.type.unit in _PERIODS for part in by_unit.values()):
        return f"{mixed}; samakan `satuan:` keduanya, atau hitung dahulu yang satu dengan `kali` atau `dibagi`"
    for unit, part in by_unit.items():
        if unit not in _PERIODS:
            return _doubt_unknown_unit(part)
    if by_unit.keys() == {WORKING_DAYS, CALENDAR_DAYS}:
        return f"{mixed}; hitung dengan `hari kerja dari … sampai …`, atau samakan `satuan:` keduanya"
    return f"{mixed}; bandingkan tanggalnya, mis. `awal + 3 bulan`, atau samakan `satuan:` keduanya"


def _get_unit(of: Type) -> str:
    return CALENDAR_DAYS if of.unit == PLAIN_DAYS else of.unit


def _doubt_unknown_unit(number: Expression) -> str:
    return f"satuan waktu `{number.type.unit}` dari {_name_part(number)} tidak dikenal; {_NAME_THE_UNIT}"


def _doubt_added(number: Expression, added_as: str) -> str:
    """Doubt a number that is added to a date in another unit than its own."""
    number = _drop_constants(number)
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


def _drop_constants(number: Expression) -> Expression:
    """Return `masa` for `masa kali 2`, whose type has lost a unit other than days."""
    inner = number.part if isinstance(number, Subtrahend) else number
    if not isinstance(inner, Product):
        return number
    named = [factor for factor in _list_factors(inner) if factor.type.unit != BARE]
    return named[0] if len(named) == 1 and named[0].type.unit in (MONTHS, YEARS) else number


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
    is_converted = any(isinstance(part, Product) for part in _list_own_parts(tree))
    if is_converted or declared.unit in _WITHOUT_UNIT or tree.type.unit in _WITHOUT_UNIT:
        return ""
    if _get_unit(declared) == _get_unit(tree.type) or (declared.unit == PLAIN_DAYS and is_days(tree.type)):
        return ""
    return (
        f"hitungan ini memberi {_get_unit(tree.type)}, padahal satuannya {declared.unit}; "
        "perbaiki `tipe:` dan `satuan:`, atau ubah nilainya dengan `kali` atau `dibagi`"
    )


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
