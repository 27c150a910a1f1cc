"""How rule files are written that hold only what differs from those beneath.

They have the shape of what they change. An entry is known by what names it (the id of a fact, the label of a row); the
keys that it gives take the place of those beneath, and one that is not there is new, at the place that ``sebelum`` or
``sesudah`` says. ``hapus`` names the entries and keys that go, or says ``semua``: the entry itself.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, Final

from attrs import frozen

from pbj_rules.engine.regulation.files import FILES, SOP_FILE
from pbj_rules.engine.regulation.known import Single
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.shapes import Either, Field, ListOf, Place, Record, Shape, nearest

__all__ = ["GONE", "NEIGHBOURS", "RULES", "Differences", "Entries", "changes_in", "entries_in", "fields_of", "goes"]

GONE: Final = "hapus"
NEIGHBOURS: Final = ("sebelum", "sesudah")
_ALL: Final = "semua"

# Every sort of entry at the top of a rule file, by the key that holds it.
RULES: Final[Mapping[str, Field]] = {
    **{key: item for file in FILES.values() for key, item in file.fields.items()},
    "sop": Field(ListOf(SOP_FILE)),
}


@frozen
class Entries:
    """A list whose entries have names. ``key`` holds that of each; ``sort``: what such an entry is called."""

    fields: Mapping[str, Field]
    key: str
    sort: str

    def name(self, entry: Node) -> str | None:
        """What an entry is called; a label is known without its quotation marks, too."""
        named = entry.value.get(self.key) if isinstance(entry.value, dict) else None
        return str(named.value) if named is not None else None

    def full_name(self, owner: str, name: str | None) -> str:
        """The name by which the whole regulation knows an entry: a row is that of its SOP."""
        return f"{owner}/{name}" if self.key == "label" else name or ""


def fields_of(shape: Shape) -> Mapping[str, Field]:
    """The keys of a record; none for any other shape."""
    if isinstance(shape, Either):  # a record with a short form
        shape = shape.options[-1]
    record = shape.record if isinstance(shape, Made) else shape
    return record.fields if isinstance(record, Record) else {}


def entries_in(fields: Mapping[str, Field]) -> dict[str, Entries]:
    """The lists among these keys whose entries have names, by their keys."""
    lists = {key: item.shape.item for key, item in fields.items() if isinstance(item.shape, ListOf)}
    found = {key: _entries(item.of) for key, item in lists.items() if isinstance(item, Made)}
    return {key: entries for key, entries in found.items() if entries is not None}


@cache
def _entries(of: type) -> Entries | None:
    fields = Made(of).record.fields
    names = ((key, item.shape) for key, item in fields.items())
    return next((Entries(fields, key, shape.sort) for key, shape in names if isinstance(shape, Single)), None)


def goes(entry: Node) -> bool:
    """Whether a change takes out the entry that it names."""
    gone = entry.value.get(GONE) if isinstance(entry.value, dict) else None
    return gone is not None and gone.value == _ALL


@frozen
class Differences:
    """What differs from a record: any of its keys, entries by their names. Read as it stands, to be laid over."""

    fields: Mapping[str, Field]
    named: str = ""

    def read(self, node: Node, place: Place) -> Any:
        if not isinstance(node.value, dict):
            return place.note("ini bukan isian berkunci", self.expected())
        for key in (key for key in node.value if key not in self.fields):
            here = place.within(node).at(key)
            here.note(f"kunci `{key}` tidak dikenal", self.expected(), nearest(key, self.fields))
        return node

    def schema(self) -> dict[str, Any]:
        inner = entries_in(self.fields)
        properties: dict[str, Any] = {
            key: {"type": "array", "items": Differences(inner[key].fields, inner[key].key).schema()}
            if key in inner
            else item.shape.schema()
            for key, item in self.fields.items()
        }
        schema = {"type": "object", "additionalProperties": False, "properties": properties}
        if not self.named:
            return schema
        properties[GONE] = {"anyOf": [{"type": "array", "items": {"type": "string"}}, {"const": _ALL}]}
        properties |= {word: {"type": "string"} for word in NEIGHBOURS}
        if self.named == "aturan":  # a new branch may take its id from its outcome
            return {**schema, "anyOf": [{"required": ["aturan"]}, {"required": ["nilai"]}]}
        return {**schema, "required": [self.named]}

    def expected(self) -> str:
        return "yang berbeda, di bawah " + ", ".join(self.fields)


def changes_in(change: Node, fields: Mapping[str, Field] = RULES, owner: str = "") -> Iterator[str]:
    """What differs, each thing by its name. How an anomaly is read changes nothing by itself."""
    inner = entries_in(fields)
    for key, entries in inner.items():
        for entry in change.value[key].value if key in change.value and key != "anomali" else ():
            name = entries.full_name(owner, entries.name(entry))
            said = entry.value.keys() - {entries.key, GONE, *NEIGHBOURS, *entries_in(entries.fields)}
            if goes(entry):
                yield f"{entries.sort} {name} dihapus"
            elif said:
                number = entry.value.get("nilai") if entries.sort == "parameter" else None
                yield f"{entries.sort} {name}" + (f" menjadi {number.value}" if number is not None else "")
            yield from changes_in(entry, entries.fields, name)
    if GONE in change.value and not goes(change):
        sort = next((f"{entries.sort} " for entries in inner.values()), "")
        for gone in change.value[GONE].value:
            name = next((entries.full_name(owner, gone.value) for entries in inner.values()), gone.value)
            yield f"{gone.value} dari {owner} dihapus" if gone.value in fields else f"{sort}{name} dihapus"
