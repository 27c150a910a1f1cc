"""A result that a caller passes never overrules the case."""

import pytest

from pbj_rules import Result, with_values
from tests.office.hosting.cases import (
    ACCOUNT,
    APPLICANT,
    AUDIT,
    AWARD,
    CLEARANCE,
    EXAMPLE,
    EXPIRED,
    FAILED,
    SANCTION,
    SHORT,
    TENDER,
    create_office,
    get_warning,
    list_codes,
    prepare_hosted,
    read_text,
    render_by_id,
)

AMENDMENT = "sejak: 2026-01-01\ndasar_hukum: Perbup 9/2026\nparameter: [{id: masa_audit_hari, nilai: 45}]\n"
OTHER_RULES = "parameter: [{id: masa_audit_hari, nilai: 14}]\n"
RAISED = with_values(TENDER, {"paket.pagu": 120_000_000_000})
DATED = with_values(AUDIT, {"fakta.masa_audit_selesai": "2026-06-30"})
# A case, the same after an edit, and what the edited one decides.
EDITS = {
    "budget": (TENDER, RAISED, "penetap-pemenang", "pa-kpa"),
    "law": (SHORT, {**SHORT, "regulasi": "perpres-16-2018"}, "kuorum-penawaran", "terpenuhi"),
    "new-parameter": (SHORT, with_values(SHORT, {"parameter.kuorum_penawaran": 2}), "kuorum-penawaran", "terpenuhi"),
    "lost-parameter": (with_values(SHORT, {"parameter.kuorum_penawaran": 2}), SHORT, "kuorum-penawaran", "kurang"),
    "changed-answer": (TENDER, SHORT, "kuorum-penawaran", "kurang"),
    "later-answer": (SHORT, FAILED, "kuorum-penawaran-perpanjangan", "gagal"),
    "removed-answer": (FAILED, SHORT, "kuorum-penawaran", "kurang"),
    "new-optional-answer": (AUDIT, DATED, "masa-audit", "sesuai-surat-tugas"),
    "lost-optional-answer": (DATED, AUDIT, "masa-audit", "default-30-hari"),
    "listed": (APPLICANT, {**APPLICANT, "daftar_hitam": [EXPIRED, SANCTION]}, "daftar-hitam", "masuk"),
    "unlisted": ({**APPLICANT, "daftar_hitam": [SANCTION]}, APPLICANT, "daftar-hitam", "tidak-masuk"),
    "sanction-ended": (
        {**APPLICANT, "daftar_hitam": [SANCTION]},
        {**APPLICANT, "daftar_hitam": [SANCTION], "tanggal": "2027-02-01"},
        "daftar-hitam",
        "tidak-masuk",
    ),
}


@pytest.fixture(scope="module")
def amended(tmp_path_factory):
    """An office that lengthened the auditor's period from 2026."""
    return create_office(tmp_path_factory.mktemp("amended"), audit=AMENDMENT)


@pytest.fixture(scope="module")
def other(tmp_path_factory):
    """An office with other rules than the example's."""
    return create_office(tmp_path_factory.mktemp("other"), parameter=OTHER_RULES)


def store_result(office, case):
    return Result.from_dict(office.prepare(case, issued=()).result.to_dict())


def assert_names_the_pa(paper):
    text = read_text(paper)
    assert "sehingga pemenang ditetapkan oleh Pengguna Anggaran" in text
    assert "tidak lebih dari" not in text


@pytest.mark.parametrize("edit", EDITS)
def test_the_edited_case_decides(edit):
    before, after, decision, value = EDITS[edit]
    result = prepare_hosted(after, store_result(EXAMPLE, before)).result
    assert result.get_decision(decision).nilai == value
    expected = prepare_hosted(after).result
    assert (result.keputusan, result.jalur, result.menunggu) == (expected.keputusan, expected.jalur, expected.menunggu)


@pytest.mark.parametrize("edit", EDITS)
def test_the_edited_case_overrules_a_result_of_other_rules_and_says_so(edit, other):
    before, after, decision, value = EDITS[edit]
    prepared = prepare_hosted(after, store_result(other, before))
    assert prepared.result.get_decision(decision).nilai == value
    assert prepared.result.keputusan == prepare_hosted(after).result.keputusan
    drafts = prepared.render()
    assert drafts
    for draft in drafts:
        assert get_warning(draft, "hasil-usang").pesan in prepared.result.peringatan


def test_a_raised_budget_names_the_pa_on_every_route():
    stored = store_result(EXAMPLE, TENDER)
    prepared = prepare_hosted(RAISED, stored)
    assert prepared.context()["keputusan"]["penetap_pemenang"] == "pa-kpa"
    assert_names_the_pa(render_by_id(prepared)[AWARD])
    assert_names_the_pa(render_by_id(prepared, final=True)[AWARD])
    assert_names_the_pa(EXAMPLE.render(RAISED, stored, [AWARD])[0])


def test_a_raised_budget_names_the_pa_after_an_unrelated_amendment(amended):
    prepared = prepare_hosted(RAISED, store_result(EXAMPLE, TENDER), amended)
    assert_names_the_pa(render_by_id(prepared)[AWARD])
    assert_names_the_pa(render_by_id(prepared, final=True)[AWARD])


@pytest.mark.parametrize("final", [False, True])
def test_a_newly_listed_firm_is_not_cleared(final):
    listed = {**APPLICANT, "daftar_hitam": [SANCTION]}
    prepared = prepare_hosted(listed, store_result(EXAMPLE, APPLICANT))
    (letter,) = prepared.render([CLEARANCE], final=final)
    assert "01.234.561.8-735.000 masuk dalam daftar hitam" in read_text(letter)


@pytest.mark.parametrize(
    ("before", "after", "days"), [("2025-12-15", "2026-03-09", 45), ("2026-03-09", "2025-12-15", 30)]
)
def test_a_date_moved_across_an_amendment_takes_the_rules_of_that_date(amended, before, after, days):
    stored = store_result(amended, {**AUDIT, "tanggal": before})
    prepared = prepare_hosted({**AUDIT, "tanggal": after}, stored, amended)
    assert prepared.result.get_decision("masa-audit").parameter["masa_audit_hari"] == days
    assert "hasil-usang" in list_codes(render_by_id(prepared)[ACCOUNT])


def test_a_moved_date_moves_the_period_that_other_rules_computed(other):
    moved = {**AUDIT, "tanggal": "2026-04-06"}
    prepared = prepare_hosted(moved, store_result(other, AUDIT))
    assert prepared.result.keputusan == prepare_hosted(moved).result.keputusan


def test_a_result_of_another_case_does_not_stand(other):
    prepared = prepare_hosted(AUDIT, store_result(other, {**AUDIT, "kasus": "lain"}))
    assert prepared.result.kasus == "uji"
    assert prepared.result.get_decision("masa-audit").parameter["masa_audit_hari"] == 30


@pytest.mark.parametrize("final", [False, True])
def test_a_result_of_other_rules_stands_for_an_unedited_case_and_says_so(other, final):
    prepared = prepare_hosted(AUDIT, store_result(other, AUDIT))
    decision = prepared.result.get_decision("masa-audit")
    assert decision.parameter["masa_audit_hari"] == 14
    (letter,) = prepared.render(decision, final=final)
    assert "9 Maret 2026 sampai dengan 23 Maret 2026" in read_text(letter)
    assert get_warning(letter, "hasil-aturan-lain").pesan in prepared.result.peringatan
    assert "hasil-usang" not in list_codes(letter)


def test_a_result_that_agrees_draws_no_warning(other):
    for office in (EXAMPLE, other):
        prepared = prepare_hosted(TENDER, store_result(office, TENDER))
        assert prepared.result.peringatan == ()
        assert {"hasil-usang", "hasil-aturan-lain"}.isdisjoint(list_codes(render_by_id(prepared)[AWARD]))
