"""What a review draft adds to the parts of a paper: its comments."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Final
from xml.sax.saxutils import escape

from pbj_rules.documents.ooxml.markup import R, W
from pbj_rules.documents.ooxml.package import STYLES, WORD_TYPE, Package
from pbj_rules.documents.ooxml.packing import BODY, XML_HEAD
from pbj_rules.documents.templates.jinja.printing import printable

__all__ = ["commented", "first_number"]

COMMENTS: Final = "word/comments.xml"
_AUTHOR: Final = 'w:author="pbj-rules" w:date="{}T00:00:00Z" w:initials="PBJ"'
_NAMESPACES: Final = f'xmlns:w="{W}" xmlns:r="{R}"'
COMMENT_STYLES: Final = (
    b'<w:style w:type="character" w:customStyle="1" w:styleId="PbjAcuanKomentar"><w:name w:val="PBJ Acuan Komentar"/>'
    b'<w:rPr><w:sz w:val="16"/><w:szCs w:val="16"/></w:rPr></w:style>'
    b'<w:style w:type="paragraph" w:customStyle="1" w:styleId="PbjTeksKomentar"><w:name w:val="PBJ Teks Komentar"/>'
    b'<w:pPr><w:spacing w:after="40"/></w:pPr><w:rPr><w:sz w:val="18"/><w:szCs w:val="18"/></w:rPr></w:style>'
)
_ANY_NUMBER: Final = re.compile(rb'<w:comment [^>]*?w:id="([0-9]+)"')


def commented(parts: Mapping[str, bytes], comments: Sequence[Sequence[str]], first: int, day: date) -> dict[str, bytes]:
    """The parts with these comments, a paragraph a line; ids count from ``first``."""
    package = Package(dict(parts))
    made = package.parts
    if COMMENTS not in made:
        empty = f"{XML_HEAD}<w:comments {_NAMESPACES}></w:comments>"
        package.add(COMMENTS, empty.encode(), WORD_TYPE.format("comments"))
        package.relate(BODY, "comments", COMMENTS)
    made[COMMENTS] = _inserted(made[COMMENTS], b"w:comments", _comments(comments, first, day))
    if STYLES in made:
        made[STYLES] = _inserted(made[STYLES], b"w:styles", COMMENT_STYLES)
    return made


def first_number(parts: Mapping[str, bytes]) -> int:
    """The first number that no comment of the paper has: a template may carry some of its editors."""
    taken = map(int, _ANY_NUMBER.findall(parts.get(COMMENTS, b"")))
    return max(taken, default=-1) + 1


def _inserted(part: bytes, root: bytes, added: bytes) -> bytes:
    """The part with something more at its end, which is opened where it is closed in itself."""
    head, found, tail = part.rpartition(b"</" + root + b">")
    if found:
        return head + added + found + tail
    head, found, tail = part.rpartition(b"/>")
    return head + b">" + added + b"</" + root + b">" + tail


def _comments(comments: Sequence[Sequence[str]], first: int, day: date) -> bytes:
    made = []
    for number, lines in enumerate(comments, first):
        made.append(f'<w:comment w:id="{number}" {_AUTHOR.format(day.isoformat())}>')
        for at, line in enumerate(lines):
            mark = '<w:r><w:rPr><w:rStyle w:val="PbjAcuanKomentar"/></w:rPr><w:annotationRef/></w:r>' if at == 0 else ""
            look = "<w:rPr><w:b/></w:rPr>" if at == 0 else ""
            made.append(
                f'<w:p><w:pPr><w:pStyle w:val="PbjTeksKomentar"/></w:pPr>{mark}'
                f'<w:r>{look}<w:t xml:space="preserve">{escape(printable(line))}</w:t></w:r></w:p>'
            )
        made.append("</w:comment>")
    return "".join(made).encode("utf-8")
