"""The size of an office's emblem on a page, known only when the paper is rendered."""

from __future__ import annotations

import re
import struct
from typing import Final

__all__ = ["room", "with_emblem"]

# A noncharacter, which no text of a user's holds.
_ROOM: Final = "\ufdd8"
_ANY_ROOM: Final = re.compile(f"{_ROOM}(lebar|tinggi) ([0-9]+)x([0-9]+)")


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

    return _ANY_ROOM.sub(fitted, xml)
