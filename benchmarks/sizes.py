"""What ten times the items, bidders or payments cost to check, draft and issue."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.measuring import Measurement, Turn, costs, time_alone
from benchmarks.packages import CaseFile, make_bidders, make_items, make_payments
from benchmarks.saving import WHO
from pbj_rules import Desk, Office
from pbj_rules.cli.init import write_office

SIZES: Final = {"items": (make_items, 100, 1000), "bidders": (make_bidders, 5, 50), "payments": (make_payments, 6, 60)}


def sizes() -> Iterator[Measurement]:
    office = Office.open()
    jobs: dict[str, Callable[[CaseFile], float]] = {
        "check": lambda case: time_alone(lambda: office.prepare(case).result),
        "draft": lambda case: time_alone(lambda: office.prepare(case).render()),
        "issue": _time_issue,
    }
    numbers = count(1)

    def run(job: str, make: Callable[[int, int], CaseFile], size: int) -> float:
        return jobs[job](make(size, next(numbers)))

    for subject, (make, small, large) in SIZES.items():
        turns: dict[str, Turn] = {}
        targets = []
        for job, time_job in jobs.items():
            time_job(make(small, 0))  # loads the rules and templates
            for size in (small, large):
                turns[f"{job}, {size:,}"] = partial(run, job, make, size)
            targets.append(costs(f"{job}, {large:,}", f"{job}, {small:,}", most=12))
        yield Measurement(
            f"From {small:,} to {large:,} {subject}",
            turns,
            targets,
            unit="ms",
            rounds=3,
            note="Each call has another case. Drafting and issuing cover all its papers; "
            "issuing is `paper_sets.issue` of a stored package, up to 100 papers a call, on SQLite.",
        )


def _time_issue(case: CaseFile) -> float:
    """Use a new office, because the samples type some letter numbers, which a register takes only once."""
    with TemporaryDirectory() as home:
        folder = Path(home, "kantor")
        write_office(folder)
        desk = Desk.open(folder)
        package = desk.begin(case, WHO)
        papers = [paper.id for paper in package.papers]
        papers.sort(key=lambda name: name.startswith("ba-pembayaran"))  # they cite the inspections
        batches = [papers[start : start + 100] for start in range(0, len(papers), 100)]  # the most that one call takes
        return sum(time_alone(partial(desk.paper_sets.issue, package.id, WHO, batch)) for batch in batches)
