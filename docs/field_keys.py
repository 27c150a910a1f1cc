"""The keys of field files, read from their declarations: these nest themselves, so they have no JSON Schema."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import yaml

from pbj_rules.documents.fields.decision_table import Condition, _ConditionShape
from pbj_rules.documents.fields.declared import Fields, PaperFields
from pbj_rules.documents.fields.derived import DERIVED
from pbj_rules.documents.fields.formulas.base import NAME, NUMBER_OR_TEXT
from pbj_rules.documents.fields.formulas.older import OLDER_FORMULAS
from pbj_rules.documents.fields.outcomes import Premise, _PremiseShape
from pbj_rules.inputs import shapes
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.shapes import Field, Shape

MEANINGS = yaml.safe_load(Path(__file__).with_name("field-meanings.yaml").read_bytes())
SCALARS = {
    shapes.Text: "text",
    shapes.Integer: "whole number",
    shapes.Number: "number",
    shapes.Flag: "yes or no",
    shapes.Day: "date",
}
# These shapes accept a short form in code, so their alternatives cannot be read from them.
SHORT_FORMS = {
    _PremiseShape: (shapes.Text(), Made(Premise)),
    _ConditionShape: (NUMBER_OR_TEXT, shapes.ListOf(NUMBER_OR_TEXT), Made(Condition)),
}
# Includes are expanded before a file is read, so no declaration has this key.
INCLUDE = {"sertakan": Field(shapes.Text(), required=False)}


def name_record(shape: Shape) -> str:
    """Return the name under which a record's meanings stand, or "" for any other shape."""
    if shape is DERIVED.item:
        return "derived.Derived"
    if not isinstance(shape, Made):
        return ""
    module = shape.of.__module__.rpartition(".")[2]
    return f"{module}.{shape.of.__name__}"


def list_inner(shape: Shape) -> tuple[Shape, ...]:
    """Return the shapes of a collection's items, or of a value's alternatives."""
    match shape:
        case shapes.ListOf() | shapes.MapOf():
            return (shape.item,)
        case shapes.Either():
            return shape.options
        case shapes.Lazy():
            return (shape.shape,)
    return SHORT_FORMS.get(type(shape), ())


def find_records() -> dict[str, dict[str, Field]]:
    """Return the keys of every record that a field file can hold, at any depth."""
    records: dict[str, dict[str, Field]] = {}
    pending: list[Shape] = [Made(PaperFields), Made(Fields)]
    while pending:
        shape = pending.pop()
        pending += list_inner(shape)
        name = name_record(shape)
        if not name or name in records:
            continue
        if isinstance(shape, Made):
            records[name] = dict(shape.record.fields)
        else:
            # The older formulas still load, but nobody should write one.
            current = {key: field for key, field in shape.fields.items() if key not in OLDER_FORMULAS}
            records[name] = {**current, **INCLUDE}
        pending += [field.shape for field in records[name].values()]
    return records


def link_record(name: str) -> str:
    title = MEANINGS[name]["title"].lower()
    anchor = re.sub(r"\W+", "-", title)
    return f"[{title}](#{anchor})"


def describe_shape(shape: Shape) -> str:
    """Return the kind of a value. Raises KeyError for an unknown shape, which might hide keys."""
    if name := name_record(shape):
        return link_record(name)
    if shape == NAME:
        return "name"
    if isinstance(shape, shapes.Choice):
        return ", ".join(f"`{choice}`" for choice in shape.values)
    inner = [describe_shape(part) for part in list_inner(shape)]
    if not inner:
        return SCALARS[type(shape)]
    alternatives = " / ".join(inner)
    if not isinstance(shape, shapes.ListOf | shapes.MapOf):
        return alternatives
    collection = "list" if isinstance(shape, shapes.ListOf) else "mapping"
    if len(list_inner(shape.item)) > 1:  # or the item's alternatives would read as the collection's
        return f"{collection}: ({alternatives})"
    return f"{collection}: {alternatives}"


def list_rows(name: str, fields: dict[str, Field]) -> Iterator[tuple[str, str, str, str]]:
    """Yield each key of a record with its value, whether it is required, and its meaning."""
    meanings = MEANINGS[name]["keys"]
    for key, meaning in meanings.items():
        field = fields[key]
        required = "yes" if field.required else ""
        yield f"`{key}`", describe_shape(field.shape), required, meaning
