"""Finds rules and checks that rest on an amended article whose newer text is not transcribed.

Only ``pbj check`` asks: a rule folder that a package is pinned to must keep loading.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from pbj_rules.engine.regulation.citations import Passage
from pbj_rules.engine.regulation.grounds import read_national_laws
from pbj_rules.engine.regulation.laws import Law
from pbj_rules.engine.regulation.layers import read_layers
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.runtime.resources import rules_directory

__all__ = ["find_missing_ground_texts", "find_missing_texts"]


def find_missing_texts(regulation: Regulation, directory: Path) -> Iterator[Problem]:
    """Check the regulation loaded from ``directory``. Branches, deadlines and parameters cite through their point."""
    layers = read_layers(directory)
    positions = {law.id: number for number, law in enumerate(layers.laws)}
    for name, point in layers.standing.items():
        for article in point.override.menurut:
            laws = layers.laws[positions[article.regulasi] :]
            yield from _check_passage(article, laws, point.place.file, point.place.line, f"pengecualian {name}")
    yield from find_missing_ground_texts(regulation, layers.laws)


def find_missing_ground_texts(regulation: Regulation, own_laws: Iterable[Law] = ()) -> Iterator[Problem]:
    """Check only the grounds of the checks. ``own_laws``: those of its layers, unless they are the shipped ones."""
    # Checks apply by the date of the case, whichever layer it chose.
    dated = {law.id: law for _, law in read_national_laws(rules_directory())} | {law.id: law for law in own_laws}
    for name, ground in regulation.dasar_pemeriksaan.items():
        for passage in ground.menurut:
            yield from _check_passage(passage, [*dated.values()], ground.file, ground.line, f"dasar_pemeriksaan {name}")


def _check_passage(
    passage: Passage, laws: Sequence[Law], file: str | None, line: int | None, path: str
) -> Iterator[Problem]:
    """Follow a quotation from the first law that has it until one replaces it."""
    for place in passage.tempat.split(" dan "):
        first = next((number for number, law in enumerate(laws) if law.holds(place, passage.kutipan)), len(laws))
        for law in laws[first + 1 :]:
            if law.pedoman != laws[first].pedoman or law.holds(place, passage.kutipan, ignore_case=True):
                continue
            if law.lacks_amended_text(place):
                message = f"{law.sebutan} mengubah pasal yang memuat {place}, tetapi bunyi barunya belum dimuat"
                remedy = f"salin bunyi barunya ke {law.file}, lalu cocokkan aturan ini dengannya"
                yield Problem(message, file, line, path, f"bunyi {place} menurut {law.sebutan}", remedy)
            elif law.has(place):
                break
