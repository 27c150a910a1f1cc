"""The words that checks rest on: that the texts of the laws, or the rows, hold them, and whether they are in force."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from functools import lru_cache
from pathlib import Path

from pbj_rules.engine.regulation.checks import Source
from pbj_rules.engine.regulation.citations import Passage
from pbj_rules.engine.regulation.files import TEXT_NAME
from pbj_rules.engine.regulation.laws import Law, read_law
from pbj_rules.engine.regulation.layers import read_layer
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.runtime.cache import pin
from pbj_rules.runtime.resources import LAYER_NAME, list_files, rules_directory

__all__ = ["ground_problems", "read_national_laws", "source_of"]


def source_of(passage: Passage, regulation: Regulation, home: Path | None = None) -> Source | None:
    """Where words of a row or of a law stand; None where nothing has them there. ``home``: other law texts."""
    if passage.tempat.partition("/")[2]:
        row = regulation.find_row(passage.tempat)
        cells = "" if row is None else " ".join(f"{row.kegiatan} {row.waktu} {row.keterangan}".split())
        title = f"{regulation.judul}, baris {passage.tempat}"
        return Source(title, passage.kutipan) if passage.kutipan in cells else None
    having = [(day, law) for day, law in read_national_laws(home or rules_directory()) if law.has(passage.tempat)]
    alike = [(day, law) for day, law in having if law.pedoman is having[0][1].pedoman]
    held = [law.holds(passage.tempat, passage.kutipan) for _, law in alike]
    if True not in held:
        return None
    first = held.index(True)
    day, law = alike[first]
    # An amendment that reprints an article with other capitals does not repeal it.
    ends = (since for since, one in alike[first:] if not one.holds(passage.tempat, passage.kutipan, ignore_case=True))
    end = next(ends, None)
    return Source(f"{passage.tempat} {law.sebutan}", passage.kutipan, day, end)


@lru_cache(4)
def read_national_laws(home: Path) -> tuple[tuple[date, Law], ...]:
    """The texts of national law, the oldest first, each with its first day."""
    with pin(shipped_regulations().key):  # the result outlives edits, so it must be that of this key
        layers = [read_layer(file.parent) for file in list_files(home, f"*/{LAYER_NAME}")]
        return tuple(
            (layer.berlaku.sejak, read_law(home / layer.id / TEXT_NAME, layer.id, layer.sebutan, layer.pedoman))
            for layer in sorted(layers, key=lambda one: one.berlaku.sejak)
        )


def ground_problems(regulation: Regulation) -> Iterator[Problem]:
    """Every quotation of a check that does not stand where it says."""
    for ground in regulation.dasar_pemeriksaan.values():
        for passage in ground.menurut:
            row = regulation.find_row(passage.tempat)
            is_amended = row is not None and any(row.id in act.baris for act in regulation.list_acts())
            if source_of(passage, regulation) is None and not is_amended:
                yield Problem(
                    f"kutipan ini tidak ada di {passage.tempat}: “{passage.kutipan:.120}”",
                    ground.file,
                    ground.line,
                    f"dasar_pemeriksaan {ground.id}",
                    "kata-kata hukum itu atau baris itu, persis",
                    "salin dari naskah.txt hukumnya",
                )
