"""A paper is filled in on its own page: typed, pasted, taken back, issued, corrected."""

from __future__ import annotations

import os
from html import unescape
from pathlib import Path
from re import findall
from typing import Any

import pytest
from lxml import html
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.editor.forms import Clerk, read_ticks
from tests.support.yaml_files import load_yaml

SAMPLE = samples_directory() / "proses-utama" / "tender-yang-diketik.yaml"
DIRECT = samples_directory() / "pengadaan-langsung" / "spk-lengkap-barang.yaml"


@pytest.fixture
def clerk(desk: Desk, program: TestClient) -> Clerk:
    """At the minutes of the selection's result, of which nothing is typed yet."""
    file = load_yaml(SAMPLE.read_text("utf-8"))
    del file["isian"]["bahp"]
    return Clerk(program, f"/paket/{desk.begin(file, 'Staf Contoh').id}/naskah/bahp")


def test_a_blank_is_typed_as_people_write_and_the_sheet_comes_back(clerk: Clerk) -> None:
    assert "isian lagi" in clerk.sees()
    answer = clerk.types("isian.bahp.tanggal", "7 ags 2020")
    assert answer.status_code == 200, answer.text
    assert "tujuh bulan Agustus tahun dua ribu dua puluh" in answer.json()["lembar"]
    assert clerk.values()["isian.bahp.tanggal"]["isi"] == "7 Agustus 2020"


def test_what_is_not_understood_is_refused_in_words(clerk: Clerk) -> None:
    refused = clerk.types("isian.bahp.tanggal", "31 April 2020")
    assert "tidak ada dalam kalender. Tulis tanggal" in refused.json()["salah"]


def test_nobody_overwrites_what_somebody_else_changed(clerk: Clerk) -> None:
    clerk.types("isian.bahp.tempat", "Aula")
    overtaken = clerk.types("isian.bahp.tempat", "Ruang Rapat")
    assert "Staf Contoh mengubahnya menjadi “Aula”" in overtaken.json()["salah"]
    assert overtaken.json()["kini"] == "Aula"
    late = {"tempat": "isian.bahp.tempat", "nilai": "Ruang Rapat", "dulu": ""}
    refused = clerk.client.post(f"{clerk.paper}/isi", data=late)
    assert (refused.status_code, ": tempat: Staf Contoh mengubahnya menjadi “Aula”" in refused.text) == (412, True)
    assert "Ruang Rapat" in clerk.types("isian.bahp.tempat", "Ruang Rapat", before="Aula").json()["lembar"]


MEETING, ROWS = "isian.bahp.tempat", "isian.bahp.ringkasan"


@pytest.mark.parametrize(
    ("what", "sent", "told"),
    [
        ("isi", {"tempat": MEETING, "nilai": "Aula", "dulu": "karangan"}, "Sudah diubah sejak Anda melihatnya"),
        ("isi", {"tempat": [MEETING, "paket.nama"], "nilai": "Aula", "dulu": ""}, "rusak di jalan"),
        ("isi", {"tempat": f"{ROWS}[{'9' * 5000}].tahapan", "nilai": "x", "dulu": ""}, "bukan tempat"),
        ("baris", {"baris": f"{ROWS}[{'9' * 30}]", "buat": "tambah"}, "tidak ada pada naskah"),
        ("baris", {"baris": f"{ROWS}[1]", "buat": "karangan"}, "tidak sesuai"),
        ("tempel", {"tempat": f"{ROWS}[1].karangan", "teks": "a\tb"}, "tidak ada pada naskah"),
        ("terbit", {"pemeriksaan": ["a", "b"], "alasan": "x"}, "rusak di jalan"),
    ],
)
def test_what_no_page_of_ours_sends_is_refused_in_words(
    clerk: Clerk, what: str, sent: dict[str, Any], told: str
) -> None:
    refused = clerk.client.post(f"{clerk.paper}/{what}", data=sent)
    assert (refused.status_code // 100, told in refused.text) == (4, True), refused.text


def test_a_paper_that_the_package_no_longer_has_is_missed_in_words(clerk: Clerk) -> None:
    for gone in ("ba-keadaan-kahar", "bahp.x"):
        refused = clerk.client.post(f"{clerk.at(gone).paper}/koreksi", data={"sebab": "nama salah ditulis"})
        assert (refused.status_code, "Paket ini tidak menghasilkan naskah itu" in refused.text) == (404, True)


def test_rows_are_pasted_under_their_headings(clerk: Clerk) -> None:
    table = "No\tTanggal\tTahapan\tHasil tahapan\tKeterangan\n1\t20/7/2020\tPengumuman\tDiumumkan\tx\n"
    table += "2\t31/7/2020\tPembukaan\tEmpat penawaran\t"
    pasted = clerk.does("tempel", tempat="isian.bahp.ringkasan[1].tahapan", teks=table)
    assert "2 baris ditempel. Tidak dipakai: Keterangan." in pasted.json()["samping"]
    values = clerk.values()
    assert values["isian.bahp.ringkasan[2].tahapan"]["isi"] == "Pembukaan"
    assert values["isian.bahp.ringkasan[2].tanggal"]["isi"] == "31 Juli 2020"


def test_a_row_is_added_taken_away_and_taken_back(clerk: Clerk) -> None:
    rows = "isian.bahp.hal_khusus"
    clerk.types(f"{rows}[1].uraian", "hujan lebat")
    clerk.does("baris", baris=f"{rows}[1]", buat="tambah")
    clerk.types(f"{rows}[2].uraian", "listrik padam")
    clerk.does("baris", baris=f"{rows}[1]", buat="hapus")
    assert "hujan lebat" not in clerk.sees()
    clerk.does("urung")
    assert "hujan lebat" in clerk.sees()
    assert "listrik padam" in clerk.sees()


def test_a_bidder_is_added_with_or_without_a_name(clerk: Clerk) -> None:
    assert "salah" not in clerk.does("baris", baris="penyedia[4]", buat="tambah").json()
    clerk.does("urung")
    added = clerk.does(
        "baris",
        baris="penyedia[4]",
        buat="tambah",
        kolom=["nama", "penawaran.harga"],
        nilai=["CV Contoh Baru", "2,3 M"],
    )
    assert "CV Contoh Baru" in added.json()["lembar"]


def test_a_paper_that_waits_for_the_goods_of_the_contract_leads_to_them(program: TestClient) -> None:
    case = {"kasus": "termin", "sop": "pelaksanaan-kontrak", "tanggal": "2020-08-03"}
    begun = program.post("/api/kasus", json={**case, "isian": {"ba-pemeriksaan-termin": {}}}).json()
    clerk = Clerk(program, f"/paket/{begun['id']}/naskah/ba-pemeriksaan-termin")
    (way,) = findall(r'<li><a href="([^"]*)">Kontrak: daftar barang', clerk.sees())
    fields = program.get(unescape(way)).text
    assert 'name="tambah" value="isian.kontrak.barang[1]"' in fields
    (upload,) = findall(r'href="([^"]*barang)">Ambil dari tabel', fields)
    assert "Daftar barang dari tabel" in program.get(upload).text
    answer = clerk.types("isian.ba-pemeriksaan-termin.pekerjaan[1].kini", "40")
    assert "salah" not in answer.json()


def test_a_complete_paper_leaves_is_locked_and_can_be_corrected(clerk: Clerk) -> None:
    at = clerk.at("bapp")
    assert "Menunggu naskah lain" in at.sees()
    at.types("isian.sk-pokja.nomor", "47 Tahun 2020")
    at.types("isian.bapp.tanggal", "27 Juli 2020")
    issued = at.issues(**read_ticks(at.client, at.paper))
    assert issued.status_code == 200, issued.text
    page = at.sees()
    assert "Terbit" in page
    assert "Kode verifikasi" in page
    assert at.values() == {}
    assert "koreksi-tertunda" not in page
    clerk.types("paket.nama", "Pengadaan Mobil Ambulans", before="Pengadaan Mobil Ambulans Puskesmas")
    assert "Pengadaan Mobil Ambulans Puskesmas → Pengadaan Mobil Ambulans" in at.sees()
    for _ in range(2):  # clicked twice
        assert at.does("koreksi", sebab="nama paket salah ditulis").status_code == 200
    assert at.values()


def test_what_a_check_calls_wrong_leaves_with_a_reason_alone(clerk: Clerk) -> None:
    at = clerk.at("bapp")
    at.types("isian.sk-pokja.nomor", "47 Tahun 2020")
    at.types("isian.sk-pokja.tanggal", "8 Juli 2020")
    at.types("isian.bapp.tanggal", "7 Juli 2020")
    page = at.sees()
    assert "yang dirujuk atau dinilainya. Mengapa kali ini memang benar?" in page
    refused = at.issues()
    assert refused.status_code == 422
    assert "Belum dapat diterbitkan" in refused.text
    checks = findall(r'name="pemeriksaan" value="([^"]+)"', page)
    reasons = ["SK lama masih berlaku"] * len(checks)
    ticks = read_ticks(at.client, at.paper)  # its date is after the clerk's today
    issued = at.issues(pemeriksaan=checks, alasan=reasons, **ticks)
    assert issued.status_code == 200, issued.text
    assert "Terbit dengan alasan: SK lama masih berlaku" in at.sees()


def test_what_a_check_calls_right_takes_its_place_with_one_click_and_is_taken_back(clerk: Clerk) -> None:
    estimate, tax = clerk.at("hps"), "isian.hps.ppn"
    wrong = estimate.types(tax, "900 juta", estimate.values()[tax]["dulu"]).json()["samping"]
    (offered,) = html.fromstring(wrong).find_class("tulis")
    mended = estimate.does("isi", **dict(offered.form_values())).json()["samping"]
    assert html.fromstring(mended).find_class("tulis") == []
    assert "PPN dalam HPS tertulis Rp900.000.000" in estimate.does("urung").json()["samping"]


@pytest.mark.needs("LibreOffice")
def test_a_paper_is_seen_as_it_will_be_printed(clerk: Clerk) -> None:
    printed = clerk.client.get(f"{clerk.paper}/cetakan.pdf")
    assert printed.headers["content-type"] == "application/pdf"
    assert printed.content.startswith(b"%PDF-")


@pytest.mark.posix
def test_without_a_print_view_the_word_file_helps(
    clerk: Clerk, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    program = tmp_path / "soffice"
    program.write_text("#!/bin/sh\n")
    program.chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    refused = clerk.client.get(f"{clerk.paper}/cetakan.pdf")
    assert refused.status_code == 422
    assert "Unduh berkas Word naskah ini, lalu lihat cetakannya" in refused.text


def test_a_save_that_takes_the_paper_away_says_so_and_can_be_undone(desk: Desk, program: TestClient) -> None:
    clerk = Clerk(program, f"/paket/{desk.begin(DIRECT, 'Staf Contoh').id}/naskah/hps")

    answer = clerk.types("paket.hps", "900 juta", clerk.values()["paket.hps"]["dulu"]).json()

    assert answer["lembar"] == ""
    assert "tersimpan" in answer["samping"]
    assert "data-urung" in answer["samping"]
    assert clerk.does("urung").json()["lembar"]
