"""The reference of field files has every declared key, and no other."""

import re

import pytest

from docs.field_keys import MEANINGS, describe_shape, find_records
from pbj_rules.documents.fields.loading import read_fields
from pbj_rules.inputs import shapes
from pbj_rules.runtime.resources import templates_directory
from tests.docs.harness import PAGES

PAGE = PAGES["docs/appendix/field-files.md"]


def test_declared_keys_and_meanings_match():
    declared = {name: set(fields) for name, fields in find_records().items()}
    explained = {name: set(record["keys"]) for name, record in MEANINGS.items()}
    assert explained == declared, "edit docs/field-meanings.yaml"


def test_no_meaning_is_empty():
    for name, record in MEANINGS.items():
        for key, meaning in record["keys"].items():
            assert meaning, (name, key)


def test_rows_have_the_declared_kind_and_requirement():
    assert "| `kolom` | mapping: [entry](#entry) |  |" in PAGE
    assert "| `sesudah` | mapping: list: text | yes |" in PAGE
    assert "| `sejak` | date / name |  |" in PAGE


def test_unknown_shape_is_refused():
    """Its keys would otherwise be missing from the page unnoticed."""
    with pytest.raises(KeyError):
        describe_shape(shapes.Record({}))


def test_example_loads(tmp_path):
    example = re.search(r"```text\n(# (\S+)\n.*?)```", PAGE, re.DOTALL)
    file = tmp_path / example[2]
    file.parent.mkdir()
    file.write_text(example[1], encoding="utf-8")
    fields = read_fields(templates_directory(), tmp_path)
    assert [derived.name for derived in fields.papers[file.stem].derived] == ["total"]
