"""The wait for the first answer from a large blacklist."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from random import Random
from typing import Any, Final

from benchmarks.measuring import Measurement, time_alone
from pbj_rules import Office

SIZES: Final = (1000, 10_000, 100_000)
SYLLABLES: Final = [consonant + vowel for consonant in "bcdgjklmnprstw" for vowel in "aiueo"]


def blacklist() -> Iterator[Measurement]:
    random = Random(0)
    firms = [draw_firm(random) for _ in range(max(SIZES))]
    entries = [mask_entry(firm) for firm in firms]
    unlisted = draw_firm(random)
    open_and_ask(entries[:1], unlisted)  # loads the rules
    turns = {}
    for size in SIZES:
        turns[f"{size:,} entries"] = partial(time_alone, partial(open_and_ask, entries[:size], unlisted))
    yield Measurement(
        "Opening a blacklist and asking once",
        turns,
        unit="ms",
        rounds=3,
        note="`Office.open(blacklist=…)` and its first `decide`, which validate and index the list. "
        "Each process pays this once. Every NPWP is masked, as in the national list.",
    )


def open_and_ask(entries: Sequence[Mapping[str, Any]], firm: Mapping[str, str]) -> None:
    office = Office.open(blacklist=entries)
    decision = office.decide("daftar-hitam", {"tanggal": "2026-06-01", "penyedia": [firm]})
    assert decision.nilai == "tidak-masuk", f"{firm['nama']} is taken for a listed firm"


def draw_firm(random: Random) -> dict[str, str]:
    name = " ".join("".join(random.choices(SYLLABLES, k=3)) for _ in range(2))
    return {"nama": f"CV {name}", "npwp": f"{random.randrange(10**12):012}000"}


def mask_entry(firm: dict[str, str]) -> dict[str, Any]:
    """The firm as the national list shows it."""
    npwp = f"**.***.{firm['npwp'][5:8]}.*-*{firm['npwp'][10:12]}.***"
    return {"nama": firm["nama"].upper(), "npwp": npwp, "mulai": date(2026, 1, 1), "selesai": date(2026, 12, 31)}
