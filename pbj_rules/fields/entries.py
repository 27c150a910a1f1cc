"""What a case gives its papers, read by their declaration where the engine that read the case knew none."""

from __future__ import annotations

from attrs import evolve

from pbj_rules.case.model import Case
from pbj_rules.fields.declared import Fields
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Field, Record, parse_shape

__all__ = ["with_entries_read"]


def with_entries_read(case: Case, fields: Fields) -> Case:
    """A case whose entries are what the papers declare; an engine that knows the rules alone takes any.

    Raises InputError.
    """
    if not case.isian or case.isian.keys() >= {*fields.papers, *fields.shared}:  # reading gives every key a value
        return case
    shape = Record({"isian": Field(fields.isian_shape())})
    read = parse_shape(shape, node_from_python({"isian": case.isian}), None)
    made: Case = evolve(case, isian=read["isian"])
    return made
