"""A piece of outstanding work, and the index of whose turn it is."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from attrs import asdict, frozen
from sqlalchemy import Connection, delete, insert

from pbj_rules.engine.case.model import written_value
from pbj_rules.store.package_list.listing_tables import TURNS

__all__ = ["Task", "load_tasks", "pick_next", "save_turns"]


@frozen(kw_only=True)
class Task:
    """Something that is left to do in a package.

    Attributes:
        jenis: ``pertanyaan``, ``naskah`` (a draft), ``koreksi``, ``susulan`` (a paper that has no draft yet),
            ``isian`` (a value to fill in at ``tempat``), or ``tinjauan`` (a legal review).
        naskah: The paper's name in the package.
        pelaku: The ids of those who may do it; none means anybody. ``nama_pelaku`` has their names.
        mulai: The first day on which it can be done, if that is fixed.
        tenggat: The day for which it is planned or due.
        batas: The day after which it is late: a legal deadline, or a date that somebody typed.
        menunggu: Whether another paper must be issued first.
        jumlah: The amount that is owed.
        ditinjau: The papers of a review; none for that of the whole package.
    """

    jenis: str
    judul: str
    naskah: str | None = None
    pelaku: tuple[str, ...] = ()
    nama_pelaku: tuple[str, ...] = ()
    mulai: date | None = None
    tenggat: date | None = None
    menunggu: bool = False
    jumlah: int | Decimal | None = None
    tempat: str | None = None
    batas: date | None = None
    ditinjau: tuple[str, ...] = ()

    @property
    def giliran(self) -> str:
        """Its owners in words."""
        names = list(dict.fromkeys(self.nama_pelaku))
        return f"{', '.join(names[:-1])}, atau {names[-1]}" if names[2:] else " atau ".join(names)

    def is_ready(self, today: date) -> bool:
        """Return whether it can be done on a day."""
        return not self.menunggu and (self.mulai is None or self.mulai <= today)

    def is_overdue(self, today: date) -> bool:
        """Return whether a legal or typed deadline has passed."""
        return self.batas is not None and self.batas < today

    def is_turn_of(self, actors: Collection[str], today: date) -> bool:
        """Return whether one of these actors should do it now."""
        return self.is_ready(today) and any(one in actors for one in self.pelaku)

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {key: list(one) if isinstance(one, tuple) else written_value(one) for key, one in asdict(self).items()}


def load_tasks(stored: Sequence[Mapping[str, Any]] | None) -> tuple[Task, ...]:
    """Return the tasks that `Task.to_dict` wrote."""
    parsers: dict[str, Any] = dict.fromkeys(("mulai", "tenggat", "batas"), date.fromisoformat)
    parsers |= dict.fromkeys(("pelaku", "nama_pelaku", "ditinjau"), tuple)
    parsers["jumlah"] = lambda amount: amount if type(amount) is int else Decimal(amount)
    return tuple(
        Task(**{**task, **{key: parse(task[key]) for key, parse in parsers.items() if task.get(key) is not None}})
        for task in stored or ()
    )


def pick_next(tasks: Sequence[Task], today: date) -> Task | None:
    """Return the first task that can be done, unless only a later one is overdue; else the first that will come."""
    overdue = [one for one in tasks if one.is_overdue(today)]
    return min(overdue or tasks, key=lambda one: not one.is_ready(today), default=None)


def save_turns(connection: Connection, case: int, tasks: Sequence[Task]) -> None:
    """Index each actor who has work in a case, with the first day on which some of it can be done."""
    rows: dict[str, dict[str, Any]] = {}
    for task in sorted((one for one in tasks if not one.menunggu), key=lambda one: one.mulai or date.min):
        for actor, name in zip(task.pelaku, task.nama_pelaku, strict=True):
            rows.setdefault(actor, {"kasus": case, "pelaku": actor, "nama": name, "mulai": task.mulai or date.min})
    connection.execute(delete(TURNS).where(TURNS.c.kasus == case))
    if rows:
        connection.execute(insert(TURNS), list(rows.values()))
