"""An office under the rules of a snapshot, with today's templates, profile and store.

Decisions, questions and checks come from the snapshot alone. Templates and profile may use names that it lacks, or
lack names that it uses; this module bridges the two.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, Any

import attrs
from attrs import evolve, field, frozen

from pbj_rules.documents.checks.checking import Checks
from pbj_rules.documents.checks.trees import ReadChecks
from pbj_rules.documents.checks.values import CaseValues
from pbj_rules.documents.fields.blanks import Withheld
from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.loading import apply_rules
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.checks import Source
from pbj_rules.engine.regulation.library import Library, shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.snapshot import SHIPPED_FOLDER, RuleSnapshot, SnapshotLibrary
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import InputError, Problem, RuleError
from pbj_rules.office.formula_checks import renew_checks
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.cache import Key, get_or_build, make_key
from pbj_rules.runtime.resources import default_profile, templates_directory

if TYPE_CHECKING:
    from pathlib import Path

    from pbj_rules.engine.sanctions.blacklist import Blacklist
    from pbj_rules.store import Store

__all__ = ["PinnedOffice"]


@frozen
class PinnedOffice(OfficeParts):
    """The office ``home`` under the rules ``pinned``. ``problems``: set where it stands in for broken rule files."""

    home: OfficeParts = field(kw_only=True, repr=False)
    pinned: RuleSnapshot = field(kw_only=True)
    problems: tuple[Problem, ...] = field(kw_only=True, default=())

    @classmethod
    def of(cls, home: OfficeParts, snapshot: RuleSnapshot, problems: tuple[Problem, ...] = ()) -> PinnedOffice:
        """Return ``home`` under any snapshot, stored or only proposed."""
        given = {item.alias or item.name: getattr(home, item.name) for item in attrs.fields(OfficeParts) if item.init}
        return cls(**(given | {"given_engine": None}), home=home, pinned=snapshot, problems=problems)

    @property
    def snapshot(self) -> RuleSnapshot:
        return self.pinned

    @property
    def rule_problems(self) -> tuple[Problem, ...]:
        return self.problems

    @property
    def store(self) -> Store:
        return self.home.store

    @property
    def former_names(self) -> Mapping[str, str]:
        return {} if self.problems else self.home.former_names  # its profile may need the broken rules

    @property
    def current_blacklist(self) -> Blacklist | None:
        return self.home.current_blacklist

    @cached_property
    def library(self) -> Library:
        return _WidenedLibrary(self.pinned, self._today)

    @cached_property
    def _bare_engine(self) -> Engine:
        return evolve(Engine.of(self.library), keeps_unclear=True)

    @cached_property
    def _today(self) -> Mapping[str, Regulation]:
        """The regulations that templates and profile are written for."""
        try:
            return self.home._bare_engine.regulations
        except InputError:
            return shipped_regulations()

    @cached_property
    def templates(self) -> TemplateFolder:
        try:
            base = self.home.templates
        except InputError:
            base = TemplateFolder(templates_directory(), self.folder)
        rules = self._bare_engine.on(date.max).regulation
        is_extended = self.pinned.has_own or base.rules is not None or rules.isian_kasus
        fields = base.fields.under(rules) if is_extended else base.fields
        with suppress(InputError):  # a formula may read what only today's rules have, and then stays as they type it
            fields = apply_rules(fields, fields.own_rules) if fields.has_own_formulas else fields
        adapted = _adapt_fields(fields, self.library, self._today)
        key = make_key([base.key, f"{self.pinned.digest} {next(iter(self._today.values())).versi}".encode()])
        return _PinnedTemplates(base.place, base.own, rules, base.shipped, adapted=adapted, adapted_key=key)

    @cached_property
    def profile(self) -> Profile:
        try:
            return evolve(self.home.profile, templates=self.templates)
        except InputError:  # it may name a role that only the pinned rules have
            return Profile.from_file(self._profile_file, self.templates, default_profile())

    def validate_profile(self) -> None:
        self.home.refuse_fallback()  # no more: the profile may name roles that only these rules declare

    def checks(self, regulation: Regulation) -> Checks:
        if regulation.versi not in self._checks:
            self._checks[regulation.versi] = _PinnedChecks(regulation, self)
        return self._checks[regulation.versi]


@frozen
class _PinnedTemplates(TemplateFolder):
    adapted: Fields = field(kw_only=True, repr=False)
    adapted_key: Key = field(kw_only=True, repr=False)

    def _list_inputs(self) -> Iterator[bytes | Path | Key]:
        yield self.adapted_key
        yield from super()._list_inputs()

    @property
    def fields(self) -> Fields:
        return self.adapted


class _WidenedLibrary(SnapshotLibrary):
    """Adds what goes with today's templates and decides nothing: roles, case fields, and the checks of formulas."""

    def __init__(self, snapshot: RuleSnapshot, today: Mapping[str, Regulation]) -> None:
        super().__init__(snapshot)
        self._today = next(iter(today.values()))
        self._widened: dict[Regulation, Regulation] = {}

    def __getitem__(self, name: str) -> Regulation:
        own, today = super().__getitem__(name), self._today
        if own not in self._widened:
            roles, fields = {**today.peran, **own.peran}, {**today.isian_kasus, **own.isian_kasus}
            widened = evolve(own, peran=roles, isian_kasus=fields)
            if own.pemeriksaan and name in shipped_regulations():
                plain = self.national[name] if self._over else own
                widened = renew_checks(widened, plain, shipped_regulations()[name])
            self._widened.setdefault(own, widened)
        return self._widened[own]


class _Unasked(Withheld):
    """A value that the pinned rules never ask for: false and empty in tags, and no blank that would block issuing."""

    __slots__ = ()

    def __bool__(self) -> bool:
        return False

    def __iter__(self) -> Iterator[str]:
        return iter(())


def _adapt_fields(fields: Fields, pinned: Mapping[str, Regulation], today: Mapping[str, Regulation]) -> Fields:
    """Let papers do without the decisions and facts that the pinned rules lack; new parameters have today's value."""
    missing = {
        (kind, name)
        for paper in fields.papers.values()
        for kind, names in (
            ("keputusan", paper.decisions),
            ("fakta", paper.facts),
            ("parameter", paper.parameters),
            ("hasil", paper.outcomes),
        )
        for name in names
    }
    for regulation in _load_valid(pinned):
        missing -= set(_list_names(regulation))
        if not missing:
            return fields
    substitutes: dict[tuple[str, str], Any] = dict.fromkeys(missing, _Unasked("–"))
    for name in (name for kind, name in missing if kind == "parameter"):
        if owner := next((one for one in _load_valid(today) if name in one.parameter), None):
            substitutes["parameter", name] = owner.parameter[name].nilai
    papers = dict(fields.papers)
    for name, paper in papers.items():
        if new := tuple(one for one in paper.decisions if ("keputusan", one) in missing):
            required = tuple(one for one in paper.decisions if one not in new)
            papers[name] = evolve(paper, decisions=required, possible=(*paper.possible, *new))
    return evolve(fields, papers=papers, substitutes=substitutes)


def _load_valid(regulations: Mapping[str, Regulation]) -> Iterator[Regulation]:
    for name in regulations:
        with suppress(RuleError):  # an office's overlay need not fit every national layer
            yield regulations[name]


def _list_names(regulation: Regulation) -> Iterator[tuple[str, str]]:
    yield from (("fakta", name) for name in regulation.fakta)
    yield from (("parameter", name) for name in regulation.parameter)
    for decision in (decision for row in regulation.rows() for decision in row.keputusan):
        yield "keputusan", decision.id
        yield from (("hasil", name) for branch in decision.cabang for name in branch.hasil)


class _PinnedChecks(Checks):
    """Nobody can edit a pinned check, so one that reads a field which templates have dropped is reported, not fatal."""

    def __init__(self, regulation: Regulation, office: OfficeParts) -> None:
        super().__init__(regulation, office.templates, lambda: office.calendar, office.library)
        self._snapshot = office.snapshot
        self._unreadable: tuple[str, ...] = ()

    @cached_property
    def _sources(self) -> Mapping[str, tuple[Source, ...]]:
        """From the pinned texts of the laws, because whether a ground is in force decides a check's level."""

        def find() -> dict[str, tuple[Source, ...]]:
            from pbj_rules.engine.regulation.grounds import source_of

            with self._snapshot.unpack() as home:
                rules, laws = self.regulation, home / SHIPPED_FOLDER
                return {
                    name: tuple(filter(None, (source_of(passage, rules, laws) for passage in ground.menurut)))
                    for name, ground in rules.dasar_pemeriksaan.items()
                }

        return get_or_build(make_key([f"dasar {self._snapshot.digest} {self.regulation.versi}".encode()]), find)

    @cached_property
    def _read(self) -> ReadChecks:
        rules, fields = self.regulation, self.templates.fields
        with suppress(RuleError):
            return super()._read
        from pbj_rules.documents.checks.reading import read_checks

        papers = {*fields.papers, *fields.shared, *fields.cited}
        order = {
            paper: tuple(one for one in earlier if one in papers)
            for paper, earlier in rules.naskah_berurutan.items()
            if paper in papers
        }
        rules = evolve(rules, naskah_berurutan=order)
        while True:
            try:
                read = read_checks(rules, fields, self.templates.definitions)
            except RuleError as error:
                broken = {problem.path for problem in error.problems}
                if not broken & {*rules.pemeriksaan, *rules.besaran}:
                    raise
                checks = {name: one for name, one in rules.pemeriksaan.items() if name not in broken}
                quantities = {name: one for name, one in rules.besaran.items() if name not in broken}
                rules = evolve(rules, pemeriksaan=checks, besaran=quantities)
            else:
                self._unreadable = tuple(one for one in self.regulation.pemeriksaan if one not in rules.pemeriksaan)
                return read

    def failed(self, case: Case, known: CaseValues | None = None) -> tuple[Pemeriksaan, ...]:
        found = super().failed(case, known)
        message = "Pemeriksaan {} tidak dapat dijalankan: isian yang dibacanya tidak ada lagi dalam templat."
        return found + tuple(
            Pemeriksaan(name, "periksa", message.format(name), (), (), case.find_reason(name))
            for name in self._unreadable
        )
