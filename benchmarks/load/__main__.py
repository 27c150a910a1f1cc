"""Run the load trial, and update the benchmark page. Needs Linux, wrk, PostgreSQL and LibreOffice."""

from __future__ import annotations

import argparse

from benchmarks.load import ROUNDS, SECONDS, load
from benchmarks.report import format_result, write_report
from benchmarks.results import load_results, measure, save_results


def main() -> int:
    """Return 1 if a target is missed."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.load", description=__doc__)
    parser.add_argument("--detik", type=int, default=SECONDS, help="seconds of each run (default: %(default)s)")
    parser.add_argument("--no-write", action="store_true", help="print the results and change no file")
    options = parser.parse_args()
    measured = [measure(one, ROUNDS) for one in load(options.detik)]
    print(*map(format_result, measured), sep="\n")
    if not options.no_write:
        results = load_results() | {"load": measured}
        for write in (save_results, write_report):
            write(results)
    return int(any(verdict != "met" for one in measured for _, _, verdict in one.targets))


if __name__ == "__main__":
    raise SystemExit(main())
