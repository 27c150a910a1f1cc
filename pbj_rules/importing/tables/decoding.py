"""The encoding of a table that is text."""

from __future__ import annotations

from math import inf
from typing import BinaryIO, Final

from charset_normalizer import CharsetMatch, from_bytes

from pbj_rules.values.text import drop_sizes

__all__ = ["describe_encoding", "find_encoding"]

# Left to choose among all encodings, the library reads the "½" of a Windows file as "Į".
_NARROW: Final = ["utf_8", "cp1252"]
_WIDE: Final = ["utf_16", "utf_32", "utf_16_le", "utf_16_be"]  # a table in these has zero bytes
_BLOCK: Final = 1 << 24  # bytes; a batch's file may not fit in memory


def find_encoding(file: BinaryIO) -> str | None:
    """Return the encoding of a file, or None if it is no text in any that tables are saved in."""
    while block := _read_block(file):
        has_zeros = b"\0" in block
        if has_zeros or not block.isascii():  # plain ASCII tells nothing
            encodings = _NARROW + _WIDE if has_zeros else _NARROW
            if not has_zeros and drop_sizes(block.decode("latin-1")).isascii():
                encodings = ["cp1252"]  # the library stops at valid UTF-8, in which `Ø½` is an Arabic letter
            matches = from_bytes(block, cp_isolation=encodings, threshold=inf, preemptive_behaviour=False)
            return min(matches, key=_count_odd_letters).encoding if matches else None
    return "utf_8"


def _count_odd_letters(match: CharsetMatch) -> int:
    """Return how many letters are not plain ASCII. The library ranks as for prose, and misreads short tables."""
    text = str(match)
    return len(text) - len(text.encode("ascii", "ignore")) + text.count("\0")


def _read_block(file: BinaryIO) -> bytes:
    """Return the next block, which does not end within a letter."""
    block = file.read(_BLOCK)
    while block[-1:] >= b"\x80" and len(block) < 2 * _BLOCK and (more := file.read(4)):
        block += more
    return block


def describe_encoding(encoding: str) -> str:
    """Return what a report says of an encoding that is a guess: nothing for Unicode."""
    if encoding.startswith("utf"):
        return ""
    return (
        "Berkas ini bukan Unicode, dan dibaca sebagai Windows-1252. Periksa huruf seperti ², ½ dan é; "
        "bila keliru, simpan ulang sebagai “CSV UTF-8” atau .xlsx."
    )
