"""Parses the condition of a branch into its typed tree. Such a condition only compares.

What checks and calculations may say besides, `check_parser` adds to this grammar.

Grammar (Indonesian words, lower case)::

    kondisi   = konjungsi { "atau" konjungsi }
    konjungsi = satuan { "dan" satuan }
    satuan    = "tidak" satuan | "(" kondisi ")" | keberadaan | perbandingan
    keberadaan = "ada" NAMA [ "dalam" KOLEKSI "dengan" satuan ]
    perbandingan = suku ( "=" | "!=" | "<" | "<=" | ">" | ">=" ) suku
                 | NAMA "salah" "satu" "dari" daftar | suku "antara" suku "dan" suku
                 | NAMA "kosong" | NAMA "memuat" ( kata | "salah" "satu" "dari" daftar )
    suku      = NAMA | bilangan | rupiah | persen | tanggal | "ya" | "tidak" | kata pilihan
    daftar    = "[" kata { "," kata } "]"
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Callable, Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any, Final, Generic, TypeVar, cast

from attrs import field

from pbj_rules.engine.language.lexer import END, ConditionError, Token, read_figures, tokens_of
from pbj_rules.engine.language.tree import (
    FRACTIONAL_KINDS,
    NUMBER_KINDS,
    RATIO,
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    IsEmpty,
    Kind,
    Literal,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
    Source,
    Symbol,
    Term,
    Type,
)
from pbj_rules.inputs.shapes import LAST_DAY
from pbj_rules.runtime.records import frozen
from pbj_rules.values.numbers import MAX_PLACES, round_decimal

if TYPE_CHECKING:
    from pbj_rules.engine.language.statements import Subject

__all__ = ["LAST_DAY", "OPERATORS", "RESERVED", "Parser", "Vocabulary", "parse_condition"]

Tree = TypeVar("Tree")
Part = TypeVar("Part")

RESERVED: Final = frozenset(
    {"ada", "antara", "atau", "dalam", "dan", "dari", "dengan", "hari"}
    | {"kosong", "memuat", "salah", "satu", "tidak", "ya"}
)
OPERATORS: Final = {operator.value: operator for operator in Operator}
_ORDERED: Final = (*NUMBER_KINDS, Kind.DAY)
_WHOLE_BESIDE_DECIMAL: Final = ({Kind.NUMBER, Kind.COUNT}, {Kind.NUMBER, Kind.DAYS})
DEEPEST: Final = 30
MAX_NUMBER: Final = 10**15  # the largest amount of any case; far within what every evaluator computes exactly
MAX_DAYS: Final = 10**6  # added to the last day of any case, this is still a day of the calendar
_CALCULATING: Final = re.compile(
    r"""[+*/"]|\s-\s|%\s+dari\s|"""
    r"""\b(kali|dibagi|dikurangi|terkecil|terbesar|selisih|banyaknya|setiap|hari (kerja|dari|libur))\s"""
)


@frozen
class Vocabulary:
    """The names that rules may use.

    ``collections``: those in which a condition looks a firm up, with their columns. ``lists``: those that only a
    calculation reads.
    """

    symbols: Mapping[str, Symbol]
    collections: Mapping[str, Mapping[str, Type]]
    lists: Mapping[str, Subject] = field(factory=dict)


def parse_condition(text: str, vocabulary: Vocabulary) -> Condition:
    """The typed tree of a condition. Raises ConditionError with the column of the first fault."""
    try:
        parser = _RuleParser(tokens_of(text), vocabulary)
        return parser.end(parser.condition())
    except ConditionError as error:
        reads_list = any(name in vocabulary.lists for name in re.findall(r"\bdalam\s+([\w.]+)", text))
        if reads_list or _CALCULATING.search(f"{text} "):
            raise _refuse_calculation(text, error.column) from None
        raise


def _refuse_calculation(text: str, column: int) -> ConditionError:
    """Proofs need conditions that only compare, so what is calculated gets a name."""
    quoted = " ".join(text.split()).replace("'", "''")
    fact = f"{{id: NAMA, judul: …, tipe: ya-tidak, turunan: {{nilai: '{quoted:.300}'}}}}"
    remedy = f"nyatakan di bawah `fakta:` fakta `{fact}`, lalu tulis `jika: NAMA = ya`"
    return ConditionError(
        "`jika` hanya membandingkan: ia tidak menghitung, membaca daftar, atau membaca teks", column, "", remedy
    )


class Parser(Generic[Tree]):
    """What all conditions have in common: how parts are joined, and how faults are told."""

    # Of each grammar: what follows `ada`, a term, two terms compared, and what else may follow a term.
    existence: Callable[..., Tree]
    term: Callable[..., Any]
    compared: Callable[..., Tree]
    predicate: Callable[..., Tree]

    def __init__(self, tokens: tuple[Token, ...]) -> None:
        self.tokens = tokens
        self.position = 0
        self.depth = 0

    def comparison(self) -> Tree:
        start, left = self.token, self.term(None)
        if self.token.text in OPERATORS:
            operator = OPERATORS[self.advance().text]
            return self.compared(left, operator, self.term(left.type), start)
        if self.accept("antara"):
            low = self.term(left.type)
            self.expect("dan")
            bounds = (Operator.GE, low), (Operator.LE, self.term(left.type))
            return cast(Tree, And(tuple(self.compared(left, operator, bound, start) for operator, bound in bounds)))
        return self.predicate(left, start)

    @property
    def token(self) -> Token:
        return self.tokens[self.position]

    def parse_series(self, parse: Callable[[], Part], separator: str) -> list[Part]:
        parts = [parse()]
        while self.accept(separator):
            parts.append(parse())
        return parts

    def condition(self) -> Tree:
        parts = self.parse_series(self.conjunction, "atau")
        return parts[0] if len(parts) == 1 else cast(Tree, Or(tuple(parts)))

    def conjunction(self) -> Tree:
        parts = self.parse_series(self.unit, "dan")
        return parts[0] if len(parts) == 1 else cast(Tree, And(tuple(parts)))

    def unit(self) -> Tree:
        self.depth += 1
        if self.depth > DEEPEST:
            raise self.error("kondisi bersarang terlalu dalam", expected=f"paling banyak {DEEPEST} tingkat")
        if self.accept("tidak"):
            tree = cast(Tree, Not(self.unit()))
        elif self.accept("("):
            tree = self.condition()
            self.expect(")")
        else:
            tree = self.existence() if self.accept("ada") else self.comparison()
        self.depth -= 1
        return tree

    def advance(self) -> Token:
        token = self.token
        if token.kind != END:
            self.position += 1
        return token

    def accept(self, text: str) -> bool:
        if self.token.text == text and self.token.kind != END:
            self.position += 1
            return True
        return False

    def expect(self, text: str) -> None:
        if not self.accept(text):
            raise self.error("kondisi tidak dapat dibaca", expected=f"`{text}`")

    def word(self, what: str) -> Token:
        token = self.advance()
        if token.kind != "word":
            raise self.error("kondisi tidak dapat dibaca", token, expected=what)
        return token

    def parse_day(self, token: Token) -> date:
        try:
            return date.fromisoformat(token.text)
        except ValueError:
            raise self.error(f"tanggal {token.text} tidak ada dalam kalender", token) from None

    def parse_figures(self, token: Token, most: int = MAX_NUMBER) -> Decimal:
        """Return the figures of a number, an amount or a share."""
        number = read_figures(token)
        if abs(number) > most:
            raise self.error("bilangan terlalu besar", token, expected=f"paling banyak {most}")
        return number

    def parse_number(self, token: Token, most: int = MAX_NUMBER) -> int | Decimal:
        """Return those figures as a case would hold them."""
        figures = self.parse_figures(token, most)
        number = round_decimal(figures)
        if number != figures:
            raise self.error("terlalu banyak angka di belakang koma", token, expected=f"paling banyak {MAX_PLACES}")
        return number

    def listed(self, value: Callable[[Type], Literal], of: Type) -> tuple[Literal, ...]:
        """``satu dari […]``"""
        self.expect("satu")
        self.expect("dari")
        self.expect("[")
        values = self.parse_series(lambda: value(of), ",")
        self.expect("]")
        return tuple(values)

    def end(self, parsed: Part) -> Part:
        if self.token.text.startswith("-"):
            raise self.error("tanda `-` tidak mengurangi", remedy="tulis `dikurangi`")
        if self.token.text == "dari":
            raise self.error("`dari` berlebih", remedy="sebelum `dari` harus persentase; untuk yang lain tulis `kali`")
        if self.token.kind != END:
            raise self.error(f"`{self.token.text}` berlebih", expected="dan, atau, atau akhir kondisi")
        return parsed

    def error(self, message: str, token: Token | None = None, expected: str = "", remedy: str = "") -> ConditionError:
        return ConditionError(message, (token or self.token).column, expected, remedy)

    def unknown(self, what: str, token: Token, names: Iterable[str]) -> ConditionError:
        close = difflib.get_close_matches(token.text, names, n=1, cutoff=0.5)
        remedy = f"mungkin maksudnya `{close[0]}`" if close else f"pakai {what} yang tertulis dalam berkas aturan"
        if close and _is_other_field(token.text, close[0]):
            remedy = f"nyatakan dahulu `{token.text}` dalam berkas aturan, atau pakai {what} yang sudah tertulis"
        return self.error(f"{what} `{token.text}` tidak dikenal", token, remedy=remedy)


def _is_other_field(typed: str, similar: str) -> bool:
    """Two amounts of a package look alike by their prefix alone, and one must not be offered for the other."""
    if not typed.startswith("paket.") or not similar.startswith("paket."):
        return False
    return not difflib.get_close_matches(typed.removeprefix("paket."), [similar.removeprefix("paket.")], cutoff=0.5)


class _RuleParser(Parser[Condition]):
    def __init__(self, tokens: tuple[Token, ...], vocabulary: Vocabulary) -> None:
        super().__init__(tokens)
        self.vocabulary = vocabulary
        self.bound: dict[str, Mapping[str, Type]] = {}

    def existence(self) -> Condition:
        token = self.word("nama fakta atau nama unsur")
        if not self.accept("dalam"):
            self.outside_element(token)
            symbol = self.resolve(token)
            if symbol.wajib:
                raise self.error(f"`{symbol.name}` wajib, jadi selalu ada", token, expected="fakta yang tidak wajib")
            return Present(symbol)
        collection = self.word("nama koleksi")
        if collection.text not in self.vocabulary.collections:
            raise self.unknown("koleksi", collection, self.vocabulary.collections)
        if token.text in self.vocabulary.symbols or token.text in RESERVED:
            raise self.error(f"nama unsur `{token.text}` sudah terpakai", token, remedy="pakai nama lain")
        self.expect("dengan")
        if self.bound:
            raise self.error("`ada … dalam …` tidak bersarang", token, remedy="pecah menjadi dua kondisi")
        self.bound[token.text] = self.vocabulary.collections[collection.text]
        condition = self.unit()
        self.bound.clear()
        return Exists(token.text, collection.text, condition)

    def predicate(self, left: Term, start: Token) -> Condition:
        if not isinstance(left, Symbol):
            raise self.error("perbandingan belum lengkap", expected="=, !=, <, <=, >, >= atau antara")
        self.outside_element(start)
        if self.accept("kosong"):
            return IsEmpty(self.of_kind(left, Kind.CHOICES, start))
        if self.accept("memuat"):
            name = self.of_kind(left, Kind.CHOICES, start)
            values = self.listed(self.choice, name.type) if self.accept("salah") else (self.choice(name.type),)
            return Contains(name, values)
        if self.accept("salah"):
            name = self.of_kind(left, Kind.CHOICE, start)
            return OneOf(name, self.listed(self.choice, name.type))
        raise self.error(
            "perbandingan belum lengkap", expected="=, !=, <, <=, >, >=, antara, kosong, memuat atau salah satu dari"
        )

    def outside_element(self, token: Token) -> None:
        """The condition on an element compares; a list fact or an optional fact is asked for beside it."""
        if self.bound:
            raise self.error(
                "di dalam `ada … dengan (…)` hanya perbandingan yang dipakai",
                token,
                remedy="tulis kondisi ini di luar kurung dengan `dan`",
            )

    def compared(self, left: Term, operator: Operator, right: Term, start: Token) -> Compare:
        if isinstance(left, Literal) and isinstance(right, Literal):
            raise self.error("perbandingan tanpa nama", start, expected="sedikitnya satu nama fakta atau parameter")
        columns = [side for side in (left, right) if isinstance(side, Symbol) and side.source is Source.ELEMENT]
        if self.bound and len(columns) != 1:
            raise self.error(
                "di dalam `ada … dengan (…)` satu sisi harus kolom unsur itu",
                start,
                remedy="tulis kondisi lain di luar kurung dengan `dan`",
            )
        for side in (left, right):
            if isinstance(side, Symbol) and not side.wajib and side.type.kind is not Kind.CHOICE:
                raise self.error(
                    f"`{side.name}` boleh tidak ada, jadi tidak dapat dibandingkan",
                    start,
                    expected=f"`ada {side.name}` atau `tidak ada {side.name}`",
                )
        if left == right:
            raise self.error("suatu nama dibandingkan dengan dirinya sendiri", start)
        if isinstance(left, Literal):
            left = self.fit_literal(left, right, start)
        if isinstance(right, Literal):
            right = self.fit_literal(right, left, start)
        kinds = {left.type.kind, right.type.kind}
        if len(kinds) > 1 and kinds not in _WHOLE_BESIDE_DECIMAL:
            raise self.refuse_kinds(left, right, start)
        if left.type.kind is Kind.CHOICES:
            raise self.error("daftar tidak dibandingkan", start, expected="kosong atau memuat")
        if operator not in (Operator.EQ, Operator.NE) and left.type.kind not in _ORDERED:
            raise self.error(f"jenis `{left.type.kind.value}` tidak berurutan", start, expected="= atau !=")
        return Compare(left, operator, right)

    def fit_literal(self, literal: Literal, name: Term, start: Token) -> Literal:
        """Return a number in the kind of the name that it is compared with, where it has one meaning there."""
        written, wanted = literal.type.kind, name.type.kind
        number: Any = literal.value
        if written is Kind.SHARE and name.type.unit == RATIO:
            return Literal(round_decimal(Decimal(number) / 100), Type(wanted))
        if written not in (Kind.COUNT, Kind.NUMBER) or wanted not in NUMBER_KINDS:
            return literal
        if wanted is Kind.SHARE and number != 0:  # 0,8 could mean 80%
            return literal
        if written is Kind.NUMBER and wanted not in FRACTIONAL_KINDS:
            message = f"jenis `{wanted.value}` hanya dibandingkan dengan bilangan bulat"
            raise self.error(message, start, remedy="tulis tanpa pecahan, atau pakai `tipe: bilangan`")
        return Literal(number, Type(wanted))

    def refuse_kinds(self, left: Term, right: Term, start: Token) -> ConditionError:
        kinds = {left.type.kind, right.type.kind}
        literal_kinds = {side.type.kind for side in (left, right) if isinstance(side, Literal)}
        remedy = "bandingkan dua hal yang sejenis"
        if Kind.RUPIAH in literal_kinds:
            remedy = "tulis yang bukan uang tanpa Rp"
        elif Kind.SHARE in kinds and literal_kinds - {Kind.SHARE}:
            remedy = "tulis persentase dengan tandanya, mis. `80%`"
        elif Kind.SHARE in kinds:
            remedy = "beri nama yang berupa persentase `tipe: persen`"
        message = f"jenis `{left.type.kind.value}` tidak dapat dibandingkan dengan `{right.type.kind.value}`"
        return self.error(message, start, remedy=remedy)

    def term(self, hint: Type | None) -> Term:
        token = self.advance()
        if token.kind == "number":
            is_days = hint is not None and hint.kind is Kind.DAYS
            number = self.parse_number(token, MAX_DAYS if is_days else MAX_NUMBER)
            return Literal(number, Type(Kind.COUNT if isinstance(number, int) else Kind.NUMBER))
        if token.kind == "share":  # a condition computes nothing, so it keeps 80% as a case does: 80
            return Literal(self.parse_number(token), Type(Kind.SHARE))
        if token.kind == "amount":
            return self.parse_rupiah(token)
        if token.kind == "day":
            day = self.parse_day(token)
            if day > LAST_DAY:
                raise self.error(f"tanggal {token.text} di luar batas", token, expected=f"paling akhir {LAST_DAY}")
            return Literal(day, Type(Kind.DAY))
        if token.kind != "word":
            raise self.error("suku kondisi tidak ada", token, expected="nama, bilangan, tanggal, ya atau tidak")
        if token.text in ("ya", "tidak"):
            return Literal(token.text == "ya", Type(Kind.FLAG))
        is_name = token.text in self.vocabulary.symbols
        if hint is not None and hint.kind is Kind.CHOICE and (token.text in hint.values or not is_name):
            return self.choice(hint, token)
        return self.resolve(token)

    def parse_rupiah(self, token: Token) -> Literal:
        amount = self.parse_number(token)
        if not isinstance(amount, int):
            raise self.error("syarat hanya menyebut rupiah bulat", token, remedy="tulis jumlahnya tanpa sen")
        return Literal(amount, Type(Kind.RUPIAH))

    def resolve(self, token: Token) -> Symbol:
        element, _, column = token.text.partition(".")
        if element in self.bound:
            columns = self.bound[element]
            if column not in columns:
                raise self.unknown("kolom", token, (f"{element}.{name}" for name in columns))
            return Symbol(token.text, Source.ELEMENT, columns[column])
        if token.text not in self.vocabulary.symbols:
            raise self.unknown("nama", token, self.vocabulary.symbols)
        return self.vocabulary.symbols[token.text]

    def choice(self, of: Type, token: Token | None = None) -> Literal:
        token = token or self.word("kata pilihan")
        if token.text not in of.values:
            # Only a slip of the pen gets a guess: another value of a decision is often its opposite.
            close = difflib.get_close_matches(token.text, of.values, n=1, cutoff=0.7)
            remedy = f"mungkin maksudnya `{close[0]}`" if close else f"pakai salah satu dari {', '.join(of.values)}"
            raise self.error(f"pilihan `{token.text}` tidak dikenal", token, remedy=remedy)
        return Literal(token.text, Type(Kind.CHOICE, of.values))

    def of_kind(self, symbol: Symbol, kind: Kind, token: Token) -> Symbol:
        if symbol.type.kind is not kind:
            message = f"`{symbol.name}` berjenis `{symbol.type.kind.value}`"
            raise self.error(message, token, expected=f"jenis `{kind.value}`")
        return symbol
