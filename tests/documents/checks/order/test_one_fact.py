"""A handover date, an evaluation method and a contract sum count wherever they were typed."""

import pytest

from pbj_rules import with_values
from tests.app.web.forms import load_sample
from tests.documents.checks.order.cases import (
    SPSE,
    WHO,
    build_works,
    find_day,
    find_levels,
    issue_until,
    list_unused,
    read_draft,
    read_word,
)
from tests.documents.checks.packages import OFFICE

HANDED_OVER = {
    "fakta.hasil_sesuai": True, "isian.bast.tanggal": "2027-06-15",
    "isian.kontrak": {"tanggal": "2027-05-03", "mulai": "2027-05-03", "masa_hari": 90},
}  # fmt: skip
DIRECT = HANDED_OVER | {
    "paket.metode": "pengadaan-langsung", "paket.pagu": 190_000_000, "paket.hps": 190_000_000, "isian.jadwal": {},
    "isian.penetapan-metode": None, "fakta.informasi_harga_tersedia": False, "fakta.hasil_penawaran": "disepakati",
}  # fmt: skip
SELECTION = {
    "paket.jenis": "konsultansi", "paket.metode": "seleksi", "fakta.metode_kualifikasi": "prakualifikasi",
    "fakta.jumlah_peserta": 3, "fakta.jumlah_lulus": 3,
}  # fmt: skip
METHOD = "isian.penetapan-metode.metode_evaluasi"
MISMATCH = "metode-paket-tidak-cocok-dengan-penetapan"


def test_tendered_works_keep_their_handover_date():
    assert find_day(build_works(HANDED_OVER), "bast") == "2027-06-15"


def test_the_first_handover_takes_the_date_typed_for_bast():
    case = build_works(DIRECT, [188_000_000])
    assert find_day(case, "bast-pertama") == "2027-06-15"
    assert "isian.bast" not in str(list_unused(case))
    assert "satu-fakta-dua-nilai" not in find_levels(case)


def test_a_package_follows_the_other_name_until_both_are_typed(desk):
    desk.begin(build_works(DIRECT, [188_000_000]), WHO)
    for place, day, printed, is_found in (("bast", 16, "enam belas", False), ("bast-pertama", 17, "tujuh belas", True)):
        package = desk.fill(1, WHO, {f"isian.{place}.tanggal": f"2027-06-{day}"})
        assert f"{printed} bulan juni" in read_word(desk.download(1, "bast-pertama")).lower()
        assert ("satu-fakta-dua-nilai" in [finding.id for finding in package.result.pemeriksaan]) == is_found


@pytest.mark.parametrize(
    ("changes", "method", "copied", "printed"),
    [
        (
            SELECTION,
            "Pagu Anggaran",
            "Seleksi, prakualifikasi, kualitas dan biaya",
            "Seleksi, prakualifikasi, pagu anggaran",
        ),
        (
            {"paket.jenis": "barang"},
            "Sistem Nilai",
            "Tender, pascakualifikasi, harga terendah",
            "Tender, pascakualifikasi, sistem nilai",
        ),
    ],
)
def test_a_default_copied_by_0_5_0_follows_the_typed_method(changes, method, copied, printed):
    case = build_works(changes | {"fakta.jumlah_penawaran": None, "penyedia": None, METHOD: method}, year=2023)
    assert OFFICE.profile.usual("paket", case["paket"])["metode_pemilihan"] == copied
    assert "salah" not in find_levels(case).values()
    assert printed in read_draft(case, "pengumuman-tender")
    assert "kualitas dan biaya" not in read_draft(case, "bapp")
    assert MISMATCH in find_levels(with_values(case, {"paket.metode_pemilihan": copied}))


def test_the_method_can_be_typed_after_the_preparation_was_issued(desk):
    desk.begin(with_values(load_sample(SPSE), {METHOD: None, "fakta.jumlah_penawaran": None, "penyedia": None}), WHO)
    issue_until(desk, "ba-reviu-dpp")
    package = desk.fill(1, WHO, {METHOD: "Sistem Nilai"})
    assert MISMATCH not in [finding.id for finding in package.result.pemeriksaan]
    assert [pending.pesan for pending in package.pending] == []
    assert "pascakualifikasi, sistem nilai" in read_word(desk.download(1, "pengumuman-tender"))


@pytest.mark.parametrize(("bond", "level"), [(45_000_000, None), (44_999_000, "salah")])
def test_the_bond_is_measured_against_the_rounded_contract(bond, level):
    case = build_works({"isian.kontrak.nilai": 900_000_000, "isian.sppbj.jaminan_nilai": bond})
    assert find_levels(case).get("jaminan-pelaksanaan-kurang") == level


def test_a_contract_above_the_pagu_blocks():
    case = build_works({"isian.kontrak.nilai": 1_200_000_000, "isian.jadwal.pengumuman": "2026-04-06"}, year=2026)
    assert find_levels(case)["harga-pemenang-di-atas-pagu"] == "salah"


@pytest.mark.parametrize(
    ("sample", "place", "value"),
    [
        ("proses-utama/pengadaan-lengkap-jalan", "ba-evaluasi.tanggal_pembukaan", "2020-04-16"),
        ("proses-utama/pengadaan-lengkap-jalan", "bast-pertama.nilai_retensi", 139_754_000),
        ("pelaksanaan-kontrak/kontrak-sampai-pembayaran", "ba-uang-muka.nilai", 79_199_000),
        ("pelaksanaan-kontrak/kontrak-sampai-pembayaran", "surat-jaminan[1].nilai", 19_799_000),
        ("pelaksanaan-kontrak/kontrak-sampai-pembayaran", "surat-jaminan[1].nomor_jaminan", "JP-71"),
        ("pelaksanaan-kontrak/kontrak-diputus", "usulan-daftar-hitam.nomor_pemutusan", "71/2020"),
        ("pelaksanaan-kontrak/kontrak-diputus", "usulan-daftar-hitam.tanggal_pemutusan", "2020-09-16"),
        ("pelaksanaan-kontrak/surat-perintah-kerja", "kontrak.bentuk", "kuitansi"),
    ],
)
def test_a_repeated_value_that_differs_is_found(sample, place, value):
    case = load_sample(sample)
    assert "satu-fakta-dua-nilai" not in find_levels(case)
    assert find_levels(with_values(case, {f"isian.{place}": value}))["satu-fakta-dua-nilai"] == "periksa"
