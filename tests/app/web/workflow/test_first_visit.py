"""What a visitor meets in the first minutes: the first page, and the forms of the samples."""

import pytest
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office
from tests.app.web.conftest import ADDRESS, KEY, create_app
from tests.app.web.pages import words_of


def test_the_first_page_names_the_product_and_leads_to_a_sample(program):
    first = program.get("/").text
    assert words_of(first, "h1").startswith("PBJ: ")
    assert "menulis naskah resminya" in words_of(first, "tentang")
    assert fromstring(first).xpath("//main//*[contains(@class, 'utama')]/@href") == ["/contoh/kuorum"]


@pytest.mark.slow
def test_the_first_page_of_a_new_office_says_what_the_product_is(tmp_path):
    create_blank_office(tmp_path / "kantor")
    app = create_app(Desk.open(tmp_path / "kantor"))
    first = TestClient(app, ADDRESS, headers={"Authorization": f"Bearer {KEY}"}).get("/").text
    assert words_of(first, "tentang").startswith("Aplikasi PBJ ")
