"""The doubts about what nobody stated or answered, and about findings that let a paper through."""

import pytest

from pbj_rules import Office, with_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.result import AWAITED_ANSWER
from pbj_rules.office.issuing.doubts import (
    BLOCKED_STEP,
    FINDING,
    SANCTION,
    UNCHOSEN,
    UNSTATED,
    Doubt,
    Viewer,
)
from pbj_rules.office.model import get_parts
from tests.office.issuing.cases import (
    CATALOGUE,
    OFFICE,
    ORDER,
    REGISTRATION,
    TENDER,
    find_doubts,
    load,
    pass_gate,
    purchase,
)
from tests.support.answering import refuse

PAYMENT = "ba-pembayaran"
INSPECTION = "ba-pemeriksaan-hasil"
AWARD = "ba-penetapan-pemenang"
FAULTY = {f"isian.{INSPECTION}.hasil_periksa[1].sesuai": False}


def summarize(doubts):
    return [(doubt.level, *doubt.papers) for doubt in doubts]


def find_unanswered(case, *papers):
    return [doubt for doubt in find_doubts(FINDING, case, *papers) if doubt.finding.id == AWAITED_ANSWER]


@pytest.mark.parametrize(("stated", "doubts"), [(0, 1), (2, 1), (3, 0)])
def test_the_result_of_each_of_three_bidders_must_be_stated(stated, doubts):
    case = load(TENDER)
    for firm in case["penyedia"]:
        del firm["penawaran"]["memenuhi"]
    for firm in case["penyedia"][:stated]:
        firm["penawaran"]["memenuhi"] = True
    assert summarize(find_doubts(UNSTATED, case, "bapp", "ba-evaluasi")) == [(Level.STOP, "ba-evaluasi")] * doubts


def test_the_kind_of_spending_must_be_stated_for_the_paper_that_reads_it(kept):
    assert find_doubts(UNCHOSEN, purchase(), ORDER, "kuitansi") == []
    case = with_values(purchase(), {"isian.belanja": None})
    place = "isian.belanja.jenis"
    warning = f"Naskah ini hanya memakai usulan untuk apa yang dibeli; isi `{place}`"
    doubt = Doubt(UNCHOSEN, "Pilih dahulu apa yang dibeli", ("kuitansi",), places=(place,), warning=warning)
    assert find_doubts(UNCHOSEN, case, ORDER, "kuitansi") == [doubt]
    (problem,) = refuse(lambda: pass_gate(kept, case, ORDER, "bast-pembelian", "kuitansi"))
    assert (problem.kode, problem.path) == (UNCHOSEN, place)
    assert problem.message == warning.replace("Naskah ini", "Naskah `kuitansi`")
    papers = pass_gate(kept, case, ORDER, "bast-pembelian")
    papers += pass_gate(kept, purchase(), "kuitansi")
    assert [paper.catatan for paper in papers] == ["", "", ""]


def test_an_award_waits_for_the_answer_of_the_pa():
    facts = {
        "tanggal_pengumuman": "2026-11-03",
        "pemilik_manfaat_sama": False,
        "sebab_gagal": "tidak-ada",
        "penawaran_lulus": "lainnya",
    }
    case = load(TENDER, {"regulasi": "berlaku", "tanggal": "2026-11-03", "isian": {AWARD: {"tanggal": "2026-11-30"}}})
    case["fakta"] |= facts
    (doubt,) = find_unanswered(case, "bahp", AWARD)
    assert (doubt.level, doubt.papers) == (Level.STOP, (AWARD,))
    assert doubt.text.endswith("(`jawaban_pa`)")
    assert find_unanswered(with_values(case, {"fakta.jawaban_pa": "menetapkan"}), AWARD) == []


@pytest.mark.parametrize(("answer", "doubts"), [(None, [(Level.STOP, PAYMENT)]), (True, [])])
def test_a_payment_waits_for_the_verdict_on_the_goods(answer, doubts):
    case = load(CATALOGUE, {"fakta.hasil_sesuai": answer})
    assert summarize(find_unanswered(case, "survei-harga", PAYMENT)) == doubts


@pytest.mark.parametrize(
    ("values", "doubts"),
    [
        ({}, []),
        ({"isian.bast": None, f"isian.{PAYMENT}.persen": 99}, []),
        ({"isian.bast": None}, [(Level.ASK, "", PAYMENT)]),
        (
            {"isian.bast": None, "alasan.pembayaran-terakhir-sebelum-serah-terima": "Dibayar di muka"},
            [(Level.ASK, "Dibayar di muka", PAYMENT)],
        ),
    ],
    ids=["handed over", "not the last", "the last", "explained"],
)
def test_the_last_payment_without_a_handover_needs_a_reason(values, doubts):
    found = find_doubts(FINDING, load(CATALOGUE, values), "survei-harga", PAYMENT)
    assert [(doubt.level, doubt.answer, *doubt.papers) for doubt in found] == doubts


def test_a_finding_with_one_secret_value_is_not_quoted():
    viewer = Viewer(hides=lambda place: place.endswith(".bruto"))
    (doubt,) = find_doubts(FINDING, load(CATALOGUE, {"isian.bast": None}), PAYMENT, viewer=viewer)
    assert (
        doubt.text == "Ada temuan `pembayaran-terakhir-sebelum-serah-terima` tentang nilai yang dirahasiakan bagi Anda"
    )


def test_only_the_papers_after_a_blocked_step_need_a_reason():
    (doubt,) = find_doubts(BLOCKED_STEP, load(CATALOGUE, FAULTY), "surat-pesanan", "bast")
    assert (doubt.level, doubt.papers) == (Level.ASK, ("bast",))
    assert doubt.text.endswith(
        'tertahan: Pemeriksaan ke-1 disimpulkan sesuai, padahal butir "Laptop 14 inci" tidak sesuai'
    )


def test_a_supplementary_paper_follows_a_blocked_step_only_if_it_rests_on_that_decision():
    papers = {"isian.surat-peringatan.tanggal": "2026-10-26", "isian.bast-akhir.tanggal": "2026-12-03"}
    doubts = find_doubts(BLOCKED_STEP, load(CATALOGUE, FAULTY | papers), "surat-peringatan", "bast-akhir")
    assert summarize(doubts) == [(Level.ASK, "bast-akhir")]


def test_a_step_that_is_explained_or_issued_along_raises_no_doubt():
    assert find_doubts(BLOCKED_STEP, load(CATALOGUE, FAULTY), INSPECTION, "bast") == []
    explained = load(CATALOGUE, {**FAULTY, "alasan.hasil-pemeriksaan-tidak-cocok": "Diganti di tempat"})
    assert find_doubts(BLOCKED_STEP, explained, "bast") == []


@pytest.mark.parametrize(("day", "doubts"), [(5, [(Level.NOTE, ORDER)]), (6, []), (7, [])])
def test_a_handover_dated_before_its_order_is_only_noted_on_the_order(day, doubts):
    case = with_values(purchase(), {"isian.bast-pembelian.tanggal": f"2026-10-0{day}"})
    assert summarize(find_doubts(FINDING, case, ORDER)) == doubts


@pytest.mark.parametrize(
    ("last_day", "reason", "levels"),
    [
        ("2026-10-05", "mendesak", []),
        ("2026-10-06", "mendesak", [Level.STOP]),
        ("2026-10-07", "Dicabut dengan keputusan PA", [Level.STOP]),
        ("2026-10-07", "Dipakai 2 puskesmas", [Level.STOP]),
        ("2026-10-07", "Dicabut dengan SK 12/2026 tanggal 1 Oktober 2026", [Level.NOTE]),
    ],
)
def test_ordering_from_a_listed_firm_needs_the_decree_that_lifted_the_sanction(last_day, reason, levels):
    entry = {"nama": "CV Contoh Mebel", "npwp": "00.222.333.4-735.000", "mulai": "2026-01-01", "selesai": last_day}
    case = with_values(purchase(), {"daftar_hitam": [entry], "alasan.pesanan-kepada-daftar-hitam": reason})
    doubts = find_doubts(SANCTION, case, ORDER)
    assert [one.level for one in doubts] == levels
    for doubt in doubts:
        assert f"Alasan yang ditulis: “{reason}”" in doubt.text


def test_older_rules_doubt_a_check_that_is_dated_within_a_sanction():
    """They decide on the day of the case, before the sanction began."""
    older = Office(get_parts(OFFICE).pins.resolve(""))  # the rules of the release that stored no pins
    entry = {
        "nama": "CV Contoh Sembilan",
        "npwp": "00.999.111.2-735.000",
        "mulai": "2020-09-17",
        "selesai": "2021-03-31",
    }
    for day, count in ((16, 0), (17, 1), (18, 1)):
        case = load(REGISTRATION, {"daftar_hitam": [entry], "isian.hasil-daftar-hitam.tanggal": f"2020-09-{day}"})
        case["tanggal"] = "2020-09-14"
        doubts = find_doubts(FINDING, case, "hasil-daftar-hitam", office=older)
        assert summarize(doubts) == [(Level.ASK, "hasil-daftar-hitam")] * count


def test_a_bid_that_lacks_digits_is_asked_about_once_as_a_slip():
    case = load(TENDER)
    assert find_doubts(FINDING, case, AWARD) == []
    case["penyedia"][0]["penawaran"]["harga"] = 700_000_000

    (doubt,) = find_doubts(FINDING, case, AWARD)

    assert (doubt.level, doubt.takes_tick) == (Level.ASK, True)
    assert doubt.key.startswith("salah-ketik-k")
    assert "Apakah ada angka yang kurang atau berlebih?" in doubt.text
