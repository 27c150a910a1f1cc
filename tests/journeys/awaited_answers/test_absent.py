"""A missing or blocked paper, a failed negotiation and a sanction do not pass in silence."""

import pytest

from pbj_rules import InputError
from pbj_rules.cli.main import main
from pbj_rules.engine.case.writer import case_text
from tests.app.workflow.money import Story, contract, read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import AWARD, BEFORE_AWARD, CHOSEN, PAYMENT, WHO, load
from tests.support.answering import plan_answers, refuse

ACCOUNT = "surat-info-akun"
LISTED = "pemenang-dalam-daftar-hitam"
DECREE = "Dicabut dengan Keputusan PA Nomor 800/7/2020 tanggal 23 Juni 2020"
BLOCKED = load("mulai/audit-30-hari", {"isian.checklist-berkas-auditor.formulir.ada": "tidak"})
SECOND_FIRM = load(
    "pengadaan-langsung/spk-lengkap-barang",
    {"fakta.hasil_penawaran": ["tidak-sepakat", "disepakati"], "isian.ba-hasil-langsung": [{}, {"nomor": "2/BAHPL"}]},
)


def prepay(**values):
    payment = {f"isian.{PAYMENT}": {"tanggal": "2026-12-21", "tagihan": "T/12", "kemajuan": 100} | values}
    return contract("Lemari", 111_000_000, CHOSEN | payment, start="2026-11-05", end="2026-12-22")


def blacklist_winner(reason):
    entry = {
        "nama": "PT Contoh Sepuluh",
        "npwp": "00.101.202.3-735.000",
        "mulai": "2020-06-23",
        "selesai": "2021-06-22",
    }
    return load("mulai/pemenang-oleh-pokja", {"daftar_hitam": [entry], "alasan": {LISTED: reason}})


def issue_asked(issue, case, name, words):
    """Return a paper that is issued only after the answer to one question. Both must have these words."""
    (question,) = refuse(lambda: issue(case, [name]))
    assert words in question.message
    paper = issue(case, [name], plan_answers([question]))[name]
    assert any(words in warning.pesan for warning in paper.peringatan)
    return paper


@pytest.mark.parametrize("values", [{}, {"bruto": 111_000_000}])
def test_a_last_payment_without_a_handover_asks_a_program(issue, values):
    paper = issue_asked(issue, prepay(**values), PAYMENT, "belum ada serah terima")
    assert read_amounts(paper.content).total == 111_000_000


@pytest.mark.parametrize("schedule", [{}, {"isian.jadwal": {}}], ids=["typed", "scheduled"])
def test_a_person_gives_a_reason_and_the_true_handover_follows(desk, page, schedule):
    story = Story(desk, prepay())
    story.fill(schedule)
    story.save()
    assert "belum ada serah terima" in page.read_doubts(PAYMENT)
    assert not page.issue(PAYMENT)
    assert page.issue(PAYMENT, answer="Dijamin bank garansi akhir tahun")
    handover = story.hand_over("2027-01-12", 1)
    story.issue("ba-pemeriksaan-hasil", "Barang datang terlambat; dendanya ditagih tersendiri")
    assert "12 Januari 2027" in whole_text(story.issue(handover))
    assert "12 Januari 2027" in story.list_findings()["pembayaran-terakhir-sebelum-serah-terima"]
    assert not desk.package(1).pending


def test_a_termination_without_notice_asks(issue):
    letter = {"tanggal": "2026-08-24", "tahap": "pemutusan", "sebab": "tidak mampu menyelesaikan", "uraian": "Berhenti"}
    case = contract("Lemari", 111_000_000, {"isian.pemutusan-kontrak": letter | {"prestasi": 0}})
    issue_asked(issue, case, "pemutusan-kontrak", "memberitahukan rencananya")


def test_a_letter_issued_alone_names_its_blocked_checklist(office, issue):
    with pytest.raises(InputError):
        office.render(BLOCKED, final=True)
    issue_asked(issue, BLOCKED, ACCOUNT, "masih tertahan")


def test_the_command_names_the_blocked_checklist(tmp_path, capsys):
    (tmp_path / "kasus.yaml").write_text(case_text(BLOCKED), "utf-8")
    assert main(["run", str(tmp_path / "kasus.yaml"), "--final", "--only", ACCOUNT, "--out", str(tmp_path)]) == 2
    assert "masih tertahan" in " ".join(capsys.readouterr().err.split())
    assert not list(tmp_path.rglob("*.docx"))


def test_the_page_asks_why_a_blocked_checklist_is_passed(desk, page):
    desk.begin(BLOCKED, WHO)
    assert "masih tertahan" in page.read_doubts(ACCOUNT)
    assert not page.issue(ACCOUNT)
    assert page.issue(ACCOUNT, answer="Formulir sudah diterima lewat surel")


def test_appointing_the_firm_whose_negotiation_failed_is_refused(issue):
    (problem,) = refuse(lambda: issue(SECOND_FIRM, ["sppbj"]))
    assert problem.kode == "pemeriksaan-salah"
    assert "CV Contoh Mebel, padahal pemilihan dengannya gagal" in problem.message


def test_the_page_asks_about_the_firm_whose_negotiation_failed(desk, page):
    desk.begin(SECOND_FIRM, WHO)
    assert "pemilihan dengannya gagal" in page.read("/tahap?hanya=sppbj")
    assert not page.issue("sppbj")


def test_urgency_does_not_lift_a_sanction_but_a_decree_does(issue):
    case = blacklist_winner("mendesak")
    (problem,) = refuse(lambda: issue(case))
    assert (problem.kode, problem.path) == ("sanksi", f"alasan.{LISTED}")
    assert "alasan tidak mencabut sanksi" in problem.message
    assert "“mendesak”" in problem.message
    assert DECREE in issue(case, None, {problem.path: DECREE})[AWARD].catatan


def test_urgency_leaves_a_warning_on_the_review_sheet(tmp_path):
    (tmp_path / "kasus.yaml").write_text(case_text(blacklist_winner("mendesak")), "utf-8")
    assert main(["review", str(tmp_path / "kasus.yaml"), "--out", str(tmp_path / "tinjauan")]) == 0
    (sheet,) = tmp_path.rglob("*lembar-tinjauan*.docx")
    assert "alasan tidak mencabut sanksi" in whole_text(sheet.read_bytes())


@pytest.mark.parametrize("reason", ["mendesak", "Mendesak, penetapan harus selesai 30 Juni"])
def test_the_page_asks_for_the_decision_that_lifted_the_sanction(desk, page, reason):
    desk.begin(blacklist_winner(reason), WHO)
    desk.paper_sets.issue(1, WHO, BEFORE_AWARD)
    assert "Keputusan mana yang mencabut" in page.read(f"/tahap?hanya={AWARD}")
    assert not page.issue(AWARD)
    decree = {f"alasan:{LISTED}": DECREE}
    assert page.issue(AWARD, **decree) or page.issue(AWARD)  # the page may first show the changed warning
