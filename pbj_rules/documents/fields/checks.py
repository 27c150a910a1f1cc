"""Whether declared fields hold together: every paper, shared entry, list and column that it names exists.

A name that does not would otherwise be met when a paper is rendered, by somebody who did not write it.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from typing import Any

from attrs import define, evolve, field

from pbj_rules.documents.fields.declared import BIDDERS, BIDS, Entry, Fields, PaperFields, Revision, entry_at
from pbj_rules.documents.fields.derived import Derived, Each
from pbj_rules.documents.fields.formulas.base import NUMBERS, Use
from pbj_rules.documents.fields.formulas.tables import Picked
from pbj_rules.documents.fields.formulas.wording import Worded
from pbj_rules.documents.fields.meanings import ANYTHING, Items, Meaning, Parts, Value, columns_of, meaning_at
from pbj_rules.documents.fields.names import given_to, name_revision_inputs, scoring_names, shared_names
from pbj_rules.errors import Problem
from pbj_rules.inputs.shapes import nearest, shown

__all__ = ["unknown_names"]


def unknown_names(fields: Fields, optional: Container[str] = ()) -> list[Problem]:
    """Names that derived values look at and that stand for nothing. A paper may read the ``optional`` ones anyway."""
    found: list[Problem] = []
    for name, shared in fields.shared.items():
        check = _Check(fields, fields.file, f"bersama.{name}.turunan", shared.entries, found)
        check.run(shared.derived, shared_names(fields, name))
    if fields.scoring is not None:
        bids = Entry(name="penawar", title="penawar", kind="daftar", columns=BIDS)
        check = _Check(
            fields, fields.file, "penilaian.turunan", (*fields.entries_of(fields.scoring.paper), bids), found
        )
        check.run(fields.scoring.derived, scoring_names(fields))
    for paper in fields.papers.values():
        if paper.derived:
            check = _Check(fields, paper.file, "turunan", fields.entries_of(paper.id), found, optional)
            check.run(paper.derived, given_to(fields, paper))
        found += _validate_premises(fields, paper)
    for name, shared in fields.shared.items():
        if not found and shared.revision is not None:
            found += _validate_revision(fields, name, shared.revision)
    return found


def _validate_premises(fields: Fields, paper: PaperFields) -> Iterator[Problem]:
    """Yield a problem for a stage, or a value under ``kecuali``, that does not exist."""
    if paper.stage and fields.stages and paper.stage not in fields.stages:
        remedy = nearest(paper.stage, fields.stages)
        yield Problem(f"tahap `{paper.stage}` tidak dikenal", paper.file, path="tahap", remedy=remedy)
    names = [one.name for one in paper.entries] + [one.name for one in paper.derived]
    for decision, premises in paper.premises.items():
        for name in (name for premise in premises for name in premise.exceptions):
            if name not in names:
                message, remedy = f"`{name}` bukan isian atau turunan naskah ini", nearest(name, names)
                yield Problem(message, paper.file, path=f"premis.{decision}", remedy=remedy)


def _validate_revision(fields: Fields, name: str, revision: Revision) -> list[Problem]:
    """Return a problem for each paper, value or column that ``diubah`` names and that does not exist."""
    path = f"bersama.{name}.diubah"
    check = _Check(fields, fields.file, f"{path}.turunan", ())

    def require(key: str, names: Iterable[str], known: Mapping[str, Any]) -> None:
        check.found += [
            Problem(f"`{one}` tidak dikenal", fields.file, path=f"{path}{key}", remedy=nearest(one, known))
            for one in names
            if one not in known
        ]

    require(".oleh", [revision.paper], fields.papers)
    require(".didahului", revision.earlier, fields.papers)
    if check.found:
        return check.found
    names = name_revision_inputs(fields, name, revision)
    own, said = columns_of(names["awal"]), columns_of(names["pengubah"])
    require("", revision.targets, own)
    require(".ganti", revision.replaced.values(), said)
    require(".penyedia", revision.supplier.values(), said)
    require(".penyedia", revision.supplier, {entry.name: entry for entry in BIDDERS})
    require(".sebut", (use.name for words in revision.citation.values() for use in Worded(words=words).uses()), said)
    for target, rows in revision.rows.items():
        key, sources = f".baris.{target}", [rows.key, *rows.columns.values(), *rows.previous.values()]
        require(f"{key}.dari", [rows.source], said)
        if target in own and rows.source in said:
            require(key, [rows.key, *rows.columns, *rows.previous], columns_of(own[target]))
            require(key, sources, columns_of(said[rows.source]))
    check.run(revision.derived, names, own)
    return check.found


@define
class _Check:
    """Looks up the names that derived values look at; ``entries``: what staff may give beside them."""

    fields: Fields
    file: str
    path: str
    entries: tuple[Entry, ...]
    found: list[Problem] = field(factory=list)
    optional: Container[str] = ()

    def run(self, derived: Iterable[Derived], known: Mapping[str, Meaning], given: Container[str] = ()) -> None:
        """One derived value may look at those before it, so each is checked against what there is by then.

        ``given``: names that have a value of their own in some cases, besides the entries.
        """
        names, picked = dict(known), {}
        for one in derived:
            before = len(self.found)
            if one.name in names and not one.widens and one.name not in given and not entry_at(self.entries, one.name):
                message, remedy = f"`{one.name}` sudah menjadi nama lain", "pakai nama lain"
                self.found.append(Problem(message, self.file, path=f"{self.path}.{one.name}", remedy=remedy))
            for use in one.how.uses():
                self.use(one, use, names)
            if isinstance(one.how, Picked):
                picked[one.name] = one.how.rows
                self.choices(one, one.how)
            if isinstance(one.how, Each):
                of = picked.get(one.how.rows, one.how.rows)
                columns = entry_at(self.entries, of) or entry_at(self.entries, one.name)
                entries = columns.columns if columns is not None else ()
                inner = evolve(self, path=f"{self.path}.{one.name}.setiap.turunan", entries=entries)
                inner.run(one.how.derived, one.how.seen(names), columns_of(meaning_at(names, one.how.rows)))
            # What follows from a wrong one is not wrong as well.
            if len(self.found) > before:
                names[one.name] = ANYTHING
            elif one.name not in names or one.widens:
                names[one.name] = one.meaning(names)

    def use(self, one: Derived, use: Use, names: Mapping[str, Meaning]) -> None:
        if use.name in self.optional:
            return
        of: Meaning = Parts(names)
        if use.of:
            rows = meaning_at(names, use.of)
            if not isinstance(rows, Items):
                return  # said of the list
            of = rows.item
        kind = self.kind(one, use, of)
        if kind == ANYTHING:
            return
        if use.kind == "daftar" and not isinstance(kind, Items):
            self.note(one, use.key, f"`{use.name}` bukan daftar")
        elif use.kind == "nilai" and not isinstance(kind, Value):
            self.note(one, use.key, f"`{use.name}` bukan satu nilai")
        elif use.kind == "bilangan" and not (isinstance(kind, Value) and kind.kind in NUMBERS):
            self.note(one, use.key, f"`{use.name}` bukan bilangan", f"isian bertipe {' atau '.join(NUMBERS)}")
        elif use.kind == "tanggal" and not (isinstance(kind, Value) and kind.kind == "tanggal"):
            self.note(one, use.key, f"`{use.name}` bukan tanggal")

    def kind(self, one: Derived, use: Use, of: Meaning) -> Meaning:
        """What a dotted name stands for; ANYTHING where that is not known, or noted already."""
        for part in use.name.split("."):
            of = of.item if isinstance(of, Items) else of  # of a list it is said of its last row
            if of == ANYTHING:
                return ANYTHING
            known = of.names if isinstance(of, Parts) else {}
            if part not in known:
                # What follows from other papers is no value of this one.
                near = nearest(part, [one for one in known if one not in self.fields.citable])
                self.note(one, use.key, f"`{use.name}` tidak dikenal", remedy=near)
                return ANYTHING
            of = known[part]
        return of

    def choices(self, one: Derived, how: Picked) -> None:
        """Values that a column never has would pick no row, or every one."""
        entry = entry_at(self.entries, f"{how.rows}.{how.column}")
        valid: tuple[Any, ...] = () if entry is None else (True, False) if entry.kind == "ya-tidak" else entry.choices
        for key, values in (("sama", how.equal), ("selain", how.other)):
            for value in values:
                if valid and value not in valid:
                    expected = f"salah satu dari {', '.join(map(shown, valid))}"
                    self.note(one, key, f"`{how.column}` tidak pernah bernilai {shown(value)}", expected)

    def note(self, one: Derived, key: str, message: str, expected: str = "", remedy: str = "") -> None:
        path = f"{self.path}.{one.name}.{one.way}.{key}"
        self.found.append(Problem(message, self.file, path=path, expected=expected, remedy=remedy))
