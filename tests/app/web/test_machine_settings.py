"""The page works whatever types the machine gives to files, and whether or not it has LibreOffice."""

import mimetypes
from io import BytesIO
from urllib.parse import urljoin
from zipfile import ZipFile

import pytest
from lxml import html

from pbj_rules.app.web.app import HERE
from pbj_rules.app.web.describing import WORD
from pbj_rules.documents.papers import pdf
from tests.app.web.application import KEY
from tests.app.web.workflow.purchases import FIRST, Screen
from tests.support.desk_fixtures import desk_for_purchases  # noqa: F401

TYPES = {".css": "text/css", ".js": "text/javascript", ".woff2": "font/woff2", ".LICENSE": "text/plain"}


def test_the_machines_content_types_are_ignored(program, monkeypatch):
    mimetypes.init()
    for suffix in (*TYPES, ".docx", ".xml", ".rels"):
        monkeypatch.setitem(mimetypes.types_map, suffix.lower(), "text/x-salah")
    assert mimetypes.guess_type("naskah.js")[0] == "text/x-salah"
    for file in (HERE / "static").iterdir():
        answer = program.get(f"/static/{file.name}")
        assert answer.headers["content-type"].partition(";")[0] == TYPES[file.suffix]
    assert program.get(answer.url, headers={"If-None-Match": answer.headers["etag"]}).status_code == 304
    assert program.get("/templat/sppbj.docx").headers["content-type"] == WORD
    assert b"x-salah" not in ZipFile(BytesIO(program.get("/api/daftar.xlsx").content)).read("[Content_Types].xml")


@pytest.mark.posix
def test_without_libreoffice_every_page_offers_word_and_says_how_to_get_pdf(browser, tmp_path, monkeypatch):
    def list_links(answer):
        return [urljoin(str(answer.url), link) for link in html.fromstring(answer.text).xpath("//a/@href")]

    def require_word(answer):
        (advice,) = html.fromstring(answer.text).xpath("//*[@data-tanpa-pdf]")
        assert "Save As › PDF" in advice.text
        assert "pasang LibreOffice" in advice.text
        assert "apt " not in answer.text
        assert not [link for link in list_links(answer) if ".pdf" in link]
        word = next(link for link in list_links(answer) if ".docx" in link or ".zip" in link)
        assert browser.get(word).content.startswith(b"PK")

    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(pdf, "_USUAL_PLACES", ())
    browser.get(f"/?kunci={KEY}")
    draft = Screen(browser).fill(FIRST).send("konsep").answer.url.path.split("/")[2]
    screen = Screen(browser).fill(FIRST | {"paket.nama": "Kertas"})
    number = screen.issue()
    pages = [screen.answer.url, f"/paket/{number}/naskah/kuitansi", f"/paket/{draft}/naskah/kuitansi"]
    pages.append(f"/paket/{number}/tahap?terbit=kuitansi")
    bookmarks = [f"/paket/{number}/naskah/kuitansi/cetakan.pdf", f"/paket/{number}/naskah.pdf?hanya=kuitansi"]
    for address in pages + bookmarks:
        require_word(browser.get(address))

    (tmp_path / "soffice").touch(0o755)
    for answer in map(browser.get, pages):
        assert "data-tanpa-pdf" not in answer.text
        assert [link for link in list_links(answer) if ".pdf" in link]
