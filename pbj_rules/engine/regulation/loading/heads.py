"""What a whole regulation says of itself: its id, title and validity."""

from __future__ import annotations

import re
from collections.abc import Iterable
from pathlib import Path

from pbj_rules.engine.regulation.amending.folders import read_rule_file
from pbj_rules.engine.regulation.files import HEAD_FILE
from pbj_rules.engine.regulation.loading.sources import read_value
from pbj_rules.engine.regulation.model import Head
from pbj_rules.errors import Problem, RuleError
from pbj_rules.inputs import Node
from pbj_rules.inputs.formats import old_folder
from pbj_rules.runtime.resources import HEAD_NAME, LAYER_NAME, is_absent, is_file, list_files

__all__ = ["named_folders", "read_district", "read_head"]


def read_head(directory: Path, problems: list[Problem]) -> Head | None:
    """Return the head of the regulation in a folder, or None if it cannot be read; faults are added to ``problems``.

    A folder with rule files but no head file is named after itself. Raises RuleError for an older or newer format.
    """
    if is_absent(directory / HEAD_NAME) and list_files(directory, "*.yaml"):
        return _name_after_folder(directory)
    node = read_rule_file(directory / HEAD_NAME, problems)
    if node is not None and _is_old_format(node):
        raise RuleError([old_folder(directory, "aturan")])
    if any(problem.kode == "format-lebih-baru" for problem in problems):
        raise RuleError(problems)
    if node is None:
        return None
    head: Head | None = read_value(HEAD_FILE, node, problems)
    return head


def _name_after_folder(directory: Path) -> Head:
    name = re.sub("[^a-z0-9]+", "-", directory.name.lower()).strip("-")
    return Head(id=name or "aturan", judul=directory.name)


def _is_old_format(head: Node) -> bool:
    return isinstance(head.value, dict) and {"sop", "naskah"} <= head.value.keys()


def read_district(folder: Path, base: Path, problems: list[Problem]) -> Head | None:
    """Return the head of an overlay folder, which marks it as a district's own regulation; None without a readable one.

    Adds a problem if the head names another regulation than ``base`` as the one it builds on (`dasar`).
    """
    if not is_file(folder / HEAD_NAME):
        return None
    head = read_head(folder, problems)
    if head is not None and head.dasar not in ("", base.name):
        message = f"peraturan `{head.dasar}` tidak dapat menjadi dasar"
        problems.append(Problem(message, str(folder / HEAD_NAME), path="dasar", expected=base.name))
    return head


def named_folders(directories: Iterable[Path]) -> dict[str, Path]:
    """The folders of regulations by their ids. Raises RuleError for one without id, and where two have the same."""
    folders: dict[str, Path] = {}
    for directory in directories:
        name = _read_id(directory)
        if name in folders:
            message = f"dua peraturan ber-id `{name}`: {folders[name]} dan {directory}"
            raise RuleError.of(message, remedy="beri masing-masing id sendiri")
        folders[name] = directory
    return folders


def _read_id(directory: Path) -> str:
    """Return the id of the layer or whole regulation in a folder. Raises RuleError."""
    if is_file(directory / LAYER_NAME):
        return directory.name
    problems: list[Problem] = []
    head = read_head(directory, problems)
    if head is None:
        raise RuleError(problems)
    return head.id
