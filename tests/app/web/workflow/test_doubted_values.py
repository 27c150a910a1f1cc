"""On every route, a doubted value waits for an answer, and a certain slip waits until it is mended."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import with_values
from pbj_rules.engine.result import EMPTY_TEXT, ODD_ID
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.stage_forms.stages import open_stage
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, list_issued
from tests.support.answering import ANSWER, UNCONFIRMED

RECEIPT, SHORT_NPWP = "kuitansi", {"penyedia[1].npwp": "3456789141300"}
NUMBERED_ELSEWHERE = {f"isian.{paper}.nomor": f"1/{paper}" for paper in PAPERS[:2]}
DOUBT = "dibaca 00.345.678.9-141.300"
ASSESSMENT, KEYWORD = "penilaian-katalog", "isian.penilaian-katalog.kata_kunci"
SLIP = "hanya berisi “None”"


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: datetime(2026, 10, 13, 3, tzinfo=UTC))


def begin(desk, values):
    desk.begin(with_values(load_unnumbered(PURCHASE), NUMBERED_ELSEWHERE | values), WHO)


def test_the_page_issues_only_with_a_tick(desk, client):
    begin(desk, SHORT_NPWP)
    asked = open_stage(client, f"?hanya={RECEIPT}").check()
    assert asked.text.count(DOUBT) == 1

    assert "Belum diterbitkan" in asked.send(tick=False).text
    assert list_issued(desk, 1) == []

    asked.send()
    assert list_issued(desk, 1) == [RECEIPT]


def test_a_reason_in_the_case_takes_the_place_of_the_tick(desk, client):
    begin(desk, SHORT_NPWP | {"alasan": {ODD_ID: "Yang hilang memang nol di depannya"}})
    open_stage(client, f"?hanya={RECEIPT}").send(tick=False)
    assert list_issued(desk, 1) == [RECEIPT]


def test_the_api_issues_after_the_answer(desk, program):
    begin(desk, SHORT_NPWP)
    route = f"/api/kasus/1/naskah/{RECEIPT}/terbit"
    (problem,) = program.post(route).json()["kesalahan"]
    assert (problem["kode"], problem["pesan"].count(DOUBT)) == (UNCONFIRMED, 1)
    assert list_issued(desk, 1) == []

    program.patch("/api/kasus/1", json={problem["tempat"]: ANSWER}).raise_for_status()
    program.post(route).raise_for_status()
    assert list_issued(desk, 1) == [RECEIPT]


def test_no_reason_lifts_an_empty_value_on_the_page(desk, client):
    begin(desk, {KEYWORD: "None", "alasan": {EMPTY_TEXT: "Mereknya memang None"}})
    refused = open_stage(client, f"?hanya={ASSESSMENT}").send(reason=ANSWER)
    assert SLIP in refused.text
    assert (refused.list_questions(), list_issued(desk, 1)) == ([], [])

    open_stage(client, f"?hanya={ASSESSMENT}&p={KEYWORD}").send(typed={KEYWORD: "kursi tunggu"}, tick=False)
    assert list_issued(desk, 1) == [ASSESSMENT]


def test_the_api_refuses_an_empty_value_until_it_is_mended(desk, program):
    begin(desk, {KEYWORD: "None"})
    route = f"/api/kasus/1/naskah/{ASSESSMENT}/terbit"
    (problem,) = program.post(route).json()["kesalahan"]
    assert (problem["tempat"], problem["pesan"].count(SLIP)) == (KEYWORD, 1)
    assert list_issued(desk, 1) == []

    program.patch("/api/kasus/1", json={KEYWORD: "kursi tunggu"}).raise_for_status()
    program.post(route).raise_for_status()
    assert list_issued(desk, 1) == [ASSESSMENT]


def test_the_screen_of_a_purchase_tells_an_empty_value_once_and_takes_no_reason(desk, client):
    screen = Screen(client).fill(FIRST | {"paket.nama": "None"})
    assert screen.text.count(SLIP) == 1
    assert screen.tree.xpath("//*[@id='temuan']//input") == []
    assert (screen.send("terbit").answer.status_code, desk.packages()) == (422, ())

    number = screen.fill({"paket.nama": "Alat tulis"}).issue()
    assert list_issued(desk, number) == PAPERS


def test_a_short_npwp_that_is_typed_is_asked_about(desk, client):
    screen = Screen(client).fill(FIRST | SHORT_NPWP)
    assert screen.text.count(DOUBT) == 1
    assert screen.send("terbit").answer.status_code == 422

    number = screen.issue({screen.find_question("salah-ketik"): "Yang hilang memang nol di depannya"})
    assert list_issued(desk, number) == PAPERS


def test_an_npwp_that_cannot_be_read_is_not_called_empty(client):
    screen = Screen(client).fill(FIRST | {"penyedia[1].npwp": "1234567890"})
    assert "NPWP harus 15 atau 16 angka" in screen.text
    assert "belum diisi" not in screen.text.casefold()
    assert screen.send("terbit").answer.status_code == 422
