"""Finds what lies in an office's rule folder without being read."""

from __future__ import annotations

from pathlib import Path

from pbj_rules.errors import Problem
from pbj_rules.inputs import printable
from pbj_rules.runtime.resources import list_files

__all__ = ["find_unread_rules"]


def find_unread_rules(folder: Path) -> tuple[Problem, ...]:
    """Return a problem for each unread file, except what systems and editors leave behind."""
    names = (file.relative_to(folder) for file in list_files(folder, "**/*"))
    return tuple(
        Problem(
            "berkas ini tidak dibaca, jadi isinya tidak berlaku",
            printable(f"{folder.name}/{name.as_posix()}"),
            remedy=_advise(folder, name),
        )
        for name in names
        if not _is_read(name) and not _is_litter(name)
    )


def _is_read(name: Path) -> bool:
    """Loading itself refuses a ``.yml``."""
    return len(name.parts) == 1 and (name.match("*.yaml") or name.match("*.yml") or name.match("naskah.txt"))


def _is_litter(name: Path) -> bool:
    is_temporary = name.name.endswith(("~", "#", "Zone.Identifier"))
    return is_temporary or name.name.lower() == "baca-saya.txt"


def _advise(folder: Path, name: Path) -> str:
    if len(name.parts) > 1:
        fix = "subfolder tidak dibaca: taruh langsung di aturan/"
    elif name.suffix.lower() in ("", ".txt", ".yaml", ".yml"):
        proper = f"{name.name.partition('.')[0]}.yaml"
        is_taken = any(one.name == proper for one in folder.iterdir())  # renaming would overwrite approved changes
        fix = f"{'tambahkan butirnya ke' if is_taken else 'ganti namanya menjadi'} {printable(proper)}"
    else:
        fix = "tulis aturannya sebagai teks dalam berkas .yaml"
    return f"{fix}, atau keluarkan dari folder ini"
