"""The changelog gives the commit by which each release is installed."""

import re
import subprocess

import pytest

from pbj_rules.version import VERSION
from tests.docs.harness import PAGES, ROOT
from tests.support.programs import require

ENTRIES = dict(re.findall(r"^## (\d\S+)\n\n(?:Commit `([0-9a-f]{40})`\n)?", PAGES["CHANGELOG.md"], re.MULTILINE))


def test_entries_run_from_this_version_back():
    numbers = [tuple(map(int, version.split("."))) for version in ENTRIES]
    assert numbers == sorted(numbers, reverse=True)
    assert next(iter(ENTRIES)) == VERSION


def test_each_earlier_release_names_its_commit():
    """A commit cannot hold its own hash, so the newest entry gets it one commit later."""
    assert {version for version, commit in ENTRIES.items() if not commit} <= {VERSION}


@pytest.mark.parametrize("version", [version for version, commit in ENTRIES.items() if commit])
def test_a_named_commit_is_in_the_history_and_has_that_version(version):
    git = [require("Git"), "-C", str(ROOT)]
    shallow = subprocess.run([*git, "rev-parse", "--is-shallow-repository"], capture_output=True, check=False)
    if shallow.stdout.strip() != b"false":
        pytest.skip("this copy lacks the history")
    subprocess.run([*git, "merge-base", "--is-ancestor", ENTRIES[version], "HEAD"], check=True)
    source = subprocess.check_output([*git, "show", f"{ENTRIES[version]}:pbj_rules/version.py"], text=True)
    assert f'= "{version}"' in source
