"""Run the benchmarks. A full run writes `docs/development/benchmarks.md`."""

from __future__ import annotations

import argparse
import gc
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Final

from benchmarks.blacklist import blacklist
from benchmarks.bulk import batch
from benchmarks.evaluation import asking, evaluation, mapping
from benchmarks.growth import growth
from benchmarks.measuring import ROUNDS, LeftOutError, Measurement
from benchmarks.page import page
from benchmarks.papers import papers
from benchmarks.report import Found, machine, write_report
from benchmarks.scale import write_scale
from benchmarks.starting import check, start

Part = Callable[[], Iterator[Measurement]]

PARTS: Final[Mapping[str, Part]] = {
    "evaluation": evaluation,
    "asking": asking,
    "mapping": mapping,
    "papers": papers,
    "growth": growth,
    "blacklist": blacklist,
    "start": start,
    "check": check,
    "page": page,
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="dev.py benchmark", description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"of {', '.join(PARTS)}, batch; without one: all")
    parser.add_argument("--cepat", action="store_true", help="three rounds instead of nine")
    parser.add_argument("--kasus", type=int, default=100_000, help="for `pbj batch`; a million takes an hour")
    options = parser.parse_args()
    parts: Mapping[str, Part] = {**PARTS, "batch": partial(batch, options.kasus)}
    print(machine(), end="\n\n")
    rounds = 3 if options.cepat else ROUNDS
    found, left_out = [], []
    for part in options.parts or parts:
        gc.collect()
        gc.freeze()  # else each part would look through all that those before it keep
        try:
            for measurement in parts[part]():
                found.append(Found(measurement, measurement.medians(rounds)))
                print(found[-1].text(), flush=True)
        except LeftOutError as reason:
            left_out.append(f"{part}: {reason}")
            print(f"Left out: {left_out[-1]}\n")
    if not options.parts:
        write_report(found, rounds, left_out)
        write_scale(found)


if __name__ == "__main__":
    main()
