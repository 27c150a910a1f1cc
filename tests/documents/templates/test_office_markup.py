"""Word fields, prefixes, pasted objects and layout in an office's files, from the template to the sheet."""

import io
import re
import shutil
from pathlib import Path
from xml.etree import ElementTree

import docx
import pytest

from pbj_rules import Office
from pbj_rules.documents.conversion.marks import replace_marks
from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from pbj_rules.documents.templates.normalising import normalise_template
from pbj_rules.documents.templates.opening import list_changes
from tests.documents.forms.numbered_lists import NUMBERING, item
from tests.documents.forms.printed_text import read_page, read_word
from tests.documents.templates.markup import field
from tests.documents.templates.preflight import CASE, HEAD, PLAIN_AND_COMPUTING, issue, refuse
from tests.documents.writing_word import BOLD, line, row, run, table, word_file

FILES = Path(__file__).with_name("office_files")


def bookmark(name, *runs):
    return f'<w:bookmarkStart w:id="1" w:name="{name}"/>{"".join(runs)}<w:bookmarkEnd w:id="1"/>'


def stale(code):
    return field(code, run("lama"))


def render(path, **values):
    compiled = compile_template(path)
    return compiled.pack(compiled.render(values))


def issue_and_compare(path):
    """Return the issued paper, which must verify and read like its sheet and its page."""
    paper, office = issue(path), Office.open(path.parents[1])
    assert office.verify(paper.content).putusan == "asli"
    assert read_page(render_stored(paper.content)) == ["NASKAH CONTOH", *read_word(paper.content)]
    prepared = office.prepare(office.engine.read(CASE))
    assert read_page(prepared.form("uji").html) == read_word(prepared.render(only=["uji"])[0].content)
    return paper.content


@PLAIN_AND_COMPUTING
def test_reference_follows_its_bookmark(template, more):
    body = line(stale("REF n \\h \\* Upper")) + line("Paket ", bookmark("n", run("{{ nama_paket }}")))
    word_file(template, body + HEAD + more)
    assert read_word(issue_and_compare(template))[:2] == ["GEDUNG {{ A }}", "Paket Gedung {{ A }}"]


def test_reference_without_a_bookmark_is_shown_and_reported(template):
    shutil.copy(FILES / "templat-rujukan-pasal.docx", template)
    assert "menurut Pasal 1 paling lambat" in read_word(issue_and_compare(template))[1]
    assert "`REF pasal \\h` tidak dapat diisi ulang dan menjadi teks tetap “Pasal 1”" in str(list_changes(template)[0])


def test_reference_to_an_unprinted_clause_stops_issuing(template):
    clause = line("{%p if pagu == 1 %}") + line(bookmark("p", run("Pasal 9"))) + line("{%p endif %}")
    word_file(template, HEAD + clause + line(stale("REF p")))
    assert "REF p; yang dirujuk tidak tercetak" in refuse(template)


def test_converted_letter_loses_the_old_name_and_total(tmp_path):
    letter = (FILES / "surat-rujukan-silang.docx").read_bytes()
    made = replace_marks(letter, lambda mark: "{{ n | rupiah }}" if "nilai" in mark.name else "{{ nama }}")
    assert sum("diisi ulang pada setiap naskah" in one.message for one in made.changes) == 2
    (path := tmp_path / "a.docx").write_bytes(made.data)
    paper = render(path, nama="CV Baru", n=128_760_000, kode_verifikasi="K")
    assert read_word(paper)[-3:-1] == ["128.760.000", "Dibayarkan kepada CV Baru."]
    assert b"<w:fld" not in unpack(paper)[BODY]


def test_numbers_follow_loops(tmp_path):
    loop = line("{%p for a in daftar %}") + item(0, stale("SEQ t \\* ROMAN")) + line("{%p endfor %}")
    cited = item(1, "x") + item(2, bookmark("b", stale("SEQ t")))
    body = line(stale("REF b"), " ", stale("REF b \\r \\h"), " ", stale("REF b \\n")) + loop + cited
    path = word_file(tmp_path / "a.docx", body, NUMBERING)
    assert read_word(render(path, daftar=[1, 2, 3])) == ["4 VI.1(a) (a)", "I", "II", "III", "x", "4"]


@pytest.mark.parametrize(
    ("code", "value", "result"),
    [
        ("=SUM(ABOVE)", "Rp2.000,50", "Rp3.000,50"),
        ('=sum(above) \\# "Rp #,##0.00"', "-250", "Rp 750,00"),
        ("=PRODUCT(LEFT)", "1", "12"),
        ("=SUM(C3:C4)*11%", "2.000", "330"),
        ("=(C3-C4)*0,5", "200", "400"),
        ("=SUM(ABOVE)", "[nilai ............]", "............"),
        ("=SUM(ABOVE)", "1,000,000", "[bidang Word tanpa hasil: =SUM(ABOVE); angka dalam tabelnya tidak pasti]"),
        ("=IF(C3>1;1;0)", "1", "lama"),
    ],
)
def test_formulas(tmp_path, code, value, result):
    rows = [
        ("No", "Uraian", "Harga 2026"),
        "123",
        ("1", "a", "1.000"),
        ("2", "b", "{{ n }}"),
        ("3", "4", line(stale(code))),
    ]
    path = word_file(tmp_path / "a.docx", table(*(row(*one) for one in rows), columns=3))
    assert read_word(render(path, n=value))[-1] == result
    assert ("teks tetap “lama”" in str(*list_changes(path))) == (result == "lama")


@pytest.mark.parametrize(
    "code", ["TITLE", "STYLEREF Judul", "DOCPROPERTY a", "NUMWORDS", "PAGEREF a", "TOC", "AUTONUM"]
)
def test_other_fields_are_reported(tmp_path, code):
    (change,) = list_changes(word_file(tmp_path / "a.docx", line(stale(code))))
    assert code.split()[0] in change.message


def test_letter_with_other_prefixes_takes_two_lines(tmp_path):
    made = replace_marks((FILES / "surat-awalan-xml.docx").read_bytes(), lambda _: "{{ n }}")
    (path := tmp_path / "a.docx").write_bytes(made.data)
    assert read_word(render(path, n="a\nb", kode_verifikasi="K"))[1] == "Paket a b, bertempat di a b."


@pytest.mark.parametrize("name", ["kop-vml", "templat-rata-dan-catatan-kaki", "wps-styles"])
def test_file_rewritten_by_an_xml_library(name):
    parts = unpack(FILES / f"{name}.docx")
    for part in [one for one in parts if one.endswith((".xml", ".rels"))]:
        parts[part] = ElementTree.tostring(ElementTree.fromstring(parts[part]))
    made = normalise_template(pack(parts))
    assert read_word(made.data) == read_word(normalise_template((FILES / f"{name}.docx").read_bytes()).data)
    assert docx.Document(io.BytesIO(made.data)).element.prefix == "w"
    assert b"<Types " in made.parts["[Content_Types].xml"]
    for data in (data for part, data in made.parts.items() if part.endswith(".xml")):
        assert set(b" ".join(re.findall(rb'Ignorable="(.*?)"', data)).decode().split()) <= set(parse(data).nsmap)


def test_strict_file_gets_a_remedy():
    with pytest.raises(TemplateFaultError, match=r"simpan sebagai Word Document \(.docx\) biasa"):
        normalise_template((FILES / "templat-strict.docx").read_bytes())


def test_pasted_emblem_keeps_its_picture_and_a_workbook_is_refused():
    parts = unpack(FILES / "surat-lambang-objek.docx")
    made = replace_marks(pack(parts), lambda _: None)
    assert not [name for name, data in made.parts.items() if "embeddings" in name or b"OLEObject" in data]
    assert '<img alt="" style="width:40pt" src="data:image/png' in render_stored(made.data)
    parts["word/header1.xml"] = parts["word/header1.xml"].replace(b"PBrush", b"Excel.Sheet.12")
    with pytest.raises(TemplateFaultError, match="Tempel Spesial"):
        normalise_template(pack(parts))


def test_justified_break_notes_in_a_loop_and_bold(template):
    shutil.copy(FILES / "templat-rata-dan-catatan-kaki.docx", template)
    content = issue_and_compare(template)
    parts = unpack(content)
    assert b"<w:compat><w:doNotExpandShiftReturn/>" in parts["word/settings.xml"]
    cited = [one.get(w("id")) for one in parse(parts[BODY]).iter(w("footnoteReference"))]
    assert cited == [one.get(w("id")) for one in parse(parts["word/footnotes.xml"])] == ["1", "2"]
    assert not [one.text for one in docx.Document(io.BytesIO(content)).paragraphs[-1].runs if one.bold and one.text]


@pytest.mark.parametrize(("value", "runs"), [([1, 2], "*a *b c *b c d"), ([], "*a e d")])
def test_text_keeps_its_format_around_branches(tmp_path, value, runs):
    body = line(run("a{% for x in n %}b", BOLD), "c{% else %}e{% endfor -%} d")
    (paragraph,) = docx.Document(io.BytesIO(render(word_file(tmp_path / "a.docx", body), n=value))).paragraphs
    assert " ".join("*" * bool(one.bold) + letter for one in paragraph.runs for letter in one.text) == runs


def test_emptied_bookmark_does_not_erase_its_reference(tmp_path):
    path = word_file(tmp_path / "a.docx", line(bookmark("n"), "{{ n }} ", stale("REF n")))
    assert read_word(render(path, n="baru")) == ["baru lama"]
    assert "tidak dapat diisi ulang" in str(*list_changes(path))
