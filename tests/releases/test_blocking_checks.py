"""A check that begins to block final papers is named where programs look before they upgrade."""

import json

from tests.releases.blocking_checks import list_blocking_checks
from tests.releases.changelog import read_announced
from tests.releases.fixtures import HERE, LAST


def find_added(released, current):
    """Return the checks that newly block under some law. A new law is compared with all the released ones."""
    under_any_law = set().union(*released.values())
    added = set()
    for law, checks in current.items():
        added |= set(checks).difference(released.get(law, under_any_law))
    return added


def test_each_new_blocking_check_is_in_an_upgrade_list():
    released = json.loads((HERE / LAST / "blocking-checks.json").read_bytes())
    mentioned, _ = read_announced()
    assert find_added(released["checks"], list_blocking_checks()) - mentioned == set()


def test_a_check_is_new_under_each_law_that_lacked_it():
    released = {"local": ["old"], "national": ["of-another-law"]}
    current = {"local": ["old", "new", "of-another-law"], "new-law": ["old", "of-the-new-law"]}
    assert find_added(released, current) == {"new", "of-another-law", "of-the-new-law"}
