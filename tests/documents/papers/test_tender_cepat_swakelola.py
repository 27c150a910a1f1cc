"""Tender cepat and swakelola: their decisions, sums, checks and papers."""

import re
import shutil
from datetime import date

import pytest

from pbj_rules import Office
from pbj_rules.runtime.resources import samples_directory
from tests.documents.checks.packages import OFFICE, changed
from tests.documents.reading_word import every_text
from tests.documents.validators import faults

CEPAT = "tender-cepat-lengkap"
OWN, AGENCY, ORMAS, GROUP = (f"swakelola-tipe-{kind}-lengkap" for kind in ("i", "ii", "iii", "iv"))


def read_last(case, paper):
    return every_text(OFFICE.prepare(case).render([paper])[-1].content).replace("\xa0", " ")


def make_case(day, bids, **facts):
    answers = {"kebutuhan_strategis": False} if day < "2025-04-30" else {"katalog_elektronik": "tidak-tersedia"}
    answers |= dict.fromkeys(("pelaku_usaha_terkualifikasi", "spesifikasi_rinci", "spek_rab_disetujui"), True)
    answers |= {"perlu_pendampingan": False, "jumlah_penawaran": bids, "jumlah_penawaran_perpanjangan": bids}
    package = {"nama": "Genset", "metode": "tender-cepat", "jenis": "barang", "pagu": 900_000_000}
    return {"kasus": "uji", "sop": "tender-seleksi", "tanggal": day, "paket": package, "fakta": answers | facts}


@pytest.mark.parametrize("name", [CEPAT, OWN, AGENCY, ORMAS, GROUP])
def test_complete_sample_issues_without_foreign_words(name, tmp_path):
    shutil.copytree(samples_directory().parent / "doc_templates" / "profil", tmp_path, dirs_exist_ok=True)
    (tmp_path / "contoh.yaml").rename(tmp_path / "profil.yaml")
    prepared = Office.open(tmp_path).prepare(changed(name, {}).to_dict())
    assert prepared.findings == ()
    foreign = "kuorum|sanggah|evaluasi teknis|prakualifikasi" + (
        "" if name == CEPAT else "|pokja|kelompok kerja|tender"
    )
    for paper in prepared.render(final=True):
        assert not re.findall(foreign, every_text(paper.content).lower()), paper.name
        if name == GROUP or "cepat" in paper.name:
            (tmp_path / paper.name).write_bytes(paper.content)
            assert faults(tmp_path / paper.name) == []


@pytest.mark.parametrize(
    ("day", "enough"), [("2021-02-01", 1), ("2021-02-02", 2), ("2022-07-04", 2), ("2025-04-30", 2), ("2026-09-21", 2)]
)
def test_bids_needed(day, enough):
    assert OFFICE.prepare(make_case(day, enough - 1)).result.status == "gagal"
    assert OFFICE.prepare(make_case(day, enough)).result.menunggu[0].fakta == "sebab_gagal_tender_cepat"


@pytest.mark.parametrize(("extended", "words"), [(True, "Setelah perpanjangan"), (False, "tidak diperpanjang")])
def test_failure_is_recorded(extended, words):
    text = read_last(make_case("2026-09-22", 1, penawaran_diperpanjang=extended), "ba-tender-gagal")
    assert "TENDER CEPAT GAGAL" in text
    assert words in text


def test_one_bid_is_reported_when_only_free_text_names_the_method():
    case = make_case("2022-07-04", 1) | {"regulasi": "berlaku"}
    del case["paket"]["metode"]
    case["paket"]["metode_pemilihan"] = "Tender Cepat"
    assert "tender-cepat-seharusnya-gagal" in [one.id for one in OFFICE.prepare(case).findings]


@pytest.mark.parametrize(("budget", "by_pa"), [(10**11, False), (10**11 + 1, True)])
def test_winner_and_appointer(budget, by_pa):
    text = read_last(changed(CEPAT, {"paket.pagu": budget}), "ba-penetapan-pemenang")
    assert "PT Contoh Enam" in text
    assert ("Nama PA Contoh" in text) == by_pa


def test_reserve_needs_no_verification():
    bid = {"nomor": "7/P", "tanggal": "2026-10-22", "harga": 520_000_000}
    reserve = {"nama": "PT Tujuh", "npwp": "00.777.888.9-735.000", "penawaran": bid}
    case = changed(CEPAT, {"penyedia[3]": reserve, "fakta.jumlah_penawaran": 3})
    assert "PT Tujuh" not in read_last(case, "ba-pembuktian")
    assert "Pemenang Cadangan" in read_last(case, "pengumuman-pemenang")


@pytest.mark.parametrize(
    ("price", "note", "asked"), [(444_000_000, None, False), (443_999_999, None, True), (443_999_999, "Wajar.", False)]
)
def test_low_price_is_examined(price, note, asked):
    case = changed(
        CEPAT, {"penyedia[2].penawaran.harga": price} | ({"isian.bahp.kewajaran_harga": note} if note else {})
    )
    assert [one.id for one in OFFICE.prepare(case).findings if "wajar" in one.id] == ["tender-cepat-kewajaran"] * asked


def test_swakelola_selects_no_supplier():
    result = OFFICE.prepare(changed(GROUP, {"sop": "persiapan-pemilihan"})).result
    assert {row.partition("/")[0] for row in result.jalur} == {"swakelola", "penentuan-metode"}


@pytest.mark.parametrize(
    ("name", "change", "words"),
    [
        (OWN, {}, r"Jumlah Diterima\W+Rp36.400.000"),
        (ORMAS, {}, r"Pembayaran Ini\W+Rp35.000.000"),
        (GROUP, {}, r"Sisa Dana\W+Rp1.500.000"),
        (GROUP, {"isian.pembayaran-swakelola[3].biaya_diakui": 140_000_000}, "Tidak ada kekurangan"),
    ],
)
def test_settlement(name, change, words):
    assert re.search(words, read_last(changed(name, change), "pembayaran-swakelola"))


def test_undated_instalment_is_not_the_settlement():
    papers = OFFICE.prepare(changed(ORMAS, {}, isian={})).render(["pembayaran-swakelola"])
    assert ["PERHITUNGAN AKHIR" in every_text(paper.content) for paper in papers] == [False, True]


def test_schedule_follows_the_planned_end():
    case = changed(OWN, {}, isian={"jadwal": {}, "kak-swakelola": {"selesai": date(2026, 11, 26)}})
    assert "(01/12/2026)" in read_last(case, "bast-swakelola")


@pytest.mark.parametrize(
    ("name", "place", "value", "check"),
    [
        (OWN, "isian.kak-swakelola.tenaga_ahli[2]", {"uraian": "ahli"}, "tenaga-ahli-melampaui"),
        (AGENCY, "isian.kak-swakelola.tenaga_ahli", [{"uraian": "ahli"}], "tenaga-ahli-melampaui"),
        (OWN, "paket.pagu", 37_999_999, "biaya-melampaui"),
        (OWN, "isian.laporan-swakelola[1].belanja[2].jumlah", 18_000_001, "biaya-melampaui"),
        (OWN, "isian.pembayaran-swakelola[1].pajak", 37_400_001, "biaya-melampaui"),
        (OWN, "isian.kak-swakelola.jumlah_rab", 39_000_000, "jumlah-tidak-cocok"),
        (OWN, "isian.laporan-swakelola[1].kemajuan", 99, "persen-tidak-cocok"),
        (OWN, "isian.penyelenggara.tim_pengawas[1].nama", "Nama Pelaksana Dua", "mengawasi-diri-sendiri"),
        (GROUP, "isian.pembayaran-swakelola[2].jumlah", 56_000_001, "biaya-melampaui"),
        (ORMAS, "isian.pembayaran-swakelola[2].tanggal", "2025-11-28", "tanggal-tidak-urut"),
        (GROUP, "isian.kontrak-swakelola.termin[1].persen", 50, "persen-tidak-cocok"),
        (CEPAT, "penyedia[1].penawaran.tahap_gugur", "teknis", "bukan-harga-terendah"),
        (CEPAT, "penyedia[2].pembuktian.sesuai", None, "tidak-lulus-verifikasi"),
        (CEPAT, "isian.undangan-tender-cepat.batas_akhir", "2026-10-24", "waktu-tidak-sesuai"),
    ],
)
def test_mistake_is_found(name, place, value, check):
    case = changed(name, {place: value})
    assert f"{case.sop}-{check}" in [one.id for one in OFFICE.prepare(case).findings]


@pytest.mark.parametrize(("deadline", "found"), [("2026-10-22", ["tender-cepat-tanggal-tidak-urut"]), (None, [])])
def test_a_bid_is_late_only_for_a_typed_deadline(deadline, found):
    values = {"penyedia[2].penawaran.tanggal": "2026-10-23", "isian.undangan-tender-cepat.batas_akhir": deadline}
    assert [one.id for one in OFFICE.prepare(changed(CEPAT, values)).findings] == found


def test_handover_before_the_report_is_refused():
    findings = OFFICE.prepare(changed(OWN, {"isian.bast-swakelola.tanggal": "2026-11-02"})).findings
    assert [one.tingkat for one in findings if "mendahului Laporan pelaksanaan swakelola" in one.pesan] == ["salah"]
