"""Names of firms, compared without case, punctuation and legal form."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache, lru_cache
from typing import Final, NamedTuple
from unicodedata import category, normalize

from pbj_rules.engine.sanctions.vocabulary import load_vocabulary

__all__ = [
    "Name",
    "are_similar",
    "count_shared",
    "fold_spelling",
    "has_legal_form",
    "name_ends",
    "normalize_name",
    "parse_name",
    "trim_shared",
]

_WORD: Final = re.compile(r"[^\W_]+")
_PARTS: Final = re.compile(r"[(),/;]| [-\u2013] ")
_MARKUP: Final = re.compile(r"</?[a-z]+/?>|&(?:amp|nbsp|quot|#[0-9]+);")  # left by copying from the portal
_END: Final = 3  # letters
_SHORTEST_SIMILAR: Final = 2 * _END + 1  # so one change leaves an end of the name intact
_SHORTEST_FOLDED: Final = 5  # shorter names are mostly initials, where each letter counts
_VARIANTS: Final = {"ch": "k", "ie": "i", "sant": "sent", "rejek": "rezek"}
_LIKE_LETTERS: Final = str.maketrans({"f": "p", "v": "p", "q": "k", "x": "ks", "z": "s", "j": "i", "y": "i"})
# An h that is not between vowels, the e of `putera`, and the glides of `syukur` and `buwana`.
_SILENT: Final = re.compile(r"(?<=[^aeiou])h|h(?![aeiou])|(?<=[bcdgkpst])e(?=[rl][aeiou])|(?<=s)i(?=[aeou])|(?<=u)w")
_DOUBLED: Final = re.compile(r"([a-z])\1+")


class Name(NamedTuple):
    """A name as it is compared.

    Attributes:
        keys: The whole name first, then each firm of a joint venture or former name in it.
        words: Its words, without legal forms, titles and the branch office.
    """

    keys: tuple[str, ...]
    words: tuple[str, ...]


def parse_name(written: str) -> Name:
    """Return the keys and words of a name."""
    text = _MARKUP.sub(" ", written.casefold())
    if not text.isascii():
        text = "".join(letter for letter in normalize("NFKD", text) if category(letter) not in ("Mn", "Cf"))
    forms, branch = _patterns()
    bare = branch.sub("", forms.sub(",", text.replace("_", " ")).lstrip(",. "))
    for old, new in load_vocabulary()["ejaan"].items():
        bare = bare.replace(old, new)
    parts = [_WORD.findall(part) for part in _PARTS.split(bare)]
    words = tuple([word for part in parts for word in part])
    whole = "".join(words) or "".join(_WORD.findall(text))
    keys = [whole, *("".join(part) for part in parts if len(part) > 1)]
    if ";" in text:  # the cells of a damaged row, or the lines of a cell: each may be a whole name
        keys += [key for piece in text.split(";") for key in normalize_name(piece) if key]
    return Name(tuple(dict.fromkeys(keys)), words)


def normalize_name(written: str) -> tuple[str, ...]:
    """Return the keys of a name.

    >>> normalize_name("P.T. Tjontoh Satu (Persero), Tbk. Cabang Paringin")
    ('contohsatu',)
    >>> normalize_name("KSO PT Contoh Satu - CV Contoh Dua")
    ('contohsatucontohdua', 'contohsatu', 'contohdua')
    """
    return parse_name(written).keys


def has_legal_form(written: str) -> bool:
    """Whether a text begins or ends like the name of a firm.

    >>> has_legal_form("C.V. Contoh"), has_legal_form("Contoh, PT"), has_legal_form("Daftar PT dan CV tahun ini")
    (True, True, False)
    """
    forms = _any_of(load_vocabulary()["bentuk_usaha"])
    return re.search(rf"^(?:{forms})\b\W+\w|,\s*(?:{forms})\W*$", written.casefold()) is not None


def name_ends(key: str) -> tuple[str, str]:
    """The first and last letters of a key; similar keys share one of the two, so an index can find them."""
    return f"{key[:_END]}-", f"-{key[-_END:]}"


@lru_cache(2**14)
def fold_spelling(key: str) -> str:
    """What the ordinary spellings of a key share.

    >>> fold_spelling("tigaputera") == fold_spelling("tigaputra") != fold_spelling("tigaputri")
    True
    """
    if len(key) < _SHORTEST_FOLDED:
        return key
    for variant, usual in _VARIANTS.items():
        key = key.replace(variant, usual)
    letters = key.translate(_LIKE_LETTERS)
    return _DOUBLED.sub(r"\1", _SILENT.sub("", letters))


def are_similar(one: str, other: str) -> bool:
    """Whether two keys differ by one typing error, or by one piece that was left out."""
    if min(len(one), len(other)) < _SHORTEST_SIMILAR or set(name_ends(one)).isdisjoint(name_ends(other)):
        return False
    one, other = trim_shared(one, other)
    if (one + other).isdecimal():  # "Karya 1" and "Karya 2" are two firms
        return False
    return not one or not other or len(one) == len(other) == 1 or (len(one) == 2 and one == other[::-1])


def trim_shared(one: str, other: str) -> tuple[str, str]:
    """Return what is left of two keys without the start and the end that they share."""
    for _ in ("start", "end"):
        shared = count_shared(one, other)
        one, other = one[shared:][::-1], other[shared:][::-1]
    return one, other


def count_shared(one: str, other: str) -> int:
    """Return how many letters two keys share from their start."""
    return [*map(str.__eq__, one, other), False].index(False)


@cache
def _patterns() -> tuple[re.Pattern[str], re.Pattern[str]]:
    words = load_vocabulary()
    forms = _any_of([*words["bentuk_usaha"], *words["gelar"]])
    return re.compile(rf"\b(?:{forms})\b"), re.compile(rf"\W(?:{_any_of(words['kantor_cabang'])})\b.*")


def _any_of(words: Iterable[str]) -> str:
    """A pattern for these words, also with dots or spaces between their letters."""
    longest_first = sorted(words, key=len, reverse=True)
    return "|".join(r"[.\s]{0,2}".join(map(re.escape, word.replace(" ", ""))) for word in longest_first)
