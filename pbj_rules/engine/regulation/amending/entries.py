"""Walks the named entries of rule files, and prepares those of an amendment for the overlay."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping
from datetime import date
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.regulation.citations import AmendingAct, Basis, Setting, name_own_file
from pbj_rules.engine.regulation.differences import RULES, entries_in
from pbj_rules.engine.regulation.files import FILES, Files
from pbj_rules.engine.regulation.overlaying import NAMING
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import Field

__all__ = ["AmendedEntries", "Trail", "cite_own_file", "edit_files", "list_entries"]

Trail = tuple[tuple[str, str, str], ...]  # down to an entry: the key of each list, the naming key, the name
_Edit = Callable[[Trail, Node], "Node | None"]
# A new name decides nothing by itself. It exists on every day, so that forms and templates can know it.
_NAMES: Final = ("peran", "dokumen", "parameter", "isian_kasus", "fakta", "koleksi", "sop")
_CITED: Final = {"parameter": "parameter", "tenggat": "tenggat", "cabang": "aturan", "pemeriksaan": "pemeriksaan"}


def list_entries(node: Node, fields: Mapping[str, Field] = RULES, trail: Trail = ()) -> Iterator[tuple[Trail, Node]]:
    """Yield every named entry, each before those that it holds."""
    for key, entries in entries_in(fields).items() if isinstance(node.value, dict) else ():
        listed = node.value.get(key, Node(None)).value
        for entry in listed if isinstance(listed, list) else ():
            path = (*trail, (key, entries.key, entries.name(entry) or ""))
            yield path, entry
            yield from list_entries(entry, entries.fields, path)


def cite_own_file(files: Files, name: str, quote: str = "") -> Files:
    """Return the rules of an undated file with a citation for each that has none, as an amendment's get one.

    ``quote``: the `kutipan` at the top of the file.
    """
    heading = AmendingAct(file=name, sejak=date.min, dasar_hukum=name_own_file(name), kutipan=quote)
    return edit_files(files, AmendedEntries(heading, files, {}).add_citations)


@frozen
class AmendedEntries:
    """The entries of one amendment. ``known``: those that any law or earlier amendment has."""

    amendment: AmendingAct
    files: Files
    known: Mapping[Trail, Node]

    def build_files(self, *, declaring: bool) -> Files:
        """Return the new names that it declares, or the changes that wait for its day."""

        def prepare(trail: Trail, entry: Node) -> Node | None:
            if len(trail) == 1 and self._is_declaration(trail, entry) != declaring:
                return None
            return self.add_citations(trail, entry)

        files = edit_files(self.files, prepare)
        if declaring:  # what has no name, such as `hari_naskah`, is always a change
            named = {name: part for name, part in files.parts.items() if not part.value.keys().isdisjoint(_NAMES)}
            return evolve(files, parts=named)
        return files

    def list_settings(self) -> Iterator[Setting]:
        """Yield how each parameter, deadline, check and branch is cited from its day on."""
        for trail, entry in list_entries(self.files.merge()):
            key, naming, name = trail[-1]
            if key in _CITED and name and entry.value.keys() - {naming, *NAMING}:
                yield self._build_setting(trail, entry)

    def list_rows(self) -> tuple[str, ...]:
        """Return the ids of the rows that it writes."""
        trails = (trail for trail, _ in list_entries(self.files.merge()))
        return tuple(f"{trail[0][2]}/{trail[1][2]}" for trail in trails if trail[-1][1] == "label")

    def omit(self, reserved: Container[Trail]) -> AmendedEntries:
        """Leave out the rules and numbers that a higher law sets."""

        def keep(trail: Trail, entry: Node) -> Node | None:
            return None if trail[-1][0] in _CITED and trail in reserved else entry

        return evolve(self, files=edit_files(self.files, keep))

    def move_durations(self) -> AmendedEntries:
        """Give a deadline's new `lama` to its parameter, which checks and papers read too."""
        moved: list[Node] = []

        def move(trail: Trail, entry: Node) -> Node:
            parameter = self.known[trail].value.get("parameter") if trail in self.known else None
            if trail[0][0] != "tenggat" or parameter is None or "lama" not in entry.value:
                return entry
            rest = dict(entry.value)
            number = {"id": Node(parameter.value, entry.line), "nilai": rest.pop("lama")}
            cited = {key: rest[key] for key in ("kutipan", "dasar_hukum") if key in rest}
            moved.append(Node(number | cited, entry.line))
            return evolve(entry, value=rest)

        files = edit_files(self.files, move)
        own = files.merge().value.get("parameter", Node([])).value
        if not moved or not isinstance(own, list):
            return self
        part = Node({"parameter": Node([*own, *moved])}, file=self.amendment.file)
        return evolve(self, files=evolve(files, parts={**files.parts, "parameter": part}))

    def _is_declaration(self, trail: Trail, entry: Node) -> bool:
        reads_decision = trail[0][0] == "fakta" and any("keputusan." in text for text in entry.texts())
        return trail[0][0] in _NAMES and trail not in self.known and not reads_decision

    def _build_setting(self, trail: Trail, entry: Node) -> Setting:
        given, amendment = entry.plain(), self.amendment
        return Setting(
            _CITED[trail[-1][0]],
            trail[-1][2],
            amendment.sejak,
            str(given.get("dasar_hukum") or amendment.dasar_hukum),
            sampai=amendment.sampai,
            sop=trail[0][2] if trail[1:] else "",
            file=amendment.file,
            line=entry.line,
            kutipan=str(given.get("kutipan") or amendment.kutipan),
            is_enacted=amendment.is_enacted,
        )

    def add_citations(self, trail: Trail, entry: Node) -> Node:
        """A new rule needs no words of its own: it rests on the amendment."""
        key, given = trail[-1][0], dict(entry.value)
        if key in _CITED and isinstance(given.get("dasar_hukum", entry).value, str):
            del given["dasar_hukum"]  # its setting has it
        if key == "fakta" and "turunan" in given:
            given["turunan"] = self._cite(given["turunan"])
        if key == "baris" and isinstance(given.get("dokumen", entry).value, list):
            named = set(self.known.get(trail, entry).value.get("output", Node([])).texts())
            papers = [
                paper if named.intersection(paper.texts()) else self._cite(paper) for paper in given["dokumen"].value
            ]
            given["dokumen"] = evolve(given["dokumen"], value=papers)
        entry = evolve(entry, value=given)
        return self._cite(entry) if key in _CITED and key != "pemeriksaan" and trail not in self.known else entry

    def _cite(self, rule: Node) -> Node:
        if not isinstance(rule.value, dict) or "kutipan" in rule.value:
            return rule
        words = Node(self.amendment.kutipan or self.amendment.dasar_hukum, rule.line)
        return evolve(rule, value={"kutipan": words, "dasar": Node(Basis.LOCAL_SETTING.value), **rule.value})


def edit_files(files: Files, edit: _Edit) -> Files:
    """Return the files with each entry as ``edit`` gives it; None takes it out."""
    parts = {name: _edit_entries(part, FILES[name].fields, edit) for name, part in files.parts.items()}
    tables = _edit_entries(Node({"sop": Node(list(files.tables))}), RULES, edit)
    return Files(parts, tuple(tables.value["sop"].value))


def _edit_entries(node: Node, fields: Mapping[str, Field], edit: _Edit, trail: Trail = ()) -> Node:
    edited = dict(node.value)
    for key, entries in entries_in(fields).items():
        if key not in edited or not isinstance(edited[key].value, list):
            continue
        kept = []
        for entry in edited[key].value:
            name = entries.name(entry)
            path = (*trail, (key, entries.key, name or ""))
            if name is None:
                kept.append(entry)  # its shape reports that
            elif (changed := edit(path, entry)) is not None:
                kept.append(_edit_entries(changed, entries.fields, edit, path))
        edited[key] = evolve(edited[key], value=kept)
    return evolve(node, value=edited)
