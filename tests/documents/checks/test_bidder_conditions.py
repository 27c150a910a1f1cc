"""Checks read a bidder's derived result, need no excuse to speak, and recall the conditions set on bidders."""

import pytest

from pbj_rules import with_values
from tests.documents.checks.packages import OFFICE, changed, package
from tests.documents.guards.cases import list_findings, list_warned
from tests.office.hosting.cases import build_firm, prepare_hosted, read_text

RESULT = "ba-hasil-langsung"
ABOVE_HPS = "penawaran-di-atas-hps"
DOMICILE = "domisili-peserta-belum-diperiksa"
NEAREST = "fakta.penyedia_terdekat"
CAUSE = "Penyedia tidak bersedia menurunkan harganya"

SOLE_FIRM = with_values(
    package("spk-lengkap-barang"),
    {
        "paket.hps": 117_216_000,
        "isian.hps.rincian[1].harga_satuan": 2_640_000,
        "fakta.hasil_penawaran": "tidak-sepakat",
        "penyedia[1].penawaran.harga": 119_500_000,
        "penyedia[1].penawaran.harga_negosiasi": None,
        f"isian.{RESULT}.sebab_gagal": CAUSE,
        **dict.fromkeys(("fakta.hasil_disetujui", "fakta.anggaran_tersedia", "fakta.hasil_sesuai")),
        **dict.fromkeys(("isian.kontrak", "isian.ba-pemeriksaan-hasil", "isian.bast", "isian.ba-pembayaran")),
    },
)
SECOND_FIRM = with_values(
    package("spk-lengkap-konstruksi-diulang"),
    {
        "penyedia[1].penawaran.harga": 335_000_000,
        "penyedia[1].penawaran.gugur": None,
        "penyedia[1].penawaran.tahap_gugur": None,
        "penyedia[2].penawaran.peringkat": None,
        f"isian.{RESULT}[1].sebab_gagal": CAUSE,
    },
)
LOCAL_WORKS = {
    "kasus": "gedung",
    "sop": "tender-seleksi",
    "regulasi": "berlaku",
    "tanggal": "2027-01-04",
    "paket": {"jenis": "konstruksi", "pagu": 1_500_000_000},
    "fakta": {
        "penyedia_terdekat": "kabupaten-kota",
        "tanggal_pengumuman": "2027-01-04",
        "perubahan_dokumen": [],
        "jumlah_penawaran": 3,
        "pemilik_manfaat_sama": False,
    },
    "penyedia": [{**build_firm(1, "CV Uji Satu"), "alamat": "Kota Banjarmasin", "penawaran": {"memenuhi": True}}],
    "isian": {"ba-evaluasi": {"tanggal": "2027-01-25"}},
}


def select_findings(case, check):
    return [finding for finding in OFFICE.check(case) if finding.id == check]


@pytest.mark.parametrize(
    ("case", "cited", "results"),
    [
        (SOLE_FIRM, ["undangan-langsung.1"], ["gugur"]),
        (SECOND_FIRM, ["undangan-langsung", "ba-evaluasi", "ba-klarifikasi-negosiasi"], ["gugur", "pemenang"]),
    ],
    ids=["sole firm", "second firm"],
)
def test_a_negotiation_that_failed_above_the_estimate_is_issued(case, cited, results):
    assert list_findings(case) == []
    assert [firm.hasil for firm in OFFICE.evaluate(case).peserta] == results
    papers = prepare_hosted(case).render([*cited, RESULT], final=True)
    records = [paper for paper in papers if paper.id == RESULT]
    assert len(records) == len(results)
    assert CAUSE in read_text(records[0])


def test_a_price_that_was_agreed_above_the_estimate_is_still_an_error():
    case = with_values(SOLE_FIRM, {"fakta.hasil_penawaran": "disepakati"})
    assert [finding.tingkat for finding in select_findings(case, ABOVE_HPS)] == ["salah"]


def test_a_winner_whose_rank_is_derived_needs_its_proof_of_qualification():
    ranks = ("penyedia[2].penawaran.peringkat", "penyedia[3].penawaran.peringkat")
    case = changed("barang", {"tanggal": "2026-09-22"}, ranks)
    winner, reserve = select_findings(case, "pemenang-tanpa-pembuktian")
    assert "PT Contoh Enam (peringkat 1)" in winner.pesan
    assert "PT Contoh Tujuh (peringkat 2)" in reserve.pesan


@pytest.mark.parametrize(
    ("answer", "levels"),
    [
        ({}, ["periksa"]),
        ({"fakta.aset_dikuasai_pengguna": False}, ["salah"]),
        ({"fakta.aset_dikuasai_pengguna": True}, []),
    ],
)
def test_an_order_of_services_without_a_bond_needs_its_excuse(answer, levels):
    case = changed("katalog-lengkap-berjaminan", {"paket.jenis": "jasa-lainnya", **answer}, ("isian.kontrak.jaminan",))
    assert [finding.tingkat for finding in select_findings(case, "pesanan-tanpa-jaminan")] == levels


def test_the_question_on_domicile_says_whom_it_shuts_out():
    case = with_values(package("konstruksi-7-5-miliar-untuk-provinsi"), {NEAREST: None})
    (question,) = OFFICE.engine.questions(OFFICE.engine.read(case))
    assert question.fakta == "penyedia_terdekat"
    assert "“Kabupaten/kota” menutup pemilihan bagi Penyedia dari luar kabupaten/kota itu" in question.pertanyaan
    assert "“Provinsi” menutupnya bagi Penyedia dari provinsi lain" in question.pertanyaan
    assert "“Luar provinsi” membukanya bagi semua" in question.pertanyaan


@pytest.mark.parametrize(
    ("values", "area"),
    [
        ({}, "kabupaten/kota"),
        ({"paket.pagu": 2_000_000_000}, "kabupaten/kota"),
        ({"paket.pagu": 2_000_000_001}, "provinsi"),
        ({"paket.pagu": 7_500_000_000}, "provinsi"),
        ({NEAREST: "provinsi"}, "provinsi"),
    ],
)
def test_the_evaluation_recalls_the_area_of_a_local_tender(values, area):
    (finding,) = select_findings(with_values(LOCAL_WORKS, values), DOMICILE)
    assert finding.tingkat == "periksa"
    assert f"gugurkan yang dari luar {area} itu" in finding.pesan
    assert "Banjarmasin" not in finding.pesan


@pytest.mark.parametrize(
    "values", [{NEAREST: "luar-provinsi"}, {"paket.pagu": 7_500_000_001}, {"paket.jenis": "barang"}]
)
def test_a_tender_that_is_open_to_all_has_no_reminder(values):
    assert select_findings(with_values(LOCAL_WORKS, values), DOMICILE) == []


def test_the_reminder_reaches_the_signer_of_the_evaluation():
    (minutes,) = OFFICE.render(LOCAL_WORKS, only=["ba-evaluasi"])
    assert list_warned(minutes).count((DOMICILE, "periksa")) == 1
