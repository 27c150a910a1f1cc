"""The benchmark page says what was measured."""

import pytest

from benchmarks import report
from benchmarks.measuring import costs, faster
from benchmarks.results import check_target, load_results


@pytest.mark.parametrize(
    ("must", "figure", "printed", "verdict"),
    [
        (costs("a", "b", most=1.3), 1.3, "1.3", "met"),
        (costs("a", "b", most=1.3), 1.3024, "1.302", "**missed**"),
        (costs("a", "b", most=3), 3.0912, "3.09", "**missed**"),
        (costs("a", "b", most=1500), 1500.3, "1,500.3", "**missed**"),
        (faster("a", "b", least=3), 2.9996, "2.9996", "**missed**"),
    ],
)
def test_a_missed_figure_never_reads_as_its_limit(must, figure, printed, verdict):
    said, _, found = check_target(must, figure)
    assert (said.split()[1], found) == (printed, verdict)


def test_page_opens_with_at_most_twelve_figures():
    opening = report.PAGE.read_text(encoding="utf-8").partition("\n## ")[0]
    assert opening.count("\n| ") - 1 == len(report.HEADLINES) <= 12


def test_page_matches_the_stored_results(tmp_path, monkeypatch):
    published = report.PAGE.read_text("utf-8"), report.DETAILS.read_text("utf-8")
    monkeypatch.setattr(report, "DETAILS", tmp_path / "details.md")
    monkeypatch.setattr(report, "PAGE", tmp_path / "page.md")
    monkeypatch.setattr(report, "CHART", tmp_path / "chart.svg")
    report.write_report(load_results())
    assert (report.PAGE.read_text("utf-8"), report.DETAILS.read_text("utf-8")) == published
