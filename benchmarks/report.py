"""The benchmark page and its chart."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from benchmarks.measuring import ROOT
from benchmarks.results import Result, Results, format_figure
from pbj_rules.documents.charts.canvas import GREY, INK, Canvas

PAGE: Final = ROOT / "docs" / "development" / "benchmarks.md"
CHART: Final = ROOT / "docs" / "images" / "benchmarks.svg"
SCALES: Final = {"µs": 1e6, "ms": 1e3, "kB": 1e-3, "MB": 1e-6, "count": 1}
WIDTH: Final = 700  # of a column of the chart
LINE: Final = 24
HEAD: Final = """# Benchmarks

pbj-rules is compared with peers, and with floors: the least that a job can cost.
`python3 dev.py benchmark` generates this page; `python3 dev.py benchmark PART` updates one part.

Times are CPU times unless stated. The candidates take turns in each round, and their answers must be equal.
A time is the median of the rounds; a ratio is the median of the ratios within each round.
A busy machine can double the times but changes the ratios little. Measured on {machines}.

![Times of pbj-rules and its peers](../images/benchmarks.svg)

## Targets

| Benchmark | Measured | Target | Result |
|---|---|---|---|"""


def write_report(results: Results) -> None:
    every = [one for part in results.values() for one in part]
    CHART.write_bytes(chart([one for one in every if one.ours]))
    lines = [HEAD.format(machines="; ".join(dict.fromkeys(one.machine for one in every)))]
    lines += [f"| {' | '.join((one.title, *target))} |" for one in every for target in one.targets]
    for name, part in results.items():
        lines += ["", f"## Part `{name}`"]
        for one in part:
            lines += ["", format_table(one), "", f"{one.note} Rounds: {one.rounds}; system load: {one.load}.".strip()]
    PAGE.write_text("\n".join(lines) + "\n", encoding="utf-8")


def format_result(one: Result) -> str:
    targets = [f"- {figure}; {limit}: {verdict}" for figure, limit, verdict in one.targets]
    return "\n".join([format_table(one), "", *targets, ""])


def format_table(one: Result) -> str:
    rows = [f"| {name} | {format_median(one, name)} |" for name in one.medians]
    return "\n".join([f"| {one.title} | {one.unit} |", "|---|--:|", *rows])


def format_median(one: Result, name: str) -> str:
    return format_figure(one.medians[name] * SCALES[one.unit])


def chart(found: Sequence[Result]) -> bytes:
    """A group of bars for each measurement, in two columns."""
    heights = [LINE * (len(one.medians) + 2) for one in found]
    height, half = min((max(sum(heights[:number]), sum(heights[number:])), number) for number in range(len(found) + 1))
    canvas = Canvas(2 * WIDTH, 80 + height, "CPU time: shorter is better, pbj-rules in blue")
    for number, column in enumerate((found[:half], found[half:])):
        y = 90
        for one in column:
            bars(canvas, 24 + number * WIDTH, y, one)
            y += LINE * (len(one.medians) + 2)
    return canvas.drawn()


def bars(canvas: Canvas, x: float, y: float, found: Result) -> None:
    canvas.words(x, y, found.title.replace("`", ""), 15, INK, bold=True)
    longest = max(found.medians.values())
    for name, took in found.medians.items():
        y += LINE
        ours = name in found.ours
        canvas.words(x + 260, y, name, 13, INK if ours else GREY, bold=ours, anchor="end")
        width = 310 * took / longest
        canvas.box(x + 270, y - 13, max(width, 1), 16, INK if ours else "#c3ccd4")
        canvas.words(x + 276 + width, y, f"{format_median(found, name)} {found.unit}", 13, INK if ours else GREY)
