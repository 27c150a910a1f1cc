"""The latest results of every part, stored so that one part can be rerun alone."""

from __future__ import annotations

import json
import os
import platform
import re
from collections.abc import Mapping, Sequence
from math import inf
from pathlib import Path
from statistics import median
from typing import Final

from attrs import asdict, frozen

from benchmarks.measuring import Measurement, Must

FILE: Final = Path(__file__).with_name("results.json")


@frozen
class Result:
    """The outcome of a measurement. ``medians``: seconds or bytes. ``targets``: figure, limit and verdict, as text.

    ``kept_from``: the earlier release that was measured, if the figure was carried over.
    """

    title: str
    note: str
    unit: str
    ours: Sequence[str]
    medians: Mapping[str, float]
    targets: Sequence[Sequence[str]]
    rounds: int
    load: float
    machine: str
    kept_from: str = ""


Results = Mapping[str, Sequence[Result]]


def measure(one: Measurement, max_rounds: int) -> Result:
    """Run the candidates in turn, round after round."""
    rounds = [{name: turn() for name, turn in one.turns.items()} for _ in range(min(max_rounds, one.rounds))]
    medians = {name: float(f"{median(each[name] for each in rounds):.4g}") for name in one.turns}
    targets = [check_target(must, median(map(must.figure, rounds))) for must in one.musts]
    load = round(os.getloadavg()[0], 1)
    return Result(one.title, one.note, one.unit, [*one.ours], medians, targets, len(rounds), load, describe_machine())


def check_target(must: Must, figure: float) -> tuple[str, str, str]:
    limit = f"at least {must.least:g}" if must.most == inf else f"at most {must.most:g}"
    if must.least <= figure <= must.most:
        return must.said.format(format_figure(figure)), limit, "met"
    return must.said.format(format_miss(figure, must)), limit, "**missed**"


def format_miss(figure: float, must: Must) -> str:
    """Add digits until the printed figure misses the target too."""
    text = format_figure(figure)
    decimals = len(text.partition(".")[2])
    while must.least <= float(text.replace(",", "")) <= must.most:
        decimals += 1
        text = f"{figure:,.{decimals}f}"
    return text


def format_figure(figure: float) -> str:
    return f"{figure:.3g}" if figure < 100 else f"{figure:,.0f}"


def describe_machine() -> str:
    models = re.findall(r"model name\s*: (.+)", Path("/proc/cpuinfo").read_text())
    return f"{(*models, platform.machine())[0]}, {os.cpu_count()} cores, Python {platform.python_version()}"


def load_results() -> dict[str, list[Result]]:
    stored = json.loads(FILE.read_text(encoding="utf-8")) if FILE.exists() else {}
    return {part: [Result(**one) for one in results] for part, results in stored.items()}


def save_results(results: Results) -> None:
    FILE.write_text(json.dumps(results, default=asdict, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
