"""Run the benchmarks, and update benchmarks/README.md, the manual's summary and the README's figures.

Needs Linux. Part `load` also needs wrk, PostgreSQL and LibreOffice.
"""

from __future__ import annotations

import argparse
import gc
from collections.abc import Callable, Iterable, Iterator
from functools import partial

from benchmarks.authoring import authoring
from benchmarks.blacklist import blacklist
from benchmarks.bulk import batch
from benchmarks.calls import calls
from benchmarks.decisions import decisions
from benchmarks.evaluation import asking, evaluation, mapping, single_decision
from benchmarks.fee import fee
from benchmarks.first_call import example, first_call
from benchmarks.forms import forms
from benchmarks.growth import growth
from benchmarks.listing import listing
from benchmarks.load import SECONDS, load
from benchmarks.measuring import Measurement
from benchmarks.page import page
from benchmarks.papers import papers
from benchmarks.plan import plan
from benchmarks.recap import recap
from benchmarks.release import RELEASE
from benchmarks.report import format_result, write_report
from benchmarks.results import Result, describe_machine, load_results, measure, save_results
from benchmarks.rule_change import rule_change
from benchmarks.saving import saving
from benchmarks.sizes import sizes
from benchmarks.starting import start
from benchmarks.tables import tables
from benchmarks.waits import waits
from pbj_rules.version import VERSION


def main() -> None:
    every = (
        calls,
        example,
        first_call,
        waits,
        authoring,
        sizes,
        single_decision,
        evaluation,
        mapping,
        asking,
        decisions,
        fee,
        papers,
        start,
        page,
        saving,
        forms,
        listing,
        recap,
        rule_change,
        growth,
        blacklist,
        plan,
        tables,
    )
    parts: dict[str, Callable[[], Iterator[Measurement]]] = {part.__name__: part for part in every}
    parser = argparse.ArgumentParser(prog="dev.py benchmark", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"{', '.join(parts)}, batch or load (default: all)")
    parser.add_argument("--rounds", type=int, default=99, help="at most this many rounds")
    parser.add_argument("--cepat", action="store_const", const=3, dest="rounds", help="same as --rounds 3")
    parser.add_argument("--kasus", type=int, default=100_000, help="cases in the memory test of `pbj batch`")
    parser.add_argument("--detik", type=int, default=SECONDS, help="seconds of each run of part `load`")
    parser.add_argument("--no-write", action="store_true", help="print the results and change no file")
    options = parser.parse_args()
    parts["batch"] = partial(batch, options.kasus)
    parts["load"] = partial(load, options.detik)
    if unknown := set(options.parts).difference(parts):
        parser.error(f"unknown part: {', '.join(sorted(unknown))}")
    if VERSION == RELEASE and not options.no_write:
        parser.error(f"the figures would count as those of {RELEASE}: set the new version first, or use --no-write")
    print(describe_machine(), end="\n\n")
    for part in options.parts or parts:
        gc.collect()
        gc.freeze()  # or the collector would rescan what earlier parts left
        measured = []
        for measurement in parts[part]():
            measured.append(measure(measurement, options.rounds))
            print(format_result(measured[-1]), flush=True)
        if not options.no_write:
            store_part(part, measured, parts)  # at once, so that a later part's failure loses nothing


def store_part(part: str, measured: list[Result], order: Iterable[str]) -> None:
    """Replace the stored results of one part, and write the pages again."""
    results = load_results()
    results[part] = measured
    ordered = {name: results[name] for name in order if name in results}
    save_results(ordered)
    write_report(ordered)


if __name__ == "__main__":
    main()
