"""Reads one declared formula as an office's fields would, without the seconds that an office takes to load."""

from attrs import evolve

from pbj_rules.documents.fields.derived import DERIVED, Each
from pbj_rules.documents.fields.formulas.older import OlderFormula
from pbj_rules.documents.fields.formulas.parsing import translate_formula
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import read_shape


def read_formula(way, keys):
    """Return the formula that a field file declares as ``way: keys``."""
    declared, problems = read_shape(DERIVED, node_from_python({"x": {"judul": "x", way: keys}}), None)
    assert problems == []
    return declared[0].how


def translate(formula, meanings):
    """Return the expression of an older formula, also in a table's columns. Any other formula stays as it is."""
    if isinstance(formula, Each):
        columns = [evolve(column, how=translate(column.how, formula.seen(meanings))) for column in formula.derived]
        return evolve(formula, derived=tuple(columns))
    if isinstance(formula, OlderFormula):
        return translate_formula(formula, "x", meanings, {})
    return formula
