"""Builds dist/pasang-pbj-VERSION.exe and dist/pbj-VERSION-portabel.zip."""

from __future__ import annotations

import argparse
import sys

from windows.release import build_release
from windows.tools import PROJECT, BuildError


def main() -> str | None:
    """Build, and return what went wrong, if anything."""
    argparse.ArgumentParser("python3 dev.py windows", description=__doc__).parse_args()
    print("Building for Windows (a few minutes) …", flush=True)
    try:
        release = build_release(PROJECT / "build/windows/work", PROJECT / "dist")
    except BuildError as error:
        return str(error)
    for file in (release.installer, release.portable):
        print(f"{file.relative_to(PROJECT)}: {file.stat().st_size / 1e6:.1f} MB")
    return None


if __name__ == "__main__":
    sys.exit(main())
