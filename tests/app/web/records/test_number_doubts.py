"""A mistyped number and a guessed rename are questioned, and neither moves a series for good."""

import pytest

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.repeats import NumberForecast
from tests.app.web.records.cases import CASE, desk_in_july  # noqa: F401
from tests.office.series import HEALTH, LETTERHEAD, NAME, edit_profile
from tests.support.answering import ANSWER, plan_answers, refuse


def issue(desk, package, number=None, corrects=None):
    """Issue a new or corrected HPS. Return its running number, and the question that had to be answered first."""
    if corrects is None:
        assert desk.begin(CASE | {"kasus": f"k{package}"}, "Ani").id == package
    correction = corrects and {"nomor": f"027/{corrects}/HPS/2020", "sebab": "salah ketik"}
    values = {"isian.hps.nomor": number and f"027/{number}/HPS/2020", "isian.hps.koreksi": correction}
    ready = desk.fill(package, "Ani", values)
    with ready.home.store.reading() as kept:
        question = NumberForecast(ready.get_prepared(("hps", 1)), kept).question_number(ready.drafts["hps"])
    if question:
        (problem,) = refuse(lambda: desk.issue(package, "Ani", "hps"))
        assert problem.message == question
        desk.fill(package, "Ani", plan_answers([problem]))
    paper = desk.issue(package, "Ani", "hps")
    assert paper.catatan == question
    return int(paper.nomor.split("/")[1]), question


def get_position(desk):
    return next((one.terakhir, one.berikut) for one in desk.series().deret if one.unit == HEALTH)


def test_mistyped_number_is_asked_about_and_its_correction_brings_the_series_back(desk, program):
    issue(desk, 1)
    desk.fill(desk.begin(CASE, "Ani").id, "Ani", {"isian.hps.nomor": "027/2026/HPS/2020"})
    (problem,) = program.post("/api/kasus/2/naskah/hps/terbit").json()["kesalahan"]
    key = problem["tempat"].removeprefix("alasan.")
    assert key.startswith("nomor-k")
    assert f'type="checkbox" name="alasan:{key}"' in program.get("/paket/2/naskah/hps").text
    program.patch("/api/kasus/2", json={problem["tempat"]: ANSWER}).raise_for_status()
    (warning,) = program.post("/api/kasus/2/naskah/hps/terbit").json()["peringatan"]
    assert "2026 jauh melampaui nomor berikutnya, 2," in warning
    start = {"berikut": 3, "tahun": 2020, "unit": HEALTH, "naskah": "hps"}
    assert "oreksi naskahnya" in program.post("/api/deret/lanjut", json=start).text
    assert issue(desk, 2, 2, corrects=2026) == (2, "")
    assert get_position(desk) == (2, 3)
    assert program.post("/api/deret/lanjut", json=start).status_code == 200
    assert issue(desk, 3) == (3, "")


def test_correction_without_a_number_goes_back_and_says_so(desk):
    assert "jauh melampaui" in issue(desk, 1, 2026)[1]
    number, warning = issue(desk, 1, corrects=2026)
    assert (number, get_position(desk)) == (1, (1, 2))
    assert "2026 dianggap salah ketik" in warning


@pytest.mark.parametrize(("has_neighbour", "expected"), [(False, 2), (True, 2028)])
def test_correction_outside_the_series_withdraws_only_a_lone_number(desk, has_neighbour, expected):
    issue(desk, 1)
    issue(desk, 2, 2026)
    if has_neighbour:
        issue(desk, 3)
    desk.corrections.begin(2, "Ani", "hps", "salah ketik")
    desk.fill(2, "Ani", {"isian.hps.nomor": "B-17/Dinkes"})
    desk.issue(2, "Ani", "hps")
    assert get_position(desk)[1] == expected


def test_meant_jump_survives_an_ordinary_correction(desk):
    assert issue(desk, 1, 147) == (147, "")
    assert [issue(desk, 2), issue(desk, 1, corrects=147)] == [(148, ""), (149, "")]
    desk.continue_series(500, "Ani")
    assert [issue(desk, 3, 500), issue(desk, 3, corrects=500)] == [(500, ""), (501, "")]


def test_unit_added_at_a_removed_units_address_is_another_unit(own_folder):
    desk = Desk.open(own_folder)
    issue(desk, 1)
    desk.closing.cancel(1, "Ani", "Unitnya dibubarkan")  # a unit with an open package cannot be removed
    gone, *units = desk.settings.read()["profil"]["perangkat_daerah"]
    desk.settings.change({"perangkat_daerah": units})
    new = gone | {"nama": "Dinas Perikanan", "kop": gone["kop"] | {"nama": "DINAS PERIKANAN"}}
    desk.settings.change({"perangkat_daerah": [*units, new]})
    assert desk.package(1).drafts["hps"].context["kop"]["nama"] == "DINAS KESEHATAN"
    desk.begin(CASE | {"paket": CASE["paket"] | {"perangkat_daerah": "Dinas Perikanan"}}, "Ani")
    assert desk.issue(2, "Ani", "hps").nomor == "027/2/HPS/2020"  # the pattern prints no unit
    assert {"Dinas Kesehatan", "Dinas Perikanan"} <= {series.unit for series in desk.series().deret}
    assert [one.alias for one in desk.series().unit if one.alias] == []


def test_guessed_rename_keeps_the_series_and_is_questioned_until_confirmed(own_folder, monkeypatch):
    desk = Desk.open(own_folder)
    issue(desk, 1)
    edit_profile(own_folder, NAME, LETTERHEAD)
    monkeypatch.setitem(CASE, "paket", CASE["paket"] | {"perangkat_daerah": "Dinas Baru"})
    number, warning = issue(desk, 2)
    assert (number, warning.partition(",")[0]) == (2, "“Dinas Kesehatan” diduga nama lama Dinas Baru")
    desk.alias_unit("Dinas Baru", HEALTH)
    assert issue(desk, 3) == (3, "")
    assert desk.package(1).drafts["hps"].context["kop"]["nama"] == "DINAS BARU"
