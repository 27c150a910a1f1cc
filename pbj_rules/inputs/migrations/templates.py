"""Migration of template folders, and of the templates and fields that an office lays over the shipped ones."""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path
from typing import Final
from zipfile import ZipFile

from pbj_rules.inputs.formats import KEY, current_tag
from pbj_rules.inputs.migrations.baseline import FIRST, SECOND, Baseline
from pbj_rules.inputs.migrations.plan import Plan, stamp_version
from pbj_rules.runtime.resources import (
    BLOCKS,
    FIELDS,
    OWN_TEMPLATES,
    SHEETS,
    list_files,
    template_paths,
    templates_directory,
)

__all__ = ["migrate_overlay", "migrate_templates"]

_KIND: Final = "templat"
# Today the template itself says what it cites and shares, and the case model what a case holds.
_OBSOLETE_IN_PAPER: Final = ("dari", "bersama")
_OBSOLETE_IN_FIELDS: Final = ("kasus",)


def migrate_templates(plan: Plan, folder: Path) -> None:
    """Replace unedited files, merge edited YAML, keep edited Word files, and add what the new files need."""
    if not (folder / FIELDS).is_file():
        _migrate_loose(plan, folder)
        return
    fields = plan.load(folder / FIELDS, _KIND)
    if fields.get(KEY) == current_tag(_KIND):
        _drop_obsolete(plan, folder)
        return
    baseline = Baseline.load(FIRST if "kasus" in fields else SECOND, _KIND, templates_directory())
    own = _list_files(folder)
    for name, file in own.items():
        baseline.update(plan, name, file, obsolete=_list_obsolete(name))
    for name, file in _list_files(baseline.shipped).items():
        # A template that the user removed stays away; declarations read each other, so all must be there.
        is_needed = name not in baseline.files or name.startswith("isian/")
        if name not in own and is_needed and not name.startswith(f"{BLOCKS}/"):
            plan.write(folder / name, file.read_bytes())
    _add_blocks(plan, folder)
    fields = plan.load(folder / FIELDS, _KIND)
    if fields.get(KEY) != current_tag(_KIND):
        stamp_version(fields, _KIND)
        plan.save(folder / FIELDS, fields)


def migrate_overlay(plan: Plan, office: Path) -> None:
    """Update what an office copied from the shipped templates; it inherits the rest."""
    baseline = Baseline.load(SECOND, _KIND, templates_directory())
    parts = (FIELDS, "isian/*.yaml", f"{BLOCKS}/*.docx")
    own = {file.relative_to(office).as_posix(): file for part in parts for file in list_files(office, part)}
    own |= {file.name: file for file in template_paths(office / OWN_TEMPLATES).values()}
    for name, file in own.items():
        baseline.update(plan, name, file, overlay=True, obsolete=_list_obsolete(name))


def _drop_obsolete(plan: Plan, folder: Path) -> None:
    """An old declaration may be copied into a folder that is otherwise up to date."""
    empty = Baseline(_KIND, {}, templates_directory())
    for name, file in _list_files(folder).items():
        empty.update(plan, name, file, obsolete=_list_obsolete(name))


def _migrate_loose(plan: Plan, folder: Path) -> None:
    """Word files without declarations do not say which release they come from."""
    first, second = (Baseline.load(release, _KIND, templates_directory()) for release in (FIRST, SECOND))
    for name, file in _list_files(folder).items():
        if file.suffix == ".docx":
            (first if first.is_copy(name, file) else second).update(plan, name, file)
    _add_blocks(plan, folder)


def _add_blocks(plan: Plan, folder: Path) -> None:
    """Add the blocks that the new Word files use: a folder with blocks of its own sees none of the shipped ones."""
    if not (folder / BLOCKS).is_dir():
        return
    pending = [content for file, content in plan.files.items() if file.suffix == ".docx"]
    blocks = {file.stem.partition("(")[0]: file for file in (templates_directory() / BLOCKS).glob("*.docx")}
    while pending:
        with ZipFile(BytesIO(pending.pop())) as archive:
            xml = "".join(archive.read(name).decode() for name in archive.namelist() if name.endswith(".xml"))
        for name in re.findall(r"\{\{p\s+(\w+)", re.sub("<[^>]*>", "", xml)):
            if name in blocks and not plan.read(target := folder / BLOCKS / blocks[name].name):
                plan.write(target, blocks[name].read_bytes())
                pending.append(plan.read(target))


def _list_obsolete(name: str) -> tuple[str, ...]:
    return _OBSOLETE_IN_FIELDS if name == FIELDS else _OBSOLETE_IN_PAPER if name.startswith("isian/") else ()


def _list_files(folder: Path) -> dict[str, Path]:
    """List files by their shipped names; templates may be in subfolders. Profiles are an office's data, and stay."""
    setup_data = ("profil/penyiapan.yaml", "profil/terdahulu.yaml")
    parts = ("*.yaml", "*.html", "isian/**/*.yaml", *setup_data, f"{BLOCKS}/*.docx", f"{SHEETS}/*.docx")
    files = {file.relative_to(folder).as_posix(): file for part in parts for file in list_files(folder, part)}
    return files | {file.name: file for file in template_paths(folder).values()}
