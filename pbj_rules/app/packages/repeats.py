"""Finds, before issuing, the numbers that another paper prints or that move a series far. Nothing is reserved."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from attrs import frozen

from pbj_rules.documents.fields.blanks import Blanks
from pbj_rules.documents.papers.draft_states import DraftState
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.letters import Letter
from pbj_rules.documents.papers.numbering import has_running_number, paper_number, running_number
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import Ready, Rendered
from pbj_rules.office.prepared import PreparedCase
from pbj_rules.office.store import Numbering
from pbj_rules.office.store.number_doubts import describe_doubts
from pbj_rules.office.store.numbers import parse_running
from pbj_rules.office.store.series import find_next, has_printed, select_printed
from pbj_rules.office.store.tables import CASES
from pbj_rules.office.store.units import Roster

__all__ = ["Repeat", "predict_repeats", "question_number"]


@frozen
class Repeat:
    """A number, the unit whose paper also prints it, and whether that paper is of the same series."""

    nomor: str
    unit: str
    sederet: bool

    @classmethod
    def find(cls, numbers: Numbering, letter: Letter, number: str) -> Repeat | None:
        """Return the repeat of a paper's number, if there is one."""
        found = numbers.find_repeat(letter, number)
        return None if found is None else cls(number, found[0].office, found[1])


def predict_repeats(prepared: PreparedCase, drafts: Mapping[str, DraftState | Ready]) -> dict[str, Repeat]:
    """Return, by the names of complete drafts, the repeat that each would be if it were issued next."""
    if not drafts:
        return {}
    profile, planned = prepared.profile, {}
    values = ValueGraph(prepared.case, profile, None, prepared.productions)
    with prepared.office.store.reading() as kept:
        if not has_printed(kept.connection):
            return {}
        roster = Roster.load(kept.connection)
        roster.apply_profile(profile)
        numbered = {
            one.letter.place
            for one in kept.numbers.given(CASES.c.nama == prepared.case.kasus)
            if not one.letter.ended_round
        }
        for name, draft in drafts.items():
            letter, number = values.register.letter(draft.production, draft.context["tanggal"]), draft.context["nomor"]
            if not isinstance(number, str):
                unit = roster.add(letter.office)
                number = _predict_number(kept.numbers, profile, letter, unit, is_numbered=letter.place in numbered)
            planned[name] = letter, number
        taken = select_printed(kept.connection, [number for _, number in planned.values()])
        found = {name: Repeat.find(kept.numbers, *one) for name, one in planned.items() if one[1] in taken}
    return {name: repeat for name, repeat in found.items() if repeat}


def question_number(prepared: PreparedCase, draft: Rendered | Ready) -> str:
    """Return what to ask before a complete draft is issued, as `Paper.catatan` would then say it; else nothing."""
    profile, number, day = prepared.profile, draft.context["nomor"], draft.context["tanggal"]
    letter = ValueGraph(prepared.case, profile, None, prepared.productions).register.letter(draft.production, day)
    with prepared.office.store.reading() as kept:
        year, running = letter.day.year, None
        if isinstance(number, str):
            year, written = running_number(profile, letter.paper, number, day, letter.office) or (year, "")
            running = parse_running(written)
        elif "nomor" in draft.compiled.variables and has_running_number(profile, letter.paper, letter.office):
            roster = Roster.load(kept.connection)
            roster.apply_profile(profile)
            running = find_next(kept.connection, roster.add(letter.office), letter.paper, year, letter)
        if running is None:
            return ""
        return describe_doubts(kept.connection, profile, letter, year, running, typed=isinstance(number, str))


def _predict_number(numbers: Numbering, profile: Profile, letter: Letter, unit: int, *, is_numbered: bool) -> str:
    def find_running(day: date) -> str:
        had = numbers.given_before(letter) if is_numbered else None
        return had or str(find_next(numbers.connection, unit, letter.paper, day.year, letter))

    return str(
        paper_number(profile, letter.paper, Blanks().blank("nomor", "nomor"), letter.day, find_running, letter.office)
    )
