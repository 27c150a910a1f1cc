"""The papers of a stage share one graph of values, and each reads as if it had its own."""

import pytest
from attrs import fields

from pbj_rules import Form
from tests.documents.cases import CASES, full_case, minimal_case
from tests.office.hosting.cases import EXAMPLE
from tests.support.internals import get_view
from tests.support.trials import subset

VARIANTS = [(name, make) for name in CASES for make in (full_case, minimal_case)]


def describe(form):
    compared = {field.name: getattr(form, field.name) for field in fields(Form) if field.eq}
    sources = {(source.place, repr(source.stated), repr(source.value)) for source in form.sources}
    return compared | {"html": form.html, "xml": form.xml, "notes": form.notes, "sources": sources}


@pytest.mark.parametrize(
    ("name", "make"), subset(VARIANTS, [("spk-lengkap-barang", full_case), ("tender", minimal_case)])
)
def test_shared_and_separate_forms_are_equal(name, make):
    view = get_view(EXAMPLE.prepare(make(name)))
    papers = view.papers
    separate = {paper: describe(view.form(paper)) for paper in papers.names}
    # Backwards, a paper meets values that a later one has computed.
    for paper in (*reversed(papers.names), *papers.names):
        assert describe(view.build_form(papers.bind_shared(paper))) == separate[paper], paper
