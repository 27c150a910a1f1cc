"""The texts of the laws that layers quote: which words stand under which heading, in the newest text that has it.

An amendment lists the articles that it changes in ``perubahan.txt``; all others read as before. Its text may be an
excerpt. A text has its headings on lines that begin with ``### ``, and ``[?]`` after a word that was hard to read.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from pathlib import Path
from typing import Final

from attrs import frozen

from pbj_rules.errors import RuleError
from pbj_rules.runtime.file_views import read_bytes
from pbj_rules.runtime.resources import is_file

__all__ = ["Law", "newest", "read_law", "same_words", "text_in"]

_WITHIN: Final = re.compile(r"(.+) (ayat|huruf|angka) (\S+)")
_LABEL: Final = re.compile(r"\(?([0-9]*)([a-z]?)([0-9]*)[.)]+ ")
# What an amendment says of itself stands in articles with Roman numbers, which no other law has.
_OWN: Final = re.compile(r"Pasal [IVX]+\b|Penutup")
_SOURCE: Final = re.compile(r"^Dibaca dari: .*", re.MULTILINE)
# "huruf b Pasal 33 dihapus" repeals the letter, not the article.
_REPEALED: Final = re.compile(r"\b((?:ayat|huruf|angka) \S+ )?(Pasal [0-9]+[A-Z]?) dihapus\b")
_AMENDMENTS_NAME: Final = "perubahan.txt"
_AMENDMENT: Final = re.compile(
    r"(?:angka [0-9]+: )?"
    r"((?:Pasal [0-9]+[A-Z]?|Lampiran [IVX]+(?: [0-9.]+)?)(?: ayat \(\w+\)| huruf \w+| angka \w+)*|Judul .+)"
    r" (diubah|disisipkan|dihapus)"
)
_OMISSION: Final = "tidak dimuat]"


@frozen
class Law:
    """The text of a law. ``sebutan``: as people cite it. ``pedoman``: a guideline, whose articles are its own.

    ``asal``: from which copies the text was taken. ``amended``: the places that it changes, inserts or deletes.
    """

    id: str
    sebutan: str
    pedoman: bool
    file: Path
    sections: Mapping[str, str]
    asal: tuple[str, ...] = ()
    amended: tuple[str, ...] = ()

    def has(self, tempat: str) -> bool:
        """Whether the text has a place, or each of those that ``dan`` joins."""
        return all(self.headings(tempat))

    def headings(self, tempat: str) -> tuple[str, ...]:
        """The heading under which each of the places stands; an empty one where the text does not have it."""
        return tuple(map(self._heading, _places(tempat)))

    def holds(self, tempat: str, words: str, *, ignore_case: bool = False) -> bool:
        """Whether words stand at each place, to the letter or number within its heading."""
        return all(self._stands(place, same_words(words), ignore_case) for place in _places(tempat))

    def lacks_amended_text(self, place: str) -> bool:
        """Whether this law amends a place while its text omits it, wholly or in part."""
        heading = self._heading(place)
        is_amended = any(_contains(one, place) or _contains(place, one) for one in self.amended)
        return is_amended and (not heading or _OMISSION in self.sections[heading])

    def line(self, tempat: str, words: str) -> int:
        """The line of the text, counted from 1, with the heading of the place at which words do not stand."""
        wrong = next(place for place in _places(tempat) if not self._stands(place, same_words(words)))
        heading, text = self._heading(wrong), text_in(self.file)
        at = max(text.find(f"### {heading}\n"), 0) or text.find(f"{heading} dihapus")
        return text.count("\n", 0, at) + 1

    def _heading(self, place: str) -> str:
        """The heading under which a place stands; empty where the text does not have it."""
        while place not in self.sections:
            within = _WITHIN.fullmatch(place)
            if within is None:
                return ""
            place = within[1]
        return place

    def _stands(self, place: str, words: str, ignore_case: bool = False) -> bool:
        heading = self._heading(place)
        parts = [self.sections.get(heading, "").split("\n")]
        for label in re.findall(r"(?:ayat|huruf|angka) (\S+)", place.removeprefix(heading)):
            parts = [found for part in parts for found in _labelled(part, label.strip("()"))]
        texts = (same_words("\n".join(part)) for part in parts)
        return any(words.lower() in text.lower() if ignore_case else words in text for text in texts)


def read_law(file: Path, name: str, sebutan: str, pedoman: bool) -> Law:
    """The law whose text stands in ``file``. Raises RuleError where it cannot be read."""
    text = text_in(file)
    amendments = _read_amendments(file.with_name(_AMENDMENTS_NAME))
    repeals = "\n".join(line for line in text.split("\n") if " dihapus" in line)  # the pattern is slow on a whole law
    sections = {article: "Dihapus" for part, article in _REPEALED.findall(repeals) if not part}
    for part in f"\n{text}".split("\n### ")[1:]:
        heading, _, words = part.partition("\n")
        words = words.partition("\n## ")[0]  # a chapter that begins after it
        sections[heading] = f"{sections[heading]}\n{words}" if heading in sections else words
    sections |= {place: sections.get(place, "Dihapus") for place, change in amendments.items() if change == "dihapus"}
    return Law(name, sebutan, pedoman, file, sections, tuple(dict.fromkeys(_SOURCE.findall(text))), tuple(amendments))


def _read_amendments(file: Path) -> dict[str, str]:
    """Return what a law does to each place that it amends. The list is optional."""
    amendments: dict[str, str] = {}
    for number, line in enumerate(text_in(file).splitlines() if is_file(file) else (), 1):
        entry = same_words(line.partition("#")[0])
        if found := _AMENDMENT.fullmatch(entry):
            amendments[found[1]] = found[2]
        elif entry:
            expected = "satu pasal, lalu `diubah`, `disisipkan`, atau `dihapus`"
            remedy = "tulis seperti `angka 12: Pasal 27 diubah`"
            raise RuleError.of(f"perubahan tidak terbaca: “{entry:.80}”", str(file), number, "", expected, remedy)
    return amendments


def text_in(file: Path) -> str:
    """The text of a regulation or a law. Raises RuleError where it cannot be read."""
    try:
        return read_bytes(file).decode("utf-8-sig").replace("\r\n", "\n").replace("\r", "\n")
    except (OSError, UnicodeDecodeError) as error:
        remedy = "salin naskah peraturan itu ke sana"
        raise RuleError.of("naskah tidak dapat dibaca", str(file), None, "", "teks UTF-8", remedy) from error


def same_words(text: str) -> str:
    """A text as it is compared: any white space is one space, and marks of doubt go."""
    return " ".join(text.replace("[?]", "").split())


def newest(laws: Sequence[Law], tempat: str, writer: int) -> Law | None:
    """The newest of the laws that has a place which the law number ``writer`` speaks of; None where none has it.

    The place is the writer's own, or else that of a law beneath.
    """
    own = next((law for law in reversed(laws[: writer + 1]) if law.has(tempat)), None)
    if own is None or _OWN.match(tempat):
        return own
    alike = (law for law in reversed(laws) if law.pedoman == own.pedoman)
    return next(law for law in alike if law.has(tempat))


def _contains(outer: str, inner: str) -> bool:
    return f"{inner} ".startswith((f"{outer} ", f"{outer}."))


def _places(tempat: str) -> list[str]:
    return tempat.split(" dan ")


def _labelled(lines: Sequence[str], label: str) -> Iterator[list[str]]:
    """Every run of lines that a label opens and the next of its sort ends."""
    own = _order(f"{label}. ")
    orders = [_order(line) for line in lines]
    ends = [at for at, one in enumerate(orders) if one == own or (one and own and one[0] == own[0] and one > own)]
    for start, end in pairwise((*ends, len(lines))):
        if orders[start] == own:
            yield list(lines[start:end])


def _order(line: str) -> tuple[bool, int, str, int] | None:
    """The label that a line begins with, to be compared with others of its sort; None where it has none."""
    found = _LABEL.match(line)
    if found is None or not (found[1] or found[2]):
        return None
    return bool(found[1]), int(found[1] or 0), found[2], int(found[3] or 0)
