"""Who comes in, and what their roles let them do."""

from __future__ import annotations

from datetime import timedelta

import pytest
from attrs import evolve
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from tests.app.web.accounts import PASSWORD, log_in
from tests.app.web.application import ADDRESS, KEY, NOW, create_app

CASE = {"kasus": "prakualifikasi-1", "sop": "prakualifikasi", "tanggal": "2020-04-01"}


@pytest.fixture
def office(desk: Desk) -> TestClient:
    """The page of an office, where somebody of every kind has an account."""
    page = TestClient(create_app(desk), ADDRESS)
    for role in ("pokja", "hukum", "auditor", "administrator"):
        account = {"nama": f"{role} Contoh", "masuk": role, "sandi": PASSWORD, "peran": role}
        added = page.post("/orang", data=account, headers={"Authorization": f"Bearer {KEY}"})
        assert added.status_code == 200, added.text
    return page


def test_somebody_comes_in_where_they_wanted_to_go_and_leaves(office: TestClient) -> None:
    asked = office.get("/peraturan")
    assert (asked.status_code, 'name="ke" value="/peraturan"' in asked.text) == (401, True)
    came = office.post("/masuk", data={"nama": "Pokja", "sandi": PASSWORD, "ke": "/peraturan"})
    assert (came.status_code, came.url.path) == (200, "/peraturan")
    assert "pokja Contoh" in came.text
    session = dict(office.cookies)
    office.post("/keluar")
    office.cookies.update(session)
    assert office.get("/").status_code == 401, "a key that was kept lets nobody in"


def test_whoever_was_away_too_long_comes_back_to_the_page_of_their_form(office: TestClient) -> None:
    new = "/baru?seperti=1"
    for asked in (office.get(new), office.post("/baru", headers={"Referer": f"{ADDRESS}{new}"})):
        assert (asked.status_code, f'name="ke" value="{new}"' in asked.text) == (401, True)


def test_a_wrong_password_and_an_unknown_name_are_the_same(office: TestClient) -> None:
    wrong, unknown = (office.post("/masuk", data={"nama": name, "sandi": "salah"}) for name in ("pokja", "siapa"))
    assert (wrong.status_code, wrong.content) == (unknown.status_code, unknown.content)


def test_whoever_guesses_passwords_hinders_nobody_else(office: TestClient) -> None:
    for _ in range(10):
        assert log_in(office, "pokja", "salah") == 401
    assert log_in(office, "pokja") == 401
    assert log_in(office, "hukum") == 303
    elsewhere = TestClient(office.app, ADDRESS, client=("10.0.0.9", 50000))
    assert log_in(elsewhere, "pokja") == 303


@pytest.mark.parametrize(
    ("role", "begins", "manages"),
    [("pokja", 201, 403), ("hukum", 403, 403), ("auditor", 403, 403), ("administrator", 403, 200)],
)
def test_a_role_does_what_it_may(office: TestClient, role: str, begins: int, manages: int) -> None:
    assert log_in(office, role) == 303
    assert office.get("/").status_code == 200
    assert office.post("/api/kasus", json=CASE).status_code == begins
    assert office.get("/orang").status_code == manages


def test_staff_sign_no_review(office: TestClient) -> None:
    signed = {}
    for role in ("pokja", "auditor", "administrator", "hukum"):
        log_in(office, role)
        signed[role] = office.post("/paket/1/tinjauan").status_code
    assert signed == {"pokja": 403, "auditor": 403, "administrator": 403, "hukum": 422}


def test_a_session_ends_by_itself(office: TestClient, desk: Desk) -> None:
    assert log_in(office, "pokja") == 303
    tomorrow = TestClient(create_app(evolve(desk, now=lambda: NOW + timedelta(days=1))), ADDRESS)
    tomorrow.cookies.update(office.cookies)
    assert tomorrow.get("/").status_code == 401


def test_nobody_is_led_elsewhere_after_the_login(office: TestClient) -> None:
    for elsewhere in ("//jahat.example", "https://jahat.example", "/\\jahat.example"):
        data = {"nama": "pokja", "sandi": PASSWORD, "ke": elsewhere}
        assert office.post("/masuk", data=data, follow_redirects=False).headers["location"] == "/"


@pytest.mark.usefixtures("office")
def test_the_offices_own_login_is_believed_from_its_proxy_alone(desk: Desk) -> None:
    app = create_app(desk, login="X-Remote-User", proxy="10.0.0.1")
    through, beside = (TestClient(app, ADDRESS, client=(address, 50000)) for address in ("10.0.0.1", "10.0.0.2"))
    assert through.get("/", headers={"X-Remote-User": "Pokja"}).status_code == 200
    assert through.get("/", headers={"X-Remote-User": "siapa"}).status_code == 401
    assert through.get("/").status_code == 401
    assert beside.get("/", headers={"X-Remote-User": "pokja"}).status_code == 401


def test_a_program_has_a_key_of_its_own(office: TestClient) -> None:
    log_in(office, "administrator")
    shown = office.post("/orang/1/kunci").text
    key = shown.partition("Contoh: ")[2].partition("<")[0]
    program = TestClient(office.app, ADDRESS, headers={"Authorization": f"Bearer {key}"})
    assert program.post("/api/kasus", json=CASE).status_code == 201


def test_a_refused_account_keeps_what_was_typed(office: TestClient) -> None:
    log_in(office, "administrator")
    typed = {"nama": "Sari Contoh", "masuk": "hukum", "sandi": PASSWORD, "peran": ["ppk", "pa-kpa"]}
    refused = office.post("/orang", data=typed)
    form = fromstring(refused.text).forms[-1]
    assert (refused.status_code, "masuk: sudah dipakai orang lain" in refused.text.lower()) == (422, True)
    assert (form.fields["nama"], form.fields["masuk"], form.fields["sandi"]) == ("Sari Contoh", "hukum", None)
    assert set(form.inputs["peran"].value) == {"ppk", "pa-kpa"}


def test_people_change_their_own_password(office: TestClient) -> None:
    log_in(office, "auditor")
    elsewhere = dict(office.cookies)
    for before, after in (("salah", "sandi lain yang panjang"), (PASSWORD, "pendek")):
        assert office.post("/sandi", data={"lama": before, "baru": after}).status_code == 422
    changed = office.post("/sandi", data={"lama": PASSWORD, "baru": "sandi lain yang panjang"})
    assert (changed.status_code, changed.url.path) == (200, "/"), "whoever changed it stays"
    assert log_in(office, "auditor") == 401
    assert log_in(office, "auditor", "sandi lain yang panjang") == 303
    office.cookies.clear()
    office.cookies.update(elsewhere)
    assert office.get("/").status_code == 401, "whoever had come in with the old one is out"


def test_whoever_has_no_password_changes_none(program: TestClient) -> None:
    assert program.get("/sandi").status_code == 404
    assert program.post("/sandi", data={"lama": "", "baru": PASSWORD}).status_code == 404
