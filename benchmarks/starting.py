"""Start-up of the command line, compared with importing its libraries."""

from __future__ import annotations

from collections.abc import Iterator
from tempfile import TemporaryDirectory
from typing import Final

from benchmarks.measuring import PBJ, ROOT, Measurement, costs, python

IMPORTS: Final = "import attrs, yaml, jinja2"
CASE: Final = ROOT / "samples" / "analisa-pelaku-usaha" / "dua-pelaku-usaha-memenuhi.yaml"


def start() -> Iterator[Measurement]:
    run, cold = "pbj run FILE --json", "the same without the rule cache"
    with TemporaryDirectory() as cache:
        turns = {
            "python -c pass": python("pass"),
            "pbj version": python(PBJ, "version"),
            "imports": python(IMPORTS),
            run: python(PBJ, "run", CASE, "--json", PBJ_CACHE=cache),
        }
        for turn in turns.values():
            turn()  # writes the bytecode and the rule cache
        yield Measurement(
            "Start-up",
            {**turns, cold: python(PBJ, "run", CASE, "--json", PBJ_CACHE="")},
            [costs("pbj version", "imports", most=1)],
            unit="ms",
            note=f"Whole processes, with bytecode caches as after `pip install`. The floor, imports, is `{IMPORTS}`.",
        )
