"""What the rules made of a case: every decision with its reason, the words and the basis that it rests on."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.facts import describe_calculation, describe_cells
from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.python import compile_condition
from pbj_rules.engine.language.saying import say, say_reason, say_value
from pbj_rules.engine.language.settling import settle
from pbj_rules.engine.language.tree import Condition, Kind, Or, symbols_of
from pbj_rules.engine.language.writing import negate
from pbj_rules.engine.regulation.citations import Basis, Citation
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Anomaly, Fact
from pbj_rules.engine.result import Dokumen, Jejak, Keputusan, Sumber, restore_day
from pbj_rules.values.money import Money

__all__ = ["CaseTeller", "basis_in_short", "reading_of", "readings_used"]

_BASES: Final = {
    "tersurat": "tersurat, yaitu bunyi peraturan itu sendiri",
    "tafsir": "tafsir {}, yaitu bacaan atas hal yang tidak diatur jelas",
    "setelan-lokal": "setelan-lokal, yaitu angka yang ditetapkan kasus ini dan bukan peraturan",
}
_WHOSE_NUMBER: Final = {
    Basis.TEXT: "menurut peraturan",
    Basis.INTERPRETATION: "menurut tafsir",
    Basis.LOCAL_SETTING: "setelan kantor",
}
_BY_OFFICE: Final = "setelan-lokal, yaitu yang ditetapkan kantor dan bukan peraturan"


@frozen
class CaseTeller:
    """Tells the results of cases under one regulation."""

    regulation: Regulation

    def decision(self, decision: Keputusan) -> dict[str, str]:
        """A decision in words, each after what it is; how its anomalies are read is told by ``reading_of``."""
        branch = next(one for one in self.named(decision).cabang if one.aturan == decision.aturan)
        grounds = self.grounds(decision)
        cited = branch.cite(decision.parameter)
        said = cited.penjelasan if decision.rumusan == cited.kutipan else ""
        titles = {name: self.title(name) for name in decision.fakta}
        if self.named(decision).hari is not None:
            titles["tanggal"] = "Hari keputusan"
        told = {
            "karena": _explain_branch(self.named(decision), branch, {**decision.fakta, **decision.parameter}),
            "fakta": "; ".join(f"{titles[name]} = {self.value(name, value)}" for name, value in decision.fakta.items()),
            "parameter": "; ".join(self._parameter(name, one) for name, one in decision.parameter.items()),
            "hasil": "; ".join(_list_results(decision, branch)),
            **grounds,
            "penjelasan": said if said != grounds.get("isinya") else "",  # a layer explains most rules by its point
        }
        return {what: words for what, words in told.items() if words}

    def derivation(self, name: str, values: Mapping[str, Any]) -> str:
        """Return a derived fact with its reason. ``values``: the fact and its inputs, as a result holds them."""
        fact = self.regulation.fakta[name]
        lead = f"{fact.judul}: {self.value(name, values[name])}"
        if fact.condition is None:
            if fact.tipe is Kind.FLAG and fact.calculation is not None:
                said = say_calculation(fact.calculation.tree, values)
                return f"{lead}, karena syaratnya {'' if values[name] else 'tidak '}terpenuhi: {said}"
            return f"{lead}, {describe_calculation(fact, values)}"
        if values[name] and not fact.lookups:
            return f"{lead}, karena {_reason(fact.condition, values)}"
        return f"{lead}, karena syaratnya {'' if values[name] else 'tidak '}terpenuhi: {say(fact.condition, values)}"

    def list_derivations(self, decision: Keputusan, steps: Iterable[Jejak] = ()) -> list[str]:
        """Return the facts that were inferred for a decision, each after those that it rests on.

        ``steps``: the trace, which alone tells whether a list was read or a value was typed in its place.
        """
        values = {**decision.fakta, **decision.parameter}
        derived: set[str] = set()
        for step in steps:
            if step.jenis == "turunan" and step.baris == decision.baris and step.kesimpulan.items() <= values.items():
                values = {**step.premis, **values}
                derived.update(step.kesimpulan)
        lines: list[str] = []
        for fact in list_derived(self.named(decision).fakta, self.regulation.fakta):
            if fact.turunan is None and fact.id in values and (fact.id in derived or _has_inputs(fact, values)):
                lines += self.list_rows(fact.calculation.rule_lists, values) if fact.calculation else ()
                lines.append(self.derivation(fact.id, values))
        return list(dict.fromkeys(lines))

    def list_step_rows(self, step: Jejak, values: Mapping[str, Any]) -> Iterator[str]:
        """Do `list_rows` for the lists that a step of a trace calculated from, or made for a paper."""
        rule_lists = self.regulation.rule_lists
        if not rule_lists:
            return
        facts = [self.regulation.fakta[name] for name in step.kesimpulan] if step.jenis == "turunan" else []
        calculations = [fact.calculation for fact in facts if fact.calculation is not None]
        for decision in self.regulation.row(step.baris).keputusan:
            taken = [branch for branch in decision.cabang if branch.aturan == step.aturan]
            calculations += [result for branch in taken for _, result, _ in branch.list_results()]
        read = {name for calculation in calculations for name in calculation.rule_lists} | step.premis.keys()
        yield from self.list_rows([name for name in rule_lists if name in read], values)

    def list_rows(self, lists: Iterable[str], values: Mapping[str, Any]) -> Iterator[str]:
        """Yield a line for each row that held in some lists of rules."""
        typed = {name: restore_day(value) for name, value in values.items()}
        for name in lists:
            listed = self.regulation.koleksi[name]
            for row in listed.made.rows if listed.made else ():
                condition = row.condition.condition
                if settle(condition, typed):
                    reason = f"karena {_reason(condition, values)}" if symbols_of(condition) else "selalu"
                    yield f"{listed.judul} memuat {describe_cells(listed, row, values)}: {reason}"

    def list_links(self, decision: Keputusan, steps: Iterable[Jejak]) -> list[str]:
        """Return the chain of a decision: the facts that were inferred for it, then what it calculates."""
        branch = next(branch for branch in self.named(decision).cabang if branch.aturan == decision.aturan)
        lines = self.list_derivations(decision, steps)
        for _, calculation, _ in branch.list_results():
            lines += self.list_rows(calculation.rule_lists, {**decision.fakta, **decision.parameter})
        return list(dict.fromkeys((*lines, *_list_results(decision, branch))))

    def named(self, decision: Keputusan) -> Decision:
        """The decision as the rules have it."""
        return next(one for one in self.regulation.row(decision.baris).keputusan if one.id == decision.id)

    def grounds(self, of: Keputusan | Dokumen) -> dict[str, str]:
        """The words that a decision or a paper rests on, whose they are, and how surely they say it."""
        source = of.sumber if isinstance(of, Keputusan) else None
        if source is not None and source.regulasi == "kantor" and source.pasal in self.regulation.amended_title:
            quoted = {} if source.pasal in source.kutipan else {"bunyi peraturan": f"“{source.kutipan}”"}
            return {**quoted, "isinya": source.isi, "dasar": f"{of.dasar}, yaitu menurut {source.pasal}"}
        if isinstance(of, Keputusan) and source is not None and of.rumusan != of.kutipan:
            if source.regulasi == "kantor":
                return {"isinya": source.isi, "dasar": _BY_OFFICE}
            return {"bunyi peraturan": f"“{of.kutipan}”", "isinya": source.isi, "dasar": _BASES[of.dasar]}
        return {
            "bunyi peraturan": f"“{of.kutipan}”",
            **({"menurut": _law(source, of.kutipan), "isinya": source.isi} if source is not None else {}),
            "dasar": _BY_OFFICE if self._set_by_office(of) else _BASES[of.dasar].format(", ".join(of.anomali)),
        }

    def _set_by_office(self, of: Keputusan | Dokumen) -> bool:
        """Whether the rule that concluded this, or a number that it read, is a local setting of every case."""
        if of.dasar != Basis.LOCAL_SETTING.value:
            return False
        if not isinstance(of, Keputusan):  # a case can set numbers, but cannot add a paper to a row
            return True
        read = [self.regulation.parameter[name].citation for name in of.parameter]
        read += [branch.cite(of.parameter) for branch in self.named(of).cabang if branch.aturan == of.aturan]
        return any(citation.dasar is Basis.LOCAL_SETTING for citation in read)

    def settings(self, case: Case) -> list[tuple[str, str, str]]:
        """The numbers that a case set for itself: name, its value, the regulation's."""
        own = {name: self.regulation.parameter[name] for name in case.parameter}
        return [
            (one.judul, self.value(name, case.parameter[name]), self.value(name, one.nilai))
            for name, one in own.items()
        ]

    def title(self, name: str) -> str:
        """What a fact, a parameter or an earlier decision is called."""
        return self._called(name)[0]

    def value(self, name: str, value: Any) -> str:
        """A value of such a name, as people write its kind."""
        return say_value(value, self._called(name)[1])

    def kind(self, name: str) -> Kind:
        """Of which kind the values of such a name are."""
        return self._called(name)[1]

    def _called(self, name: str) -> tuple[str, Kind]:
        if name in self.regulation.parameter:
            parameter = self.regulation.parameter[name]
            return parameter.judul, parameter.tipe
        if name in self.regulation.fakta:
            fact = self.regulation.fakta[name]
            return fact.judul, fact.tipe
        decisions = (decision for row in self.regulation.rows() for decision in row.keputusan)
        return next((one.judul, Kind.CHOICE) for one in decisions if f"keputusan.{one.id}" == name)

    def _parameter(self, name: str, value: Money) -> str:
        parameter = self.regulation.parameter[name]
        said, own = self.value(name, value), self.value(name, parameter.nilai)
        whose = _WHOSE_NUMBER[parameter.citation.dasar]
        if parameter.citation.setelan and parameter.citation.setelan.dasar_hukum:
            whose = f"menurut {parameter.citation.setelan.dasar_hukum}"
        source = whose if said == own else f"setelan lokal kasus ini; {whose} {own}"
        return f"{self.title(name)} = {said} ({source})"


def _has_inputs(fact: Fact, values: Mapping[str, Any]) -> bool:
    if fact.calculation is not None and not all(name in values for name in fact.lists):
        return False
    return all(symbol.name in values or not symbol.wajib for symbol in fact.needed_to_derive)


def _list_results(decision: Keputusan, branch: Branch) -> Iterator[str]:
    """Yield each `hasil` with its value, and with the figures that it was calculated from."""
    for name, calculation, stand_in in branch.list_results():
        if name not in decision.hasil:  # a decision that was kept from other rules
            continue
        said = f"{name.replace('_', ' ')} = {say_value(decision.hasil[name], calculation.kind)}"
        if stand_in is None:
            yield said
        elif stand_in.name in decision.fakta:
            yield f"{said}, sebagaimana dijawab"
        else:
            yield f"{said}, yaitu {say_calculation(calculation.tree, {**decision.fakta, **decision.parameter})}"


def reading_of(anomaly: Anomaly) -> dict[str, str]:
    """What the text leaves open, how it was read, and how else it could be."""
    return {anomaly.id: anomaly.catatan, "bacaan yang diambil": anomaly.bacaan, "bacaan lain": anomaly.alternatif}


def _law(source: Sumber, quoted: str) -> str:
    """The article that a layer applies, with its words where the decision quotes others."""
    return source.pasal if quoted in source.kutipan else f"{source.pasal}: “{source.kutipan}”"


def basis_in_short(of: Keputusan | Dokumen | Citation) -> str:
    """``tersurat``, or ``tafsir AN-23``."""
    return " ".join((of.dasar, ", ".join(of.anomali))).rstrip()


def readings_used(of: Iterable[Keputusan | Dokumen]) -> list[str]:
    """The anomalies on whose reading these rest, each once."""
    return list(dict.fromkeys(name for one in of for name in one.anomali))


def _explain_branch(decision: Decision, taken: Branch, premises: Mapping[str, Any]) -> str:
    """Return why a branch was taken, by its condition as it is written."""
    stated = [branch for branch in decision.cabang if not branch.is_otherwise]
    if taken.is_otherwise and not stated:
        return "selalu berlaku"
    if taken.is_otherwise:
        denials = "; ".join(_reason(negate(branch.written), premises) for branch in stated)
        return f"selain itu: tidak ada cabang lain yang berlaku ({denials})"
    reason = _reason(taken.written, premises)
    if decision.is_ordered and taken is not stated[0]:
        return f"{reason}; cabang sebelumnya tidak berlaku"
    return reason


def _reason(tree: Condition, premises: Mapping[str, Any]) -> str:
    """The part of a condition that held, with the values that it read."""
    days = {symbol.name for symbol in symbols_of(tree) if symbol.type.kind is Kind.DAY}
    values = {name: date.fromisoformat(value) if name in days else value for name, value in premises.items()}
    for part in tree.parts if isinstance(tree, Or) else (tree,):
        known = all(symbol.name in values or not symbol.wajib for symbol in symbols_of(part))
        if known and compile_condition(part)(values, {}):
            return say_reason(part, premises)
    return say(tree, premises)
