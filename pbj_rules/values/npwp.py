"""Tax numbers (NPWP) as offices and exports spell them: whole, damaged by a spreadsheet, or masked."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final
from unicodedata import normalize

__all__ = ["HIDDEN", "canonical_npwp", "has_assumed_zeros", "parse_mask", "parse_npwp", "restore_npwp"]

HIDDEN: Final = "*"

_LENGTH: Final = 16
_NITKU: Final = 22  # an NPWP and six digits for the place of business
_LOST_ZEROS: Final = 3  # a number that is shorter still is a typing error
_NUMBER: Final = re.compile(r"([0-9]+)(?:[.,]00?)?")
_THOUSANDS: Final = re.compile(r"[1-9][0-9]{0,2}([., '])[0-9]{3}(?:\1[0-9]{3})+")
_EXPONENT: Final = re.compile(r"([1-9])[.,]([0-9]+)e\+?([0-9]{2})")
_LABEL: Final = re.compile(r"^(?:npwp|nitku|nik)\b[ :.]*")
_MASKS: Final = re.compile(r"[x#?•●\u00d7]")
_SIGNS: Final = re.compile(r"[^\w*]|_")


def parse_npwp(written: str) -> str | None:
    """The 16 digits of a whole NPWP; None for a masked, missing or misspelt one.

    The old form of 15 digits gets a leading 0 (PMK 112/PMK.03/2022 Pasal 2).

    >>> {parse_npwp(text) for text in ("02.222.333.4-735.000", "22223334735000.0", "0022223334735000000000")}
    {'0022223334735000'}
    """
    mask = parse_mask(written)
    return None if mask is None or HIDDEN in mask else mask


def parse_mask(written: str) -> str | None:
    """The 16 positions of an NPWP, with `*` for each hidden digit; None where the text is no NPWP.

    >>> parse_mask("**.***.222.*-*35.***")
    '0*****222**35***'
    """
    positions = _positions(written)
    if len(positions) not in (_LENGTH - 1, _LENGTH, _NITKU) or positions.strip("0123456789*"):
        return None
    return positions[:_LENGTH].zfill(_LENGTH)


def restore_npwp(written: str) -> str:
    """An NPWP as it is stored and printed: 15 or 16 digits where it had to be repaired, else the text unchanged.

    >>> restore_npwp("22223334735000.0"), restore_npwp("02.222.333.4-735.000"), restore_npwp("N/A")
    ('022223334735000', '02.222.333.4-735.000', 'N/A')
    """
    if parse_npwp(written) is None:
        return written
    digits = _positions(written)[:_LENGTH]
    return written if re.sub(r"[-. ]", "", written) == digits else digits


def has_assumed_zeros(written: str) -> bool:
    """Return whether an NPWP is whole only with zeros put before it. It may lack another digit instead.

    >>> has_assumed_zeros("22223334735000"), has_assumed_zeros("022223334735000"), has_assumed_zeros("0222")
    (True, False, False)
    """
    if parse_npwp(written) is None or not _positions(written).startswith("0"):
        return False
    digits = re.sub("[^0-9]", "", normalize("NFKC", written))
    return not digits.startswith("0")


def canonical_npwp(written: str) -> str:
    """A key that is equal for all spellings of one NPWP; of any other text, its letters and digits."""
    return parse_npwp(written) or "".join(filter(str.isalnum, written))


@lru_cache(maxsize=256)  # one blacklist decision reads its firm's number twice, which took 3% of it
def _positions(written: str) -> str:
    """The digits and masks of a text, with what a spreadsheet did to the number undone."""
    text = _LABEL.sub("", normalize("NFKC", written).lower().strip().strip("='\"`\u2018\u2019 "))
    if (power := _EXPONENT.fullmatch(text)) and len(power[2]) == int(power[3]):  # with fewer digits it was rounded
        text = power[1] + power[2]
    elif _THOUSANDS.fullmatch(text):
        text = _SIGNS.sub("", text)
    if number := _NUMBER.fullmatch(text):
        digits = number[1]
        for length in (_LENGTH - 1, _NITKU):
            # A spreadsheet drops every leading zero, so a short number that still has one is misspelt.
            if 0 < length - len(digits) <= _LOST_ZEROS and digits[0] != "0":
                return digits.zfill(length)
        return digits
    return _SIGNS.sub("", _MASKS.sub(HIDDEN, text))
