"""Applies an office's rule files as they stand on one day.

An entry with ``sejak`` or ``dasar_hukum`` is taken out of its file and overlaid by itself, in date order. Each period
thus becomes an ordinary regulation, and nothing that reads one needs to know about dates.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.engine.regulation.citations import BASIS, Setting
from pbj_rules.engine.regulation.differences import GONE, RULES, entries_in
from pbj_rules.engine.regulation.files import FILES, Files
from pbj_rules.engine.regulation.overlaying import NAMING, Overlay
from pbj_rules.engine.regulation.setting_errors import find_bare_parameters
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Day, Field, Flag, Place, Shape, Text, nearest
from pbj_rules.runtime.records import cached_property

__all__ = ["Settings"]

_TERMS: Final[Mapping[str, Shape]] = {"sejak": Day(), "dasar_hukum": Text(longest=1000), "hanya_daerah": Flag()}
_SETTABLE: Final = ("parameter", "pemeriksaan", "cabang")
_Trail = tuple[tuple[str, str, str], ...]  # down to an entry: the key of each list, the naming key, the name


@frozen
class _Change:
    """An entry without its date and basis, and what holds it."""

    setting: Setting
    trail: _Trail
    nodes: tuple[Node, ...]

    @property
    def start(self) -> date:
        return self.setting.sejak or date.min

    def build_tree(self) -> Node:
        """Return the rules that hold this entry alone."""
        tree = self.nodes[-1]
        for depth in reversed(range(len(self.trail))):
            holder = self.nodes[depth - 1] if depth else tree
            name = {key: holder.value[key] for _, key, _ in self.trail[:depth][-1:]}
            tree = Node({**name, self.trail[depth][0]: Node([tree], tree.line)}, holder.line)
        return tree


class Settings:
    """Collects the changes of one regulation while it loads.

    ``list_others`` gives the rules of every law beside it: a change to what only another has is left to that law.
    """

    def __init__(self, day: date, list_others: Callable[[], Iterable[Node]], problems: list[Problem]) -> None:
        self._day, self._list_others, self._problems = day, list_others, problems
        self._found: list[_Change] = []
        self.starts: set[date] = set()
        self.in_force: dict[tuple[str, str], Setting] = {}

    @property
    def is_pending(self) -> bool:
        """Whether `split` took out any entry."""
        return any(one.setting.is_formal for one in self._found)

    def split(self, files: Files) -> Files:
        """Return the files without the entries that have a date or basis; keep those for `apply`."""
        parts = {name: self._strip(self._locate(node), FILES[name].fields) for name, node in files.parts.items()}
        wrapped = (Node({"sop": Node([node])}, node.line, file=node.file) for node in files.tables)
        tables = [self._strip(self._locate(node), RULES) for node in wrapped]
        return Files(
            {name: node for name, node in parts.items() if node is not None},
            tuple(node.value["sop"].value[0] for node in tables if node is not None),
        )

    def lay(self, overlay: Overlay, files: Files) -> None:
        """Overlay the undated part of an office's folder."""
        before = _index_overlay(overlay)

        def is_parameter(name: str) -> bool:
            trail = (("parameter", "id", name),)
            return trail in before or trail in self._others

        groups = _Groups(before, is_parameter)
        if bare := list(find_bare_parameters(files, lambda name: is_parameter(name) or bool(groups.find(name)))):
            self._problems += bare
            return
        first = len(self._found)
        files = self.split(groups.expand(files))
        overlay.lay_files(files.parts, files.tables)
        for change in self._found[first:]:
            if not change.setting.is_formal and (change.trail in before or self._is_deferred(change, overlay)):
                self._record(change)

    def apply(self, overlay: Overlay, *, is_national: bool = False) -> None:
        """Overlay the entries with a date or basis that are in force on the day."""
        due = [one for one in self._found if one.setting.is_formal and one.start <= self._day]
        due = [one for one in due if not (is_national and one.setting.hanya_daerah)]
        present, start = _index_overlay(overlay) if due else {}, date.min
        for change in sorted(due, key=lambda one: one.start):
            if change.start != start:
                overlay.changed.clear()
                start = change.start
            tree = change.build_tree()
            if change.trail not in present and change.trail in self._others:
                overlay.deferred.append(tree)
            else:
                overlay.lay(self._locate(tree.in_file(change.setting.file)))
            self._record(change)

    @cached_property
    def _others(self) -> set[_Trail]:
        return {trail for rules in self._list_others() for trail, _ in _list_entries(rules, RULES)}

    def _is_deferred(self, change: _Change, overlay: Overlay) -> bool:
        return bool(overlay.deferred) and change.trail in self._others

    def _record(self, change: _Change) -> None:
        setting, given = change.setting, change.nodes[-1].value.keys() - {change.trail[-1][1]}
        if setting.is_formal or (given & {"tingkat", GONE} if setting.jenis == "pemeriksaan" else given - NAMING):
            self.in_force[setting.jenis, setting.id] = setting

    def _locate(self, node: Node) -> Place:
        return Place(node.file, self._problems, line=node.line, node=node)

    def _strip(
        self, at: Place, fields: Mapping[str, Field], trail: _Trail = (), holders: tuple[Node, ...] = ()
    ) -> Node | None:
        """Return a record without its dated entries; None if it held nothing else."""
        node = at.written
        if not isinstance(node.value, dict):
            return node
        for key in (key for key in _TERMS if key in node.value and key not in fields):
            remedy = "pindahkan ke setiap butir `parameter`, `pemeriksaan`, atau `cabang` yang diubah"
            self._problems.append(at.at(key).problem(f"`{key}` tidak dapat dipakai di sini", remedy=remedy))
        kept = dict(node.value)
        for key, entries in entries_in(fields).items():
            if key not in kept or not isinstance(kept[key].value, list) or not kept[key].value:
                continue
            left = []
            for number, entry in enumerate(kept[key].value):
                here, name = self._locate(entry) if key == "sop" else at.at(key, number), entries.name(entry)
                path = (*trail, (key, entries.key, name or ""))
                if name is None:
                    left.append(entry)
                elif key in _SETTABLE:
                    change = self._read_change(here, entries.sort, entries.fields, path, holders)
                    left += [] if change.setting.is_formal else [entry]
                elif (rest := self._strip(here, entries.fields, path, (*holders, entry))) is not None:
                    left.append(rest)
            kept[key] = evolve(kept[key], value=left)
            if not left:
                del kept[key]
        is_emptied = len(kept) < len(node.value) and len(kept) == len(trail[-1:])  # only its name is left
        return None if is_emptied else evolve(node, value=kept)

    def _read_change(
        self, at: Place, sort: str, fields: Mapping[str, Field], trail: _Trail, holders: tuple[Node, ...]
    ) -> _Change:
        given = at.written.value
        read = {key: shape.read(given[key], at.at(key)) for key, shape in _TERMS.items() if key in given}
        terms: dict[str, Any] = {key: value for key, value in read.items() if value is not INVALID}
        rest = {key: child for key, child in given.items() if key not in _TERMS}
        self._check_keys(at, fields)
        if "hanya_daerah" in terms and not (holders and "sejak" in terms):
            self._problems.append(at.problem("`hanya_daerah` hanya dipakai pada cabang yang mempunyai `sejak`"))
        if terms and len(rest) == 1:
            self._problems.append(at.problem("butir ini tidak mengubah apa pun", "`nilai`, `tingkat`, atau `jika`"))
        terms |= {"is_quoted": "kutipan" in given, "sop": trail[0][2] if holders else ""}
        setting = Setting(sort, trail[-1][2], **terms, file=at.file, line=at.line)
        if setting.sejak is not None:
            self.starts.add(setting.sejak)
        self._found.append(_Change(setting, trail, (*holders, evolve(at.written, value=rest))))
        return self._found[-1]

    def _check_keys(self, at: Place, fields: Mapping[str, Field]) -> None:
        """Name the right key for a date or a legal basis that stands under another."""
        for key, child in at.written.value.items():
            text = child.value if isinstance(child.value, str) else ""
            if key == "dasar" and " " in text and not nearest(text, BASIS.values):
                remedy = f'tulis `dasar_hukum: "{text:.80}"`'
                self._problems.append(at.at(key).problem("`dasar` bukan tempat dasar hukum", remedy=remedy))
            elif key not in fields and key not in _TERMS:
                is_date = Day().read(child, Place(None, [])) is not INVALID
                dated = "tulis hari pertamanya sebagai `sejak:`; perubahan berakhir dengan butir baru sesudahnya"
                comma = "di dalam { } koma memisahkan isian; tulis teks yang memuat koma dalam tanda kutip"
                if remedy := dated if is_date else comma if child.value is None else nearest(key, _TERMS):
                    message = f"kunci `{key}` tidak dikenal"
                    self._problems.append(at.at(key).problem(message, remedy=remedy, kode="kunci-tidak-dikenal"))


@frozen
class _Groups:
    """A quantity that only chooses among parameters can be set like one, which sets them all."""

    entries: Mapping[_Trail, Node]
    is_parameter: Callable[[str], bool]

    def find(self, name: str) -> list[str]:
        """Return the parameters that a quantity chooses among; none for any other name."""
        quantity = self.entries.get((("besaran", "id", name),))
        members = [str(one.get("nilai")) for one in quantity.plain().get("nilai", ())] if quantity else []
        return members if all(map(self.is_parameter, members)) else []

    def expand(self, files: Files) -> Files:
        """Replace each group by its members, except those that have their own entry of that date."""
        part = files.parts.get("parameter", Node(None))
        listed = part.value.get("parameter") if isinstance(part.value, dict) else None
        if listed is None or not isinstance(listed.value, list):
            return files
        own, expanded = [_identify(entry) for entry in listed.value], []
        for entry, (name, start) in zip(listed.value, own, strict=True):
            members = self.find(name) if name and "tipe" not in entry.value else []
            names = (Node(one, entry.line) for one in members if (one, start) not in own)
            expanded += [evolve(entry, value={**entry.value, "id": one}) for one in names] if members else [entry]
        part = evolve(part, value={**part.value, "parameter": evolve(listed, value=expanded)})
        return evolve(files, parts={**files.parts, "parameter": part})


def _identify(entry: Node) -> tuple[str, Any]:
    given = entry.plain() if isinstance(entry.value, dict) else {}
    return str(given.get("id", "")), given.get("sejak")


def _index_overlay(overlay: Overlay) -> dict[_Trail, Node]:
    return dict(_list_entries(Files(overlay.parts, tuple(overlay.tables.value)).merge(), RULES))


def _list_entries(node: Node, fields: Mapping[str, Field], trail: _Trail = ()) -> Iterator[tuple[_Trail, Node]]:
    for key, entries in entries_in(fields).items() if isinstance(node.value, dict) else ():
        listed = node.value.get(key, Node(None)).value
        for entry in listed if isinstance(listed, list) else ():
            path = (*trail, (key, entries.key, entries.name(entry) or ""))
            yield path, entry
            yield from _list_entries(entry, entries.fields, path)
