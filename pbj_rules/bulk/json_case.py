"""A case file as one line or one cell of JSON."""

from __future__ import annotations

import json
from typing import Any

from pbj_rules.errors import InputError
from pbj_rules.inputs import read_text, text_in
from pbj_rules.inputs.json_text import parse_json_float

__all__ = ["case_of_json"]


def case_of_json(content: bytes) -> dict[str, Any]:
    """Raises InputError with all that is wrong with it."""
    try:
        read = json.loads(content, object_pairs_hook=_once, parse_float=parse_json_float)
    except (ValueError, RecursionError):  # the slower reader knows what is wrong, and where
        read = read_text(text_in(content, None), None, is_json=True).plain()
    if not isinstance(read, dict):
        raise InputError.of("baris ini bukan kasus", expected="isian berkunci, {…}", kode="bukan-kasus")
    return read


def _once(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """A mapping. Raises ValueError where a key stands in it twice."""
    made = dict(pairs)
    if len(made) < len(pairs):
        raise ValueError
    return made
