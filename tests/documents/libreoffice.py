"""Converts files with LibreOffice."""

import atexit
import subprocess
from functools import cache
from pathlib import Path
from shutil import rmtree
from tempfile import mkdtemp

from pbj_rules.documents.papers.pdf import find_soffice


@cache
def _create_profile():
    """One for each test process: LibreOffice starts twice to fill a new profile."""
    folder = Path(mkdtemp(prefix="pbj-test-libreoffice-"))
    atexit.register(rmtree, folder, ignore_errors=True)
    return folder


def convert(files, kind, folder):
    """Save the files in ``folder`` as ``kind``, in one start."""
    command = [
        find_soffice(),
        f"-env:UserInstallation={_create_profile().as_uri()}",
        "--headless",
        "--convert-to",
        kind,
    ]
    subprocess.run([*command, "--outdir", folder, *files], check=True, capture_output=True, timeout=900)
