"""Widens a JSON Schema to what applications send: blanks for absent values, and 1 and 0 for yes and no."""

from __future__ import annotations

from typing import Any, Final

__all__ = ["admit_blanks"]

Schema = dict[str, Any]

_FLAGS: Final = (1, 0, "1", "0", "on", "off", "true", "false")  # as databases and forms send them


def admit_blanks(schema: Schema) -> Schema:
    """Return a schema whose optional keys and list items may be null or empty, and whose mappings may be `[]`."""
    made, required = dict(schema), schema.get("required", ())
    if any(one is True for one in schema.get("enum", ())):
        made["enum"] = [*schema["enum"], *_FLAGS]
    if "properties" in schema:
        made["properties"] = {
            key: admit_blanks(one) if key in required else _allow_blank(one)
            for key, one in schema["properties"].items()
        }
    for key in ("items", "additionalProperties"):
        if isinstance(schema.get(key), dict):
            made[key] = _allow_blank(schema[key])
    if "anyOf" in schema:
        made["anyOf"] = [admit_blanks(one) for one in schema["anyOf"]]
    return made


def _allow_blank(schema: Schema) -> Schema:
    """Keywords stay where they are, since programs look up `properties` and `enum`."""
    made = admit_blanks(schema)
    if "enum" in made:
        made["enum"] = [*made["enum"], None, ""]
    if "anyOf" in made:
        made["anyOf"].append({"enum": [None, ""]})
    if "type" not in made:
        return made
    types = [made["type"]] if isinstance(made["type"], str) else made["type"]
    if "string" not in types:
        made["maxLength"] = 0
    if "pattern" in made:
        made["pattern"] = f"^$|{made['pattern']}"
    if "object" in types and "array" in types:
        made.pop("minItems", None)
    elif "object" in types and "required" not in made:
        types, made["maxItems"] = [*types, "array"], 0
    made.pop("minLength", None)
    return made | {"type": list(dict.fromkeys((*types, "string", "null")))}
