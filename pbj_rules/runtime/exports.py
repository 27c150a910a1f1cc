"""A package's public names: listed once, in the ``__init__.pyi`` that type checkers read, and imported on first use."""

from __future__ import annotations

import re
from collections.abc import Callable
from importlib import import_module
from typing import Any

__all__ = ["export_lazily"]


def export_lazily(package: str, file: str) -> tuple[list[str], Callable[[str], Any]]:
    """Return the ``__all__`` and ``__getattr__`` of a package from the absolute imports in the stub beside ``file``."""
    with open(f"{file}i", encoding="utf-8") as stub:  # one name per import; `ast` would slow every start
        modules = {name: module for module, name in re.findall(r"(?m)^from (\S+) import \W*(\w+)", stub.read())}

    def import_name(name: str) -> Any:
        if name not in modules:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return getattr(import_module(modules[name]), name)

    return sorted(modules), import_name
