"""Timers and targets that all benchmarks share."""

from __future__ import annotations

import gc
import json
import os
import subprocess
import sys
from collections.abc import Callable, Collection, Mapping, Sequence
from importlib.metadata import version
from math import inf, log
from pathlib import Path
from statistics import linear_regression
from time import process_time
from typing import Any, Final

from attrs import frozen

ROOT: Final = Path(__file__).resolve().parents[1]
PBJ: Final = "from pbj_rules.cli.main import main; main()"
ROUNDS: Final = 9
SCALES: Final = {"µs": 1e6, "ms": 1e3, "kB": 1e-3, "MB": 1e-6, "count": 1}  # from seconds or bytes
WALL: Final = ", wall-clock"  # ends the name of a time that is no CPU time
INSTALLED: Final = {**os.environ, "PYTHONDONTWRITEBYTECODE": ""}  # users have bytecode caches

Turn = Callable[[], float]  # works once, and gives what that took


class LeftOutError(Exception):
    """Something that cannot be measured here, and why."""


@frozen
class Must:
    """A target: a figure computed from the times of one round, and its limits.

    ``candidate``: the one whose own figure this is, if it is no ratio.
    """

    said: str
    figure: Callable[[Mapping[str, float]], float]
    least: float = 0
    most: float = inf
    candidate: str = ""
    is_against_release: bool = False


@frozen
class Measurement:
    """Candidates to compare, by name. ``ours``: those highlighted in the chart. ``note``: the method, for the page."""

    title: str
    turns: Mapping[str, Turn]
    musts: Sequence[Must] = ()
    ours: Collection[str] = ()
    unit: str = "µs"
    rounds: int = ROUNDS
    note: str = ""


def list_versions(*packages: str) -> str:
    return ", ".join(f"{name} {version(name)}" for name in packages)


def faster(one: str, other: str, least: float) -> Must:
    """One is at least so many times as fast as the other."""
    return Must(f"{one}: {{}} times as fast as {other}", lambda took: took[other] / took[one], least=least)


def costs(one: str, other: str, most: float) -> Must:
    """One costs at most so many times the other."""
    return Must(f"{one}: {{}} times {other}", lambda took: took[one] / took[other], most=most)


def limit_figure(candidate: str, most: float, unit: str) -> Must:
    """Return the target that a candidate's own figure is at most so much."""

    def scale_figure(figures: Mapping[str, float]) -> float:
        return figures[candidate] * SCALES[unit]

    said = f"{candidate}: {{}} {unit}".removesuffix(" count")
    return Must(said, scale_figure, most=most, candidate=candidate)


def grows(most: float) -> Must:
    """Time grows at most with such a power of the size, which is the name of its turn."""

    def exponent(took: Mapping[str, float]) -> float:
        return linear_regression([log(int(size)) for size in took], [log(time) for time in took.values()]).slope

    return Must("exponent {}", exponent, most=most)


def here(work: Callable[[], object], pieces: int = 1) -> Turn:
    """Works in this process."""

    def turn() -> float:
        before = process_time()
        work()
        return (process_time() - before) / pieces

    return turn


def time_alone(work: Callable[[], object]) -> float:
    """Return the CPU time of one call, without the collection of what was loaded before it."""
    gc.collect()
    gc.freeze()
    try:
        return here(work)()
    finally:
        gc.unfreeze()


def python(program: str, *arguments: str | Path, **variables: str) -> Turn:
    """Starts Python with a program, and waits for its end."""
    command = [sys.executable, "-P", "-c", program, *arguments]

    def turn() -> float:
        took, _ = time_process(command, variables)
        return took

    return turn


def time_process(
    command: Sequence[str | Path], variables: Mapping[str, str], folder: Path | None = None
) -> tuple[float, str]:
    """Run a command in a folder, and return its CPU time and what it printed."""
    from resource import RUSAGE_CHILDREN, getrusage  # Windows has none, and tests import this module

    before = getrusage(RUSAGE_CHILDREN)
    printed = subprocess.check_output(command, env={**INSTALLED, **variables}, cwd=folder, text=True)
    after = getrusage(RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, printed


class Worker:
    """A program that answers each line of JSON with another, until its questions end."""

    def __init__(self, *command: str | Path, **variables: str) -> None:
        self.program = subprocess.Popen(
            command, env={**INSTALLED, **variables}, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )

    def ask(self, question: object) -> Any:
        assert self.program.stdin is not None
        assert self.program.stdout is not None
        print(json.dumps(question), file=self.program.stdin, flush=True)
        return json.loads(self.program.stdout.readline())
