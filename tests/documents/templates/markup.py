"""Word markup for small templates, and values that look like markup."""

from __future__ import annotations

from pathlib import Path

from pbj_rules.documents.ooxml.packing import pack
from tests.documents.reading_word import W

SKELETON = {
    "[Content_Types].xml": (
        b'<?xml version="1.0" encoding="UTF-8" standalone="yes"?><Types xmlns="http://schemas.openxmlformats.org/'
        b'package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.'
        b'relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/word/'
        b'document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.'
        b'main+xml"/>'
        b"</Types>"
    ),
    "_rels/.rels": (
        b'<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" '
        b'Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="word/'
        b'document.xml"/></Relationships>'
    ),
    "word/styles.xml": f'<w:styles xmlns:w="{W[1:-1]}"/>'.encode(),
}
BOLD = "<w:rPr><w:b/></w:rPr>"
ROW = "<w:tr><w:tc><w:p><w:r><w:t>{}</w:t></w:r></w:p></w:tc></w:tr>"
TABLE = "<w:tbl><w:tblPr/><w:tblGrid><w:gridCol w:w='900'/></w:tblGrid>{}</w:tbl>"
HOSTILE = [
    "A & B <C> \"D\" 'E'",
    "</w:t></w:r></w:p><w:p><w:r><w:t>disisipkan",
    "{{ 7 * 7 }} {% for x in y %} {# z #}",
    "{_{ nama_paket }_} {_% if x %_}",
    "{{ ''.__class__.__mro__ }}",
    "&amp; &lt; &#x41; &nope;",
    "]]> <!-- --> <?php ?>",
    "مرحبا 你好 🏛 é\u0301",
    "\u202eterbalik\u202c \u200f\u200e\u2067x\u2069\ufeff",
    "a\u2028b\u2029c\u00a0d\u00ade",
    "%s {0} ${x} \\N{BULLET} \\1 &#x41;",
    "}} %} #} {{p kop }} {%p if x %} {%tr endfor %}",
    "x" * 900,
]


def field(code, result=""):
    begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{step}"/></w:r>' for step in ("begin", "separate", "end"))
    return begin + (code if code.startswith("<") else instruction(code)) + separate + result + end


def instruction(code):
    return f"<w:r><w:instrText>{code}</w:instrText></w:r>"


def template_of(folder: Path, body: str) -> Path:
    """A template with this body and nothing else."""
    page = f'<w:document xmlns:w="{W[1:-1]}"><w:body>{body}<w:sectPr/></w:body></w:document>'
    path = folder / "uji.docx"
    path.write_bytes(pack({**SKELETON, "word/document.xml": page.encode()}))
    return path


def line(text: str, properties: str = "") -> str:
    return f"<w:p><w:r>{properties}<w:t>{text}</w:t></w:r></w:p>"
