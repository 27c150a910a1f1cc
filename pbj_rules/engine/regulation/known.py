"""The names that a regulation's files declare, and the shapes of what names them.

Files are read twice: for what they declare, then, with that known, to see that every name leads somewhere.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any, Final

from attrs import define, field

from pbj_rules.engine.language.tree import And, Condition, Source, symbols_of
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Either, Field, Place, Record, Shape, Text, Wrapper, nearest
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.engine.language.parser import Vocabulary

__all__ = [
    "BRANCH_CONDITION",
    "CALCULATION",
    "CONDITION",
    "END",
    "ID",
    "JOIN",
    "LABEL",
    "NAME",
    "OTHERWISE",
    "RESULT",
    "ROW",
    "SHORT",
    "Known",
    "Named",
    "Single",
    "is_otherwise",
    "note_reserved",
    "note_rows",
]

END: Final = "selesai"  # in place of a row: the SOP is over
OTHERWISE: Final = "selain itu"

ID: Final = Text(pattern=r"[a-z0-9]+(?:-[a-z0-9]+)*", meaning="id: huruf kecil dan angka, dihubungkan `-`")
NAME: Final = Text(pattern=r"[a-z][a-z0-9_]*(?:\.[a-z][a-z0-9_]*)?", meaning="nama: huruf kecil, dihubungkan `_`")
LABEL: Final = Text(pattern=r"[0-9]+[a-z]?", meaning='label baris dalam tanda kutip, mis. "12b"')
ROW: Final = Text(pattern=r"[a-z0-9-]+(/|:)[a-z0-9-]+|semua", meaning="nama baris sop/label")
SHORT: Final = "seperti orang menyebutnya, bila lebih pendek"


@define(repr=False)
class Known:
    """What the files declare.

    ``names``: by sort (``peran``, ``dokumen`` …); ``anomalies``: of each row; ``gone``: where what lies over the files
    took a name out; ``taken``: single ids met so far; ``settings``: as `Regulation.setelan`.
    """

    names: dict[str, Any]
    vocabulary: Vocabulary
    labels: Mapping[str, Any]
    anomalies: Mapping[str, tuple[str, ...]]
    gone: Mapping[str, str] = field(factory=dict)
    sop: str = ""
    taken: set[tuple[str, str]] = field(factory=set)
    settings: Mapping[tuple[str, str], Any] = field(factory=dict)

    def without(self, name: str) -> str:
        """What to do about a name that is used still, though something took it out; empty for any other name."""
        gone = self.gone.get(name) or self.gone.get(name.partition("/")[0])  # a row goes with its SOP
        return f"ubah di sana juga: ia dihapus di {gone}" if gone else ""


@frozen
class Named(Wrapper):
    """The name of something that is declared elsewhere; read to the name, or to what ``give`` makes of it."""

    sort: str
    shape: Shape = ID
    give: Callable[[Known, str], Any] = lambda _, name: name

    def read(self, node: Node, place: Place) -> Any:
        name = self.shape.read(node, place)
        if name is INVALID or place.known is None:
            return name
        names = place.known.names[self.sort]
        if name not in names:
            remedy = place.known.without(name) or nearest(name, names) or f"periksa daftar {self.sort}"
            place.note(f"{self.sort} `{name}` tidak dikenal", "", remedy, kode="nama-tidak-dikenal")
            return None
        return self.give(place.known, name)


@frozen
class Single(Wrapper):
    """An id that is given once: in a regulation, or for a row's label in its table. ``what`` it is called."""

    sort: str
    shape: Shape = ID
    what: str = ""

    def read(self, node: Node, place: Place) -> Any:
        name = self.shape.read(node, place)
        if name is not INVALID and place.known is not None:
            full = f"{place.known.sop}/{name}" if self.shape is LABEL else name
            if (self.sort, full) in place.known.taken:
                other = "label" if self.shape is LABEL else "id"
                place.note(f"{self.what or self.sort} `{full}` tertulis dua kali", "", f"pakai {other} lain")
            place.known.taken.add((self.sort, full))
        return name


@frozen
class Target:
    """The label of a row of the same SOP, read to the row's id; or the end of the SOP."""

    def read(self, node: Node, place: Place) -> Any:
        if node.value == END:
            return END
        label = LABEL.read(node, place)
        if label is INVALID or place.known is None:
            return label
        sop, labels = place.known.sop, place.known.labels[place.known.sop]
        if label not in labels:
            remedy = place.known.without(f"{sop}/{label}") or nearest(label, labels) or "pilih baris SOP ini"
            place.note(f"baris tujuan `{sop}/{label}` tidak ada", "", remedy, kode="baris-tidak-dikenal")
        return f"{sop}/{label}"

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [LABEL.schema(), {"const": END}]}

    def expected(self) -> str:
        return f"{LABEL.expected()}, atau `{END}`"


@frozen
class Expression(Text):
    """A condition or a calculation in words, read to its tree; None where it cannot be read."""

    longest: int = 20_000
    meaning: str = "kondisi, mis. `jumlah_peserta >= kuorum_peserta`"
    joins: bool = False

    def read(self, node: Node, place: Place) -> Any:
        words = super().read(node, place)
        if words is INVALID or place.known is None:
            return words
        from pbj_rules.engine.language.lexer import ConditionError  # rules that were read before need no parser

        try:
            return self.parse(words, place)
        except ConditionError as error:
            place.note(error.describe(words), error.expected, error.remedy, kode="kondisi-salah")
            return None

    def parse(self, words: str, place: Place) -> Any:
        from pbj_rules.engine.language.parser import parse_condition

        if is_otherwise(words):
            remedy = "tulis syaratnya, mis. `tidak (…)`; tanpa `jika` berarti selalu"
            place.note(f"`{OTHERWISE}` hanya untuk cabang keputusan", "", remedy, kode="kondisi-salah")
            return None
        return self.validate(parse_condition(words, place.known.vocabulary), place)

    def validate(self, tree: Condition, place: Place) -> Condition | None:
        if not self.joins and any(symbol.source is Source.ELEMENT for symbol in symbols_of(tree)):
            remedy = "buat fakta turunan dan pakai fakta itu"
            place.note("`ada … dalam …` hanya dipakai dalam `turunan` suatu fakta", "", remedy)
            return None
        return tree


@frozen
class _BranchCondition(Expression):
    """A condition, or `selain itu`, which its decision turns into one."""

    meaning: str = f"kondisi, mis. `jumlah_peserta >= kuorum_peserta`, atau `{OTHERWISE}`"

    def read(self, node: Node, place: Place) -> Any:
        return And(()) if is_otherwise(str(node.value)) else super().read(node, place)


@frozen
class _Term(Expression):
    longest: int = 2_000
    meaning: str = "hitungan, mis. `lembar kali tarif`"

    def parse(self, words: str, place: Place) -> Any:
        from pbj_rules.engine.language.calculation_parser import parse_term

        return parse_term(words, place.known.vocabulary)


@frozen
class _Result(_Term):
    """A calculation where a text may stand too, whose spelling its error shows."""

    def parse(self, words: str, place: Place) -> Any:
        from pbj_rules.engine.language.lexer import ConditionError

        try:
            return super().parse(words, place)
        except ConditionError as error:
            is_capitalized = words[0].isupper() and not words.startswith("Rp")
            if is_capitalized or place.known.vocabulary.symbols.keys().isdisjoint(words.split()):
                spelling = f"bila ini teks, tulis `{{teks: {json.dumps(words, ensure_ascii=False)}}}`"
                error.remedy = spelling if is_capitalized or not error.remedy else f"{error.remedy}; {spelling}"
            raise


@frozen
class _Wording(_Term):
    meaning: str = "teks; `{nama}` di dalamnya diganti nilainya"

    def parse(self, words: str, place: Place) -> Any:
        from pbj_rules.engine.language.calculation_parser import parse_wording

        return parse_wording(words, place.known.vocabulary)


@frozen
class _Worded(Wrapper):
    """`{teks: …}`, read to the tree of that text."""

    shape: Shape = Record({"teks": Field(_Wording())})

    def read(self, node: Node, place: Place) -> Any:
        record = self.shape.read(node, place)
        return record if record is INVALID else record["teks"]


def is_otherwise(text: str) -> bool:
    """Return whether a branch's `jika` says that it holds when no other does."""
    return text.casefold().replace("_", " ").replace("-", " ").split() == OTHERWISE.split()


CONDITION: Final = Expression()
BRANCH_CONDITION: Final = _BranchCondition()
JOIN: Final = Expression(joins=True)
CALCULATION: Final = _Term()
_RESULTS: Final = (_Result(), _Worded())
RESULT: Final = Either(lambda node: _RESULTS[isinstance(node.value, dict)], _RESULTS)
TARGET: Final = Target()


def note_reserved(name: str, place: Place) -> None:
    """Notes a name that conditions could not tell from a word of their own."""
    from pbj_rules.engine.language.parser import RESERVED

    if name in RESERVED:
        place.note(f"`{name}` kata kondisi", "", "pakai nama lain")


def note_rows(rows: tuple[str, ...], place: Place) -> None:
    """Notes rows that no table has."""
    for row in rows:
        sop, _, label = row.partition("/")
        if label not in place.known.labels.get(sop, ()):
            place.note(f"baris `{row}` tidak ada", "sop/label", place.known.without(row), kode="baris-tidak-dikenal")
