"""What people call the parts of a regulation: the short name of its files, else what follows from the full one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cached_property
from typing import Any

from attrs import frozen

from pbj_rules.engine.explanation.quotations import find_article, find_source, name_procedure_kind
from pbj_rules.engine.explanation.rules import activity_in_short, short_title
from pbj_rules.engine.language.saying import Sayer, say_choice, say_value
from pbj_rules.engine.language.tree import Condition, Kind, Literal, Source, Symbol, Term
from pbj_rules.engine.language.writing import push_negations
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Dokumen, Keputusan
from pbj_rules.values.money import Money

__all__ = ["ShortNames"]


@frozen
class ShortNames:
    """``words``: how papers say coded values."""

    regulation: Regulation
    words: Mapping[str, str]

    def role(self, role: str) -> str:
        of = self.regulation.peran[role]
        return of.singkat or of.nama

    def doer(self, row: Row) -> str:
        """Who does a row; empty where its table names nobody."""
        return self.role(row.pelaksana.peran) if row.pelaksana is not None else ""

    def paper(self, paper: str, title: str = "") -> str:
        """``title``: that of a paper which the regulation does not know."""
        of = self.regulation.dokumen.get(paper)
        return title if of is None else of.singkat or of.judul

    def sop(self, sop: str) -> str:
        of = self.regulation.sop[sop]
        return of.singkat or short_title(of.judul).removeprefix("SOP ")

    def row(self, row: Row) -> str:
        return row.singkat or activity_in_short(row)

    def place(self, row: str) -> str:
        """``SOP Tender/Seleksi, baris 8``, or ``Alur Penentuan metode, baris 7``."""
        sop, _, label = row.partition("/")
        return f"{self.procedure(sop)}, baris {label}"

    def procedure(self, sop: str) -> str:
        """``SOP Tender/Seleksi``. A procedure that is drawn from national law is nobody's SOP."""
        return f"{name_procedure_kind(self.regulation, sop)} {self.sop(sop)}"

    def source(self, cited: Keputusan | Dokumen) -> str:
        """Where the words shown for a decision or a paper stand; empty if they are its row's own."""
        return find_source(self.regulation, cited)

    def article(self, row: str, quotation: str = "") -> str:
        """The article that a row quotes in these words, by default for itself; empty if there is none."""
        ground = self.regulation.row(row).menurut
        quotation = quotation or (ground.kutipan if ground else "")
        return find_article(self.regulation, row, quotation) if quotation else ""

    def value(self, value: Any, kind: Kind | None = None) -> str:
        """A value of a fact, or the outcome of a decision."""
        if isinstance(value, list | tuple):
            return ", ".join(map(self.value, value)) or "tidak ada"
        if not isinstance(value, str) or kind in (Kind.DAY, Kind.TEXT):
            return say_value(value, kind)
        if value in self.words:
            return self.words[value]
        roles = self.regulation.peran
        parts = [value] if value in roles else say_choice(value).split()
        return " ".join(self.role(part) if part in roles else part for part in parts)

    def choice(self, fact: str, value: Any, kind: Kind | None = None) -> str:
        """A fact's value. Where two facts share a code, ``words`` names it for one of them, as `fact.code`."""
        return self.words.get(f"{fact}.{value}") or self.value(value, kind)

    def plain(self, text: str) -> str:
        """A text of the rules in which numbers, questions, choices, papers and rows stand as people call them."""

        def said(found: re.Match[str]) -> str:
            name, of = found[0], self.regulation
            if "/" in name:
                return self.place(name) if name.partition("/")[0] in of.sop else name
            if known := of.parameter.get(name) or of.fakta.get(name):
                return known.judul[:1].lower() + known.judul[1:]
            if name in self._choices:
                return self.value(name)
            return self.sop(name) if name in of.sop else self.paper(name, name)

        return re.sub(r"[a-z]+(?:-[a-z]+)*/[0-9]+[a-z]?\b|\b[a-z]+(?:[-_.][a-z0-9]+)+\b", said, text)

    @cached_property
    def _choices(self) -> frozenset[str]:
        decisions = (one for row in self.regulation.rows() for one in row.keputusan)
        answers = (value for fact in self.regulation.fakta.values() for value in fact.nilai)
        return frozenset((*answers, *(branch.nilai for one in decisions for branch in one.cabang)))

    def answer(self, condition: Condition, fact: str, numbers: Mapping[str, Money]) -> str:
        """The answers to a question for which a condition holds: ``kurang dari 3``."""
        return " ".join(_AnswerSayer(self, fact, numbers).say(condition).split())

    def branch_answer(self, branch: Branch, fact: str, numbers: Mapping[str, Money]) -> str:
        """Do `answer` for a branch. One that denies others says its whole range, as nobody reads it in order."""
        condition = branch.jika if branch.own_condition is None else push_negations(branch.jika)
        return self.answer(condition, fact, numbers)


class _AnswerSayer(Sayer):
    """Says conditions beneath the question that they are about, and of numbers only how much they are."""

    def __init__(self, names: ShortNames, fact: str, numbers: Mapping[str, Money]) -> None:
        super().__init__(numbers)
        self.names, self.fact = names, fact

    def name(self, symbol: Symbol) -> str:
        if symbol.name == self.fact:
            return ""
        if symbol.source is Source.PARAMETER:
            return say_value(self.values[symbol.name], symbol.type.kind)
        return super().name(symbol)

    def title(self, term: Term) -> str:
        return "" if isinstance(term, Symbol) and term.name == self.fact else super().title(term)

    def words(self, values: tuple[Literal, ...], joint: str) -> str:
        return f" {joint} ".join(self.names.value(one.value) for one in values)
