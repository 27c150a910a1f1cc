"""pbj-rules and the libraries that its extra `web` needs on Windows, at the versions of constraints.txt."""

from __future__ import annotations

import re
import shutil
import sys
import zipfile
from collections.abc import Callable, Iterable, Mapping
from email.message import Message
from email.parser import BytesHeaderParser
from pathlib import Path
from typing import Final

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from windows.interpreter import SERIES, VERSION
from windows.licences import Component, list_embedded_texts
from windows.tools import PROJECT, BuildError, run_tool

SOURCES: Final = ("pbj_rules", "rules", "doc_templates", "samples", "setup.cfg", "pyproject.toml", "README.md")
# pip evaluates markers for the machine that it runs on, even with --platform. So we follow the requirements here.
WINDOWS: Final = {
    "implementation_name": "cpython",
    "implementation_version": VERSION,
    "os_name": "nt",
    "platform_machine": "AMD64",
    "platform_python_implementation": "CPython",
    "platform_release": "10",
    "platform_system": "Windows",
    "platform_version": "10.0",
    "python_full_version": VERSION,
    "python_version": SERIES,
    "sys_platform": "win32",
}
_PIP: Final = (sys.executable, "-m", "pip", "--disable-pip-version-check")
_LICENCE: Final = re.compile(r"licen[cs]e|copying|notice", re.IGNORECASE)
# Their licence file has the text of each part. Their bill also names parts that only other builds have.
_WITH_ALL_TEXTS: Final = ("pillow",)


def read_pins() -> dict[str, str]:
    """Return the versions of constraints.txt, by library."""
    pins = re.findall(r"^([\w.-]+)==(\S+)", (PROJECT / "constraints.txt").read_text(encoding="utf-8"), re.MULTILINE)
    return {canonicalize_name(name): version for name, version in pins}


def read_metadata(wheel: Path) -> Message:
    with zipfile.ZipFile(wheel) as archive:
        (name,) = (name for name in archive.namelist() if re.fullmatch(r"[^/]+\.dist-info/METADATA", name))
        return BytesHeaderParser().parsebytes(archive.read(name))


def list_requirements(wheel: Path, extra: str) -> list[Requirement]:
    """Return what a wheel needs on Windows, with one of its extras or with none."""
    requirements = map(Requirement, read_metadata(wheel).get_all("Requires-Dist", []))
    return [one for one in requirements if not one.marker or one.marker.evaluate({**WINDOWS, "extra": extra})]


def resolve_wheels(
    requirements: Iterable[Requirement], pins: Mapping[str, str], fetch: Callable[[str, str], Path]
) -> list[Path]:
    """Return the wheels of the requirements and of theirs. Raises BuildError for one without a pin that fits."""
    wheels: dict[tuple[str, str], Path] = {}
    pending = list(requirements)
    while pending:
        requirement = pending.pop()
        name = canonicalize_name(requirement.name)
        if name not in pins or not requirement.specifier.contains(pins[name], prereleases=True):
            raise BuildError(
                f"Windows needs {name}{requirement.specifier}, but constraints.txt pins {pins.get(name, 'no version')}."
                " Add it to the extra `installer` in setup.cfg, and run `python3 dev.py constraints`."
            )
        for extra in ("", *requirement.extras):
            if (name, extra) not in wheels:
                wheels[name, extra] = fetch(name, pins[name])
                pending += list_requirements(wheels[name, extra], extra)
    return sorted(set(wheels.values()))


def fetch_wheel(cache: Path, name: str, version: str) -> Path:
    """Return a library's wheel for Windows, which is downloaded once."""
    folder = cache / f"wheels-{SERIES}" / f"{name}-{version}"
    if not any(map(zipfile.is_zipfile, folder.glob("*.whl"))):
        shutil.rmtree(folder, ignore_errors=True)
        target = ("--platform", "win_amd64", "--python-version", SERIES, "--only-binary", ":all:")
        run_tool(*_PIP, "download", "--no-deps", *target, "--dest", folder, f"{name}=={version}")
    return next(folder.glob("*.whl"))


def fetch_wheels(requirements: Iterable[Requirement], cache: Path) -> list[Path]:
    """Return the pinned wheels for Windows of the requirements and of theirs."""
    return resolve_wheels(requirements, read_pins(), lambda name, version: fetch_wheel(cache, name, version))


def build_wheel(folder: Path) -> Path:
    """Build our own wheel from a copy of the sources, since setuptools would pack what an earlier build left."""
    folder.mkdir()
    for name in SOURCES:
        if (PROJECT / name).is_dir():
            shutil.copytree(PROJECT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy(PROJECT / name, folder)
    run_tool(*_PIP, "wheel", "--no-deps", "--wheel-dir", folder, folder)
    return next(folder.glob("*.whl"))


def unpack_wheel(wheel: Path, site: Path) -> Component:
    """Unpack a wheel's modules, without its commands and manual pages, and describe it."""
    with zipfile.ZipFile(wheel) as archive:
        names = [name for name in archive.namelist() if not re.match(r"[^/]+\.data/(scripts|data|headers)/|.*/$", name)]
        archive.extractall(site, names)
    texts = tuple(site / name for name in names if _LICENCE.search(name.partition(".dist-info/")[2]))
    metadata = read_metadata(wheel)
    library = canonicalize_name(metadata["Name"])
    if library not in _WITH_ALL_TEXTS:
        for bill in (name for name in names if re.search(r"\.dist-info/sboms/.*\.json$", name)):
            texts += tuple(list_embedded_texts(site / bill))
    classified = (one.rpartition(" :: ")[2] for one in metadata.get_all("Classifier", []) if one.startswith("License"))
    licence = str(metadata["License-Expression"] or metadata["License"] or ", ".join(classified))
    return Component(library, metadata["Version"], licence.partition("\n")[0], texts)
