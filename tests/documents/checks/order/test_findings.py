"""Acts out of order or against quoted law draw a finding, and proposals do not."""

import pytest

from pbj_rules import with_values
from tests.app.web.forms import load_sample
from tests.documents.checks.order.cases import OFFICE, build_goods, build_works, find_day, find_levels
from tests.documents.checks.packages import changed

FAILED = {
    "fakta.sebab_gagal": "tidak-ada-yang-lulus", "fakta.tender_ulang": False, "fakta.penawaran_ulang": False,
    "penyedia[1].penawaran.gugur": "Peralatan kurang", "penyedia[1].penawaran.tahap_gugur": "teknis",
}  # fmt: skip
APPEAL = {
    "paket.jenis": "konstruksi", "fakta.penyedia_terdekat": "kabupaten-kota", "fakta.ada_sanggah": True,
    "fakta.sanggah_diterima": False, "fakta.sanggah_banding": "ditolak",
    "isian.jawaban-sanggah": {
        "tanggal": "2026-11-18", "penyanggah": "PT Contoh Ulin", "nomor_sanggah": "1/S",
        "tanggal_sanggah": "2026-11-13",
    },
    "isian.jawaban-sanggah-banding": {"tanggal_sanggah_banding": "2026-11-23", "tanggal": "2026-12-07"},
}  # fmt: skip
HALTED = "tender-berjalan-selama-sanggah-banding"
LODGED = "isian.jawaban-sanggah-banding.tanggal_sanggah_banding"


def test_the_failure_minutes_are_proposed_after_the_evaluation():
    case = build_works(FAILED, [900_000_870])
    assert find_day(case, "ba-evaluasi") <= find_day(case, "ba-tender-gagal") < "2027-05-01"


def test_a_tender_cannot_fail_before_it_is_announced():
    case = build_works(FAILED | {"isian.ba-tender-gagal.tanggal": "2027-03-01"}, [900_000_870])
    assert find_levels(case)["gagal-sebelum-batas-akhir"] == "periksa"


def test_a_handover_before_the_work_starts_warns():
    changes = {
        "fakta.hasil_sesuai": True, "isian.kontrak": {"tanggal": "2027-05-03", "mulai": "2027-05-14", "masa_hari": 90},
        "isian.ba-pemeriksaan-hasil.permohonan_tanggal": "2027-05-10", "isian.bast.tanggal": "2027-05-10",
    }  # fmt: skip
    assert find_levels(build_works(changes))["serah-terima-sebelum-mulai"] == "periksa"


def test_objections_may_close_on_the_monday_of_the_sppbj():
    case = build_works({"isian.ba-penetapan-pemenang.tanggal": "2027-04-20", "isian.sppbj.tanggal": "2027-04-26"})
    assert find_day(case, "pengumuman-pemenang", "sanggah_akhir") == "2027-04-26"
    assert "salah" not in find_levels(case).values()


def test_proposals_wait_for_the_answer_to_an_appeal():
    case = build_goods(APPEAL)
    for paper in ("laporan-hasil-pemilihan", "sppbj", "kontrak"):
        assert "2026-12-07" <= find_day(case, paper) <= "2026-12-31"
    assert [check for check in find_levels(case) if "sanggah" in check or "mendahului" in check] == []


@pytest.mark.parametrize(
    ("place", "day", "check", "level"),
    [
        ("isian.sppbj.tanggal", "2026-11-26", HALTED, "salah"),
        (LODGED, "2026-12-08", "naskah-mendahului-peristiwanya", "periksa"),
        (LODGED, "2026-11-24", "sanggah-banding-di-luar-waktunya", "periksa"),
    ],
)
def test_a_typed_date_must_fit_the_appeal(place, day, check, level):
    assert find_levels(with_values(build_goods(APPEAL), {place: day}))[check] == level


def test_a_finding_about_numbers_does_not_hide_the_order_of_acts():
    case = changed("jalan", {"isian.penyerahan-ke-pa.tanggal": "2020-10-15"})
    assert "naskah-mendahului-peristiwanya" in find_levels(case)


def test_a_report_cannot_list_later_answers():
    case = load_sample("tender-seleksi/sanggah-banding-dengan-naskah-lengkap")
    early = with_values(case, {"isian.laporan-hasil-pemilihan.tanggal": "2020-09-03"})
    assert {HALTED, "naskah-mendahului-peristiwanya"} <= find_levels(early).keys()


@pytest.mark.parametrize(
    ("place", "value", "check"),
    [
        ("penyedia[1].skala", "non-kecil", "paket-usaha-kecil-untuk-non-kecil"),
        ("isian.kontrak.jenis", "Waktu Penugasan", "jenis-kontrak-bukan-untuk-jenis-ini"),
    ],
)
def test_small_works_with_an_unfit_firm_or_contract_warn(place, value, check):
    assert find_levels(build_works({place: value}))[check] == "periksa"


@pytest.mark.parametrize(
    ("is_pa", "day", "is_late"), [(False, 23, False), (False, 24, True), (True, 24, False), (True, 25, True)]
)
def test_a_late_rejection_of_the_result_warns(is_pa, day, is_late):
    changes = {
        "fakta.hasil_disetujui": False, "fakta.pa_merangkap_ppk": is_pa,
        "isian.laporan-hasil-pemilihan.tanggal": "2026-11-16", "isian.keputusan-reviu-hasil.tanggal": f"2026-11-{day}",
    }  # fmt: skip
    assert ("penolakan-hasil-terlambat" in find_levels(build_goods(changes))) == is_late


@pytest.mark.parametrize(
    ("is_pa", "roles", "level"),
    [
        (True, ["ppk"], "periksa"),
        (True, ["pejabat_penandatangan_kontrak"], "periksa"),
        (True, ["ppk", "pa"], None),
        (True, ["ppk", "kpa"], None),
        (False, ["ppk"], None),
    ],
)
def test_a_ppk_who_rejects_as_pa_must_be_the_pa_or_kpa(is_pa, roles, level):
    changes = {"fakta.hasil_disetujui": False, "fakta.pa_merangkap_ppk": is_pa}
    changes["pejabat.pa"] = {"nama": "Pejabat Contoh A", "nip": "197001011995031001"}
    for role in roles:
        changes[f"pejabat.{role}"] = {"nama": "Pejabat Contoh B", "nip": "198001012005011002"}
    assert find_levels(build_goods(changes)).get("ppk-bukan-pa-kpa") == level


@pytest.mark.parametrize("bids", [1, 2])
def test_a_failed_negotiation_warns_while_a_reserve_remains(bids):
    changes = {"sop": "tender-seleksi", "paket.jenis": "konsultansi", "paket.metode": "seleksi"}
    changes |= {"isian.penetapan-metode.metode_evaluasi": "biaya terendah", "fakta.negosiasi_tercapai": False}
    assert ("seleksi-gagal-sebelum-cadangan" in find_levels(build_goods(changes, bids))) == (bids == 2)


@pytest.mark.parametrize(
    ("sample", "place", "value", "words"),
    [
        ("proses-utama/tender-jadwal-spse", "hps.tanggal", "2026-09-09", "sebelum HPS ditetapkan"),
        ("proses-utama/tender-jadwal-spse", "jadwal-pemilihan.tanggal", "2026-09-25", "sebelum jadwalnya ditetapkan"),
        (
            "proses-utama/pengadaan-lengkap-jalan",
            "bast-pertama.pemeliharaan_mulai",
            "2020-09-01",
            "pemeliharaan dimulai",
        ),
        (
            "proses-utama/pengadaan-lengkap-jalan",
            "ba-pembayaran[1].tagihan_tanggal",
            "2020-04-01",
            "sebelum kontraknya",
        ),
        ("mulai/pemenang-oleh-pa", "ba-penetapan-pemenang.alasan_penolakan", "Harga tidak wajar", "belum dicatat"),
        (
            "tender-seleksi/sanggah-banding-dengan-naskah-lengkap",
            "jawaban-sanggah-banding.penyanggah",
            "PT Contoh Lain",
            "tidak tercatat menyanggah",
        ),
    ],
)
def test_a_value_that_the_rest_of_the_case_refutes_is_found(sample, place, value, words):
    case = load_sample(sample)
    assert words not in str(OFFICE.check(case))
    assert words in str(OFFICE.check(with_values(case, {f"isian.{place}": value})))
