"""A scanner of QR codes."""

from __future__ import annotations

import struct
import zlib

import zxingcpp


def scanned(picture: bytes) -> list[str]:
    """What a scanner reads in a picture of one bit a dot, each drawn at its size with white around."""
    width, height = struct.unpack(">2L", picture[16:24])
    start = picture.index(b"IDAT") + 4
    packed = zlib.decompressobj().decompress(picture[start:])
    step = 1 + (width + 7) // 8
    white, margin = bytes([255]), 32
    lines: list[bytes] = []
    for at in range(0, step * height, step):
        dots = "".join(f"{byte:08b}" for byte in packed[at + 1 : at + step])[:width]
        # A line that is as the one above says so, by a filter of PNG and nothing but zeros.
        same = packed[at] == 2 and "1" not in dots
        lines.append(lines[-1] if same else white * margin + bytes(255 * int(dot) for dot in dots) + white * margin)
    blank = white * (width + 2 * margin) * margin
    pixels = blank + b"".join(lines) + blank
    shape = (height + 2 * margin, width + 2 * margin)
    return [found.text for found in zxingcpp.read_barcodes(memoryview(pixels).cast("B", shape))]
