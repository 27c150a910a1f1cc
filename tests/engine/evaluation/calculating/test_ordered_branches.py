"""`pilih: pertama` and `selain itu` decide as a chain of `if` and `elif` does, on both evaluators."""

import operator
from collections import Counter
from collections.abc import Callable
from decimal import Decimal
from random import Random
from typing import NamedTuple

import pytest

from tests.engine.evaluation.calculating.procedures import (
    build_branches,
    build_case,
    declare,
    list_awaited,
    load_engines,
)

pytestmark = pytest.mark.usefixtures("no_fallback")

DECISIONS = 25  # for each seed
CASES = 12  # for each decision
VALUES = {
    "orang": {"1": 1, "2": 2, "3": 3},
    "liter": {"-3": -3, "1,125": Decimal("1.125"), "12,5": Decimal("12.5")},
    "uang": {"Rp999": 999, "Rp1.000": 1000, "Rp1.001": 1001},
    "lunas": {"ya": True, "tidak": False},
    "cara": {"tunai": "tunai", "giro": "giro", "cek": "cek"},
}
FACTS = [
    declare("orang", "jumlah"),
    declare("liter", "bilangan"),
    declare("uang", "rupiah"),
    declare("lunas", "ya-tidak"),
    declare("cara", "pilihan") | {"nilai": list(VALUES["cara"])},
    declare("ganda", "bilangan", "liter kali 2"),
]
SIGNS = {"=": operator.eq, "!=": operator.ne, "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


class DrawnCondition(NamedTuple):
    text: str
    facts: set[str]
    holds: Callable


OTHERWISE = DrawnCondition("selain itu", set(), lambda _: True)


def draw_comparison(random):
    if random.random() < 0.1:
        return DrawnCondition("ganda > 2,25", {"liter"}, lambda answers: answers["liter"] * 2 > Decimal("2.25"))
    name = random.choice(list(VALUES))
    sign = random.choice(["=", "!="] if name in ("lunas", "cara") else list(SIGNS))
    written = random.choice(list(VALUES[name]))
    value = VALUES[name][written]
    return DrawnCondition(f"{name} {sign} {written}", {name}, lambda answers: SIGNS[sign](answers[name], value))


def draw_condition(random):
    first = draw_comparison(random)
    second = draw_comparison(random)
    both = f"{first.text} dan {second.text}"
    either = f"{first.text} atau {second.text}"
    facts = first.facts | second.facts
    forms = [
        first,
        first,
        DrawnCondition(both, facts, lambda answers: first.holds(answers) and second.holds(answers)),
        DrawnCondition(either, facts, lambda answers: first.holds(answers) or second.holds(answers)),
        DrawnCondition(f"tidak ({either})", facts, lambda answers: not (first.holds(answers) or second.holds(answers))),
    ]
    return random.choice(forms)


def draw_answers(random):
    answers = {}
    for name, values in VALUES.items():
        if random.random() < 0.8:
            answers[name] = random.choice(list(values.values()))
    return answers


def walk_chain(conditions, answers):
    """Return the number of the branch that is taken, or None and the facts that the next one lacks."""
    for number, condition in enumerate(conditions):
        missing = condition.facts - answers.keys()
        if missing:
            return None, missing
        if condition.holds(answers):
            return number, set()
    raise AssertionError("the last branch always holds")


@pytest.mark.parametrize("seed", [1, *[pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 11)]])
@pytest.mark.sample(3)
def test_random_ordered_branches_equal_a_chain_of_ifs(seed, tmp_path):
    random = Random(seed)
    chains = {}
    sops = []
    for number in range(DECISIONS):
        conditions = [draw_condition(random) for _ in range(random.randrange(5))]
        conditions.append(OTHERWISE)
        chains[f"s{number}"] = conditions
        branches = []
        for place, condition in enumerate(conditions):
            branches.append({"nilai": f"n{place % 3}", "jika": condition.text, "hasil": {"ke": f"{place} + 0"}})
        sops.append(build_branches(f"s{number}", branches, pilih="pertama"))
    plain, durable = load_engines(tmp_path, fakta=FACTS, sop=sops)

    seen = Counter()
    for sop, conditions in chains.items():
        texts = [condition.text for condition in conditions]
        for _ in range(CASES):
            answers = draw_answers(random)
            case = build_case(sop, fakta=answers)
            taken, missing = walk_chain(conditions, answers)
            result = plain.evaluate(case)
            assert durable.evaluate(case).to_json() == result.to_json(), (texts, answers)
            assert sorted(list_awaited(result)) == sorted(missing), (texts, answers)
            expected = [] if missing else [(f"n{taken % 3}", taken)]
            assert [(decision.nilai, decision.hasil["ke"]) for decision in result.keputusan] == expected, (
                texts,
                answers,
            )
            seen[taken] += 1
    assert {None, 0, 1, 2} <= seen.keys()


def test_otherwise_without_an_order_waits_for_every_fact(tmp_path):
    branches = [
        {"nilai": "lain", "jika": "selain itu"},
        {"nilai": "sedikit", "jika": "orang < 2"},
        {"nilai": "lunas", "jika": "orang >= 2 dan lunas = ya"},
    ]
    for engine in load_engines(tmp_path, fakta=FACTS, sop=[build_branches("hitung", branches)]):
        for people, is_paid, expected in ((1, True, "sedikit"), (2, True, "lunas"), (2, False, "lain")):
            result = engine.evaluate(build_case(fakta={"orang": people, "lunas": is_paid}))
            assert result.keputusan[0].nilai == expected
        assert list_awaited(engine.evaluate(build_case())) == ["orang", "lunas"]
        assert list_awaited(engine.evaluate(build_case(fakta={"orang": 2}))) == ["lunas"]


def test_otherwise_never_takes_a_value_that_cannot_be_calculated(tmp_path):
    facts = [declare("orang", "jumlah"), declare("bagian", "bilangan", "10 dibagi orang")]
    branches = [{"nilai": "besar", "jika": "bagian > 1"}, {"nilai": "kecil", "jika": "selain itu"}]
    sops = [build_branches("bebas", branches), build_branches("urut", [*map(dict, branches)], pilih="pertama")]
    for engine in load_engines(tmp_path, fakta=facts, sop=sops):
        for sop in ("bebas", "urut"):
            assert list_awaited(engine.evaluate(build_case(sop, fakta={"orang": 0}))) == ["bagian"]


def test_branches_without_ids_are_named_for_their_outcomes(tmp_path):
    branches = [
        {"nilai": "tolak", "jika": "orang < 2"},
        {"nilai": "tolak", "jika": "orang > 2"},
        {"nilai": "terima", "jika": "selain itu"},
    ]
    engine, _ = load_engines(tmp_path, fakta=FACTS, sop=[build_branches("hitung", branches)])
    for people, rule in ((1, "hitung-tolak"), (3, "hitung-tolak-2"), (2, "hitung-terima")):
        assert engine.evaluate(build_case(fakta={"orang": people})).keputusan[0].aturan == rule
