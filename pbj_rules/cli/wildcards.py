"""Expands ``*`` and ``?`` in arguments, which cmd and PowerShell leave to the program."""

from __future__ import annotations

import glob
import os
from collections.abc import Sequence

from pbj_rules.errors import InputError, Problem
from pbj_rules.runtime.file_names import is_litter

__all__ = ["expand_wildcards"]


def expand_wildcards(names: Sequence[str]) -> list[str]:
    """Return the names, each pattern replaced by its matches. Raises InputError for patterns that match nothing."""
    found = [(name, _match(name)) for name in names]
    if unmatched := [name for name, matches in found if not matches]:
        message, remedy = "tidak ada berkas yang cocok dengan pola ini", "periksa nama dan foldernya"
        raise InputError(Problem(message, name, remedy=remedy, kode="berkas-tidak-ditemukan") for name in unmatched)
    paths = [path for _, matches in found for path in matches]
    return _drop_litter(paths) or paths  # a shell's own `*.docx` takes Word's `~$` files too


def _match(name: str) -> list[str]:
    drive, rest = os.path.splitdrive(name)
    if not {"*", "?"} & set(rest) or os.path.lexists(name):
        return [name]
    # Brackets are common in folder names, and no pattern on Windows.
    return _drop_litter(sorted(glob.glob(drive + rest.replace("[", "[[]"))))


def _drop_litter(paths: Sequence[str]) -> list[str]:
    return [path for path in paths if not is_litter(os.path.basename(path))]
