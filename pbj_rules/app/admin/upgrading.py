"""Brings an office of another version up to this one when its server starts, after backing it up."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from pbj_rules.app.admin.upgrade_notes import list_draft_notes
from pbj_rules.documents.papers.examples import load_setup_data
from pbj_rules.documents.papers.profile_migration import plan_unit_patterns
from pbj_rules.documents.papers.profile_versions import REMOVED_KEYS, stamp_profile
from pbj_rules.errors import InputError, Problem, reason_of
from pbj_rules.inputs.migrations.folders import upgrade_folder
from pbj_rules.inputs.migrations.plan import Plan
from pbj_rules.inputs.places import with_values
from pbj_rules.office.backup import back_up_unmigrated
from pbj_rules.office.layout import PROFILE, STORE
from pbj_rules.office.location import leave_store
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.profile_file import parse_profile, rewrite_profile
from pbj_rules.office.series import report_series
from pbj_rules.office.upgrades import changed_beneath
from pbj_rules.runtime.resources import default_profile
from pbj_rules.runtime.single_instance import open_state_file
from pbj_rules.store import Store
from pbj_rules.version import VERSION

__all__ = [
    "migrate_store",
    "plan_profile",
    "record_version",
    "upgrade_files",
    "validate_office",
    "was_served_by_another",
]


def was_served_by_another(folder: Path) -> bool:
    """Whether `record_version` was last called by another version, or never."""
    with open_state_file(folder, "versi") as handle:
        os.lseek(handle, 0, os.SEEK_SET)
        return os.read(handle, 100) != VERSION.encode()


def record_version(folder: Path) -> None:
    with open_state_file(folder, "versi") as handle:
        os.ftruncate(handle, 0)
        os.write(handle, VERSION.encode())


def migrate_store(office: OfficeParts, *, always_back_up: bool) -> Iterator[str]:
    """Back up an SQLite store of an older format, then migrate it. Yield notes. Raises InputError."""
    store = office.store
    if office.folder is not None and office.register is None:  # an earlier release's move left its file unmarked
        own = Store(office.folder / STORE)
        if own.name != store.name and (office.folder / STORE).is_file() and own.needs_migration():
            yield from leave_store(own, store)
    if not (store.is_file and store.exists()):
        return
    is_old = store.needs_migration()
    if is_old or always_back_up:
        try:
            file = back_up_unmigrated(office, f"sebelum-{VERSION}")
        except InputError as error:
            message = "kantor tidak dimutakhirkan, karena cadangannya tidak dapat dibuat dahulu; datanya tidak diubah"
            raise InputError([Problem(message, kode=error.problems[0].kode), *error.problems]) from error
        yield f"Sebelum dibuka versi {VERSION}, kantor dicadangkan ke {file}."
    if is_old:
        store.create()
        yield (
            f"Simpanan {store.name} dimutakhirkan. "
            "Versi lama tidak dapat membukanya lagi, tetapi dapat memulihkan cadangan itu."
        )


def upgrade_files(folder: Path, database: str | None, *, is_new_here: bool) -> Iterator[str]:
    """Do what ``pbj upgrade`` does, and yield notes. A failure is a note too: the office may well work as it is.

    ``is_new_here``: this version has not seen the office, so it is checked even if there is nothing to write.
    """

    def validate(copy: Path) -> None:
        if is_new_here or copy != folder.resolve():
            validate_office(copy)

    try:
        done = upgrade_folder(folder, "kantor", validate, plan_profile(OfficeParts(folder, register=database)))
        if done.backup is not None:
            yield f"{len(done.files)} berkas kantor dimutakhirkan. Salinan yang lama: {done.backup}."
        if is_new_here or done.backup is not None:
            yield from done.notes
            office = get_parts(Office.open(folder, register=database))
            office.pins.pin_release_packages()
            yield from (f"{warning}." for warning in report_series(office).list_warnings())
            yield from (f"{note}." for note in list_draft_notes(office))
    except InputError as error:
        yield f"Berkas kantor belum dimutakhirkan atau diperiksa: {error.problems[0]}"
    except OSError as error:
        yield f"Berkas kantor belum dimutakhirkan, karena salinannya tidak dapat dibuat: {reason_of(error)}."
    if changed := changed_beneath(folder):
        yield (
            f"Pemutakhiran program mengubah bawaan di bawah berkas kantor ini: {', '.join(changed)}. "
            "Milik kantor tetap berlaku; periksa apakah isinya masih sesuai."
        )


def plan_profile(office: OfficeParts) -> Plan:
    """Return the change that takes a profile to version 2, if it has a removed key or its patterns must gain units.

    It is empty while the office cannot be read, as when its templates are yet to be upgraded.
    """
    assert office.folder is not None
    plan, file = Plan(), office.folder.resolve() / PROFILE
    with suppress(InputError):
        content = plan.read(file)
        values = parse_profile(content) if content else {}
        patterns = plan_unit_patterns(office.profile) if office.series_profile is not office.profile else {}
        if values and (patterns or values.keys() & REMOVED_KEYS):
            if patterns:
                values.setdefault("nomor", load_setup_data(default_profile().name)["nomor"])
                values = with_values(values, {f"nomor.pola_naskah.{paper}": patterns[paper] for paper in patterns})
                plan.note(file, "supaya deretnya berlanjut, `nomor.pola_naskah` kini menyebut {perangkat_daerah}")
            stamp_profile(values)
            plan.write(file, rewrite_profile(content, values))
    return plan


def validate_office(folder: Path) -> None:
    """Load an office as the commands will. Raises InputError."""
    office = get_parts(Office.open(folder))
    _ = office.profile
    office.checks(office.engine.regulation).prepare()
