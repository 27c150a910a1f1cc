"""External programs that tests need. Without one its tests are skipped, or fail where CI is set.

Mark a test with `@pytest.mark.needs("LibreOffice")`, or call `require` in a fixture.
"""

import os
import shutil
from pathlib import Path

import pytest

from pbj_rules import InputError
from pbj_rules.documents.pdf import find_soffice


def find_command(*names):
    return next(filter(None, map(shutil.which, names)), None)


def find_libreoffice():
    try:
        return find_soffice()
    except InputError:
        return None


def find_postgresql():
    # Debian keeps the server's programs off the PATH.
    return find_command("pg_ctl", *sorted(Path("/usr/lib/postgresql").glob("*/bin/pg_ctl"), reverse=True))


# name: how to find it, its Debian packages
PROGRAMS = {
    "LibreOffice": (find_libreoffice, "libreoffice-writer-nogui fonts-urw-base35"),
    "Poppler": (lambda: find_command("pdftoppm") and find_command("pdftotext"), "poppler-utils"),
    "Chromium": (lambda: find_command("chromium", "chromium-browser", "google-chrome"), "chromium"),
    "PostgreSQL": (find_postgresql, "postgresql"),
}


def require(name):
    """Return the path of a program, or end the test saying how to install it."""
    find, packages = PROGRAMS[name]
    if path := find():
        return Path(path)
    message = f"{name} is not installed (Debian, Ubuntu: apt install {packages})"
    if os.environ.get("CI"):
        pytest.fail(f"{message}; CI is set, so this test may not be skipped", pytrace=False)
    pytest.skip(message)
