"""What an office's own files lie on, remembered, so that an upgrade of the program says once what it changed there."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final

from pbj_rules.office.layout import BASELINE
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import (
    BLOCKS,
    DEFAULT_REGULATION,
    DEFINITIONS,
    holds_whole_regulation,
    rules_directory,
    sort_paths,
    templates_directory,
)

__all__ = ["changed_beneath"]

_SOP: Final = re.compile(r"^sop:\s*([a-z0-9-]+)", re.MULTILINE)


def changed_beneath(folder: Path) -> dict[str, Path]:
    """The office's files whose shipped counterpart is no longer as it was at the last command, with that file.

    Told once. Where the folder cannot be written, they are told again.
    """
    beneath = dict(_pairs(folder))
    now = {name: hashlib.sha256(file.read_bytes()).hexdigest() for name, file in beneath.items()}
    memory = folder / BASELINE
    then: dict[str, str] = {}
    with suppress(OSError, TypeError, ValueError):  # what was never written, or by nobody of ours, tells nothing
        then = dict(json.loads(memory.read_text(encoding="utf-8")))
    if now != then:
        with suppress(OSError, ValueError):
            write_files([(memory, json.dumps(now, indent=2, sort_keys=True).encode())])
    return {name: beneath[name] for name in now if then.get(name, now[name]) != now[name]}


def _pairs(folder: Path) -> Iterator[tuple[str, Path]]:
    """Each of the office's files that lies over a shipped one, by its name in the folder, and that one."""
    templates, rules = templates_directory(), rules_directory() / DEFAULT_REGULATION
    shipped = {"naskah": templates, BLOCKS: templates / BLOCKS, "isian": templates / "isian"}
    for part, home in shipped.items():
        for file in sort_paths((folder / part).glob("*.*")):
            if (home / file.name).is_file():
                yield f"{part}/{file.name}", home / file.name
    if (folder / DEFINITIONS).is_file():
        yield DEFINITIONS, templates / DEFINITIONS
    if holds_whole_regulation(folder / "aturan"):  # a regulation of its own lies over nothing
        return
    tables = {_rules_in(file): file for file in sort_paths(rules.glob("*.yaml"))}
    for file in sort_paths((folder / "aturan").glob("*.yaml")):
        if (name := _rules_in(file)) in tables:
            yield f"aturan/{file.name}", tables[name]


def _rules_in(file: Path) -> str:
    """The SOP of a table, else the name of the file."""
    with suppress(OSError, UnicodeDecodeError):
        if found := _SOP.search(file.read_text(encoding="utf-8")):
            return found[1]
    return file.stem
