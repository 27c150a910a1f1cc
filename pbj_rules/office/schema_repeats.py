"""Shortens a JSON Schema by writing each repeated part once, under ``$defs``."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Callable, Mapping
from hashlib import sha256
from typing import Any, Final

_Schema = dict[str, Any]

_SHORTEST: Final = 80  # characters; a reference to anything shorter saves nothing
_ONE: Final = ("items", "additionalProperties", "propertyNames", "not", "if", "then", "else")
_SEVERAL: Final = ("anyOf", "oneOf", "allOf", "prefixItems")
_NAMED: Final = ("properties", "patternProperties")


def share_repeats(schema: Mapping[str, Any]) -> _Schema:
    """Return a schema that accepts the same values. A description stays beside the reference, for editors."""
    counts: Counter[str] = Counter()
    definitions: dict[str, _Schema] = {}

    def count(part: _Schema, _name: str) -> _Schema:
        text = _spell(part)
        counts[text] += 1
        if counts[text] == 1:  # the parts of a repeat are written only once
            _map_parts(part, "", count)
        return part

    def share(part: _Schema, name: str) -> _Schema:
        text = _spell(part)
        if counts[text] < 2 or len(text) < _SHORTEST:
            return _map_parts(part, name, share)
        if text not in names:
            names[text] = f"{name}-{sha256(text.encode()).hexdigest()[:6]}"
            definitions[names[text]] = _map_parts(_drop_description(part), name, share)
        described = {"description": part["description"]} if "description" in part else {}
        return {"$ref": f"#/$defs/{names[text]}", **described}

    names: dict[str, str] = {}
    _map_parts(dict(schema), "", count)
    shared = _map_parts(dict(schema), "kasus", share)
    return {**shared, "$defs": {**shared.get("$defs", {}), **dict(sorted(definitions.items()))}}


def _map_parts(schema: _Schema, name: str, change: Callable[[_Schema, str], _Schema]) -> _Schema:
    """Return a schema with each direct subschema changed. ``change`` also gets the nearest property's name."""

    def apply(part: Any, part_name: str) -> Any:
        return change(part, part_name) if isinstance(part, dict) else part

    changed = dict(schema)
    for key, value in schema.items():
        if key in _ONE:
            changed[key] = apply(value, name)
        elif key in _SEVERAL:
            changed[key] = [apply(one, name) for one in value]
        elif key in _NAMED:
            changed[key] = {own: apply(one, re.sub(r"\W", "", own) or name) for own, one in value.items()}
    return changed


def _drop_description(schema: _Schema) -> _Schema:
    return {key: value for key, value in schema.items() if key != "description"}


def _spell(schema: _Schema) -> str:
    return json.dumps(_drop_description(schema))
