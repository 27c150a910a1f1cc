"""A checked result names the winner and each bidder's outcome, except to a reader who may not see the bids."""

import json
from datetime import UTC, datetime
from functools import partial

import pytest
from attrs import evolve

from pbj_rules import Result, with_values
from tests.journeys.case_views.hosts import (
    AWARD,
    EARLIER,
    EXAMPLE,
    FIRST,
    LISTED,
    SECOND,
    TENDER,
    THIRD,
    UNLISTED,
    WHO,
    catch_code,
    load_sample,
)
from tests.support.answering import plan_answers, refuse
from tests.support.staff import staff_office


@pytest.fixture
def desk(office, monkeypatch):
    """The desk of an office with staff, on a day after the tender."""
    return evolve(staff_office(office, monkeypatch), now=lambda: datetime(2026, 6, 1, tzinfo=UTC))


def test_a_blacklisted_bidder_is_in_the_result():
    result = EXAMPLE.prepare(LISTED).result
    outcomes = [(bidder.nama, bidder.hasil, bidder.peringkat, bidder.daftar_hitam) for bidder in result.peserta]
    assert outcomes == [(FIRST, "gugur", None, True), (SECOND, "pemenang", 1, False), (THIRD, "lulus", 2, False)]
    assert "daftar hitam" in result.peserta[0].alasan
    assert (result.pemenang.ke, result.pemenang.usulan) == (2, False)
    assert Result.from_dict(json.loads(result.to_json())).peserta == result.peserta


def test_a_typed_failure_and_a_missing_bid_have_their_reasons():
    failed = {"penyedia[1].penawaran.memenuhi": None, "penyedia[1].penawaran.gugur": "Tanpa garansi"}
    first, *_, last = EXAMPLE.evaluate(with_values(TENDER, failed | {"penyedia[4].nama": "CV Empat"})).peserta
    assert (first.hasil, first.alasan, first.daftar_hitam) == ("gugur", "Tanpa garansi", False)
    assert last.hasil == "tidak-menawar"


@pytest.mark.parametrize("case", [{**TENDER, "fakta": {}}, UNLISTED], ids=["not-reached", "not-stated"])
def test_outcomes_are_proposals_before_the_evaluation(case):
    assert [bidder.usulan for bidder in EXAMPLE.evaluate(case).peserta] == [True] * 3


def test_the_evaluation_is_issued_only_once_they_are_stated(keeper):
    keeper.issue(UNLISTED, EARLIER[:2])
    assert catch_code(keeper.issue, UNLISTED, EARLIER[:3]) == "hasil-peserta"
    assert keeper.prepare(UNLISTED).result.pemenang.usulan
    stated = with_values(UNLISTED, {"penyedia[1].penawaran.memenuhi": True})
    keeper.issue(stated, EARLIER[:3])
    assert not keeper.prepare(stated).result.pemenang.usulan


def test_a_failed_tender_and_an_unchecked_result_have_no_winner():
    assert EXAMPLE.evaluate(load_sample("mulai/kuorum-gagal")).pemenang is None
    assert "peserta" not in EXAMPLE.evaluate(TENDER, pemeriksaan=False).to_dict()


def test_a_case_that_only_asks_for_decisions_may_hold_unusable_bids():
    ranks = {"penyedia[1].penawaran.peringkat": 1, "penyedia[2].penawaran.peringkat": 1}
    assert EXAMPLE.evaluate(with_values({**TENDER, "isian": {}, "fakta": {}}, ranks)).status == "menunggu"


def test_outcomes_are_withheld_with_the_bids(desk):
    number = desk.begin(LISTED, WHO).id
    desk.paper_sets.issue(number, WHO, EARLIER)
    desk.accounts.separate_duties("administrator")
    assert desk.as_account("pokja").package(number).result.pemenang.nama == SECOND
    package = desk.as_account("ukpbj").package(number)
    assert package.withheld
    assert package.result.peserta == ()
    assert "peserta" not in package.to_dict()["hasil"]
    desk.as_account("pokja").paper_sets.issue(number, WHO, [AWARD, "pengumuman-pemenang"])
    assert desk.as_account("ukpbj").package(number).result.pemenang.nama == SECOND


def test_a_papers_refusal_and_warnings_quote_no_withheld_bid(desk):
    days = {"penyedia[1].penawaran.tanggal": "2026-04-01", "isian.pengumuman-tender.tanggal": "2026-04-06"}
    number = desk.begin(with_values(TENDER, days), WHO).id
    desk.accounts.separate_duties("administrator")
    readers = {login: desk.as_account(login).acting_for("pokja", "Uji") for login in ("ukpbj", "pokja")}
    refused = {login: refuse(partial(reader.issue, number, WHO, EARLIER[0])) for login, reader in readers.items()}
    readers["pokja"].fill(number, WHO, plan_answers(refused["pokja"]))
    told = {}
    for login, reader in readers.items():
        paper = reader.issue(number, WHO, EARLIER[0])
        told[login] = f"{refused[login]} {paper.catatan} {paper.peringatan}"
    assert f"{FIRST} bertanggal 1 April 2026" in told["pokja"]
    assert "1 April 2026" not in told["ukpbj"]
    assert FIRST not in told["ukpbj"]


def test_no_warning_quotes_a_withheld_price(desk):
    number = desk.begin(with_values(TENDER, {"penyedia[1].penawaran.harga": 612_345_000}), WHO).id
    desk.accounts.separate_duties("administrator")
    told = {}
    for login in "ukpbj", "pokja":
        reader = desk.as_account(login).acting_for("pokja", "Uji")
        state = reader.package(number).to_dict()
        (evaluation,) = (paper for paper in state["naskah"] if paper["id"] == "ba-evaluasi")
        assert ("612.345" in str(evaluation["peringatan"])) == (login == "pokja")
        paper = reader.issue(number, WHO, "pengumuman-tender")
        told[login] = f"{state} {paper.catatan} {paper.peringatan}"
    assert "612.345" not in told["ukpbj"]
    assert "612345" not in told["ukpbj"]
