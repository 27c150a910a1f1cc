"""Python for Windows, from the conda packages pinned in conda.txt."""

from __future__ import annotations

import hashlib
import json
import re
import shutil
from pathlib import Path
from typing import Final

from windows.licences import Component
from windows.tools import HERE, BuildError, run_tool

PINS: Final = HERE / "conda.txt"
VERSION: Final = re.findall(r"/python-([\d.]+)-", PINS.read_text(encoding="utf-8"))[0]
SERIES: Final = VERSION.rpartition(".")[0]
LIBRARY: Final = f"python{SERIES.replace('.', '')}.dll"
# What Python loads at its start, and its own library. The C runtime, ucrt, is a part of Windows 10.
_KEPT: Final = re.compile(r"pythonw?\.exe|(python\d+|zlib|vcruntime140(_1)?)\.dll|DLLs/\w+\.pyd|Lib/.+")
# What the modules in DLLs link to.
_LINKED: Final = re.compile(r"Library/bin/((lib|ffi|sqlite)[\w-]+\.dll)")
_UNUSED: Final = re.compile(
    r"Lib/(test|idlelib|tkinter|turtledemo|ensurepip|lib2to3|venv|pydoc_data|site-packages)/.+"
    r"|DLLs/(_tkinter|_test|_ctypes_test|xx).+|.+\.pyc"
)


def create_environment(cache: Path, name: str, *request: str | Path) -> Path:
    """Return a conda environment in the cache; micromamba runs only if no earlier build finished it."""
    folder = cache / name
    if not (finished := folder / "finished").exists():
        shutil.rmtree(folder, ignore_errors=True)
        run_tool("micromamba", "create", "--yes", "--root-prefix", cache / "mamba", "--prefix", folder, *request)
        finished.touch()
    return folder


def create_pinned_environment(cache: Path, pins: Path) -> Path:
    """Return the Windows packages that a file lists, unpacked. micromamba checks their digests and adds no other."""
    digest = hashlib.sha256(pins.read_bytes()).hexdigest()[:12]
    return create_environment(cache, f"{pins.stem}-{digest}", "--platform", "win-64", "--file", pins)


def place_file(name: str) -> str | None:
    """Return where a conda package's file goes in the program, or None if it is left out."""
    if linked := _LINKED.fullmatch(name):
        return f"DLLs/{linked[1]}"
    return name if _KEPT.fullmatch(name) and not _UNUSED.fullmatch(name) else None


def add_interpreter(tree: Path, cache: Path) -> list[Component]:
    """Copy Python into the program's folder, and return the packages that it came from."""
    environment = create_pinned_environment(cache, PINS)
    components = []
    for record in sorted(environment.glob("conda-meta/*.json")):
        package = json.loads(record.read_bytes())
        places = {name: place for name in package["files"] if (place := place_file(name))}
        if not places:
            raise BuildError(f"{package['name']} gives no file. Mend windows/conda.txt or windows/interpreter.py.")
        for name, place in places.items():
            (tree / place).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(environment / name, tree / place)
        info = Path(package["extracted_package_dir"], "info")
        texts = tuple(sorted(file for file in info.glob("licenses/**/*") if file.is_file()))
        licence = json.loads((info / "index.json").read_bytes())["license"]
        components.append(Component(package["name"], package["version"], licence, texts))
    # With this file Python ignores PYTHONHOME, PYTHONPATH, the registry and the user's own packages.
    (tree / LIBRARY).with_suffix("._pth").write_bytes(b"Lib\r\nDLLs\r\nLib\\site-packages\r\n")
    return components


def compile_modules(tree: Path, cache: Path) -> None:
    """Write the bytecode, which spares the first start many seconds. Only a Python of the same series can."""
    request = ("--override-channels", "--channel", "conda-forge", f"python={VERSION}")
    python = create_environment(cache, f"compiler-{VERSION}", *request) / "bin/python"
    command = (python, "-I", "-m", "compileall", "-q", "-f", "-j0", "-s", tree, "--invalidation-mode")
    # By hash, since unpacking changes a file's time; unchecked, so that a start reads each module once.
    run_tool(*command, "unchecked-hash", tree / "Lib")
    # The LGPL lets users replace docxtpl, so Python must notice when they do.
    run_tool(*command, "checked-hash", tree / "Lib/site-packages/docxtpl")
