"""What a visitor meets in the first minutes: the first page, and the forms of the samples."""

import pytest
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.pages import words_of

LONGER_AUDIT = """
sejak: 2027-01-01
dasar_hukum: Pasal I Peraturan Bupati Nomor 9 Tahun 2027
parameter:
  - {id: masa_audit_hari, nilai: 45, kutipan: diberikan selama 45 hari}
"""


def test_the_first_page_names_the_product_and_leads_to_a_sample(program):
    first = program.get("/").text
    assert words_of(first, "h1").startswith("PBJ: ")
    assert "menulis naskah resminya" in words_of(first, "tentang")
    assert fromstring(first).xpath("//main//*[contains(@class, 'utama')]/@href") == ["/contoh/kuorum"]


def test_the_first_page_of_a_new_office_says_what_the_product_is(tmp_path):
    create_blank_office(tmp_path / "kantor")
    app = create_app(Desk.open(tmp_path / "kantor"))
    first = TestClient(app, ADDRESS, headers={"Authorization": f"Bearer {KEY}"}).get("/").text
    assert words_of(first, "tentang").startswith("Aplikasi PBJ ")


def test_using_today_keeps_what_was_just_typed(program):
    (form,) = fromstring(program.get("/contoh/kuorum").text).xpath("//main//form[@method='get']")
    form.fields["fakta.jumlah_penawaran"] = "5"
    (today,) = form.xpath(".//input[@name='tanggal']/following::button[.='Pakai hari ini']")
    sent = [*form.form_values(), (today.get("name"), today.get("value"))]
    (answered,) = fromstring(program.get("/contoh/kuorum", params=sent).text).xpath("//main//form[@method='get']")
    assert (answered.fields["fakta.jumlah_penawaran"], answered.fields["tanggal"]) == ("5", "1 April 2020")
    assert form.xpath(".//button")[0].get("name") is None  # the one that Enter presses


@pytest.mark.parametrize(("start", "days"), [("14 September 2020", 30), ("13 September 2027", 45)])
def test_the_headline_of_an_audit_says_the_days_in_force(own_folder, start, days):
    (own_folder / "aturan").mkdir(exist_ok=True)
    (own_folder / "aturan/perbup-9-2027.yaml").write_text(LONGER_AUDIT, "utf-8")
    client = TestClient(create_app(Desk.open(own_folder)), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    page = client.get("/contoh/masa-audit", params={"tanggal": start}).text
    assert words_of(page, "tanggapan") == f"Akun berlaku {days} hari"
