"""The route's papers, repeated papers and removed drafts."""

import pytest

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.workflow.progress import papers_by_sop
from pbj_rules.errors import InputError
from tests.app.web.workflow.drafts import WHO, begin, issue


def test_contract_and_payment_come_and_go_with_their_steps(desk):
    route = {"kontrak", "ba-pembayaran"}
    assert not route & begin(desk).produced.keys()
    assert route & desk.answer(1, WHO, "anggaran_tersedia", True).produced.keys() == {"kontrak"}
    assert route <= desk.answer(1, WHO, "hasil_sesuai", True).produced.keys()
    assert "ba-pembayaran" not in desk.reconsider(1, WHO, "hasil_sesuai", 1, False).produced
    assert "ba-pembayaran" in desk.undo(1, WHO).produced
    desk.drafts.remove(1, WHO, "ba-pembayaran")
    assert "ba-pembayaran" not in desk.answer(1, WHO, "administrasi_sesuai", True).produced


def test_a_package_past_its_steps_is_offered_contract_and_payment(desk, program):
    file = begin(desk, anggaran_tersedia=True, hasil_sesuai=True).stored.file
    assert "" not in papers_by_sop(desk.package(1))
    assert "Tambah: " not in program.get("/paket/1").text
    desk.begin(file | {"kasus": "lama", "isian": {"sppbj": {"nomor": "1"}}}, WHO)
    assert program.get("/paket/2").text.count("Tambah: ") == 3  # construction also needs its first handover


def test_only_a_single_payment_takes_the_date_of_the_handover(desk):
    begin(desk, anggaran_tersedia=True, hasil_sesuai=True)
    package = desk.fill(1, WHO, {"isian.jadwal": {}, "isian.bast.tanggal": "2020-09-01"})
    assert str(package.case.isian["ba-pembayaran"]["tanggal"]) == "2020-09-01"
    payments = desk.drafts.add(1, WHO, "ba-pembayaran.2").case.isian["ba-pembayaran"]
    assert [one.get("tanggal") for one in payments] == [None, None]


@pytest.mark.parametrize("route", ["page", "api"])
def test_the_stage_of_a_failed_bid_may_come_before_its_reason(desk, program, route):
    begin(desk, anggaran_tersedia=True)
    desk.fill(1, WHO, {"penyedia": [{"nama": "CV Satu", "penawaran": {"harga": 5}}]})
    for name, text, expected in (
        ("tahap_gugur", "teknis", ("teknis", "Tidak lulus evaluasi teknis")),
        ("tahap_gugur", "harga", ("harga", "Tidak lulus evaluasi harga")),
        ("tahap_gugur", "", (None, None)),
        ("gugur", "Tanpa izin", (None, "Tanpa izin")),
        ("tahap_gugur", "kualifikasi", ("kualifikasi", "Tanpa izin")),
        ("gugur", "", (None, None)),
    ):
        if route == "page":
            Filling(desk, 1, "sppbj", WHO).type({f"penyedia[1].penawaran.{name}": text}, {})
        else:
            program.patch("/api/kasus/1", json={f"penyedia[1].penawaran.{name}": text or None}).raise_for_status()
        bid = desk.package(1).stored.file["penyedia"][0]["penawaran"]
        assert (bid.get("tahap_gugur"), bid.get("gugur")) == expected


def test_papers_are_added_again_and_drafts_removed(desk, program):
    begin(desk, anggaran_tersedia=True)
    for name in ("daftar-hadir", "daftar-hadir.2", "daftar-hadir.3"):
        assert f'value="{name}"' in program.get("/paket/1").text
        for _ in range(2):  # a double click adds one
            assert "Hapus konsep" in program.post("/paket/1/pelengkap", data={"naskah": name}).text
        if name == "daftar-hadir":
            desk.fill(1, WHO, {"pejabat.pokja": [{"nama": "Ani", "jabatan": "Ketua"}]})
            issue(desk, 1, name)
    assert "Tambah satu lagi" in program.get("/paket/1/naskah/daftar-hadir").text
    before = desk.fill(1, WHO, {"isian.daftar-hadir[3].nomor": "C"})
    with pytest.raises(InputError, match="ada 3"):
        desk.fill(1, WHO, {"isian.daftar-hadir.nomor": "X"})
    for _ in range(2):
        program.post("/paket/1/naskah/daftar-hadir.2/hapus", data={"revisi": before.revision})
    assert desk.package(1).stored.file["isian"]["daftar-hadir"][1:] == [{"nomor": "C"}]
    assert desk.undo(1, WHO).stored.file == before.stored.file
    for name in ("daftar-hadir.1", "kontrak", "sppbj"):
        assert program.post(f"/api/kasus/1/naskah/{name}/hapus").json()["kesalahan"][0]["kode"] == "naskah-tetap"
    for name in ("daftar-hadir.9", "kontrak.2", "sppbj.2", "tidak-ada"):
        assert program.post("/api/kasus/1/pelengkap", json={"naskah": name}).status_code == 422


def test_the_instalment_table_is_started_on_the_contract(desk):
    assert "isian.kontrak.termin" in Sheet(begin(desk, anggaran_tersedia=True), "kontrak").empty_tables
    sheet = Filling(desk, 1, "kontrak", WHO).change_rows("isian.kontrak.termin[1]", "tambah", {})
    assert {"isian.kontrak.termin[1].tahapan", "isian.kontrak.termin[1].persen"} <= set(sheet.blanks)
    assert "isian.kontrak.termin" not in sheet.empty_tables
