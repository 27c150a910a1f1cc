"""The summary of many packages in words, for a screen and for a picture."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import date
from typing import Final

from attrs import frozen

from pbj_rules.bulk.summary import Counts
from pbj_rules.bulk.task import Task
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.library import in_force

__all__ = ["Finding", "Report", "report_of", "share"]

# Statuses of results that say more to whoever reads them alone.
_STATUSES: Final = {"menunggu": "menunggu jawaban", "kembali": "dikembalikan"}
# These codes also stand for a value that is negative or has two meanings, of which their own words would be false.
_FAULTS: Final = {
    "bukan-bilangan": "angka tidak sah",
    "bukan-bilangan-bulat": "angka tidak sah",
    "bukan-tanggal": "tanggal tidak sah",
}


@frozen
class Finding:
    """What is true of ``jumlah`` packages. ``baris``: what exactly, and of how many, the most frequent first."""

    judul: str
    jumlah: int
    baris: tuple[tuple[str, int], ...]


@frozen
class Report:
    """``akhir``: how the packages ended. ``keputusan``: each decision with its outcomes, in the order of the rules.

    ``temuan``: what was asked for besides, what packages wait for, and what could not be read.
    """

    jumlah: int
    akhir: tuple[tuple[str, int], ...]
    keputusan: tuple[Finding, ...]
    temuan: tuple[Finding, ...]


def report_of(counts: Counts, task: Task) -> Report:
    """What was counted of the lines of a task."""
    engine = task.office.engine
    laws = in_force(engine.regulations, date.max)  # the first knows what any of them decides
    names = ShortNames(engine.regulations[laws.top] if laws else engine.regulation, task.office.templates.fields.words)
    titles = {
        one.id: one.judul for of in (names.regulation, engine.regulation) for row in of.rows() for one in row.keputusan
    }
    facts = {**names.regulation.fakta, **engine.regulation.fakta}

    def finding(title: str, *of: str, said: Callable[..., str] = _words) -> Finding:
        return Finding(title, counts[of], tuple(_within(counts, of, said)))

    def otherwise(title: str, decided: str, national: str, article: str) -> str:
        outcome = f"{names.value(national)}, bukan {names.value(decided)}" if national else "tidak diputuskan lagi"
        return f"{title}: {outcome} ({article})"

    def asked(fact: str) -> str:
        return f"{facts[fact].judul if fact in facts else _words(fact)}?"

    def wrong(kind: str, place: str) -> str:
        fault = _FAULTS.get(kind) or _words(kind)
        return f"{place}: {fault}" if place else fault

    ends = [*_within(counts, ("status",), _ended), ("tidak terbaca", counts["kesalahan",])]
    decided = [one[1] for one in counts if one[0] == "keputusan" and len(one) == 2]
    is_checked = task.pemeriksaan or counts["pemeriksaan",]  # a case with a sanctioned bidder always is
    return Report(
        sum(number for _, number in ends),
        tuple(sorted(filter(lambda one: one[1], ends), key=lambda one: -one[1])),
        tuple(
            finding(titles.get(name, _words(name)), "keputusan", name, said=names.value)
            for name in sorted(decided, key=[*titles, *decided].index)
        ),
        (
            *([finding("Isinya saling bertentangan", "pemeriksaan")] if is_checked else ()),
            *([finding("Diputus lain oleh hukum nasional", "perbedaan", said=otherwise)] if task.perbedaan else ()),
            *([finding("Menunggu jawaban", "menunggu", said=asked)] if counts["menunggu",] else ()),
            *([finding("Tidak terbaca", "kesalahan", said=wrong)] if counts["kesalahan",] else ()),
        ),
    )


def share(number: int, of: int) -> str:
    """How much of the whole: ``8%``. Only all of it is ``100%``, and only nothing ``0%``."""
    per_cent = 100 * number / of if of else 0
    if 0 < per_cent < 1:
        return "kurang dari 1%"
    return "lebih dari 99%" if 99 < per_cent < 100 else f"{per_cent:.0f}%"


def _within(counts: Counts, of: tuple[str, ...], said: Callable[..., str]) -> Iterator[tuple[str, int]]:
    """What was counted beneath something, in words."""
    for one, number in counts.most_common():
        if one[: len(of)] == of and len(one) > len(of):
            yield said(*one[len(of) :]), number


def _ended(status: str) -> str:
    return _STATUSES.get(status, status)


def _words(name: str) -> str:
    """An id of a check or an error, which is made of words."""
    return name.replace("-", " ")
