"""Reads pages as people do."""

from __future__ import annotations

import re

from lxml.html import fromstring

__all__ = ["list_places", "words_of"]


def words_of(page: str, part: str) -> str:
    """The words of a part of a page in one line. ``part``: its id or, of the first of a kind, its tag."""
    (found, *_) = fromstring(page).xpath("//*[@id=$part or local-name()=$part]", part=part)
    return " ".join(found.text_content().split())


def list_places(page: str, kind: str) -> list[str]:
    """Return the places of a page's guesses (``usulan``) or of its other proposals (``hitungan``)."""
    return " ".join(fromstring(page).xpath(f"//@data-{kind}")).split()


def words(page: str) -> str:
    """What somebody reads there."""
    return " ".join(re.sub(r"<(style|script).*?</\1>|<[^>]+>", " ", page, flags=re.DOTALL).split())
