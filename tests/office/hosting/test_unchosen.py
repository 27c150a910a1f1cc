"""A final paper rests on no day and no law that nobody chose, without a warning."""

from datetime import date

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.office.hosting.cases import (
    ACCOUNT,
    APPLICANT,
    AUDIT,
    AWARD,
    CLEARANCE,
    EXAMPLE,
    FAILED,
    FAILURE,
    PERBUP,
    SANCTION,
    TENDER,
    Numbers,
    create_office,
    get_warning,
    list_codes,
    prepare_hosted,
    read_text,
    render_by_id,
)
from tests.support.answering import refuse

LATE_SANCTION = {**SANCTION, "mulai": "2026-03-15"}
UNCHOSEN = {key: value for key, value in FAILED.items() if key != "regulasi"}
NATIONAL = with_values(
    TENDER,
    {"regulasi": "berlaku", "tanggal": "2026-12-07", "paket.jenis": "konstruksi", "paket.pagu": 120_000_000_000},
)


def issue(case, paper, issued=(), numbers=None):
    return EXAMPLE.prepare(case, issued=issued, numbers=numbers or Numbers()).render([paper], final=True)[0]


@pytest.mark.parametrize(("case", "paper"), [(APPLICANT, CLEARANCE), (AUDIT, ACCOUNT)])
def test_a_past_day_that_nobody_typed_is_doubted(case, paper):
    warning = get_warning(issue(case, paper), "tanggal")
    assert "9 Maret 2026, sebelum hari ini" in warning.pesan
    assert warning.tempat == (f"isian.{paper}[1].tanggal",)
    assert "tanggal" not in list_codes(issue(with_values(case, {f"isian.{paper}.tanggal": "2026-03-09"}), paper))


@pytest.mark.parametrize(("moment", "is_doubted"), [("2026-03-09T02:00:00Z", False), ("2026-03-09T16:40:00Z", True)])
def test_a_timestamp_of_another_day_than_its_paper_is_doubted(moment, is_doubted):
    case = with_values(APPLICANT, {f"isian.{CLEARANCE}.tanggal": "2026-03-09", f"isian.{CLEARANCE}.jam": moment})
    assert ("nilai-bermakna-ganda" in list_codes(issue(case, CLEARANCE))) is is_doubted


def test_today_needs_no_typing():
    today = get_parts(EXAMPLE).now().date()
    assert "tanggal" not in list_codes(issue(APPLICANT | {"tanggal": today}, CLEARANCE))


@pytest.mark.parametrize(
    ("case", "paper", "decision", "later_words"),
    [
        (APPLICANT | {"daftar_hitam": [LATE_SANCTION]}, CLEARANCE, "daftar-hitam", "15 Maret 2026"),
        (AUDIT, ACCOUNT, "masa-audit", "30 April 2026"),
    ],
)
def test_a_paper_that_its_moved_decision_contradicts_says_how_to_correct_it(case, paper, decision, later_words):
    numbers = Numbers()
    first = issue(case, paper, numbers=numbers)
    moved = case | {"tanggal": "2026-03-31"}
    prepared = prepare_hosted(moved, issued=[first.record])
    decided = prepared.result.get_decision(decision)
    (standing,) = prepared.render(decided)
    assert standing.content == first.content
    assert f"koreksi: {{nomor: {first.nomor}" in get_warning(standing, "kasus-berubah").pesan
    assert "aturan terbaru" not in standing.catatan
    *_, changed = refuse(lambda: prepared.render(decided, final=True))
    assert changed.kode == "kasus-berubah"
    assert f"koreksi: {{nomor: {first.nomor}" in changed.message
    assert "tanpa `final`" in changed.remedy
    assert any("sudah terbit" in warning for warning in prepared.result.peringatan)
    correcting = with_values(moved, {f"isian.{paper}.koreksi": {"nomor": first.nomor, "sebab": "diperiksa ulang"}})
    correction = issue(correcting, paper, [first.record], numbers)
    assert correction.tanggal == date(2026, 3, 31)
    assert later_words in read_text(correction)


def test_a_moved_day_with_the_same_outcome_needs_no_correction():
    first = issue(APPLICANT, CLEARANCE)
    prepared = prepare_hosted(APPLICANT | {"tanggal": "2026-03-31"}, issued=[first.record])
    assert "kasus-berubah" not in list_codes(prepared.render([CLEARANCE], final=True)[0])
    assert prepared.result.peringatan == ()


def test_the_papers_of_a_decision_hear_of_a_law_that_nobody_chose():
    for case in (UNCHOSEN, EXAMPLE.engine.read(UNCHOSEN).to_dict()):
        prepared = prepare_hosted(case)
        drafts = render_by_id(prepared, [FAILURE, "pengumuman-tender"])
        assert prepared.result.status == "gagal"
        assert any(
            "hukum nasional yang berlaku memutus `terpenuhi`" in told.pesan for told in drafts[FAILURE].peringatan
        )
        assert "hukum-tak-dipilih" in list_codes(drafts[FAILURE])
        assert "hukum-tak-dipilih" not in list_codes(drafts["pengumuman-tender"])


def test_a_stated_law_draws_no_warning(tmp_path):
    chosen_later = with_values(EXAMPLE.engine.read(UNCHOSEN), {"regulasi": PERBUP})
    by_profile = create_office(tmp_path, f"regulasi: {PERBUP}\n")
    for case, office in ((FAILED, EXAMPLE), (chosen_later, EXAMPLE), (UNCHOSEN, by_profile)):
        (minutes,) = prepare_hosted(case, office=office).render([FAILURE])
        assert "hukum-tak-dipilih" not in list_codes(minutes)


def test_an_empty_legal_basis_warns(tmp_path):
    (minutes,) = prepare_hosted(FAILED, office=create_office(tmp_path)).render([FAILURE])
    assert get_warning(minutes, "dasar-hukum-kosong").tempat == ("profil.dasar_hukum",)
    assert "dasar-hukum-kosong" not in list_codes(prepare_hosted(FAILED).render([FAILURE])[0])


@pytest.mark.parametrize("sample", sorted(samples_directory().glob("mulai/[!h]*.yaml")), ids=lambda file: file.stem)
def test_the_first_samples_state_their_day_and_law(sample):
    codes = {code for paper in EXAMPLE.prepare(sample).render(final=True) for code in list_codes(paper)}
    assert not EXAMPLE.engine.read(sample).regulasi_bawaan
    assert codes.isdisjoint({"tanggal", "hukum-tak-dipilih", "dasar-hukum-kosong", "daftar-hitam-berbeda"})


def test_a_typed_announcement_answers_the_question_about_its_date():
    engine = EXAMPLE.engine
    announced = with_values(NATIONAL, {"isian.pengumuman-tender.tanggal": "2026-12-07"})
    assert [question.fakta for question in engine.questions(NATIONAL)] == ["tanggal_pengumuman", "pemilik_manfaat_sama"]
    assert [question.fakta for question in engine.questions(announced)] == ["pemilik_manfaat_sama"]
    assert engine.answer(announced, "tanggal_pengumuman", "2026-12-08").fakta["tanggal_pengumuman"] == (
        date(2026, 12, 8),
    )


def test_the_error_asks_for_the_pa_who_serves_both_laws(tmp_path):
    case = with_values(NATIONAL, {"regulasi": PERBUP, "pejabat.pa": None})
    with pytest.raises(InputError) as raised:
        prepare_hosted(case, office=create_office(tmp_path)).render([AWARD], final=True)
    (problem,) = [problem for problem in raised.value.problems if problem.path.endswith(("pa.nama", "kpa.nama"))]
    assert problem.path == "pejabat.pa.nama"
    assert "`pejabat.kpa`" in problem.remedy


def test_a_tender_without_a_method_skips_no_check_for_lack_of_it():
    answers = {"tanggal_pengumuman": "2026-12-07", "pemilik_manfaat_sama": False, "sebab_gagal": "tidak-ada"}
    case = with_values(NATIONAL, {f"fakta.{name}": answer for name, answer in answers.items()})
    prepared = prepare_hosted(
        with_values(case, {"fakta.penawaran_lulus": "lainnya", "isian.bahp.tanggal": "2026-12-30"})
    )
    skipped = [check for paper in ("bahp", AWARD) for check in prepared.find_skipped(paper)]
    assert not [check.id for check in skipped if "paket.metode" in check.kurang]
