"""A warning about a case reaches the papers that rest on what it is about."""

import shutil

import pytest

from pbj_rules import Desk, Office, with_values
from pbj_rules.runtime.resources import rules_directory
from tests.app.questions import issue_confirming
from tests.office.hosting.cases import (
    ACCOUNT,
    APPLICANT,
    AUDIT,
    AWARD,
    BASE,
    CLEARANCE,
    EXAMPLE,
    PACKAGE,
    PERBUP,
    SANCTION,
    TENDER,
    create_office,
    get_warning,
    list_codes,
    prepare_hosted,
    render_by_id,
)
from tests.samples.first.edits import FOLDER, SAMPLES
from tests.support.answering import UNCONFIRMED, issue_answering, plan_answers, refuse

WHO = "Staf"
# What a list says about itself, and words of the warning that this draws.
GAPS = {
    "daftar-hitam-usang": ({"tanggal": "2024-01-01"}, "data per 1 Januari 2024"),
    "daftar-hitam-kosong": ({"jumlah": 0}, "tidak ada entri"),
    "daftar-hitam-tak-terbaca": ({"tak_terbaca": 2}, "2 baris"),
    "daftar-hitam-berubah": ({"perubahan": ["Entri PT Uji Lain berubah"]}, "Entri PT Uji Lain berubah"),
}
CHOOSING = ["ba-evaluasi", "ba-klarifikasi-negosiasi", "bahp", AWARD, "pengumuman-pemenang"]
SMALL_PURCHASE = {
    "kasus": "kecil",
    "sop": "proses-utama",
    "tanggal": "2026-03-09",
    "paket": {**PACKAGE, "pagu": 90_000_000, "hps": 85_000_000},
    "fakta": {
        "perlu_asistensi": False,
        "spek_rab_disetujui": True,
        "perlu_pendampingan": False,
        "dokumen_lengkap": True,
        "metode_kualifikasi": "pascakualifikasi",
    },
}

CHANGED = "daftar-hitam-berubah"  # the only gap that stops a final paper

drafts_and_finals = pytest.mark.parametrize("final", [False, True])
gaps_that_render = pytest.mark.parametrize(
    ("code", "final"), [(code, final) for code in GAPS for final in (False, True) if (code, final) != (CHANGED, True)]
)


def add_gap(case, code):
    source, _ = GAPS[code]
    return {**case, "sumber_daftar_hitam": source}


def clear_applicant(code):
    """An imported list without entries clears nobody, so the officer answers."""
    return {**add_gap(APPLICANT, code), "fakta": {"masuk_daftar_hitam": False}}


def render_answered(case, only=None, final=False):
    return issue_answering(case, lambda answered: render_by_id(prepare_hosted(answered), only, final))


def list_blacklist_codes(paper):
    return [code for code in list_codes(paper) if code.startswith("daftar-hitam")]


@gaps_that_render
def test_a_gap_in_the_blacklist_reaches_the_papers_that_choose_a_firm(code, final):
    prepared = prepare_hosted(add_gap(TENDER, code))
    papers = render_answered(add_gap(TENDER, code), final=final)
    for name in CHOOSING:
        warning = get_warning(papers[name], code)
        assert GAPS[code][1] in warning.pesan
        assert warning.pesan in prepared.result.peringatan
        assert warning.tempat[0] == "daftar_hitam"


@drafts_and_finals
@pytest.mark.parametrize("name", ["pengumuman-tender", "bapp"])
def test_it_does_not_reach_the_papers_before_the_bids(name, final):
    papers = render_answered(add_gap(TENDER, "daftar-hitam-usang"), final=final)
    assert list_blacklist_codes(papers[name]) == []


@pytest.mark.parametrize(
    "case", [TENDER, {**APPLICANT, "fakta": {"masuk_daftar_hitam": False}}], ids=["tender", "applicant"]
)
@pytest.mark.parametrize(
    ("code", "refusal"),
    [("daftar-hitam-usang", UNCONFIRMED), ("daftar-hitam-tak-terbaca", UNCONFIRMED), (CHANGED, CHANGED)],
)
def test_a_gap_in_the_blacklist_holds_the_final_paper(case, code, refusal):
    (problem,) = refuse(lambda: prepare_hosted(add_gap(case, code)).render(final=True))
    assert (problem.kode, GAPS[code][1] in problem.message) == (refusal, True)


@gaps_that_render
def test_a_gap_in_the_blacklist_reaches_the_clearance(code, final):
    letter = render_answered(clear_applicant(code), [CLEARANCE], final)[CLEARANCE]
    assert GAPS[code][1] in get_warning(letter, code).pesan


@drafts_and_finals
def test_a_clearance_by_an_empty_list_is_warned_of(final):
    (letter,) = prepare_hosted({**APPLICANT, "daftar_hitam": []}).render([CLEARANCE], final=final)
    assert list_blacklist_codes(letter) == ["daftar-hitam-kosong"]


@drafts_and_finals
def test_a_clearance_despite_a_like_entry_is_warned_of(final):
    namesake = {**SANCTION, "npwp": None}
    case = {**APPLICANT, "daftar_hitam": [namesake], "fakta": {"masuk_daftar_hitam": False}}
    (letter,) = prepare_hosted(case).render([CLEARANCE], final=final)
    assert "CV Uji Satu mungkin masuk daftar hitam" in get_warning(letter, "daftar-hitam-ragu").pesan


@pytest.mark.parametrize("case", [TENDER, APPLICANT], ids=["tender", "applicant"])
def test_a_fresh_list_draws_no_warning(case):
    fresh = {**case, "sumber_daftar_hitam": {"tanggal": "2026-03-09"}}
    for draft in prepare_hosted(fresh).render():
        assert list_blacklist_codes(draft) == []


def test_an_old_list_does_not_concern_an_auditor():
    for draft in prepare_hosted(add_gap(AUDIT, "daftar-hitam-usang")).render():
        assert list_blacklist_codes(draft) == []


@pytest.mark.parametrize("code", [code for code in GAPS if code != CHANGED])
def test_a_stored_package_warns_its_signer_too(tmp_path, code):
    create_office(tmp_path)
    desk = Desk.open(tmp_path)
    applicant = desk.begin(clear_applicant(code), WHO).id
    (letter,) = issue_confirming(desk, applicant, [CLEARANCE], code)
    assert GAPS[code][1] in get_warning(letter, code).pesan
    tender = desk.begin({**add_gap(TENDER, code), "kasus": "tender"}, WHO).id
    issue_confirming(desk, tender, ["pengumuman-tender", "bapp", *CHOOSING[:3]], code)
    (award,) = issue_confirming(desk, tender, [AWARD], code)
    assert GAPS[code][1] in get_warning(award, code).pesan


def test_a_lapsed_law_reaches_every_paper_and_is_asked_about():
    case, words = {**AUDIT, "regulasi": "perpres-16-2018"}, "melewati berlakunya `perpres-16-2018`"
    (question,) = refuse(lambda: prepare_hosted(case).render([ACCOUNT], final=True))
    for draft in prepare_hosted(case).render():
        warning = get_warning(draft, "hukum-tak-berlaku")
        assert words in warning.pesan
        assert warning.tempat == ("regulasi", question.path)

    (final,) = prepare_hosted(with_values(case, plan_answers([question]))).render([ACCOUNT], final=True)
    warning = get_warning(final, "hukum-tak-berlaku")
    assert words in warning.pesan
    assert warning.tempat == ("regulasi",)


def test_a_law_that_is_not_yet_in_force_reaches_the_paper():
    (draft,) = prepare_hosted({**AUDIT, "regulasi": "peraturan-lkpp-3-2026"}).render([ACCOUNT])
    assert "mendahului berlakunya" in get_warning(draft, "hukum-tak-berlaku").pesan


def test_office_rules_that_the_law_in_force_discards_reach_the_paper(tmp_path):
    shutil.copytree(rules_directory() / PERBUP, tmp_path / "aturan")
    office = create_office(tmp_path, regulasi="id: perbup-andai-7-2020\njudul: Peraturan Bupati Andai 7/2020\n")
    case = {**AUDIT, "regulasi": "berlaku"}
    (question,) = refuse(lambda: prepare_hosted(case, office=office).render([ACCOUNT], final=True))
    assert question.path.startswith("alasan.aturan-kantor-tak-dipakai-k")
    prepared = prepare_hosted(with_values(case, plan_answers([question])), office=office)
    for final in (False, True):
        (paper,) = prepared.render([ACCOUNT], final=final)
        assert "`perbup-andai-7-2020` tidak dipakai" in get_warning(paper, "aturan-kantor-tak-dipakai").pesan


def test_a_case_without_a_law_follows_that_of_the_profile(tmp_path):
    office = create_office(tmp_path, "regulasi: berlaku\n")
    silent = prepare_hosted(SMALL_PURCHASE, office=office).result
    national = prepare_hosted({**SMALL_PURCHASE, "regulasi": "berlaku"}).result
    chosen = prepare_hosted({**SMALL_PURCHASE, "regulasi": PERBUP}, office=office).result
    assert (silent.jalur, silent.menunggu) == (national.jalur, national.menunggu) != (chosen.jalur, chosen.menunggu)
    assert chosen.peringatan == ()


def test_an_ambiguous_volume_reaches_the_paper_that_prints_it():
    item = {"uraian": "Kursi", "volume": "40.000", "harga_satuan": 1000}
    papers = render_by_id(prepare_hosted(with_values(SMALL_PURCHASE, {"isian.hps.rincian": [item]})))
    warning = get_warning(papers["hps"], "nilai-bermakna-ganda")
    assert "dibaca 40000, tetapi mungkin maksudnya 40" in warning.pesan
    place, answer_path = warning.tempat
    assert place == "isian.hps.rincian[1].volume"
    assert answer_path.startswith("alasan.nilai-bermakna-ganda-k")
    assert "nilai-bermakna-ganda" not in list_codes(papers["sk-pokja"])


@pytest.mark.parametrize("sample", SAMPLES)
def test_a_first_sample_is_warned_only_of_being_an_example(sample):
    prepared = Office.open().prepare(FOLDER / f"{sample}.yaml")
    assert prepared.result.peringatan == ()
    for paper in [*prepared.render(), *prepared.render(final=True)]:
        codes = {warning.kode for warning in paper.peringatan if warning.tingkat != "info"}
        assert codes <= {"nilai-contoh"}, paper.id


def test_an_announcement_is_not_warned_of_a_schedule_that_its_sop_never_makes():
    (announcement,) = prepare_hosted(TENDER).render(["pengumuman-tender"], final=True)
    assert announcement.tak_terperiksa == ()
    assert "tak-terperiksa" not in list_codes(announcement)


@pytest.mark.parametrize(
    ("facts", "is_found"),
    [
        ({"jumlah_peserta": 3, "jumlah_lulus": 5}, True),
        ({"jumlah_peserta": 3, "jumlah_lulus": 3}, False),
        ({"jumlah_peserta": 2, "jumlah_peserta_perpanjangan": 4, "jumlah_lulus": 5}, True),
        ({"jumlah_peserta": 2, "jumlah_peserta_perpanjangan": 4, "jumlah_lulus": 4}, False),
    ],
)
def test_more_qualified_firms_than_applicants_is_a_finding(facts, is_found):
    result = EXAMPLE.prepare({**BASE, "sop": "prakualifikasi", "fakta": facts}).result
    assert [finding.id for finding in result.pemeriksaan] == (["lulus-melebihi-peserta"] if is_found else [])
