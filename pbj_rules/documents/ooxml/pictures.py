"""Pictures in a Word file: validating and comparing them, and fitting an office's emblem into its room."""

from __future__ import annotations

import re
import struct
import zlib
from typing import Final

__all__ = ["SIGNATURES", "detect_format", "picture_fault", "room", "same_picture", "with_emblem"]

MAX_PIXELS: Final = 50_000_000
# Where the signature of a PNG picture ends, and the head that follows it.
_SIGNATURE: Final = 8
_HEAD: Final = 33
SIGNATURES: Final = {
    "png": (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR",),
    "jpeg": (b"\xff\xd8\xff",),
    "jpg": (b"\xff\xd8\xff",),
    "gif": (b"GIF87a", b"GIF89a"),
    "bmp": (b"BM",),
    "tif": (b"II*\0", b"MM\0*"),
    "tiff": (b"II*\0", b"MM\0*"),
    "emf": (b"\1\0\0\0",),
    "wmf": (b"\xd7\xcd\xc6\x9a", b"\1\0\t\0", b"\2\0\t\0"),
    "wdp": (b"II\xbc",),  # the original of a picture with effects
    "webp": (b"RIFF",),
    "emz": (b"\x1f\x8b",),
    "wmz": (b"\x1f\x8b",),
}
# A noncharacter, which no text of a user's holds.
_ROOM: Final = "\ufdd8"
_ANY_ROOM: Final = re.compile(f"{_ROOM}(lebar|tinggi) ([0-9]+)x([0-9]+)")


def detect_format(data: bytes) -> str:
    """Return the file extension that fits a picture's content, or nothing."""
    return next((kind for kind, starts in SIGNATURES.items() if data.startswith(starts)), "")


def picture_fault(kind: str, data: bytes) -> str:
    """Why a picture must not be in a template, or nothing. ``kind``: the ending of its name."""
    if not data.startswith(SIGNATURES[kind]):
        return f"bukan gambar .{kind}; sisipkan lagi gambarnya sebagai PNG"
    if kind == "png" and len(data) < 24:
        return "gambar .png yang terpotong; sisipkan lagi gambarnya"
    if kind == "png":
        width, height = struct.unpack(">2L", data[16:24])
        if not 0 < width * height <= MAX_PIXELS:
            return f"gambar {width} x {height} titik terlalu besar; perkecil gambarnya"
    return ""


def same_picture(one: bytes, other: bytes) -> bool:
    """Whether two PNG files hold the same dots: two builds of zlib pack them as different bytes."""
    return one == other or _unpacked(one) == _unpacked(other) != b""


def _unpacked(png: bytes) -> bytes:
    """The head of a picture and its dots; empty for what is no picture."""
    at, packed = _SIGNATURE, b""
    try:
        while at < len(png):
            length, kind = struct.unpack_from(">L4s", png, at)
            packed += png[at + 8 : at + 8 + length] if kind == b"IDAT" else b""
            at += 12 + length
        return png[_SIGNATURE:_HEAD] + zlib.decompressobj().decompress(packed, MAX_PIXELS)
    except (struct.error, zlib.error):
        return b""


def room(width: str, height: str) -> tuple[str, str]:
    """What stands for the emblem's width and height where a template gives it this room."""
    return f"{_ROOM}lebar {width}x{height}", f"{_ROOM}tinggi {width}x{height}"


def with_emblem(xml: str, logo: bytes) -> str:
    """The page with the emblem in its own proportions, as large as the room for it allows."""
    if _ROOM not in xml:
        return xml
    width, height = struct.unpack(">2L", logo[16:24])

    def fitted(found: re.Match[str]) -> str:
        across, up = int(found[2]), int(found[3])
        proportion = width / height
        return str(round(min(across, up * proportion) if found[1] == "lebar" else min(up, across / proportion)))

    end = xml.find(">", xml.rfind(_ROOM)) + 1  # spares the pattern the whole paper below the letterhead
    return _ANY_ROOM.sub(fitted, xml[:end]) + xml[end:]
