"""The encoding of a table that is text."""

from __future__ import annotations

from typing import BinaryIO, Final

from charset_normalizer import from_bytes

__all__ = ["describe_encoding", "find_encoding"]

# Left to choose among all encodings, the library reads the "½" of a Windows file as "Į".
_ENCODINGS: Final = ["utf_8", "utf_16", "utf_32", "utf_16_le", "utf_16_be", "cp1252"]
_BLOCK: Final = 1 << 24  # bytes; a batch's file may not fit in memory


def find_encoding(file: BinaryIO) -> str | None:
    """Return the encoding of a file, or None if it is no text in any that tables are saved in."""
    while block := _read_block(file):
        if not block.isascii() or b"\0" in block:  # plain ASCII tells nothing
            match = from_bytes(block, cp_isolation=_ENCODINGS, threshold=1.0, preemptive_behaviour=False).best()
            return None if match is None else match.encoding
    return "utf_8"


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
