"""Doubts about a case that sets its own law or its own numbers in place of its office's."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve

from pbj_rules.engine.case.notices import LAW
from pbj_rules.office.issuing.doubts import OTHER_LAW, OWN_PARAMETER, Doubt, Subject


def find_own_parameters(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each parameter that the case changes. Checks and deadlines read them too, so all papers ask."""
    view = subject.binding.prepared
    for name, value in view.typed.parameter.items() if subject.new else ():
        lawful = view.regulation.parameter.get(name)
        if lawful is not None and value != lawful.nilai:
            own = evolve(lawful, nilai=value).amount
            text = f"Kasus ini menyetel sendiri “{lawful.judul}” menjadi {own}, padahal yang berlaku {lawful.amount}"
            yield Doubt(OWN_PARAMETER, text, subject.new_names, places=(f"parameter.{name}",))


def find_other_law(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt if the case follows another law than its office's, and has issued nothing under it."""
    view = subject.binding.prepared
    case, engine = view.typed, view.office.engine
    issued_under = {paper.values.law if paper.values else "" for paper in subject.binding.issued}
    if not subject.new or not issued_under.isdisjoint(("", case.regulasi)):
        return
    usual = engine.find_office_law(case)
    if usual is not None and usual.id != view.regulation.id:
        text = f"Kasus ini mengikuti `{view.regulation.id}`, padahal menurut profil kantor berlaku `{usual.id}`"
        yield Doubt(OTHER_LAW, text, subject.new_names, places=(LAW,))
