"""The points of layers that lie on each other: which of them stand, with which words, and what each changes.

A point holds on for as long as its words stand in the newest text of their article. Where a later law changed them,
its layer says so: under the same id what differs, or that the point has ended.
"""

from __future__ import annotations

from collections.abc import Iterable
from os.path import dirname
from typing import Final

from attrs import evolve, field, frozen

from pbj_rules.engine.regulation.citations import Article, Ended, Override, Passage
from pbj_rules.engine.regulation.differences import changes_in
from pbj_rules.engine.regulation.laws import Law, newest
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node, merge_nodes
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.shapes import Place, nearest, read_shape

__all__ = ["CHANGES", "Points", "Standing"]

CHANGES: Final = "ubah"  # the key of a point that holds what it changes in the rule files


@frozen
class Standing:
    """A point that stands, and its place in the file of the layer that last wrote it."""

    override: Override
    place: Place


@frozen
class _Written:
    """A point as the layers write it, each laid over those beneath; ``writer``: the number of the law that it cites."""

    node: Node
    place: Place
    writer: int


@frozen
class Points:
    """The points after each layer, the lowest first, and what is wrong with them.

    ``changes``: where each layer says what it changes, by the id of its point.
    """

    laws: list[Law] = field(factory=list)
    places: list[Place] = field(factory=list)
    written: dict[str, _Written] = field(factory=dict)
    ended: dict[str, Ended] = field(factory=dict)
    changes: list[dict[str, Place]] = field(factory=list)
    problems: list[Problem] = field(factory=list)

    def add(self, law: Law, place: Place, ended: Iterable[Ended], count: int) -> None:
        """Takes in a layer: what it ends, and its ``count`` points. ``place``: that of its file."""
        self.laws.append(law)
        self.places.append(place)
        self.changes.append({})
        self.extend(place, ended, count)

    def extend(self, place: Place, ended: Iterable[Ended], count: int) -> None:
        """Take in one file of the latest layer."""
        for number, each in enumerate(ended):
            self.end(each, place.at("dicabut", number))
        for number in range(count):
            self.write(place.at("pengecualian", number))

    def end(self, ended: Ended, at: Place) -> None:
        """Takes out a point of a layer beneath with all that it changed."""
        if self.written.pop(ended.id, None) is None:
            message = f"`{ended.id}` bukan pengecualian lapisan di bawahnya"
            self.refuse(at.at("id"), message, "", nearest(ended.id, self.written) or "hapus butir ini")
        for changes in self.changes:
            changes.pop(ended.id, None)
        self.ended[ended.id] = evolve(ended, menurut=self.articles(ended.menurut, at, len(self.laws) - 1))

    def write(self, at: Place) -> None:
        """Adds a point, or lays what differs over the one that bears its id."""
        entry, writer = at.written, len(self.laws) - 1
        name = str(entry.value["id"].value) if "id" in entry.value else ""
        under = self.written.get(name)
        if under is not None and dirname(under.place.file or "") == dirname(at.file or ""):
            message = f"pengecualian `{name}` tertulis dua kali"
            self.refuse(at.at("id"), message, "", "pakai id lain, atau gabungkan keduanya")
        if under is None and (meant := self.misspelt(name, entry)):
            message = f"pokok `{name}` tidak ada di lapisan di bawahnya, dan bukan pokok baru yang lengkap"
            self.refuse(at.at("id"), message, "", meant)
            return
        self.ended.pop(name, None)  # what a law ends it may write anew
        if CHANGES in entry.value:
            self.changes[writer][name] = at.at(CHANGES)
        if under is not None and "menurut" not in entry.value:
            writer = under.writer
        said = Node({key: child for key, child in entry.value.items() if key != CHANGES}, entry.line, entry.key_lines)
        node = merge_nodes(under.node if under is not None else Node({}), said, at.file or "", self.problems)
        self.written[name] = _Written(node, evolve(at, node=node), writer)

    def misspelt(self, name: str, entry: Node) -> str:
        """The remedy where an entry that holds only what differs has an id that no layer beneath has."""
        needed = (key for key, item in Made(Override).record.fields.items() if item.required)
        return nearest(name, self.written) if any(key not in entry.value for key in needed) else ""

    def standing(self) -> dict[str, Standing]:
        """The points that hold under the uppermost layer, by their ids; those that are wrong are noted."""
        found: dict[str, Standing] = {}
        for name, written in self.written.items():
            at = written.place
            override, problems = read_shape(Made(Override), written.node, at.file, path=at.path)
            self.problems.extend(problems)
            if problems:
                continue
            changed = [
                change for changes in self.changes if name in changes for change in changes_in(changes[name].written)
            ]
            if not changed and not override.keterangan:
                message = f"pengecualian `{name}` tidak mengubah apa pun"
                self.refuse(at, message, "`keterangan:` mengapa ia hanya dicatat, atau apa yang diubahnya", "")
            articles = self.articles(override.menurut, at, written.writer)
            found[name] = Standing(evolve(override, mengubah=tuple(changed), menurut=articles), at)
        return found

    def articles(self, passages: Iterable[Passage], at: Place, writer: int) -> tuple[Article, ...]:
        """The words of a law that stand under ``menurut``, each in the newest text of its article."""
        found = [self.article(passage, at.at("menurut", number), writer) for number, passage in enumerate(passages)]
        return tuple(article for article in found if article is not None)

    def article(self, passage: Passage, at: Place, writer: int) -> Article | None:
        """Words that the law number ``writer`` is cited for; noted where the newest text does not have them."""
        place, words = passage.tempat, f"“{passage.kutipan:.120}”"
        law = newest(self.laws, place, writer)
        if law is None:
            known = [heading for law in self.laws[: writer + 1] for heading in law.sections]
            message = f"`{place}` tidak ada dalam naskah {self.laws[writer].id} dan yang di bawahnya"
            remedy = nearest(place, known) or "pakai judul `### …` naskah itu, bila perlu dengan `huruf b`"
            self.refuse(at.at("tempat"), message, "judul dalam naskah", remedy)
            return None
        if law.holds(place, passage.kutipan):
            return Article(
                tempat=place,
                kutipan=passage.kutipan,
                regulasi=law.id,
                judul=law.headings(place),
                pasal=f"{place} {law.sebutan}",
            )
        read = f"baca {law.file}, baris {law.line(place, passage.kutipan)}"
        before = newest(self.laws[: writer + 1], place, writer)
        if before is not None and before is not law and before.holds(place, passage.kutipan):
            later = self.places[self.laws.index(law)].at("pengecualian")
            message = f"{law.sebutan} mengubah {place}, yang dikutip {at.file}, baris {at.line}: {words}"
            self.refuse(later, message, "pokok itu lagi dengan `menurut:` yang baru, atau di bawah `dicabut:`", read)
        else:
            message = f"kutipan ini tidak ada di bawah {place} {law.sebutan}: {words}"
            self.refuse(at.at("kutipan"), message, "kata-kata di sana, persis", read)
        return None

    def refuse(self, at: Place, message: str, expected: str, remedy: str) -> None:
        self.problems.append(at.problem(message, expected, remedy))
