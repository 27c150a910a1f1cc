"""The page shows all the text that the Word file prints."""

import re
from pathlib import Path

import pytest

from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.documents.ooxml.packing import pack
from pbj_rules.runtime.resources import templates_directory
from tests.documents.cases import CASES, COVERING, full_case
from tests.documents.forms.numbered_lists import NUMBERING, item, part
from tests.documents.forms.printed_text import read_page, read_word, shorten_blanks
from tests.documents.templates.markup import field
from tests.documents.writing_word import cell, line, relations, row, run, table, word_parts
from tests.support.trials import subset

TESTS = Path(__file__).parents[2]
FILES = sorted(
    one
    for one in (*TESTS.glob("documents/templates/*/*.docx"), *TESTS.glob("releases/**/*.docx"))
    if one.stem not in ("templat-strict", "surat-awalan-xml", "document2")  # see test_office_markup.py
)


def control(content):
    return f"<w:sdt><w:sdtPr/><w:sdtContent>{content}</w:sdtContent></w:sdt>"


def box(text):
    shape = f"<w:pict><w:txbxContent>{line(text)}</w:txbxContent></w:pict>"
    choices = f"<mc:Choice>{shape}</mc:Choice><mc:Fallback>{shape}</mc:Fallback>"
    namespace = 'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"'
    return f"<w:r><mc:AlternateContent {namespace}>{choices}</mc:AlternateContent></w:r>"


@pytest.mark.parametrize("name", subset(CASES, COVERING))
def test_issued_papers(name, render):
    for paper in render(full_case(name), final=True):
        assert read_page(render_stored(paper.content)) == ["NASKAH CONTOH", *read_word(paper.content)], paper.id


@pytest.mark.parametrize(
    "path", subset([*FILES, *sorted(templates_directory().rglob("*.docx"))], FILES), ids=lambda p: p.stem
)
def test_templates(path):
    assert shorten_blanks(read_page(render_stored(path.read_bytes()))) == read_word(path.read_bytes())


def test_every_place_for_text():
    art = '<w:r><w:pict><textpath xmlns="urn:schemas-microsoft-com:vml" string="DRAF &lt;1&gt;"/></w:pict></w:r>'
    body = (
        line("lihat ", field("PAGEREF a", run("2")), f'<w:fldSimple w:instr="PAGE">{run("3")}</w:fldSimple>')
        + control(line(control(run("kontrol")), f"<w:hyperlink><w:smartTag>{run(' taut')}</w:smartTag></w:hyperlink>"))
        + table(control(row(control(cell(table(row("dalam")), "luar")))))
        + line("a", box("kotak"), "<w:r><w:noBreakHyphen/></w:r>", "b", run("x", "<w:rPr><w:vanish/></w:rPr>"))
        + line("c", '<w:r><w:footnoteReference w:id="5"/><w:endnoteReference w:id="5"/></w:r>')
    )
    parts = {
        "word/header1.xml": part("hdr", line(art)),
        "word/footer1.xml": part("ftr", line("Paraf, hal. ", field("PAGE", run("1")))),
        **{f"word/{k}s.xml": part(f"{k}s", f'<w:{k} w:id="5">{line(k)}</w:{k}>') for k in ("footnote", "endnote")},
        "word/_rels/document.xml.rels": relations(
            *((k, k, f"{k}1.xml") for k in ("header", "footer")),
            *((k, k, f"{k}.xml") for k in ("footnotes", "endnotes")),
        ),
    }
    content = pack(word_parts(body, parts, '<w:headerReference r:id="header"/><w:footerReference r:id="footer"/>'))
    page = render_stored(content)
    assert read_page(page) == read_word(content)
    assert "|".join(read_page(page)) == (
        "DRAF <1>|lihat 23|kontrol taut|dalam|luar|a\u2011b|kotak|c|footnote|endnote|Paraf, hal. 1"
    )
    assert re.findall('data-catatan="(.*?)"', page) == ["1", "i"]


def test_symbols_and_form_fields():
    def form(data):
        return field("FORMCHECKBOX").replace('"begin"/>', f'"begin"><w:ffData>{data}</w:ffData></w:fldChar>')

    choice = '<w:ddList><w:result w:val="1"/><w:listEntry w:val="ya"/><w:listEntry w:val="tidak"/></w:ddList>'
    tick = '<w:r><w:sym w:font="Wingdings" w:char="F0FC"/></w:r>'
    body = line(form('<w:checkBox><w:default w:val="0"/><w:checked/></w:checkBox>'), form(choice), tick)
    assert read_page(render_stored(pack(word_parts(body)))) == ["☒tidak✓"]


def test_lists_are_numbered_as_in_word():
    page = render_stored(pack(word_parts("".join(item(level, "x") for level in "012101"), NUMBERING)))
    assert re.findall('data-nomor="(.*?)"', page) == ["IV.", "IV.1", "(a)", "IV.2", "V.", "V.1"]
