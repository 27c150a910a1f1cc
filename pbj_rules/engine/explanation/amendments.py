"""What two versions of a regulation have differently: in the order of its tables, in the words of both, and why."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import groupby
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.explanation.pieces import Piece, PieceTeller
from pbj_rules.engine.regulation.citations import Article, Basis, Citation, Override
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, Sop
from pbj_rules.values.formatting import rangkai

__all__ = ["Amendment", "Reason", "amendments", "by_reason"]

_FEW: Final = 2  # rows that are named one by one; more of them follow each other
RowPair = tuple[Row | None, Row | None]


@frozen
class Reason:
    """Why something is as it is now. ``pasal``: the article of a law that sets it, with ``kutipan``, its words;
    ``isi``: what it says, or how the text was read.
    """

    dasar: str
    anomali: tuple[str, ...] = ()
    pasal: str = ""
    kutipan: str = ""
    isi: str = ""

    @classmethod
    def of(cls, citation: Citation) -> Reason:
        article = citation.sumber.article(citation.kutipan) if citation.sumber is not None else None
        law = (article.pasal, article.kutipan) if article is not None else ("", "")
        if citation.setelan is not None:
            law = (citation.setelan.dasar_hukum, citation.setelan.kutipan)
        return cls(citation.dasar.value, citation.anomali, *law, citation.penjelasan)

    @classmethod
    def by_law(cls, article: Article, isi: str) -> Reason:
        return cls(Basis.TEXT.value, (), article.pasal, article.kutipan, isi)

    def __str__(self) -> str:
        return f"{self.sumber}: {self.isi}" if self.isi else f"{self.sumber}."

    @property
    def sumber(self) -> str:
        """What says so."""
        read = f"Tafsir {', '.join(self.anomali)}" if self.anomali else "Bunyi peraturan"
        own = "Setelan kantor, bukan peraturan" if self.dasar == Basis.LOCAL_SETTING.value else read
        return self.pasal or own


@frozen
class Amendment:
    """One thing that differs, with its words in both versions; None where it was not there, or is no longer.

    ``baris``: the rows at which it is told, by their new names where they have any; none for what stands at no row.
    ``jenis``, ``id``: which part of the rules it is; ``hal``: what people call it.
    """

    sop: str | None
    baris: tuple[str, ...]
    jenis: str
    id: str
    hal: str
    dahulu: str | None
    kini: str | None
    sebab: tuple[Reason, ...] = ()

    @property
    def tempat(self) -> str:
        """Where it stands, as people say it."""
        labels = [row.partition("/")[2] for row in self.baris]
        said = rangkai(labels) if len(labels) <= _FEW else f"{labels[0]} sampai dengan {labels[-1]}"
        return f"Baris {said}" if labels else ""


def by_reason(changes: Iterable[Amendment]) -> Iterator[tuple[list[Amendment], list[str]]]:
    """Changes that follow each other for the same reasons, with these; what was said above is only named again."""
    said: set[str] = set()
    for reasons, members in groupby(changes, lambda one: one.sebab):
        words = []
        for why in reasons:
            words.append(f"{why.sumber}, seperti di atas." if why.isi in said else str(why))
            said |= {why.isi} - {""}
        yield list(members), words


def amendments(old: Regulation, new: Regulation) -> tuple[Amendment, ...]:
    """Everything that differs, each thing once: a row that came or went as a whole, a number where it is first used."""
    rows = {name: row_pairs(old.sop.get(name), sop) for name, sop in new.sop.items()}
    pairs = (pair for of_sop in rows.values() for pair in of_sop)
    now = {one.id: other.id for one, other in pairs if one is not None and other is not None}
    return tuple(_Comparer(rows, PieceTeller(old, now), PieceTeller(new, {}), tuple(_laws(old, new))).all())


_At = tuple[str | None, tuple[str, ...]]  # an SOP and rows
_Named = Mapping[str | None, tuple[list[Piece], list[Piece]]]


@frozen
class _Comparer:
    """``rows``: those of the new version's SOPs, each beside what it was. ``laws``: what only the new version's laws
    change, by its names, and why.
    """

    rows: Mapping[str, list[RowPair]]
    before: PieceTeller
    after: PieceTeller
    laws: tuple[tuple[tuple[str, ...], Reason], ...]

    def all(self) -> Iterator[Amendment]:
        named = self.named()
        for sop, was, is_now in _beside(self.before.sops(), self.after.sops()):
            yield from self.compared((sop.id, ()), was, is_now)
            rows = self.rows.get(sop.id, [])
            yield from _renumbered(sop.id, rows)
            yield from _joined(one for pair in rows for one in self.row(*pair, named))
        for _, was, is_now in _beside(*named.get(None, ((), ()))):
            yield from self.compared((None, ()), was, is_now)

    def named(self) -> _Named:
        """What has a name of its own, of both versions, by the first row that uses it in both; None: at no row."""
        kept = {*self.before.now.values()}
        found: dict[str | None, tuple[list[Piece], list[Piece]]] = {}
        for piece, was, is_now in _beside(self.before.names(), self.after.names()):
            if (was is None or is_now is None) and piece.jenis in ("peran", "dokumen"):
                continue  # the rules that name it tell it
            rows = [row for piece in (is_now, was) if piece is not None for row in piece.baris]
            if was is not None and is_now is not None:
                rows = [row for row in rows if row in kept]
            place = found.setdefault(next(iter(rows), None), ([], []))
            for one, side in zip((was, is_now), place, strict=True):
                side += [one] if one is not None else []
        return found

    def row(self, one: Row | None, other: Row | None, named: _Named) -> Iterator[Amendment]:
        row = other or one
        assert row is not None  # a pair holds one at least
        old, new = named.get(row.id, ((), ()))
        was = self.before.row(one, old) if one is not None else None
        is_now = self.after.row(other, new) if other is not None else None
        yield from self.compared((row.sop, (row.id,)), was, is_now)

    def compared(
        self, at: _At, was: Piece | None, is_now: Piece | None, above: tuple[str, ...] = ()
    ) -> Iterator[Amendment]:
        """What differs in a piece, then in its parts. ``above``: what laws call the pieces that it belongs to."""
        if was is None or is_now is None:
            yield from (self.whole(at, piece, above, piece is was) for piece in (was, is_now) if piece is not None)
            return
        called = (f"{is_now.jenis} {is_now.id}", *above)
        if is_now.differs(was):
            words = (was.said, is_now.said) if was.said != is_now.said else (was.in_full, is_now.in_full)
            cited = [is_now.citation] if is_now.citation is not None else []
            yield _amendment(at, is_now, *words, self.reasons(cited, called))
        for _, one, other in _beside(was.parts, is_now.parts):
            yield from self.compared(at, one, other, called)

    def whole(self, at: _At, piece: Piece, above: tuple[str, ...], gone: bool) -> Amendment:
        """A piece that came with all its parts, or went."""
        called = (f"{piece.jenis} {piece.id}", *above)
        if gone:
            return _amendment(at, piece, piece.said, "", self.reasons((), called))
        return _amendment(at, piece, "", "\n".join(piece.whole), self.reasons(piece.citations, called))

    def reasons(self, citations: Iterable[Citation], called: Iterable[str]) -> tuple[Reason, ...]:
        """Why it is so now: by what a rule rests on, else by the law that changes what is called so."""
        cited = list(citations)
        found = [Reason.of(one) for one in cited if one.dasar is not Basis.TEXT or one.sumber is not None]
        found = found or next(filter(None, map(self.by_law, called)), [])
        return tuple(dict.fromkeys(found or map(Reason.of, cited)))

    def by_law(self, name: str) -> list[Reason]:
        """Why laws change what they call so."""
        return [why for changed, why in self.laws if any(f"{one} ".startswith(f"{name} ") for one in changed)]


def _laws(old: Regulation, new: Regulation) -> Iterator[tuple[tuple[str, ...], Reason]]:
    """What laws change from one version to the other, by the names of the parts; and why."""
    for name, point in new.pengecualian.items():
        if point != old.pengecualian.get(name):
            yield _changed(point), Reason.by_law(point.menurut[0], point.isi)
    for name, point in old.pengecualian.items():
        if name in new.dicabut:
            yield _changed(point), Reason.by_law(new.dicabut[name].menurut[0], new.dicabut[name].isi)
        elif name not in new.pengecualian:
            yield _changed(point), Reason.by_law(point.menurut[0], "tidak diterapkan versi baru.")


def _changed(point: Override) -> tuple[str, ...]:
    return (*point.mengubah, *(f"anomali {name}" for name in point.anomali))


def _amendment(at: _At, piece: Piece, dahulu: str, kini: str, sebab: tuple[Reason, ...]) -> Amendment:
    return Amendment(*at, piece.jenis, piece.id, piece.hal, dahulu or None, kini or None, sebab)


def _beside(before: Iterable[Piece], after: Iterable[Piece]) -> Iterator[tuple[Piece, Piece | None, Piece | None]]:
    """The pieces of both versions by their names, the newer first: in the new order, then what is gone."""
    old, new = ({piece.name: piece for piece in pieces} for pieces in (before, after))
    for name, piece in {**old, **new}.items():
        yield piece, old.get(name), new.get(name)


def _renumbered(sop: str, rows: Iterable[RowPair]) -> Iterator[Amendment]:
    """The rows that have another number, as one."""
    moved = [(one, other) for one, other in rows if one is not None and other is not None and one.label != other.label]
    if moved:
        was, is_now = (", ".join(row.label for row in side) for side in zip(*moved, strict=True))
        yield Amendment(sop, tuple(other.id for _, other in moved), "nomor", "", "Nomor baris", was, is_now)


def _joined(found: Iterable[Amendment]) -> Iterator[Amendment]:
    """The same, with rows that went one after the other for the same reason as one."""

    def run(of: tuple[int, Amendment]) -> object:
        number, one = of
        return one.sebab if (one.jenis, one.kini) == ("baris", None) else number

    for _, members in groupby(enumerate(found), run):
        one, *others = (each for _, each in members)
        if others:
            rows = [row for each in (one, *others) for row in each.baris]
            words = zip(rows, (each.dahulu for each in (one, *others)), strict=True)
            said = "\n".join(f"{row.partition('/')[2]}. {text}" for row, text in words)
            one = evolve(one, baris=tuple(rows), dahulu=said)
        yield one


def row_pairs(old: Sop | None, new: Sop) -> list[RowPair]:
    """Each row beside what became of it, in the order of the tables; None where it was not there, or is no longer.

    Numbers do not tell, since a new row moves the others.
    """
    before, after = tuple(old.baris.values()) if old is not None else (), tuple(new.baris.values())
    old_texts, new_texts = ([row.kegiatan for row in rows] for rows in (before, after))
    pairs: list[RowPair] = []
    for _, start, end, begin, stop in SequenceMatcher(None, old_texts, new_texts, autojunk=False).get_opcodes():
        pairs += _same_stretch(before[start:end], after[begin:stop])
    return list(_with_moved(pairs))


def _same_stretch(before: Sequence[Row], after: Sequence[Row]) -> Iterator[RowPair]:
    """A stretch of both tables: as many rows are the same ones, reworded perhaps; else their labels say which."""
    if len(before) == len(after):
        yield from zip(before, after, strict=True)
        return
    left = {row.label: row for row in before}
    found = [(left.pop(row.label, None), row) for row in after]
    yield from ((row, None) for row in left.values())
    yield from found


def _with_moved(pairs: Sequence[RowPair]) -> Iterator[RowPair]:
    """The same, with a row that went in one place and came in another as one."""
    gone = {one.kegiatan: one for one, other in pairs if one is not None and other is None}
    come = {other.kegiatan for one, other in pairs if one is None and other is not None}
    for one, other in pairs:
        if other is None:
            if one is not None and one.kegiatan not in come:
                yield one, None
        else:
            yield one or gone.get(other.kegiatan), other
