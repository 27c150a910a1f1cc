"""Extracts the plain text of Word markup, where tabs, breaks and revisions do not matter."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:  # rendering from the cache parses no XML
    from pbj_rules.documents.ooxml.markup import Element


_TAG: Final = re.compile("<[^>]*>")
_TEXT: Final = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}t"


def join_text(element: Element) -> str:
    """Return the text of all runs within an element, however Word has split it."""
    return "".join(node.text or "" for node in element.iter(_TEXT))


def strip_tags(xml: str) -> str:
    """Return XML without its tags. Entities stay escaped."""
    return _TAG.sub("", xml)
