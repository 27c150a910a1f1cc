"""Lays what differs over the rule files beneath: the one way in which a layer or an office changes a regulation.

The result is a set of rule files like any other, on which every check runs; each part keeps the file and line that it
comes from.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import evolve

from pbj_rules.engine.regulation.citations import Basis
from pbj_rules.engine.regulation.differences import GONE, NEIGHBOURS, RULES, Entries, entries_in, goes
from pbj_rules.engine.regulation.files import FILES
from pbj_rules.engine.regulation.known import END
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import Field, Place, nearest

__all__ = ["CITED", "NAMING", "ImpliedTitle", "Overlay"]

# What a rule rests on: its words and how they are read belong together, so they are replaced together.
CITED: Final = ("dasar", "kutipan", "anomali", "penjelasan", "sumber")
# Nothing is concluded from these, so whoever changes them alone decides nothing.
NAMING: Final = frozenset({"judul", "satuan", "minimum"})
_UPGRADED: Final = "hapus butir ini, bila pemutakhiran program telah meniadakannya"


class ImpliedTitle(str):
    """A `judul` that nobody wrote. It names a new entry, and never replaces the title of one beneath."""

    __slots__ = ()


class Overlay:
    """The rule files of a regulation while what differs is laid over them; what cannot be is noted.

    ``parts``: the files of the vocabulary, by name; ``tables``: those of the SOPs. ``gone``: where each name that
    is no longer there was taken out. ``list_foreign`` gives the entries that any law has, by holder and name; a
    change to one that this law lacks is ``deferred`` rather than refused. ``repealed``: what its layers took out.
    ``inserted`` and ``heirs``: as `Wiring` has them. ``incomplete``: what the entries within new ones lack.
    """

    def __init__(self, parts: Mapping[str, Node], tables: Iterable[Node], problems: list[Problem]) -> None:
        self.parts = dict(parts)
        self.tables = Node(list(tables))
        self.problems = problems
        self.incomplete: list[Problem] = []
        self.gone: dict[str, str] = {}
        self.changed: set[tuple[str, str]] = set()
        self.list_foreign: Callable[[], Container[tuple[str, str]]] = tuple
        self.deferred: list[Node] = []
        self.repealed: Container[str] = ()
        self.inserted: dict[str, bool] = {}
        self.heirs: dict[str, str] = {}
        self._day = date.min

    def lay_files(self, parts: Mapping[str, Node], tables: Iterable[Node], day: date | None = None) -> None:
        """Lays the files of a folder over these: each over the one of its name, a table over that of its SOP."""
        self.begin_day(day)
        for name, node in parts.items():
            self.lay_part(name, Place(node.file, self.problems, line=node.line, node=node))
        for node in tables:
            alone = Node([node], node.line, file=node.file)
            self.lay_tables(Place(node.file, self.problems, line=node.line, node=alone))

    def begin_day(self, day: date | None) -> None:
        """Let a later day, or with None another folder, change again what was changed."""
        if day != self._day:
            self.changed.clear()
        self._day = day or date.min

    def lay(self, at: Place) -> None:
        """Lays changes over these files, each sort under its key."""
        for key, child in at.written.value.items():
            if key == "sop":
                self.lay_tables(at.at(key))
            else:
                part = next(name for name, file in FILES.items() if key in file.fields)
                self.lay_part(part, Place(at.file, at.problems, at.path, at.line, node=Node({key: child}, at.line)))

    def lay_part(self, name: str, at: Place) -> None:
        under = self.parts.get(name, Node({key: Node([]) for key in FILES[name].fields}, file=at.file))
        self.parts[name] = self.record(under, at, FILES[name].fields, name)

    def lay_tables(self, at: Place) -> None:
        self.tables = self.listed(self.tables, at, entries_in(RULES)["sop"], "")

    def listed(self, under: Node, at: Place, entries: Entries, owner: str) -> Node:
        """A list with each entry that is named changed, taken out or added."""
        change = at.written
        if not isinstance(change.value, list) or not isinstance(under.value, list):
            return change.in_file(at.file)
        found, names = list(under.value), list[str | None]()
        for number, entry in enumerate(change.value):
            here, name = at.at(number), entries.name(entry)
            if len(names) != len(found):  # at first, and when an entry came or went
                names = [entries.name(each) for each in found]
            full = entries.full_name(owner, name)
            if name is None:
                found.append(entry.in_file(here.file))  # whoever reads it says what is missing
            elif name not in names:
                if self.is_new(here, entries, owner, names):
                    found.insert(self.slot(here, entries, owner, names), _without(entry, NEIGHBOURS).in_file(here.file))
                    self.heirs.pop(full, None)
                    self.inserted[full] = "sebelum" in entry.value
            elif goes(entry):
                self.take_out(found, names.index(name), full, here)
            else:
                position = names.index(name)
                found[position] = self.record(found[position], here, entries.fields, full, entries.key)
                names[position] = entries.name(found[position])
        return Node(found, under.line, file=under.file)

    def record(self, under: Node, at: Place, fields: Mapping[str, Field], name: str, named: str = "") -> Node:
        """A record with what a change gives in place of its own. ``named``: the key that names it."""
        change = at.written
        if not isinstance(change.value, dict) or not isinstance(under.value, dict):
            return change.in_file(at.file)
        record = Node(dict(under.value), under.line, dict(under.key_lines), under.file)
        given = _without(_drop_implied_title(change), (named, GONE, *NEIGHBOURS)).value
        if named == "label":  # a doubt about the row points to the last file that changed it
            record.value[named] = Node(under.value[named].value, at.line, file=at.file)
        if "sumber" in fields and given.keys() - NAMING:
            _rest_anew(record.value, given)
        if "cabang" in given:  # the letter of the text beneath decides nothing where its branches do not
            record.value.pop("harfiah", None)
        inner = entries_in({key: fields[key] for key in given if key in fields})
        for key, child in given.items():
            if key in inner and key in under.value:
                record.value[key] = self.listed(under.value[key], at.at(key), inner[key], name)
                if not isinstance(child.value, list):
                    record.key_lines = {**record.key_lines, key: change.key_lines.get(key)}
            elif key == "keputusan" and key in inner:  # only another law may decide here
                if (decisions := self.listed(Node([]), at.at(key), inner[key], name)).value:
                    record.value[key] = decisions
            elif key == "tambah_output" and key in under.value and isinstance(child.value, list):
                earlier = under.value[key]  # of another amendment, whose papers stay too
                record.value[key] = evolve(earlier, value=[*earlier.value, *child.in_file(at.file).value])
            elif key == "hari_naskah" and key in under.value:  # each procedure dates its own papers
                record.value[key] = self.record(under.value[key], at.at(key), {}, key)
            else:
                self.once(name, key, at.at(key))
                record.value[key] = child.in_file(at.file)
                record.key_lines = {**record.key_lines, key: change.key_lines.get(key)}
        return self.cleared(record, at.at(GONE), entries_in(fields), name) if GONE in change.value else record

    def cleared(self, record: Node, at: Place, inner: Mapping[str, Entries], name: str) -> Node:
        """A record without the entries and the keys that ``hapus`` names."""
        if not isinstance(at.written.value, list):
            self.problems.append(at.problem("`hapus` bukan daftar", "nama yang dihapus, dalam [ ], atau `semua`"))
            return record
        for number, node in enumerate(at.written.value):
            here, gone, known = at.at(number), str(node.value), [*record.value]
            for key, entries in inner.items():
                held = record.value.get(key, Node(None)).value
                listed = list(held) if isinstance(held, list) else []
                names = [entries.name(entry) or "" for entry in listed]
                known += names
                # A row cannot lose its only decision, so a paper of the same name is meant.
                if key == "keputusan" and names == [gone] and _drop_paper(record, gone):
                    break
                if gone in names:
                    self.take_out(listed, names.index(gone), entries.full_name(name, gone), here)
                    record.value[key] = evolve(record.value[key], value=listed)
                    break
            else:
                was_paper = _drop_paper(record, gone)
                if gone not in record.value and not was_paper and (name, gone) not in self.list_foreign():
                    remedy = nearest(gone, known) or _UPGRADED
                    message = f"`{gone}` tidak ada di `{name}`, jadi tidak dapat dihapus"
                    self.problems.append(here.problem(message, remedy=remedy))
                record = _without(record, (gone,))
        return record

    def take_out(self, listed: list[Node], position: int, name: str, at: Place) -> None:
        if "label" in listed.pop(position).value:
            below = (row.value.get("label", row).value for row in listed[position:] if isinstance(row.value, dict))
            self._pass_on(name, str(next(below, END)))
        self.gone[name] = f"{at.file}, baris {at.line}"

    def _pass_on(self, row: str, heir: str) -> None:
        """Give the paths of a removed row, and those that it had taken over, to the row below."""
        sop, _, label = row.partition("/")
        for earlier, target in self.heirs.items():
            if target == label and earlier.startswith(f"{sop}/"):
                self.heirs[earlier] = heir
        self.heirs[row] = heir

    def is_new(self, at: Place, entries: Entries, owner: str, names: Iterable[str | None]) -> bool:
        """Whether an entry that is not beneath can be a new one; else it changes something that does not exist."""
        given = at.written.value
        missing = _list_missing(at.written, entries)
        short = entries.name(at.written) or ""
        name = entries.full_name(owner, short)
        is_repealed = entries.key == "label" and name in self.repealed
        is_change = GONE in given or _list_missing(_drop_implied_title(at.written), entries)
        if is_repealed or (is_change and (owner, short) in self.list_foreign()):
            self.deferred.append(at.written)
            return False
        message = f"{entries.sort} `{name}` tidak ada dalam aturan yang diubah"
        is_wrong = bool(missing) or GONE in given
        likely = nearest(short, filter(None, names)) if is_wrong else ""  # the search is slow, and layers add hundreds
        if GONE in given:
            self.problems.append(at.problem(message, remedy=likely or _UPGRADED))
        elif missing:
            message += f", dan sebagai butir baru kurang {missing}"
            self.problems.append(at.problem(message, remedy=f"tambahkan {missing}; atau {likely or _UPGRADED}"))
        if GONE not in given and not (missing and likely):
            self.incomplete += _find_incomplete(at, entries)
        return not is_wrong

    def slot(self, at: Place, entries: Entries, owner: str, names: list[str | None]) -> int:
        """Where a new entry goes: beside the neighbour that it names; else a row by its label, others at the end."""
        given = at.written.value
        for after, word in enumerate(NEIGHBOURS):
            if word in given:
                neighbour = str(given[word].value)
                if neighbour in names:
                    return names.index(neighbour) + after
                if (owner, neighbour) in self.list_foreign():
                    return _place_label(neighbour, names) if entries.key == "label" else len(names)
                remedy = nearest(neighbour, filter(None, names)) or _UPGRADED
                self.problems.append(at.at(word).problem(f"`{neighbour}` tidak ada di daftar ini", remedy=remedy))
        return _place_label(entries.name(at.written), names) if entries.key == "label" else len(names)

    def once(self, name: str, key: str, at: Place) -> None:
        """Of several changes to one thing the last would win unseen."""
        if (name, key) in self.changed:
            self.problems.append(at.problem(f"`{key}` dari `{name}` diubah dua kali", remedy="gabungkan perubahannya"))
        self.changed.add((name, key))


def _drop_implied_title(entry: Node) -> Node:
    title = entry.value.get("judul", entry).value
    return _without(entry, ("judul",)) if isinstance(title, ImpliedTitle) else entry


def _drop_paper(row: Node, paper: str) -> bool:
    """Take a paper out of a row's own list, else out of its Output column; return whether it stood there."""
    if "label" not in row.value:
        return False
    was_added = _drop_items(row, "tambah_output", "dokumen", paper)
    return _drop_items(row, "dokumen", "id", paper) or _drop_items(row, "output", "dokumen", paper) or was_added


def _drop_items(record: Node, key: str, naming: str, name: str) -> bool:
    items = record.value.get(key, Node(None)).value
    if not isinstance(items, list):
        return False
    kept = []
    for item in items:
        if not isinstance(item.value, dict) or item.value.get(naming, Node(None)).value != name:
            kept.append(item)
    record.value[key] = evolve(record.value[key], value=kept)
    return len(kept) < len(items)


def _list_missing(entry: Node, entries: Entries) -> str:
    """Return the keys that an entry lacks to be a new one, in words; empty if none."""
    missing = [key for key, item in entries.fields.items() if item.required and key not in entry.value]
    if entries.sort == "pemeriksaan" and entry.value.keys().isdisjoint({"bila", "temuan"}):
        missing.append("bila")
    return ", ".join(f"`{key}`" for key in missing)


def _find_incomplete(at: Place, entries: Entries) -> Iterator[Problem]:
    """Yield a problem for each entry within a new one that lacks a key, such as a row without `kegiatan`."""
    for key, inner in entries_in(entries.fields).items():
        listed = at.written.value.get(key, Node(None)).value
        for number, entry in enumerate(listed if isinstance(listed, list) else ()):
            if not isinstance(entry.value, dict):
                continue
            here = at.at(key, number)
            if missing := _list_missing(entry, inner):
                yield here.problem(
                    f"{inner.sort} `{inner.name(entry)}` kurang {missing}", remedy=f"tambahkan {missing}"
                )
            yield from _find_incomplete(here, inner)


def _rest_anew(record: dict[str, Any], given: Mapping[str, Node]) -> None:
    """Takes out what a rule or a number rested on; one that is changed without words of its own is a local setting."""
    for key in CITED if "kutipan" in given else ("dasar", "anomali", "penjelasan"):
        record.pop(key, None)
    if "kutipan" not in given:
        record["dasar"] = Node(Basis.LOCAL_SETTING.value)


def _place_label(label: str | None, names: list[str | None]) -> int:
    return max((number for number, name in enumerate(names, 1) if _order(name) < _order(label)), default=0)


def _order(label: str | None) -> tuple[int, str]:
    found = re.fullmatch(r"([0-9]+)(.*)", label or "")
    return (int(found[1]), found[2]) if found else (0, "")


def _without(record: Node, keys: Iterable[str]) -> Node:
    kept = {key: child for key, child in record.value.items() if key not in keys}
    return Node(kept, record.line, record.key_lines, record.file)
