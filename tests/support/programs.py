"""External programs that tests need. Without one its tests are skipped, or fail where CI is set.

Mark a test with `@pytest.mark.needs("LibreOffice")`, or call `require` in a fixture.
"""

import os
import shutil
import sys
from importlib import import_module
from pathlib import Path

import pytest

from pbj_rules import InputError
from pbj_rules.documents.papers.pdf import find_soffice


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


def find_durable_rules():
    try:
        return import_module("durable_rules_engine").__file__
    except ImportError:
        return None


CLIENTS = Path(__file__).parents[1] / "app/web/clients"
# The headless shell needs half the CPU time of a whole browser.
BROWSERS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
# name: how to find it, how to get it on Debian or Ubuntu
PROGRAMS = {
    "LibreOffice": (find_libreoffice, "apt install libreoffice-writer-nogui fonts-urw-base35"),
    "Poppler": (lambda: find_command("pdftoppm") and find_command("pdftotext"), "apt install poppler-utils"),
    "Chromium": (lambda: find_command(*BROWSERS), "apt install chromium-headless-shell"),
    "PostgreSQL": (find_postgresql, "apt install postgresql"),
    "nginx": (lambda: find_command("nginx", "/usr/sbin/nginx"), "apt install nginx-light"),
    "systemd": (lambda: find_command("systemd-analyze"), "apt install systemd"),
    "OpenSSL": (lambda: find_command("openssl"), "apt install openssl"),
    "PHP": (lambda: find_command("php"), "apt install php-cli"),
    "Node.js": (lambda: find_command("node"), "apt install nodejs"),
    "TypeScript": (
        lambda: find_command(CLIENTS / "node_modules/.bin/tsc"),
        "apt install npm, then npm ci --ignore-scripts --prefix tests/app/web/clients",
    ),
    "Wine": (lambda: find_command("/usr/lib/wine/wine64", "wine64"), "apt install wine wine64"),
    "MinGW": (lambda: find_command("x86_64-w64-mingw32-gcc"), "apt install gcc-mingw-w64-x86-64-win32"),
    "NSIS": (lambda: find_command("makensis"), "apt install nsis"),
    "micromamba": (lambda: find_command("micromamba"), "no package; `python3 dev.py windows` says where to get it"),
    "Git": (lambda: find_command("git"), "apt install git"),
    "durable-rules": (find_durable_rules, "apt install gcc python3-dev, then delete .venv* and run dev.py again"),
}


def require(name):
    """Return the path of a program, or end the test or module saying how to install it."""
    find, remedy = PROGRAMS[name]
    if name == "durable-rules" and (sys.platform == "win32" or "free-threading" in sys.version):
        pytest.skip("durable-rules is not used on Windows, nor without the GIL", allow_module_level=True)
    if path := find():
        return Path(path)
    message = f"{name} is not installed (Debian, Ubuntu: {remedy})"
    if os.environ.get("CI"):
        pytest.fail(f"{message}; CI is set, so this test may not be skipped", pytrace=False)
    pytest.skip(message, allow_module_level=True)


def create_durable_evaluator():
    require("durable-rules")
    from pbj_rules.engine.evaluation.durable import DurableEvaluator

    return DurableEvaluator()


def write_program(file, script):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
    file.chmod(0o755)
    return str(file)
