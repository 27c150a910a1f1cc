"""The arithmetic of field files up to 0.11.0, and its translation into an expression with the same values."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from pbj_rules.documents.fields.formulas.base import NAME, TERM, TERMS, Formula, find_split_number
from pbj_rules.documents.fields.formulas.expressions import MAX_PLACES
from pbj_rules.documents.fields.formulas.operands import Term
from pbj_rules.documents.fields.meanings import Value
from pbj_rules.engine.language.tree import BARE, Kind, Type
from pbj_rules.inputs import Node, shapes
from pbj_rules.inputs.declarations import Position, beside, key, locate
from pbj_rules.inputs.shapes import Flag, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["OLDER_FORMULAS", "OlderFormula"]


@frozen(kw_only=True)
class OlderFormula(Formula):
    """It has no value of its own. ``split_number``: a decimal such as `1,5` that one of its lists reads as two.

    ``quantities``: those of its names whose values are texts such as `2,5 m3`.
    """

    quantities: tuple[str, ...] = ()
    written_at: Position = locate("")
    split_number: str = beside(lambda node, _: _find_in_lists(node))

    @property
    def splits_divisor(self) -> bool:
        """Whether ``split_number`` stands among its divisors."""
        return False

    def translate(self, types: Mapping[str, Type]) -> dict[str, Any]:
        """Return the keys of the formula that replaces it. ``types``: those of the names that it reads."""
        raise NotImplementedError


@frozen(kw_only=True)
class Calculated(OlderFormula):
    """The sum of ``plus`` less that of ``minus``, multiplied by ``times`` and divided by the sum of ``over``."""

    plus: tuple[Term, ...] = key(TERMS, default=(), name="tambah", looks_at="bilangan")
    minus: tuple[Term, ...] = key(TERMS, default=(), name="kurang", looks_at="bilangan")
    times: tuple[Term, ...] = key(TERMS, default=(), name="kali", looks_at="bilangan")
    over: tuple[Term, ...] = key(TERMS, default=(), name="bagi", looks_at="bilangan")
    places: int | None = key(shapes.Integer(0, MAX_PLACES), default=None, name="desimal")
    sen: tuple[str, ...] = key(TupleOf(NAME), default=(), name="sen", looks_at="")
    at_most: Term | None = key(TERM, default=None, name="paling_banyak", looks_at="bilangan")
    at_least: Term | None = key(TERM, default=None, name="paling_sedikit", looks_at="bilangan")

    @property
    def splits_divisor(self) -> bool:
        return self.split_number in ",".join(map(str, self.over))

    def translate(self, types: Mapping[str, Type]) -> dict[str, Any]:
        text, is_rupiah = self._spell_value(types)
        keys = self._list_rounding(is_rupiah)
        for word, limit in (("terkecil", self.at_most), ("terbesar", self.at_least)):
            if limit is None:
                continue
            if text in types and (word == "terkecil" or isinstance(limit, str)):  # it counts as 0 where it is left out
                text = f"0 + {text}"
            text = f"{word} {_enclose(text)} dan {_enclose(_spell_term(limit, types))}"
        if keys.get("desimal") == 0 and not any(isinstance(limit, str) for limit in (self.at_most, self.at_least)):
            keys = {"pembulatan": "terdekat"}
        if not (self.times or self.over) and "kali Rp1" in text:
            keys["desimal"] = MAX_PLACES
        if self.over and not all(isinstance(term, int) and term > 0 for term in self.over):
            keys["bila_pembagi_nol"] = 0
        return {"nilai": text, **keys}

    def _spell_value(self, types: Mapping[str, Type]) -> tuple[str, bool]:
        """Return the expression without its limits, and whether it is an amount."""
        amounts = _has_amount((*self.plus, *self.minus), types) - _has_amount(self.over, types)
        amounts += sum(_has_amount([factor], types) for factor in self.times)
        is_rupiah = amounts > 0 or _has_amount((self.at_most, self.at_least), types)
        factors = [_spell_term(factor, types) for factor in self.times]
        divisors = [_enclose(_spell_sum(self.over, (), types))] if self.over else []
        shares = [at for at, factor in enumerate(self.times) if _is_kind(factor, Kind.SHARE, types)]
        if is_rupiah and shares and divisors == ["100"]:
            factors[shares[0]], divisors = str(self.times[shares[0]]), []
        if amounts > 1:
            divisors += ["Rp1"] * (amounts - 1)
        elif amounts < is_rupiah:
            factors += ["Rp1"] * (is_rupiah - amounts)
        text = "1" if self.times and not (self.plus or self.minus) else _spell_sum(self.plus, self.minus, types)
        if factors or divisors:
            text = _enclose(text) + "".join(f" kali {factor}" for factor in factors)
            text += "".join(f" dibagi {divisor}" for divisor in divisors)
        return text, is_rupiah

    def _list_rounding(self, is_rupiah: bool) -> dict[str, Any]:
        """A product went to the sen, and a quotient of whole numbers to a whole number. A sum was never rounded."""
        if not (self.times or self.over):
            return {}
        if self.places is not None:
            return {"desimal": self.places}
        if not self.over:
            return {} if is_rupiah else {"desimal": 2}
        names = [term for term in (*self.plus, *self.minus, *self.over) if isinstance(term, str)]
        names += [name for name in self.sen if name not in self.quantities]
        return {"bulat_seperti": list(dict.fromkeys(names))} if names else {"desimal": 0}


@frozen(kw_only=True)
class Days(OlderFormula):
    """How many days lie between two dates."""

    first: str = key(NAME, name="dari", looks_at="tanggal")
    last: str = key(NAME, name="sampai", looks_at="tanggal")

    def translate(self, types: Mapping[str, Type]) -> dict[str, Any]:  # noqa: ARG002  # dates have no units
        return {"nilai": f"hari dari {self.first} sampai {self.last}"}


@frozen(kw_only=True)
class Later(OlderFormula):
    """The day so many days after another. ``working``: by the office's calendar. ``weekdays``: Monday to Friday."""

    first: str = key(NAME, name="sesudah", looks_at="tanggal")
    days: Term = key(TERM, name="hari", looks_at="bilangan")
    weekdays: bool = key(Flag(), default=False, name="tanpa_akhir_pekan")
    working: bool = key(Flag(), default=False, name="hari_kerja")
    gives = Value("tanggal")

    def translate(self, types: Mapping[str, Type]) -> dict[str, Any]:  # noqa: ARG002  # it states its own unit
        unit = "hari kerja" if self.working or self.weekdays else "hari kalender"
        keys: dict[str, Any] = {"nilai": f"{self.first} + {self.days} {unit}"}
        if self.weekdays and not self.working:
            keys["tanpa_akhir_pekan"] = True
        return keys


OLDER_FORMULAS: Mapping[str, type[OlderFormula]] = {"hitung": Calculated, "hari": Days, "tanggal": Later}


def _find_in_lists(node: Node) -> str:
    return next(filter(None, map(find_split_number, node.value.values())), "")


def _is_kind(term: Term | None, kind: Kind, types: Mapping[str, Type]) -> bool:
    return isinstance(term, str) and types[term].kind is kind


def _has_amount(terms: Sequence[Term | None], types: Mapping[str, Type]) -> bool:
    return any(_is_kind(term, Kind.RUPIAH, types) for term in terms)


def _spell_term(term: Term, types: Mapping[str, Type]) -> str:
    """These formulas read 11% as 11."""
    return f"{term} dibagi 1%" if _is_kind(term, Kind.SHARE, types) else str(term)


def _spell_sum(plus: Sequence[Term], minus: Sequence[Term], types: Mapping[str, Type]) -> str:
    """Return a sum. Beside an amount, every number was one."""
    is_rupiah = _has_amount((*plus, *minus), types)

    def spell_part(term: Term) -> str:
        is_other = isinstance(term, str) and types[term].kind is not Kind.RUPIAH and types[term].unit != BARE
        return _spell_term(term, types) + (" kali Rp1" if is_rupiah and is_other else "")

    return " dikurangi ".join([" + ".join(map(spell_part, plus)) or "0", *map(spell_part, minus)])


def _enclose(text: str) -> str:
    return f"({text})" if " " in text else text
