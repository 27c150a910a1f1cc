"""Upgrade of a folder: plan in memory, validate on a temporary copy, back up, then write all files or none."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal, TypeAlias

from attrs import evolve, frozen
from ruamel.yaml.error import YAMLError

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.formats import read_versioned
from pbj_rules.inputs.migrations.layers import migrate_layer
from pbj_rules.inputs.migrations.plan import Plan
from pbj_rules.inputs.migrations.rules import migrate_checks, migrate_regulation
from pbj_rules.inputs.migrations.templates import migrate_overlay, migrate_templates
from pbj_rules.runtime.file_names import SERVER_STATE, is_litter
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, require_closed
from pbj_rules.runtime.resources import HEAD_NAME, LAYER_NAME, holds_whole_regulation, rules_directory, sort_paths
from pbj_rules.runtime.sqlite_files import copy_file
from pbj_rules.version import VERSION

__all__ = ["Kind", "Upgrade", "find_rule_folders", "upgrade_folder"]

Kind: TypeAlias = Literal["kantor", "aturan", "templat"]


@frozen
class Upgrade:
    """What was done. ``backup`` is None where the folder was up to date."""

    files: tuple[Path, ...]
    notes: tuple[str, ...]
    backup: Path | None


def upgrade_folder(
    folder: Path,
    kind: Kind,
    validate: Callable[[Path], None],
    plan: Plan | None = None,
    revise: Callable[[Path], Plan] | None = None,
) -> Upgrade:
    """Upgrade a folder in place; a layer takes the folders beneath it along.

    ``validate`` gets an upgraded copy and raises InputError to refuse it. After any error the folder is unchanged.
    ``plan``: further changes, which the caller has worked out. ``revise`` plans those for which the upgraded folder
    must be loaded.
    """
    folder, plan = folder.resolve(), plan or Plan()
    with _refuse_malformed(folder):
        roots = [*_list_beneath(folder), folder]
        {"kantor": _plan_office, "aturan": _plan_rules, "templat": migrate_templates}[kind](plan, folder)
    if revise is not None:
        with _copy_upgraded(plan, roots) as copy:
            revision = revise(copy)
        plan.files.update({folder / file.relative_to(copy): content for file, content in revision.files.items()})
        plan.notes.extend(note.replace(str(copy), str(folder)) for note in revision.notes)
    if not plan.files:
        validate(folder)
        return Upgrade((), tuple(plan.notes), None)
    require_closed(plan.files)  # before a copy is left beside the folder
    with _copy_upgraded(plan, roots) as copy:
        validate(copy)
    names = (f"{folder.name}.sebelum-{VERSION}{f'-{number}' if number > 1 else ''}" for number in count(1))
    backup = next(path for name in names if not (path := folder.with_name(name)).exists())
    backup.mkdir()
    try:
        # One level down, so that the copy is not listed as another office or regulation.
        _copy_folders(roots, backup, SERVER_STATE)
    except BaseException:
        shutil.rmtree(backup, ignore_errors=True)
        raise
    write_files(plan.files.items())
    return Upgrade(tuple(plan.files), tuple(plan.notes), backup)


def find_rule_folders(folder: Path) -> list[Path]:
    """Return the folder if it holds a regulation or a layer, else those directly in it that do."""
    found = [one for one in (folder, *sort_paths(folder.iterdir())) if _holds_rules(one)]
    return [folder] if folder in found else found


def _holds_rules(folder: Path) -> bool:
    return (folder / HEAD_NAME).is_file() or (folder / LAYER_NAME).is_file()


def _plan_office(plan: Plan, office: Path) -> None:
    migrate_overlay(plan, office)
    if holds_whole_regulation(office / "aturan"):
        migrate_regulation(plan, office / "aturan")
    else:
        migrate_checks(plan, office / "aturan", overlay=True)


def _plan_rules(plan: Plan, folder: Path) -> None:
    for one in dict.fromkeys(one for top in find_rule_folders(folder) for one in (*_list_beneath(top), top)):
        with _refuse_malformed(one):
            if beneath := _list_beneath(one):
                migrate_layer(plan, one, beneath)
            else:
                migrate_regulation(plan, one)
    if plan.files and (folder / "skema").is_dir():  # editors validate the rule files against these
        for schema in (rules_directory() / "skema").glob("*.json"):
            plan.write(folder / "skema" / schema.name, schema.read_bytes())


def _list_beneath(folder: Path) -> list[Path]:
    """List the folders that a layer lies on, the whole regulation first."""
    chain = [folder]
    while (file := chain[0] / LAYER_NAME).is_file():
        lower = folder.with_name(read_versioned(file, "aturan").plain()["dasar"])
        if lower in chain or not _holds_rules(lower):
            message = f"`{lower}` tidak dapat menjadi dasar lapisan ini"
            raise InputError([Problem(message, str(file), expected="folder peraturan lain di sampingnya")])
        chain.insert(0, lower)
    return chain[:-1]


@contextmanager
def _copy_upgraded(plan: Plan, roots: Sequence[Path]) -> Iterator[Path]:
    """Yield the folder as the plan leaves it. An error about its files names the user's own."""
    if not plan.files:
        yield roots[-1]
        return
    home = roots[-1].parent
    with TemporaryDirectory(ignore_cleanup_errors=True) as name:
        _copy_folders(roots, Path(name), "*.sqlite*", ".*")
        write_files((Path(name, file.relative_to(home)), content) for file, content in plan.files.items())
        try:
            yield Path(name, roots[-1].name)
        except InputError as error:
            # The lines are those of the converted files, which the user will not see.
            problems = [
                evolve(one, file=one.file and one.file.replace(name, str(home)), line=None) for one in error.problems
            ]
            raise InputError(problems) from error


def _copy_folders(folders: Sequence[Path], target: Path, *ignored: str) -> None:
    def ignore(parent: str, names: list[str]) -> set[str]:
        # Word's `~$` files cannot even be read while it runs.
        return shutil.ignore_patterns(*ignored)(parent, names) | set(filter(is_litter, names))

    def copy(source: str, copied: str) -> None:
        try:
            copy_file(source, copied)
        except FileInUseError as error:  # `copytree` would reduce it to English text
            raise InputError([describe_in_use(source)]) from error

    for folder in folders:
        shutil.copytree(folder, target / folder.name, ignore=ignore, copy_function=copy, ignore_dangling_symlinks=True)


@contextmanager
def _refuse_malformed(folder: Path) -> Iterator[None]:
    """The converters assume files that their own release accepted."""
    try:
        yield
    except InputError:
        raise
    except (AttributeError, LookupError, TypeError, ValueError, YAMLError) as error:
        cause = f"`{error.args[0]}` tidak ditemukan" if isinstance(error, KeyError) else "susunan berkasnya salah"
        remedy = "periksa dan perbaiki dengan `pbj check` versi yang membuatnya, lalu ulangi"
        problem = Problem(f"folder ini tidak dapat dimutakhirkan: {cause}", str(folder), remedy=remedy)
        raise InputError([problem]) from error
