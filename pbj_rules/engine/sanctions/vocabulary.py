"""The legal forms, sanction statuses and age limits of `rules/daftar-hitam.yaml`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import Any, Final

from pbj_rules.errors import RuleError
from pbj_rules.inputs import read_file
from pbj_rules.inputs.shapes import Field, Integer, MapOf, Record, Text, TupleOf, read_shape
from pbj_rules.runtime.cache import get_or_build, make_key
from pbj_rules.runtime.resources import rules_directory
from pbj_rules.values.text import normalize_text

__all__ = ["VOCABULARY_FILE", "get_denial_key", "load_vocabulary", "parse_status"]

_WORDS: Final = Field(TupleOf(Text(), 1))
VOCABULARY_FILE: Final = Record(
    {
        **dict.fromkeys(("bentuk_usaha", "gelar", "kantor_cabang", "diperiksa_pada", "sebutan_keputusan"), _WORDS),
        "alasan_bantahan": Field(Text()),
        "ejaan": Field(MapOf(Text(blank=True))),
        "status": Field(Record(dict.fromkeys(("berlaku", "berakhir", "dibatalkan", "ditunda"), _WORDS))),
        **dict.fromkeys(("usang_setelah_hari", "usang_tanpa_tanggal_setelah_hari"), Field(Integer(0, 10_000))),
        "ragu_karena_keterangan_tahun": Field(Integer(0, 100)),
    }
)


@cache
def load_vocabulary() -> Mapping[str, Any]:
    """The file's values by key. Raises RuleError."""
    file = rules_directory() / "daftar-hitam.yaml"

    def parse() -> dict[str, Any]:
        values, problems = read_shape(VOCABULARY_FILE, read_file(file), str(file))
        if problems:
            raise RuleError(problems)
        return dict(values)

    return get_or_build(make_key([b"daftar-hitam", file]), parse)


def get_denial_key() -> str:
    """Return the key in `alasan` that says why a running sanction does not count."""
    key: str = load_vocabulary()["alasan_bantahan"]
    return key


def parse_status(written: str | None) -> str | None:
    """`berlaku` (also where none is given), `berakhir`, `dibatalkan` or `ditunda`; None for an unknown word."""
    return "berlaku" if written is None else _statuses().get(_fold(written))


@cache
def _statuses() -> dict[str, str]:
    return {_fold(word): status for status, words in load_vocabulary()["status"].items() for word in words}


def _fold(text: str) -> str:
    """Only what separates words is dropped. A date or a question mark makes a status unknown."""
    return re.sub(r"[\s_./()\[\]'\"-]", "", normalize_text(text))
