"""The formulas of 0.11.0 keep their values as expressions, whatever is missing or left out."""

from datetime import date, timedelta
from decimal import Decimal
from itertools import combinations, product
from random import Random

import pytest

from pbj_rules.documents.fields.blanks import Blank, Blanks
from pbj_rules.documents.fields.formulas.operands import CALENDAR, MAKE_BLANK, make_lone_blank
from pbj_rules.documents.fields.meanings import Value
from pbj_rules.engine.language.tree import BARE, Kind, Type, declare_type
from pbj_rules.engine.regulation.calendar import national_calendar
from pbj_rules.values.formatting import angka
from tests.documents.fields.formulas import older_values
from tests.documents.fields.formulas.translating import read_formula, translate

AMOUNTS = (0, 1, 250, 999, 1_000_000, 111_000_000, Decimal("0.50"), Decimal("1234.56"), Decimal("7500000.25"))
COUNTS = (0, 1, 2, 3, 7, 30, 365)
NUMBERS = (0, 4, 100, Decimal("2.5"), Decimal("0.125"), Decimal("33.33"))
RATES = (0, 11, 100, Decimal("1.5"), Decimal("1.75"))
DAYS = tuple(date(2026, 3, 12) + timedelta(days) for days in range(18))  # with Nyepi and Idulfitri
# By name: what it stands for, and the values that it takes.
NAMES = {
    "harga": (Value("rupiah"), AMOUNTS),
    "muka": (Value("rupiah"), AMOUNTS),
    "selisih": (Value("rupiah"), (0, 500, -250, -1_000_000, Decimal("-10.50"))),
    "banyak": (Value("jumlah"), COUNTS),
    "geser": (Value("jumlah"), (-8, -5, -1, 0, 6)),
    "bobot": (Value("bilangan"), NUMBERS),
    "volume": (Value("ukuran"), ("0 unit", "3 unit", "2,5 m3", "12 orang x 10 bulan")),
    "kena": (Value("bilangan", type=Type(Kind.COUNT, unit=BARE)), (0, 1, 12)),
    "ppn": (Value("bilangan", type=Type(Kind.SHARE)), RATES),
    "tkdn": (Value("bilangan", type=Type(Kind.SHARE)), RATES),
    "masa": (Value("jumlah", type=declare_type(Kind.DAYS)), COUNTS),
    "masa_kerja": (Value("jumlah", type=declare_type(Kind.DAYS, unit="hari kerja")), COUNTS),
    "pelihara": (Value("jumlah", type=declare_type(Kind.COUNT, unit="bulan")), COUNTS),
    "muatan": (Value("bilangan", type=declare_type(Kind.NUMBER, unit="kg")), NUMBERS),
    "batas": (Value("bilangan", type=declare_type(Kind.NUMBER, unit="ton")), NUMBERS),
    "awal": (Value("tanggal"), DAYS),
    "akhir": (Value("tanggal"), DAYS),
}
MEANINGS = {name: meaning for name, (meaning, _) in NAMES.items()}
WITH_UNITS = ("masa", "masa_kerja", "pelihara", "muatan", "batas")
TERMS = {
    "amounts": ("harga", "muka", "selisih", "banyak", "bobot", "volume", "kena", 0, 1, 100),
    "numbers": ("banyak", "geser", "bobot", "volume", "kena", "masa", 0, 1, 12, 100),
    "percentages": ("harga", "muka", "ppn", "tkdn", "bobot", 100, 100, 111, 1200),
    "units": ("harga", "banyak", "ppn", *WITH_UNITS, 30),
}
LISTS = ("tambah", "kurang", "kali", "bagi")
KEYS = (*LISTS, "desimal", "sen", "paling_banyak", "paling_sedikit")
CASES = 12  # for each formula


def draw_formulas(terms, random):
    """Yield a `hitung` for every combination of its keys."""
    names = [term for term in terms if isinstance(term, str)]
    for size in range(1, len(KEYS) + 1):
        for chosen in combinations(KEYS, size):
            keys = {key: random.choices(terms, k=random.choice((1, 1, 2))) for key in LISTS}
            keys |= {"desimal": random.choice((0, 1, 2, 4, 12)), "sen": [random.choice(names)]}
            keys |= {"paling_banyak": random.choice(terms), "paling_sedikit": random.choice((0, random.choice(terms)))}
            yield {key: keys[key] for key in chosen}


def draw_values(random):
    """Return a value for each name. In half of the cases some are blank or left out."""
    values = {CALENDAR: national_calendar(), MAKE_BLANK: make_lone_blank}
    missing = random.choice((0, 0, 0.15, 0.5))
    for name, (_, choices) in NAMES.items():
        is_missing = random.random() < missing
        values[name] = random.choice((None, make_blank(name)) if is_missing else choices)
    return values


def make_blank(name):
    return Blanks().blank(f"isian.{name}", name)


def show(value):
    """Return what a paper shows of a value: which field is missing, or a number with all its places."""
    if isinstance(value, Blank):
        return value.path
    return angka(value) if isinstance(value, int | Decimal) else value


def list_terms(keys):
    terms = [term for key in LISTS for term in keys.get(key, ())]
    return {*terms, keys.get("paling_banyak"), keys.get("paling_sedikit")}


def may_be_refused(keys):
    """Return whether a `hitung` has two units, or a percentage and a divisor that takes it for a plain number."""
    terms = list_terms(keys)
    is_divided_again = bool(terms & {"ppn", "tkdn"}) and bool({100, 111, 1200} & set(keys.get("bagi", ())))
    return len(terms.intersection(WITH_UNITS)) > 1 or is_divided_again


@pytest.mark.parametrize("kind", TERMS)
def test_a_calculation_keeps_its_value(kind):
    random = Random(kind)
    compared, differences = 0, []
    for keys in draw_formulas(TERMS[kind], random):
        formula = translate(read_formula("hitung", keys), MEANINGS)
        if formula.fault is not None:
            if not may_be_refused(keys):
                differences.append(f"{keys}: {formula.fault.message}")
            continue
        compared += 1
        for _ in range(CASES):
            values = draw_values(random)
            old, new = show(older_values.calculate(keys, values)), show(formula.value(values))
            if old != new:
                read = {use.name: values[use.name] for use in formula.older.uses()}
                differences.append(f"{keys} as {formula.list_keys()} with {read}: {old} became {new}")
                break
    assert not differences, "\n".join(sorted(differences, key=len))
    assert compared > 2 ** len(KEYS) / 2


def test_the_days_between_two_dates_stay():
    keys = {"dari": "awal", "sampai": "akhir"}
    formula = translate(read_formula("hari", keys), MEANINGS)
    assert formula.fault is None
    for first, last in product((*DAYS, None, make_blank("awal")), (*DAYS, None, make_blank("akhir"))):
        values = {"awal": first, "akhir": last, MAKE_BLANK: make_lone_blank}
        assert show(formula.value(values)) == show(older_values.count_days(keys, values)), values


@pytest.mark.parametrize(("working", "weekdays"), list(product((False, True), repeat=2)))
@pytest.mark.parametrize("days", [0, 1, 14, "banyak", "geser", "bobot", "kena", "masa", "masa_kerja", "pelihara"])
def test_a_later_day_stays_unless_its_period_has_another_unit(days, working, weekdays):
    keys = {"sesudah": "awal", "hari": days, "hari_kerja": working, "tanpa_akhir_pekan": weekdays}
    formula = translate(read_formula("tanggal", keys), MEANINGS)
    has_other_unit = days == "pelihara" or (days == "masa_kerja" and not working and not weekdays)
    assert (formula.fault is not None) is has_other_unit, formula.fault
    calendar = national_calendar()
    periods = (*NAMES[days][1], None, make_blank(days)) if days in NAMES else (days,)
    for first, period in () if has_other_unit else product((*DAYS, None, make_blank("awal")), periods):
        values = {"awal": first, days: period, CALENDAR: calendar, MAKE_BLANK: make_lone_blank}
        assert show(formula.value(values)) == show(older_values.add_days(keys, values, calendar)), (first, period)


@pytest.mark.parametrize(
    ("keys", "values", "shown"),
    [
        ({"tambah": ["banyak"], "paling_banyak": "ppn"}, {"banyak": 7, "ppn": None}, "7"),
        ({"tambah": ["banyak"], "bagi": [30], "paling_sedikit": "ppn"}, {"banyak": 2, "ppn": Decimal("1.75")}, "1,75"),
        ({"tambah": ["banyak"], "bagi": [4], "sen": ["volume"]}, {"banyak": 1, "volume": "2,5 m3"}, "0"),
        ({"tambah": ["harga"], "kurang": ["bobot"]}, {"harga": 10, "bobot": Decimal("2.5")}, "7,5"),
        ({"tambah": ["banyak"], "bagi": [1, "geser"]}, {"banyak": 7, "geser": -1}, "0"),
    ],
    ids=[
        "rate-left-out-is-no-limit",
        "rate-as-limit-is-not-rounded",
        "quantity-has-no-sen",
        "sum-is-not-padded",
        "zero-sum",
    ],
)
def test_a_rare_combination_keeps_its_value(keys, values, shown):
    assert show(older_values.calculate(keys, values)) == shown
    assert (
        show(translate(read_formula("hitung", keys), MEANINGS).value(values | {MAKE_BLANK: make_lone_blank})) == shown
    )
