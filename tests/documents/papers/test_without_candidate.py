"""No paper records a proof, a clarification or a negotiation that had no candidate, or that is not yet decided."""

import pytest

from pbj_rules import InputError
from pbj_rules.engine.result import AWAITED_ANSWER
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.model import get_parts
from tests.documents.papers.tenders import (
    FAILED,
    NATIONAL,
    NEGOTIATION,
    OFFICE,
    PASSED,
    PERBUP,
    PROOF,
    list_found,
    make_bidders,
    make_firm,
    make_tender,
)
from tests.documents.reading_word import every_text
from tests.support.internals import get_view

PROVEN = "telah melaksanakan pembuktian"
TOO_DEAR = {"harga": 590_000_000, "gugur": "harga di atas HPS", "tahap_gugur": "harga"}


def make_prequalification(law, firms, **answers):
    facts = {"jumlah_peserta": 3, "jumlah_lulus": 0}
    if law == NATIONAL:
        facts |= {"tanggal_pengumuman": "2027-01-11", "prakualifikasi_ulang": False}
        facts["sebab_prakualifikasi_gagal"] = "yang-lulus-kurang"
    return make_tender(law, firms) | {"sop": "prakualifikasi", "fakta": facts | answers, "isian": {}}


def list_papers(case):
    return [production.id for production in get_view(OFFICE.prepare(case)).productions]


def draft(case, paper):
    return OFFICE.prepare(case).render([paper])[0]


def read(case, paper):
    return every_text(draft(case, paper).content)


@pytest.mark.parametrize(("cause", "result"), [("tidak-ada-yang-lulus", FAILED), ("penawaran-di-atas-hps", TOO_DEAR)])
def test_a_tender_without_a_passing_bid_has_no_proof(cause, result):
    case = make_tender(NATIONAL, make_bidders(result, result), sebab_gagal=cause)
    assert list_found(case) == {PROOF}
    assert NEGOTIATION not in list_papers(case)
    assert PROVEN not in read(case, PROOF)


def test_a_reason_that_was_typed_earlier_saves_no_clarification():
    case = make_tender(NATIONAL, make_bidders(TOO_DEAR, TOO_DEAR), sebab_gagal="penawaran-di-atas-hps")
    case["isian"][NEGOTIATION] = {"alasan_tanpa_negosiasi": "tidak diperlukan"}
    assert list_found(case) == {PROOF, NEGOTIATION}


def test_under_the_perbup_failed_bids_leave_only_their_evaluation():
    case = make_tender(PERBUP, make_bidders(FAILED, FAILED, FAILED))
    assert list_found(case) == {PROOF, NEGOTIATION, "bahp", "ba-penetapan-pemenang", "pengumuman-pemenang"}
    assert PROVEN not in read(case, PROOF)
    with pytest.raises(InputError, match="semua penawaran gugur sebelum pembuktian"):
        OFFICE.prepare(case).render([PROOF], final=True)


@pytest.mark.parametrize("firms", [[], make_bidders(PASSED, PASSED, PASSED)], ids=["untyped", "typed"])
def test_bids_that_could_not_be_downloaded_are_neither_evaluated_nor_proven(firms):
    case = make_tender(NATIONAL, firms, sebab_gagal="penawaran-tidak-dapat-diunduh")
    assert list_found(case) == {"ba-evaluasi", PROOF}
    assert PROVEN not in read(case, PROOF)


@pytest.mark.parametrize("law", [PERBUP, NATIONAL])
def test_a_proof_that_fails_the_last_candidate_is_true(law):
    firms = make_bidders(PASSED, FAILED, FAILED)
    firms[0]["pembuktian"] = {"sesuai": False, "alasan": "Izin usaha tidak sah"}
    case = make_tender(law, firms, **({"sebab_gagal": "tidak-ada-yang-lulus"} if law == NATIONAL else {}))
    assert PROOF not in list_found(case)
    assert "Izin usaha tidak sah" in read(case, PROOF)


def test_after_another_failure_only_a_recorded_proof_took_place():
    case = make_tender(NATIONAL, make_bidders(PASSED, PASSED, PASSED), sebab_gagal="kkn-peserta")
    assert list_found(case) == {PROOF}
    case["penyedia"][0]["pembuktian"] = {"sesuai": True}
    assert list_found(case) == set()


def test_an_ordinary_tender_contradicts_nothing():
    assert list_found(make_tender(PERBUP, make_bidders(PASSED, FAILED, FAILED))) == set()
    assert list_found(make_tender(PERBUP, [])) == set()


def test_applicants_that_are_not_typed_yet_may_have_been_proven():
    case = make_prequalification(PERBUP, [], jumlah_lulus=2)
    assert list_found(case) == set()
    assert PROVEN in read(case, PROOF)


def test_unranked_bids_leave_a_blank_row_instead_of_an_empty_table():
    tied = PASSED | {"harga": 530_000_000}
    case = make_tender(PERBUP, make_bidders(tied, tied, tied))
    assert "penyedia[1].penawaran.peringkat" in draft(case, PROOF).kosong


@pytest.mark.parametrize("law", [PERBUP, NATIONAL])
def test_a_prequalification_that_nobody_passes_has_no_proof(law):
    firms = [make_firm(number, kualifikasi={"lulus": False, "alasan": "Tanpa izin"}) for number in (1, 2, 3)]
    case = make_prequalification(law, firms)
    assert list_found(case) == {PROOF}
    assert PROVEN not in read(case, PROOF)
    assert "Pembuktian" not in read(case, "ba-penetapan-kualifikasi")
    assert "Tidak ada peserta yang dilanjutkan ke pembuktian" in read(case, "ba-evaluasi-kualifikasi")


def test_a_prequalification_that_all_fail_at_the_proof_has_one():
    records = {"kualifikasi": {"lulus": True}, "pembuktian": {"sesuai": False, "alasan": "Tidak hadir"}}
    case = make_prequalification(PERBUP, [make_firm(number, **records) for number in (1, 2, 3)])
    assert list_found(case) == set()
    assert PROVEN in read(case, PROOF)
    assert "Berita Acara Hasil Pembuktian" in read(case, "ba-penetapan-kualifikasi")


@pytest.mark.parametrize("law", [PERBUP, NATIONAL])
def test_a_prequalification_that_nobody_enters_has_no_minutes(law):
    case = make_prequalification(law, [], jumlah_peserta=0, jumlah_peserta_perpanjangan=0)
    case["isian"] = {PROOF: {}}
    assert list_papers(case) == ["pengumuman-prakualifikasi", "laporan-prakualifikasi-gagal"]


def test_qualifications_that_could_not_be_downloaded_have_no_minutes():
    case = make_prequalification(NATIONAL, [], sebab_prakualifikasi_gagal="data-tidak-dapat-diunduh")
    assert list_papers(case) == ["pengumuman-prakualifikasi", "laporan-prakualifikasi-gagal"]


@pytest.mark.parametrize(
    ("cause", "results", "levels"),
    [
        ("data-tidak-dapat-diunduh", {"kualifikasi": {"lulus": False}}, ["periksa"]),
        ("data-tidak-dapat-diunduh", {}, []),
        ("yang-lulus-kurang", {"kualifikasi": {"lulus": False}}, []),
    ],
)
def test_results_of_qualifications_that_could_not_be_downloaded_warn(cause, results, levels):
    firms = [make_firm(number, **results) for number in (1, 2, 3)]
    case = make_prequalification(NATIONAL, firms, sebab_prakualifikasi_gagal=cause)
    case["isian"] = {"ba-evaluasi-kualifikasi": {"tanggal": "2027-01-25"}}
    findings = OFFICE.prepare(case).findings
    assert [found.tingkat for found in findings if found.id == "kualifikasi-dievaluasi-tanpa-data"] == levels


@pytest.mark.parametrize(
    ("firms", "answers"),
    [
        (make_bidders(FAILED, FAILED), {"sebab_gagal": "tidak-ada-yang-lulus"}),
        ([], {"sebab_gagal": "penawaran-tidak-dapat-diunduh"}),
    ],
    ids=["none passed", "not downloaded"],
)
def test_issuing_everything_skips_the_untouched_minutes_without_a_candidate(firms, answers):
    case = make_tender(NATIONAL, firms, **answers)
    with pytest.raises(InputError) as refused:  # for its blanks
        OFFICE.prepare(case).render(final=True)
    assert "bertentangan dengan keputusan" not in str(refused.value)


def test_the_clarification_of_a_single_bid_waits_for_the_rule_on_its_price():
    view = CaseView.of(get_parts(OFFICE), make_tender(NATIONAL, make_bidders(PASSED), sebab_gagal="tidak-ada"))
    assert NEGOTIATION in {paper.id for paper in view.productions if view.waits_for_answer(paper)}


def test_a_single_bid_is_negotiated():
    case = make_tender(NATIONAL, make_bidders(PASSED), sebab_gagal="tidak-ada", penawaran_lulus="hanya-satu")
    assert "Negosiasi harga tidak dilaksanakan" not in read(case, NEGOTIATION)
    assert "penyedia[1].penawaran.harga_negosiasi" in draft(case, NEGOTIATION).kosong
    assert list_found(case) == set()


@pytest.mark.parametrize(
    ("typed", "counts", "is_false"),
    [
        (2, {}, False),
        (2, {"jumlah_penawaran": 0, "jumlah_penawaran_perpanjangan": 2}, False),
        (1, {"jumlah_penawaran": 2}, False),
        (1, {}, True),
        (2, {"jumlah_penawaran": 3}, True),
        (3, {"jumlah_penawaran": 2}, True),
    ],
)
def test_a_reverse_auction_needs_exactly_two_bids(typed, counts, is_false):
    answers = {"sebab_gagal": "tidak-ada", "penawaran_lulus": "dua-harga-terendah", **counts}
    case = make_tender(NATIONAL, make_bidders(*[PASSED] * typed), **answers)
    assert ("ba-evaluasi" in list_found(case)) == is_false


def test_a_running_selection_asks_for_no_reason_against_negotiating():
    scored = [PASSED | {"nilai_teknis": score} for score in (90, 85, 80)]
    case = make_tender(NATIONAL, make_bidders(*scored), "konsultansi", sebab_gagal="tidak-ada")
    assert NEGOTIATION in list_found(case, AWAITED_ANSWER)
    assert "Negosiasi harga tidak dilaksanakan" not in read(case, NEGOTIATION)


def test_a_failed_negotiation_claims_none_with_the_reserves():
    scored = [PASSED | {"nilai_teknis": score} for score in (90, 85, 80)]
    answers = {"sebab_gagal": "tidak-ada", "ada_sanggah": False, "negosiasi_tercapai": False}
    text = read(make_tender(NATIONAL, make_bidders(*scored), "konsultansi", **answers), NEGOTIATION)
    assert "tidak mencapai kesepakatan, sehingga seleksi dinyatakan gagal" in text


@pytest.mark.parametrize(
    ("results", "answer", "is_told"),
    [
        ((PASSED, TOO_DEAR), "lainnya", True),
        ((PASSED, TOO_DEAR), "dua-harga-terendah", True),
        ((PASSED, TOO_DEAR), "hanya-satu", False),
        ((PASSED, PASSED), "lainnya", False),
        ((PASSED,), "lainnya", False),  # the second bid is not typed yet
    ],
)
def test_a_sole_passing_bid_does_not_skip_its_negotiation_silently(results, answer, is_told):
    case = make_tender(NATIONAL, make_bidders(*results), jumlah_penawaran=2, penawaran_lulus=answer)
    levels = [found.tingkat for found in OFFICE.prepare(case).findings if found.id == "penawaran-lulus-hanya-satu"]
    assert levels == (["periksa"] if is_told else [])
