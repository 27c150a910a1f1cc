"""A decision and a tender: in a warm process, and as the first call of a new one."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count, islice
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.measuring import Measurement, here, python
from benchmarks.packages import CaseFile, make_decision, make_tender
from pbj_rules import Office

REPEATS: Final = 4  # so that a turn bears its share of garbage collection
FIRST_PROGRAM: Final = """
import json, sys
from pbj_rules import Office
case = Office.open().prepare(json.loads(sys.argv[1]))
print(case.result.get_decision("kuorum-lulus").nilai, case.render()[-1].name)
"""


def calls() -> Iterator[Measurement]:
    office = Office.open()
    decisions = map(make_decision, count())
    tenders = map(make_tender, count())
    turns = {
        "decision": partial(_time_next, decisions, lambda case: office.prepare(case).result),
        "checked tender": partial(_time_next, tenders, lambda case: office.prepare(case).result),
        "Word files": partial(_time_next, tenders, lambda case: office.prepare(case).render()),
    }
    for turn in turns.values():
        turn()  # loads the rules and templates
    yield Measurement(
        "Calls in a warm process",
        turns,
        unit="ms",
        note="`Office.prepare(mapping).result` for a prequalification and for `tender-yang-diketik.yaml`, in a warm "
        "process. The Word files are `prepare(mapping).render()` of that tender, from scratch. "
        "Each call has another name, date and amounts.",
    )


def _time_next(cases: Iterator[CaseFile], work: Callable[[CaseFile], object]) -> float:
    total = 0.0
    for case in islice(cases, REPEATS):
        total += here(partial(work, case))()
    return total / REPEATS


def first_call() -> Iterator[Measurement]:
    cases = map(make_decision, count())

    def run(cache: str) -> float:
        return python(FIRST_PROGRAM, json.dumps(next(cases)), PBJ_CACHE=cache)()

    def run_with_empty_cache() -> float:
        with TemporaryDirectory() as empty:
            return run(empty)

    with TemporaryDirectory() as warm:
        run(warm)  # also writes the bytecode
        yield Measurement(
            "The first call of a process",
            {"empty cache": run_with_empty_cache, "warm cache": partial(run, warm)},
            unit="ms",
            rounds=5,
            note="A prequalification with its Word files, as a whole process. The disk cache of rules and templates "
            "is empty after an installation or upgrade, and in a new container.",
        )
