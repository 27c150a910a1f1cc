"""The blanks that a host's letter prints or compares. It has no checks, so nothing else would tell of them."""

from __future__ import annotations

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Final

from attrs import Factory, define

from pbj_rules.documents.fields.blanks import Missing, PlacedBlank

__all__ = ["MetBlanks", "collect_blanks", "note_compared", "note_printed"]


@define
class MetBlanks:
    """The paths of the blanks, in order, and those among them that a comparison has read."""

    paths: list[str] = Factory(list)
    compared: list[str] = Factory(list)


_MET: Final[ContextVar[MetBlanks | None]] = ContextVar("met", default=None)


@contextmanager
def collect_blanks() -> Iterator[MetBlanks]:
    """Collect the blanks of one letter, and warn of the compared ones at its end. Its parts share one collection."""
    if (met := _MET.get()) is not None:
        yield met
        return
    met = MetBlanks()
    token = _MET.set(met)
    try:
        yield met
    finally:
        _MET.reset(token)
    if met.compared:
        text = "Peringatan: surat membandingkan nilai yang kosong, jadi kalimat yang dipilihnya belum tentu benar: %s"
        logging.getLogger("pbj_rules").warning(text, ", ".join(f"`{path}`" for path in met.compared))


def note_printed(value: Any) -> Any:
    """Return a value that is printed or joined to a text, and note it if it is a blank of the case."""
    met = _MET.get()
    if met is not None and isinstance(value, PlacedBlank) and value.place not in met.paths:
        met.paths.append(value.place)
    return value


def note_compared(value: Any, written: str = "") -> Any:
    """Return a value that is compared, and note it if it is a blank. ``written``: how the template names it."""
    met = _MET.get()
    for member in value if isinstance(value, list | tuple) else ():
        note_compared(member, written)
    if met is not None and isinstance(value, Missing):
        path = value.place if isinstance(value, PlacedBlank) else written or str(value)
        for paths in (met.paths, met.compared):
            if path not in paths:
                paths.append(path)
    return value
