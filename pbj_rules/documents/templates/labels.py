"""The labels of articles and dicta, such as "Pasal 6" and "KELIMA", and whether they follow each other."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final, NamedTuple

from pbj_rules.values.formatting import terbilang

__all__ = [
    "ARTICLE",
    "DICTUM",
    "Label",
    "drop_label",
    "drop_list_number",
    "list_breaks",
    "list_cited_dicta",
    "read_label",
]

ARTICLE: Final = "pasal"
DICTUM: Final = "diktum"
_ORDINALS: Final = {"PERTAMA": 1} | {
    f"KE{terbilang(number)}".upper().replace(" ", ""): number for number in range(1, 60)
}
# A sentence that begins with "Pasal 6" cites that article, and ends as a sentence does.
_ARTICLE: Final = re.compile(r"(Pasal ([0-9]{1,3}))(?:\.|[.:]? (?!ayat)[^;]{0,80}[^.;:,])?", re.IGNORECASE)
_DICTUM: Final = re.compile(r"([A-Za-z ]{5,30}?) ?(?::|$)")
_CITED_DICTUM: Final = re.compile(r"\b[Dd]iktum (KE[A-Z]+|PERTAMA)\b")
_LIST_NUMBER: Final = re.compile(r"\(?(?:[0-9]{1,2}(?:\.[0-9]{1,2})*|[a-z])[.)] ")


class Label(NamedTuple):
    """``kind``: `ARTICLE` or `DICTUM`. ``text``: as it is printed."""

    kind: str
    number: int
    text: str


def read_label(paragraph: str) -> Label | None:
    """Return the label with which a paragraph begins an article or a dictum.

    >>> [read_label(text).number for text in ("Pasal 6", "Pasal 2. Nilai Kontrak", "KELIMA", "KEDUA BELAS : Cukup.")]
    [6, 2, 5, 12]
    """
    text = " ".join(paragraph.split())
    article = _ARTICLE.fullmatch(text)
    if article:
        return Label(ARTICLE, int(article[2]), article[1])
    dictum = _DICTUM.match(text)
    number = _ORDINALS.get(dictum[1].upper().replace(" ", "")) if dictum else None
    if dictum is None or number is None:
        return None
    return Label(DICTUM, number, dictum[1])


def drop_list_number(paragraph: str) -> str:
    """Return a paragraph without the "3." or "c)" that was typed before it."""
    number = _LIST_NUMBER.match(paragraph)
    return paragraph[number.end() :] if number else paragraph


def drop_label(paragraph: str) -> str:
    """Return a paragraph without its dictum's label or list number, for a place that numbers it anew."""
    label = read_label(paragraph)
    if label is not None and label.kind == DICTUM:
        return paragraph.removeprefix(label.text).lstrip(" :")
    return drop_list_number(paragraph)


def list_breaks(paragraphs: Iterable[str]) -> list[str]:
    """Return, in Indonesian, each place where an article or dictum does not follow the one before it."""
    last: dict[str, Label] = {}
    breaks = []
    for label in filter(None, map(read_label, paragraphs)):
        previous = last.get(label.kind)
        last[label.kind] = label
        if previous is None:
            if label.number != 1:
                breaks.append(f"yang pertama adalah {label.text}")
        elif label.number == previous.number:
            breaks.append(f"{label.text} tercetak dua kali")
        elif label.number != previous.number + 1:
            breaks.append(f"sesudah {previous.text} tercetak {label.text}")
    return breaks


def list_cited_dicta(paragraph: str) -> list[str]:
    """Return the labels of the dicta to which a paragraph refers."""
    return _CITED_DICTUM.findall(paragraph)
