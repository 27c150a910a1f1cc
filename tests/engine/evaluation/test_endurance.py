"""A process that evaluates all day neither grows nor leaves threads behind."""

from __future__ import annotations

import gc
import random
import threading
from pathlib import Path

import pytest

from pbj_rules import Case, Engine
from tests.support.drawing import draw_case
from tests.support.perbup_samples import PERBUP_SAMPLES
from tests.support.programs import create_durable_evaluator

WARM = 2_000
MAY_GROW = 6 * 1024  # kilobytes: the allocator's own unevenness, a fiftieth of what leaking each case would add


def resident_kilobytes() -> int:
    status = Path("/proc/self/status").read_text(encoding="ascii")
    return next(int(line.split()[1]) for line in status.splitlines() if line.startswith("VmRSS:"))


@pytest.mark.lama
@pytest.mark.skipif(not Path("/proc/self/status").exists(), reason="the memory of a process is read from /proc")
def test_ten_thousand_cases_leave_memory_and_threads_as_they_were(engine: Engine) -> None:
    engine = Engine(engine.regulation, create_durable_evaluator(), engine.templates)
    rng = random.Random(21)
    cases: list[Case] = [engine.read(file) for file in PERBUP_SAMPLES]
    cases += [engine.read(draw_case(engine.regulation, sop, rng)) for sop in engine.regulation.sop for _ in range(8)]
    threads = threading.active_count()
    before = 0
    for number in range(10_000):
        engine.evaluate(cases[number % len(cases)])
        if number == WARM:
            gc.collect()
            before = resident_kilobytes()
    gc.collect()
    assert resident_kilobytes() - before < MAY_GROW
    assert threading.active_count() == threads
