"""The keys under `alasan` that are tied to doubted values, so that an answer lapses when those change."""

from __future__ import annotations

import re
from hashlib import sha256
from typing import Final

TIED_KEY: Final = re.compile(r"[a-z0-9_-]+-k[0-9a-f]{8}")


def name_question(kind: str, *doubted: object) -> str:
    """Return the key that answers a kind of doubt about some values, which are compared as texts."""
    text = "\x1f".join(map(str, doubted))
    digest = sha256(text.encode(errors="backslashreplace")).hexdigest()
    return f"{kind.replace('.', '-')}-k{digest[:8]}"


def is_tied(key: str) -> bool:
    """Return whether a key, or its path, answers one question. Any other is a check's plain id."""
    return TIED_KEY.fullmatch(key.removeprefix("alasan.")) is not None
