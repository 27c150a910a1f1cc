"""Everybody reads everything, and is offered only what their role may do."""

from __future__ import annotations

import pytest
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.app.workflow.beginning import example
from tests.app.web.accounts import PASSWORD, log_in
from tests.app.web.application import ADDRESS, KEY, create_app

PAGES = (
    "/",
    "/paket/1",
    "/paket/1/riwayat",
    "/paket/1/naskah/bahp",
    "/paket/1/naskah/hps",
    "/paket/1/tinjauan",
    "/templat/bahp",
)


@pytest.mark.parametrize(
    ("role", "offered"),
    [
        ("pokja", "/paket/1/jawaban"),
        ("hukum", "/paket/1/tinjauan"),
        ("auditor", ""),
        ("administrator", "/templat/bahp"),
    ],
)
def test_no_page_offers_what_a_role_may_not_do(desk: Desk, role: str, offered: str) -> None:
    example(desk, "Staf Contoh")
    page = TestClient(create_app(desk), ADDRESS)
    account = {"nama": "Orang Contoh", "masuk": role, "sandi": PASSWORD, "peran": role}
    page.post("/orang", data=account, headers={"Authorization": f"Bearer {KEY}"})
    assert log_in(page, role) == 303
    forms = {
        form.get("action") or address
        for address in PAGES
        for form in fromstring(page.get(address).text).xpath("//form[@method='post'][not(@action='/keluar')]")
    }
    assert [form for form in forms if page.post(form).status_code == 403] == []
    assert offered in forms or not forms
