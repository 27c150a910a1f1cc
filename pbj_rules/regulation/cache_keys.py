"""Cache keys for loaded regulations."""

from __future__ import annotations

import os
from pathlib import Path

from pbj_rules.support.cache import make_key
from pbj_rules.support.resources import HEAD_NAME, LAYER_NAME

__all__ = ["key_of_rules"]


def key_of_rules(what: str, *folders: Path) -> str:
    """The key of ``what`` was made of the rules in these folders, of which a later one may lie over those before."""
    files = sorted({file for folder in folders for home in (folder, *_beneath(folder)) for file in home.glob("*.*")})
    return make_key([what.encode(), *(str(folder).encode() for folder in folders), *files])


def _beneath(folder: Path) -> list[Path]:
    """Whatever the layer in a folder may lie on: the regulations and layers beside it."""
    if not (folder / LAYER_NAME).is_file():
        return []
    home = Path(os.path.abspath(folder)).parent
    return [file.parent for name in (HEAD_NAME, LAYER_NAME) for file in home.glob(f"*/{name}")]
