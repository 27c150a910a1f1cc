"""The decisions of rows: their branches, and what the text says to the letter where its reading differs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from operator import attrgetter
from typing import TYPE_CHECKING, Final

from attrs import evolve, field

from pbj_rules.engine.case.parts import limit_value
from pbj_rules.engine.language.normal import requires
from pbj_rules.engine.language.tree import And, Condition, Kind, Or, Present, Source, Symbol, Type, get_kind, symbols_of
from pbj_rules.engine.regulation.citations import ANOMALY, WORDS, Citation
from pbj_rules.engine.regulation.derivations import list_derived, with_inputs
from pbj_rules.engine.regulation.known import (
    BRANCH_CONDITION,
    CONDITION,
    ID,
    NAME,
    OTHERWISE,
    RESULT,
    TARGET,
    Named,
    Single,
    is_otherwise,
)
from pbj_rules.engine.regulation.ordering import exclude_conditions
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.inputs.declarations import Made, Position, beside, inline, key, locate
from pbj_rules.inputs.shapes import Choice, Flag, MapOf, Place, TupleOf, nearest
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.engine.language.statements import Calculation, Expression, Statement

STATUSES: Final = ("gagal", "dibatalkan", "kembali", "ditolak")
FIRST: Final = "pertama"
CASE_FACTS: Final = (Source.ANSWER, Source.PACKAGE, Source.APPLICANT)


@frozen(eq=False, kw_only=True)
class Branch:
    """One outcome of a decision: if ``jika`` holds, the decision is ``nilai`` and ``lanjut`` follows.

    ``hasil`` holds computed values by name; ``status`` is the status that the branch gives the case.
    ``teks`` is the condition as written. ``citations``: by each parameter that an office set, and by "" for none.
    Where ``jika`` also denies other branches, ``own_condition`` is its written part.
    """

    aturan: str = key(Single("aturan"), "id aturan, tunggal dalam peraturan")
    nilai: str = key(ID, "nilai keputusan")
    jika: Condition = key(
        BRANCH_CONDITION, "kondisi cabang; `selain itu` berlaku bila tidak ada cabang lain yang berlaku"
    )
    lanjut: str = key(TARGET, "label baris tujuan, atau `selesai`; tanpa ini seperti tanpa keputusan ini", "")
    citation: Citation = inline(Citation)
    status: str | None = key(Choice(STATUSES), "status yang ditetapkan cabang", None)
    hasil: Mapping[str, Expression | Statement] = key(
        MapOf(RESULT, NAME.pattern), "nilai yang dihitung, mis. tanggal akhir atau tagihan, atau `{teks: …}`", {}
    )
    dicatat: bool = key(Flag(), "tidak, bila cabang ini berarti tidak ada yang diputuskan", True)
    meniadakan: tuple[str, ...] = key(
        TupleOf(Named("fakta", NAME)), "fakta ya-tidak yang sesudahnya bernilai tidak, kecuali dijawab", ()
    )
    teks: str = beside(lambda node, _: str(node.value["jika"].value))
    written_at: Position = locate("jika")
    citations: Mapping[str, Citation] = field(factory=dict)
    own_condition: Condition | None = None

    @property
    def is_otherwise(self) -> bool:
        """Whether it is written as `selain itu`."""
        return is_otherwise(self.teks)

    @property
    def written(self) -> Condition:
        """Its condition as it is written. That of `selain itu` has no part."""
        return self.own_condition or self.jika

    def complete(self, at: Place) -> Branch:
        """Check its results, and return it with the citation of any number that an office or a layer has set.

        Its decision calls this, once ``jika`` is the whole condition.
        """
        for name, term in self.hasil.items():
            if term is not None and self.jika is not None:
                self.check_computed(term, at.at("hasil", name))
        trees = [tree for tree in (self.jika, *self.hasil.values()) if tree is not None]
        symbols = [symbol for tree in trees for symbol in symbols_of(tree)]
        symbols += _list_calculation_inputs(symbols, at.known.names["fakta"])
        read = [symbol.name for symbol in symbols if symbol.source is Source.PARAMETER]
        if setting := at.known.settings.get(("aturan", self.aturan)):
            return evolve(self, citation=setting.replace(self.citation))
        numbers = [at.known.names["parameter"][name] for name in read]
        said = [number.citation for number in numbers if number.citation.sumber is not None]
        lawful = said[0] if said and self.citation.sumber is None else self.citation
        local = {
            number.id: setting.cite(self.citation, f"{number.judul} {number.amount}")
            for number in numbers
            if (setting := at.known.settings.get(("parameter", number.id)))
            and (number.citation.setelan or lawful.sumber)
        }
        if local:
            return evolve(self, citation=next(iter(local.values())), citations={**local, "": lawful})
        return evolve(self, citation=lawful)

    def cite(self, parameters: Iterable[str]) -> Citation:
        """Return the citation for a case in which the condition held through these parameters."""
        return next((self.citations[name] for name in (*parameters, "") if name in self.citations), self.citation)

    def list_results(self) -> Iterator[tuple[str, Calculation, Symbol | None]]:
        """Yield each of ``hasil``, with the fact that is asked in its place if it can be without a value."""
        for name, tree in self.hasil.items():
            if tree is None:  # loading has refused it
                continue
            from pbj_rules.engine.language.statements import Calculation  # most branches have no results

            kind = get_kind(tree)
            kind = Kind.NUMBER if kind is Kind.AMOUNT else kind
            calculation = Calculation(tree, kind)
            if calculation.is_certain:
                yield name, calculation, None
            else:
                title = name.replace("_", " ").capitalize()
                asked = Symbol(f"hasil-{self.aturan}-{name.replace('.', '-')}", Source.ANSWER, Type(kind), title)
                yield name, Calculation(tree, kind, most=limit_value(kind)), asked

    def check_computed(self, term: Expression | Statement, at: Place) -> None:
        """The names that a branch computes from have a value when it holds."""
        from pbj_rules.engine.language.statements import Calculation  # most branches have no results

        for symbol in () if Calculation(term, get_kind(term)).may_settle else symbols_of(term):
            if not symbol.wajib and not requires(self.jika, Present(symbol)):
                remedy = f"tambahkan `ada {symbol.name}` pada setiap kemungkinan dalam `jika`"
                at.note(f"`{symbol.name}` boleh tidak ada, jadi belum tentu dapat dihitung", "", remedy)


@frozen(eq=False, kw_only=True)
class LiteralBranch:
    """What printed words give, taken to the letter: if ``jika`` holds, ``nilai``."""

    nilai: str = key(ID, "nilai keputusan, salah satu nilai cabang bacaan")
    jika: Condition = key(CONDITION, "kondisi menurut bunyi kata-katanya")
    kutipan: str = key(WORDS, "kata-kata peraturan, persis")


@frozen(eq=False, kw_only=True)
class LiteralWording:
    """The wording of a decision where it differs from the reading taken; read by the prover, never evaluated.

    ``anomali``: what the register says about the difference.
    """

    anomali: tuple[str, ...] = key(
        TupleOf(Named("anomali", ANOMALY), 1), "anomali yang menjembatani kata-kata ini dan bacaan yang dipakai"
    )
    cabang: tuple[LiteralBranch, ...] = key(TupleOf(Made(LiteralBranch), 1))


@frozen(kw_only=True)
class DecisionDay:
    """The papers whose dates say when a decision is taken. Its rules read that day as `tanggal`."""

    naskah: str = key(ID, "naskah yang tanggalnya menjadi hari keputusan, satu setiap kunjungan")
    sesudah: tuple[str, ...] = key(TupleOf(ID), "naskah langkah-langkah sebelumnya", ())
    sebelum_diulang: tuple[str, ...] = key(TupleOf(ID), "naskah di antara satu kunjungan dan berikutnya", ())


@frozen(eq=False, kw_only=True)
class Decision:
    """A decision of a row; exactly one of its branches holds once its facts are known.

    ``fakta``: those that its branches read, in the order in which they name them.
    """

    id: str = key(Single("keputusan"))
    judul: str = key(WORDS)
    pilih: str = key(Choice((FIRST,)), "pertama: cabang pertama yang berlaku; tanpa ini tepat satu harus berlaku", "")
    cabang: tuple[Branch, ...] = key(TupleOf(Made(Branch), 1))
    tanya_bila_perlu: tuple[str, ...] = key(
        TupleOf(Named("fakta", NAME)), "fakta yang baru ditanyakan bila tanpa itu tidak ada cabang yang berlaku", ()
    )
    hari: DecisionDay | None = key(Made(DecisionDay), "hari keputusan diambil; tanpa ini tanggal kasus", None)
    fakta: tuple[Symbol, ...] = field(init=False)
    harfiah: LiteralWording | None = key(
        Made(
            LiteralWording,
            "bunyi teks apa adanya, bila berbeda dari bacaan; dibuktikan celahnya, tidak pernah dijalankan",
        ),
        "bunyi teks apa adanya, bila berbeda dari bacaan",
        None,
    )

    @fakta.default
    def _fakta(self) -> tuple[Symbol, ...]:
        trees = [tree for branch in self.cabang for tree in (branch.jika, *branch.hasil.values())]
        read = [symbol for tree in trees for symbol in symbols_of(tree) if symbol.source in CASE_FACTS]
        return tuple(dict.fromkeys(read))

    @property
    def is_occasional(self) -> bool:
        """Whether most cases pass it without a decision in their result."""
        return not all(branch.dicatat for branch in self.cabang)

    @property
    def is_ordered(self) -> bool:
        """Whether the first branch that holds is taken."""
        return self.pilih == FIRST

    def list_required(self) -> list[Symbol]:
        """Return the facts without which no branch is taken. The others are needed by some branches only."""
        tested = [branch for branch in self.cabang if not branch.is_otherwise]
        if self.is_ordered:
            tested = tested[:1]
        read = {symbol for branch in tested for symbol in symbols_of(branch.jika)}
        return [fact for fact in self.fakta if fact in read and fact.wajib and fact.name not in self.tanya_bila_perlu]

    def check(self, at: Place) -> Decision:
        self.check_wording(at)
        fallbacks = [number for number, branch in enumerate(self.cabang) if branch.is_otherwise]
        for number in fallbacks[1:]:
            message = f"`{OTHERWISE}` hanya untuk satu cabang"
            at.at("cabang", number, "jika").note(message, "", "tulis syarat cabang ini", kode="kondisi-salah")
        branches = self.cabang
        if (self.is_ordered or fallbacks) and all(branch.jika is not None for branch in branches):
            branches = _exclude_branches(branches, is_ordered=self.is_ordered)
        completed = [branch.complete(at.at("cabang", number)) for number, branch in enumerate(branches)]
        return evolve(self, cabang=tuple(completed))

    def check_wording(self, at: Place) -> None:
        """The letter of the text gives a value of the decision, from the facts that the decision asks for."""
        values = [branch.nilai for branch in self.cabang]
        for number, literal in enumerate(self.harfiah.cabang if self.harfiah is not None else ()):
            here = at.at("harfiah", "cabang", number)
            for symbol in symbols_of(literal.jika):
                if symbol.source in CASE_FACTS and symbol not in self.fakta:
                    here.note(f"fakta `{symbol.name}` tidak dibaca cabang keputusan ini", "fakta yang dibaca cabangnya")
            if literal.nilai not in values:
                remedy = nearest(literal.nilai, values) or "periksa daftar nilai"
                here.note(f"nilai `{literal.nilai}` tidak dikenal", "", remedy)


def _exclude_branches(branches: tuple[Branch, ...], *, is_ordered: bool) -> tuple[Branch, ...]:
    """Return the branches with conditions of which exactly one holds."""
    written = [None if branch.is_otherwise else branch.jika for branch in branches]
    excluded = []
    for branch, condition in zip(branches, exclude_conditions(written, is_ordered=is_ordered), strict=True):
        excluded.append(evolve(branch, jika=condition, own_condition=branch.jika))
    return tuple(excluded)


def direct_branches(decisions: Iterable[Decision], onward: str) -> tuple[Decision, ...]:
    """Return a row's decisions with a target for every branch: that of the decision before it, else ``onward``."""
    directed: list[Decision] = []
    for decision in sorted(decisions, key=attrgetter("is_occasional")):
        if all(branch.lanjut for branch in decision.cabang):
            directed.append(decision)
            continue
        ways: dict[str, list[Condition]] = {}
        for earlier in directed[-1].cabang if directed else ():
            ways.setdefault(earlier.lanjut, []).append(earlier.jika)
        branches: list[Branch] = []
        for branch in decision.cabang:
            branches += _direct_branch(branch, ways or {onward: []})
        directed.append(evolve(decision, cabang=tuple(branches)))
    return tuple(directed)


def _direct_branch(branch: Branch, ways: Mapping[str, list[Condition]]) -> Iterator[Branch]:
    if branch.lanjut or len(ways) == 1:
        yield evolve(branch, lanjut=branch.lanjut or next(iter(ways)))
        return
    for target, conditions in ways.items():
        name = f"{branch.aturan}-ke-{target.rpartition('/')[2]}"
        yield evolve(branch, aturan=name, lanjut=target, jika=And((branch.jika, Or(tuple(conditions)))))


def _list_calculation_inputs(symbols: list[Symbol], declared: Mapping[str, object]) -> tuple[Symbol, ...]:
    """Return all that the calculated facts behind some names rest on. A faulty file has no whole facts."""
    if not any(isinstance(fact := declared.get(symbol.name), Fact) and fact.is_derived for symbol in symbols):
        return ()
    facts = {name: fact for name, fact in declared.items() if isinstance(fact, Fact)}
    calculated = [fact.symbol for fact in list_derived(symbols, facts) if fact.calculation is not None]
    return with_inputs(calculated, facts)
