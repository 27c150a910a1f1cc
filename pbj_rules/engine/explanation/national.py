"""Where national law in force says otherwise than a case was decided: the same sentences wherever people read them."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby
from string import ascii_lowercase

from attrs import frozen

from pbj_rules.engine.result import Perbedaan, Result

__all__ = ["Said", "by_visit", "difference", "differences", "title"]


@frozen
class Said:
    """A sentence, the rows that it is true of, and the words of the law that it rests on."""

    baris: str
    kata: str
    kutipan: str


def title(result: Result) -> str:
    """What stands above the differences of a result; empty where there are none."""
    return "Hukum nasional pada hari kasus berkata lain" if result.perbedaan else ""


def differences(result: Result) -> list[Said]:
    """The differences in the order of the case; what is true of several rows or visits is said once."""
    rows: dict[tuple[str, str], dict[str, None]] = {}
    for one in result.perbedaan or ():
        rows.setdefault((difference(one), one.kutipan), {})[one.baris] = None
    return [Said(_rows(names), words, quote) for (words, quote), names in rows.items()]


def by_visit(result: Result) -> dict[tuple[str, int], list[Perbedaan]]:
    """The differences by row and visit; those of a row that the case has not stand with the one of its number."""
    found: dict[tuple[str, int], list[Perbedaan]] = {}
    for one in result.perbedaan or ():
        row = one.baris if one.baris in result.jalur else one.baris.rstrip(ascii_lowercase)
        found.setdefault((row, one.kunjungan), []).append(one)
    return found


def difference(one: Perbedaan) -> str:
    """What was decided, and what the law in force says, with its article."""
    if one.nilai_berlaku is None:
        return f"ditiadakan oleh {one.pasal}"
    if one.nilai is None:
        answer = f": {one.nilai_berlaku}" if one.nilai_berlaku else ", dan belum dijawab"
        return f"{one.judul} ditanyakan pula oleh {one.pasal}{answer}"
    other = f"{one.nilai_berlaku} menurut" if one.nilai_berlaku else "belum tentu demikian menurut"
    return f"{one.judul} diputus {one.nilai}, tetapi {other} {one.pasal}"


def _rows(names: Iterable[str]) -> str:
    """Rows of one SOP after its name: ``pelaksanaan-kontrak/15, 16, 19``."""
    parts = groupby((name.partition("/") for name in names), lambda part: part[0])
    return "; ".join(f"{sop}/{', '.join(label for *_, label in found)}" for sop, found in parts)
