"""``pbj template``: a shipped template or block, copied into the folder of an office to be changed in Word."""

from __future__ import annotations

import argparse
import re

from pbj_rules.app.admin.templates import mark_copy, plan_fields, write_template
from pbj_rules.cli.argument_parser import Parser, UsageError, unknown
from pbj_rules.cli.naming import name_user
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.errors import InputError, Problem
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.file_names import is_safe_name
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import BLOCKS, list_files, templates_directory
from pbj_rules.store.events import Actor

__all__ = ["arguments", "run"]


def arguments(command: Parser) -> None:
    command.description = (
        "Menyalin templat naskah atau blok ke folder kantor, untuk diubah di Word. Yang di sana dipakai sebagai ganti\n"
        "bawaan; hapus salinannya untuk kembali. Dengan --sebagai salinan itu menjadi naskah baru, beserta isiannya."
    )
    command.add_argument("id", metavar="ID", help="id naskah atau nama blok, mis. bapp atau kop")
    command.add_argument("--sebagai", metavar="ID-BARU", help="id naskah baru yang mulai dari salinan ini")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Copies it, never over a file that is there."""
    if office.folder is None:
        raise UsageError("sebutkan folder kantor: --kantor FOLDER (buat dengan `pbj init FOLDER`)")
    if options.sebagai and not is_safe_name(options.sebagai):
        raise UsageError(f"`{options.sebagai}` tidak dapat menjadi nama berkas di setiap komputer; pilih id lain")
    papers, fields = office.templates.files, office.templates.fields
    if options.sebagai in (*SHIPPED.files, *fields.shared):
        raise UsageError(f"id `{options.sebagai}` sudah dipakai naskah atau isian bawaan; pilih id lain")
    blocks = {file.stem.partition("(")[0]: file for file in list_files(templates_directory() / BLOCKS, "*.docx")}
    if options.id not in {**papers, **blocks}:
        raise unknown("templat naskah atau blok", options.id, {**papers, **blocks})
    if options.id in papers:
        name = options.sebagai or options.id
        files = {office.folder / "naskah" / f"{name}.docx": read_whole(papers[options.id])}
        declared = templates_directory() / "isian" / f"{options.id}.yaml"
        if options.sebagai is not None and declared.is_file():
            text = re.sub(r"\A(#.*\n)+\n*", "", declared.read_text(encoding="utf-8"))  # it speaks of the paper copied
            files[office.folder / "isian" / f"{name}.yaml"] = text.encode()
    else:
        files = {office.folder / BLOCKS / blocks[options.id].name: blocks[options.id].read_bytes()}
    if there := [file for file in files if file.exists()]:
        raise InputError(Problem("berkas ini sudah ada", str(file), kode="berkas-sudah-ada") for file in there)
    if options.sebagai is None and (patch := mark_copy(office, options.id)):
        files |= plan_fields(office, options.id, patch)
    write_template(office, next(iter(files)).stem.partition("(")[0], files, Actor(name_user("template"), office.now()))
    for file in files:
        print(f"ditulis: {file}")
    return 0
