"""The administrator sees the yearly upkeep, and records the tax review once."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve
from lxml import html

from pbj_rules import Desk, Office
from pbj_rules.app.admin.upkeep import list_upkeep
from pbj_rules.office.model import get_parts
from tests.app.web import accounts
from tests.app.web.admin.settings_forms import connect
from tests.app.web.pages import words_of
from tests.app.workflow.money import Story, purchase
from tests.engine.sanctions.firms import FIRM, upload
from tests.support.staff import staff_office

NOW = datetime(2027, 1, 4, 3, tzinfo=UTC)
UNREVIEWED = "tabel-pajak-belum-ditinjau"
TAX, HOLIDAYS, BLACKLIST = "tinjauan pajak", "hari libur", "daftar hitam"


@pytest.fixture
def own_desk(own_folder):
    """A desk that sees changes to its office's files."""
    return evolve(Desk.open(own_folder), now=lambda: NOW)


def list_due(office, day):
    return {one.title: one.tax_year for one in list_upkeep(office, date.fromisoformat(day))}


@pytest.mark.parametrize(
    ("day", "due"),
    [
        ("2026-11-30", {}),
        ("2026-12-01", {TAX: 2027}),
        ("2027-01-04", {TAX: 2027}),
        ("2027-12-01", {TAX: 2027, HOLIDAYS: None}),
        ("2028-10-02", {TAX: 2028, HOLIDAYS: None}),
    ],
)
def test_next_year_is_due_from_december(day, due):
    assert list_due(get_parts(Office.open()), day) == due


@pytest.mark.lama
def test_one_click_clears_the_tax_finding_for_a_year(own_desk):
    client, toner = connect(own_desk), Story(own_desk, purchase("Toner", 7_215_000, day="2027-01-04"))
    assert "pajak_ditinjau" in toner.list_findings()[UNREVIEWED]
    toner.issue_purchase()
    assert TAX in words_of(client.get("/").text, "pemeliharaan")
    (button,) = html.fromstring(client.get("/kantor").text).xpath("//*[@id='pemeliharaan']//button")
    client.post(button.getparent().action, data={button.get("name"): button.get("value")}).raise_for_status()
    assert own_desk.office().profile.pajak_ditinjau == 2027
    assert 'id="pemeliharaan"' not in client.get("/").text + client.get("/kantor").text
    assert UNREVIEWED not in toner.list_findings()
    assert not own_desk.package(toner.id).pending
    assert UNREVIEWED not in Story(own_desk, purchase("Tinta", 7_215_000, day="2027-12-31")).list_findings()
    assert UNREVIEWED in Story(own_desk, purchase("Map", 7_215_000, day="2028-01-03")).list_findings()


@pytest.mark.lama
def test_a_review_of_no_real_year_is_refused(own_desk):
    for typed in ("27", "tahun ini", "20270"):
        assert connect(own_desk).post("/kantor/pajak", data={"pajak_ditinjau": typed}).status_code == 422
    assert own_desk.office().profile.pajak_ditinjau is None


@pytest.mark.lama
def test_an_old_review_does_not_age_newer_tables(own_desk):
    own_desk.settings.change({"pajak_ditinjau": 2024})
    assert not list_due(own_desk.office(), "2026-11-17")
    assert UNREVIEWED not in Story(own_desk, purchase("Toner", 7_215_000)).list_findings()


@pytest.mark.lama
def test_the_offices_own_holidays_settle_their_year(own_desk):
    own_desk.settings.change({"pajak_ditinjau": 2028, "kalender": {"libur": {"2028-08-17": "Hari Kemerdekaan"}}})
    assert not list_due(own_desk.office(), "2028-01-03")


@pytest.mark.lama
def test_an_old_blacklist_is_due_until_a_new_one_comes(own_desk):
    client = connect(own_desk)
    for day, is_due in (("1/6/2026", True), ("4/1/2027", False)):
        upload(client, day, FIRM).raise_for_status()
        assert (BLACKLIST in words_of(client.get("/kantor").text, "pemeliharaan").lower()) is is_due


@pytest.mark.lama
def test_other_staff_are_not_reminded(desk, monkeypatch):
    staffed = evolve(staff_office(Office(desk.office()), monkeypatch), now=lambda: NOW)
    Story(staffed, purchase("Toner", 7_215_000))  # an empty office shows its gallery
    for login, is_reminded in (("administrator", True), ("ppk", False)):
        page = accounts.connect(staffed, login).get("/").raise_for_status()
        assert ('id="pemeliharaan"' in page.text) is is_reminded
