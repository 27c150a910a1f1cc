"""Templates edited by hand, and their review drafts."""

from __future__ import annotations

import io
from datetime import date
from pathlib import Path
from typing import Any

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.watermarks import DRAFT, add_watermark, copy_header_references
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.review.approval.parts import commented, first_number
from pbj_rules.review.approval.placing import placed
from tests.documents.templates.markup import line

DAY = date(2020, 4, 1)
CONTEXT: dict[str, Any] = {
    "keputusan": {"x": "ya", "y": "tidak", "kosong": None},
    "fakta": {"n": 3, "kata": "A & <B>\n\"C\"\t'D'", "hampa": "", "isi": ["satu", "dua"]},
    "daftar": [{"nama": "P"}, {"nama": "Q"}],
    "nama": "N",
}
TITLE = line("Judul")


def ordinary_and_draft(path: Path, context: dict[str, Any] = CONTEXT) -> tuple[bytes, bytes]:
    """The paper of a template, and its review draft with a comment for each anchor."""
    paper = (template := compile_template(path)).pack(template.render(context))
    parts = unpack(io.BytesIO(paper))
    parts |= add_watermark(parts, DRAFT)
    printouts = template.printouts(first := first_number(parts))
    xml, anchors = placed(template.render(context, printouts)[BODY].decode("utf-8"), printouts[BODY])
    parts[BODY] = copy_header_references(parts[BODY], xml.encode("utf-8"))
    return paper, pack(commented(parts, [[anchor.words] for anchor in anchors], first, DAY))


def template_folder(folder: Path, old: str, new: str) -> Path:
    """A folder with the shipped templates; one piece of text in that of the bapp is replaced."""
    for paper, path in SHIPPED.files.items():
        parts = unpack(path)
        if paper == "bapp":
            text = parts[BODY].decode("utf-8")
            assert old in text
            parts[BODY] = text.replace(old, new, 1).encode("utf-8")
        (folder / path.name).write_bytes(pack(parts))
    return folder
