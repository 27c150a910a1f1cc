"""Cases decided from the law give that result, by default and under `berlaku`, or name the fact that they lack."""

import pytest

from tests.documents.checks.law_cases import list_findings, load_case, open_form
from tests.documents.checks.packages import OFFICE

pytestmark = pytest.mark.parametrize("mode", [{}, {"regulasi": "berlaku"}], ids=["bawaan", "berlaku"])
OTHER_METHOD = "metode-lain-dari-yang-dijalani"


@pytest.mark.parametrize(
    ("number", "check", "level", "words"),
    [
        (1, "metode-belum-dipilih", "periksa", "pengadaan langsung"),
        (3, OTHER_METHOD, "periksa", "penunjukan langsung"),
        (4, OTHER_METHOD, "periksa", "swakelola"),
        (5, OTHER_METHOD, "periksa", "e-purchasing"),
        (9, OTHER_METHOD, "periksa", "tender cepat"),
        (16, "uang-muka-tanpa-skala-usaha", "periksa", "sah bagi usaha mikro"),
        (17, "uang-muka-di-bawah-batas", "salah", "paling sedikit 50%, usaha lain paling tinggi 20%"),
        (18, "uang-muka-di-atas-batas", "salah", "paling tinggi 20%"),
        (19, "uang-muka-tanpa-jaminan", "salah", "Rp180.000.000"),
        (23, "adendum-di-atas-pagu", "salah", "Rp1.080.000.000"),
        (24, "pajak-belum-dapat-dihitung", "periksa", "jasa konsultansi konstruksi"),
        (26, OTHER_METHOD, "periksa", "pengadaan langsung"),
        (30, "penerbit-jaminan-bukan-bank", "periksa", "PT Asuransi Contoh"),
        (33, "uang-muka-di-atas-batas", "salah", "paling tinggi 20%"),
        (35, "metode-belum-dipilih", "periksa", "tanpa HPS"),
    ],
)
def test_finding(mode, number, check, level, words):
    findings = OFFICE.check(load_case(number, mode))
    (found,) = (one for one in findings if one.id == check)
    assert (found.tingkat, words in found.pesan) == (level, True)
    # By default that case fails the quorum anyway.
    others = {"tender-cepat-seharusnya-gagal"} if mode and number == 9 else set()
    assert {one.id for one in findings if one.tingkat == "salah"} - {check} == others


def test_a_bond_is_proposed_and_found_missing_only_where_it_is_waived(mode):
    check = "jaminan-pelaksanaan-tidak-diminta"
    case = load_case(31, mode)
    assert OFFICE.prepare(case).context("sppbj")["jaminan_nilai"] == 45_000_000
    assert not [one for one in OFFICE.check(case) if one.tingkat == "salah"]
    case["alasan"] = {check: "Aset penyedia sudah dikuasai pengguna"}
    (found,) = (one for one in OFFICE.check(case) if one.tingkat == "salah")
    assert (found.id, "Rp45.000.000" in found.pesan) == (check, True)


@pytest.mark.parametrize(
    ("number", "method", "expected"),
    [
        (1, "pengadaan-langsung", {"pelaksana-pemilihan": "pejabat-pengadaan", "bentuk-kontrak": "spk"}),
        (3, "penunjukan-langsung", {"pelaksana-pemilihan": "pokja"}),
        (4, "swakelola", {"pelaksana-pemilihan": "penyelenggara-swakelola"}),
        (5, "e-purchasing", {"pelaksana-pemilihan": "ppk"}),
        (26, "pengadaan-langsung", {"bentuk-kontrak": "bukti-pembelian"}),
        (31, "e-purchasing", {"bentuk-kontrak": "surat-pesanan", "kewajiban-jaminan-pelaksanaan": "wajib"}),
        (35, "pengadaan-langsung", {"bentuk-kontrak": "bukti-pembelian", "kewajiban-hps": "tidak-wajib"}),
    ],
)
def test_decisions_once_the_method_is_given(mode, number, method, expected):
    result = OFFICE.prepare(load_case(number, mode | {"paket.metode": method, "sop": "proses-utama"})).result
    assert expected.items() <= {one.id: one.nilai for one in result.keputusan}.items()


def test_consultancy_winner_cites_its_own_clause(mode):
    decisions = OFFICE.prepare(load_case(7, mode)).result.to_dict()["keputusan"]
    decision = next(one for one in decisions if one["id"] == "penetap-pemenang")
    assert decision["nilai"] == ("pa" if mode else "pa-kpa")
    assert not mode or "huruf n angka 2" in decision["sumber"]["pasal"]


@pytest.mark.parametrize(("number", "ppn", "pph", "stamp"), [(25, 109_009_009, 14_864_865, True), (26, 0, 0, False)])
def test_taxes(mode, number, ppn, pph, stamp):
    form = open_form(load_case(number, mode))
    assert [form.values[f"isian.ba-pembayaran.{name}"].value for name in ("ppn", "pph")] == [ppn, pph]
    assert ("meterai" in form.html) is stamp


def test_consultancy_tax_is_asked_on_the_form(mode):
    answers = dict(mode)
    for place in ("paket.konsultansi_konstruksi", "penyedia[1].sertifikat_konstruksi"):
        form = open_form(load_case(24, answers))
        assert (place in form.lacks, form.values[place].kind, "Pasal 23" in form.html) == (True, "ya-tidak", False)
        answers[place] = True
    form = open_form(load_case(24, answers))
    assert form.values["isian.ba-pembayaran.pph"].value == 7_000_000
    assert place not in form.lacks


def test_advance_has_blanks_for_its_guarantee(mode):
    bond = {"nomor": "1", "penerbit": "Bank Contoh", "nilai": 180_000_000}
    typed = {f"isian.ba-uang-muka.jaminan_{name}": value for name, value in bond.items()}
    assert typed.keys() <= set(open_form(load_case(19, mode), "ba-uang-muka").lacks)
    assert list_findings(load_case(19, mode | typed)) == set()
    short = typed | {"isian.ba-uang-muka.jaminan_nilai": 179_000_000}
    assert list_findings(load_case(19, mode | short)) == {("uang-muka-tanpa-jaminan", "salah")}


def test_only_a_typed_signing_deadline_binds(mode):
    assert list_findings(load_case(32, mode)) == set()
    assert "21 Desember 2026" in open_form(load_case(32, mode), "sppbj").html
    late = load_case(32, mode | {"isian.kontrak.tanggal": "2026-12-22"})
    assert list_findings(late, "kontrak-") == {("kontrak-lebih-dari-empat-belas-hari-kerja", "periksa")}
    typed = load_case(32, mode | {"isian.sppbj.batas_tanda_tangan": "2026-12-15"})
    assert list_findings(typed) == {("kontrak-lewat-batas-tanda-tangan", "salah")}


def test_direct_appointment_asks_for_its_ground(mode):
    result = OFFICE.prepare(load_case(3, mode | {"paket.metode": "penunjukan-langsung"})).result
    assert [one["fakta"] for one in result.to_dict()["menunggu"]] == ["kriteria_penunjukan"]


def test_quick_tender_fails_with_one_bid(mode):
    case = load_case(9, mode | {"paket.metode": "tender-cepat"})
    case["fakta"] |= dict.fromkeys(("pelaku_usaha_terkualifikasi", "spesifikasi_rinci", "spek_rab_disetujui"), True)
    case["fakta"] |= {"kebutuhan_strategis": False, "perlu_pendampingan": False}
    assert OFFICE.prepare(case).result.to_dict()["status"] == "gagal"


@pytest.mark.parametrize(("printed", "is_compared"), [("Tender Cepat", False), ("Tender", True)])
def test_national_tender_quorum_is_not_quoted_for_another_method(mode, printed, is_compared):
    result = OFFICE.prepare(load_case(9, mode | {"paket.metode_pemilihan": printed})).result
    assert bool(result.perbedaan) is (is_compared and not mode)


@pytest.mark.parametrize(
    ("values", "decision", "expected"),
    [
        ({"paket.pagu": 300_000_000, "paket.hps": 0}, "kesesuaian-metode", "tidak-sesuai"),
        ({"paket.pagu": 150_000_000, "isian.kontrak.nilai": 0}, "bentuk-kontrak", "spk"),
    ],
)
def test_zero_amount_falls_back_to_the_pagu(mode, values, decision, expected):
    case = load_case(35, mode | values | {"paket.metode": "pengadaan-langsung"})
    assert {one.id: one.nilai for one in OFFICE.engine.evaluate(case).keputusan}[decision] == expected
