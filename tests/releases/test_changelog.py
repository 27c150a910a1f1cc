"""Only "Check when upgrading" of a later entry announces a break."""

from tests.releases.changelog import find_unlisted, read_announced

CHANGELOG = """# Changelog
## Unreleased
`before-the-list`
### Check when upgrading
- Expect `new-check`.

| Removed | Use instead |
|---|---|
| `Office.form`, `Office.render(result=…, numbers=…)` | `Office.prepare(issued=…)` |
### Corrected results
- `after-the-list`
## 0.6.0

Commit `bbbbbbb0`
### Check when upgrading
- Expect `of-a-later-release`.
## 0.5.0

Commit `aaaaaaa0`
### Check when upgrading
- Expect `of-the-release-itself`.
"""


def test_sentences_and_removed_names_of_later_lists_are_read():
    mentioned, removed = read_announced(CHANGELOG, "aaaaaaa")
    assert mentioned == {"new-check", "of-a-later-release"}
    assert removed == {"Office.form", "Office.render(result=…)", "Office.render(numbers=…)"}


def test_a_whole_call_covers_its_arguments_only():
    breaks = {"Office(folder=…)", "Office", "Office.open", "Office.open(folder=…)"}
    assert find_unlisted(breaks, {"Office(…)"}) == {"Office", "Office.open", "Office.open(folder=…)"}
