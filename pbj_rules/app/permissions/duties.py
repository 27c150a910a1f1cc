"""Whose duty a change or a paper is. A change is judged by the values it alters, whatever route it came by."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.issuers import find_issuers, list_actors
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.policy import Policy
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.inputs.places import steps_to, strip_indexes, values_at_places
from pbj_rules.runtime.differences import differing

__all__ = ["Duties", "list_changed_places"]


def list_changed_places(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[str]:
    """Return the places at which two case files differ."""
    old, new = dict(values_at_places(before, beside=after)), dict(values_at_places(after, beside=before))
    return [place for place, _, _ in differing(old, new) if place]


@frozen
class Duties:
    """The actors of a package. Any one of those returned may act; none means anybody who works on it."""

    policy: Policy
    package: Package

    def find_editors(self, place: str) -> tuple[str, ...]:
        """Return who may change the value at a place."""
        names = strip_indexes(place).split(".")
        for length in range(len(names), 0, -1):
            if (named := self.policy.tempat.get(".".join(names[:length]))) is not None:
                return self._replace_decided(named)
        part, name = (*names, "")[:2]
        if part == "isian":
            is_only_cited = names[-1] in ("nomor", "tanggal") and self.package.is_unrequested(name)
            if is_only_cited or name not in self.package.office.templates.files:  # a paper made elsewhere
                return ()
            number = next((step + 1 for step in steps_to(place)[2:3] if isinstance(step, int)), 1)
            return self.find_issuers(f"{name}.{number}")
        if part == "fakta":
            # Procedures share facts, so visited rows come first. A case may also answer what only national law asks.
            visited = map(self.package.regulation.row, self.package.evaluated.jalur)
            rows = (row for rules in self._list_regulations() for row in rules.rows())
            return self._find_askers(chain(visited, rows), name) or self.policy.lainnya
        return self._find_askers(self.package.regulation.rows(), f"{part}.{name}")

    def _replace_decided(self, actors: tuple[str, ...]) -> tuple[str, ...]:
        """Return the actors, each replaced by the official whom a decision of the package names in its place."""
        decisions = self.policy.pelaku_menurut_keputusan
        if decisions.keys().isdisjoint(actors):
            return actors
        held = {actor for role in self.policy.peran.values() for actor in role.pelaku}
        outcomes = {decision.id: decision.nilai for decision in self.package.evaluated.keputusan}
        replaced = []
        for actor in actors:
            outcome = outcomes.get(decisions.get(actor, ""), actor)
            replaced.append(outcome if outcome in held else actor)
        return tuple(dict.fromkeys(replaced))

    def find_issuers(self, paper: str) -> tuple[str, ...]:
        """Return who may issue a paper, named as for `--only`."""
        return find_issuers(self.policy, self.package, paper)

    def list_asked(self) -> dict[str, tuple[str, ...]]:
        """Return the missing package fields that a row waits for, each with that row's actors."""
        return {one.fakta: list_actors(self.package.regulation.row(one.baris)) for one in self.package.result.menunggu}

    def _list_regulations(self) -> Iterator[Regulation]:
        return chain([self.package.regulation], self.package.office.engine.regulations.values())

    def _find_askers(self, rows: Iterable[Row], fact: str) -> tuple[str, ...]:
        with_inputs = self.package.regulation.with_inputs
        row = next((row for row in rows if any(symbol.name == fact for symbol in with_inputs(row.names))), None)
        return () if row is None else list_actors(row) or self.policy.lainnya
