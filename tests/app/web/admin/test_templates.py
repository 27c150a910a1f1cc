"""An office's own Word template: taken in once it is right, its faults told in the words around them."""

from __future__ import annotations

from pathlib import Path

import pytest
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.office.offices import Offices
from pbj_rules.runtime.resources import templates_directory
from tests.app.web.application import NOW
from tests.app.web.pages import words_of
from tests.documents.writing_word import line, word_parts

SHIPPED = templates_directory() / "sppbj.docx"


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    """An office that sees when its files change."""
    assert main(["init", str(tmp_path / "kantor")]) == 0
    offices = Offices(tmp_path)
    return Desk(lambda: offices["kantor"], lambda: NOW)


def changed(words: str, others: str) -> bytes:
    """The shipped template, as somebody has changed it in Word."""
    parts = unpack(SHIPPED)
    assert words.encode() in parts[BODY]
    return pack({**parts, BODY: parts[BODY].replace(words.encode(), others.encode(), 1)})


def test_a_template_is_downloaded_changed_uploaded_and_put_back(program: TestClient, desk: Desk) -> None:
    assert program.get("/templat/sppbj.docx").content == SHIPPED.read_bytes()
    own = changed("{{ nama_paket }}", "{{ nama_paket }} yang dimaksud")
    assert "templatnya sendiri" in program.post("/templat/sppbj", files={"berkas": own}).text
    assert program.get("/templat/sppbj.docx").content == own
    assert desk.office().templates.files["sppbj"].read_bytes() == own
    assert "templat bawaan" in program.post("/templat/sppbj/bawaan").text
    assert program.get("/templat/sppbj.docx").content == SHIPPED.read_bytes()


def test_a_fault_is_told_in_its_paragraph_and_nothing_is_kept(program: TestClient) -> None:
    wrong = program.post("/templat/sppbj", files={"berkas": changed("{{ nama_paket }}", "{{ nama_pakett }}")})
    assert wrong.status_code == 422
    assert "<mark>nama_pakett</mark>" in wrong.text
    assert "Mungkin maksudnya `nama_paket`" in words_of(wrong.text, "ol")
    assert program.get("/templat/sppbj.docx").content == SHIPPED.read_bytes()


@pytest.mark.lama
def test_a_block_that_papers_share_is_checked_in_those_that_use_it(program: TestClient) -> None:
    (block,) = templates_directory().glob("blok/para_pihak*.docx")
    parts = unpack(block)
    wrong = pack({**parts, BODY: parts[BODY].replace(b"{{", b"{{ salah }}{{", 1)})
    refused = program.post("/templat/para_pihak", files={"berkas": wrong})
    assert (refused.status_code, "<mark>salah</mark>" in refused.text) == (422, True)
    refused = program.post("/templat/para_pihak", files={"berkas": pack({**parts, "word/vbaProject.bin": b"x"})})
    assert (refused.status_code, "makro" in refused.text) == (422, True)
    assert "templatnya sendiri" in program.post("/templat/para_pihak", files={"berkas": block.read_bytes()}).text


WORD = word_parts(line("{{ nama_paket }}"))
ENTITY = b"<!DOCTYPE x [<!ENTITY e SYSTEM 'file:///etc/passwd'>]>"


HOSTILE = {
    b"": "bukan berkas word",
    b"%PDF-1.4": "bukan berkas word",
    pack({**WORD, "word/bom.xml": bytes(100_000_000)}): "lebih besar dari",
    pack({**WORD, "../../../profil.yaml": b"x"}): "nama yang tidak wajar",
    pack({**WORD, BODY: ENTITY + WORD[BODY].replace(b"nama_paket", b"&e;")}): "doctype atau entity",
    pack({**WORD, "word/vbaProject.bin": b"x"}): "makro",
    pack(word_parts(line("{{ ''.__class__.__mro__ }}"))): "tidak diizinkan",
    pack(word_parts(line("{% include '/etc/passwd' %}"))): "tidak diizinkan",
}


def test_a_hostile_template_is_refused_in_words(program: TestClient) -> None:
    for content, words in HOSTILE.items():
        refused = program.post("/templat/sppbj", files={"berkas": ("../sppbj.docx", content)})
        said = words_of(refused.text, "isi").lower()
        assert (refused.status_code, words in said) == (422, True), said
    assert "templat bawaan" in program.get("/templat/sppbj").text, "nothing of it is kept"


def test_no_address_leads_out_of_the_templates(program: TestClient) -> None:
    for name in ("tidak-ada", "..%2Fprofil", "%2Fetc%2Fpasswd"):
        assert program.get(f"/templat/{name}.docx").status_code == 404
        assert program.post(f"/templat/{name}", files={"berkas": SHIPPED.read_bytes()}).status_code == 404


def test_the_page_lists_what_loading_changes(program: TestClient) -> None:
    date = '<w:p><w:fldSimple w:instr="DATE"><w:r><w:t>&lt;i&gt;2 April</w:t></w:r></w:fldSimple></w:p>'
    page = program.post("/templat/sppbj", files={"berkas": changed("<w:body>", f"<w:body>{date}")}).text
    assert "Tanggal otomatis menjadi teks tetap “&lt;i&gt;2 April”" in page
    assert "Disesuaikan" not in program.post("/templat/sppbj/bawaan").text
