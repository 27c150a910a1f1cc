"""A small regulation for tests that need some rules, but not the law. A change of law leaves it as it is.

Its ids are borrowed from the Perbup; nothing else ties it to the shipped rules.
"""

from __future__ import annotations

import shutil
from pathlib import Path

from tests.support.spoiling import reword

FROZEN = Path(__file__).with_name("peraturan-uji")
MAIN = "01-proses-utama.yaml"
QUORUM = "05-prakualifikasi.yaml"
TENDER = "06-tender-seleksi.yaml"
CONTRACT = "07-pelaksanaan-kontrak.yaml"
ANALYSIS = "08-analisa-pelaku-usaha.yaml"
REPORT = "11-laporan-pemilihan.yaml"
AUDIT = "12-registrasi-auditor.yaml"


def copy_frozen(folder: Path) -> Path:
    """Copy the regulation to a new folder, and return that."""
    return Path(shutil.copytree(FROZEN, folder))


def spoil_frozen(folder: Path, file: str, *changes: tuple[str, str]) -> Path:
    """As `copy_frozen`, with words of one file replaced where they first stand."""
    reword(copy_frozen(folder) / file, *changes)
    return folder
