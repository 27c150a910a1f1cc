"""The cover sheet of a review: every statement of the papers with its origin, for sign-off, under a seal.

The sheet carries what it rests on inside itself (a custom XML part, which word processors keep), and beside it as
JSON. So a signed sheet can be held against the rules, templates and facts of any later day.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Final
from xml.sax.saxutils import escape

import attrs

from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.properties import file_properties
from pbj_rules.documents.ooxml.seal import (
    CODE_MARK,
    SEAL_PART,
    Seal,
    digest_of,
    file_digest,
    seal_part,
    short_code,
    swapped,
)
from pbj_rules.documents.ooxml.shown_words import without_comments, words_of
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Pemeriksaan, Result
from pbj_rules.inputs.formats import current_tag
from pbj_rules.review.approval.basis import basis_of, digest_of_data
from pbj_rules.review.approval.reviewed_text import ReviewedText, number_decisions
from pbj_rules.review.approval.reviewing import Review, select_reviewed
from pbj_rules.review.approval.sheet_pages import SheetPages

__all__ = ["SCHEMA", "SHEET", "ReviewSheet", "review_sheet", "seal_of", "stated"]

SHEET: Final = "lembar-tinjauan"
SCHEMA: Final = current_tag("tinjauan")
DATA_NAMESPACE: Final = "urn:pbj-rules:tinjauan"
_DATA: Final = "customXml/item1.xml"
_PROPERTIES: Final = "customXml/itemProps1.xml"
_HEAD: Final = '<?xml version="1.0" encoding="UTF-8" standalone="no"?>\n'
_ITEM: Final = (
    f'{_HEAD}<ds:datastoreItem ds:itemID="{{B1C0A5F2-5042-4A52-8E53-7065726B6172}}" '
    'xmlns:ds="http://schemas.openxmlformats.org/officeDocument/2006/customXml"><ds:schemaRefs>'
    f'<ds:schemaRef ds:uri="{DATA_NAMESPACE}"/></ds:schemaRefs></ds:datastoreItem>'
)
_ITEM_TYPE: Final = "application/vnd.openxmlformats-officedocument.customXmlProperties+xml"
# Where files lay says nothing of what was reviewed.
_UNSEALED: Final = ("segel", "berkas", "profil")


@attrs.frozen
class ReviewSheet:
    """The cover sheet of a review: its ``data``, and the Word file that embeds it."""

    data: Mapping[str, Any]
    content: bytes

    def __repr__(self) -> str:
        return f"ReviewSheet(kasus={self.data['kasus']!r}, segel={short_code(self.data['segel'])!r})"

    @property
    def json(self) -> bytes:
        """The data as UTF-8 JSON."""
        return json.dumps(self.data, ensure_ascii=False, indent=1).encode("utf-8")


def review_sheet(
    case: Case,
    result: Result,
    profile: Profile,
    regulation: Regulation,
    reviews: Sequence[Review],
    *,
    file: str = "",
    profile_file: str = "",
    issued: int = 0,
    is_partial: bool = False,
) -> ReviewSheet:
    """The sheet of a review. ``file``, ``profile_file``: of the case and the office, for whoever verifies it later.

    ``is_partial``: it covers chosen papers, and holds whatever becomes of the others.
    """
    template = compile_template(profile.templates.sheets[SHEET], profile.look._replace(qr=False))
    pages = SheetPages(case, result, profile, regulation, reviews)
    if is_partial:
        pages = _narrow(pages)
    changed = template.render(pages.build_context())
    changed |= file_properties(
        title="Lembar tinjauan konsep naskah", subject=case.kasus, creator=profile.kantor.nama, day=case.tanggal
    )
    data: dict[str, Any] = {
        "skema": SCHEMA,
        "kasus": case.kasus,
        "dasar": basis_of(case, result, profile, regulation, [review.rendered for review in reviews]),
        "naskah": [
            {
                "judul": review.paper.title,
                "berkas": review.paper.name,
                "pernyataan": [attrs.asdict(one) for one in review.statements],
            }
            for review in reviews
        ],
        "sebutan": pages.group_names,
        "halaman": stated(words_of(changed[BODY]).words, CODE_MARK),
    }
    texts = record_texts(reviews, result, regulation)
    if is_partial:
        data["per_naskah"] = {name: attrs.asdict(text) for name, text in texts.items()}
    else:
        data["nomor"] = {place: value for text in texts.values() for place, value in text.nomor.items()}
    if issued:
        data["terbit"] = issued
    data |= {"segel": seal_of(data), "berkas": Path(file).name, "profil": Path(profile_file).name}
    return ReviewSheet(data, _sealed(template.pack(changed), data))


def _narrow(pages: SheetPages) -> SheetPages:
    """Return pages with only the readings, differences and findings that concern their papers."""
    result = pages.result
    texts = record_texts(pages.reviews, result, pages.regulation)
    visits = {visit for text in texts.values() for visit in text.keputusan}
    rows = {decision.baris for visit, decision in number_decisions(result) if visit in visits}
    findings: list[Pemeriksaan] = []
    for review in pages.reviews:
        paper = review.rendered.production
        found = select_reviewed(pages.case, result, pages.profile, review.rendered)
        findings += [finding for finding in found if finding not in findings]
        if paper.index is not None:
            rows.add(result.dokumen[paper.index].baris)
    differences = tuple(difference for difference in result.perbedaan or () if difference.baris in rows)
    narrowed = attrs.evolve(result, pemeriksaan=tuple(findings), perbedaan=differences)
    return attrs.evolve(pages, result=narrowed, rows=rows)


def record_texts(reviews: Sequence[Review], result: Result, regulation: Regulation) -> dict[str, ReviewedText]:
    """Return what an approval of each paper rests on, by ``ID.N``."""
    drafts = (review.rendered for review in reviews)
    return {made.production.key.name: ReviewedText.of_draft(made, result, regulation) for made in drafts}


def stated(words: str, code: str) -> list[str]:
    """What the words of a sheet state, line by line, without its code: all that stands above where it is signed.

    Comments that its readers put there are no part of it.
    """
    lines = without_comments(words).split("\n")
    signed = max((number for number, line in enumerate(lines) if code in line), default=0)
    shown = (" ".join(line.replace(code, "").split()) for line in lines[:signed])
    return [line for line in shown if line]


def seal_of(data: Mapping[str, Any]) -> str:
    """The digest of what a sheet says and of all that it rests on: its seal."""
    return digest_of_data({name: value for name, value in data.items() if name not in _UNSEALED})


def _sealed(content: bytes, data: Mapping[str, Any]) -> bytes:
    """The Word file with the data in a part of its own, its code and its seal."""
    package = Package(unpack(content))
    text = escape(json.dumps(data, ensure_ascii=False))
    package.parts[_DATA] = f'{_HEAD}<tinjauan xmlns="{DATA_NAMESPACE}">{text}</tinjauan>'.encode()
    package.add(_PROPERTIES, _ITEM.encode(), _ITEM_TYPE)
    package.relate(BODY, "customXml", _DATA)
    package.relate(_DATA, "customXmlProps", _PROPERTIES)
    whole = file_digest({name: digest_of(part) for name, part in package.parts.items()})
    code = short_code(data["segel"])
    parts = {name: swapped(name, part, CODE_MARK, code) for name, part in package.parts.items()}
    return pack({**parts, SEAL_PART: seal_part(Seal(SHEET, data["segel"], whole))})
