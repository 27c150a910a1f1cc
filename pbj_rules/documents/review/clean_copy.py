"""The clean copy of a review draft: its paper without comments and watermark."""

from __future__ import annotations

import io
import re
from typing import Final

from pbj_rules.documents.review.marks import unmarked
from pbj_rules.documents.review.parts import COMMENT_STYLES, COMMENTS, WATERMARK, WATERMARK_LINE, WATERMARK_RUN
from pbj_rules.documents.review.reviewing import reseal_parts
from pbj_rules.documents.templates.printing import without_empty_runs
from pbj_rules.ooxml.package import STYLES, TYPES
from pbj_rules.ooxml.packing import BODY, pack, unpack
from pbj_rules.ooxml.seal import SEAL_PART, read_seal

__all__ = ["clean_copy"]

_RELATIONS: Final = "word/_rels/document.xml.rels"
_OUR_COMMENT: Final = re.compile(rb'<w:comment w:id="([0-9]+)" w:author="pbj-rules" .*?</w:comment>', re.DOTALL)
_BLANK: Final = '<w:highlight w:val="yellow"/>'


def clean_copy(draft: bytes) -> bytes:
    """Return the Word file of a review draft without watermark and comments, as `Office.render` makes it.

    Raises ValueError for a file that is no review draft, or that a word processor has saved since.
    """
    parts = unpack(io.BytesIO(draft))
    numbers = set(map(int, _OUR_COMMENT.findall(parts.get(COMMENTS, b""))))
    if not (numbers or WATERMARK in parts) or read_seal(parts.get(SEAL_PART, b"")) is None:
        raise ValueError("bukan draf tinjauan pbj-rules")
    if not {COMMENTS, TYPES, _RELATIONS} <= parts.keys():
        raise ValueError("draf tinjauan ini rusak")
    # An edited draft must not come out with a fresh seal. The first release's drafts still bear their paper's.
    untouched = reseal_parts(parts) == parts
    body = unmarked(parts[BODY].decode(), numbers)
    parts[BODY] = (without_empty_runs(body) if _BLANK in body else body).encode()
    parts[COMMENTS] = _OUR_COMMENT.sub(b"", parts[COMMENTS])
    if b"<w:comment " not in parts[COMMENTS]:
        _remove_part(parts, COMMENTS)
    _remove_part(parts, WATERMARK)
    if STYLES in parts:
        parts[STYLES] = parts[STYLES].replace(COMMENT_STYLES, b"")
    parts = {name: data.replace(WATERMARK_LINE, b"").replace(WATERMARK_RUN, b"") for name, data in parts.items()}
    if numbers & set(map(int, re.findall(r'<w:comment\w+ w:id="([0-9]+)"', body))):
        raise ValueError("draf ini sudah disimpan ulang oleh pengolah kata")
    return pack(reseal_parts(parts) if untouched else parts)


def _remove_part(parts: dict[str, bytes], name: str) -> None:
    """Remove a part and every reference to it as text, because parsing would change the other bytes."""
    parts.pop(name, None)
    parts[TYPES] = re.sub(rf'<Override PartName="/{name}"[^>]*/>'.encode(), b"", parts[TYPES])
    pattern = rf'<Relationship Id="(\w+)"[^>]* Target="{name.removeprefix("word/")}"/>'
    if relation := re.search(pattern.encode(), parts[_RELATIONS]):
        parts[_RELATIONS] = parts[_RELATIONS].replace(relation[0], b"")
        parts[BODY] = re.sub(rb'<w:headerReference [^>]*r:id="%b"[^>]*/>' % relation[1], b"", parts[BODY])
