"""A check that begins to block final papers is named where programs look before they upgrade."""

import json
import re
from pathlib import Path

import pytest

from tests.docs.harness import PAGES
from tests.releases.blocking_checks import list_blocking_checks

FROZEN = sorted(Path(__file__).parent.glob("*/blocking-checks.json"))
CHANGELOG = """# Changelog
## Unreleased
`before-the-list`
### Check when upgrading
- `named`
### Corrected results
- `after-the-list`
## 0.5.0
### Check when upgrading
- `in-an-older-list`
"""


def find_unannounced(released, current, changelog):
    """Return the checks that newly block under some law, and that no later upgrade list names."""
    later = changelog[: changelog.index(f"\n## {released['version']}\n")]
    lists = re.findall(r"^### Check when upgrading\n(.*?)(?=^##|\Z)", later, re.MULTILINE | re.DOTALL)
    named = re.findall(r"`([^`]+)`", "\n".join(lists))
    under_any_law = set().union(*released["checks"].values())
    added = set()
    for law, checks in current.items():
        added |= set(checks).difference(released["checks"].get(law, under_any_law))
    return added.difference(named)


def test_each_new_blocking_check_is_in_an_upgrade_list():
    assert FROZEN
    for file in FROZEN:
        released = json.loads(file.read_bytes())
        assert find_unannounced(released, list_blocking_checks(), PAGES["CHANGELOG.md"]) == set()


@pytest.mark.parametrize("check", ["before-the-list", "after-the-list", "in-an-older-list", "of-another-law"])
def test_a_check_that_is_only_named_elsewhere_is_found(check):
    released = {"version": "0.5.0", "checks": {"local": ["old"], "national": ["of-another-law"]}}
    current = {"local": ["old", "named", check], "new-law": ["old"]}
    assert find_unannounced(released, current, CHANGELOG) == {check}
