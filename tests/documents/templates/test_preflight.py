"""Nothing broken is issued, and a refusal uses no number."""

import shutil

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.documents import verify_paper
from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.documents.ooxml.seal import CODE_MARK
from pbj_rules.documents.ooxml.structure import find_faults
from tests.documents.reading_word import whole_text
from tests.documents.tampering import edited
from tests.documents.templates.preflight import FILES, HEAD, PLAIN_AND_COMPUTING, issue, refuse
from tests.documents.writing_word import cell, line, relations, row, table, word_file, word_parts

NO_ROWS = table(row("{%tr if pagu == 1 %}"), row("a", "b"), row("{%tr endif %}"))


@PLAIN_AND_COMPUTING
def test_refusal_uses_no_number(template, more):
    word_file(template, HEAD + more + line("{%p if pagu %} penting") + line("{%p endif %}"))
    assert "akan hilang" in refuse(template)
    word_file(template, more + line("{{ nomor }}{% if pagu == 1 %}{{ kode_verifikasi }}{% endif %}"))
    assert "kode verifikasi tidak dicetak" in refuse(template)
    word_file(template, HEAD + more + line("{{ nama_paket }}"))
    paper = issue(template, kasus="lain")
    assert "1" in [piece.lstrip("0") for piece in paper.nomor.split("/")]
    assert "Gedung {{ A }}" in whole_text(paper.content)


def test_issued_paper_outlasts_a_faulty_template(template):
    word_file(template, HEAD)
    paper = issue(template)
    word_file(template, line("{{ nomor }} }"))
    assert issue(template).content == paper.content


def test_lost_section_break_is_refused(template):
    shutil.copy(FILES / "section-on-tag.docx", template)
    assert "pemisah bagian" in refuse(template)


def test_emptied_cell_keeps_a_paragraph(template):
    shutil.copy(FILES / "empty-cell.docx", template)
    body = parse(unpack(issue(template).content)[BODY])
    assert [len(one.findall(w("p"))) for one in body.iter(w("tc"))] == [1, 1]


@PLAIN_AND_COMPUTING
def test_emptied_tables_are_dropped(template, more):
    nested = table(row("x", cell(NO_ROWS, "{%p if pagu == 1 %}", "y", "{%p endif %}")))
    word_file(template, NO_ROWS + HEAD + nested + more)
    content = issue(template).content
    (left,) = parse(unpack(content)[BODY]).iter(w("tbl"))
    assert len(list(left.iter(w("p")))) == 2
    assert verify_paper(content).putusan == "asli"


@pytest.mark.parametrize(
    ("name", "part", "old", "new", "verdict"),
    [
        ("space-in-cell", BODY, "Paringin, ", "Paringin,", "tulisan-sama"),
        ("footnote", "word/footnotes.xml", "</w:t>", " </w:t>", "tulisan-sama"),
        ("footnote", "word/footnotes.xml", "2020", "2021", "berubah"),
    ],
)
def test_issued_paper_is_read_back(template, name, part, old, new, verdict):
    shutil.copy(FILES / f"{name}.docx", template)
    saved = edited(issue(template).content, part, old, new)
    assert verify_paper(saved).putusan == Office.open(template.parents[1]).verify(saved).putusan == verdict


@pytest.mark.parametrize(
    ("body", "chart", "words"),
    [
        (table(row(cell())), "", "tanpa alinea"),
        (table(), "", "tanpa sel"),
        ('<w:p><w:pict r:id="rId9"/></w:p>', "", "hilang dari berkas"),
        ("", "{{ nomor }}", "tidak terisi"),
    ],
)
def test_structural_fault_is_named(body, chart, words):
    links = relations(("rId1", "chart", "chart.xml"))
    more = {"word/chart.xml": f"<a>{chart}</a>".encode(), "word/_rels/document.xml.rels": links}
    ((_, fault, _),) = find_faults(word_parts(line(CODE_MARK) + body, more), [BODY])
    assert words in fault


@pytest.mark.parametrize(("text", "status"), [("{{ nama_paket }}", 0), ("{{ nama_pakte }}", 2)])
def test_check_of_one_file_uses_the_office(template, text, status, capsys):
    word_file(template, HEAD + line(text))
    assert main(["check", str(template), "--kantor", str(template.parents[1])]) == status
    assert ("nama_pakte" in capsys.readouterr().err) == bool(status)
