"""Parses what a rule calculates: the expressions of checks, over the names of rules, and with units that must agree."""

from __future__ import annotations

from typing import Final, cast

from pbj_rules.engine.language.check_parser import CheckParser
from pbj_rules.engine.language.lexer import BRACED, ConditionError, Token, tokens_of
from pbj_rules.engine.language.parser import Vocabulary
from pbj_rules.engine.language.statements import Elements, Expression, Statement, Subject, Wording
from pbj_rules.engine.language.tree import BARE, Kind, Symbol, Type, get_kind
from pbj_rules.engine.language.units import NUMBERS, is_whole

__all__ = ["describe_misfit", "parse_term", "parse_wording"]

_MOST_ELEMENTS: Final = 2  # at once: each further one multiplies the rows that are read


def parse_term(text: str, vocabulary: Vocabulary) -> Expression | Statement:
    """Return the tree of a value or of a truth. Raises ConditionError with the column of the first fault."""
    parser = _CalculationParser(tokens_of(text, of_check=True), vocabulary)
    return parser.try_readings(parser.read_value, parser.read_truth)


def parse_wording(text: str, vocabulary: Vocabulary) -> Wording:
    """Return the tree of a text in which `{…}` stands for a value. Raises ConditionError."""
    parts: list[str | Expression] = []
    column = 1
    for number, words in enumerate(BRACED.split(text)):
        if number % 2:
            parts.append(_parse_braced(words, column, vocabulary))
        elif "{" in words or "}" in words:
            raise ConditionError("kurung kurawal tidak berpasangan", column, remedy="tulis nilai sebagai `{nama}`")
        else:
            parts.append(words)
        column += len(words) + 1
    return Wording(tuple(filter(None, parts)))


def _parse_braced(words: str, column: int, vocabulary: Vocabulary) -> Expression:
    try:
        parser = _CalculationParser(tokens_of(words, of_check=True), vocabulary)
        return parser.end(parser.term(None))
    except ConditionError as error:
        raise ConditionError(error.message, column + error.column - 1, error.expected, error.remedy) from None


def describe_misfit(tree: object, wanted: Kind, *, is_rounded: bool) -> tuple[str, str] | None:
    """Return why a tree cannot give a value of some kind, and what to do; None if it can."""
    kind = get_kind(tree)
    if kind not in NUMBERS or wanted not in NUMBERS:
        if kind is not wanted:
            return f"hitungan ini berjenis `{kind.value}`, bukan `{wanted.value}`", "perbaiki `tipe:` atau hitungannya"
        return ("hanya bilangan yang dibulatkan", "hapus `pembulatan:`") if is_rounded else None
    given = cast("Expression", tree).type
    if wanted is Kind.RUPIAH and kind is not Kind.RUPIAH and given.unit != BARE:
        return (
            "hitungan ini tidak memberi rupiah",
            "tulis uang dengan Rp, mis. `lembar kali Rp500`, atau perbaiki `tipe:`",
        )
    if wanted is not Kind.RUPIAH and kind is Kind.RUPIAH:
        return f"hitungan ini memberi rupiah, bukan `{wanted.value}`", "tulis `tipe: rupiah`"
    if is_whole(Type(wanted)) and not is_whole(given) and not is_rounded:
        remedy = "tambahkan `pembulatan:` ke-atas, ke-bawah, atau terdekat; atau tulis `tipe: bilangan`"
        return "hasilnya dapat berupa pecahan", remedy
    return None


class _CalculationParser(CheckParser):
    """A dotted name is one name here, as it is in a branch."""

    def __init__(self, tokens: tuple[Token, ...], vocabulary: Vocabulary) -> None:
        names = {name: Subject(symbol.title, symbol.type) for name, symbol in vocabulary.symbols.items()}
        super().__init__(tokens, {**vocabulary.lists, **names})
        self.vocabulary = vocabulary
        self.is_strict = True

    def read_value(self) -> Expression | Statement:
        return self.end(self.term(None))

    def read_truth(self) -> Expression | Statement:
        return self.end(self.condition())

    def subject(self, token: Token) -> Subject:
        first = token.text.partition(".")[0]
        if first in self.bound or (first in self.released and token.text not in self.names):
            return super().subject(token)
        if token.text in self.vocabulary.collections:
            remedy = "pakai `p.tercantum` untuk `p dalam penawar`, atau fakta dengan `turunan: {jika: …}`"
            raise self.error(f"`{token.text}` tidak dibaca oleh hitungan", token, remedy=remedy)
        if token.text not in self.names:
            raise self.unknown("nama", token, self.names)
        return self.names[token.text]

    def symbol(self, token: Token, of: Type) -> Symbol:
        self.subject(token)
        if token.text.partition(".")[0] in self.bound:
            return super().symbol(token, of)
        if token.text not in self.vocabulary.symbols:
            raise self.error(f"`{token.text}` bukan satu nilai", token, remedy=f"tulis `ada b dalam {token.text}`")
        return self.vocabulary.symbols[token.text]

    def field(self, token: Token) -> Symbol:
        if token.text in self.vocabulary.lists and token.text not in self.vocabulary.symbols:
            remedy = f"tulis mis. `banyaknya b dalam {token.text}`"
            raise self.error(f"`{token.text}` bukan satu nilai", token, remedy=remedy)
        return super().field(token)

    def predicate(self, left: Expression, start: Token) -> Statement:
        if self.token.text == "memuat" and left.type.kind in (*NUMBERS, Kind.DAY, Kind.FLAG):
            raise self.error(f"jenis `{left.type.kind.value}` tidak memuat kata", start, "teks, atau daftar pilihan")
        return super().predicate(left, start)

    def item_of(self, of: list[Token]) -> Subject:
        for token in of:
            if token.text not in self.vocabulary.lists:
                self.subject(token)
                expected = f"salah satu dari {', '.join(self.vocabulary.lists)}"
                raise self.error(
                    f"`{token.text}` bukan daftar", token, expected, "nyatakan daftarnya di bawah `koleksi:`"
                )
        return super().item_of(of)

    def elements(self, *, pairs: bool = False) -> tuple[Elements, ...]:
        start, outer = self.token, set(self.bound)
        found = super().elements(pairs=pairs)
        if taken := outer.intersection(element.name for element in found):
            raise self.error(f"nama unsur `{min(taken)}` sudah terpakai", start, remedy="pakai nama lain")
        if len(self.bound) > _MOST_ELEMENTS:
            expected, remedy = f"paling banyak {_MOST_ELEMENTS} sekaligus", "jadikan bagian dalamnya fakta tersendiri"
            raise self.error("terlalu banyak daftar yang bersarang", start, expected, remedy)
        return found
