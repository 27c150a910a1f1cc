"""What lines of results say together."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Final, TypeAlias

from pbj_rules.errors import SCHEMA
from pbj_rules.inputs.places import strip_indexes

__all__ = ["Counts", "counted", "counted_part", "parts_of"]

# Of how many cases a thing is true, by what it is: ("status", "selesai"), ("keputusan", "sanggah", "ada").
Counts: TypeAlias = "Counter[tuple[str, ...]]"
_PART: Final = 4_000_000  # bytes of a file that one worker reads


def parts_of(file: Path) -> Iterator[tuple[Path, int, int]]:
    """A file of lines in parts, each from a byte up to another."""
    size = file.stat().st_size
    return ((file, start, min(start + _PART, size)) for start in range(0, size, _PART))


def counted_part(part: tuple[Path, int, int]) -> Counts:
    """What the lines say that begin in a part."""
    return counted(_lines_in(*part))


def counted(lines: Iterable[bytes]) -> Counts:
    """What lines say."""
    return Counter(one for line in lines for one in set(_said(_read(line))))


def _lines_in(file: Path, start: int, end: int) -> Iterable[bytes]:
    with file.open("rb") as stream:
        if start:
            stream.seek(start - 1)
            stream.readline()  # it begins in the part before this one
        while stream.tell() < end:
            yield stream.readline()


def _read(line: bytes) -> dict[str, Any]:
    """A line without its longest part, of which nothing is counted: wherever else it were cut, it would be no JSON."""
    before, _, rest = line.partition(b', "dokumen": ')
    _, key, after = rest.rpartition(b', "peringatan": ')
    try:
        read: dict[str, Any] = json.loads(before + key + after)
    except ValueError:  # cut elsewhere, or a refusal
        read = json.loads(line)
    return read


def _said(line: Mapping[str, Any]) -> Iterator[tuple[str, ...]]:
    """What a line says, be it a result or a refusal."""
    if line["skema"] == SCHEMA:
        yield ("kesalahan",)
        yield from (("kesalahan", one["kode"], strip_indexes(one["tempat"])) for one in line["kesalahan"])
        return
    yield "status", line["status"]
    for one in line["menunggu"]:
        yield ("menunggu",)
        yield "menunggu", one["fakta"]
    for one in line["keputusan"]:
        yield "keputusan", one["id"]
        yield "keputusan", one["id"], one["nilai"]
    for one in line.get("pemeriksaan", ()):
        if one["tingkat"] == "salah" and one["alasan"] is None:
            yield ("pemeriksaan",)
            yield "pemeriksaan", one["id"]
    for one in line.get("perbedaan", ()):
        if one["nilai"] is not None and "nilai_berlaku" in one:  # else that law only asks more
            yield ("perbedaan",)
            yield "perbedaan", one["judul"], one["nilai"], one["nilai_berlaku"] or "", one["pasal"]
