"""The shortcut's icon, a ticked paper, drawn here so that the repository holds no binary for it."""

from __future__ import annotations

import struct
from typing import Final

_PICTURE: Final = """
..#########.....
..#-------##....
..#-------#-#...
..#-=====-####..
..#----------#..
..#-========-#..
..#----------#..
..#-========-#..
..#----------#..
..#-------oo-#..
..#--oo--oo--#..
..#---oooo---#..
..#----oo----#..
..#----------#..
..############..
................
"""
_COLOURS: Final = {".": "00000000", "#": "5f3a1eff", "-": "ffffffff", "=": "b09a88ff", "o": "4a8a1fff"}  # BGRA
_SIZES: Final = (16, 32, 48, 64, 128)


def draw_icon() -> bytes:
    """Return an .ico file with the picture in each size."""
    rows = _PICTURE.split()[::-1]  # a bitmap starts at the bottom
    directory, bitmaps = struct.pack("<3H", 0, 1, len(_SIZES)), b""
    for size in _SIZES:
        scale = size // len(rows)
        pixels = bytes.fromhex("".join("".join(_COLOURS[dot] * scale for dot in row) * scale for row in rows))
        mask = bytes((size + 31) // 32 * 4 * size)
        bitmap = struct.pack("<3I2H24x", 40, size, size * 2, 1, 32) + pixels + mask
        directory += struct.pack("<2B2x2H2I", size, size, 1, 32, len(bitmap), 6 + 16 * len(_SIZES) + len(bitmaps))
        bitmaps += bitmap
    return directory + bitmaps
