"""Where docxtpl and python-docx need help: values in attributes, photos, columns, notes and a host's letter."""

import io
from pathlib import Path

import docx
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.shared import Mm
from PIL import Image, ImageChops, ImageOps, ImageStat

from pbj_rules import Desk, InputError, Office
from pbj_rules.documents import verify_paper
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.seal import qr_picture
from tests.documents.reading_word import text_of
from tests.documents.templates.renderers import INPUTS, install, load_case, read_lines, render
from tests.documents.writing_word import line
from tests.office.hosting.cases import AUDIT, EXAMPLE, prepare_hosted, save, write_letter

PHOTOS = Path(__file__).with_name("photos")
NOTES = {word: f"Catatan untuk alinea {word}" for word in ("satu", "dua", "tiga")}


def shade_cell(template):
    cell = template.add_table(1, 1).cell(0, 0)
    cell.text = "{% cellbg 'C6EFCE' if hps < 860000000 else 'FFFFFF' %}Harga"


def span_cell(template):
    template.add_table(1, 1).cell(0, 0).text = "{% colspan 1 if hps < 860000000 else 2 %}Harga"


def describe_picture(template):
    picture = template.add_picture(io.BytesIO(qr_picture("peta", "1")), width=Mm(10))
    picture._inline.docPr.set("descr", "Peta {{ hps | rupiah }}")


def draw_word(template):
    shape = '<v:shape id="cap" style="width:400pt;height:100pt"><v:textpath string="{{ hps | rupiah }}"/></v:shape>'
    run = f'<w:r {nsdecls("w")} xmlns:v="urn:schemas-microsoft-com:vml"><w:pict>{shape}</w:pict></w:r>'
    template.sections[0].header.paragraphs[0]._p.append(parse_xml(run))


def drop_widths(template):
    cells = template.add_table(1, 3).rows[0].cells
    for cell, text in zip(cells, ("{%tc for a in pokja[:1] %}", "{{ a.nama }}", "{%tc endfor %}"), strict=True):
        cell.text = text
    for column in template.element.iter(w("gridCol")):
        column.attrib.clear()


def install_edited(folder, edit):
    template = docx.Document()
    template.add_paragraph("Nota {{ nama_paket }}")
    edit(template)
    template.add_paragraph("Demikian.")
    template.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    template.save(folder / "naskah/uji.docx")
    return Office.open(folder)


@pytest.mark.parametrize("edit", [shade_cell, span_cell, describe_picture, draw_word])
def test_a_blank_inside_an_attribute_leaves_the_draft_whole_and_stops_issuing(folder, edit):
    office = install_edited(folder, edit)
    case = load_case(hps=None) | {"kasus": "atribut"}
    draft = render(office, case)
    assert draft.kosong == ("paket.hps",)
    for content in (draft.content, office.prepare(case).review()[-1].draft.content):
        assert docx.Document(io.BytesIO(content)).paragraphs[-1].text == "Demikian."
        for name, data in unpack(content).items():
            if name.endswith(".xml"):
                parse(data)
    with pytest.raises(InputError, match="belum lengkap"):
        render(office, case, final=True)


def test_a_loop_takes_columns_from_a_table_without_widths(folder):
    draft = render(install_edited(folder, drop_widths))
    (table,) = docx.Document(io.BytesIO(draft.content)).tables
    assert len(table.columns) == 1
    assert table.cell(0, 0).text == "Citra"


@pytest.mark.parametrize("name", ["foto-tegak.jpg", "foto-tanpa-jfif.jpg"])
def test_a_photo_is_issued_as_a_viewer_shows_it(folder, name):
    install(folder, "{{ nomor }}", f"{{{{ gambar('{name}', lebar=60, tinggi=60) }}}}")
    desk = Desk.open(folder)
    case = load_case(nama=name) | {"kasus": Path(name).stem, "isian": {"uji": {"tanggal": "2020-04-02"}}}
    number = desk.begin(case, "Staf").id
    desk.attachments.add(number, "Staf", name, (PHOTOS / name).read_bytes())
    desk.issue(number, "Staf", "uji")
    paper = desk.list_issued(number)[0].paper

    document = docx.Document(io.BytesIO(paper.content))
    (shape,) = document.inline_shapes
    assert (round(shape.width.mm), round(shape.height.mm)) == (45, 60)
    assert read_lines(paper)[1] == ""
    part = document.part.related_parts[shape._inline.graphic.graphicData.pic.blipFill.blip.embed]
    with Image.open(io.BytesIO(part.blob)) as printed, Image.open(PHOTOS / name) as original:
        shown = ImageOps.exif_transpose(original)
        assert printed.size == shown.size
        assert max(ImageStat.Stat(ImageChops.difference(printed, shown)).mean) < 2  # it is compressed again


def write_noted(opening, closing):
    """Return a template of three paragraphs with a footnote each, whose second stands between two tags."""
    parts = unpack(INPUTS / "hidden-note.docx")
    body = parts[BODY].decode()
    body = body.replace("{%p if fakta.lama &gt; 2 %}", opening).replace("{%p endif %}", closing)
    parts[BODY] = body.replace("<w:body>", f"<w:body>{line('{{ nama_paket }}')}").encode()
    return pack(parts)


def read_notes(content):
    """Return the footnotes in their order, by which LibreOffice pairs them; Word's ids must agree with it."""
    parts = unpack(content)
    notes = [note for note in parse(parts["word/footnotes.xml"]) if note.get(w("type")) is None]
    references = parse(parts[BODY]).iter(w("footnoteReference"))
    assert [reference.get(w("id")) for reference in references] == [note.get(w("id")) for note in notes]
    return [text_of(note) for note in notes]


@pytest.mark.parametrize(
    ("opening", "closing", "kept"),
    [
        ("{%p if pagu == 1 %}", "{%p endif %}", ["satu", "tiga"]),
        ("{%p for n in [] %}", "{%p endfor %}", ["satu", "tiga"]),
        ("{%p if pagu != 1 %}", "{%p endif %}", ["satu", "dua", "tiga"]),
    ],
    ids=["false condition", "empty loop", "true condition"],
)
def test_a_footnote_goes_with_its_paragraph(folder, opening, closing, kept):
    template = write_noted(opening, closing)
    (folder / "naskah/uji.docx").write_bytes(template)
    office = Office.open(folder)
    (paper,) = prepare_hosted(load_case(), office).render(["uji"], final=True)
    assert read_notes(paper.content) == [NOTES[word] for word in kept]
    assert verify_paper(paper.content).putusan == "asli"

    letter = office.prepare(load_case()).template(template)
    letter.render(office.prepare(load_case()).context("uji"))
    assert read_notes(save(letter)) == [NOTES[word] for word in kept]


def read_saved(letter):
    return [paragraph.text for paragraph in docx.Document(io.BytesIO(save(letter))).paragraphs]


@pytest.mark.parametrize("line_end", ["\r\n", "\r", "\n"], ids=repr)
def test_a_hosts_letter_prints_a_line_end_once(line_end):
    letter = EXAMPLE.prepare(AUDIT).template(write_letter("{{ alamat }}"))
    letter.render({"alamat": f"Jalan Satu 1{line_end}Paringin"})
    assert read_saved(letter) == ["Jalan Satu 1\nParingin"]


def test_a_hosts_letter_keeps_what_is_added_to_its_document():
    letter = EXAMPLE.prepare(AUDIT).template(write_letter("{{ alamat }}"))
    document = letter.get_docx()
    document.add_paragraph("di {{ kota }}")
    letter.render({"alamat": "Jalan Satu 1", "kota": "Paringin"})
    document.add_paragraph("Tembusan")
    assert read_saved(letter) == ["Jalan Satu 1", "di Paringin", "Tembusan"]
