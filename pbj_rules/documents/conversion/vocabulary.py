"""The words of marks and of the text around them, with the synonyms of ``padanan.yaml``."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from pbj_rules.inputs import read_file
from pbj_rules.inputs.shapes import MapOf, Text, TupleOf, parse_shape
from pbj_rules.runtime.resources import templates_directory

__all__ = [
    "DATE_PARTS", "FORMAT_WORDS", "drop_attributes", "fold", "is_generic", "is_ownerless", "list_words",
    "load_vocabulary", "may_differ", "split_words",
]  # fmt: skip

FORMAT_WORDS: Final = frozenset({"terbilang", "huruf", "angka", "romawi", "dalam"})
DATE_PARTS: Final = ("hari", "tanggal", "bulan", "tahun")  # in the order in which a date is written


@cache
def load_vocabulary() -> Mapping[str, Mapping[str, tuple[str, ...]]]:
    file = templates_directory() / "padanan.yaml"
    vocabulary: dict[str, Any] = parse_shape(MapOf(MapOf(TupleOf(Text()))), read_file(file), str(file))
    return vocabulary


@cache
def _compile_synonyms() -> tuple[re.Pattern[str], dict[str, str]]:
    synonyms = {other: word for word, others in load_vocabulary()["kata"].items() for other in others}
    return re.compile(rf"\b({'|'.join(sorted(synonyms, key=len, reverse=True))})\b"), synonyms


def split_words(name: str) -> list[str]:
    """Split ``Nama_PPK``, ``namaPPK`` or ``PPKNama`` into lower-case words."""
    return re.findall(r"[^\W\d_]+|\d+", re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", " ", name).lower())


def list_words(text: str) -> list[str]:
    """Return the words that say what a value is, in their standard spelling."""
    pattern, synonyms = _compile_synonyms()
    words = pattern.sub(lambda found: synonyms[found[0]], " ".join(split_words(text))).split()
    return [word for word in words if word not in FORMAT_WORDS and word not in load_vocabulary()["abaikan"]["kata"]]


def fold(text: str) -> frozenset[str]:
    return frozenset(list_words(text))


def is_generic(name: str) -> bool:
    """Whether a name leaves open whose value it is: each signer has a ``nama``, each paper a ``tanggal``."""
    return fold(name).issubset(load_vocabulary()["konteks"]["umum"])


def drop_attributes(text: str) -> str:
    """Remove the words that anything can have. Synonyms come later: not every "perusahaan" is the "penyedia"."""
    return " ".join(word for word in split_words(text) if word not in load_vocabulary()["konteks"]["sifat"])


def is_ownerless(name: str) -> bool:
    """Whether a name is generic, or says what its value is but not whose: a contract and a leave both have a start."""
    return is_generic(drop_attributes(name))


def may_differ(name: str) -> bool:
    """Whether two marks of this name may mean different values. A letter is about one `kegiatan`."""
    return is_ownerless(name) and set(split_words(name)).isdisjoint(load_vocabulary()["konteks"]["tunggal"])
