"""Shared entries as later papers amended them: the contract after its addenda, on the date of one paper."""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import lru_cache
from typing import Any

from attrs import define, field

from pbj_rules.documents.fields.blanks import Blank, Blanks, MissingList, PartlyBlank
from pbj_rules.documents.fields.declared import Fields, Revision, RowRevision, entry_at
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.formulas.operands import MAKE_BLANK, is_known, is_same, make_lone_blank
from pbj_rules.documents.fields.formulas.wording import Worded
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.runtime.tracking import Memo

__all__ = ["Revised", "Reviser", "has_value", "select_revisions"]


class Revised(dict[str, Any]):
    """Amended entries. ``places`` maps the place of a replaced value to where the new one is typed; "" if computed."""

    def __init__(self, values: Mapping[str, Any], places: Mapping[str, str]) -> None:
        super().__init__(values)
        self.places = dict(places)


def select_revisions(typed: TypedPapers, name: str, paper: str, number: int) -> list[tuple[int, str]]:
    """Return the numbers of the papers that amend ``name`` by the date of this one, oldest first.

    Each comes with the place of a missing date that leaves it in doubt, or "".
    """
    revision = typed.fields.shared[name].revision
    if revision is None or not typed.count(revision.paper) or paper in (name, typed.holder(name)):
        return []
    order, day = typed.list_in_order(revision.paper), typed.get_date(paper, number)
    if paper == revision.paper:
        return [(at, "") for at in order[: order.index(number)]]
    early = paper in revision.earlier
    if day is None:
        return [] if early else [(at, f"{typed.given(paper, number)[1]}.tanggal") for at in order]
    early_on_tie = early or paper in _find_sources(typed.fields, revision.paper)
    signed = typed.given_to_several(name, "tanggal").get("tanggal") or date.min
    selected, doubt = [], ""
    for at in order:
        since = typed.get_date(revision.paper, at)
        if since is None:
            if early or day <= signed:
                break
            doubt = doubt or f"{typed.given(revision.paper, at)[1]}.tanggal"
        elif since > day or (since == day and early_on_tie):
            break
        selected.append((at, doubt))
    return selected


@lru_cache(maxsize=16)
def _find_sources(fields: Fields, paper: str) -> frozenset[str]:
    """Return the kinds of papers that the formulas of one read."""
    names = [name for one in fields.papers[paper].derived for name in one.looks_at]
    return frozenset(fields.citable[name.split(".")[1]] for name in names if name.startswith("sebelumnya."))


@define
class Reviser:
    """Amends the shared entries ``name`` of one case.

    ``signed``: their first values, and all else that their formulas read. ``read_paper``: the values of a paper.
    ``derived``: those of their derived values that are wanted.
    """

    typed: TypedPapers
    name: str
    revision: Revision
    signed: Any
    read_paper: Callable[[str, int], Mapping[str, Any]]
    blanks: Blanks
    derived: Sequence[Derived]
    _versions: Memo = field(factory=Memo, init=False)

    def revise(self, paper: str, number: int, *, printed: bool = False) -> Revised | None:
        """Return the entries as a paper's formulas read them, or as it prints them; None if nothing amends them.

        The two differ only for the amending paper and its sources, whose formulas would otherwise go in a circle.
        """
        selected = select_revisions(self.typed, self.name, paper, number)
        if selected and not printed:
            if paper == self.revision.paper:
                return None
            if paper in _find_sources(self.typed.fields, self.revision.paper):
                selected = [(at, doubt) for at, doubt in selected if not doubt]
        if not selected:
            return None
        noted = len(self.blanks.met)
        version = self._versions.get((), self._copy_signed)
        for count, (at, doubt) in enumerate(selected, 1):
            version = self._versions.get(tuple(selected[:count]), self._apply, version, at, doubt)
        del self.blanks.met[noted:]  # what an addendum lacks counts for another paper only where that prints it
        return version

    def _copy_signed(self) -> Revised:
        names = [one.name for one in self.typed.fields.entries_of(self.name)]
        names += [one.name for one in self.derived]
        return Revised({name: self.signed[name] for name in names}, {})

    def _apply(self, old: Revised, number: int, doubt: str) -> Revised:
        """Return the version after one more amending paper."""
        revision, new = self.revision, Revised(old, old.places)
        said, (given, path) = self.read_paper(revision.paper, number), self.typed.given(revision.paper, number)
        reason = f"menunggu tanggal {revision.title}" if doubt.startswith(path) else "menunggu tanggal naskah ini"
        unknown = self.blanks.blank(doubt, "tanggal", reason=reason) if doubt else None
        change = _Change(new, f"isian.{self.name}", unknown)
        for name, source in revision.replaced.items():
            change.set_value(new, name, said[source], f"{path}.{source}")
        known = ChainMap(new, {"awal": self.signed, "pengubah": said, MAKE_BLANK: make_lone_blank})
        for formula in revision.derived:
            change.set_value(new, formula.name, formula.compute(known))
        for name, rows in revision.rows.items():
            if is_known(new[name]) and is_known(said[rows.source]):
                new[name] = [dict(row) for row in new[name]]
                is_typed = bool((given or {}).get(rows.source))
                for at, row in enumerate(said[rows.source], 1):
                    self._revise_row(change, name, rows, row, f"{path}.{rows.source}[{at}]" if is_typed else "", path)
        self._recompute(new, {name for name in old if new[name] is not old[name]})
        self._cite(change, said)
        return new

    def _revise_row(
        self, change: _Change, name: str, how: RowRevision, row: Mapping[str, Any], place: str, paper: str
    ) -> None:
        """Change the one row that ``row`` names, or add it. What fits no single row becomes a blank that says why."""
        rows = change.version[name]
        named = [at for at, old in enumerate(rows) if is_same(old[how.key], row[how.key])]
        found = [at for at in named if all(is_same(rows[at][own], row[was]) for own, was in how.previous.items())]
        if len(found) > 1:  # a bill of quantities may repeat a description at another price
            kept = {own: source for own, source in how.columns.items() if own not in how.previous}
            found = [at for at in found if all(is_same(rows[at][own], row[new]) for own, new in kept.items())] or found
        is_new = not found and all(is_same(row[was], 0) for was in how.previous.values())
        cells, targets = {own: row[source] for own, source in how.columns.items()}, found or named
        if not is_new and len(found) != 1:
            cause = "ada lebih dari sekali" if found else "berbeda angka semulanya" if named else "tidak ada"
            label = row[how.key] if is_known(row[how.key]) else how.key
            reason = f"“{label}” menurut {self.revision.title} {cause} dalam {self.name}"
            blank = self.blanks.blank(f"{place}.{how.key}" if place else f"{paper}.{how.source}", name, reason=reason)
            cells |= dict.fromkeys(how.previous or how.columns, blank)
        if is_new or not targets:
            rows.append(dict.fromkeys(rows[0]))
            change.version.places |= {f"{change.path}.{name}[{len(rows)}].{column}": "" for column in rows[0]}
            cells, targets = {how.key: row[how.key], **cells}, [len(rows) - 1]
        for at in targets:
            for column, value in cells.items():
                source = place and f"{place}.{how.columns.get(column, column)}"
                change.set_value(rows[at], column, value, source, within=f".{name}[{at + 1}]")

    def _recompute(self, version: Revised, changed: set[str]) -> None:
        """Compute again what follows from changed values and cannot be typed: line totals, sums."""
        shared = self.typed.fields.shared[self.name]
        known = ChainMap(version, {MAKE_BLANK: make_lone_blank}, self.signed)
        settled = {*self.revision.replaced, *(one.name for one in self.revision.derived)}
        for formula in self.derived:
            entry, rows = entry_at(shared.entries, formula.name), version[formula.name]
            heads = (name.split(".")[0] for name in formula.looks_at)
            if entry is not None and formula.widens and not isinstance(rows, MissingList):
                version[formula.name] = [{column.name: row[column.name] for column in entry.columns} for row in rows]
            elif entry or formula.name in settled or changed.isdisjoint(heads):
                continue
            version[formula.name] = formula.compute(known)
            changed.add(formula.name)

    def _cite(self, change: _Change, said: Mapping[str, Any]) -> None:
        """Add the amending paper to the citation, unless staff typed its number there."""
        for name, words in self.revision.citation.items():
            typed, before = self.signed[name], change.version[name]
            if isinstance(typed, str) and isinstance(said["nomor"], str) and _mentions(typed, said["nomor"]):
                continue
            cited = Worded(words=words).value(said) if change.unknown is None else change.unknown
            if cited is not None:
                change.version[name] = _join_text([before, "; ", cited] if is_known(before) else [cited])
                change.version.places[f"{change.path}.{name}"] = ""


@define
class _Change:
    """Writes one paper's changes into a version. ``unknown`` stands for each where the paper may not yet apply."""

    version: Revised
    path: str
    unknown: Blank | None

    def set_value(self, record: dict[str, Any], name: str, value: Any, place: str = "", *, within: str = "") -> None:
        if isinstance(value, dict):
            if has_value(value):  # a group is replaced whole: a new account must not keep the old bank
                record[name] = value if self.unknown is None else dict.fromkeys(value, self.unknown)
                self.version.places |= {f"{self.path}.{name}.{column}": f"{place}.{column}" for column in value}
            return
        if value is None or is_same(record[name], value):
            return
        record[name] = value if self.unknown is None else self.unknown
        self.version.places[f"{self.path}{within}.{name}"] = place


def has_value(value: Any) -> bool:
    """Return whether a value, or any part of a group, was given."""
    return any(map(has_value, value.values())) if isinstance(value, Mapping) else is_known(value)


def _mentions(text: str, number: str) -> bool:
    return f" {number} " in f" {' '.join(word.strip('.,;:()') for word in text.split())} "


def _join_text(parts: Sequence[Any]) -> str | PartlyBlank:
    pieces = tuple(piece for part in parts for piece in (part.pieces if isinstance(part, PartlyBlank) else (part,)))
    return "".join(pieces) if all(isinstance(piece, str) for piece in pieces) else PartlyBlank(pieces)
