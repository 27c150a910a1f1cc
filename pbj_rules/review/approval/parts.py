"""What a review draft adds to the parts of a paper: comments and a watermark."""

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
WATERMARK: Final = "word/header-draf.xml"
_AUTHOR: Final = 'w:author="pbj-rules" w:date="{}T00:00:00Z" w:initials="PBJ"'
_VML: Final = 'xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office"'
_NAMESPACES: Final = f'xmlns:w="{W}" xmlns:r="{R}" {_VML}'
COMMENT_STYLES: Final = (
    b'<w:style w:type="character" w:customStyle="1" w:styleId="PbjAcuanKomentar"><w:name w:val="PBJ Acuan Komentar"/>'
    b'<w:rPr><w:sz w:val="16"/><w:szCs w:val="16"/></w:rPr></w:style>'
    b'<w:style w:type="paragraph" w:customStyle="1" w:styleId="PbjTeksKomentar"><w:name w:val="PBJ Teks Komentar"/>'
    b'<w:pPr><w:spacing w:after="40"/></w:pPr><w:rPr><w:sz w:val="18"/><w:szCs w:val="18"/></w:rPr></w:style>'
)
_KINDS_OF_PAGE: Final = ("default", "first", "even")
_SECTION: Final = re.compile(r"<w:sectPr((?: [^>]*?)?)(?:/>|>(.*?</w:sectPr>))", re.DOTALL)
_ANY_NUMBER: Final = re.compile(rb'<w:comment [^>]*?w:id="([0-9]+)"')
# Word's own watermarks are this shape; LibreOffice draws it too.
_RUN: Final = (
    '<w:r><w:rPr><w:noProof/></w:rPr><w:pict><v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136" '
    'adj="10800" path="m@7,l@8,m@5,21600l@6,21600e"><v:formulas><v:f eqn="sum #0 0 10800"/><v:f eqn="prod #0 2 1"/>'
    '<v:f eqn="sum 21600 0 @1"/><v:f eqn="sum 0 0 @2"/><v:f eqn="sum 21600 0 @3"/><v:f eqn="if @0 @3 0"/>'
    '<v:f eqn="if @0 21600 @1"/><v:f eqn="if @0 0 @2"/><v:f eqn="if @0 @4 21600"/><v:f eqn="mid @5 @6"/>'
    '<v:f eqn="mid @8 @5"/><v:f eqn="mid @7 @8"/><v:f eqn="mid @6 @7"/><v:f eqn="sum @6 0 @5"/></v:formulas>'
    '<v:path textpathok="t" o:connecttype="custom" o:connectlocs="@9,0;@10,10800;@11,21600;@12,10800" '
    'o:connectangles="270,180,90,0"/><v:textpath on="t" fitshape="t"/></v:shapetype>'
    '<v:shape id="PowerPlusWaterMarkObject1" o:spid="_x0000_s2049" type="#_x0000_t136" alt="DRAF" '
    'style="position:absolute;margin-left:0;margin-top:0;width:400pt;height:160pt;rotation:315;z-index:-251658752;'
    "mso-position-horizontal:center;mso-position-horizontal-relative:margin;mso-position-vertical:center;"
    'mso-position-vertical-relative:margin" fillcolor="#d0d0d0" stroked="f"><v:fill opacity=".5"/>'
    '<v:textpath style="font-family:&quot;Arial&quot;;font-size:1pt" string="DRAF"/></v:shape></w:pict></w:r>'
)
# A line of a header that holds nothing but the watermark and takes no room.
_LINE: Final = (
    '<w:p><w:pPr><w:spacing w:after="0" w:line="20" w:lineRule="exact"/><w:rPr><w:sz w:val="2"/></w:rPr></w:pPr>'
    f"{_RUN}</w:p>"
)
_HEADER: Final = f"{XML_HEAD}<w:hdr {_NAMESPACES}>{_LINE}</w:hdr>".encode()
# The same for a header that the paper has already; its names are declared where it stands.
WATERMARK_RUN: Final = _RUN.replace("<w:pict>", f"<w:pict {_VML}>").encode()
WATERMARK_LINE: Final = _LINE.replace("<w:pict>", f"<w:pict {_VML}>").encode()
_END_OF_HEADER: Final = re.compile(rb"</w:p>(?=\s*</w:hdr>)|(?=</w:hdr>)")


def commented(parts: Mapping[str, bytes], comments: Sequence[Sequence[str]], first: int, day: date) -> dict[str, bytes]:
    """The parts with a watermark on every page and these comments, a paragraph a line; ids count from ``first``."""
    package = Package(dict(parts))
    made = package.parts
    for kind, name in package.related(BODY).values():
        if kind == "header" and name in made:
            made[name] = _END_OF_HEADER.sub(_with_watermark, made[name], count=1)
    if COMMENTS not in made:
        empty = f"{XML_HEAD}<w:comments {_NAMESPACES}></w:comments>"
        package.add(COMMENTS, empty.encode(), WORD_TYPE.format("comments"))
        package.relate(BODY, "comments", COMMENTS)
    made[COMMENTS] = _inserted(made[COMMENTS], b"w:comments", _comments(comments, first, day))
    _give_header(package)
    if STYLES in made:
        made[STYLES] = _inserted(made[STYLES], b"w:styles", COMMENT_STYLES)
    return made


def first_number(parts: Mapping[str, bytes]) -> int:
    """The first number that no comment of the paper has: a template may carry some of its editors."""
    taken = map(int, _ANY_NUMBER.findall(parts.get(COMMENTS, b"")))
    return max(taken, default=-1) + 1


def _with_watermark(end: re.Match[bytes]) -> bytes:
    """The end of a header with the watermark in its last paragraph, or after what else it ends with."""
    return WATERMARK_RUN + end[0] if end[0] else WATERMARK_LINE


def _give_header(package: Package) -> None:
    """Makes the watermark the header of the first section, for each kind of page that has none.

    Later sections have the headers of the one before where they have none of their own.
    """
    body = package.parts[BODY].decode("utf-8")
    section = _SECTION.search(body)
    if section is None:
        body = body.replace("</w:body>", "<w:sectPr/></w:body>")
        section = _SECTION.search(body)
    assert section is not None
    held = section[2] or "</w:sectPr>"
    lacking = [kind for kind in _KINDS_OF_PAGE if not re.search(f'<w:headerReference [^>]*w:type="{kind}"', held)]
    if lacking:
        package.add(WATERMARK, _HEADER, WORD_TYPE.format("header"))
        reference = f'<w:headerReference xmlns:r="{R}" r:id="{package.relate(BODY, "header", WATERMARK)}"'
        headers = "".join(f'{reference} w:type="{kind}"/>' for kind in lacking)
        changed = f"{body[: section.start()]}<w:sectPr{section[1]}>{headers}{held}{body[section.end() :]}"
        package.parts[BODY] = changed.encode("utf-8")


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
