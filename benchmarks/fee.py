"""Rules that calculate: a fee from an own list, beside other engines and as the list grows."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from random import Random
from typing import Any, Final

from benchmarks.evaluation import EVALUATORS
from benchmarks.fee_ways import FEE_WAYS, FeeByHand
from benchmarks.measuring import ROOT, Measurement, Turn, Worker, costs, list_versions

REQUESTS: Final = 200
ROUNDS: Final = 11


def fee() -> Iterator[Measurement]:
    workers = {}
    for way in FEE_WAYS:
        if "durable" in EVALUATORS or "durable" not in way:
            workers[way] = Worker(sys.executable, "-P", ROOT / "benchmarks" / "fee_ways.py", way, PYTHONPATH=str(ROOT))
    turns = {}
    for way, worker in workers.items():
        turns[way] = prepare_turn(way, worker, rows=3, requests=REQUESTS)
    peers = ["zen-engine"]
    if "durable" in EVALUATORS:
        peers.append("durable-rules")
    yield Measurement(
        "A fee from a list of three rows",
        turns,
        ours=[way for way in turns if way.startswith(("plain", "durable"))],
        rounds=ROUNDS,
        note="The procedure in `benchmarks/fee-rules/` adds up sheets, multiplies by a rate, counts ten working days "
        f"and takes up to two decisions. Each round has {REQUESTS} new random requests. All must give the sheets, "
        "fee, deadline and decisions that hand-written Python gives. zen-engine computes all in its expressions; "
        "bare durable-rules adds up and counts days in Python actions. Neither validates or explains. Ours is "
        "`Engine.evaluate` as shipped, with its reuse of steps, and returns a cited result with its trace; from a "
        f"mapping, it also validates the request. None writes a paper. Versions: {list_versions(*peers)}.",
    )
    turns = {}
    targets = []
    for way, worker in workers.items():
        if way.startswith(EVALUATORS):
            short = f"{way}, 100 rows"
            long = f"{way}, 1,000 rows"
            turns[short] = prepare_turn(way, worker, rows=100, requests=20)
            turns[long] = prepare_turn(way, worker, rows=1000, requests=2)
            targets.append(costs(long, short, most=12))
    yield Measurement(
        "An own list of 100 and 1,000 rows",
        turns,
        targets,
        unit="ms",
        rounds=ROUNDS,
        note="The same procedure, with new requests in each round.",
    )
    for worker in workers.values():
        worker.program.communicate()


def prepare_turn(way: str, worker: Worker, rows: int, requests: int) -> Turn:
    """Return a turn that has new requests each time, the same for every way, and checks each answer."""
    random = Random(rows)
    by_hand = FeeByHand()

    def turn() -> float:
        cases = [draw_request(random, rows) for _ in range(requests)]
        expected = [by_hand.decide(by_hand.given(case)) for case in cases]
        took, answers = worker.ask(cases)
        assert answers == expected, f"{way} computes something else"
        return float(took)

    turn()  # loads the rules
    return turn


def draw_request(random: Random, rows: int) -> dict[str, Any]:
    items = []
    for number in range(rows):
        is_exempt = random.random() < 0.3
        items.append({"uraian": f"Laporan {number}", "dikecualikan": is_exempt, "lembar": random.randint(1, 100)})
    return {
        "kasus": "salinan",
        "sop": "informasi",
        "tanggal": f"2026-12-{random.randint(1, 31):02}",
        "fakta": {"lunas": random.random() < 0.5},
        "permintaan": {"butir": items},
    }
