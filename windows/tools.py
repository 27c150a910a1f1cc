"""The programs that the build runs. dev.py imports this before any library is installed."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path
from typing import Final

HERE: Final = Path(__file__).resolve().parent
PROJECT: Final = HERE.parent
TOOLS: Final = {
    "makensis": "It makes the installer. Debian, Ubuntu: apt install nsis",
    "micromamba": "It fetches conda-forge's Python for Windows. Put this one program on the PATH: "
    "https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html",
}


class BuildError(Exception):
    """Why the build cannot go on, and what to do about it."""


def describe_missing_tools() -> str:
    """Return a line for each program that is not installed, with how to get it."""
    return "\n".join(f"{name} is not installed. {remedy}" for name, remedy in TOOLS.items() if not shutil.which(name))


def run_tool(*command: str | Path) -> str:
    """Run a program and return its output. Raises BuildError, with that output, if it fails."""
    done = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
    if done.returncode:
        raise BuildError(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")
    return done.stdout
