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
    filtered = filters[name](blank)
    assert isinstance(filtered, Blank)
    assert filtered.text == filters[name](blank.text)
    assert isinstance(filters[name](PartlyBlank(("di ", blank))), PartlyBlank)
    assert blanks.paths() == ()
    str(filtered)
    assert blanks.paths() == ("isian.bahp.tempat",)
