"""Attachments, the auditor's ZIP and the register."""

import io
import zipfile
from hashlib import sha256
from posixpath import dirname, join
from urllib.parse import unquote

import pytest
from lxml.html import fromstring
from openpyxl import load_workbook

from pbj_rules import Desk, InputError, Office
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.records.file_types import validate_file
from pbj_rules.documents.ooxml.packing import pack
from pbj_rules.office.backup import restore
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.pages import words_of
from tests.app.web.records.cases import desk_in_july  # noqa: F401
from tests.support.staff import load_tender, staff_office

PDF, PNG, WHO = b"%PDF-1.4\n\xff\x00\n%%EOF", b"\x89PNG\r\n\x1a\n0", "Staf"
WORD = {"[Content_Types].xml": b"", "word/document.xml": b""}


def begin_failed(desk, **paket):
    file = (
        desk.office()
        .engine.read(samples_directory() / "tender-seleksi/gagal-dengan-berita-acara-lengkap.yaml")
        .to_dict()
    )
    file["isian"]["pengumuman-tender"].pop("nomor", None)
    file["paket"] |= paket
    return desk.issue(desk.begin(file, WHO).id, WHO, "pengumuman-tender")


def announce_again(desk):
    announcement = desk.package(1).file["isian"]["pengumuman-tender"]
    desk.rounds.start(1, WHO, "tender-ulang", "Peserta <kurang>")
    desk.fill(1, WHO, {"isian.pengumuman-tender": announcement, "paket.kode_tender": "7654321"})
    return desk.issue(1, WHO, "pengumuman-tender")


def unzip(content):
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


@pytest.mark.parametrize(
    ("name", "content", "stored"),
    [
        ("C:\\Pindaian\\SPK 1.PDF", PDF, "SPK 1.PDF"),
        ('../a:"b"\r\n.pdf', PDF, "a__b_ .pdf"),
        ("foto.jpg", PNG, "foto.jpg.png"),
        ("", PDF, "lampiran.pdf"),
        ("é" * 300 + ".pdf", PDF, "é" * 60 + ".pdf"),
        ("kak", pack(WORD), "kak.docx"),
        ("penawaran.zip", pack({"a.pdf": PDF}), "penawaran.zip"),
    ],
    ids=range(7),
)
def test_the_stored_name_is_safe_and_fits_the_content(name, content, stored):
    assert validate_file(name, content)[0] == stored


def test_limits_refuse_and_store_nothing(desk, program, monkeypatch):
    desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, WHO)
    monkeypatch.setattr("pbj_rules.app.records.attachments.MAX_PACKAGE_MB", 20)
    largest = PDF.ljust(20 * 2**20)
    for content in (
        b"",
        b"<html>%PDF-",
        b"MZ",
        pack(WORD)[:40],
        pack(WORD | {"word/vbaProject.bin": b""}),
        largest + b" ",
    ):
        assert program.post("/api/kasus/1/lampiran?nama=a.pdf", content=content).status_code == 422
    assert program.post("/api/kasus/1/lampiran?untuk=entah", content=PDF).status_code == 422
    assert desk.package(1).revision == 1
    assert program.post("/api/kasus/1/lampiran", content=largest).status_code == 201
    assert "akan melebihi 20 MB" in program.post("/paket/1/lampiran", files={"berkas": ("b.pdf", PDF)}).text


def test_an_attachment_is_downloaded_backed_up_and_removed_with_a_reason(desk, program, tmp_path):
    begin_failed(desk)
    for _ in range(2):
        page = program.post("/paket/1/lampiran", files=[("berkas", ("Foto – 0%.png", PNG)), ("berkas", ("b.pdf", PDF))])
    assert "Sudah dilampirkan (2)" in page.text
    photo = desk.attachments.find(1, "foto – 0%")
    address = f"/api/kasus/1/lampiran/{photo.id}"
    answer = program.get(address)
    assert (answer.content, answer.headers["content-disposition"][:11]) == (PNG, "attachment;")
    assert desk.back_up(tmp_path / "cadangan.sqlite").counts["lampiran"] == 2
    assert program.delete(address).status_code == 422
    assert program.delete(f"{address}?alasan=Buram").status_code == 200
    assert program.get(address).status_code == 404
    assert "“Foto – 0%.png” dihapus: Foto atau berkas lain" in words_of(program.get("/paket/1/riwayat").text, "main")
    assert desk.history(1)[0].reason == "Buram"
    restore(tmp_path / "cadangan.sqlite", tmp_path / "pulih")
    assert Desk.open(tmp_path / "pulih").attachments.read(1, photo.id) == (photo, PNG)


def test_the_zip_holds_every_round_and_links_all_its_files(desk, program):
    first = begin_failed(desk)
    page = program.post("/paket/1/lampiran", data={"untuk": "dok-penawaran"}, files={"berkas": ("CV #1 50%.pdf", PDF)})
    assert fromstring(page.text).xpath("//option[@selected]/@value") == ["dok-penawaran"]
    assert "dok-penawaran" not in {one.dokumen for one in desk.attachments.list_missing(1)}
    cited = desk.package(1).result.keputusan[-1].kutipan
    second = announce_again(desk)
    scan = desk.attachments.add(1, WHO, "pindaian.pdf", PDF, to=first.kode)
    files = unzip(program.get("/api/kasus/1/arsip.zip").content)
    papers = {dirname(name): content for name, content in files.items() if name.endswith(".docx")}
    assert papers == {"putaran-1": first.content, "putaran-2": second.content}
    assert files[f"putaran-1/lampiran/{scan.id}-pindaian.pdf"] == PDF
    links = {
        join(dirname(name), unquote(link))
        for name in ("indeks.html", "putaran-2/rincian.html")
        for link in fromstring(files[name]).xpath("//@href[not(starts-with(., '#'))]")
    }
    assert links == files.keys() - {"indeks.html", "putaran-2/hasil.json"}
    index = files["indeks.html"].decode()
    assert " ".join(cited.split()) in words_of(index, "putaran-1")
    assert "Peserta <kurang>" in words_of(index, "riwayat")
    assert [one.nomor in words_of(index, "kurang") for one in (first, second)] == [False, True]
    sums = files.pop("SHA256SUMS").decode().splitlines()
    assert set(sums) == {f"{sha256(content).hexdigest()}  {name}" for name, content in files.items()}


def test_a_broken_package_still_gives_its_files(desk, program):
    paper = begin_failed(desk)
    desk.attachments.add(1, WHO, "a.pdf", PDF, to="pengumuman-tender")
    with desk.office().store.writing() as kept:
        kept.connection.exec_driver_sql("UPDATE berkas SET isi = json_set(isi, '$.sop', 'entah')")
    files = unzip(desk.attachments.export(1))
    assert {paper.content, PDF} <= set(files.values())
    assert b"tidak dapat diperiksa" in files["indeks.html"]
    assert "a.pdf" in program.get("/paket/1/lampiran").text


def test_bids_and_the_hps_stay_secret_in_lists_history_and_zip(desk, monkeypatch):
    desk = staff_office(Office(desk.office()), monkeypatch)
    desk.begin(load_tender(), WHO)
    for target in ({"to": "dok-penawaran"}, {"to": "hps"}, {"secret": True}):
        hidden = desk.attachments.add(1, WHO, "tersegel.pdf", PDF + b"tersegel", **target)
    public = desk.attachments.add(1, WHO, "dpa.pdf", PDF, to="dpa")
    desk.accounts.separate_duties("administrator")
    limited = desk.as_account("ukpbj").attachments
    assert (limited.list(1), limited.find(1, "tersegel")) == ((public,), None)
    with pytest.raises(InputError):
        limited.read(1, hidden.id)
    with pytest.raises(NotAllowedError):
        limited.add(1, WHO, "a.pdf", PDF, to="dok-penawaran")
    with pytest.raises(NotAllowedError):
        desk.as_account("ppk").attachments.remove(1, WHO, public.id, "Bukan milik saya")
    for login, sees in (("ukpbj", False), ("auditor", True)):
        text = b"".join(unzip(desk.as_account(login).attachments.export(1)).values()).replace(b".", b"")
        assert [word in text for word in (b"tersegel", b"512000000", b"2318000000")] == [sees] * 3


def test_the_register_is_searched_paged_and_exported_as_text(desk, program, monkeypatch):
    monkeypatch.setattr("pbj_rules.app.records.numbers._PAGE_SIZE", 1)
    first = begin_failed(desk, nama="=1+1 Meja")
    second = announce_again(desk)
    page = program.get("/nomor?cari=MEJA+pengumuman&tahun=").text
    assert second.nomor in words_of(page, "register")
    page = program.get(fromstring(page).xpath("//a[@rel='next']/@href")[0]).text
    assert first.nomor in words_of(page, "register")
    assert "Lebih lama" not in page
    for query in ("cari=%25", "cari=kursi", "tahun=1999"):
        assert program.get(f"/api/nomor?{query}").json() == {"nomor": [], "berikut": None}
    assert program.get("/nomor?tahun=lalu").status_code == 422
    _, *rows = load_workbook(io.BytesIO(program.get("/api/nomor.xlsx?cari=meja").content)).active
    found = [(row[0].value, row[3].value, row[3].data_type, row[6].value) for row in rows]
    assert found == [(one.nomor, "=1+1 Meja", "s", None) for one in (first, second)]
