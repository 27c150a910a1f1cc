"""The shipped field files calculate with expressions alone, and each of those is clear."""

import pytest

from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.formulas.older import OLDER_FORMULAS, OlderFormula
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.inputs import read_file


def list_declared(node):
    """Yield the name and the keys of each derived value of a file, also of a table's columns."""
    if isinstance(node, dict):
        yield from node.get("turunan", {}).items()
        for child in node.values():
            yield from list_declared(child)


@pytest.fixture(scope="module")
def declared():
    files = [SHIPPED.place / "isian.yaml", *(SHIPPED.place / "isian").rglob("*.yaml")]
    return [(file.name, name, keys) for file in files for name, keys in list_declared(read_file(file).plain())]


def test_no_shipped_file_has_an_older_formula(declared):
    assert ("hps.yaml", "jumlah") in [(file, name) for file, name, _ in declared]
    assert [(file, name) for file, name, keys in declared if keys.keys() & OLDER_FORMULAS.keys()] == []


def test_every_shipped_expression_is_parsed_and_clear(declared):
    values = list(SHIPPED.fields.list_derived())
    expressions = [value for value in values if isinstance(value.how, ExpressionFormula)]
    assert {value.name for value in expressions} == {name for _, name, keys in declared if "nilai" in keys}
    assert [value.name for value in expressions if value.how.tree is None or value.how.older is not None] == []
    assert [value.name for value in values if isinstance(value.how, OlderFormula)] == []
    assert [value.fault for value in values if value.fault is not None] == []
