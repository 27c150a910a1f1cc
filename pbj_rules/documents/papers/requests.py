"""Papers that a row makes only on request. A case asks for one with ``diminta``, and a caller by naming it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from pbj_rules.documents.fields.declared import REQUESTED, Fields, is_requested
from pbj_rules.inputs.paper_keys import PaperKey

__all__ = ["plan_requests"]


def plan_requests(isian: Mapping[str, Any], fields: Fields, names: Iterable[str]) -> dict[str, bool]:
    """Return the values, by place, that ask for those of the named papers which still need a request."""
    values = {}
    for name in names:
        paper = PaperKey.from_name(name).id
        given = isian.get(paper)
        if paper not in fields.on_request or is_requested(given):
            continue
        position = "[1]" if given and isinstance(given, list | tuple) else ""
        values[f"isian.{paper}{position}.{REQUESTED}"] = True
    return values
