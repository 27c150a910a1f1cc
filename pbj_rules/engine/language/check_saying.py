"""Says checks and calculations in plain Indonesian; what they have in common with branches is said as theirs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Any

from attrs import evolve

from pbj_rules.engine.language.saying import Sayer, say_value
from pbj_rules.engine.language.statements import (
    AddMonths,
    Count,
    DaysBetween,
    Difference,
    Divisor,
    Elements,
    Expression,
    Extreme,
    HasWords,
    Holiday,
    Product,
    RuleList,
    Some,
    Statement,
    Subtrahend,
    Sum,
    Total,
    Wording,
)
from pbj_rules.engine.language.tree import AddDays, Kind, Literal, Not, Present, Source, Symbol, list_nodes
from pbj_rules.values.formatting import rangkai

__all__ = ["say_calculation", "say_elements", "say_statement"]


def say_statement(tree: Statement | Expression) -> str:
    """A condition of a check, or a value, as a clause."""
    return _CheckSayer({}).say(tree)


def say_calculation(tree: Statement | Expression | RuleList, values: Mapping[str, Any] | None = None) -> str:
    """Return what a rule calculates as a clause. A name in ``values`` is followed by its value."""
    rows = [part for part in list_nodes(tree) if isinstance(part, Elements)]
    return (_OneRowSayer if len(rows) == 1 else _CalculationSayer)(values or {}).say(tree)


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
            case HasWords(text, words, is_whole):
                return f"{self.say(text)} memuat {'kata ' if is_whole else ''}{self.any_of(words)}"
            case Not(HasWords(text, words, is_whole)):
                return f"{self.say(text)} tidak memuat {'kata ' if is_whole else ''}{self.any_of(words)}"
            case Holiday(day):
                return f"{self.say(day)} hari libur"
        return self.value(tree)

    def value(self, tree: Any) -> str:
        """A value that is computed; what is left is said as in rules."""
        match tree:
            case Literal(Decimal() as share, of) if of.kind is Kind.SHARE:
                return say_value(share * 100, Kind.SHARE)
            case Literal(str() as words, of) if of.kind is Kind.TEXT:
                return f"“{words}”"
            case Wording(pieces):
                said = (piece if isinstance(piece, str) else f"[{self.say(piece)}]" for piece in pieces)
                return f"“{''.join(said)}”"
            case Sum(parts):
                return self.join_parts(parts, "ditambah")
            case Product((Literal() as share, whole)) if share.type.kind is Kind.SHARE and type(whole) is not Divisor:
                return f"{self.say(share)} dari {self.operand(whole)}"
            case Product(parts):
                return self.join_parts(parts, "kali")
            case Extreme(word, first, second):
                return f"yang {word} dari {self.operand(first)} dan {self.operand(second)}"
            case Difference(one, other):
                return f"selisih {self.operand(one)} dan {self.operand(other)}"
            case AddDays(day, days, working):
                return self.shift_date(day, days, "hari kerja" if working else "hari")
            case AddMonths(day, number, unit):
                return self.shift_date(day, number, unit)
            case DaysBetween(first, last, working):
                return f"hari{' kerja' if working else ''} dari {self.say(first)} sampai {self.say(last)}"
            case Total(term, elements, _, condition, word):
                which = "" if condition is None else f" dengan {self.say(condition)}"
                lead = word if word == "jumlah" else f"yang {word} dari"
                return f"{lead} {self.operand(term, (Sum,))} untuk {self.say_elements(elements)}{which}"
            case Count(elements, condition):
                return f"banyaknya {self.among(elements, condition)}"
        return super().say(tree)

    def shift_date(self, day: Expression, number: Expression, unit: str) -> str:
        if isinstance(number, Subtrahend):
            return f"{self.say(day)} dikurangi {self.operand(number.part)} {unit}"
        return f"{self.say(day)} ditambah {self.operand(number)} {unit}"

    def join_parts(self, parts: Sequence[Expression], joint: str) -> str:
        """Say the parts of a sum or a product, each after its word."""
        looser = (Sum, Extreme, Total, Count) if joint == "kali" else (Extreme,)
        said = [self.operand(parts[0], looser)]
        for part in parts[1:]:
            if isinstance(part, Subtrahend):
                said += ["dikurangi", self.operand(part.part, (Sum, Extreme))]
            elif isinstance(part, Divisor):
                said += ["dibagi", self.operand(part.part)]
            else:
                said += [joint, self.operand(part, looser)]
        return " ".join(said)

    def operand(self, tree: Expression, looser: tuple[type, ...] = (Sum, Product, Extreme, Total, Count)) -> str:
        """Say a part, in brackets if it has one of the forms that would seem to take in its neighbours."""
        return f"({self.say(tree)})" if isinstance(tree, looser) else self.say(tree)

    def say_elements(self, elements: Sequence[Elements]) -> str:
        return say_elements(elements)

    def among(self, elements: tuple[Elements, ...], condition: Statement | None) -> str:
        which = self.say_elements(elements).replace("setiap ", "")
        return which if condition is None else f"{which} dengan {self.say(condition)}"

    def any_of(self, words: Sequence[Expression]) -> str:
        return " atau ".join(map(self.say, words))

    def name(self, symbol: Symbol) -> str:
        title = super().name(evolve(symbol, source=Source.PACKAGE))
        return f"{title} {symbol.name.partition('.')[0]}" if symbol.source is Source.ELEMENT else title


class _CalculationSayer(_CheckSayer):
    """Rules hold a list as the number of its rows."""

    def say_elements(self, elements: Sequence[Elements]) -> str:
        sizes = [self.values[name] for element in elements for name in element.of if name in self.values]
        counted = f" ({rangkai([f'{size} baris' for size in sizes])})" if sizes else ""
        return say_elements(elements) + counted


class _OneRowSayer(_CalculationSayer):
    """Where only one row is looked at, its letter tells the reader nothing."""

    def say_elements(self, elements: Sequence[Elements]) -> str:
        return super().say_elements([evolve(element, name="") for element in elements]).replace("  ", " ").rstrip()

    def name(self, symbol: Symbol) -> str:
        return self.title(symbol) if symbol.source is Source.ELEMENT else super().name(symbol)
