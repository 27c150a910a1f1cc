"""Signed decimals, percentages and months give what exact fractions and the calendar give, on both evaluators."""

import json
from collections import Counter
from datetime import date, timedelta
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest

from pbj_rules import Result
from tests.engine.evaluation.calculating.holidays import add_working_days, read_holidays
from tests.engine.evaluation.calculating.procedures import (
    ITEMS,
    build_case,
    build_signed_sop,
    build_sop,
    declare,
    get_results,
    load_engines,
    load_procedure,
    pin,
)
from tests.engine.evaluation.calculating.random_expressions import NoValueError
from tests.engine.evaluation.calculating.signed_expressions import COLUMNS, SignedDrawer, round_exactly

pytestmark = pytest.mark.usefixtures("no_fallback")

SEEDS = [1, *[pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 11)]]
CHAINS = 25  # of three facts and a `hasil`, for each seed
CASES = 5  # for each chain
LARGEST = {"rupiah": 10**15, "bilangan": 10**6, "persen": 10**6}  # a case that calculates more is not compared
INPUTS = [declare("uang", "rupiah"), declare("liter", "bilangan"), declare("bunga", "persen")]
PARAMETERS = [declare("faktor", "bilangan") | {"nilai": "-1,125"}, declare("pajak", "persen") | {"nilai": "1,75"}]
SETTINGS = {"faktor": Decimal("-1.125"), "pajak": Decimal("1.75")}
LIST = ITEMS | {"kolom": [{"id": column, "tipe": kind} for kind, column in COLUMNS.items()]}


def draw_chain(random, number):
    names = {"rupiah": ["uang"], "bilangan": ["liter", "faktor"], "persen": ["bunga", "pajak"]}
    chain = []
    for link in range(3):
        name = f"f{number}_{link}"
        kind = random.choice(list(names))
        rounding = random.choice(["ke-atas", "ke-bawah", "terdekat", None, None, None, None])
        chain.append((name, kind, SignedDrawer(random, names).draw(kind, 2), rounding))
        names[kind] += [name, name]
    chain.append(("akhir", "rupiah", SignedDrawer(random, names).draw("rupiah", 2), None))
    return chain


def draw_row(random):
    return {
        "harga": Decimal(random.randrange(10**7)) / random.choice([1, 100]),
        "liter": Decimal(random.randrange(-2000, 2000)) / random.choice([10, 100, 1000, 10**10]),
        "susut": Decimal(random.randrange(1000)) / random.choice([10, 100, 1000]),
    }


def compute_chain(chain, values):
    """Return the exact results; None if the case must wait. Raises OverflowError for a value beyond `LARGEST`."""
    results = {}
    known = SETTINGS | values
    for name, kind, drawn, rounding in chain:
        try:
            exact = drawn.compute(known)
        except (NoValueError, ZeroDivisionError):
            return None
        results[name] = round_exactly(exact, kind, rounding)
        if abs(results[name]) > LARGEST[kind]:
            raise OverflowError
        if rounding or kind == "rupiah" or results[name].denominator == 1:
            known[name] = results[name]
        else:  # a ratio is only shown with ten places
            known[name] = exact * 100 if kind == "persen" else exact
    return results


def evaluate_everywhere(engines, case):
    """Return the result, which both evaluators give and which JSON keeps, as it keeps the case."""
    plain, durable = engines
    result = plain.evaluate(case)
    assert durable.evaluate(case).to_json() == result.to_json()
    assert Result.from_dict(json.loads(result.to_json())) == result
    stored_case = json.dumps(plain.read(case).to_dict())
    assert plain.evaluate(json.loads(stored_case)) == result
    return result


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.sample(3)
def test_random_signed_expressions_equal_exact_fractions(seed, tmp_path):
    random = Random(seed)
    chains = {}
    facts = [*INPUTS]
    sops = []
    for number in range(CHAINS):
        chain = draw_chain(random, number)
        chains[f"s{number}"] = chain
        results = {"akhir": chain[-1][2].text}
        for name, kind, drawn, rounding in chain[:-1]:
            facts.append(declare(name, kind, drawn.text, rounding))
            results[name] = name
        sops.append(build_signed_sop(f"s{number}", results, chain[2][0]))
    engines = load_engines(tmp_path, koleksi=[LIST], parameter=PARAMETERS, fakta=facts, sop=sops)
    engines = [pin(engine) for engine in engines]  # some drawn numbers are multiples of a percentage

    outcomes = Counter()
    for sop, chain in chains.items():
        texts = [drawn.text for _, _, drawn, _ in chain]
        for _ in range(CASES):
            rows = [draw_row(random) for _ in range(random.randrange(4))]
            answers = dict(zip(["uang", "liter", "bunga"], draw_row(random).values(), strict=True))
            try:
                expected = compute_chain(chain, answers | {"butir": rows})
            except OverflowError:
                continue
            result = evaluate_everywhere(engines, build_case(sop, rows, fakta=answers))
            assert get_results(result) == expected, (texts, answers, rows)
            if expected is None:
                continue
            outcome = result.keputusan[0].nilai
            assert outcome == ("benar" if expected[chain[2][0]] >= 0 else "keliru"), (texts, answers, rows)
            outcomes[outcome] += 1
            for value in get_results(result).values():
                assert isinstance(value, int if Fraction(value).denominator == 1 else Decimal)
    assert min(outcomes["benar"], outcomes["keliru"]) > CHAINS * CASES // 20


def add_months(day, number):
    year, month = divmod(day.year * 12 + day.month - 1 + number, 12)
    last = date(year, month + 1, 1)
    while last.day < day.day and (last + timedelta(1)).month == last.month:
        last += timedelta(1)
    return last


def add_period(day, number, unit, holidays):
    if unit == "hari":
        return day + timedelta(number)
    if unit == "hari kerja":
        return add_working_days(day, number, holidays)
    return add_months(day, number * 12 if unit == "tahun" else number)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.sample(3)
def test_random_periods_equal_a_walk_through_the_calendar(seed, tmp_path):
    random = Random(seed)
    holidays = read_holidays()
    facts = [declare("awal", "tanggal"), declare("lama", "jumlah")]
    sops = []
    periods = {}
    for number in range(16):
        text = "awal"
        periods[f"s{number}"] = []
        for unit in random.sample(["hari", "hari kerja", "bulan", "tahun"], random.randint(1, 3)):
            word = random.choice(["+", "dikurangi"])
            count = "1" if unit == "tahun" else random.choice(["1", "6", "lama", "(lama dikurangi 6)"])
            text += f" {word} {count} {unit}"
            periods[f"s{number}"].append((word, count, unit))
        facts.append(declare(f"akhir{number}", "tanggal", text))
        sops.append(
            build_sop(f"s{number}", {"fakta": f"akhir{number}", "langsung": text}, f"akhir{number} > 2000-01-01")
        )
    engines = load_engines(tmp_path, fakta=facts, sop=sops)

    for sop, steps in periods.items():
        for _ in range(CASES):
            first = date(random.choice([2023, 2024]), random.randint(1, 12), 1) - timedelta(
                random.choice([0, 1, 1, 2, 9])
            )
            length = random.randrange(12)
            counts = {"1": 1, "6": 6, "lama": length, "(lama dikurangi 6)": length - 6}
            day = first
            for word, count, unit in steps:
                day = add_period(day, counts[count] if word == "+" else -counts[count], unit, holidays)
            result = evaluate_everywhere(engines, build_case(sop, fakta={"awal": first, "lama": length}))
            assert get_results(result) == {"fakta": str(day), "langsung": str(day)}, (steps, first, length)


def test_a_month_ends_on_the_same_day_or_on_its_last(tmp_path):
    days = {
        "2024-01-31 + 1 bulan": "2024-02-29",
        "2023-01-31 + 1 bulan": "2023-02-28",
        "2023-02-28 + 1 bulan": "2023-03-28",
        "2024-02-29 + 1 tahun": "2025-02-28",
        "2024-02-29 dikurangi 4 tahun": "2020-02-29",
        "2024-03-31 dikurangi 1 bulan": "2024-02-29",
        "tanggal + 3 bulan": "2027-03-18",
    }
    results = {f"x{number}": text for number, text in enumerate(days)}
    engine = load_procedure(tmp_path, sop=[build_sop("hitung", results)])
    assert list(get_results(engine.evaluate(build_case())).values()) == list(days.values())


def test_a_half_goes_away_from_zero(tmp_path):
    facts = [declare("liter", "bilangan")]
    results = {
        "sen": "liter kali Rp0,01 dibagi 2",
        "halus": "liter kali 0,0000000001 dibagi 2",
        "bagi": "liter dibagi 3",
    }
    for rounding in ("ke-atas", "ke-bawah", "terdekat"):
        name = rounding.replace("-", "_")
        facts.append(declare(name, "jumlah", "liter dibagi 2", rounding))
        results[name] = name
    engines = load_engines(tmp_path, fakta=facts, sop=[build_sop("hitung", results)])
    for sign, ceiling, floor in ((1, 3, 2), (-1, -2, -3)):
        result = evaluate_everywhere(engines, build_case(fakta={"liter": 5 * sign}))
        assert get_results(result) == {
            "sen": sign * Decimal("0.03"),
            "halus": sign * Decimal("0.0000000003"),
            "bagi": sign * Decimal("1.6666666667"),
            "ke_atas": ceiling,
            "ke_bawah": floor,
            "terdekat": sign * 3,
        }


def test_a_branch_tells_decimals_apart_in_their_last_place(tmp_path):
    facts = [declare("liter", "bilangan"), declare("batas", "bilangan")]
    engines = load_engines(tmp_path, fakta=facts, sop=[build_sop("hitung", {}, "liter > batas")])
    for limit in map(Decimal, ["0", "-0.0000000001", "1.125", "-400000000.5", "400000000.5"]):
        for litres, expected in ((limit, "keliru"), (limit + Decimal("1e-10"), "benar")):
            result = evaluate_everywhere(engines, build_case(fakta={"liter": litres, "batas": limit}))
            assert result.keputusan[0].nilai == expected, (litres, limit)


def test_an_amount_has_the_same_limit_below_zero(tmp_path):
    facts = [declare("uang", "rupiah"), declare("utang", "rupiah", "-Rp0,01 dikurangi uang")]
    engines = load_engines(tmp_path, fakta=facts, sop=[build_sop("hitung", {"x": "utang"}, "utang < 0")])
    largest = evaluate_everywhere(engines, build_case(fakta={"uang": Decimal("999999999999999.99")}))
    assert get_results(largest) == {"x": -(10**15)}
    beyond = evaluate_everywhere(engines, build_case(fakta={"uang": 10**15}))
    assert get_results(beyond) is None
    (warning,) = beyond.peringatan
    assert "1.000.000.000.000.000" in warning  # the limit: being below zero is no fault
