"""An office's letter as a Word file, before it becomes a template."""

from io import BytesIO
from xml.sax.saxutils import escape

from docx import Document

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack

PLAN = {"judul": "Nota: <dinas> #1", "kode": "ND"}


def runs(*texts):
    return "".join(f'<w:r><w:t xml:space="preserve">{escape(text)}</w:t></w:r>' for text in texts)


def field(code, *shown, inner=""):
    begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{one}"/></w:r>' for one in ("begin", "separate", "end"))
    instruction = runs(code[:5], code[5:]).replace("w:t", "w:instrText")
    return begin + instruction + inner + (separate + runs(*shown) if shown else "") + end


def create_letter(*paragraphs):
    document, stream = Document(), BytesIO()
    document.sections[0].header.paragraphs[0].text = "TA [tahun anggaran]"
    document.add_table(1, 1).cell(0, 0).text = "Nomor: [No. Surat], [tgl surat]"
    document.save(stream)
    parts, body = unpack(stream.getvalue()), "".join(f"<w:p>{one}</w:p>" for one in paragraphs)
    return pack({**parts, BODY: parts[BODY].replace(b"</w:tbl>", f"</w:tbl>{body}".encode())})


def read_lines(content):
    pages = (parse(data) for name, data in unpack(content).items() if name.endswith(".xml"))
    return ["".join(one.itertext(w("t"))) for page in pages for one in page.iter(w("p"))]


LETTER = create_letter(runs("Paket [nama ", "paket], rapat di [ruang rapat] [sic]."))
