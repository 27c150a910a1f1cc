"""Where a scenario's result first departs from the accepted one."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from itertools import zip_longest
from typing import Any, Final

from pbj_rules.result import Result

__all__ = ["describe_difference"]

_ROW: Final = re.compile(r"[a-z]+(?:-[a-z]+)*/[0-9]+[a-z]?")


def describe_difference(accepted: Result, found: Result | str) -> tuple[str, str]:
    """Return the row and the words of the difference that matters most. ``found`` may be an error message."""
    if isinstance(found, str):
        return next(iter(_ROW.findall(found)), ""), found
    return next(_list_differences(accepted, found), (accepted.jalur[-1], "hasilnya berbeda"))


def _list_differences(accepted: Result, found: Result) -> Iterator[tuple[str, str]]:
    for keys in (("id", "baris", "nilai", "lanjut"), ("hasil", "dasar", "anomali", "kutipan", "fakta", "parameter")):
        for one, other in zip(accepted.keputusan, found.keputusan, strict=False):
            yield from ((one.baris, f"keputusan {one.id}: {words}") for words in _compare_keys(one, other, keys))
    for row, expected, taken in zip_longest(accepted.jalur, accepted.jalur[1:], found.jalur[1:], fillvalue="akhir"):
        if expected != taken:
            yield row, f"lanjut ke {taken}, seharusnya {expected}"
    for paper in accepted.dokumen:
        if paper not in found.dokumen:
            made = any((other.id, other.baris) == (paper.id, paper.baris) for other in found.dokumen)
            yield paper.baris, f"dokumen {paper.id} {'berbeda dasarnya' if made else 'tidak dihasilkan'}"
    for paper in found.dokumen:
        if paper not in accepted.dokumen:
            yield paper.baris, f"dokumen {paper.id} dihasilkan, seharusnya tidak"
    yield from ((accepted.jalur[-1], words) for words in _compare_keys(accepted, found, ("status", "peringatan")))


def _compare_keys(accepted: object, found: object, keys: tuple[str, ...]) -> Iterator[str]:
    for key in keys:
        if getattr(accepted, key) != getattr(found, key):
            yield f"{key} {_format_value(getattr(found, key))}, seharusnya {_format_value(getattr(accepted, key))}"


def _format_value(value: Any) -> str:
    if isinstance(value, Mapping):
        return ", ".join(f"{name} = {item}" for name, item in value.items()) or "-"
    if isinstance(value, tuple):
        return ", ".join(map(str, value)) or "-"
    return f"{value!s:.80}"
