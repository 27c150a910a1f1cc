"""What each kind of caller must do about each level of doubt, and the check that they did."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from enum import Enum, auto
from typing import Final

from attrs import field, frozen

from pbj_rules.errors import InputError, Problem
from pbj_rules.office.issuing.doubts import DATE, Doubt, Level, drop_advice

NEEDS_REASON: Final = "perlu-alasan-terbit"


class Caller(Enum):
    """Who asks for papers."""

    PERSON = auto()  # on a page, which can ask back
    PROGRAM = auto()  # the API, `Desk` and the command, which can send a reason
    LIBRARY = auto()  # `Office.render`, which can do neither


class Demand(Enum):
    """What lifts a doubt. The issued papers carry it as a warning."""

    NOTHING = auto()
    TICK = auto()
    REASON = auto()
    CHANGE = auto()  # no consent helps


DEMANDS: Final = {
    Level.NOTE: {Caller.PERSON: Demand.NOTHING, Caller.PROGRAM: Demand.NOTHING, Caller.LIBRARY: Demand.NOTHING},
    Level.CONFIRM: {Caller.PERSON: Demand.TICK, Caller.PROGRAM: Demand.NOTHING, Caller.LIBRARY: Demand.NOTHING},
    Level.EXPLAIN: {Caller.PERSON: Demand.REASON, Caller.PROGRAM: Demand.NOTHING, Caller.LIBRARY: Demand.NOTHING},
    Level.JUSTIFY: {Caller.PERSON: Demand.REASON, Caller.PROGRAM: Demand.REASON, Caller.LIBRARY: Demand.NOTHING},
    Level.FIX: {Caller.PERSON: Demand.CHANGE, Caller.PROGRAM: Demand.NOTHING, Caller.LIBRARY: Demand.NOTHING},
    Level.CHOOSE: {Caller.PERSON: Demand.CHANGE, Caller.PROGRAM: Demand.NOTHING, Caller.LIBRARY: Demand.NOTHING},
}


@frozen
class Consent:
    """What a caller has agreed to.

    Attributes:
        confirmed: The keys of the doubts that were ticked.
        reasons: The reasons for single doubts, by their keys.
        reason: The reason for any other doubt.
        as_person: The kinds of doubt about which a program wants to be asked like a person.
        as_program: Those about which a form cannot ask, because it comes from an earlier release.
    """

    caller: Caller
    confirmed: Collection[str] = ()
    reasons: Mapping[str, str] = field(factory=dict)
    reason: str = ""
    as_person: Collection[str] = ()
    as_program: Collection[str] = ()

    def get_demand(self, doubt: Doubt) -> Demand:
        """Return what a doubt asks of this caller."""
        is_asked_as_person = doubt.kind in self.as_person and not doubt.spares_programs
        caller = Caller.PERSON if is_asked_as_person else self.caller
        return DEMANDS[doubt.level][Caller.PROGRAM if doubt.kind in self.as_program else caller]

    def list_unexplained(self, doubts: Iterable[Doubt]) -> list[Problem]:
        """Return a problem for each doubt that needs a reason and has none."""
        remedy = "perbaiki dahulu, atau sertakan `alasan_terbit` (di API: parameter alamat)"
        problems = []
        for doubt in doubts:
            if self.get_demand(doubt) is Demand.REASON and not self._get_reason(doubt):
                problems.append(Problem(_describe(doubt), remedy=remedy, kode=NEEDS_REASON))
        return problems

    def require(self, doubts: Collection[Doubt]) -> str:
        """Return the doubts that took a reason, with those reasons, for the history. Raises InputError if one stands.

        An error has one kind of demand. The reason is asked last, as a later refusal would lose it.
        """
        unchanged, unconfirmed, explained = [], [], []
        for doubt in doubts:
            demand = self.get_demand(doubt)
            if demand is Demand.CHANGE:
                unchanged.append(Problem(_describe(doubt), kode="naskah-belum-lengkap"))
            elif demand is Demand.TICK and doubt.key not in self.confirmed:
                unconfirmed.append(_ask_tick(doubt))
            elif demand is Demand.REASON:
                summary = drop_advice(_describe(doubt))
                explained.append(f"{summary}. Alasan: {self._get_reason(doubt)}")
        problems = unchanged or unconfirmed or self.list_unexplained(doubts)
        if problems:
            raise InputError(problems)
        return " · ".join(explained)

    def _get_reason(self, doubt: Doubt) -> str:
        return self.reasons.get(doubt.key) or self.reason


def list_unconfirmed(problems: Iterable[Problem]) -> list[str]:
    """Return the keys of the doubts for which a refusal asks a tick."""
    paths = [one.path or "" for one in problems]
    return [path.removeprefix("pasti.") for path in paths if path.startswith("pasti.")]


def _ask_tick(doubt: Doubt) -> Problem:
    if doubt.kind == DATE:
        message = f"{_describe(doubt)}; pastikan tanggal itu, atau ubah"
        return Problem(message, path=doubt.field, kode="tanggal-belum-dipastikan")
    return Problem(f"{_describe(doubt)}. Pastikan dahulu, atau ubah", path=doubt.field, kode="belum-dipastikan")


def _describe(doubt: Doubt) -> str:
    """A refusal may concern one paper of many, so it names them."""
    names = ", ".join(f"`{name}`" for name in doubt.papers)
    text = doubt.describe(names)
    return text.replace("Naskah ini", f"Naskah {names}", 1) if names and text.startswith("Naskah ini ") else text
