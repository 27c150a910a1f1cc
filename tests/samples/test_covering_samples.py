"""The samples that tests of papers leave out show nothing of their own."""

from tests.support.covering_samples import COVERING, collect_traits


def test_the_covering_samples_show_all_that_the_others_show():
    traits = collect_traits()
    shown = set().union(*(traits.get(name, ()) for name in COVERING))
    assert set().union(*traits.values()) == shown, "run `python3 dev.py refresh`"
