"""The folder `lisensi`: the licence texts of all that the program holds, and their index."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from windows.tools import HERE, BuildError

# NAME.txt: what a component's own archive leaves out.
SUPPLEMENTS: Final = HERE / "licences"
# The standard texts, from the SPDX License List, for what is compiled into a wheel.
STANDARD: Final = SUPPLEMENTS / "spdx"
INDEX: Final = "DAFTAR.txt"
PREFACE: Final = """\
Lisensi perangkat lunak di dalam PBJ

Pemilik pbj-rules belum memilih lisensi untuk pbj-rules sendiri, sehingga belum ada lisensi yang diberikan atasnya.
Komponen di bawah ini tunduk pada lisensinya masing-masing. Teksnya ada di subfolder yang senama dengan komponennya.

PBJ memakai docxtpl, yang berlisensi LGPL 2.1. Kode sumbernya ada, tanpa perubahan, di Lib\\site-packages\\docxtpl.
Anda boleh mengubah atau mengganti berkas .py di sana; PBJ memakainya sejak dimulai lagi.
lxml memuat libiconv, yang juga berlisensi LGPL 2.1; lihat lxml\\lxml.txt.

"""


@dataclass(frozen=True)
class Component:
    """Somebody else's work in the program. `texts` are the licence files that came with it."""

    name: str
    version: str
    licence: str
    texts: tuple[Path, ...] = ()


def list_page_components(static: Path) -> list[Component]:
    """Return the page's foreign files: fonts, pictures, minified code, and whatever has a NAME.LICENSE beside it."""
    files = (file for file in static.iterdir() if "".join(file.suffixes) not in (".css", ".js"))
    names = sorted({file.name.partition(".")[0] for file in files})
    return [Component(name, "", "", tuple(static.glob(f"{name}.LICENSE"))) for name in names]


def list_embedded_texts(bill: Path) -> list[Path]:
    """Write a list of the parts in a wheel's CycloneDX bill, beside it. Return that list and their licences' texts.

    Raises BuildError if a part's licence has no standard text here.
    """
    lines, texts = [], set()
    for part in json.loads(bill.read_bytes()).get("components", ()):
        named = (one.get("expression") or one["license"].get("id", "") for one in part.get("licenses", ()))
        licence = " AND ".join(named)
        lines.append(f"{part['name']} {part.get('version', '')}: {licence}; {part.get('author', '-')}\n")
        for choices in licence.split(" AND "):  # of alternatives, one is enough
            offered = (STANDARD / f"{name}.txt" for name in re.findall(r"[\w.-]+", choices))
            if not (text := next(filter(Path.is_file, offered), None)):
                raise BuildError(f"{bill.name}: {part['name']} needs a text of `{choices}` in windows/licences/spdx/.")
            texts.add(text)
    listing = bill.with_suffix(".txt")
    listing.write_text("".join(lines), encoding="utf-8", newline="\r\n")
    return [listing, *sorted(texts)]


def write_licences(components: Iterable[Component], folder: Path) -> None:
    """Copy each component's texts into a subfolder, and write the index. Raises BuildError if one has no text."""
    lines, lacking = [], []
    for one in sorted(components, key=lambda one: one.name):
        texts = [text for text in (*one.texts, *SUPPLEMENTS.glob(f"{one.name}.txt")) if text.read_bytes().strip()]
        if not texts:
            lacking.append(f"{one.name} comes without a licence text. Save it as windows/licences/{one.name}.txt.")
        (folder / one.name).mkdir(parents=True)
        for text in texts:
            # With this ending a double click opens it.
            name = text.name if text.suffix.lower() in (".txt", ".rtf", ".docx") else f"{text.name}.txt"
            with (folder / one.name / name).open("ab") as copy:  # two of a wheel's texts may have one name
                copy.write(text.read_bytes())
        lines.append(f"{one.name:<22}{one.version:<18}{one.licence or 'lihat teksnya'}\n")
    if lacking:
        raise BuildError("\n".join(lacking))
    (folder / INDEX).write_text(PREFACE + "".join(lines), encoding="utf-8", newline="\r\n")
