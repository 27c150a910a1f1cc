"""Clients that log in or hold the key of an account."""

from __future__ import annotations

from starlette.testclient import TestClient

from tests.app.web.application import ADDRESS, create_app

PASSWORD = "sandi yang panjang"


def log_in(page: TestClient, name: str, password: str = PASSWORD, to: str = "/") -> int:
    page.cookies.clear()
    return page.post("/masuk", data={"nama": name, "sandi": password, "ke": to}, follow_redirects=False).status_code


def connect(desk, login):
    key = desk.accounts.create_key(next(one.id for one in desk.accounts.all() if one.login == login))
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {key}"})
