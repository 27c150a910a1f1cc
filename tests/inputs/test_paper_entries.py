"""A paper's entries are read alike, however the case spells them."""

import pytest

from pbj_rules.inputs.paper_entries import get_entries, get_latest, list_copies, list_entries, with_latest

FIRST, SECOND = {"nomor": "1"}, {"nomor": "2"}


@pytest.mark.parametrize(
    ("given", "papers"),
    [
        (None, []),
        ([], []),
        ({}, [{}]),
        (FIRST, [FIRST]),
        ((FIRST, SECOND), [FIRST, SECOND]),
        ([None, FIRST], [{}, FIRST]),
    ],
)
def test_every_spelling_gives_a_list_of_papers(given, papers):
    assert list_entries(given) == papers
    assert get_latest(given) == (papers[-1] if papers else {})
    assert [get_entries(given, number) for number in range(1, len(papers) + 2)] == [*papers, {}]


def test_a_place_has_a_position_only_if_the_case_lists_its_papers():
    assert list(list_copies({"hps": FIRST}, "hps")) == [(1, "isian.hps", FIRST)]
    assert list(list_copies({"hps": [FIRST]}, "hps")) == [(1, "isian.hps[1]", FIRST)]


@pytest.mark.parametrize(
    ("given", "changed"), [(None, SECOND), ([], SECOND), (FIRST, SECOND), ([FIRST, FIRST], [FIRST, SECOND])]
)
def test_setting_an_entry_keeps_the_earlier_papers(given, changed):
    assert with_latest(given, "nomor", "2") == changed
