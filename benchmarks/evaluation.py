"""Evaluation, compared with other rule engines."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from copy import copy
from functools import cache
from importlib.util import find_spec
from itertools import islice, tee
from random import Random
from typing import Any, Final

from benchmarks.cases import cases
from benchmarks.deciding import MILIAR, WINNER, Ifs
from benchmarks.measuring import ROOT, Measurement, Turn, Worker, here, list_versions
from pbj_rules import Engine

Case = Mapping[str, Any]
Thousand = tuple[list[Case], list[Mapping[str, str]]]

OTHERS: Final = ("hand-written ifs", "rule-engine", "clipspy", "zen-engine")
_ROUNDS: Final = 41  # a turn is so short that a neighbour's load decides it
HOST: Final = "durable-rules' Host"
EVALUATORS: Final = ("plain", "durable") if find_spec("durable_rules_engine") else ("plain",)


def evaluation() -> Iterator[Measurement]:
    without_reuse = [f"{name} without reuse" for name in EVALUATORS]
    with_reuse = [f"{name} with reuse" for name in EVALUATORS]
    ways = list(OTHERS)
    peers = list(OTHERS[1:])
    if "durable" in EVALUATORS:
        ways.append(HOST)
        peers.append("durable-rules")
    ours = [*without_reuse, *with_reuse, "decide, call by call"]
    yield Measurement(
        "Deciding a case",
        {way: asked(way) for way in (*ways, *ours)},
        ours=ours,
        rounds=_ROUNDS,
        note="Each round has 1,000 new random cases of two SOPs. Our default evaluator, durable, matches on the C core "
        "of durable-rules; plain matches in Python. The rows without reuse are the like-for-like comparison. The peers "
        "only decide; ours also count visits to rows, select the papers and record why each rule fired. "
        "As shipped, both evaluators reuse the outcome of a step whose inputs they have seen before. No peer "
        "does, so the rows with reuse show the gain of that cache, not a faster engine. The cases draw their counts "
        "from eight values, which favours reuse: nearly every step is reused, except the one that reads the budget. "
        "The last row calls `decide` on a reused engine for each decision of a case, about three. Unlike the others, "
        "each call validates the case anew and returns a cited decision. "
        f"Versions: {list_versions(*peers)}.",
    )


def single_decision() -> Iterator[Measurement]:
    ours = "one Engine.decide"
    turns = {}
    for way in ("one call of zen-engine", ours):
        turns[way] = prepare_turn(way, draw_packages())
        turns[way]()  # loads the rules
    yield Measurement(
        "Taking one decision",
        turns,
        ours=[ours],
        rounds=_ROUNDS,
        note="Who names the winner, by a package's kind and budget. Both engines are already loaded, get the same "
        "1,000 new packages in each round, and must answer as hand-written Python does. Every budget is new, so "
        "no outcome is reused. zen-engine evaluates one expression in one node, and returns its value. "
        "`decide` also takes a date, validates the values and returns a cited decision. "
        f"Version: {list_versions('zen-engine')}.",
    )


def draw_packages() -> Iterator[Thousand]:
    """Yield a thousand new packages and who names their winners, again and again. Every caller gets the same."""
    random = Random(0)
    limits = {"barang": 100 * MILIAR, "konstruksi": 100 * MILIAR, "konsultansi": 10 * MILIAR}
    while True:
        calls: list[Case] = []
        expected: list[Mapping[str, str]] = []
        for _ in range(1000):
            kind = random.choice(list(limits))
            budget = random.randrange(MILIAR, 2 * limits[kind])
            calls.append({"tanggal": "2027-03-01", "paket": {"jenis": kind, "pagu": budget}})
            if budget > limits[kind]:
                expected.append({WINNER: "pa-kpa"})
            else:
                expected.append({WINNER: "pokja"})
        yield calls, expected


def asking() -> Iterator[Measurement]:
    engine, waiting = Engine.default(), []
    for case in islice(cases(), 1000):
        *given, (fact, value) = case["fakta"].items()
        waiting.append((engine.read({**case, "fakta": dict(given)}), fact, value))
    yield Measurement(
        "Asking and answering a question",
        {
            "evaluate": here(lambda: [engine.evaluate(case) for case, _, _ in waiting], len(waiting)),
            "questions": here(lambda: [engine.questions(case) for case, _, _ in waiting], len(waiting)),
            "answer": here(lambda: [engine.answer(*one) for one in waiting], len(waiting)),
        },
    )


def mapping() -> Iterator[Measurement]:
    yield Measurement(
        "From a mapping to JSON text",
        {name: asked(f"{name}, to JSON text") for name in EVALUATORS},
        note="`Engine.evaluate(mapping).to_json()`: validation, evaluation, citations and serialisation.",
    )


def asked(way: str) -> Turn:
    """Decides another thousand cases each time, as everybody else does, and says what one took."""
    return prepare_turn(way, copy(thousands()))


def prepare_turn(way: str, unseen: Iterator[Thousand]) -> Turn:
    """Start a way's process. Its turn takes the next thousand, compares the answers and returns the time of one."""
    worker = Worker(sys.executable, "-P", ROOT / "benchmarks" / "deciding.py", way, PYTHONPATH=str(ROOT))

    def turn() -> float:
        thousand, expected = next(unseen)
        took, decided = worker.ask(thousand)
        assert decided == expected, f"{way} decides something else"
        return float(took)

    return turn


@cache
def thousands() -> Iterator[Thousand]:
    """To be copied; each thousand is drawn when the first copy comes to it."""
    return tee(drawn(), 1)[0]


def drawn() -> Iterator[Thousand]:
    """A thousand cases that nobody has seen, and what is decided in them, again and again."""
    ifs, different = Ifs(), cases()
    while True:
        thousand: list[Case] = [*islice(different, 1000)]
        yield thousand, [ifs.decide(ifs.given(case)) for case in thousand]
