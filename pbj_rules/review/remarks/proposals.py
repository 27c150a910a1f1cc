"""Parses the edited text of a printed value into the value that the reviewer proposes."""

from __future__ import annotations

import re
from contextlib import suppress
from decimal import Decimal
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.blanks import Blank, PartlyBlank, Withheld
from pbj_rules.documents.forms.binding import Bound
from pbj_rules.errors import InputError
from pbj_rules.review.remarks.model import Remark, Source
from pbj_rules.values.convention import ParseError
from pbj_rules.values.number_words import parse_words, split_words
from pbj_rules.values.numbers import format_number
from pbj_rules.values.parse import format_value, parse_value

__all__ = ["PrintedValue", "propose_value"]

_NUMERIC: Final = ("rupiah", "jumlah", "bilangan")
_LETTERS: Final = re.compile(r"[^\W\d_]+")
# Capitals that begin and end like an Indonesian word; PT, RSUD, SMA, UPTD and III do not.
_SPOKEN: Final = re.compile(r"(?![IVX]+$)(?:[^AEIOU]?[LR]?|S[KPTWY]R?|N[GY]|KH)[AEIOU](?:.*[AEIOU])?(?:N[GS]|KS|.)?")
_CONJUNCTIONS: Final = ("dan", "atau", "di", "ke", "dari", "pada", "untuk", "yang", "dengan", "serta")
_ELSEWHERE: Final = {
    "hitungan": "Nilai ini dihitung program: ubah isian yang mendasarinya, atau parameternya di halaman Peraturan.",
    "profil": "Nilai ini berasal dari profil kantor: ubah di sana.",
}


@frozen
class PrintedValue:
    """A value as ``paper`` prints it. ``rows``: how many its table has, by which shifted rows are noticed."""

    source: Source
    text: str
    paper: str = ""
    bound: Bound | None = None
    rows: int = 0

    @property
    def typed(self) -> str:
        """The value as people type it; empty for a blank."""
        if self.bound is None or isinstance(self.bound.value, Blank | PartlyBlank):
            return ""
        kind, value = self.bound.meaning.kind, self.bound.value
        if isinstance(value, Decimal) and kind != "rupiah":
            return format_number(value)
        return str(value) if isinstance(value, Withheld) else format_value(kind, value)

    @property
    def state(self) -> str:
        """What must still hold when a change to it is accepted."""
        return f"{self.rows}|{self.typed}"


def propose_value(remark: Remark, value: PrintedValue, new: str) -> Remark:
    """Return the remark with the value that ``new`` means, or with the reason why there is none."""
    remark = evolve(remark, sumber=tuple(dict.fromkeys((value.source, *remark.sumber))))
    if value.bound is None or not value.bound.place:
        return evolve(remark, keterangan=_ELSEWHERE.get(value.source.jenis, ""))
    bound, notes = value.bound, []
    value, new = _drop_lead_words(value, new)
    if value.typed.split() != value.text.split() == value.typed.upper().split():
        value, new = evolve(value, text=value.typed), _restore_case(new, value.typed)
        notes.append(f"Di naskah lain akan tertulis “{new}”; periksa huruf besar-kecilnya.")
    try:
        proposed = format_value(bound.meaning.kind, _parse_edit(value, bound, new))
    except InputError as error:
        return evolve(remark, keterangan=f"Tidak dapat langsung diterima: {error.problems[0].message}.")
    if value.source.rincian:
        notes.append("Kini mengikuti isian lain; bila diterima, isian asalnya tidak ikut berubah.")
    return evolve(remark, usulan=proposed, formulir=value.paper, acuan=value.state, keterangan=" ".join(notes))


def _drop_lead_words(value: PrintedValue, new: str) -> tuple[PrintedValue, str]:
    """An optional value prints its own lead words, as in ", pemegang sertifikat Nomor 12". They are no part of it."""
    if not value.typed or value.bound is None or value.bound.meaning.kind in _NUMERIC:
        return value, new
    before, typed, after = value.text.rpartition(value.typed)
    if not typed or not new.startswith(before) or not new.endswith(after):
        return value, new
    return evolve(value, text=typed), new.removeprefix(before).removesuffix(after)


def _restore_case(new: str, typed: str) -> str:
    """Spell the words that stay as they were typed, and new ones as in a title, unless the text is a code."""
    known = {word.upper(): word for word in (*_CONJUNCTIONS, *_LETTERS.findall(typed))}
    is_code = "/" in typed and " " not in typed

    def spell(word: str) -> str:
        return known.get(word) or (word.capitalize() if _SPOKEN.fullmatch(word) and not is_code else word)

    return _LETTERS.sub(lambda found: spell(found[0]), new)


def _parse_edit(value: PrintedValue, bound: Bound, new: str) -> Any:
    if not new or (not value.typed and "...." in new):
        raise InputError.of("nilai penggantinya tidak ditulis utuh")
    if not _is_reversible(value, bound):
        raise InputError.of("naskah mencetak nilai ini dalam bentuk lain daripada yang diketik")
    # A reviewer often changes the figures and leaves the words, or the other way round.
    old = _split(value.text, bound)
    meant = {_parse(piece, bound) for piece in _split(new, bound) if piece not in old} - {_parse(value.typed, bound)}
    if len(meant) != 1:
        raise InputError.of("angka dan terbilangnya berbeda" if meant else "hanya cara menulisnya yang berubah")
    return meant.pop()


def _is_reversible(value: PrintedValue, bound: Bound) -> bool:
    """The year of a date or a share of an amount does not tell the value."""
    if not value.typed:
        is_default = bound.value is None and bound.meaning.kind in ("teks", "paragraf")
        return is_default or isinstance(bound.shown, Blank | PartlyBlank) or not any(map(str.isalnum, value.text))
    try:
        shown, typed = (str(_parse(text, bound)) for text in (_split(value.text, bound)[0], value.typed))
    except InputError:
        return False
    if bound.meaning.kind in ("nip", "npwp"):
        return [*filter(str.isdigit, shown)] == [*filter(str.isdigit, typed)]
    return shown.split() == typed.split()


def _split(text: str, bound: Bound) -> list[str]:
    if bound.meaning.kind not in _NUMERIC:
        return ["\n".join(text.splitlines())]
    figures, words = split_words(" ".join(text.lower().split()))
    return [figures, words] if words else [figures]


def _parse(text: str, bound: Bound) -> Any:
    if bound.meaning.kind in _NUMERIC:
        with suppress(ParseError):
            text = str(parse_words(text))
    return parse_value(bound.meaning.kind, text, bound.meaning.choices)
