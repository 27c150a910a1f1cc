"""The commands of ``pbj``. A command's module is imported only when the command is called."""

from __future__ import annotations

import argparse
import importlib
import sys
from pathlib import Path
from typing import Final, Protocol, cast

from pbj_rules.cli.argument_parser import Parser, UsageError
from pbj_rules.cli.wildcards import expand_wildcards
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import EXPECTATIONS

__all__ = ["parse"]


class Command(Protocol):
    """The module of a command, which bears its name."""

    def arguments(self, command: Parser, /) -> None:
        """Declares what it takes."""

    def run(self, options: argparse.Namespace, office: OfficeParts, /) -> int:
        """Does it for an office. Returns the exit status."""


# By reader, in the order of the help. A command is the module of its name in this package.
_COMMANDS: Final = {
    "Untuk staf pengadaan": {
        "serve": "buka halaman kantor di peramban: paket, pertanyaan, naskah",
        "samples": "daftar kasus contoh, atau salin ke sebuah folder",
        "decide": "jawab satu pertanyaan, mis. siapa yang menetapkan pemenang",
        "run": "evaluasi berkas kasus, dan tulis naskah Word-nya",
        "explain": "ceritakan jalannya kasus, baris demi baris",
        "missing": "fakta yang masih diperlukan kasus, dan hanya itu",
        "why-not": "perubahan fakta terkecil yang memberi keputusan nilai lain",
        "schedule": "jadwal kasus: tanggal setiap baris, masa sanggah, tenggat",
        "fields": "isian templat suatu naskah: jenis, wajib, dan di mana mengisinya",
    },
    "Untuk pengelola kantor": {
        "init": "buat folder kantor: profil, templat, aturan dan nomor sendiri",
        "template": "salin templat atau blok ke folder kantor, untuk diubah di Word",
        "check": "periksa aturan dan templat, atau berkas yang disebut",
        "blacklist": "impor daftar hitam kantor, atau lihat yang sedang dipakai",
        "register": "daftar nomor yang sudah diberikan register nomor",
        "backup": "salin seluruh kantor ke satu berkas",
        "restore": "pulihkan salinan itu, atau pindahkan ke database",
        "upgrade": "mutakhirkan folder kantor, aturan atau templat versi lama",
    },
    "Untuk tim hukum dan auditor": {
        "sop": "daftar SOP, atau satu SOP baris demi baris",
        "rulebook": "buku aturan, dan Lampiran dengan bagan alurnya",
        "conflicts": "di mana Perbup berbeda dari hukum nasional",
        "compare": "bandingkan kasus menurut dua peraturan",
        "review": "draf berkomentar untuk tim hukum, dengan lembar tinjauannya",
        "diff": "perubahan antara dua versi aturan, kasus, templat atau berkas Word",
        "verify": "apakah naskah Word benar hasil render pbj-rules",
    },
    "Untuk penulis aturan": {
        "facts": "fakta dan parameter yang dipakai aturan",
        "test": "apakah kasus memberi hasil yang diharapkan",
        "prove": "buktikan aturan: tanpa celah, tumpang tindih atau baris mati",
        "mutate": "uji kasus contoh: apakah aturan yang diubah di satu tempat ketahuan",
        "matrix": "telusuri setiap baris ke aturan, skenario, dokumen dan templatnya",
    },
    "Untuk integrator": {
        "batch": "evaluasi ribuan kasus sekaligus, dengan ringkasannya",
        "schema": "skema JSON berkas kasus dan berkas aturan, untuk penyunting",
        "export": "SOP sebagai proses BPMN 2.0, untuk mesin dan penyunting alur kerja",
        "version": "versi program, peraturan dan mesin",
    },
}
_PATH_LISTS: Final = ("files", "folders", "catatan")
_WITHOUT_OFFICE: Final = ("init", "upgrade")  # they take the folder as their argument


def parse(arguments: list[str]) -> tuple[Command, argparse.Namespace]:
    """The module of the command that is called, and what it is called with.

    Raises UsageError; prints help and exits with 0 where help is asked for.
    """
    parser = Parser(
        prog="pbj",
        usage="pbj PERINTAH [ARGUMEN ...]",
        description="Menjalankan SOP pengadaan (Perbup Balangan 21/2020) sebagai aturan:\n"
        "kasus masuk, keputusan berkutipan dan naskah Word keluar.\n\n"
        "Mulai dengan: pbj serve --contoh    Bantuan suatu perintah: pbj PERINTAH --help",
        epilog="Status keluar: 0 berhasil, apa pun status kasusnya; 1 ada temuan (test,\n"
        "verify, prove, matrix, why-not) atau kesalahan lain; 2 masukan/pemakaian salah.",
    )
    commands = parser.add_subparsers(
        dest="command", metavar="PERINTAH", help=argparse.SUPPRESS, parser_class=Parser, prog=parser.prog
    )
    called = next((word for word in arguments if not word.startswith("-")), None)
    # Whoever calls a command at once will not be shown the others, which take longer to declare than it.
    alone = arguments[:1] == [called] and any(called in named for named in _COMMANDS.values())
    for reader, named in _COMMANDS.items():
        # argparse cannot group subcommands, so each group is a section of text.
        parser.add_argument_group(reader, "\n".join(f"{name:<11}{purpose}" for name, purpose in named.items()))
        for name, purpose in named.items():
            if alone and name != called:
                continue
            command = commands.add_parser(name, help=purpose)
            if name == called:
                module = cast(Command, importlib.import_module(f"pbj_rules.cli.{name.replace('-', '_')}"))
                module.arguments(command)
                if name not in _WITHOUT_OFFICE:
                    text = "folder kantor: profil, templat, aturan dan nomornya (bawaan: isi variabel PBJ_KANTOR)"
                    command.add_argument("--kantor", metavar="FOLDER", help=text)
    if not arguments:
        parser.print_help(sys.stdout)
        raise SystemExit(2)
    options, rest = parser.parse_known_args(arguments)
    if hasattr(options, "values"):  # argparse takes no more of them after an option
        options.values += [word for word in rest if not word.startswith("-")]
        rest = [word for word in rest if word.startswith("-")]
    if rest:
        parser.error(f"unrecognized arguments: {' '.join(rest)}")
    if options.command is None:
        parser.error("the following arguments are required: PERINTAH")
    if getattr(options, "out", None) == "":
        what = "berkas" if options.command in ("batch", "why-not") else "folder"
        raise UsageError(f"nama {what} setelah --out kosong")
    for name in _PATH_LISTS:
        if given := getattr(options, name, None):
            setattr(options, name, expand_wildcards(given))
    for name in ("file", "a", "b") if options.command != "backup" else ():  # a backup's file is a new one
        if isinstance(given := getattr(options, name, None), str):
            first, *others = expand_wildcards([given])
            if others:
                raise UsageError(f"`{given}` cocok dengan {len(others) + 1} berkas; sebutkan satu saja")
            setattr(options, name, first)
    if len(getattr(options, "files", ())) > 1:
        # `*.yaml` in a folder of cases names also what is expected of them, which is no case.
        options.files = [file for file in options.files if Path(file).name != EXPECTATIONS] or options.files
    return module, options
