"""Units and series on the page and in the API."""

from datetime import UTC, datetime

import pytest
from attrs import evolve
from lxml import html

from pbj_rules import Desk, Office
from tests.app.web.editor.forms import send_issue_form
from tests.office.old_folders import CASE, load
from tests.office.series import HEALTH, REQUEST, make_case, print_units
from tests.releases.fixtures import read_archive


@pytest.fixture
def desk(own_folder):
    """One that notices a new alias in the profile, on a day after the papers."""
    return evolve(Desk.open(own_folder), now=lambda: datetime(2020, 7, 1, 9, tzinfo=UTC))


@pytest.mark.usefixtures("own_folder")
def test_series_are_continued_and_units_named(program, desk):
    assert program.post("/api/deret/lanjut", json={"berikut": 147}).json()["deret"][0]["berikut"] == 147
    assert program.post("/api/deret/alias", json={"unit": HEALTH, "nama": "Dinkes"}).status_code == 200
    for name, unit in (("a", HEALTH), ("b", "DINKES")):
        desk.issue(desk.begin(make_case(name, unit), "Ani").stored.id, "Ani", REQUEST)
    series = {"unit": HEALTH, "naskah": REQUEST, "tahun": 2020}
    assert series | {"terakhir": 148, "berikut": 149} in program.get("/api/deret").json()["deret"]
    refused = program.post("/nomor/lanjut", data=series | {"berikut": "148"})
    assert refused.status_code == 422
    assert "sudah sampai nomor 148" in refused.text
    assert "berikutnya <b>200</b>" in program.post("/nomor/lanjut", data=series | {"berikut": "200"}).text
    assert "&lt;DKK&gt;" in program.post("/nomor/alias", data={"unit": HEALTH, "nama": "<DKK>"}).text
    for name in ("", "-", "a\x00", "x" * 5000):
        assert program.post("/nomor/nama", data={"unit": HEALTH, "nama": name}).status_code == 422
    assert program.post("/api/deret/nama", json={"unit": HEALTH, "nama": "Dinas Sehat"}).status_code == 200
    assert Office.open(desk.office().folder).profile.perangkat_daerah["Dinas Sehat"].alias == (
        "Dinkes",
        "<DKK>",
        HEALTH,
    )


@pytest.mark.usefixtures("own_folder")
def test_old_number_is_not_issued_until_its_original_is_declared_lost(program, desk):
    (desk.office().folder / "berkas.sqlite").write_bytes(read_archive("ca2de4e/files.tar.xz")["register.sqlite"])
    route = f"/api/kasus/{desk.begin(load(CASE), 'Ani').stored.id}/naskah/sk-pokja/terbit"
    assert program.post(route).json()["kesalahan"][0]["kode"] == "naskah-asli-belum-tersimpan"
    assert "Nyatakan aslinya hilang" in program.get("/nomor").text
    assert program.post("/api/deret/tanpa-asli", json={"kasus": "paket-lama"}).json()["tanpa_naskah"] == {}
    assert program.post(route).status_code == 200
    assert [paper.number for paper in desk.office().store.issued()] == ["1 Tahun 2020"]


@pytest.mark.usefixtures("own_folder")
def test_number_that_another_series_printed_is_questioned(program, desk):
    print_units(desk.office().folder)
    for name, unit, typed in (("a", HEALTH, ()), ("b", "Dinkes", ("027/1/MOHON-PEMILIHAN/DINAS-KESEHATAN/2020",))):
        number = desk.begin(make_case(name, unit, *typed), "Ani").stored.id
        address = f"/paket/{number}/naskah/{REQUEST}"
        page = send_issue_form(program, address)
        if typed:
            assert (page.status_code, bool(desk.package(number).left)) == (422, False)
            (question,) = html.fromstring(page.text).xpath("//textarea[starts-with(@name, 'alasan:')]/@name")
            page = send_issue_form(program, address, **{question: "Dua unit yang berbeda"})
        assert (page.status_code, "juga dipakai naskah lain" in page.text) == (200, bool(typed))
