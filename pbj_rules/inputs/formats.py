"""The versions of stored formats. A file states its own as ``skema: pbj-<kind>/<version>``; absent means the first."""

from __future__ import annotations

import re
from os import PathLike, fspath
from pathlib import Path
from typing import Any, Final

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.files import read_file
from pbj_rules.inputs.nodes import Node
from pbj_rules.runtime.file_names import quote_path

__all__ = ["KEY", "allow_version", "current_tag", "old_folder", "parse_version", "read_versioned", "strip_version"]

KEY: Final = "skema"
# The newest version of each kind. Raising one takes a migration and a fixture under tests/releases/.
VERSIONS: Final = {
    "aturan": 2,
    "daftar-hitam": 1,
    "harapan": 1,
    "hasil": 1,
    "impor": 1,
    "kasus": 1,
    "profil": 2,
    "segel": 1,
    "simpanan": 1,
    "templat": 2,
    "terbit": 1,
    "tinjauan": 2,
}


def current_tag(kind: str) -> str:
    """Return the ``skema`` that this release writes."""
    return f"pbj-{kind}/{VERSIONS[kind]}"


def parse_version(tag: object, kind: str, file: str | None = None) -> int | None:
    """Return the version in a tag, or None if it is no tag of this kind. Raises InputError for a newer version."""
    found = re.fullmatch(rf"pbj-{kind}/([1-9][0-9]{{0,8}})", tag) if isinstance(tag, str) else None
    if found and int(found[1]) > VERSIONS[kind]:
        message, expected = f"format `{tag}` berasal dari pbj-rules yang lebih baru", current_tag(kind)
        raise InputError.of(message, file, None, KEY, expected, "perbarui pbj-rules", kode="format-lebih-baru")
    return int(found[1]) if found else None


def strip_version(node: Node, kind: str, file: str | None) -> Node:
    """Validate and remove the version tag. Anything else under its key stays for the file's shape to judge."""
    if not isinstance(node.value, dict) or KEY not in node.value:
        return node
    if parse_version(node.value[KEY].value, kind, file) is None:
        return node
    return Node({key: child for key, child in node.value.items() if key != KEY}, node.line, node.key_lines, node.file)


def read_versioned(path: str | PathLike[str], kind: str) -> Node:
    """Read a stored file without its version tag. Raises InputError."""
    return strip_version(read_file(path, cached=True, may_be_pinned=kind == "aturan"), kind, fspath(path))


def allow_version(schema: dict[str, Any], kind: str) -> dict[str, Any]:
    """Add the version tag to the JSON Schema of a file."""
    tags = [f"pbj-{kind}/{version}" for version in range(1, VERSIONS[kind] + 1)]
    return schema | {"properties": schema.get("properties", {}) | {KEY: {"enum": tags}}}


def old_folder(folder: Path, kind: str) -> Problem:
    """Return the one problem that is reported for a folder of an earlier release."""
    name = quote_path(folder)
    message = f"folder {kind} ini berasal dari pbj-rules versi lama; mutakhirkan dengan `pbj upgrade {name}`"
    return Problem(message, str(folder), kode="format-lama")
