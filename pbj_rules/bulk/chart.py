"""The summary of many packages as a picture that says in ten seconds how they stand."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from pbj_rules.bulk.report import Finding, Report, share
from pbj_rules.documents.charts.canvas import GREY, INK, Canvas, short
from pbj_rules.documents.charts.metrics import wrapped
from pbj_rules.values.formatting import angka

__all__ = ["report_chart"]

_WIDTH: Final = 1400
_LEFT: Final = 24
_COLUMN: Final = 660
_RIGHT: Final = _COLUMN + 32  # from one column to the other
_TOP: Final = 96  # of the bar
_FOUND: Final = 206  # where findings begin
_TITLE: Final = 64  # of a finding
_LINE: Final = 17
_SPACE: Final = 6
_ROW: Final = 24  # of a decision
_MOST_FOUND: Final = 8
_MOST_DECISIONS: Final = 24
_MM: Final = 25.4 / 96  # of a pixel
_PALE: Final = "#dfe5ea"
_OUTCOMES: Final = (INK, "#5b9bd5", "#a9c8e6", _PALE)
_FAILED: Final = "#b3261e"
_ENDS: Final = {"selesai": INK, "menunggu jawaban": "#5b9bd5", "dikembalikan": "#c8720a", "tidak terbaca": GREY}


def report_chart(report: Report, source: str, origin: str = "") -> bytes:
    """The picture as an SVG document. ``source``: where the packages come from; ``origin``: see `name_origin`."""
    frequent = sorted(report.keputusan, key=lambda one: -one.jumlah)[:_MOST_DECISIONS]
    decisions = [one for one in report.keputusan if one in frequent]
    half = -(-len(decisions) // 2)
    bottoms = [_FOUND, _FOUND]
    places = []
    for finding in report.temuan:
        column = bottoms.index(min(bottoms))
        places.append((_LEFT + column * _RIGHT, bottoms[column]))
        bottoms[column] += _TITLE + sum(_LINE * len(lines) + _SPACE for _, lines in _laid(finding))
    below = max(bottoms)
    page = Canvas(_WIDTH, below + (48 + _ROW * half if decisions else 0), f"{angka(report.jumlah)} paket")
    page.words(_LEFT, 64, f"dari {source}", 14, GREY)
    _ends(page, report)
    for finding, (x, y) in zip(report.temuan, places, strict=True):
        _finding(page, x, y, finding, report.jumlah)
    if decisions:
        page.words(_LEFT, below + 8, "Keputusan", 16, INK, bold=True)
    for at, decision in enumerate(decisions):
        _decision(page, _LEFT + at // half * _RIGHT, below + 24 + at % half * _ROW, decision)
    page.add("metadata", text=origin)
    return page.drawn()


def _ends(page: Canvas, report: Report) -> None:
    """How they ended, as one bar, with the words in the same order beneath it."""
    x, said = float(_LEFT), float(_LEFT)
    for words, number in report.akhir:
        colour = _ENDS.get(words, _FAILED)
        width = (_WIDTH - 2 * _LEFT) * number / report.jumlah
        page.box(x, _TOP, max(width - 2, 1), 30, colour)
        x += width
        page.box(said, _TOP + 43, 12, 12, colour)
        page.words(said + 18, _TOP + 54, f"{words} {angka(number)}", 15, INK, bold=True)
        page.words(said + 18, _TOP + 72, share(number, report.jumlah), 13, GREY)
        said += 44 + 9.5 * len(f"{words} {angka(number)}")


def _laid(finding: Finding) -> list[tuple[int, Sequence[str]]]:
    """What was found most often, broken into lines."""
    width = (_COLUMN - 70) * _MM
    return [(number, wrapped(words, width, 10)) for words, number in finding.baris[:_MOST_FOUND]]


def _finding(page: Canvas, x: float, y: float, finding: Finding, of: int) -> None:
    colour = _ENDS.get(finding.judul.lower(), _FAILED) if finding.jumlah else GREY
    page.words(x, y + 8, finding.judul, 16, INK, bold=True)
    page.words(x, y + 28, f"{angka(finding.jumlah)} paket, {share(finding.jumlah, of)}", 14, colour, bold=True)
    y += 50
    for number, lines in _laid(finding):
        page.words(x + 50, y, angka(number), 13, colour, bold=True, anchor="end")
        for line in lines:
            page.words(x + 62, y, line, 13, INK)
            y += _LINE
        y += _SPACE


def _decision(page: Canvas, x: float, y: float, decision: Finding) -> None:
    """What was decided how often."""
    page.words(x, y + 12, short(decision.judul, 44), 12, INK)
    left = x + 280
    total = sum(number for _, number in decision.baris)
    for at, (_, number) in enumerate(decision.baris):
        width = 120 * number / total
        page.box(left, y + 2, max(width - 1, 1), 12, _OUTCOMES[min(at, len(_OUTCOMES) - 1)])
        left += width
    said = " · ".join(f"{words} {angka(number)}" for words, number in decision.baris)
    page.words(x + 410, y + 12, short(said, 42), 12, GREY)
