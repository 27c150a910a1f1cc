"""An office's own Word files keep their look; what loading changes or refuses is reported in Word's terms."""

import io
import shutil
from pathlib import Path

import docx
import pytest
from attrs import evolve
from docx.shared import Mm, Pt

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.markup import WP, A, R, W, parse, w
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.composing import dressed_template
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.normalising import normalise_template
from pbj_rules.runtime.resources import templates_directory
from tests.documents.templates.markup import field, instruction
from tests.documents.writing_word import line, relations, row, run, table, with_footer, word_file, word_parts

FILES = Path(__file__).parent / "office_files"
JPEG = b"\xff\xd8\xff\xe0"


@pytest.fixture
def folder(same_path):
    assert main(["init", str(same_path / "k")]) == 0
    shutil.copy(FILES / "uji.yaml", same_path / "k/isian")
    return same_path / "k"


def print_paper(folder, name):
    is_block = name.startswith("kop")
    shutil.copy(FILES / f"{name}.docx", folder / ("blok/kop.docx" if is_block else "naskah/uji.docx"))
    if is_block:
        word_file(folder / "naskah/uji.docx", line("{{p kop }}") + line("{{ kode_verifikasi }}"))
    office = Office.open(folder)
    (paper,) = office.prepare(office.engine.read(FILES / "kasus.yaml")).render(only=["uji"])
    return paper.content


def read_text(data):
    return "".join(node.text or "" for node in parse(data).iter(w("t")))


def picture(attributes, name="Gambar"):
    inside = f'<docPr xmlns="{WP}" name="{name}"/><blip xmlns="{A}" {attributes}/>'
    return f"<w:r><w:drawing>{inside}</w:drawing></w:r>"


def related(*items):
    return {"word/_rels/document.xml.rels": relations(*items)}


@pytest.mark.parametrize(
    ("name", "change", "shown", "gone"),
    [
        ("mail-link", "kepala halaman, alinea “pbj@contoh.example”: tautan", "pbj@contoh.example", b"mailto"),
        ("mergefield", "surat massal", "<Tahap 2> Nama", b"MERGEFIELD"),
        ("date-field", "tanggal otomatis", "Paringin, 2 April 2020", b"DATE"),
        ("comment-in-template", "komentar dibuang", "Kode verifikasi", b"<w:comment"),
        ("document2", "nama bagian", "Kode verifikasi", b"document2"),
        ("smart-block", "diluruskan", "Keputusan", b"{{"),
    ],
)
def test_ordinary_files_print_and_report_their_changes(folder, name, change, shown, gone):
    parts = unpack(print_paper(folder, name))
    assert shown.lower() in "".join(read_text(parts[page]) for page in Package(parts).pages()).lower()
    assert not [part for part, data in parts.items() if part.endswith((".xml", ".rels")) and gone in data]
    once = normalise_template((FILES / f"{name}.docx").read_bytes())
    assert [change in str(one) for one in once.changes] == [True]
    assert normalise_template(once.data) == (once.parts, ())


@pytest.mark.parametrize("name", ["landscape", "wps-styles"])
def test_own_template_keeps_page_and_styles(folder, name):
    def describe(data):
        document = docx.Document(io.BytesIO(data))
        sheet = document.styles.element
        return (
            [(one.page_width, one.page_height, one.left_margin, one.orientation) for one in document.sections],
            [dict(node.attrib) for node in sheet.xpath("w:docDefaults//* | w:style[@w:default]//*")],
            set(sheet.xpath("//w:basedOn/@w:val")) - set(sheet.xpath("//@w:styleId")),
        )

    assert describe(print_paper(folder, name)) == describe((FILES / f"{name}.docx").read_bytes())


def test_annex_of_one_table_gets_the_paragraph_that_keeps_it_landscape(folder):
    body = parse(unpack(print_paper(folder, "landscape"))[BODY])[0]
    assert [node.tag for node in body[-3:]] == [w("tbl"), w("p"), w("sectPr")]


def test_shipped_copy_follows_profile_except_where_changed(office, tmp_path):
    document = docx.Document(templates_directory() / "sppbj.docx")
    for width, height in ((330, 215), (148, 210)):
        section = document.add_section()
        section.page_width, section.page_height = Mm(width), Mm(height)
    document.save(tmp_path / "sppbj.docx")
    look = office.look._replace(page=evolve(office.look.page, lebar_mm=210, tinggi_mm=297))
    parts, _ = dressed_template(tmp_path / "sppbj.docx", look, list(templates_directory().glob("blok/*.docx")))
    sizes = [(round(s.page_width.mm), round(s.page_height.mm)) for s in docx.Document(io.BytesIO(pack(parts))).sections]
    assert sizes == [(210, 297), (297, 210), (148, 210)]


def test_shipped_files_need_no_change():
    for name, block in (("sppbj", ""), ("blok/kop", "kop"), ("blok/kaki", "kaki")):
        data = (templates_directory() / f"{name}.docx").read_bytes()
        assert normalise_template(data, block=block) == (unpack(data), ())


def test_first_page_prints_the_code(folder):
    (section,) = docx.Document(io.BytesIO(print_paper(folder, "first-page"))).sections
    assert "Kode verifikasi" in read_text(section.first_page_footer.part.blob)


def test_even_pages_print_the_code():
    parts, section = with_footer("{{ kode_verifikasi }}")
    parts["word/settings.xml"] = f'<w:settings xmlns:w="{W}"><w:evenAndOddHeaders/></w:settings>'.encode()
    made = normalise_template(pack(word_parts(line("isi"), parts, section)))
    assert "kode_verifikasi" in docx.Document(io.BytesIO(made.data)).sections[0].even_page_footer.paragraphs[0].text


def test_letterhead_comes_from_the_header(folder):
    letterhead = read_text(unpack(FILES / "kop-header.docx")["word/header1.xml"])
    assert letterhead
    assert read_text(unpack(print_paper(folder, "kop-header"))[BODY]).startswith(letterhead)


def test_letterhead_brings_its_vml_picture(folder):
    parts = unpack(print_paper(folder, "kop-vml"))
    kind, name = Package(parts).related(BODY)[parse(parts[BODY]).find(".//{*}imagedata").get(f"{{{R}}}id")]
    assert kind == "image"
    assert parts[name] in unpack(FILES / "kop-vml.docx").values()


def test_letterhead_keeps_its_type_and_reports_its_footer():
    document, saved = docx.Document(), io.BytesIO()
    document.styles["Normal"].font.name, document.styles["Normal"].font.size = "Arial", Pt(14)
    document.add_paragraph("DINAS")
    document.sections[0].footer.add_paragraph("Alamat")
    document.save(saved)
    made = normalise_template(saved.getvalue(), block="kop")
    font = docx.Document(io.BytesIO(made.data)).paragraphs[0].runs[0].font
    assert (font.name, font.size) == ("Arial", Pt(14))
    assert str(made.changes[0]).startswith("kaki halaman: tidak ikut disisipkan")


def test_block_brings_footnote_and_misnamed_jpeg_called_logo(office, tmp_path):
    note = f'<w:footnotes xmlns:w="{W}"><w:footnote w:id="7">{line("catatan")}</w:footnote></w:footnotes>'
    extra = {"media/a.bin": JPEG, "word/footnotes.xml": note.encode(), **related(("a", "image", "/media/a.bin"))}
    body = line(picture('r:embed="a"', "Logo"), '<w:r><w:footnoteReference w:id="7"/></w:r>')
    block = word_file(tmp_path / "blok/cap.docx", body, extra)
    parts, emblems = dressed_template(word_file(tmp_path / "uji.docx", line("{{p cap }}")), office.look, [block])
    package, root = Package(parts), parse(parts[BODY])
    _, name = package.related(BODY)[root.find(".//{*}blip").get(f"{{{R}}}embed")]
    assert (parts[name], package.content_type(name), emblems) == (JPEG, "image/jpeg", set())
    (copied,) = parse(parts[package.find(BODY, "footnotes")])
    assert copied.get(w("id")) == root.find(".//{*}footnoteReference").get(w("id"))


@pytest.mark.parametrize(
    "content",
    [
        field('HYPERLINK "https://contoh.example"', run("Ibu")),
        field(instruction("IF ") + field("MERGEFIELD jk", instruction("P")) + instruction("= P Ibu Bapak"), run("Ibu")),
        field(field("QUOTE 68 68 69") + instruction(" PAGE"), run("Ibu")),
        field(instruction("TI") + instruction("ME\\@ d"), run("Ibu")),
        f'<w:fldSimple w:instr="DOCPROPERTY sapaan">{run("Ibu")}</w:fldSimple>',
    ],
)
def test_fields_become_text_and_page_numbers_stay(content):
    page = normalise_template(pack(word_parts(line(content, field("PAGE", run("1")))))).parts[BODY]
    assert "".join(parse(page).itertext()) == "IbuPAGE1"
    assert page.count(b"<w:fld") == 3


def test_pasted_picture_loses_its_link_and_local_settings_go():
    extra = {
        "word/a.jpg": JPEG,
        "word/p.bin": b"x",
        "word/_rels/settings.xml.rels": relations(("t", "attachedTemplate", "file:///C:\\contoh.example.dotx")),
        **related(("a", "image", "a.jpg"), ("b", "image", "http://contoh.example"), ("p", "printerSettings", "p.bin")),
    }
    body = line(field("INCLUDEPICTURE http://contoh.example", picture('r:embed="a" r:link="b"')))
    made = normalise_template(pack(word_parts(body, extra)))
    assert b'r:embed="a"' in made.parts[BODY]
    assert b"contoh.example" not in b"".join(made.parts.values())
    assert len(made.changes) == 4


@pytest.mark.parametrize(
    ("kind", "target", "remedy"),
    [("image", "http://contoh.example/a.png", "sematkan"), ("package", "embeddings/a.xlsx", "Tempel Spesial")],
)
def test_refusal_names_place_and_remedy(kind, target, remedy):
    body = table(row("Rincian", line(picture('r:link="a"'))))
    with pytest.raises(TemplateFaultError, match=remedy) as fault:
        normalise_template(pack(word_parts(body, related(("a", kind, target)))))
    assert fault.value.place == "tabel 1, baris 1, sel 2, alinea tanpa teks sesudah “Rincian”"


def test_check_prints_the_changes(tmp_path, capsys):
    parts = unpack(templates_directory() / "sppbj.docx")
    parts[BODY] = parts[BODY].replace(b"<w:body>", f"<w:body>{line(field('DATE', run('2 April')))}".encode())
    (tmp_path / "sppbj.docx").write_bytes(pack(parts))
    assert main(["check", str(tmp_path / "sppbj.docx")]) == 0
    assert "alinea “2 April”: tanggal otomatis menjadi teks tetap" in capsys.readouterr().out


@pytest.mark.parametrize("tag", ["{{ n }}", "{{ n * 2 }}"], ids=["compiled", "docxtpl"])
def test_only_tables_with_repeated_cells_get_other_columns(tag, tmp_path):
    nested = table(row("kiri", table(row("a", "b", "c"), columns=3) + line(tag)))
    skipping = table(row("a").replace("<w:tr>", '<w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>'))
    repeated = table(row("{%tc for a in daftar %}", "{{ a }}", "{%tc endfor %}"), columns=3)
    template = compile_template(word_file(tmp_path / "uji.docx", nested + skipping + repeated))
    page = parse(template.render({"n": 1, "daftar": list("abcde")})[BODY])
    assert [len(grid) for grid in page.iter(w("tblGrid"))] == [2, 3, 2, 5]
