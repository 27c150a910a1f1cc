"""Makes the footnotes and endnotes follow their references: one for each round of a loop, none for a hidden one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from copy import deepcopy
from itertools import count
from typing import Final

from pbj_rules.documents.ooxml.markup import parse_rendered, w
from pbj_rules.documents.ooxml.package import write_rendered
from pbj_rules.documents.ooxml.packing import BODY, MAX_TEMPLATE_BYTES
from pbj_rules.documents.ooxml.sections import read_number
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError

__all__ = ["match_notes"]

_REFERENCE: Final = r'<w:{}Reference [^>]*?w:id="([^"]*)"'


def match_notes(parts: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the parts of a rendered paper that change."""
    made: dict[str, bytes] = {}
    for kind in ("footnote", "endnote"):
        name, cited = f"word/{kind}s.xml", re.findall(_REFERENCE.format(kind).encode(), parts[BODY])
        if name not in parts:
            continue
        root = parse_rendered(parts[name])
        notes = {note.get(w("id")): note for note in root.iter(w(kind))}
        if cited == [number.encode() for number, note in notes.items() if note.get(w("type"), "normal") == "normal"]:
            continue
        body = parse_rendered(made.get(BODY, parts[BODY]))
        if len(cited) * max((len(write_rendered(one)) for one in notes.values()), default=0) > MAX_TEMPLATE_BYTES:
            raise TemplateFaultError("catatan kaki dalam perulangan terlalu banyak; pindahkan ke luar `for`", "")
        # LibreOffice pairs references and notes by their order, whatever their ids.
        root[:] = [note for note in notes.values() if note.get(w("type"), "normal") != "normal"]
        numbers = count(max((read_number(note, "id") for note in root), default=0) + 1)
        for reference in body.iter(w(f"{kind}Reference")):
            note = notes.get(reference.get(w("id")))
            reference.set(w("id"), str(next(numbers)))
            if note is not None:
                root.append(copy := deepcopy(note))
                copy.set(w("id"), reference.get(w("id")))
        made |= {BODY: write_rendered(body), name: write_rendered(root)}
    return made
