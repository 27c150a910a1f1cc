"""Where the text ends on each page of a PDF."""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterator

_FOOTER = 110  # points from the edge of the page


def ends(pdf: bytes) -> Iterator[float]:
    """How far down each page its last line stands, from 0 to 1, as LibreOffice writes them."""
    for height, number in re.findall(rb"/MediaBox\[0 0 [\d.]+ ([\d.]+)\]/Contents (\d+) 0 R", pdf):
        found = re.search(rb"\n%s 0 obj\n<<[^>]*>>\nstream\r?\n" % number, pdf)
        assert found is not None
        drawn = zlib.decompressobj().decompress(pdf[found.end() :])
        lines = [float(line) for line in re.findall(rb"BT\n[\d.]+ ([\d.]+) Td", drawn)]
        yield 1 - min(line for line in lines if line > _FOOTER) / float(height)
