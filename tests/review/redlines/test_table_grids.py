"""A redlined table has columns for the rows of both versions."""

import pytest
from docx.oxml.ns import nsdecls
from lxml import etree

from pbj_rules.documents.ooxml.markup import w
from pbj_rules.review.redlines.table_grids import with_fitting_columns


@pytest.mark.parametrize(("unit", "columns", "spans"), [("dxa", "100 100 100", "1 2 2 1"), ("pct", "300", "4 4 4 4")])
def test_only_absolute_widths_are_refitted(unit, columns, spans):
    narrow, wide = (
        f'<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="{unit}"/><w:gridSpan w:val="4"/></w:tcPr></w:tc>'
        for width in (100, 200)
    )
    rows = f"<w:tr><w:trPr><w:del/></w:trPr>{narrow}{wide}</w:tr><w:tr>{wide}{narrow}</w:tr>"
    table = etree.fromstring(f'<w:tbl {nsdecls("w")}><w:tblGrid><w:gridCol w:w="300"/></w:tblGrid>{rows}</w:tbl>')
    assert with_fitting_columns(table) is (unit == "dxa")
    assert [one.get(w("w")) for one in table.iter(w("gridCol"))] == columns.split()
    assert [one[-1].get(w("val"), "1") for one in table.iter(w("tcPr"))] == spans.split()
