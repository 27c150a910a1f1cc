"""``pbj upgrade``: migrates an office, rule or template folder of an earlier release in place."""

from __future__ import annotations

import argparse
from functools import partial
from pathlib import Path

from pbj_rules.app.admin.upgrade_notes import list_draft_notes
from pbj_rules.app.admin.upgrading import migrate_store, plan_profile, validate_office
from pbj_rules.cli.argument_parser import Parser
from pbj_rules.documents.fields.rewriting import plan_expressions
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.errors import InputError
from pbj_rules.inputs.migrations.folders import Kind, find_rule_folders, upgrade_folder
from pbj_rules.inputs.migrations.plan import Plan
from pbj_rules.office.layout import PROFILE, RULES, STORE, is_office, require_readable
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import FIELDS, list_files, require_folder, template_paths, templates_directory

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Memutakhirkan folder kantor, aturan atau templat dari versi lama, di tempatnya. Suntingan Anda tetap ada,\n"
        "dan salinan folder lama disimpan di sampingnya. Bila gagal, tidak ada yang berubah."
    )
    command.add_argument("folder", metavar="FOLDER", help="folder kantor, aturan atau templat")


def run(options: argparse.Namespace, _office: OfficeParts) -> int:
    kind = _detect_kind(options.folder)
    plan = plan_profile(OfficeParts(options.folder)) if kind == "kantor" else None
    done = upgrade_folder(Path(options.folder), kind, partial(_validate, kind), plan, partial(_plan_formulas, kind))
    if done.backup is None and kind == "kantor":
        print(f"Profil, templat, dan aturan kantor {options.folder} sudah mutakhir.")
    elif done.backup is None:
        print(f"Folder {kind} {options.folder} sudah mutakhir; tidak ada yang diubah.")
    else:
        print(f"Folder {kind} {options.folder} dimutakhirkan: {len(done.files)} berkas ditulis.")
        print(f"Salinan yang lama: {done.backup}")
    for note in done.notes:
        print(f"Catatan: {note}")
    return _upgrade_store(get_parts(Office.open(options.folder))) if kind == "kantor" else 0


def _upgrade_store(office: OfficeParts) -> int:
    """Back up and migrate the store, pin its packages and print duplicates. Return the exit status."""
    from pbj_rules.cli.series import read_report

    try:
        for note in migrate_store(office, always_back_up=False):
            print(note)
        is_old = office.store.needs_migration()  # still so in PostgreSQL, which gets no automatic backup
        office.pins.pin_release_packages()
        if is_old:
            print(f"Simpanan {office.store.name} dimutakhirkan; pbj-rules versi lama tidak dapat membukanya lagi.")
        for warning in (*read_report(office).list_warnings(), *list_draft_notes(office)):
            print(f"Catatan: {warning}.")
    except InputError as error:
        print(f"Catatan: basis data belum dimutakhirkan atau diperiksa; ulangi perintah ini: {error.problems[0]}")
        for cause in error.problems[1:]:
            print(f"Catatan: {cause}")
        return 1
    return 0


def _detect_kind(name: str) -> Kind:
    folder = Path(name)
    if not name or not folder.is_dir():
        raise InputError.of("folder tidak ada", name, remedy="periksa namanya", kode="berkas-tidak-ditemukan")
    require_folder(folder)
    if is_office(folder):
        require_readable(folder)
    if is_office(folder) and any((folder / part).exists() for part in (PROFILE, RULES, STORE, "naskah")):
        return "kantor"
    if find_rule_folders(folder):
        return "aturan"
    # Not a folder above an office or a template folder: their Word files belong with their own declarations.
    is_parent = any(any(folder.rglob(part)) for part in (FIELDS, PROFILE))
    is_shipped = template_paths(folder).keys() & template_paths(templates_directory())
    if (folder / FIELDS).is_file() or (not is_parent and (is_shipped or list_files(folder, "*.docx"))):
        return "templat"
    expected = f"folder yang memuat {PROFILE}, regulasi.yaml, lapisan.yaml, {FIELDS} atau templat .docx"
    raise InputError.of("ini bukan folder kantor, aturan atau templat", name, expected=expected)


def _plan_formulas(kind: Kind, folder: Path) -> Plan:
    if kind == "aturan":
        return Plan()
    templates = OfficeParts(folder).templates if kind == "kantor" else TemplateFolder(folder)
    return plan_expressions(templates.fields)


def _validate(kind: Kind, folder: Path) -> None:
    """Load a folder as the other commands will. Raises InputError."""
    if kind == "kantor":
        validate_office(folder)
    elif kind == "aturan":
        for one in find_rule_folders(folder):
            load_regulation(one)
    else:
        templates = TemplateFolder(folder)
        _ = templates.definitions, templates.usual
