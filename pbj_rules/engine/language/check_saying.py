"""Says what a check looks for in plain Indonesian; what it has in common with rules is said as theirs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import Any, Final

from attrs import evolve

from pbj_rules.engine.language.saying import Sayer
from pbj_rules.engine.language.statements import (
    Count,
    DaysBetween,
    Difference,
    Elements,
    Expression,
    HasWords,
    Holiday,
    Product,
    Some,
    Statement,
    Sum,
    Total,
)
from pbj_rules.engine.language.tree import Kind, Literal, Not, Present, Source, Symbol
from pbj_rules.values.formatting import rangkai

__all__ = ["say_elements", "say_statement"]


def say_statement(tree: Statement | Expression) -> str:
    """A condition of a check, or a value, as a clause."""
    return _SAYER.say(tree)


def say_elements(elements: Iterable[Elements]) -> str:
    """``setiap penawar p``; of two elements of one list ``setiap dua penawar a dan b``."""
    said: list[str] = []
    for one in elements:
        if one.after:
            said[-1] = f"{said[-1].replace(' ', ' dua ', 1)} dan {one.name}"
        else:
            lists = rangkai([" ".join(reversed(path.replace("_", " ").split("."))) for path in one.of])
            said.append(f"{'setiap' if not said else 'dan setiap'} {lists} {one.name}")
    return " ".join(said)


class _CheckSayer(Sayer):
    def say(self, tree: Any) -> str:
        match tree:
            case Some(elements, condition):
                return f"ada {self.among(elements, condition)}"
            case Not(Some() as some):
                return f"tidak {self.say(some)}"
            case Present(name):
                return f"{self.name(name)} ada"
            case Not(Present(name)):
                return f"{self.name(name)} tidak ada"
            case HasWords(text, words):
                return f"{self.say(text)} memuat {self.any_of(words)}"
            case Not(HasWords(text, words)):
                return f"{self.say(text)} tidak memuat {self.any_of(words)}"
            case Holiday(day):
                return f"{self.say(day)} hari libur"
        return self.value(tree)

    def value(self, tree: Any) -> str:
        """A value that is computed; what is left is said as in rules."""
        match tree:
            case Literal(Decimal() as share):
                return f"{share * 100:f}".rstrip("0").rstrip(".").replace(".", ",") + "%"
            case Literal(str() as words, of) if of.kind is Kind.TEXT:
                return f"“{words}”"
            case Sum(parts):
                return " ditambah ".join(map(self.say, parts))
            case Product(parts):
                joint = " dari " if isinstance(parts[0], Literal) else " kali "
                return joint.join(map(self.say, parts))
            case Difference(one, other):
                return f"selisih {self.say(one)} dan {self.say(other)}"
            case DaysBetween(first, last, working):
                return f"hari{' kerja' if working else ''} dari {self.say(first)} sampai {self.say(last)}"
            case Total(term, elements):
                return f"jumlah {self.say(term)} untuk {say_elements(elements)}"
            case Count(elements, condition):
                return f"banyaknya {self.among(elements, condition)}"
        return super().say(tree)

    def among(self, elements: tuple[Elements, ...], condition: Statement | None) -> str:
        which = say_elements(elements).replace("setiap ", "")
        return which if condition is None else f"{which} dengan {self.say(condition)}"

    def any_of(self, words: Sequence[Expression]) -> str:
        return " atau ".join(map(self.say, words))

    def name(self, symbol: Symbol) -> str:
        title = super().name(evolve(symbol, source=Source.PACKAGE))
        return f"{title} {symbol.name.partition('.')[0]}" if symbol.source is Source.ELEMENT else title


_SAYER: Final = _CheckSayer({})
