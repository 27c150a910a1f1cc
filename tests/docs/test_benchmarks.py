"""The benchmark page says what was measured."""

import re
import shutil

import pytest
from attrs import evolve

from benchmarks import report, results
from benchmarks.decisions import list_targets
from benchmarks.measuring import costs, faster, limit_figure
from benchmarks.readme import read_example, read_expected_output
from benchmarks.release import IN_RELEASE, compare_with_release
from benchmarks.results import AFTER_RELEASE, Result, check_target, describe_version, load_results
from pbj_rules.version import VERSION

PAGES = ("PAGE", "DETAILS", "README")


def make_result(title, medians, musts=(), **changes):
    """Return the result of one round with these times, as a measurement on some machine would."""
    targets = [check_target(must, [must.figure(medians)]) for must in musts]
    result = Result(title, "", "ms", [], medians, targets, 1, 0.5, "Some CPU, 2 cores, Python 3.11.7")
    return evolve(result, **changes)


def make_wait(name, now, before):
    return make_result(f"The {name}", {name: now, name + IN_RELEASE: before}, [compare_with_release(name, 1.1)])


@pytest.fixture
def write_pages(tmp_path, monkeypatch):
    """A function that writes the report into copies, and returns the summary, the details and the README."""
    for name in (*PAGES, "CHART"):
        copy = tmp_path / name
        shutil.copy(getattr(report, name), copy)
        monkeypatch.setattr(report, name, copy)

    def write(measured):
        report.write_report(measured)
        return read_pages()

    return write


def read_pages():
    return [getattr(report, name).read_text("utf-8") for name in PAGES]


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
    target = check_target(must, [figure])
    assert (target.figure.split()[1], target.verdict) == (printed, verdict)


@pytest.mark.parametrize(
    ("ratios", "verdict"),
    [
        ([0.97, 0.99, 1.05, 1.06, 1.08], "met"),
        ([1.001, 1.002, 1.004], "met"),
        ([0.97, 1.02, 1.05, 1.06, 1.08], "met, but **slower**"),
        ([0.9, 0.95, 1.2, 1.3, 1.4], "**missed**"),
    ],
)
def test_a_slowdown_within_the_noise_is_none(ratios, verdict):
    assert check_target(compare_with_release("save"), ratios).verdict == verdict


def test_page_leads_with_waits_and_peers():
    headings = re.findall(r"^## (.+)", report.PAGE.read_text(encoding="utf-8"), re.MULTILINE)
    assert headings[:2] == ["Beside peers", "Missed targets and slowdowns"]


def test_page_opens_with_at_most_twelve_figures():
    opening = report.PAGE.read_text(encoding="utf-8").partition("\n## ")[0]
    assert opening.count("\n| ") - 1 == len(report.HEADLINES) <= 12


def test_pages_and_readme_match_the_stored_results(write_pages):
    published = read_pages()
    assert write_pages(load_results()) == published, "run `python -m benchmarks.report`"


def test_summary_states_every_miss_and_slowdown(write_pages):
    waits = [make_wait("save", 0.063, 0.06), make_wait("items", 0.6, 0.4), make_wait("tender", 0.09, 0.1)]
    response = make_result("Response", {"slowest": 0.351}, [limit_figure("slowest", 150, "ms")])
    summary, _, _ = write_pages({"waits": waits, "page": [response]})
    section = summary.split("## Missed targets and slowdowns\n\n")[1].split("\n\n")[0]
    assert section.splitlines()[2:] == [
        f"| The save | 1.05 times its time{IN_RELEASE} | at most 1.1 | met, but **slower** |",
        f"| The items | 1.5 times its time{IN_RELEASE} | at most 1.1 | **missed**, and **slower** |",
        "| Response | slowest: 351 ms | at most 150 | **missed** |",
    ]


def test_each_figure_stands_once(write_pages):
    measured = {
        "waits": [make_wait("save", 0.777, 0.666), make_wait("tender", 0.111, 0.222)],
        "page": [make_result("Response", {"slowest": 0.351, "median": 0.123}, [limit_figure("slowest", 150, "ms")])],
        "papers": [make_result("Papers", {"ours": 0.234, "theirs": 0.345}, ours=["ours"])],
        "load": [make_result(report.CAPACITY[1], {"some clerks": 0.456})],
    }
    summary, details, _ = write_pages(measured)
    for figure in ("777", "666", "1.17", "111", "222", "0.5 times", "351", "123", "234", "345", "456"):
        assert (summary + details).count(figure) == 1, figure


def test_hardware_is_named_once(write_pages):
    other_python = make_result("B", {"b": 1}, machine="Some CPU, 2 cores, Python 3.11.2")
    summary, details, _ = write_pages({"part": [make_result("A", {"a": 1}), other_python]})
    assert (summary + details).count("Some CPU") == 1
    assert "Some CPU, 2 cores, Python 3.11.2 and 3.11.7." in summary


def test_further_hardware_names_its_parts(write_pages):
    elsewhere = make_result("B", {"b": 1}, machine="Other CPU, 4 cores, Python 3.11.7")
    summary, _, _ = write_pages({"calls": [make_result("A", {"a": 1})], "fee": [elsewhere]})
    assert "Some CPU, 2 cores, Python 3.11.7; for `fee`, on Other CPU, 4 cores, Python 3.11.7." in summary


def test_each_decision_has_its_own_verdict_beside_the_release():
    medians = {"quorum": 1, "quorum" + IN_RELEASE: 10, "blacklist": 12, "blacklist" + IN_RELEASE: 10}
    result = make_result("Decide", medians, list_targets(["quorum", "blacklist"]))
    assert [(target.figure, target.verdict) for target in result.targets] == [
        (f"quorum: 0.1 times its time{IN_RELEASE}", "met"),
        (f"blacklist: 1.2 times its time{IN_RELEASE}", "**missed**, and **slower**"),
    ]


def test_results_of_another_release_are_left_out(tmp_path, monkeypatch):
    current = make_wait("save", 0.05, 0.06)
    earlier = evolve(current, release="0.4.0")
    monkeypatch.setattr(results, "FILE", tmp_path / "results.json")
    results.save_results({"waits": [current], "load": [earlier]})
    assert load_results() == {"waits": [current]}


@pytest.mark.parametrize(
    ("changelog", "version"),
    [
        (f"## {VERSION}\n", VERSION),
        (f"## Unreleased\n\n## {VERSION}\n", AFTER_RELEASE),
        ("## Unreleased\n\n## 0.4.0\n", VERSION),  # the new version is set, and its section not yet named
    ],
)
def test_changes_after_a_release_do_not_count_as_that_release(changelog, version):
    assert describe_version(changelog) == version


def test_figures_of_unreleased_changes_are_marked(write_pages):
    released = {"waits": [make_wait("save", 0.05, 0.06)]}
    summary, _, _ = write_pages(released)
    assert "†" not in summary

    later = make_result("Loop", {"check after a rule edit": 0.789}, release=AFTER_RELEASE)
    summary, details, _ = write_pages({"authoring": [later], **released})
    assert f"What pbj-rules {VERSION} costs" in summary
    assert f"† marks the figures of {AFTER_RELEASE}." in summary
    assert re.findall(r"† \| (.+) \|", summary) == ["789 ms"]
    assert details.count(AFTER_RELEASE) == 1


def test_readme_gets_the_figures_of_its_example(write_pages):
    before = read_pages()[-1]
    measured = {
        "calls": [make_result("Calls", {"example": 0.0123})],
        "example": [make_result("Process", {"warm cache": 0.876, "empty cache": 3.21})],
        "waits": [make_wait("tender", 0.134, 0.14)],
    }
    _, _, readme = write_pages(measured)
    section = report.SPEED_SECTION.search(readme)[0]
    assert re.findall(r"[\d.,]+ (?:ms|seconds)", section) == ["12.3 ms", "134 ms", "876 ms", "3.2 seconds"]
    assert report.SPEED_SECTION.sub("", readme) == report.SPEED_SECTION.sub("", before)


def test_the_benchmark_finds_the_example_in_the_readme():
    assert "office.prepare(" in read_example()
    assert read_expected_output()
