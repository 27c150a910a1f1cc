"""The changes that an upgrade will make, collected before anything is written."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path
from typing import Any

from attrs import Factory, frozen
from ruamel.yaml import YAML

from pbj_rules.inputs.formats import KEY, current_tag, read_versioned
from pbj_rules.runtime.open_files import read_whole

__all__ = ["Plan", "drop_keys", "parse_yaml", "stamp_version"]


@frozen
class Plan:
    """The new content of files, and notes on what a person should look at afterwards."""

    files: dict[Path, bytes] = Factory(dict)
    notes: list[str] = Factory(list)

    def read(self, file: Path) -> bytes:
        """Return the content that a file will have; empty if there is none."""
        return self.files[file] if file in self.files else read_whole(file) if file.is_file() else b""

    def write(self, file: Path, content: bytes) -> None:
        if content != self.read(file):
            self.files[file] = content

    def load(self, file: Path, kind: str) -> Any:
        """Parse a YAML file with its comments. Raises InputError where the program's own reader would."""
        if file not in self.files:
            read_versioned(file, kind)
        return parse_yaml(self.read(file))

    def save(self, file: Path, document: Any) -> None:
        stream = BytesIO()
        _make_yaml().dump(document, stream)
        self.write(file, stream.getvalue())

    def note(self, file: Path, message: str) -> None:
        self.notes.append(f"{file}: {message}")


def parse_yaml(content: bytes) -> Any:
    """Parse YAML so that saving it keeps comments, quotes and order."""
    return _make_yaml().load(content.decode("utf-8-sig").replace("\r\n", "\n"))


def drop_keys(record: Any, *keys: str) -> None:
    """Remove keys, but keep the comment lines after them, which introduce whatever comes next."""
    for key in (key for key in keys if key in record):
        position, comment = list(record).index(key), record.ca.items.pop(key, None)
        del record[key]
        if not (position and comment and comment[2]):
            continue
        holder, last = record, list(record)[position - 1]
        while isinstance(holder[last], dict | list) and _is_block(holder[last]):
            holder = holder[last]
            last = list(holder)[-1] if isinstance(holder, dict) else len(holder) - 1
        slots, slot = holder.ca.items.setdefault(last, [None] * 4), 2 if isinstance(holder, dict) else 0
        following = comment[2].value.partition("\n")[2]
        if slots[slot] is not None:
            slots[slot].value += following
        elif following:
            comment[2].value = "\n" + following
            slots[slot] = comment[2]


def stamp_version(document: Any, kind: str) -> None:
    """Mark a file as being in today's format."""
    document.pop(KEY, None)
    document.insert(0, KEY, current_tag(kind))


def _is_block(collection: Any) -> bool:
    return bool(collection) and hasattr(collection, "fa") and not collection.fa.flow_style()


def _make_yaml() -> YAML:
    yaml = YAML()
    yaml.preserve_quotes, yaml.width = True, 4096
    yaml.indent(mapping=2, sequence=4, offset=2)
    return yaml
