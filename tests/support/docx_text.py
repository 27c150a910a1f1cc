"""Prints a Word file as text for `git diff`, one paragraph a line. Needs only the standard library."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree
from zipfile import BadZipFile, ZipFile
from zlib import crc32

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
_SIGNS = {f"{W}tab": "\t", f"{W}br": "\n", f"{W}noBreakHyphen": "-"}


def read_lines(file: Path) -> Iterator[str]:
    """Yield each part's paragraphs under its checksum, so that a change of layout alone shows too."""
    try:
        with ZipFile(file) as archive:
            for name in sorted(archive.namelist()):
                content = archive.read(name)
                yield f"[{name} {crc32(content):08x}]"
                if name.endswith(".xml"):
                    for paragraph in ElementTree.fromstring(content).iter(f"{W}p"):
                        yield "".join(_SIGNS.get(one.tag, one.text or "") for one in paragraph.iterfind(f".//{W}r/*"))
    except (BadZipFile, ElementTree.ParseError):  # a failure would stop Git's whole diff
        yield f"[unreadable {crc32(file.read_bytes()):08x}]"


if __name__ == "__main__":
    sys.stdout.buffer.writelines(f"{line}\n".encode() for line in read_lines(Path(sys.argv[1])))
