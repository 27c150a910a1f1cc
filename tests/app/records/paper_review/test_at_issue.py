"""What staff learn of a review when they issue, and the reviewer afterwards."""

import pytest

from tests.app.records.paper_review.steps import answer_review, list_warnings, propose, read, sign
from tests.app.web.forms import open_form
from tests.app.web.pages import words_of
from tests.support.staff import load_tender

OPEN = "catatan peninjau masih terbuka"


def issue_with_correction(desk):
    """Return the contract, issued in one batch with the SPPBJ's correction after the question about its review."""
    desk.corrections.begin(1, "Staf", "sppbj", "salah ketik")
    corrections = [correction.naskah for correction in desk.package(1).pending]
    assert "sppbj" in corrections
    answer_review(desk, *corrections, "kontrak")
    issued = desk.paper_sets.issue(1, "Staf", [*corrections, "kontrak"])
    return next(paper for paper in issued if paper.id == "kontrak")


@pytest.mark.usefixtures("contract")
@pytest.mark.lama
def test_a_correction_in_the_same_batch_ends_an_approval(desk):
    point = propose(desk, "kontrak", "Nomor 16, <Banjarmasin>", "Martapura")
    desk.remarks.accept(1, "Staf", point.id)
    assert "Martapura" not in read(desk, "kontrak", draft=True)
    sign(desk, "kontrak")
    (warning,) = list_warnings(issue_with_correction(desk), "tinjauan")
    assert "berubah sejak disetujui" in warning
    assert "Martapura" in read(desk, "kontrak")


@pytest.mark.usefixtures("hps")
def test_the_correction_of_an_uncited_paper_keeps_an_approval(desk):
    report = "laporan-reviu-spek-rab"
    desk.fill(1, "Staf", {f"isian.{report}": load_tender()["isian"][report] | {"tanggal": "2020-07-06"}})
    desk.issue(1, "Staf", report)
    desk.fill(1, "Staf", {f"isian.{report}.kesimpulan": "Sudah sesuai."})
    sign(desk, "hps")
    desk.corrections.begin(1, "Staf", report, "salah ketik")
    issued = desk.paper_sets.issue(1, "Staf", [report, "hps"])
    assert "Sudah sesuai." in read(desk, report)
    assert [list_warnings(paper, "tinjauan") for paper in issued] == [[], []]


@pytest.mark.usefixtures("hps")
def test_open_remarks_are_counted_where_staff_issue(desk, client):
    desk.remarks.add(1, "Sari", "Lampirkan survei", paper="hps")
    propose(desk, "hps", "Sumber Data", "Sumber Harga")
    assert f"2 {OPEN}" in open_form(client, "hps").check().text
    assert f"2 {OPEN}" in words_of(client.get("/paket/1/naskah/hps").text, "main")
    assert f"2 {OPEN}" in answer_review(desk, "hps")
    (warning,) = list_warnings(desk.issue(1, "Staf", "hps"), "tinjauan")
    assert f"2 {OPEN}" in warning


@pytest.mark.usefixtures("hps")
def test_closed_remarks_and_those_of_other_papers_are_not_mentioned(desk, client):
    for close in (desk.remarks.resolve, desk.remarks.decline):
        point = desk.remarks.add(1, "Sari", "Lampirkan survei", paper="hps")
        close(1, "Staf", point.id, "Sudah ada")
    desk.remarks.add(1, "Sari", "Lengkapi", paper="laporan-reviu-spek-rab")
    assert OPEN not in open_form(client, "hps").check().text
    assert OPEN not in words_of(client.get("/paket/1/naskah/hps").text, "main")
    assert list_warnings(desk.issue(1, "Staf", "hps"), "tinjauan") == []


@pytest.mark.usefixtures("hps")
def test_the_review_page_shows_earlier_verdicts_and_the_issue(desk, client):
    sign(desk, "hps", agreed=False, who="Rina")
    sign(desk, "hps")
    before = words_of(client.get("/paket/1/tinjauan?hanya=hps").text, "naskah-hps")
    assert "Sebelumnya dikembalikan Rina, 1 Desember 2026: Sudah dibaca" in before
    assert "Sebelumnya disetujui" not in before
    assert "sudah terbit" not in before
    desk.issue(1, "Staf", "hps")
    assert "sudah terbit" in words_of(client.get("/paket/1/tinjauan?hanya=hps").text, "naskah-hps")
