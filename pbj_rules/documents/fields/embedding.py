"""The variables of a paper that embeds a template: those that it borrows, and those that it leaves open."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache, partial
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.fields.blanks import MissingList, Withheld
from pbj_rules.documents.fields.declared import Embedding, Fields
from pbj_rules.documents.fields.lineage import Lineage
from pbj_rules.documents.fields.meanings import Items, Meaning, Parts, Value, meaning_at, values_in
from pbj_rules.documents.fields.names import PROGRAM, known_names
from pbj_rules.documents.fields.records import LazyRecord

# What an embedded template reads in place of its own number, date and recipients, which would be the cover's.
RENAMED: Final = {"nomor": "nomor_dimuat", "tanggal": "tanggal_dimuat", "tembusan": "tembusan_dimuat"}
DOTS: Final = Withheld("……………………")
_OPEN: Final = Value("teks", (), "", PROGRAM, "dibiarkan terbuka", required=False)
# These load every regulation when they are walked, and hold no party or price.
_RULED: Final = ("keputusan", "fakta")


class EmbeddedVariables:
    """The variables of one embedding paper.

    Attributes:
        meanings: All of them. An open value has no place in the case, so nothing asks for it or is bound to it.
        borrowed: The names that only an embedded paper declares.
        changed: The names that `show` must give: borrowed ones, and those with an open part.
    """

    def __init__(self, fields: Fields, paper: str, embedding: Embedding) -> None:
        self._embedding = embedding
        self._shared = fields.shared.keys()
        own = known_names(fields, paper)
        self._lineage = Lineage(fields, paper, own)
        self._lineages = [Lineage(fields, other, known_names(fields, other)) for other in self.papers]
        cover = _list_declared(fields, paper)
        self.borrowed: dict[str, Meaning] = {}
        for other, lineage in zip(self.papers, self._lineages, strict=True):
            roles = (_list_declared(fields, other) - cover) & fields.roles.keys()  # a role never hides a value
            for name in lineage.names:
                if name not in own or name in roles:  # of a term that two forms declare, the first has its home
                    self.borrowed.setdefault(name, lineage.names[name])
        self._open = set(RENAMED.values())
        self._tables: set[str] = set()
        self.meanings: dict[str, Meaning] = {**own, **self.borrowed}
        for name in self.meanings.keys() - cover - set(_RULED):
            self.meanings[name] = self._open_parts(name, self.meanings[name])
        for name, renamed in RENAMED.items():
            self.meanings[renamed] = _open_whole(own[name])
        self._partly_open = {name.rsplit(".", depth)[0] for name in self._open for depth in range(1, 4)}
        self._partly_open |= {name.partition(".")[0] for name in embedding.replaced}
        self.changed = {*self.borrowed, *(name for name in self._partly_open if "." not in name)}

    @property
    def papers(self) -> list[str]:
        """The papers that it may embed."""
        return list(dict.fromkeys(self._embedding.papers.values()))

    def follow(self, names: Iterable[str]) -> tuple[str, ...]:
        """Return the dotted names that are not open, each followed by those of its inputs."""
        found: dict[str, None] = {}
        for name in names:
            if not self._is_within_open(name):
                found |= dict.fromkeys(self._follow(name))
        return tuple(name for name in found if not self._is_within_open(name))

    def show(self, name: str, meaning: Meaning, read: Callable[[], Any], read_own: Callable[[str], Any]) -> Any:
        """Return a value with dots for its open parts. Those are never read, so the paper does not rest on them."""
        if name in self._embedding.replaced:
            return read_own(self._embedding.replaced[name])
        if name in self._open:
            return self._fill_dots(name, meaning)
        if name not in self._partly_open:
            return read()
        if isinstance(meaning, Items):
            rows = read()
            if not rows or isinstance(rows, MissingList):
                return rows
            return [self.show(name, meaning.item, partial(rows.__getitem__, at), read_own) for at in range(len(rows))]
        assert isinstance(meaning, Parts)  # a single value has no parts
        parts = meaning.names

        def show_part(part: str) -> Any:
            return self.show(f"{name}.{part}", parts[part], lambda: read()[part], read_own)

        return LazyRecord(parts, show_part)

    def _fill_dots(self, name: str, meaning: Meaning) -> Any:
        if isinstance(meaning, Items):
            return [self._fill_dots(f"{name}[]", meaning.item)] if name in self._tables else []
        if isinstance(meaning, Parts):
            parts = meaning.names
            return LazyRecord(parts, lambda part: self._fill_dots(f"{name}.{part}", parts[part]))
        return DOTS

    def _open_parts(self, name: str, meaning: Meaning) -> Meaning:
        """Note what is open under a dotted name, and return its meaning without those places."""
        head = name.partition(".")[0]
        place = _find_place(meaning)
        if self._embedding.is_open(place) or self._rests_on_open(name):
            self._open.add(name)
            if place == f"isian.{name}":  # a table of the contract keeps one row to fill in; a computed one has none
                self._tables.add(name)
            return _open_whole(meaning)
        if head not in self._shared and head not in self.borrowed:
            return meaning
        if isinstance(meaning, Items):
            return Items(self._open_parts(name, meaning.item))
        if isinstance(meaning, Parts):
            return Parts({key: self._open_parts(f"{name}.{key}", inner) for key, inner in meaning.names.items()})
        return meaning

    def _rests_on_open(self, name: str) -> bool:
        """Return whether an embedded paper computes a value from one that is open, as the advance from the price."""
        head = name.partition(".")[0]
        if head not in self._shared and head not in self.borrowed:
            return False
        for lineage in self._lineages:
            if head in lineage.names:
                inputs = lineage.follow([name])[1:]
                return any(self._embedding.is_open(_find_place(meaning_at(lineage.names, read))) for read in inputs)
        return False

    def _follow(self, name: str) -> Iterable[str]:
        head = name.partition(".")[0]
        if head not in self.borrowed:
            return self._lineage.follow([name])
        return [read for lineage in self._lineages for read in lineage.follow([name])]

    def _is_within_open(self, name: str) -> bool:
        return any(name.rsplit(".", depth)[0] in self._open for depth in range(4))


@lru_cache(maxsize=8)  # as for the other names, which it walks
def build_embedded_variables(fields: Fields, paper: str) -> EmbeddedVariables:
    """Return the variables of a paper that embeds a template."""
    return EmbeddedVariables(fields, paper, fields.embeddings[paper])


def name_variables(fields: Fields, paper: str) -> dict[str, Meaning]:
    """Return the variables of a paper's template, with those of a template that it embeds."""
    if paper in fields.embeddings:
        return dict(build_embedded_variables(fields, paper).meanings)
    return known_names(fields, paper)


def _list_declared(fields: Fields, paper: str) -> set[str]:
    """Return the names of a paper's entries and formulas."""
    entries = {entry.name for entry in fields.entries_of(paper)}
    return entries | {formula.name for formula in fields.papers[paper].derived}


def _find_place(meaning: Meaning) -> str:
    """Return where a case states a value, a record or a table."""
    if isinstance(meaning, Value):
        return meaning.key.removeprefix("disusun dari ")
    first = next(values_in({"": meaning}), _OPEN)
    return first.key.rpartition(".")[0]


def _open_whole(meaning: Meaning) -> Meaning:
    if isinstance(meaning, Items):
        return Items(_open_whole(meaning.item))
    if isinstance(meaning, Parts):
        return Parts(_open_names(meaning.names))
    return evolve(meaning, origin=_OPEN.origin, key=_OPEN.key, required=False)


def _open_names(names: Mapping[str, Meaning]) -> dict[str, Meaning]:
    return {name: _open_whole(meaning) for name, meaning in names.items()}
