"""Finds the declaration of every value in a case."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from pbj_rules.documents.fields.declared import BIDDERS, MEMBERS, OFFICIALS, Entry, Fields
from pbj_rules.documents.guards.declared_values import Declarations, DeclaredList, DeclaredValue, StatedValues
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.terms import TEAM, list_people
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.slips import differ_by_a_sign
from pbj_rules.inputs.paper_entries import list_copies, list_entries

__all__ = ["CaseDeclarations", "add_officials"]

_BIDDER: Final = Declarations(BIDDERS)
_OFFICIAL: Final = Declarations(OFFICIALS)
_MEMBER: Final = Declarations(MEMBERS)
_FIGURES: Final = ("rupiah", "bilangan")
_LISTED_NPWP: Final = Entry(name="npwp", title="NPWP", kind="npwp")


class CaseDeclarations:
    """What the cases of one regulation may state."""

    def __init__(self, regulation: Regulation, fields: Fields) -> None:
        self._regulation = regulation
        self._fields = fields.under(regulation)
        parts = {**self._fields.case_parts, "paket": self._fields.package}
        self._parts = {part: Declarations(entries) for part, entries in parts.items()}
        self._papers: dict[str, tuple[Declarations, str]] = {}
        self._facts: dict[str, Entry] = {}
        for fact in regulation.fakta.values():
            self._facts[fact.id] = Entry(name=fact.id, title=fact.judul, kind=fact.tipe.value)

    @property
    def roles(self) -> Mapping[str, str]:
        return self._fields.roles

    def collect(self, case: Case) -> StatedValues:
        """Return all that a case states."""
        stated = StatedValues()
        for part, declared in self._parts.items():
            if record := case.part(part):
                stated.add_record(record, declared, part, part)
        for name, answers in case.fakta.items():
            self._add_answers(stated, name, answers)
        for role, given in case.pejabat.items():
            add_officials(stated, role, given, f"pejabat.{role}", self.roles.get(role, role))
        if case.penyedia:
            _add_firms(stated, case)
            _add_listed_numbers(stated, case)
        for paper in case.isian:
            self._add_papers(stated, paper, case.isian)
        return stated

    def _add_answers(self, stated: StatedValues, name: str, answers: tuple[Any, ...]) -> None:
        entry = self._facts.get(name)
        if entry is None and isinstance(answers[0], date):  # it chose this law instead of the one that asks for it
            entry = Entry(name=name, title=name.replace("_", " "), kind="tanggal")
        if entry is None:  # only another law asks for it
            return
        for visit, answer in enumerate(answers, 1):
            key = f"{name}[{visit}]" if len(answers) > 1 else name
            if answer is not None:
                stated.values.append(DeclaredValue("fakta", key, f"fakta.{name}", entry, answer, ""))

    def _add_papers(self, stated: StatedValues, paper: str, isian: Mapping[str, Any]) -> None:
        if paper not in self._papers:
            self._papers[paper] = Declarations(self._fields.entries_of(paper)), self._name_paper(paper)
        declared, title = self._papers[paper]
        first = len(stated.values)
        for _, place, entries in list_copies(isian, paper):
            stated.add_record(entries, declared, place, paper, title)
        if isinstance(isian[paper], list | tuple):
            # Copies that differ only in their firm, such as invitations, share a day. They state no figures.
            has_figures = any(value.entry.kind in _FIGURES for value in stated.values[first:])
            day = "tanggal" if has_figures else ""
            copies, columns = list_entries(isian[paper]), self._fields.common
            stated.lists.append(DeclaredList(f"isian.{paper}", paper, f"daftar {title}", columns, copies, day))

    def _name_paper(self, paper: str) -> str:
        from pbj_rules.documents.checks.names import call_paper  # a lone decision has no papers

        if paper in self._fields.shared and paper not in self._fields.papers:
            return self._fields.shared[paper].title
        return call_paper(paper, self._regulation, self._fields)


def add_officials(stated: StatedValues, role: str, given: Any, place: str, title: str) -> None:
    """Add the holder of a post, those who hold it in turn, or the members of a team."""
    declared = _MEMBER if role == TEAM else _OFFICIAL
    name = f"pejabat.{role}"
    if isinstance(given, Mapping):
        stated.add_record(given, declared, place, name, f"data {title}")
        return
    people = list_people(given)
    if role == TEAM:
        stated.lists.append(DeclaredList(place, name, f"daftar {title}", MEMBERS, people))
    for number, person in enumerate(people, 1):
        stated.add_record(person, declared, f"{place}[{number}]", name, f"data {title} ke-{number}")


def _add_firms(stated: StatedValues, case: Case) -> None:
    stated.lists.append(DeclaredList("penyedia", "penyedia", "daftar penyedia", BIDDERS, case.penyedia))
    for number, firm in enumerate(case.penyedia, 1):
        stated.add_record(firm, _BIDDER, f"penyedia[{number}]", "penyedia", f"data penyedia ke-{number}")


def _add_listed_numbers(stated: StatedValues, case: Case) -> None:
    for number, entry in enumerate(case.daftar_hitam or (), 1):
        listed = identify(entry)
        if listed.digits or not listed.number:
            continue
        # A long list has faults about firms that this case never meets, and its clerk could do nothing about those.
        for firm in map(identify, case.penyedia):
            if compare_identities(firm, listed) is not None or _lacks_a_digit(listed.number, firm.number):
                place, name = f"daftar_hitam[{number}]", "daftar_hitam.npwp"
                owner = f"entri daftar hitam {entry['nama']}"
                stated.values.append(DeclaredValue(place, "npwp", name, _LISTED_NPWP, entry["npwp"], owner))
                break


def _lacks_a_digit(written: str, whole: str) -> bool:
    """Return whether a number is another with a digit more or less. Leading zeros do not count."""
    return differ_by_a_sign(written.lstrip("0"), whole.lstrip("0"))
