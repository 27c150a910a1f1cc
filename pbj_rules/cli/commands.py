"""The commands of ``pbj``. A command's module is imported only when the command is called."""

from __future__ import annotations

import argparse
import importlib
import sys
from pathlib import Path
from typing import Final, Protocol, cast

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.office.model import Office
from pbj_rules.support.resources import EXPECTATIONS

__all__ = ["parse"]


class Command(Protocol):
    """The module of a command, which bears its name."""

    def arguments(self, command: Parser, /) -> None:
        """Declares what it takes."""

    def run(self, options: argparse.Namespace, office: Office, /) -> int:
        """Does it for an office. Returns the exit status."""


# What each is for, in the order of the help.
_COMMANDS: Final = {
    "pbj_rules.cli": {
        "init": "buat folder kantor: profil, templat, aturan dan nomor sendiri",
        "serve": "halaman kantor di peramban: paket, pertanyaan, naskah yang diisi di tempatnya",
        "run": "evaluasi berkas kasus",
        "batch": "evaluasi ribuan kasus sekaligus, dengan ringkasannya",
        "blacklist": "impor daftar hitam kantor, atau lihat yang sedang dipakai",
        "explain": "ceritakan jalannya kasus, baris demi baris",
        "schedule": "jadwal kasus: mulai dan selesainya setiap baris, masa sanggah, tenggat",
        "missing": "fakta yang masih diperlukan kasus, dan hanya itu",
        "why-not": "perubahan fakta terkecil yang memberi keputusan nilai lain",
        "compare": "bandingkan kasus menurut dua peraturan",
        "facts": "fakta dan parameter yang dipakai aturan",
        "samples": "daftar kasus contoh, atau salin ke sebuah folder",
        "test": "apakah kasus memberi hasil yang diharapkan",
        "schema": "skema JSON berkas kasus dan berkas aturan, untuk penyunting",
        "review": "draf berkomentar untuk tim hukum, dengan lembar tinjauannya",
        "diff": "apa yang berubah antara dua versi aturan; atau antara naskah dua kasus, templat atau berkas Word",
        "verify": "apakah naskah Word benar hasil render pbj-rules",
        "register": "daftar nomor yang sudah diberikan register nomor",
        "backup": "salin semua simpanan kantor ke satu berkas",
        "restore": "pulihkan salinan itu, atau pindahkan ke database",
        "template": "salin templat atau blok ke folder kantor, untuk diubah di Word",
        "fields": "isian templat suatu naskah: jenis, wajib, dan di mana mengisinya",
        "sop": "daftar SOP, atau satu SOP baris demi baris",
        "conflicts": "di mana Perbup berbeda dari hukum nasional",
        "check": "periksa aturan dan templat, atau berkas yang disebut",
        "version": "versi program, peraturan dan mesin",
        "rulebook": "buku aturan, dan Lampiran dengan bagan alurnya",
        "prove": "buktikan aturan: tanpa celah, tanpa tumpang tindih, setiap baris terjangkau",
        "matrix": "matriks ketertelusuran: setiap baris dengan aturan, skenario, dokumen, templat, anomali, pelakunya",
        "export": "SOP sebagai proses BPMN 2.0, untuk mesin dan penyunting alur kerja",
    },
}
_WITHOUT_OFFICE: Final = ("init",)  # it makes one


def parse(arguments: list[str]) -> tuple[Command, argparse.Namespace]:
    """The module of the command that is called, and what it is called with.

    Raises UsageError; prints help and exits with 0 where help is asked for.
    """
    parser = Parser(
        prog="pbj",
        description="Menjalankan SOP pengadaan (Perbup Balangan 21/2020) sebagai aturan: kasus masuk, keputusan\n"
        "berkutipan dan naskah Word keluar.",
        epilog="Status keluar: 0 berhasil, apa pun status kasusnya; 1 ada temuan (test, verify, prove,\n"
        "matrix, why-not) atau kesalahan lain; 2 masukan atau pemakaian salah.",
    )
    commands = parser.add_subparsers(
        dest="command", metavar="PERINTAH", title="Perintah", parser_class=Parser, prog=parser.prog
    )
    called = next((word for word in arguments if not word.startswith("-")), None)
    # Whoever calls a command at once will not be shown the others, which take longer to declare than it.
    alone = arguments[:1] == [called] and any(called in named for named in _COMMANDS.values())
    for package, named in _COMMANDS.items():
        for name, purpose in named.items():
            if alone and name != called:
                continue
            command = commands.add_parser(name, help=purpose)
            if name == called:
                module = cast(Command, importlib.import_module(f"{package}.{name.replace('-', '_')}"))
                module.arguments(command)
                if name not in _WITHOUT_OFFICE:
                    text = "folder kantor: profil, templat, aturan dan nomornya (bawaan: isi variabel PBJ_KANTOR)"
                    command.add_argument("--kantor", metavar="FOLDER", help=text)
    if not arguments:
        parser.print_help(sys.stdout)
        raise SystemExit(2)
    options = parser.parse_args(arguments)
    if options.command is None:
        parser.error("the following arguments are required: PERINTAH")
    if getattr(options, "out", None) == "":
        what = "berkas" if options.command in ("batch", "why-not") else "folder"
        raise UsageError(f"nama {what} setelah --out kosong")
    if len(getattr(options, "files", ())) > 1:
        # `*.yaml` in a folder of cases names also what is expected of them, which is no case.
        options.files = [file for file in options.files if Path(file).name != EXPECTATIONS] or options.files
    return module, options
