"""Reads what the checks of a regulation say, with the names that they may use, to trees; or tells all that is wrong."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal
from operator import methodcaller
from pathlib import Path
from typing import TypeVar

from attrs import evolve

from pbj_rules.documents.checks.names import names_of
from pbj_rules.documents.checks.rate_tables import expand_rate_tables
from pbj_rules.documents.checks.spacings import derive_spacing
from pbj_rules.documents.checks.trees import ReadAmount, ReadChecks, ReadCure, ReadFinding, list_named
from pbj_rules.documents.checks.values import Name
from pbj_rules.documents.checks.working_days import follow_working_days, name_working_days, recount_named_days
from pbj_rules.documents.fields.clashes import list_clashes
from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.definitions import Definitions
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.loading import read_part_values
from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.engine.language.check_parser import parse_elements, parse_expression, parse_statement
from pbj_rules.engine.language.doubts import find_doubt
from pbj_rules.engine.language.lexer import BRACED, ConditionError
from pbj_rules.engine.language.statements import Elements, Expression, Subject
from pbj_rules.engine.language.tree import RATIO, Kind, Literal, Symbol, Type
from pbj_rules.engine.regulation.checks import Amount, Check, Cure, Finding, Formula
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.unclear import describe_unclear, name_fact
from pbj_rules.errors import Problem, RuleError
from pbj_rules.inputs.shapes import nearest
from pbj_rules.runtime.lazy_mapping import LazyMapping

__all__ = ["list_read_names", "read_checks"]

Tree = TypeVar("Tree")


def read_checks(
    regulation: Regulation, fields: Fields, definitions: Definitions, current: Fields | None = None
) -> ReadChecks:
    """The checks of a regulation over papers with these fields. Raises RuleError with everything that is wrong.

    ``current``: the shipped fields, where ``fields`` may be an earlier release's. A finding that needs the shipped ones
    is left out and named in ``dropped``, because no case of the older folder can hold what it compares.
    """
    checks, problems = _parse_checks(regulation, fields, definitions)
    if problems and current is not None:
        faulty = set(map(_identify, _parse_checks(regulation, current, definitions)[1]))
        problems = [one for one in problems if _identify(one) in faulty]
    if problems:
        raise RuleError(problems)
    return checks


def list_read_names(checks: ReadChecks) -> dict[str, set[str]]:
    """Return the names that each check reads, with each quantity resolved to its own."""
    quantities: dict[str, tuple[str, ...]] = {}
    for name, amounts in checks.quantities.items():
        quantities[name] = list_named(amounts, quantities)
    found: dict[str, set[str]] = {}
    for finding in checks.findings:
        found.setdefault(finding.check, set()).update(list_named((finding.values, finding.condition), quantities))
    return found


def _identify(problem: Problem) -> tuple[object, ...]:
    return problem.file, problem.path, problem.line or problem.message


def _parse_checks(regulation: Regulation, fields: Fields, definitions: Definitions) -> tuple[ReadChecks, list[Problem]]:
    reader = _Reader(names_of(regulation, fields, definitions), read_part_values(fields), regulation)
    reader.order(regulation.naskah_berurutan)
    quantities = {
        name: read
        for name, formula in {**definitions.quantities, **regulation.besaran}.items()
        if (read := reader.quantity(name, formula, optional=formula.file == definitions.base)) is not None
    }
    findings: list[ReadFinding] = []
    dropped: dict[str, frozenset[str]] = {}
    for check in regulation.pemeriksaan.values():
        for finding in check.temuan:
            if (found := reader.finding(check, finding)) is not None:
                findings.append(found)
            else:
                words = re.findall(r"[\w-]+", " ".join((finding.setiap, finding.bila, *finding.nilai.values())))
                dropped[check.id] = dropped.get(check.id, frozenset()).union(words)
    names = {name: one.found for name, one in reader.names.items()}
    spacings = LazyMapping(_collect_spacings(findings, definitions, reader))
    checks = ReadChecks(
        names,
        quantities,
        tuple(findings),
        dropped,
        spacings,
        tuple(dict.fromkeys(reader.unclear)),
        terms=definitions.findings,
    )
    clashes = list_clashes(regulation, reader.failing) if reader.failing else []
    return checks, clashes or reader.problems


def _list_unclear_facts(regulation: Regulation) -> dict[str, tuple[Problem, ...]]:
    """Return what is unclear in each derived fact, also in those that it reads."""
    problems = {}
    for fact in regulation.fakta.values() if regulation.unclear else ():
        names = [name_fact(derived.id) for derived in list_derived([fact.symbol], regulation.fakta)]
        problems[fact.id] = tuple(regulation.unclear[name] for name in names if name in regulation.unclear)
    return problems


def _collect_spacings(
    findings: list[ReadFinding], definitions: Definitions, reader: _Reader
) -> dict[str, tuple[Spacing, ...]]:
    """Return each check's spacings: those that follow from its conditions, then the declared ones."""
    terms = definitions.stages
    spacings: dict[str, tuple[Spacing, ...]] = {}
    for finding in findings:
        spacing = derive_spacing(finding, terms.date_names)
        spacings[finding.check] = (*spacings.get(finding.check, ()), *filter(None, [spacing]))
    for check in spacings:
        spacings[check] += terms.spacings.get(check, ())
    spacings[""] = terms.customs
    for check, spacing in ((check, spacing) for check, listed in spacings.items() for spacing in listed):
        for name in (spacing.least, spacing.most):
            if isinstance(name, str) and name not in reader.names:
                message, remedy = f"parameter `{name}` tidak dikenal", nearest(name, reader.names)
                reader.problems.append(Problem(message, "definisi.yaml", path=f"jadwal.jarak.{check}", remedy=remedy))
    followed = {}
    for check, listed in spacings.items():
        if listed:
            followed[check] = tuple(follow_working_days(spacing, reader.subjects) for spacing in listed)
    return followed


def is_shipped_file(file: str | None) -> bool:
    """Return whether a check is ours, also as an earlier release pinned it to a package. No office can reword it."""
    return Path(file or "").parent.name in shipped_regulations()


def _hold_computed(of: Type) -> Type:
    """Return the type of a name for a computed value. That holds 80% as 0.8, where a case holds it as 80."""
    return Type(Kind.SHARE, unit=RATIO) if of.kind is Kind.SHARE else of


class _Reader:
    """``subjects``: what the names stand for, those of quantities that were read included.

    ``doubts``: by each fact and quantity, the unclear expressions that it rests on.
    """

    def __init__(self, names: dict[str, Name], tables: Mapping[str, Derived], regulation: Regulation) -> None:
        self.doubts = _list_unclear_facts(regulation)
        self.rates = regulation.rates
        self.failing: set[str] = set()  # the names at which shipped checks cannot be read
        self.unclear: list[Problem] = []
        self.names = names
        self.tables = tables
        self.subjects = {name: one.subject for name, one in names.items()}
        self.problems: list[Problem] = []

    def order(self, papers: Mapping[str, tuple[str, ...]]) -> None:
        """Notes papers that nobody knows."""
        for name in dict.fromkeys(one for paper, earlier in papers.items() for one in (paper, *earlier)):
            if name not in self.names:
                remedy = nearest(name, self.names)
                self.problems.append(Problem(f"naskah `{name}` tidak dikenal", path="naskah_berurutan", remedy=remedy))

    def quantity(self, name: str, formula: Formula, *, optional: bool) -> tuple[ReadAmount, ...] | None:
        """Parse a quantity and declare its name. An ``optional`` one is dropped where the papers lack its fields."""
        before = len(self.problems)
        amounts = [
            self.amount(name, formula, one) for one in expand_rate_tables(name, formula, self.tables, self.problems)
        ]
        if optional and self.problems[before:]:
            del self.problems[before:]
            if amounts[-1] is None:  # an earlier alternative may be for a field that older papers lack
                return None
        self.subjects[name] = Subject(formula.judul, _hold_computed(Type(formula.tipe)))
        self.names[name] = Name(self.subjects[name], methodcaller("get", name), formula.tempat)
        read = tuple(one for one in amounts if one is not None)
        self.doubts[name] = self.doubt("besaran", name, formula, read)
        return read

    def doubt(self, sort: str, owner: str, at: Finding | Formula, trees: Sequence[object]) -> tuple[Problem, ...]:
        """Note what is unclear in a check or a quantity. Return that, with the doubts of the names that it reads."""
        found = []
        for tree in () if is_shipped_file(at.file) else trees:
            if doubt := find_doubt(tree, rates=self.rates):
                found.append(describe_unclear(f"{sort} `{owner}`", doubt, (at.file, at.line)))
        self.unclear += found
        for name in list_named(tuple(trees), {}) if any(self.doubts.values()) else ():
            found += self.doubts.get(name, ())
        return tuple(dict.fromkeys(found))

    def amount(self, name: str, formula: Formula, amount: Amount) -> ReadAmount | None:
        before = len(self.problems)
        elements, known = self.bind(amount.setiap, name, formula)
        condition = self.read(parse_statement, amount.bila, known, name, formula) if amount.bila else None
        if isinstance(amount.nilai, str):
            value = self.read(parse_expression, amount.nilai, known, name, formula)
        elif formula.tipe is Kind.SHARE:
            value = Literal(Decimal(amount.nilai) / 100, Type(Kind.SHARE))
        else:
            value = Literal(amount.nilai, Type(Kind.RUPIAH))
        if value is None or self.problems[before:]:
            return None
        if value.type.kind is not formula.tipe:
            message = f"`{amount.nilai}` berjenis `{value.type.kind.value}`"
            expected = f"nilai berjenis `{formula.tipe.value}`"
            self.problems.append(Problem(message, formula.file, formula.line, name, expected, kode="kondisi-salah"))
        return ReadAmount(elements, condition, value)

    def finding(self, check: Check, finding: Finding) -> ReadFinding | None:
        before = len(self.problems)
        elements, known = self.bind(finding.setiap, check.id, finding)
        values: dict[str, Expression] = {}
        rests_on: dict[str, tuple[str, ...]] = {}
        for name, words in finding.nilai.items():
            if (term := self.read(parse_expression, words, known, check.id, finding)) is not None:
                values[name] = term
                known[name] = Subject(name.replace("_", " "), _hold_computed(term.type))
                rests_on[name] = list_named(term, rests_on)
        tree = self.read(parse_statement, finding.bila, known, check.id, finding)
        is_shipped = is_shipped_file(finding.file)
        if is_shipped and (recounted := recount_named_days(tree, values)):
            values |= recounted
            known |= {name: evolve(known[name], type=term.type) for name, term in recounted.items()}
            tree = self.read(parse_statement, finding.bila, known, check.id, finding)
        told: list[str | Expression] = []
        for number, words in enumerate(BRACED.split(finding.pesan)):
            part = self.read(parse_expression, words, known, check.id, finding) if number % 2 else words
            if part:
                told.append(part)
        if is_shipped:
            told = name_working_days(told)
        right = [
            (place.name, value)
            for name, words in finding.seharusnya.items()
            if isinstance(place := self.read(parse_expression, name, known, check.id, finding), Symbol)
            and (value := self.read(parse_expression, words, known, check.id, finding)) is not None
        ]
        cures = tuple(filter(None, (self.cure(cure, known, check.id, finding) for cure in finding.perbaiki)))
        if tree is None or self.problems[before:]:
            return None
        deciding, said = list_named(tree, rests_on), list_named(tuple(told), rests_on)
        both = tuple(name for name in deciding if name in said)
        compared = both if len(both) > 1 else deciding
        named = tuple(values.items())
        trees = [tree, *values.values(), *told, *dict(right).values(), *cures]
        unclear = self.doubt("pemeriksaan", check.id, finding, trees)
        return ReadFinding(
            check.id, elements, named, tree, tuple(told), compared, tuple(right), finding.bertanya, cures, unclear
        )

    def cure(self, cure: Cure, known: Mapping[str, Subject], owner: str, at: Finding) -> ReadCure | None:
        """Parse a cure; None if it is faulty."""
        before = len(self.problems)
        condition = self.read(parse_statement, cure.bila, known, owner, at) if cure.bila else None
        # After `ada`, a name may also be a list or a whole paper.
        self.read(parse_statement, f"ada {cure.tempat}", known, owner, at)
        return None if self.problems[before:] else ReadCure(condition, cure.tempat, cure.cara)

    def bind(self, words: str, owner: str, at: Finding | Formula) -> tuple[tuple[Elements, ...], dict[str, Subject]]:
        """Parse ``setiap``; return its elements and every name known under it."""
        read = self.read(parse_elements, words, self.subjects, owner, at) if words else None
        elements, bound = read or ((), {})
        return elements, self.subjects | bound

    def read(
        self,
        parse: Callable[[str, Mapping[str, Subject]], Tree],
        words: str,
        known: Mapping[str, Subject],
        owner: str,
        at: Finding | Formula,
    ) -> Tree | None:
        try:
            return parse(words, known)
        except ConditionError as error:
            if is_shipped_file(at.file):
                self.failing.update(words[error.column - 1 :].partition(" ")[0].strip("(),[]").split("."))
            self.problems.append(
                Problem(error.describe(words), at.file, at.line, owner, error.expected, error.remedy, "kondisi-salah")
            )
            return None
