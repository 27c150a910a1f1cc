"""The build from start to end."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from windows import interpreter, libraries, packing
from windows.icon import draw_icon
from windows.licences import Component, list_page_components, write_licences
from windows.tools import PROJECT, run_tool

CACHE: Final = PROJECT / "build/windows/cache"


@dataclass(frozen=True)
class Release:
    """What a build made. `tree` is the program's folder, as both files hold it."""

    version: str
    tree: Path
    installer: Path
    portable: Path


def stage_program(tree: Path, wheel: Path) -> None:
    """Fill the program's folder: Python, our wheel and its libraries, the licences and the icon."""
    site = tree / "Lib/site-packages"
    components = interpreter.add_interpreter(tree, CACHE)
    libraries.unpack_wheel(wheel, site)
    for library in libraries.fetch_wheels(libraries.list_requirements(wheel, "web"), CACHE):
        components.append(libraries.unpack_wheel(library, site))
    components += list_page_components(site / "pbj_rules/app/web/static")
    components.append(Component("nsis", run_tool("makensis", "-VERSION").strip(), "Zlib, CPL-1.0 (hanya di pemasang)"))
    write_licences(components, tree / "lisensi")
    (tree / "pbj.ico").write_bytes(draw_icon())
    interpreter.compile_modules(tree, CACHE)


def build_release(work: Path, dist: Path) -> Release:
    """Build in `work`, which is emptied first. Nothing reaches `dist` unless all of it succeeds."""
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    wheel = libraries.build_wheel(work / "source")
    version, tree = libraries.read_metadata(wheel)["Version"], work / "program"
    installer, portable = f"pasang-pbj-{version}.exe", f"pbj-{version}-portabel.zip"
    stage_program(tree, wheel)
    packing.pack_installer(tree, version, work / installer)
    packing.check_size(work / installer)
    packing.pack_portable(tree, version, work / portable)
    dist.mkdir(parents=True, exist_ok=True)
    for name in (installer, portable):
        shutil.move(work / name, dist / name)
    return Release(version, tree, dist / installer, dist / portable)
