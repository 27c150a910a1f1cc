"""Capital letters that leave abbreviations and academic titles as they are written."""

from __future__ import annotations

import re
from typing import Final

__all__ = ["kapital_awal", "title"]

_WORD: Final = re.compile(r"\w+(?:['’.]\w+)*")
_FIRMS: Final = frozenset({"CV", "PT", "UD", "PD"})
# In a text of capitals, only these can be told from words: no vowel, a Roman numeral, or well known.
_ABBREVIATION: Final = re.compile(r"[^AIUEO]+|X{0,3}(IX|IV|V?I{0,3})|APB[DN]|ATK|BUM[DN]|DPA|OPD|RSUD|SMA|UKPBJ|UPTD?")
_DEGREE: Final = re.compile(r"[^\W\d_]{1,3}(\.[^\W\d_]{1,4})+")


def title(text: object) -> str:
    """Each word with a capital: ``CV Contoh Mebel``, ``Budi, S.STP., M.A.P``."""
    whole = str(text)
    name = whole.partition(",")[0]
    is_shouted = "".join(word for word in _WORD.findall(name) if not _DEGREE.fullmatch(word) and word != "dr").isupper()

    def capitalise(found: re.Match[str]) -> str:
        word = found[0]
        head, dot, rest = word.partition(".")
        if head.upper() in _FIRMS:
            return head.upper() + dot + (rest.capitalize() if is_shouted else kapital_awal(rest))
        if word in ("dr", "drg", "drh", "apt") and whole.startswith(".", found.end()):
            return word
        is_degree = _DEGREE.fullmatch(word) or (found.start() > len(name) and len(word) <= 3 and word != "DAN")
        if is_shouted and word.isupper() and not (is_degree or _ABBREVIATION.fullmatch(word)):
            return word.capitalize()
        return kapital_awal(word)

    return _WORD.sub(capitalise, whole)


def kapital_awal(text: object) -> str:
    """The first letter as a capital, and the rest as it is."""
    return str(text)[:1].upper() + str(text)[1:]
