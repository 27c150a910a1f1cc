"""A correction changes what was corrected, and a caller hears of a paper that needs one."""

from functools import partial

import pytest

from pbj_rules import with_values
from tests.app.questions import CHANGED, issue_confirming, name_cause
from tests.app.workflow.money import Story, contract, read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import CHOSEN, PAYMENT, WHO, load
from tests.support.answering import ANSWER, plan_answers, refuse

INVOICE = f"isian.{PAYMENT}[1].tagihan"
BOTH = ["adendum-kontrak", "ba-pemeriksaan-hasil"]
MORE_PAID = "dari Rp31.080.000,00 menjadi Rp53.280.000,00"


@pytest.fixture
def story(desk):
    """July's 35% is paid. An inspection of an earlier day is entered afterwards, and a correction is begun."""
    story = Story(desk, contract("Pengadaan Lemari", [("Lemari", 40, 2_220_000)], CHOSEN, cara_bayar="bulanan"))
    story.issue(story.progress("2026-07-27", 35))
    assert story.pay("2026-08-12").total == 31_080_000
    story.issue(story.progress("2026-08-10", 60))
    desk.corrections.begin(1, WHO, PAYMENT, "Salah ketik")
    return story


def test_correcting_the_invoice_number_keeps_the_amount(desk, page, story):
    desk.fill(story.id, WHO, {INVOICE: "21/RJ"})
    assert page.issue(PAYMENT)
    corrected = read_amounts(desk.download(1, PAYMENT))
    assert "21/RJ" in corrected.text
    assert [corrected.total] == [one.bruto for one in story.read_recap()[0]] == [31_080_000]
    story.hand_over("2026-09-02", 40)
    assert story.pay("2026-09-04").total == 57_720_000


@pytest.mark.parametrize(
    "values", [{f"isian.{PAYMENT}[1].tanggal": "2026-08-13"}, {"isian.kontrak.rekening.nomor": "8"}]
)
def test_correcting_a_day_or_an_account_keeps_the_amount(story, values):
    story.fill(values)
    assert story.issue_payment(PAYMENT).total == 31_080_000


def test_correcting_the_invoice_number_in_a_file_keeps_the_amount(office, desk, story):
    file = desk.package(story.id).typed.to_dict()
    case = with_values(file, {"kasus": "berkas", f"isian.{PAYMENT}[1].koreksi": None})
    issue, uninspected = partial(office.render, only=[PAYMENT], final=True), {"isian.ba-pemeriksaan-termin[2]": None}
    case = with_values(case, {INVOICE: "20/RJ"})  # the package has paid its own invoice
    (old,) = issue(with_values(case, uninspected))
    values = {INVOICE: "21/RJ", f"isian.{PAYMENT}[1].koreksi": {"nomor": old.nomor, "sebab": "Salah ketik"}}
    (new,) = issue(with_values(case, values))
    assert "21/RJ" in whole_text(new.content)
    assert read_amounts(new.content).total == 31_080_000


def test_a_changed_amount_asks_a_program(desk, story):
    desk.fill(story.id, WHO, {f"isian.{PAYMENT}[1].kemajuan": 60})
    (question,) = refuse(lambda: desk.issue(1, WHO, PAYMENT))
    assert MORE_PAID in question.message
    desk.fill(story.id, WHO, plan_answers([question]))
    paper = desk.issue(1, WHO, PAYMENT)
    assert read_amounts(paper.content).total == 53_280_000
    assert MORE_PAID in paper.catatan


def test_a_person_confirms_a_changed_amount(desk, page, story):
    desk.fill(story.id, WHO, {f"isian.{PAYMENT}[1].kemajuan": 60})
    assert MORE_PAID in page.read_doubts(PAYMENT)
    assert not page.issue(PAYMENT)
    assert page.issue(PAYMENT, answer=ANSWER)


def test_two_corrections_issue_singly_the_older_first(desk):
    values = {"paket.pagu": 130_000_000, "isian.kontrak.barang[1].harga_satuan": 2_000_000}
    story = Story(desk, contract("Lemari", [("Lemari", 50, 2_220_000)], values, start="2026-10-05", end="2026-11-13"))
    story.issue(story.change_volume("2026-11-02", "Lemari", 50, 54, 2_000_000))
    story.issue(story.inspect("2026-11-12", 54))
    desk.corrections.begin(1, WHO, BOTH[0], "Salah ketik")
    story.fill({"isian.adendum-kontrak[1].volume[1].menjadi": 53})
    story.fill({"isian.ba-pemeriksaan-hasil[1].hasil_periksa[1].volume_diterima": "53 unit"})
    story.save()
    addendum, inspection = (whole_text(issue_confirming(desk, 1, [name], CHANGED)[0].content) for name in BOTH)
    assert "Rp117.660.000" in addendum
    assert "53 unit" in inspection
    assert "54 unit" not in inspection
    assert not desk.package(1).pending


@pytest.mark.parametrize(
    ("sample", "paper", "before"),
    [
        ("mulai/audit-30-hari", "surat-info-akun", {"isian.surat-info-akun.user_id": "salah"}),
        ("mulai/daftar-hitam-ditolak", "hasil-daftar-hitam", {"daftar_hitam": []}),
    ],
)
def test_an_old_paper_for_a_changed_case_is_refused_but_can_be_fetched_and_corrected(office, sample, paper, before):
    (old,) = office.render(load(sample, before), only=[paper], final=True)
    problems = refuse(lambda: office.render(load(sample), only=[paper], final=True))
    assert {problem.kode for problem in problems} <= {"kasus-berubah", "keputusan-berbalik"}
    (again,) = office.prepare(load(sample)).render([paper])
    assert again.content == old.content
    assert "koreksi" in again.catatan
    assert all(problem.message in again.catatan for problem in problems)
    correction = {f"isian.{paper}.koreksi": {"nomor": old.nomor, "sebab": "Data keliru"}}
    (new,) = office.render(load(sample, correction), only=[paper], final=True)
    assert new.nomor != old.nomor


def test_a_number_that_another_paper_has_is_asked_about_and_logged(office, caplog):
    office.render(load("mulai/audit-30-hari", {"isian.surat-info-akun.nomor": "7/UJI"}), final=True)
    case = load("mulai/daftar-hitam-ditolak", {"isian.hasil-daftar-hitam.nomor": "7/UJI"})
    problems = refuse(lambda: office.render(case, final=True))
    assert list(map(name_cause, problems)) == ["nomor-ganda"]
    office.render(with_values(case, plan_answers(problems)), final=True)
    assert "nomor-ganda" in caplog.text
