"""Read the breaks that "Check when upgrading" announces, in the changelog's entries after a release."""

import re

from tests.docs.harness import PAGES
from tests.releases.fixtures import LAST

_UPGRADE_LIST = re.compile(r"^### Check when upgrading\n(.*?)(?=^###? |\Z)", re.MULTILINE | re.DOTALL)
_CODE = re.compile(r"`([^`]+)`")


def read_announced(changelog=PAGES["CHANGELOG.md"], commit=LAST):
    """Return two sets of what the lists write as code: in their sentences, and in the first column of their tables.

    That column has what is removed. ``Office.render(result=…, numbers=…)`` there gives one entry for each argument.
    The other column has replacements, which announce nothing.
    """
    later = changelog[: changelog.index(f"\nCommit `{commit}")]
    mentioned, removed = set(), set()
    for line in "\n".join(_UPGRADE_LIST.findall(later)).splitlines():
        if line.startswith("|"):
            for code in _CODE.findall(line.split("|")[1]):
                removed.update(_split_arguments(code))
        else:
            mentioned.update(_CODE.findall(line))
    return mentioned, removed


def _split_arguments(code):
    arguments = re.findall(r"(\w+)=…", code)
    if not arguments:
        return [code]
    name = code.rpartition("(")[0]
    return [f"{name}({argument}=…)" for argument in arguments]


def find_unlisted(breaks, removed):
    """Return the breaks that no table lists. ``Office(…)`` covers every argument of `Office`, but no member."""
    unlisted = set()
    for name in breaks:
        whole_call = re.sub(r"\(\w+=…\)$", "(…)", name)
        if name not in removed and whole_call not in removed:
            unlisted.add(name)
    return unlisted
