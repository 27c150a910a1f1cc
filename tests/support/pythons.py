"""The supported versions of Python, and their interpreters. Needs only the standard library.

`python3 -m tests.support.pythons` prints the path of the newest, which it installs if need be.
"""

import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
PROBE = "import ensurepip, sys, venv; print(*sys.version_info[:2], sep='.')"


class MissingPythonError(Exception):
    """A version of Python is neither there nor can be installed."""


def list_versions():
    """Return the versions that the classifiers name, such as "3.11", oldest first."""
    setup = (ROOT / "setup.cfg").read_text(encoding="utf-8")
    minors = re.findall(r"Programming Language :: Python :: 3\.(\d+)", setup)
    return [f"3.{minor}" for minor in sorted(minors, key=int)]


def locate_installation(version):
    return ROOT / "build" / f"python-{version}"


def find_python(version):
    """Return the path of a Python of this version that can make virtual environments, or None."""
    for name in (sys.executable, f"python{version}", locate_installation(version) / "bin/python"):
        python = shutil.which(name)
        if python is None:
            continue
        # A name proves nothing: pyenv has commands for versions that it refuses to run.
        probe = subprocess.run([python, "-c", PROBE], capture_output=True, text=True, check=False)
        if probe.stdout.strip() == version:
            return python
    return None


def install_python(version):
    """Install a Python from conda-forge and return its path. Raises MissingPythonError."""
    if not shutil.which("micromamba"):
        remedy = f"put python{version} (with venv and ensurepip) on the PATH, or micromamba to install it"
        raise MissingPythonError(f"Python {version} is not installed: {remedy}")
    options = ["--yes", "--prefix", locate_installation(version), "--override-channels", "--channel", "conda-forge"]
    command = ["micromamba", "create", *options, f"python={version}"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    python = find_python(version)
    if done.returncode or python is None:
        raise MissingPythonError(f"micromamba could not install Python {version}:\n{done.stdout}{done.stderr}")
    return python


def main():
    newest = list_versions()[-1]
    try:
        print(find_python(newest) or install_python(newest))
    except MissingPythonError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
