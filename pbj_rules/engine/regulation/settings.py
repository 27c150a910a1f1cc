"""Applies an office's rule files as they stand on one day.

Amendments, and single entries with a date or ``dasar_hukum``, are overlaid in date order while they last. Each period
thus becomes an ordinary regulation, and nothing that reads one needs to know about dates.
"""

from __future__ import annotations

import re
from collections import ChainMap, UserDict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date, timedelta
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.engine.regulation.amending.entries import AmendedEntries, Trail, list_entries
from pbj_rules.engine.regulation.citations import BASIS, AmendingAct, Setting
from pbj_rules.engine.regulation.differences import GONE, RULES, entries_in
from pbj_rules.engine.regulation.files import FILES, Files
from pbj_rules.engine.regulation.overlaying import NAMING, Overlay
from pbj_rules.engine.regulation.setting_errors import find_bare_parameters
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Day, Field, Flag, Place, Shape, Text, nearest
from pbj_rules.runtime.records import cached_property

__all__ = ["Settings"]

_TERMS: Final[Mapping[str, Shape]] = {
    "sejak": Day(),
    "sampai": Day(),
    "dasar_hukum": Text(longest=1000),
    "hanya_daerah": Flag(),
}
_SETTABLE: Final = ("parameter", "pemeriksaan", "cabang")
_DATE_THE_FILE: Final = "tulis `sejak:` dan `dasar_hukum:` sekali, di awal berkas perubahan tersendiri"


@frozen
class _Change:
    """An entry without its date and basis, and what holds it."""

    setting: Setting
    trail: Trail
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


class _OtherEntries(UserDict[Trail, Node]):
    """The entries of every law, which ``read`` is asked for only when one of them is looked up."""

    def __init__(self, read: Callable[[], dict[Trail, Node]]) -> None:
        self._read = read

    @property
    def data(self) -> dict[Trail, Node]:  # type: ignore[override]
        return self._read()


class Settings:
    """Collects the changes of one regulation while it loads.

    ``list_others`` gives the rules of every law beside it: a change to what only another has is left to that law.
    """

    def __init__(self, day: date, list_others: Callable[[], Iterable[Node]], problems: list[Problem]) -> None:
        self._day, self._list_others, self._problems = day, list_others, problems
        self._found: list[_Change] = []
        self._waiting: list[AmendedEntries] = []
        self.acts: list[AmendingAct] = []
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
            files.amendments,
        )

    def lay(self, overlay: Overlay, files: Files, basis: str = "") -> None:
        """Overlay the undated part of an office's folder. ``basis``: the regulation that the folder is, if any."""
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
                self._record(change, basis)
        self._waiting += self._declare(overlay, [(act, groups.expand(changes)) for act, changes in files.amendments])

    def enact(self, overlay: Overlay, files: Files, national: Sequence[Node]) -> None:
        """Overlay a regulation's own amendments, except where ``national`` rules set or read the same thing."""
        reserved = {trail for rules in national for trail, _ in list_entries(rules)}
        tables = Node([rules.value["sop"] for rules in national if "sop" in rules.value])
        reserved |= {(("parameter", "id", name),) for name in re.findall(r"\w+", " ".join(tables.texts()))}
        amendments = [(evolve(act, is_enacted=True), changes) for act, changes in files.amendments]
        for entries in self._declare(overlay, amendments):
            self._amend(overlay, entries.omit(reserved))

    def list_foreign(self) -> set[tuple[str, str]]:
        """Return the entries of every law, each after the name that the overlay has for its holder."""
        parts = {key: name for name, file in FILES.items() for key in file.fields}
        found = set()
        for *holders, (key, _, name) in self._others:
            names = [holder[2] for holder in holders]
            owner = "/".join(names) if len(names) <= 2 else names[-1]
            found.add((owner or parts.get(key, ""), name))
        return found

    def _declare(self, overlay: Overlay, amendments: Sequence[tuple[AmendingAct, Files]]) -> list[AmendedEntries]:
        """Overlay the new names of amendments, and return those amendments that are in force."""
        if not amendments:
            return []
        # Most amendments name only what this law has, and then the other laws are never read.
        known = ChainMap(_index_overlay(overlay), _OtherEntries(lambda: self._others))
        due = []
        for act, files in sorted(amendments, key=lambda amendment: amendment[0].sejak):
            entries = AmendedEntries(act, files, known).move_durations()
            names = entries.build_files(declaring=True)
            overlay.lay_files(names.parts, names.tables)
            known = ChainMap(*known.maps, dict(list_entries(files.merge())))
            self.acts.append(evolve(act, baris=entries.list_rows()))
            self._add_period(act.sejak, act.sampai, Place(act.file, self._problems, line=act.written_at[1]))
            if act.is_in_force(self._day):
                due.append(entries)
        return due

    def _add_period(self, first: date | None, last: date | None, at: Place) -> None:
        """Note the days on which the rules become others."""
        if first is not None:
            self.starts.add(first)
        if last is not None:
            self.starts.add(last + timedelta(days=1))
        if first is not None and last is not None and last < first:
            self._problems.append(at.problem("`sampai` mendahului `sejak`", "hari terakhir perubahan ini berlaku"))

    def _amend(self, overlay: Overlay, entries: AmendedEntries) -> None:
        changes = entries.build_files(declaring=False)
        overlay.lay_files(changes.parts, changes.tables, entries.amendment.sejak)
        self.in_force |= {(setting.jenis, setting.id): setting for setting in entries.list_settings()}

    def apply(self, overlay: Overlay, *, is_national: bool = False) -> None:
        """Overlay the amendments, and the entries with a date or basis, that are in force on the day."""
        due = [one for one in self._found if one.setting.is_formal and one.setting.is_in_force(self._day)]
        due = [one for one in due if not (is_national and one.setting.hanya_daerah)]
        present = _index_overlay(overlay) if due else {}
        for change in sorted(due, key=lambda one: one.start):
            while self._waiting and self._waiting[0].amendment.sejak <= change.start:
                self._amend(overlay, self._waiting.pop(0))
            overlay.begin_day(change.start)
            tree = change.build_tree()
            if change.trail not in present and change.trail in self._others:
                overlay.deferred.append(tree)
            else:
                overlay.lay(self._locate(tree.in_file(change.setting.file)))
            self._record(change)
        for entries in self._waiting:
            self._amend(overlay, entries)

    @cached_property
    def _others(self) -> dict[Trail, Node]:
        """The entries of every law, each with all the keys that any gives it."""
        found: dict[Trail, Node] = {}
        for trail, entry in (pair for rules in self._list_others() for pair in list_entries(rules)):
            if isinstance(entry.value, dict):
                found[trail] = Node(found.get(trail, entry).value | entry.value)
        return found

    def _is_deferred(self, change: _Change, overlay: Overlay) -> bool:
        return bool(overlay.deferred) and change.trail in self._others

    def _record(self, change: _Change, basis: str = "") -> None:
        setting, given = change.setting, change.nodes[-1].value.keys() - {change.trail[-1][1]}
        if setting.is_formal or (given & {"tingkat", GONE} if setting.jenis == "pemeriksaan" else given - NAMING):
            setting = evolve(setting, dasar_hukum=setting.dasar_hukum or basis)
            if setting.is_quoted and setting.is_formal:
                setting = evolve(setting, kutipan=str(change.nodes[-1].value["kutipan"].value))
            self.in_force[setting.jenis, setting.id] = setting

    def _locate(self, node: Node) -> Place:
        return Place(node.file, self._problems, line=node.line, node=node)

    def _strip(
        self, at: Place, fields: Mapping[str, Field], trail: Trail = (), holders: tuple[Node, ...] = ()
    ) -> Node | None:
        """Return a record without its dated entries; None if it held nothing else."""
        node = at.written
        if not isinstance(node.value, dict):
            return node
        for key in _TERMS:
            if key in node.value and (key not in fields or _is_date(node.value[key])):
                self._problems.append(at.at(key).problem(f"`{key}` tidak dapat dipakai di sini", remedy=_DATE_THE_FILE))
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
        self, at: Place, sort: str, fields: Mapping[str, Field], trail: Trail, holders: tuple[Node, ...]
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
        self._add_period(setting.sejak, setting.sampai, at)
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
                dated = "tulis hari pertamanya sebagai `sejak:`, dan hari terakhirnya sebagai `sampai:`"
                comma = "di dalam { } koma memisahkan isian; tulis teks yang memuat koma dalam tanda kutip"
                if remedy := dated if _is_date(child) else comma if child.value is None else nearest(key, _TERMS):
                    message = f"kunci `{key}` tidak dikenal"
                    self._problems.append(at.at(key).problem(message, remedy=remedy, kode="kunci-tidak-dikenal"))


@frozen
class _Groups:
    """A quantity that only chooses among parameters can be set like one, which sets them all."""

    entries: Mapping[Trail, Node]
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


def _is_date(node: Node) -> bool:
    return Day().read(node, Place(None, [])) is not INVALID


def _identify(entry: Node) -> tuple[str, Any]:
    given = entry.plain() if isinstance(entry.value, dict) else {}
    return str(given.get("id", "")), given.get("sejak")


def _index_overlay(overlay: Overlay) -> dict[Trail, Node]:
    return dict(list_entries(Files(overlay.parts, tuple(overlay.tables.value)).merge()))
