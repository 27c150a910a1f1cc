"""The earlier release that this one is compared with."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Final

from attrs import evolve

from benchmarks.measuring import ROOT, Must, Worker, costs

RELEASE: Final[str] = "0.10.0"
COMMIT: Final = "e967f9f"
IN_RELEASE: Final = f" in {RELEASE}"  # ends the name of a candidate that runs on that release
MOST_SLOWDOWN: Final = 1.1  # the target of a job that this release does not set out to speed up


def find_checkouts(home: Path) -> dict[str, Path]:
    """Return this checkout and the release, unpacked in ``home``, by the ending of their candidates' names."""
    checkouts = {"": ROOT}
    archive = home / "release.zip"
    # Without the release's benchmarks, so that both sides run these.
    command = ["git", "archive", "--output", str(archive), COMMIT, "pbj_rules", "rules", "doc_templates", "samples"]
    try:
        subprocess.run(command, cwd=ROOT, check=True, capture_output=True)
    except (OSError, subprocess.CalledProcessError):
        print(f"Left out: {RELEASE}: it needs Git, and a clone that has commit {COMMIT}\n")
        return checkouts
    shutil.unpack_archive(archive, home / RELEASE)
    checkouts[IN_RELEASE] = home / RELEASE
    return checkouts


def start_worker(program: str, checkout: Path, home: Path) -> Worker:
    """Start a benchmark's file with the package of a checkout. It gets ``home``, a new folder, as its argument."""
    home.mkdir()
    path = os.pathsep.join([str(checkout), str(ROOT)])
    return Worker(sys.executable, "-P", program, home, PYTHONPATH=path, PBJ_CACHE=str(home / "cache"))


def compare_with_release(name: str, most: float = MOST_SLOWDOWN) -> Must:
    """Return the target that a candidate costs at most so many times what it costs in the release."""
    target = costs(name, name + IN_RELEASE, most)
    return evolve(target, said=f"{{}} times its time in {RELEASE}", is_against_release=True)
