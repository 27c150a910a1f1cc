"""A blank stays a blank through every filter, so that a form goes on asking for its value."""

import pytest

from pbj_rules.documents.fields.blanks import Blank, Blanks, PartlyBlank
from pbj_rules.documents.templates.jinja.filters import RESPELLING
from pbj_rules.documents.templates.jinja.operations import FILTERS


@pytest.mark.parametrize("name", RESPELLING)
def test_a_text_filter_keeps_a_blank_and_its_place(name):
    blanks = Blanks()
    blank = blanks.blank("isian.bahp.tempat", "tempat rapat")
    for value in (blank, PartlyBlank(("di ", blank))):
        filtered = FILTERS[name](value)
        assert isinstance(filtered, Blank)
        assert filtered.path == blank.path
        assert str(filtered) == FILTERS[name](str(value))
        assert filtered not in "another text"
    assert blanks.paths() == ("isian.bahp.tempat",)
