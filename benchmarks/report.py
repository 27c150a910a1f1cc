"""What was measured: on the screen, as a page with a chart, and as what it means for many packages."""

from __future__ import annotations

import os
import platform
import re
from collections.abc import Iterator, Mapping, Sequence
from importlib.metadata import distributions
from math import inf
from pathlib import Path
from typing import Final

from attrs import frozen

from benchmarks.measuring import ROOT, Measurement, Must
from pbj_rules.charts.canvas import GREY, INK, Canvas

PAGE: Final = ROOT / "docs" / "development/benchmarks.md"
CHART: Final = ROOT / "docs" / "images" / "benchmarks.svg"
SCALES: Final = {"µs": 1e6, "ms": 1e3, "s": 1.0, "kB": 1e-3, "MB": 1e-6}
PACKAGES: Final = {"clipspy", "rule-engine", "zen-engine", "durable_rules", "docxtpl", "docx-mailmerge2"}
WIDTH: Final = 700  # of a column of the chart
LINE: Final = 24


@frozen
class Found:
    """The medians that a measurement gave."""

    measurement: Measurement
    medians: Mapping[str, float]

    def text(self) -> str:
        verdicts = [f"- {said}; {limit}: {holds}" for said, limit, holds in map(self.verdict, self.measurement.musts)]
        return "\n".join([*self.table(), "", *verdicts, ""])

    def table(self) -> Iterator[str]:
        yield f"| {self.measurement.title} | {self.measurement.unit} |"
        yield "|---|--:|"
        for name in self.medians:
            yield f"| {name} | {self.figure(name)} |"

    def figure(self, name: str) -> str:
        return digits(self.medians[name] * SCALES[self.measurement.unit])

    def verdict(self, must: Must) -> tuple[str, str, str]:
        """What was found, its limit, and whether it holds."""
        figure = must.figure(self.medians)
        limit = f"at least {must.least:g}" if must.most == inf else f"at most {must.most:g}"
        holds = "holds" if must.least <= figure <= must.most else "**does not hold**"
        return must.said.format(digits(figure)), limit, holds


def digits(figure: float) -> str:
    """Three of them."""
    return f"{figure:.3g}" if figure < 100 else f"{figure:,.0f}"


def processor() -> str:
    """What it was measured on."""
    described = Path("/proc/cpuinfo")
    models: list[str] = re.findall(r"model name\s*: (.+)", described.read_text()) if described.exists() else []
    return (*models, platform.machine())[0]


def machine() -> str:
    """The same, and with which versions."""
    packages = sorted(f"{package.name} {package.version}" for package in distributions() if package.name in PACKAGES)
    system = f"{os.cpu_count()} cores, {platform.system()}, Python {platform.python_version()}"
    return f"{processor()}, {system}, {', '.join(packages)}"


def write_report(found: Sequence[Found], rounds: int, left_out: Sequence[str]) -> None:
    """The page and its chart."""
    compared = [one for one in found if one.measurement.ours]
    CHART.write_bytes(chart(compared))
    musts = [
        f"| {' | '.join((one.measurement.title, *one.verdict(must)))} |"
        for one in found
        for must in one.measurement.musts
    ]
    lines = [
        "# How fast it is",
        "",
        f"Written by `python3 dev.py benchmark`: CPU time, medians of {rounds} rounds by turns, equal answers checked.",
        "The answers of the page are as people wait for them, which other programs",
        f"lengthen: the machine's load was {os.getloadavg()[0]:.1f} when this ended.",
        "",
        f"Measured on {machine()}.",
        *(f"Left out: {reason}." for reason in left_out),
        "",
        f"![What took how long, ours in blue](../images/{CHART.name})",
        "",
        "## What must hold",
        "",
        "| | found | limit | |",
        "|---|---|---|---|",
        *musts,
        "",
        "## All measurements",
        "",
        *(line for one in found for line in (*one.table(), "")),
    ]
    PAGE.write_text("\n".join(lines))


def chart(found: Sequence[Found]) -> bytes:
    """A group of bars for each measurement, in two columns."""
    heights = [LINE * (len(one.medians) + 2) for one in found]
    height, half = min((max(sum(heights[:number]), sum(heights[number:])), number) for number in range(len(found) + 1))
    canvas = Canvas(2 * WIDTH, 80 + height, "What takes how long: shorter is better, ours in blue")
    for number, column in enumerate((found[:half], found[half:])):
        y = 90
        for one in column:
            bars(canvas, 24 + number * WIDTH, y, one)
            y += LINE * (len(one.medians) + 2)
    return canvas.drawn()


def bars(canvas: Canvas, x: float, y: float, found: Found) -> None:
    canvas.words(x, y, found.measurement.title.replace("`", ""), 15, INK, bold=True)
    longest = max(found.medians.values())
    for name, took in found.medians.items():
        y += LINE
        ours = name in found.measurement.ours
        canvas.words(x + 260, y, name, 13, INK if ours else GREY, bold=ours, anchor="end")
        width = 310 * took / longest
        canvas.box(x + 270, y - 13, max(width, 1), 16, INK if ours else "#c3ccd4")
        canvas.words(x + 276 + width, y, f"{found.figure(name)} {found.measurement.unit}", 13, INK if ours else GREY)
