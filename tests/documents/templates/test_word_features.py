"""Tracked changes, .dotx files, large shapes and docxtpl's paragraph tags in an office's template."""

import re
from io import BytesIO

import docx
import pytest

from pbj_rules import Office
from pbj_rules.app.admin.templates import put_back, take_in, templates_of
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.package import TYPES
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.opening import list_changes
from pbj_rules.documents.templates.signatures import lacks_company, with_company
from pbj_rules.office.model import get_parts
from tests.documents.templates.renderers import install, read_lines, render
from tests.documents.writing_word import cell, document, line, row, run, table, word_file

DELETED = "<w:del><w:r><w:delText>{{ lama }}</w:delText></w:r></w:del>"
JOINED = "<w:pPr><w:rPr><w:del/></w:rPr></w:pPr>"
DELETED_ROW = f"<w:tr><w:trPr><w:del/></w:trPr>{cell('x')}{cell('y')}</w:tr>"
SHAPE = f'<w:r><w:pict><shape gfxdata="{"A" * 300_000}"/></w:pict></w:r>'


def lines(*texts):
    return "".join(map(line, texts))


BODIES = {
    "edit in a tag": (line("{{ no", DELETED, f"<w:ins>{run('mor')}</w:ins>", " }}"), ["N"]),
    "joined paragraphs": (line(JOINED, "a") + line(JOINED, "b") + line("c"), ["abc"]),
    "move": (line(f"<w:moveFrom>{run('a')}</w:moveFrom>", "b", f"<w:moveTo>{run('a')}</w:moveTo>"), ["ba"]),
    "deleted rows": (table(DELETED_ROW) + line(JOINED, DELETED) + table(row("a", "b"), DELETED_ROW), ["a", "b"]),
    "format": (line(run("a", "<w:rPr><w:b/><w:rPrChange><w:rPr/></w:rPrChange></w:rPr>")), ["a"]),
    "large shape": (line(SHAPE, "{{ nomor }}"), ["N"]),
    "raw paragraphs": (lines("{%p raw %}", "{{p kop }}", "{%p endraw %}"), ["{{p kop }}"]),
    "raw across runs": (line("{% r", "aw %}{", "{ a }}{% end", "raw %}{{ nomor }}"), ["{{ a }}N"]),
    "joined lines": (lines("a", "{%- if pagu -%}", "b", "{%- else -%}", "c", "{%- endif -%}", "d"), ["abd"]),
    "comments": (line("{#p c #}") + table(row("{#tr c #}", ""), row("{#tc c #}", "b")), ["b"]),
    "modulo": (lines("{%p if pagu % 2 %}", "a", "{%p endif %}"), ["a"]),
    "dict": (lines("{%p set d = {'a': '5%'} %}", "{{ d.a }}"), ["5%"]),
    "non-breaking space": (lines("{%p\xa0if pagu %}", "a", "{%p endif %}"), ["a"]),
}


@pytest.mark.parametrize(("body", "expected"), BODIES.values(), ids=BODIES)
def test_prints_and_passes_the_check(tmp_path, body, expected):
    path = word_file(tmp_path / "bapp.docx", body)
    xml = compile_template(path).render({"nomor": "N", "pagu": 3})[BODY]
    assert ["".join(one.itertext(w("t"))) for one in parse(xml).iter(w("p"))] == expected
    assert not re.search(rb"<w:(ins|del|move|rPrChange)", xml)
    assert [one for one in check_templates(path) if "alinea" in one.path] == []


def test_accepted_changes_are_listed(tmp_path):
    path = word_file(tmp_path / "bapp.docx", line("Harga ", DELETED, f"<w:ins>{run('baru')}</w:ins>"))
    assert [*map(str, list_changes(path))] == [
        "alinea “Harga baru”: perubahan terlacak diterima: “{{ lama }}” dihapus",
        "alinea “Harga baru”: perubahan terlacak diterima: “baru” disisipkan",
    ]


def read_as_dotx(file):
    parts = unpack(file)
    return pack(parts | {TYPES: parts[TYPES].replace(b"document.main", b"template.main")})


def test_dotx_in_the_folder_is_issued_as_docx(folder):
    file = install(folder, "Surat {{ 1 }}").templates.files["uji"]
    file.with_suffix(".dotx").write_bytes(read_as_dotx(file))
    assert Office.open(folder).templates.files["uji"] == file
    file.unlink()
    office = Office.open(folder)
    paper = render(office, final=True)
    assert (read_lines(paper), office.verify(paper.content).putusan) == (["Surat 1"], "asli")
    assert any(".dotx" in one.message for one in templates_of(get_parts(office))["uji"].list_changes())


def test_uploaded_dotx_is_stored_as_docx_and_reset_removes_both(folder):
    office = Office.open(folder)
    template = templates_of(get_parts(office))["bapp"]
    content = read_as_dotx(template.file)
    template.own.with_suffix(".dotx").write_bytes(content)
    take_in(get_parts(office), template, content)
    assert docx.Document(BytesIO(template.own.read_bytes())).paragraphs
    put_back(templates_of(get_parts(Office.open(folder)))["bapp"])
    assert not list(folder.glob("naskah/bapp.*"))


def styled(style, text, keep=""):
    return line(f'<w:pPr><w:pStyle w:val="{style}"/>{keep}</w:pPr>', text)


@pytest.mark.parametrize(("closing", "kept"), [("ab", "3ab"), ("a", "3Ja"), ("", "3J")])
def test_signature_takes_text_and_total_takes_a_row(closing, kept):
    total = cell('<w:tcPr><w:gridSpan w:val="2"/></w:tcPr>', styled("SelKanan", "J", "<w:keepNext/>"))
    body = table(*(row(styled("Sel", text)) for text in "123"), row(total))
    xml = with_company(body + "".join(styled("Isi", text) for text in closing) + styled("TandaTangan", "PPK"))
    assert "".join(parse(document(xml)).xpath("//*[*/*[local-name() = 'keepNext']]//text()")) == kept
    assert not lacks_company(xml)
