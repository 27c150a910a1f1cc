"""The values that an office proposes where a case gives none: its officials and its `lazim`.

Plain data with light imports, so that a command can check a case from the cache without reading the profile.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from attrs import evolve

from pbj_rules.documents.fields.twins import Phrases
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PROPOSED
from pbj_rules.engine.case.terms import Post, has_terms
from pbj_rules.runtime.records import frozen
from pbj_rules.values.names import fold_name

__all__ = ["Defaults"]


@frozen
class Defaults:
    """``officials``, ``wordings``: by their place in the profile. ``any_kind``: the `lazim` key for every package.

    ``dated_by_case``: the papers that bear the day of their case. ``units``: by name, folded name and alias.
    ``foreign_words``: by method, the words that mark a wording as written for another.
    ``dated_roles``: those that have terms of office anywhere in the profile.
    ``following``: the wordings, as `part.name`, in which ``phrases`` give way to what a case types.
    ``limits``: by parameter, the words that state its usual number, and how another is stated.
    """

    roles: tuple[str, ...]
    officials: Mapping[str, Any]
    wordings: Mapping[str, Mapping[str, Any]]
    any_kind: str
    dated_by_case: tuple[str, ...]
    units: Mapping[str, str]
    foreign_words: Mapping[str, tuple[str, ...]]
    dated_roles: Collection[str]
    following: tuple[str, ...] = ()
    phrases: tuple[Phrases, ...] = ()
    limits: Mapping[str, Mapping[str, str]] = {}

    def find_unit(self, package: Mapping[str, Any]) -> str:
        """Return the package's unit as the profile spells it, else as given. Exports write units in capitals."""
        name: str = package.get("perangkat_daerah") or ""
        return self.units.get(name) or self.units.get(fold_name(name), name)

    def unit_key(self, name: str) -> str:
        """Return a key that is equal for all spellings and aliases of a unit. Renaming changes it: store names."""
        return fold_name(self.find_unit({"perangkat_daerah": name}))

    def find_official(self, role: str, package: Mapping[str, Any]) -> tuple[str, Any]:
        """Return the place and holder of a role: from the package's working group, its unit, or the office."""
        team = f"kelompok_kerja.{package.get('kelompok_kerja', '')}"
        if role == "pokja" and team in self.officials:
            return team, self.officials[team]
        of_unit = f"perangkat_daerah.{self.find_unit(package)}.pejabat.{role}"
        place = of_unit if self.officials.get(of_unit) else f"pejabat.{role}"
        return place, self.officials.get(place)

    def resolve_official(self, case: Case, role: str) -> Any:
        """Return the case's holder of a role, else the office's; details without a name complete the office's."""
        typed = case.pejabat.get(role)
        if typed and (not isinstance(typed, Mapping) or "nama" in typed):
            return typed
        proposed = self.find_official(role, case.paket)[1]
        if remembered := self.find_remembered(case, role):
            proposed = {**proposed, **remembered}
        if typed is None or not proposed or not isinstance(typed, Mapping):
            return typed or proposed
        if isinstance(proposed, Mapping):
            return {**proposed, **typed}
        # The details are one person's: a successor does not inherit them.
        terms = Post.parse(role, proposed).terms
        first = min((one for one in terms if one.last >= case.tanggal), key=lambda one: one.first, default=None)
        return tuple({**one.person, **typed} if one is first else one.person for one in terms)

    def find_remembered(self, case: Case, role: str) -> dict[str, Any]:
        """Return the details of the office's holder that only an earlier package gives."""
        remembered = (case.paket.get(PROPOSED) or {}).get("pejabat", {}).get(role)
        if not remembered:
            return {}
        holder, typed = self.find_official(role, case.paket)[1], case.pejabat.get(role) or {}
        if not isinstance(holder, Mapping) or not isinstance(typed, Mapping) or "nama" in typed:
            return {}
        if holder.get("nama") != remembered.get("nama"):
            return {}
        return {name: value for name, value in remembered.items() if not holder.get(name) and name not in typed}

    def find_dated_posts(self, case: Case) -> dict[str, Post]:
        """Return the posts whose holder depends on the date, by role."""
        roles = (role for role in self.roles if role in self.dated_roles or role in case.pejabat)
        holders = ((role, self.resolve_official(case, role)) for role in roles)
        return {role: Post.parse(role, given) for role, given in holders if has_terms(role, given)}

    def list_wordings(self, units: Iterable[str], kinds: Iterable[str]) -> dict[str, Any]:
        """Return the `lazim` sections by place, the most specific first: unit, office, shipped."""
        sections = (*kinds, self.any_kind)
        places = (*(f"perangkat_daerah.{unit}.lazim" for unit in units), "lazim", "bawaan")
        return {
            f"{place}.{kind}": self.wordings[place][kind]
            for place in places
            for kind in sections
            if kind in self.wordings.get(place, ())
        }

    def find_wordings(self, package: Mapping[str, Any]) -> dict[str, Any]:
        """Return the `lazim` sections of a package; those of its method precede all others."""
        method = package.get("metode") or ""
        sections = self.list_wordings([self.find_unit(package)], [method, package.get("jenis", "")])
        if method not in self.foreign_words:  # the office wrote its wordings for this very method
            first = {place: one for place, one in sections.items() if place.endswith(f"lazim.{method}")}
            return first | sections
        return {place: one for place, one in sections.items() if place.endswith(f".{method}")} | sections

    def fits_method(self, wording: Any, package: Mapping[str, Any]) -> bool:
        """Return whether a text or table names nothing that the package's method lacks."""
        words = self.foreign_words.get(package.get("metode") or "")
        if words and isinstance(wording, Mapping | list | tuple):
            parts = wording.values() if isinstance(wording, Mapping) else wording
            return all(self.fits_method(one, package) for one in parts)
        return not words or not re.search(rf"(?i)\b({'|'.join(map(re.escape, words))})", str(wording))

    def find_usual(self, part: str, package: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the `lazim` of a paper, of `paket` or of `penyedia` for this package."""
        return self.select_usual(self.find_wordings(package), part, package)

    def select_usual(self, sections: Mapping[str, Any], part: str, package: Mapping[str, Any]) -> dict[str, Any]:
        """Like `find_usual`, for a caller that has the package's ``sections`` and needs many parts."""
        method = package.get("metode")
        usual = dict(package.get(PROPOSED) or {}) if part == "paket" else {}
        for place, section in reversed(list(sections.items())):
            entries = section.get(part, {})
            if entries and method in self.foreign_words and not place.endswith(f".{method}"):
                entries = {name: one for name, one in entries.items() if self.fits_method(one, package)}
            usual.update(entries)
        return usual

    def follow_typed(self, part: str, usual: Mapping[str, Any], case: Case) -> dict[str, Any]:
        """Return the `lazim` of a part, reworded where it would contradict the case."""
        reworded = dict(usual)
        for name in usual:
            for phrases in self.phrases if f"{part}.{name}" in self.following else ():
                reworded[name] = phrases.follow(reworded[name], case)
            for parameter, number, _ in case.limits if isinstance(usual[name], str) else ():
                for old, new in self.limits.get(parameter, {}).items():
                    reworded[name] = reworded[name].replace(old, new.replace("{}", str(number)))
        return reworded

    def complete_case(self, case: Case) -> Case:
        """Return the case with the proposed officials and package fields written in."""
        officials = {role: holder for role in self.roles if (holder := self.resolve_official(case, role))}
        typed = {name: value for name, value in case.paket.items() if value is not None}
        package = {**self.follow_typed("paket", self.find_usual("paket", case.paket), case), **typed}
        return evolve(case, paket=package, pejabat={**case.pejabat, **officials})

    def list_usual_entries(self, case: Case, wanted: Mapping[str, Iterable[str]]) -> dict[str, dict[str, Any]]:
        """Return the day and the `lazim` of the wanted entries, by paper; papers that have none are left out."""
        found = {}
        sections = self.find_wordings(case.paket)
        for paper, names in wanted.items():
            usual = self.select_usual(sections, paper, case.paket)
            day = {"tanggal": case.tanggal} if paper in self.dated_by_case else {}
            if entries := day | {name: usual[name] for name in names if name in usual}:
                found[paper] = entries
        return found
