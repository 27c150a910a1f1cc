"""A paper dated after today or outside the budget year: every route asks."""

import json
from datetime import UTC, datetime

import pytest
from lxml import html

from pbj_rules import with_values
from pbj_rules.cli.main import main
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.engine.case.writer import case_text
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.editor.forms import send_issue_form
from tests.support.answering import ANSWER, UNCONFIRMED, refuse

PAPER = "penilaian-katalog"
PAGE = f"/paket/1/naskah/{PAPER}"
DOUBTS = [
    (4, 2026, "bertanggal 5 Oktober 2026, sesudah hari ini"),
    (5, 2027, "bertanggal 5 Oktober 2026, sebelum Tahun Anggaran 2027"),
    (5, 2025, "bertanggal 5 Oktober 2026, di luar Tahun Anggaran 2025"),
]


@pytest.fixture
def begin(desk, monkeypatch):
    def begin_on(today, year):
        monkeypatch.setattr("tests.app.conftest.NOW", datetime(2026, 10, today, 9, tzinfo=UTC))
        file = load_unnumbered(PURCHASE)
        file["paket"]["tahun_anggaran"] = year
        desk.begin(file, WHO)

    return begin_on


def list_questions(response):
    return html.fromstring(response.text).xpath("//*[contains(@class, 'pertanyaan')]//@name")


@pytest.mark.parametrize(("today", "year", "doubt"), DOUBTS)
def test_the_page_issues_only_with_that_date_confirmed(desk, program, begin, today, year, doubt):
    begin(today, year)
    assert doubt in program.get(PAGE).text
    (tick,) = list_questions(program.get(PAGE))
    other_tick = f"alasan:{name_question('tanggal', '2026-10-06')}"
    for sent in ({}, {other_tick: ANSWER}):
        refused = send_issue_form(program, PAGE, **sent)
        assert (refused.status_code, desk.package(1).left) == (422, ())
        assert list_questions(refused) == [tick]
    assert send_issue_form(program, PAGE, **{tick: ANSWER}).is_success
    assert [paper.number.split("/")[1] for paper in desk.package(1).left] == ["1"]


@pytest.mark.parametrize(("today", "year", "doubt"), DOUBTS)
def test_a_program_is_asked_once_about_that_date(desk, program, begin, today, year, doubt):
    begin(today, year)
    route = f"/api/kasus/1/naskah/{PAPER}/terbit"
    (problem,) = program.post(route).json()["kesalahan"]
    (question,) = refuse(lambda: desk.issue(1, WHO, "hps"))
    assert (problem["kode"], problem["tempat"]) == (UNCONFIRMED, question.path)
    assert doubt in problem["pesan"]
    assert doubt in question.message
    assert desk.package(1).left == ()

    program.patch("/api/kasus/1", json={question.path: ANSWER}).raise_for_status()
    assert doubt in program.post(route).json()["peringatan"][0]
    assert doubt in desk.issue(1, WHO, "hps").catatan


def test_today_needs_no_confirmation(desk, program, begin):
    begin(5, 2026)
    assert list_questions(program.get(PAGE)) == []
    assert send_issue_form(program, PAGE).is_success
    assert desk.issue(1, WHO, "hps").catatan == ""


def test_the_command_issues_after_the_answer(own_folder, tmp_path, capsys):
    file, doubt = tmp_path / "kasus.yaml", "bertanggal 5 Oktober 2096, sesudah hari ini"
    case = load_unnumbered(PURCHASE)
    file.write_text(case_text(case).replace("2026", "2096"))
    arguments = ["--kantor", str(own_folder), "--final", "--only", PAPER, "--out", str(tmp_path / "jadi")]
    assert main(["run", str(file), *arguments, "--json"]) == 2
    problems = json.loads(capsys.readouterr().out)["kesalahan"]
    assert {problem["kode"] for problem in problems} == {UNCONFIRMED}
    assert [doubt in problem["pesan"] for problem in problems].count(True) == 1
    assert list(tmp_path.glob("jadi/**/*.docx")) == []

    answered = with_values(case, {problem["tempat"]: ANSWER for problem in problems})
    file.write_text(case_text(answered).replace("2026", "2096"))
    assert main(["run", str(file), *arguments]) == 0
    assert doubt in capsys.readouterr().err
