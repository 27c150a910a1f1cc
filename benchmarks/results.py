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

from benchmarks.measuring import ROOT, Measurement, Must
from pbj_rules.version import VERSION

FILE: Final = Path(__file__).with_name("results.json")
CHANGELOG: Final = ROOT / "CHANGELOG.md"
AFTER_RELEASE: Final = f"{VERSION} with unreleased changes"
MET: Final = "met"
SLOWER: Final = "met, but **slower**"
MISSED: Final = "**missed**"
MISSED_AND_SLOWER: Final = "**missed**, and **slower**"


@frozen
class Target:
    """A target's outcome, as text. ``candidate``: the one whose own figure it states, if any."""

    figure: str
    limit: str
    verdict: str
    candidate: str


@frozen
class Result:
    """The outcome of a measurement. ``medians``: seconds or bytes. ``release``: the version that was measured."""

    title: str
    note: str
    unit: str
    ours: Sequence[str]
    medians: Mapping[str, float]
    targets: Sequence[Target]
    rounds: int
    load: float
    machine: str
    release: str = VERSION


Results = Mapping[str, Sequence[Result]]


def measure(one: Measurement, max_rounds: int) -> Result:
    """Run the candidates in turn, round after round."""
    rounds = [{name: turn() for name, turn in one.turns.items()} for _ in range(min(max_rounds, one.rounds))]
    medians = {name: float(f"{median(each[name] for each in rounds):.4g}") for name in one.turns}
    targets = [check_target(must, [*map(must.figure, rounds)]) for must in one.musts]
    load = round(os.getloadavg()[0], 1)
    return Result(
        title=one.title,
        note=one.note,
        unit=one.unit,
        ours=[*one.ours],
        medians=medians,
        targets=targets,
        rounds=len(rounds),
        load=load,
        machine=describe_machine(),
        release=describe_version(CHANGELOG.read_text(encoding="utf-8")),
    )


def describe_version(changelog: str) -> str:
    """Return the version that is measured. A checkout keeps a release's number until the next is set."""
    headings = changelog.splitlines()
    if "## Unreleased" in headings and f"## {VERSION}" in headings:
        return AFTER_RELEASE
    return VERSION


def check_target(must: Must, figures: Sequence[float]) -> Target:
    """Judge a target by the median of its figures, one from each round."""
    figure = median(figures)
    limit = f"at least {must.least:g}" if must.most == inf else f"at most {must.most:g}"
    is_slower = must.is_against_release and exceeds_noise(figures)
    if must.least <= figure <= must.most:
        text = format_figure(figure)
        verdict = SLOWER if is_slower else MET
    else:
        text = format_miss(figure, must)
        verdict = MISSED_AND_SLOWER if is_slower else MISSED
    return Target(must.said.format(text), limit, verdict, must.candidate)


def exceeds_noise(ratios: Sequence[float]) -> bool:
    """Return whether three quarters of the rounds were slower. A ratio that is printed as 1 is not."""
    slower = [ratio for ratio in ratios if round(ratio, 2) > 1]
    return len(slower) >= 0.75 * len(ratios)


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
    """Return the stored results of this version. Those of another are left out, so that no page shows them."""
    stored = json.loads(FILE.read_text(encoding="utf-8")) if FILE.exists() else {}
    results: dict[str, list[Result]] = {}
    for part, entries in stored.items():
        for entry in entries:
            if entry.get("release") not in (VERSION, AFTER_RELEASE):
                continue
            entry["targets"] = [Target(**target) for target in entry["targets"]]
            results.setdefault(part, []).append(Result(**entry))
    return results


def save_results(results: Results) -> None:
    FILE.write_text(json.dumps(results, default=asdict, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
