"""The word across each page of a draft or a sample. It is none of the words that reviews and seals compare."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Final

from pbj_rules.documents.ooxml.markup import Element, R, W, parse, w
from pbj_rules.documents.ooxml.package import WORD_TYPE, Package
from pbj_rules.documents.ooxml.packing import BODY, XML_HEAD

__all__ = [
    "DRAFT",
    "SAMPLE",
    "add_watermark",
    "copy_header_references",
    "find_watermark",
    "read_watermark",
    "remove_watermarks",
]

DRAFT: Final = "KONSEP"
SAMPLE: Final = "NASKAH CONTOH"
# Review drafts up to 0.11.0 said DRAF. Saving may repeat a word, or turn its shape into a text box.
_WORD: Final = re.compile(f"({DRAFT}|{SAMPLE}|DRAF)\\1*")
_SIZES: Final = {DRAFT: "width:440pt;height:110pt", SAMPLE: "width:540pt;height:64pt"}
_OWN_HEADER: Final = "word/header-tanda.xml"
_VML: Final = 'xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office"'
_KINDS_OF_PAGE: Final = ("default", "first", "even")
_SECTION: Final = re.compile(r"<w:sectPr((?: [^>]*?)?)(?:/>|>(.*?</w:sectPr>))", re.DOTALL)
_END_OF_HEADER: Final = re.compile(rb"</w:p>(?=\s*</w:hdr>)|(?=</w:hdr>)")
_SHAPES: Final = (w("pict"), w("drawing"), "{*}AlternateContent")
# Word's own watermarks are this shape; LibreOffice draws it too.
_RUN: Final = (
    f"<w:r><w:rPr><w:noProof/></w:rPr><w:pict {_VML}>"
    '<v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136" '
    'adj="10800" path="m@7,l@8,m@5,21600l@6,21600e"><v:formulas><v:f eqn="sum #0 0 10800"/><v:f eqn="prod #0 2 1"/>'
    '<v:f eqn="sum 21600 0 @1"/><v:f eqn="sum 0 0 @2"/><v:f eqn="sum 21600 0 @3"/><v:f eqn="if @0 @3 0"/>'
    '<v:f eqn="if @0 21600 @1"/><v:f eqn="if @0 0 @2"/><v:f eqn="if @0 @4 21600"/><v:f eqn="mid @5 @6"/>'
    '<v:f eqn="mid @8 @5"/><v:f eqn="mid @7 @8"/><v:f eqn="mid @6 @7"/><v:f eqn="sum @6 0 @5"/></v:formulas>'
    '<v:path textpathok="t" o:connecttype="custom" o:connectlocs="@9,0;@10,10800;@11,21600;@12,10800" '
    'o:connectangles="270,180,90,0"/><v:textpath on="t" fitshape="t"/></v:shapetype>'
    '<v:shape id="PowerPlusWaterMarkObject1" o:spid="_x0000_s2049" type="#_x0000_t136" alt="{word}" '
    'style="position:absolute;margin-left:0;margin-top:0;{size};rotation:315;z-index:-251658752;'
    "mso-position-horizontal:center;mso-position-horizontal-relative:margin;mso-position-vertical:center;"
    'mso-position-vertical-relative:margin" fillcolor="#c0c0c0" stroked="f"><v:fill opacity=".5"/>'
    '<v:textpath style="font-family:&quot;Arial&quot;;font-size:1pt" string="{word}"/></v:shape></w:pict></w:r>'
)
# A line of a header that holds nothing but the watermark and takes no room.
_LINE: Final = (
    '<w:p><w:pPr><w:spacing w:after="0" w:line="20" w:lineRule="exact"/><w:rPr><w:sz w:val="2"/></w:rPr></w:pPr>'
    "{run}</w:p>"
)
_OWN_LINE: Final = f"{w('pPr')}/{w('spacing')}[@{w('line')}='20']"


def add_watermark(parts: Mapping[str, bytes], word: str) -> dict[str, bytes]:
    """Return the parts of a Word file that change or are added when every page bears `DRAFT` or `SAMPLE`."""
    package = Package(dict(parts))
    run = _RUN.format(word=word, size=_SIZES[word])
    line = _LINE.format(run=run)

    def mark_end(end: re.Match[bytes]) -> bytes:
        return run.encode() + end[0] if end[0] else line.encode()

    for name in _list_headers(package):
        package.parts[name] = _END_OF_HEADER.sub(mark_end, package.parts[name], count=1)
    _give_header(package, f'{XML_HEAD}<w:hdr xmlns:w="{W}">{line}</w:hdr>'.encode())
    return {name: data for name, data in package.parts.items() if data is not parts.get(name)}


def copy_header_references(marked: bytes, body: bytes) -> bytes:
    """Return a body that was printed anew, with the headers that `add_watermark` gave to its ``marked`` twin."""
    section = _SECTION.search(marked.decode("utf-8"))
    assert section is not None
    return _SECTION.sub(lambda _: section[0], _add_section(body.decode("utf-8")), count=1).encode("utf-8")


def find_watermark(parts: Mapping[str, bytes]) -> str:
    """Return `DRAFT` or `SAMPLE` if a header of a Word file bears it; else an empty text."""
    for name in _list_headers(Package(dict(parts))):
        for shape in _list_watermarks(parse(parts[name])):
            return SAMPLE if read_watermark(shape) == SAMPLE else DRAFT
    return ""


def remove_watermarks(header: Element) -> None:
    """Remove the watermarks of a header, with the lines that were put there for them alone."""
    shapes = _list_watermarks(header)
    lines = dict.fromkeys(line for shape in shapes for line in shape.iterancestors(w("p")))
    for shape in shapes:
        shape.getparent().remove(shape)
    for line in lines:
        if line.find(_OWN_LINE) is not None and line.find(f".//{w('t')}") is None:
            line.getparent().remove(line)


def read_watermark(shape: Element) -> str:
    """Return the word of a shape that is a watermark; else an empty text."""
    texts = (text.get("string", "") + (text.text or "").strip() for text in shape.iter("{*}textpath", "{*}t"))
    found = _WORD.fullmatch("".join(texts))
    return found[1] if found else ""


def _list_watermarks(header: Element) -> list[Element]:
    return [shape for run in header.iter(w("r")) for shape in run.iterchildren(*_SHAPES) if read_watermark(shape)]


def _list_headers(package: Package) -> list[str]:
    names = (name for kind, name in package.related(BODY).values() if kind == "header")
    return [name for name in dict.fromkeys(names) if name in package.parts]


def _add_section(body: str) -> str:
    return body if _SECTION.search(body) else body.replace("</w:body>", "<w:sectPr/></w:body>")


def _give_header(package: Package, header: bytes) -> None:
    """Make it the header of the first section, for each kind of page that has none.

    Later sections have the headers of the one before where they have none of their own.
    """
    body = _add_section(package.parts[BODY].decode("utf-8"))
    section = _SECTION.search(body)
    assert section is not None
    held = section[2] or "</w:sectPr>"
    lacking = [kind for kind in _KINDS_OF_PAGE if not re.search(f'<w:headerReference [^>]*w:type="{kind}"', held)]
    if lacking:
        name = package.free_name(_OWN_HEADER)
        package.add(name, header, WORD_TYPE.format("header"))
        reference = f'<w:headerReference xmlns:r="{R}" r:id="{package.relate(BODY, "header", name)}"'
        headers = "".join(f'{reference} w:type="{kind}"/>' for kind in lacking)
        changed = f"{body[: section.start()]}<w:sectPr{section[1]}>{headers}{held}{body[section.end() :]}"
        package.parts[BODY] = changed.encode("utf-8")
