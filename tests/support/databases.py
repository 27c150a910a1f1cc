"""The kinds of store, and the programs of a PostgreSQL server."""

from __future__ import annotations

import os
import subprocess
from itertools import count
from pathlib import Path

from tests.support.programs import require

DATABASE_NUMBERS = count(1)
STORE_KINDS = ("sqlite", "postgresql")


def postgresql_program(folder: str, program: str, *arguments: str) -> None:
    """Runs a program of the server whose data are in a folder."""
    programs = require("PostgreSQL").resolve().parent
    command = [str(programs / program), "-D", f"{folder}/data", *arguments]
    # It refuses to run as root.
    user = None if os.getuid() else Path(folder).owner()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, user=user, cwd=folder, env={"LC_ALL": "C"})
