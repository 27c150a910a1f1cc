"""A blank stays a blank through every filter, so that a form goes on asking for its value."""

import pytest

from pbj_rules.documents.fields.blanks import Blank, Blanks, PartlyBlank
from pbj_rules.documents.templates.jinja.operations import FILTERS
from pbj_rules.documents.templates.jinja.sandbox import RESPELLING, environment


@pytest.mark.parametrize("filters", [environment().filters, FILTERS], ids=["compiled", "full"])
@pytest.mark.parametrize("name", RESPELLING)
def test_a_text_filter_keeps_a_blank_and_its_place(filters, name):
    blanks = Blanks()
    blank = blanks.blank("isian.bahp.tempat", "tempat rapat")
    for value in (blank, PartlyBlank(("di ", blank))):
        filtered = filters[name](value)
        assert isinstance(filtered, Blank)
        assert filtered.path == blank.path
        assert str(filtered) == filters[name](str(value))
        assert filtered not in "another text"
    assert blanks.paths() == ("isian.bahp.tempat",)
