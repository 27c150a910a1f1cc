"""The README's example, a decision and a tender, in a warm process."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import chdir, redirect_stdout
from functools import partial
from io import StringIO
from itertools import count, islice
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.measuring import Measurement, here
from benchmarks.packages import CaseFile, make_decision, make_tender
from benchmarks.readme import CASE_NAME, OPENING, read_example, read_expected_output
from pbj_rules import Office

REPEATS: Final = 4  # so that a turn bears its share of garbage collection


def calls() -> Iterator[Measurement]:
    office = Office.open()
    decisions = map(make_decision, count())
    tenders = map(make_tender, count())
    turns = {
        "example": partial(time_example, office, count()),
        "decision": partial(_time_next, decisions, lambda case: office.prepare(case).result),
        "checked tender": partial(_time_next, tenders, lambda case: office.prepare(case).result),
    }
    for turn in turns.values():
        turn()  # loads the rules and templates
    yield Measurement(
        "Calls in a warm process",
        turns,
        unit="ms",
        note="The example is the README's, with its office already open, and with another case name each time, so "
        "that no result is reused. The others are `Office.prepare(mapping).result` for a prequalification and for "
        "`tender-yang-diketik.yaml`, each time with another name, date and amounts.",
    )


def time_example(office: Office, numbers: Iterator[int]) -> float:
    """Return the mean time of the README's example on an office that is already open."""
    example = read_example().replace(OPENING, "")
    total = 0.0
    with TemporaryDirectory() as folder, chdir(folder):
        for number in islice(numbers, REPEATS):
            renamed = example.replace(CASE_NAME, f'"kasus": "contoh-{number}"')
            code = compile(renamed, "README.md", "exec")
            run = partial(exec, code, {"office": office})
            with redirect_stdout(StringIO()) as printed:
                total += here(run)()
            assert printed.getvalue() == read_expected_output(), f"the example prints {printed.getvalue()!r}"
    return total / REPEATS


def _time_next(cases: Iterator[CaseFile], work: Callable[[CaseFile], object]) -> float:
    total = 0.0
    for case in islice(cases, REPEATS):
        total += here(partial(work, case))()
    return total / REPEATS
