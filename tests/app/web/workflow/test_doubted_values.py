"""A doubted value needs a tick on the page, and only warns a program."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import with_values
from pbj_rules.engine.result import EMPTY_TEXT
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.stage_forms.stages import open_stage
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, list_issued

PAPER = "penilaian-katalog"
DOUBT = "hanya berisi “None”"


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: datetime(2026, 10, 5, 3, tzinfo=UTC))


def begin(desk, values=None):
    desk.begin(with_values(load_unnumbered(PURCHASE), {f"isian.{PAPER}.kata_kunci": "None", **(values or {})}), WHO)


def test_the_page_issues_only_with_a_tick(desk, client):
    begin(desk)
    asked = open_stage(client, f"?hanya={PAPER}").check()
    assert asked.text.count(DOUBT) == 1

    assert "Belum diterbitkan" in asked.send(typed={"pasti": []}).text
    assert list_issued(desk, 1) == []

    asked.send()
    assert list_issued(desk, 1) == [PAPER]


def test_a_reason_in_the_case_takes_the_place_of_the_tick(desk, client):
    begin(desk, {"alasan": {EMPTY_TEXT: "Mereknya memang None"}})
    open_stage(client, f"?hanya={PAPER}").send(typed={"pasti": []})
    assert list_issued(desk, 1) == [PAPER]


def test_the_api_issues_and_warns(desk, program):
    begin(desk)
    answer = program.post(f"/api/kasus/1/naskah/{PAPER}/terbit")
    assert list_issued(desk, 1) == [PAPER]
    assert [DOUBT in warning for warning in answer.json()["peringatan"]].count(True) == 1


def test_the_screen_of_a_purchase_asks_once(desk, client):
    screen = Screen(client).fill(FIRST | {"paket.nama": "None"})
    assert screen.text.count(DOUBT) == 1
    assert screen.send("terbit").answer.status_code == 422

    number = screen.issue({"pasti.temuan": "Namanya memang demikian"})
    assert list_issued(desk, number) == PAPERS


def test_a_short_npwp_that_is_typed_is_asked_about(client):
    screen = Screen(client).fill(FIRST | {"penyedia[1].npwp": "3456789141300"})
    assert screen.text.count("dibaca 00.345.678.9-141.300") == 1
    assert screen.send("terbit").answer.status_code == 422


def test_an_npwp_that_cannot_be_read_is_not_called_empty(client):
    screen = Screen(client).fill(FIRST | {"penyedia[1].npwp": "1234567890"})
    assert "NPWP harus 15 atau 16 angka" in screen.text
    assert "belum diisi" not in screen.text.casefold()
    assert screen.send("terbit").answer.status_code == 422
