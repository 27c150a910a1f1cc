"""A paper dated after today or outside the budget year: the page asks, and the other routes warn."""

from datetime import UTC, datetime

import pytest

from pbj_rules.cli.main import main
from pbj_rules.engine.case.writer import case_text
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.editor.forms import send_issue_form

PAPER, DAY = "penilaian-katalog", "2026-10-05"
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


@pytest.mark.parametrize(("today", "year", "doubt"), DOUBTS)
def test_the_page_issues_only_with_that_date_confirmed(desk, program, begin, today, year, doubt):
    begin(today, year)
    assert doubt in program.get(PAGE).text
    for sent in ({}, {"tanggal": "2026-10-06"}):
        refused = send_issue_form(program, PAGE, **sent)
        assert (refused.status_code, desk.package(1).left) == (422, ())
        assert f'name="tanggal" value="{DAY}"' in refused.text
    assert send_issue_form(program, PAGE, tanggal=DAY).is_success
    assert [one.number.split("/")[1] for one in desk.package(1).left] == ["1"]


@pytest.mark.parametrize(("today", "year", "doubt"), DOUBTS)
def test_the_api_issues_and_warns(desk, program, begin, today, year, doubt):
    begin(today, year)
    assert doubt in program.post(f"/api/kasus/1/naskah/{PAPER}/terbit").json()["peringatan"][0]
    assert doubt in desk.issue(1, WHO, "hps").catatan


def test_today_needs_no_confirmation(desk, program, begin):
    begin(5, 2026)
    assert "data-tanggal-jauh" not in program.get(PAGE).text
    assert send_issue_form(program, PAGE).is_success
    assert desk.issue(1, WHO, "hps").catatan == ""


def test_the_command_issues_and_warns(own_folder, tmp_path, capsys):
    (tmp_path / "kasus.yaml").write_text(case_text(load_unnumbered(PURCHASE)).replace("2026", "2096"))
    arguments = ["--kantor", str(own_folder), "--final", "--only", PAPER, "--out", str(tmp_path / "jadi")]
    assert main(["run", str(tmp_path / "kasus.yaml"), *arguments]) == 0
    assert "bertanggal 5 Oktober 2096, sesudah hari ini" in capsys.readouterr().err
