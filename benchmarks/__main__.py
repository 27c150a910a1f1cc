"""Run the benchmarks and update benchmarks/README.md and the manual's summary. Needs Linux.

Part `load` has its own command: python -m benchmarks.load
"""

from __future__ import annotations

import argparse
import gc
from collections.abc import Callable, Iterator
from functools import partial

from benchmarks.blacklist import blacklist
from benchmarks.bulk import batch
from benchmarks.calls import calls, first_call
from benchmarks.evaluation import asking, evaluation, mapping
from benchmarks.forms import forms
from benchmarks.growth import growth
from benchmarks.listing import listing
from benchmarks.measuring import Measurement
from benchmarks.page import page
from benchmarks.papers import papers
from benchmarks.plan import plan
from benchmarks.recap import recap
from benchmarks.report import format_result, write_report
from benchmarks.results import Result, describe_machine, load_results, measure, save_results
from benchmarks.rule_change import rule_change
from benchmarks.saving import saving
from benchmarks.sizes import sizes
from benchmarks.starting import start
from benchmarks.waits import waits


def main() -> None:
    every = (
        calls,
        first_call,
        waits,
        sizes,
        evaluation,
        mapping,
        asking,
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
    )
    parts: dict[str, Callable[[], Iterator[Measurement]]] = {part.__name__: part for part in every}
    parser = argparse.ArgumentParser(prog="dev.py benchmark", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"{', '.join(parts)} or batch (default: all)")
    parser.add_argument("--rounds", type=int, default=99, help="at most this many rounds")
    parser.add_argument("--cepat", action="store_const", const=3, dest="rounds", help="same as --rounds 3")
    parser.add_argument("--kasus", type=int, default=100_000, help="cases in the memory test of `pbj batch`")
    parser.add_argument("--no-write", action="store_true", help="print the results and change no file")
    options = parser.parse_args()
    parts["batch"] = partial(batch, options.kasus)
    if unknown := set(options.parts).difference(parts):
        parser.error(f"unknown part: {', '.join(sorted(unknown))}")
    print(describe_machine(), end="\n\n")
    results: dict[str, list[Result]] = {}
    for part in options.parts or parts:
        gc.collect()
        gc.freeze()  # or the collector would rescan what earlier parts left
        results[part] = []
        for measurement in parts[part]():
            results[part].append(measure(measurement, options.rounds))
            print(format_result(results[part][-1]), flush=True)
    if not options.no_write:
        results = load_results() | results
        ordered = {part: results[part] for part in (*parts, "load") if part in results}
        save_results(ordered)
        write_report(ordered)


if __name__ == "__main__":
    main()
