"""A look-up in the blacklist must not slow down as the list grows."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from functools import partial
from random import Random
from typing import Any, Final

from benchmarks.measuring import Measurement, costs, here
from pbj_rules.engine.sanctions.blacklist import Blacklist

SYLLABLES: Final = [consonant + vowel for consonant in "bcdgjklmnprstw" for vowel in "aiueo"]


def blacklist() -> Iterator[Measurement]:
    random = Random(0)
    firms = [draw_firm(random) for _ in range(100_000)]
    asked = [*firms[:500], *(draw_firm(random) for _ in range(4500))]  # a tenth is in both lists
    turns = {}
    for size in (1000, 100_000):
        listed = Blacklist.of(map(mask_entry, firms[:size]))
        assert len(listed.about(asked)) >= 500  # this also builds the index, which is not measured
        turns[f"among {size:,}"] = here(partial(listed.about, asked), len(asked))
    yield Measurement(
        "A look-up in a masked blacklist",
        turns,
        [costs("among 100,000", "among 1,000", 2)],
        note="A mask shows five digits, so about one entry in 100,000 fits any firm, and their names are compared.",
    )
    turns = {}
    for size in (1000, 100_000):
        entries = [mask_entry(firm) for firm in firms[:size]]
        for entry in entries[: size // 100]:
            del entry["npwp"]
        listed = Blacklist.of(entries)
        assert len(listed.about(asked)) >= 500
        turns[f"among {size:,}"] = here(partial(listed.about, asked), len(asked))
    yield Measurement("A look-up where 1% has no NPWP", turns, [costs("among 100,000", "among 1,000", 2)])


def draw_firm(random: Random) -> dict[str, str]:
    name = " ".join("".join(random.choices(SYLLABLES, k=3)) for _ in range(2))
    return {"nama": f"CV {name}", "npwp": f"{random.randrange(10**12):012}000"}


def mask_entry(firm: dict[str, str]) -> dict[str, Any]:
    """The firm as the national list shows it."""
    npwp = f"**.***.{firm['npwp'][5:8]}.*-*{firm['npwp'][10:12]}.***"
    return {"nama": firm["nama"].upper(), "npwp": npwp, "mulai": date(2026, 1, 1), "selesai": date(2026, 12, 31)}
