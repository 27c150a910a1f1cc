"""``pbj init``: writes the folder of an office, ready to be filled in."""

from __future__ import annotations

import argparse
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from pbj_rules.cli.argument_parser import Parser
from pbj_rules.errors import InputError
from pbj_rules.office.layout import LOCATION, PROFILE, STORE
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.setup import build_first_profile
from pbj_rules.runtime.file_names import is_litter, quote_path
from pbj_rules.runtime.files import write_files
from pbj_rules.runtime.resources import default_profile
from pbj_rules.runtime.sqlite_files import copy_file

__all__ = ["arguments", "run", "write_office"]

_READ_ME: Final = "BACA-SAYA.txt"
_FOLDERS: Final = {
    "naskah": """\
Templat Word kantor ini. Salin templat bawaan, ubah di Word, simpan di sini dengan nama yang sama, mis. bapp.docx.
Templat yang tidak ada di sini diambil dari bawaan program.
""",
    "blok": """\
Bagian yang dipakai bersama oleh templat: kop.docx, kaki.docx, tanda_tangan(pejabat).docx dan lainnya.
Blok di sini menggantikan blok bawaan yang bernama sama, di semua naskah.
""",
    "isian": """\
Isian naskah, satu berkas setiap naskah, mis. bapp.yaml. Tulis hanya yang berbeda dari bawaan:

    isian:
      ruang_rapat: {judul: ruang rapat, tipe: teks}   # baru, atau pengganti yang bernama sama
      hapus: [tempat]                                 # yang tidak dipakai kantor ini

Naskah baru yang tidak dihasilkan aturan memerlukan `pelengkap`. Isian yang ada: pbj fields bapp --kantor FOLDER
""",
    "aturan": """\
Aturan kantor ini, di atas peraturan bawaan. Tulis hanya yang berbeda, mis. parameter.yaml:

    parameter:
      - id: kuorum_penawaran
        nilai: 2

Parameter dan fakta yang ada: pbj facts. Sesudah mengubah: pbj check --kantor FOLDER
""",
}


def arguments(command: Parser) -> None:
    command.description = (
        "Membuat folder kantor: profil contoh untuk diisi, dan tempat templat, isian dan aturan sendiri.\n"
        "Yang tidak ada di folder itu diambil dari bawaan program."
    )
    command.add_argument("folder", metavar="FOLDER", help="folder baru")
    command.add_argument("--register", metavar="BERKAS", help="register nomor yang sudah ada: nomornya dilanjutkan")


def run(options: argparse.Namespace, _office: OfficeParts) -> int:
    folder = Path(options.folder)
    write_office(folder, options.register, profile=None if options.register else build_first_profile())
    check = f"pbj check --kantor {quote_path(folder)}"
    print(f"Kantor dibuat di {folder}. Isi {folder / PROFILE}, lalu periksa: {check}")
    return 0


def write_office(folder: Path, register: str | None = None, *, profile: bytes | None = None) -> None:
    """Writes the whole folder, or nothing; never over one that holds something."""
    if folder.exists() and (not folder.is_dir() or not all(is_litter(one.name) for one in folder.iterdir())):
        raise InputError.of(
            "folder ini sudah berisi", str(folder), remedy="sebutkan folder baru", kode="berkas-sudah-ada"
        )
    example = default_profile()
    files = {PROFILE: profile or example.read_bytes(), "logo.png": example.with_name("logo.png").read_bytes()}
    files |= {f"{name}/{_READ_ME}": text.encode() for name, text in _FOLDERS.items()}
    store = []
    if register is not None:
        from pbj_rules.office.location import format_location

        store.append((folder / STORE, _brought_over(register)))
        files[LOCATION] = format_location(STORE)
    write_files([*store, *((folder / name, content) for name, content in files.items())], folder=folder, mode=0o600)
    with suppress(OSError):  # a disk without modes
        folder.chmod(0o700)


def _brought_over(register: str) -> bytes:
    """The numbers of an earlier register as this version keeps them; the register itself stays as it is."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as aside:
        copy = Path(aside, STORE)
        if Path(register).is_file():
            copy_file(register, copy)
        if copy.exists():
            copy.chmod(0o600)  # the copy is migrated, even if the register is read-only
            register = str(copy)
        OfficeParts(register=register).numbers()
        return copy.read_bytes()
