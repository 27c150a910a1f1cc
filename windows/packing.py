"""The two files that users get, each made from the program's folder."""

from __future__ import annotations

import zipfile
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from windows.interpreter import LIBRARY
from windows.tools import HERE, BuildError, run_tool

MAX_INSTALLER: Final = 40_000_000
# Windows allows 259 characters. This leaves 100 for the folder that the program is installed or unpacked in.
MAX_PATH: Final = 159


def list_contents(tree: Path) -> list[str]:
    """Return the paths as Windows writes them; a folder ends in a backslash and follows all that it holds."""
    paths = sorted(tree.rglob("*"), reverse=True)
    names = ["\\".join(path.relative_to(tree).parts) + "\\" * path.is_dir() for path in paths]
    if long := [name for name in names if len(name) > MAX_PATH]:
        raise BuildError("\n".join([f"Shorten these paths to {MAX_PATH} characters, for Windows:", *long]))
    return names


def pack_installer(tree: Path, version: str, target: Path, *, compress: bool = True) -> None:
    """Write the installer. Compressing takes most of the build's time."""
    with TemporaryDirectory() as folder:
        contents = Path(folder, "isi.txt")
        contents.write_text("".join(f"{name}\n" for name in list_contents(tree)), encoding="utf-16-le", newline="\r\n")
        values = {
            "VERSION": version,
            "TREE": tree,
            "CONTENTS": contents,
            "LIBRARY": LIBRARY,
            "KILOBYTES": sum(file.stat().st_size for file in tree.rglob("*") if file.is_file()) // 1024,
            "TARGET": target,
            "COMPRESS": int(compress),
        }
        defines = (f"-D{name}={value}" for name, value in values.items())
        run_tool("makensis", "-V2", "-WX", "-INPUTCHARSET", "UTF8", *defines, HERE / "installer.nsi")


def check_size(installer: Path) -> None:
    """Raise BuildError if the installer is too large."""
    if (size := installer.stat().st_size) > MAX_INSTALLER:
        raise BuildError(f"The installer has {size:,} bytes, and may have {MAX_INSTALLER:,}. Leave something out.")


def pack_portable(tree: Path, version: str, target: Path) -> None:
    """Write the ZIP: the commands to click, and the program in a folder below them."""
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, strict_timestamps=False) as archive:
        for command in sorted(HERE.glob("portable/*.cmd")):
            archive.writestr(f"pbj-{version}/{command.name}", command.read_text(encoding="ascii").replace("\n", "\r\n"))
        for file in sorted(path for path in tree.rglob("*") if path.is_file()):
            archive.write(file, f"pbj-{version}/program/{file.relative_to(tree).as_posix()}")
