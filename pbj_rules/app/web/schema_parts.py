"""Building blocks of the JSON Schemas of the API's answers."""

from __future__ import annotations

from typing import Any, Final

__all__ = [
    "AMOUNT",
    "CREDENTIAL",
    "FLAG",
    "INTEGER",
    "OPTIONAL_INTEGER",
    "OPTIONAL_TEXT",
    "TEXT",
    "TEXTS",
    "Schema",
    "add_optional",
    "allow_null",
    "describe_array",
    "describe_list",
    "describe_map",
    "describe_object",
    "describe_pair",
    "refer_to",
]

Schema = dict[str, Any]

TEXT: Final[Schema] = {"type": "string"}
TEXTS: Final[Schema] = {"type": "array", "items": TEXT}
INTEGER: Final[Schema] = {"type": "integer"}
FLAG: Final[Schema] = {"type": "boolean"}
OPTIONAL_TEXT: Final[Schema] = {"type": ["string", "null"]}
OPTIONAL_INTEGER: Final[Schema] = {"type": ["integer", "null"]}
AMOUNT: Final[Schema] = {"type": ["integer", "string", "null"], "description": "rupiah; teks bila memuat sen"}
CREDENTIAL: Final[Schema] = {
    "type": "object",
    "description": "kunci akses atau sesi, tanpa rahasianya",
    "properties": {
        "jenis": {"enum": ["program", "sesi", "lama", "server", "proxy"]},
        **dict.fromkeys(("id", "nama", "dibuat_oleh"), TEXT),
        "sandi_dari": TEXT | {"description": "yang menetapkan sandi sesi ini, bila bukan pemiliknya"},
    },
    "required": ["jenis"],
}


def describe_object(*texts: str, **others: Any) -> Schema:
    """Return an object whose keys are all required. ``texts`` are those that hold strings."""
    properties = dict.fromkeys(texts, TEXT) | others
    return {"type": "object", "properties": properties, "required": [*properties]}


def add_optional(schema: Schema, *texts: str, **others: Any) -> Schema:
    return {**schema, "properties": schema["properties"] | dict.fromkeys(texts, TEXT) | others}


def describe_array(item: Schema) -> Schema:
    return {"type": "array", "items": item}


def describe_list(*texts: str, **others: Any) -> Schema:
    """Return an array of objects; see `describe_object`."""
    return describe_array(describe_object(*texts, **others))


def describe_map(value: Schema) -> Schema:
    return {"type": "object", "additionalProperties": value}


def describe_pair(item: Schema) -> Schema:
    return describe_array(item) | {"minItems": 2, "maxItems": 2, "description": "[kini, sesudahnya]"}


def allow_null(schema: Schema) -> Schema:
    return {"anyOf": [schema, {"type": "null"}]}


def refer_to(component: str) -> Schema:
    return {"$ref": f"#/components/schemas/{component}"}
