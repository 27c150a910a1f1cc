"""Doubts a text that is only a program's empty value, one with garbled letters, and an id of the wrong length."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from functools import lru_cache
from typing import Final

from pbj_rules.documents.fields.guard_terms import GuardTerms, is_named
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip
from pbj_rules.engine.result import EMPTY_TEXT, GARBLED_TEXT, ODD_ID, Pemeriksaan
from pbj_rules.values.formatting import NIK_DIGITS, NIP_DIGITS, NO_NIP, kapital_awal, keep_digits, npwp
from pbj_rules.values.npwp import has_assumed_zeros, parse_mask
from pbj_rules.values.text import drop_sizes

__all__ = ["TEXT_KINDS", "doubt_text", "find_id_kind", "is_empty_text", "list_invalid"]

TEXT_KINDS: Final = frozenset({"teks", "paragraf", "ukuran", "nip", "npwp"})
_LENGTHS: Final = {"NIP": str(NIP_DIGITS), "NIK": str(NIK_DIGITS), "NPWP": "15 atau 16"}


def doubt_text(stated: DeclaredValue, terms: GuardTerms) -> Slip | None:
    """Return the doubt about a text, if there is one."""
    text = str(stated.value)
    if is_empty_text(text, terms):
        message = (
            f"{kapital_awal(stated.title)} hanya berisi “{text}”, yaitu tanda kosong dari program atau lembar kerja. "
            "Isi yang sebenarnya, atau kosongkan."
        )
        return Slip(EMPTY_TEXT, (stated.place,), message, is_certain=True)
    if _is_garbled(text):
        message = (
            f"{kapital_awal(stated.title)} memuat huruf yang rusak waktu disalin atau disimpan: “{text:.80}”. "
            "Ketik ulang huruf itu."
        )
        return Slip(GARBLED_TEXT, (stated.place,), message)
    if is_named(stated.name, terms.codes) and not keep_digits(text) and text.strip() != "-":
        message = f"{kapital_awal(stated.title)} tertulis “{text:.80}”, padahal kode itu terdiri atas angka."
        return Slip(ODD_ID, (stated.place,), message)
    kind = find_id_kind(stated.name, stated.entry.kind, terms)
    if kind == "NPWP" and has_assumed_zeros(text):
        message = (
            f"{kapital_awal(stated.title)} tertulis “{text}”, yang kurang angkanya, dan dibaca {npwp(text)}. "
            "Apakah yang hilang memang nol di depannya? Tulis NPWP itu lengkap."
        )
        return Slip(ODD_ID, (stated.place,), message)
    if not kind or _is_whole(text, kind):
        return None
    count = len(keep_digits(text))
    message = f"{kapital_awal(stated.title)} tertulis “{text}”: {kind} harus {_LENGTHS[kind]} angka, bukan {count}."
    return Slip(ODD_ID, (stated.place,), message)


def list_invalid(findings: Iterable[Pemeriksaan]) -> dict[str, str]:
    """Return, by place, what the guards say of a text. A paper leaves a blank for such an id, but it is not empty."""
    return {finding.tempat[0]: finding.pesan for finding in findings if finding.id in (ODD_ID, EMPTY_TEXT)}


def is_empty_text(text: str, terms: GuardTerms) -> bool:
    """Return whether a text is nothing but an empty value, such as ``None`` or ``#N/A``."""
    return text.strip().casefold() in _fold_all(terms.empty_texts)


def find_id_kind(name: str, declared_kind: str, terms: GuardTerms) -> str:
    """Return "NIP", "NPWP" or "NIK" for a field that holds one, else an empty text.

    A rule file has no such types, so there the field's name tells.
    """
    if declared_kind in ("nip", "npwp"):
        return declared_kind.upper()
    if declared_kind != "teks":
        return ""
    return _find_named_id(name, terms.nips, terms.npwps, terms.niks)


@lru_cache(maxsize=4096)
def _find_named_id(name: str, nips: tuple[str, ...], npwps: tuple[str, ...], niks: tuple[str, ...]) -> str:
    for kind, patterns in (("NIP", nips), ("NPWP", npwps), ("NIK", niks)):
        if is_named(name, patterns):
            return kind
    return ""


def _is_garbled(text: str) -> bool:
    """Return whether a text has a replacement character, or is UTF-8 that was read as Windows-1252."""
    if text.isascii():
        return False
    text = drop_sizes(text)
    with suppress(UnicodeError):
        return text.encode("cp1252").decode() != text
    return "\ufffd" in text


def _is_whole(text: str, kind: str) -> bool:
    if text.strip() == NO_NIP:
        return True
    if kind == "NPWP":
        return parse_mask(text) is not None
    return len(keep_digits(text)) == (NIP_DIGITS if kind == "NIP" else NIK_DIGITS)


@lru_cache(maxsize=16)
def _fold_all(texts: tuple[str, ...]) -> frozenset[str]:
    return frozenset(text.casefold() for text in texts)
