"""Random expressions give what exact fractions give, on both evaluators and in any order of declaration."""

from collections import Counter
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest

from pbj_rules import Engine
from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_signed_sop,
    build_sop,
    declare,
    get_results,
    list_awaited,
    pin,
    write_procedure,
)
from tests.engine.evaluation.calculating.random_expressions import PERCENT, Drawer, NoValueError, compute_value

pytestmark = pytest.mark.usefixtures("no_fallback")

CHAINS = 40  # of four expressions, for each seed
CASES = 6  # for each chain
INPUTS = [declare("orang", "jumlah"), declare("malam", "hari"), declare("uang", "rupiah")]
PARAMETERS = [declare("tarif", "rupiah") | {"nilai": 505}, declare("pajak", "persen") | {"nilai": PERCENT}]


def draw_chain(random, number):
    """Return three facts and a `hasil`, each of which may read those before it."""
    names = {"rupiah": ["uang", "tarif", "paket.pagu"], "jumlah": ["orang", "malam"]}
    chain = []
    for link in range(3):
        name = f"f{number}_{link}"
        kind = random.choice(["rupiah", "jumlah"])
        roundings = ["ke-atas", "ke-bawah", "terdekat"]
        if kind == "rupiah":
            roundings += [None, None, None]
        chain.append((name, kind, Drawer(random, names).draw(kind, 3), random.choice(roundings)))
        names[kind] += [name, name]
    chain.append(("akhir", "rupiah", Drawer(random, names).draw("rupiah", 3), None))
    return chain


def draw_amount(random):
    return Decimal(random.randrange(10 ** random.choice([2, 4, 6, 8]))) / random.choice([1, 100])


def draw_values(random):
    rows = []
    for _ in range(random.choice([0, 1, 2, 3, 4, 5])):
        row = {"lembar": random.randrange(9), "harga": draw_amount(random), "dikecualikan": random.random() < 0.3}
        if random.random() < 0.05:
            del row[random.choice(list(row))]
        rows.append(row)
    values = {"orang": random.randrange(9), "malam": random.randrange(1, 40), "uang": draw_amount(random)}
    values |= {"paket.pagu": draw_amount(random) + 1, "butir": rows}
    if random.random() < 0.1:
        del values[random.choice(list(values))]
    return values


def build_random_case(sop, values):
    answers = {}
    for name in ("orang", "malam", "uang"):
        if name in values:
            answers[name] = values[name]
    case = build_case(sop, values.get("butir"), fakta=answers)
    if "paket.pagu" in values:
        case["paket"] = {"pagu": values["paket.pagu"]}
    return case


def compute_chain(chain, values):
    """Return the exact results; None if the case must wait."""
    results = {}
    for name, kind, drawn, rounding in chain:
        if values.keys().isdisjoint(["orang"]) and "orang" in drawn.text:  # also where no row would read it
            return None
        try:
            results[name] = compute_value(drawn, {"tarif": 505, **values, **results}, kind, rounding)
        except NoValueError:
            return None
    return results


@pytest.mark.parametrize("seed", [1, *[pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 11)]])
@pytest.mark.sample(3)
def test_random_expressions_equal_exact_fractions(seed, tmp_path):
    random = Random(seed)
    chains = {}
    facts = [*INPUTS]
    sops = []
    for number in range(CHAINS):
        chain = chains[f"s{number}"] = draw_chain(random, number)
        results = {"akhir": chain[-1][2].text}
        for name, kind, drawn, rounding in chain[:-1]:
            facts.append(declare(name, kind, drawn.text, rounding))
            results[name] = name
        sops.append(build_signed_sop(f"s{number}", results, chain[2][0]))
    in_order = write_procedure(tmp_path / "urut", parameter=PARAMETERS, fakta=facts, sop=sops)
    random.shuffle(facts)
    shuffled = write_procedure(tmp_path / "acak", parameter=PARAMETERS, fakta=facts, sop=sops)
    plain = pin(Engine.from_directory(in_order, evaluator="plain"))  # some drawn sums mix units
    shuffled_plain = pin(Engine.from_directory(shuffled, evaluator="plain"))
    shuffled_durable = pin(Engine.from_directory(shuffled, evaluator="durable"))

    waited = Counter()
    for sop, chain in chains.items():
        texts = [drawn.text for _, _, drawn, _ in chain]
        for _ in range(CASES):
            values = draw_values(random)
            case = build_random_case(sop, values)
            expected = compute_chain(chain, values)
            result = shuffled_durable.evaluate(case)
            assert result.to_json() == shuffled_plain.evaluate(case).to_json(), (texts, values)
            assert get_results(result) == expected, (texts, values)
            assert get_results(plain.evaluate(case)) == expected, (texts, values)
            for value in (get_results(result) or {}).values():
                assert isinstance(value, int if Fraction(value).denominator == 1 else Decimal)
            waited[expected is None] += 1
    assert min(waited[True], waited[False]) > CHAINS * CASES // 5


@pytest.mark.parametrize("evaluator", ["plain", "durable"])
def test_a_branch_tells_calculated_amounts_one_sen_apart_up_to_the_largest(evaluator, tmp_path):
    facts = [declare("uang", "rupiah"), declare("batas", "rupiah"), declare("lebih", "rupiah", "uang + Rp0,01")]
    folder = write_procedure(tmp_path, fakta=facts, sop=[build_sop("hitung", {}, "lebih > batas")])
    engine = Engine.from_directory(folder, evaluator=evaluator)
    for amount in map(Decimal, ["0", "0.28", "21474836.47", "90071992547409.92", "999999999999999.99"]):
        for limit, expected in ((amount, "benar"), (amount + Decimal("0.01"), "keliru")):
            result = engine.evaluate(build_case(fakta={"uang": amount, "batas": limit}))
            assert result.keputusan[0].nilai == expected, (amount, limit)
    assert list_awaited(engine.evaluate(build_case(fakta={"uang": 10**15, "batas": 0}))) == ["lebih"]


def test_each_fact_is_rounded_once_and_a_half_goes_up(tmp_path):
    facts = [declare("uang", "rupiah"), declare("orang", "jumlah"), declare("sepertiga", "rupiah", "uang dibagi 3")]
    results = {"sekali": "uang dibagi 3 kali 3", "dua_kali": "sepertiga kali 3", "separuh": "Rp0,05 dibagi 2"}
    for rounding in ("ke-atas", "ke-bawah", "terdekat"):
        name = rounding.replace("-", "_")
        facts.append(declare(name, "jumlah", "orang dibagi 2", rounding))
        results[name] = name
    engine = Engine.from_directory(write_procedure(tmp_path, fakta=facts, sop=[build_sop("hitung", results)]))
    found = get_results(engine.evaluate(build_case(fakta={"uang": 100, "orang": 5})))
    amounts = {"sekali": 100, "dua_kali": Decimal("99.99"), "separuh": Decimal("0.03")}
    assert found == amounts | {"ke_atas": 3, "ke_bawah": 2, "terdekat": 3}
