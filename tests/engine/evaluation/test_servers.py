"""An engine inside a server: many threads at once, forked while it works, interrupted anywhere."""

from __future__ import annotations

import os
import random
import signal
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any

import pytest

from pbj_rules import Case, Engine
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.trace import Evaluator
from tests.support.programs import create_durable_evaluator

SHORT, LONG = 1, 10  # how many times as much is tried
EFFORT = [SHORT, pytest.param(LONG, marks=pytest.mark.lama)]
PATIENCE = 60  # seconds; an answer takes milliseconds, and a busy machine is slow


@pytest.fixture(params=[create_durable_evaluator, PlainEvaluator], ids=["durable", "plain"])
def cold(request: pytest.FixtureRequest, engine: Engine) -> Engine:
    """An engine that nobody has asked anything yet."""
    evaluator: Evaluator = request.param()
    return Engine(engine.regulation, evaluator, engine.templates)


@pytest.fixture(scope="module")
def cases(engine: Engine) -> dict[str, tuple[Case, str]]:
    """Cases of several SOPs, each with its right answer."""
    asked = {
        "prakualifikasi": {"jumlah_peserta": 2, "jumlah_peserta_perpanjangan": 3, "jumlah_lulus": 3},
        "persiapan-pemilihan": {"dokumen_lengkap": [False, False, True], "metode_kualifikasi": "prakualifikasi"},
        "registrasi-auditor": {"berkas_lengkap": [False, True], "sudah_pelatihan": False},
        "tender-seleksi": {"perubahan_dokumen": ["hps"], "ppk_setuju_perubahan": True, "jumlah_penawaran": 3},
    }
    read = [
        engine.read({"kasus": sop, "sop": sop, "tanggal": "2020-04-01", "fakta": facts}) for sop, facts in asked.items()
    ]
    return {case.sop: (case, engine.evaluate(case).to_json()) for case in read}


def right(engine: Engine, cases: dict[str, tuple[Case, str]]) -> bool:
    """Whether the engine still answers every case, and rightly."""
    return all(engine.evaluate(case).to_json() == answer for case, answer in cases.values())


@contextmanager
def busy(engine: Engine, cases: dict[str, tuple[Case, str]], threads: int) -> Iterator[list[bool]]:
    """Threads that evaluate until the end; gives the list of what they found, right or wrong."""
    found: list[bool] = []
    done = threading.Event()

    def work() -> None:
        while not done.is_set():
            found.append(right(engine, cases))

    workers = [threading.Thread(target=work) for _ in range(threads)]
    for worker in workers:
        worker.start()
    try:
        yield found
    finally:
        done.set()
        for worker in workers:
            worker.join()


def test_thirty_two_threads_may_begin_with_a_cold_engine(cold: Engine, cases: dict[str, tuple[Case, str]]) -> None:
    together = threading.Barrier(32)
    found: list[bool] = []

    def work() -> None:
        together.wait()
        found.append(right(cold, cases))

    threads = [threading.Thread(target=work) for _ in range(32)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert found == [True] * 32


@pytest.mark.skipif(not hasattr(os, "fork"), reason="no fork on this system")
@pytest.mark.filterwarnings("ignore:.*multi-threaded.*fork:DeprecationWarning")
@pytest.mark.parametrize("effort", EFFORT)
def test_a_process_forked_beside_busy_threads_answers(
    cold: Engine, cases: dict[str, tuple[Case, str]], effort: int
) -> None:
    with busy(cold, cases, threads=4) as found:
        for _ in range(3 * effort):
            time.sleep(random.random() / 50)
            child = os.fork()
            if child == 0:
                signal.alarm(PATIENCE)  # a child that hangs is killed by it
                os._exit(0 if right(cold, cases) and right(cold, cases) else 1)
            assert os.waitpid(child, 0)[1] == 0
    assert all(found)


class Interrupted(BaseException):
    """What a time limit or Ctrl-C raises in the midst of an evaluation."""


@pytest.mark.parametrize("effort", EFFORT)
def test_an_engine_may_be_interrupted_at_any_instruction(
    cold: Engine, cases: dict[str, tuple[Case, str]], effort: int
) -> None:
    """Each time after another number of instructions, while other threads go on."""
    chance = random.Random(effort)
    interrupted = 0

    def trace(frame: FrameType, event: str, _argument: Any) -> Any:
        nonlocal left
        frame.f_trace = trace  # from Python 3.13, the next line takes effect only in a frame that is traced already
        frame.f_trace_opcodes, frame.f_trace_lines = True, False
        if event == "opcode":
            left -= 1
            if left == 0:
                raise Interrupted
        return trace

    with busy(cold, cases, threads=effort // LONG * 4) as found:
        for number in range(50 * effort):
            case, answer = chance.choice(list(cases.values()))
            left = chance.randrange(1, 200 if number % 2 else 20_000)
            sys.settrace(trace)
            try:
                cold.evaluate(case)
            except Interrupted:
                interrupted += 1
            finally:
                sys.settrace(None)
            assert cold.evaluate(case).to_json() == answer
    assert all(found)
    assert interrupted > 25 * effort
    assert right(cold, cases)
