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

RELEASE: Final[str] = "0.8.0"
COMMIT: Final = "1ed142f"
IN_RELEASE: Final = f" in {RELEASE}"  # ends the name of a candidate that runs on that release
MOST_SLOWDOWN: Final = 1.1  # the target of a job that this release does not set out to speed up
# Part `decisions` has targets that were set against this release, whichever the other parts run beside.
BASELINE: Final[str] = "0.9.0"
BASELINE_COMMIT: Final = "168e7d8"
IN_BASELINE: Final = f" in {BASELINE}"


def find_checkouts(home: Path, release: str = RELEASE, commit: str = COMMIT) -> dict[str, Path]:
    """Return this checkout and the release, unpacked in ``home``, by the ending of their candidates' names."""
    checkouts = {"": ROOT}
    archive = home / "release.zip"
    # Without the release's benchmarks, so that both sides run these.
    command = ["git", "archive", "--output", str(archive), commit, "pbj_rules", "rules", "doc_templates", "samples"]
    try:
        subprocess.run(command, cwd=ROOT, check=True, capture_output=True)
    except (OSError, subprocess.CalledProcessError):
        print(f"Left out: {release}: it needs Git, and a clone that has commit {commit}\n")
        return checkouts
    shutil.unpack_archive(archive, home / release)
    checkouts[f" in {release}"] = home / release
    return checkouts


def start_worker(program: str, checkout: Path, home: Path) -> Worker:
    """Start a benchmark's file with the package of a checkout. It gets ``home``, a new folder, as its argument."""
    home.mkdir()
    path = os.pathsep.join([str(checkout), str(ROOT)])
    return Worker(sys.executable, "-P", program, home, PYTHONPATH=path, PBJ_CACHE=str(home / "cache"))


def compare_with_release(name: str, most: float, release: str = RELEASE) -> Must:
    """Return the target that a candidate costs at most so many times what it costs in the release."""
    target = costs(name, f"{name} in {release}", most)
    return evolve(target, said=f"{{}} times its time in {release}", is_against_release=True)
