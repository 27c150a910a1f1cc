"""The README's Python example. It is read from the README, so that the figures there are of the code there."""

from __future__ import annotations

import re
from typing import Final

from benchmarks.measuring import ROOT

README: Final = ROOT / "README.md"
OPENING: Final = "office = Office.open()"
CASE_NAME: Final = '"kasus": "contoh"'


def read_example() -> str:
    """Return the code of the README's example of a decision and its paper."""
    text = README.read_text(encoding="utf-8")
    blocks: list[str] = re.findall(r"^```python\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)
    for needed in (OPENING, CASE_NAME):
        assert needed in blocks[0], f"the benchmark needs `{needed}` in the README's example"
    return blocks[0]


def read_expected_output() -> str:
    """Return what the example says that it prints."""
    lines = re.findall(r"^# -> (.*\n)", read_example(), re.MULTILINE)
    return "".join(lines)
