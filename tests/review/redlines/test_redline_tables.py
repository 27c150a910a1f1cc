"""Repairs of a redline's tables, on small XML so that no comparer has to start."""

import pytest

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.review.redlines.table_grids import with_fitting_columns
from pbj_rules.review.redlines.whole_rows import with_whole_rows
from tests.review.redlines.markup import MARK, NAMESPACES, paragraph, row

STAMP = f'{MARK} w:date="2020-05-02T00:00:00Z"'


def table(content):
    return parse(f"<w:tbl {NAMESPACES}>{content}</w:tbl>".encode())


def cell(properties, content="<w:p/>"):
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{content}</w:tc>"


def test_a_row_with_changed_cells_becomes_a_deleted_and_an_inserted_row():
    form = f"<w:noWrap/><w:tcPrChange {STAMP}><w:tcPr><w:hideMark/></w:tcPr></w:tcPrChange>"
    deleted = f"<w:p><w:del {STAMP}><w:r><w:delText>d</w:delText></w:r></w:del></w:p>"
    shared = cell(form, paragraph("a", "ins") + paragraph("b", "del"))
    cells = cell(f"<w:cellIns {STAMP}/>", paragraph("c")) + cell(f"<w:cellDel {STAMP}/>", deleted)
    root = table(f"<w:tr>{shared}{cells}</w:tr>")
    assert with_whole_rows(root)
    assert [["".join(p.itertext()) for p in one.iter(w("p"))] for one in root] == [["ab", "d"], ["a", "b", "c"]]
    assert [one.find(w("trPr"))[-1].tag for one in root] == [w("del"), w("ins")]
    assert [next(one.iter(w("tcPr")))[0].tag for one in root] == [w("hideMark"), w("noWrap")]
    assert not with_whole_rows(root)


def test_a_row_mark_gets_the_setting_that_the_schema_requires():
    root = table(row("a", "ins"))
    assert with_whole_rows(root)
    assert [one.tag for one in next(root.iter(w("trPr")))] == [w("cantSplit"), w("ins")]


@pytest.mark.parametrize(("unit", "columns", "span"), [("dxa", ["500", "500"], "2"), ("pct", ["1000"], "3")])
def test_columns_fit_both_versions_if_the_widths_are_known(unit, columns, span):
    wide = cell(f'<w:tcW w:w="1000" w:type="{unit}"/><w:gridSpan w:val="3"/>')
    halves = cell('<w:tcW w:w="500" w:type="dxa"/>') * 2
    grid = '<w:tblGrid><w:gridCol w:w="1000"/></w:tblGrid>'
    root = table(f"{grid}<w:tr><w:trPr><w:del {STAMP}/></w:trPr>{wide}</w:tr><w:tr>{halves}</w:tr>")
    assert with_fitting_columns(root) == (unit == "dxa")
    assert [one.get(w("w")) for one in root.iter(w("gridCol"))] == columns
    assert [one.get(w("val")) for one in root.iter(w("gridSpan"))] == [span]
