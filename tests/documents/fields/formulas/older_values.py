"""What `hitung`, `hari` and `tanggal` gave in 0.11.0. A value is a number, a date, a blank, or None if left out."""

from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction
from math import floor, prod

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.values.quantities import quantity_amount

FINEST = 12  # places
SATURDAY = 5


def calculate(keys, values):
    result = _calculate_unlimited(keys, values)
    for key, choose in (("paling_banyak", min), ("paling_sedikit", max)):
        if key not in keys or result is None or isinstance(result, Blank) or result == keys.get("paling_sedikit"):
            continue
        limit = _read(keys[key], values)
        if isinstance(limit, Blank):
            return limit
        if limit is not None:
            result = choose(result, limit)
    return result


def count_days(keys, values):
    first, last = values[keys["dari"]], values[keys["sampai"]]
    for day in (first, last):
        if not isinstance(day, date):
            return day
    return max((last - first).days, 0)


def add_days(keys, values, calendar):
    day, days = values[keys["sesudah"]], values.get(keys["hari"], keys["hari"])
    if not isinstance(day, date):
        return day
    if isinstance(days, Blank):
        return days
    whole = int(days or 0)
    if keys.get("hari_kerja"):
        return calendar.after(day, whole, working=True)
    if not keys.get("tanpa_akhir_pekan") or not days:
        return day + timedelta(whole)
    while day.weekday() >= SATURDAY:
        day -= timedelta(1)
    step = timedelta(1 if days > 0 else -1)
    for _ in range(abs(whole)):
        day += step
        while day.weekday() >= SATURDAY:
            day += step
    return day


def _calculate_unlimited(keys, values):
    plus, minus, times, over = (
        [_read(term, values) for term in keys.get(key, ())] for key in ("tambah", "kurang", "kali", "bagi")
    )
    if any(not isinstance(factor, Blank) and factor == 0 for factor in times):
        return 0
    for value in (*plus, *minus, *times, *over):
        if isinstance(value, Blank):
            return value
    if None in times:
        return None
    if not times and not over:
        total = _add(plus) - _add(minus)
        return int(total) if total == int(total) else total
    total = Fraction(1 if times and not plus and not minus else _add(plus) - _add(minus))
    total *= prod(map(Fraction, times))
    if over:
        total = total / Fraction(_add(over)) if _add(over) else 0
    if "desimal" in keys:
        return _round(total, keys["desimal"])
    deciding = [*plus, *minus, *over, *(values[name] for name in keys.get("sen", ()))]
    has_sen = any(isinstance(value, Decimal) and value % 1 for value in deciding)
    return _round(total, 2 if has_sen or not over else 0)


def _read(term, values):
    value = values.get(term, term)
    return quantity_amount(value) if isinstance(value, str) else value


def _add(numbers):
    return sum(number or 0 for number in numbers)


def _round(number, places):
    """Round half away from zero, and show every place; of the finest precision, only those that are needed."""
    steps = floor(abs(number) * 10**places + Fraction(1, 2)) * (-1 if number < 0 else 1)
    if steps % 10**places == 0:
        return steps // 10**places
    shown = places
    while places == FINEST and shown > 2 and steps % 10 == 0:
        steps, shown = steps // 10, shown - 1
    return Decimal(f"{steps}e-{shown}")
