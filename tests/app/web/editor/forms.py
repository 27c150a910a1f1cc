"""The forms of a paper's page and of the field list, as a browser sends them."""

from __future__ import annotations

from html import unescape
from json import loads
from re import search
from typing import Any

import lxml.html
from attrs import frozen
from starlette.testclient import TestClient


@frozen
class Clerk:
    """Somebody at the page of a paper."""

    client: TestClient
    paper: str

    def at(self, name: str) -> Clerk:
        """The same at another paper."""
        return Clerk(self.client, f"{self.paper.rpartition('/')[0]}/{name}")

    def sees(self) -> str:
        shown = self.client.get(self.paper)
        assert shown.status_code == 200, shown.text
        return unescape(shown.text)

    def values(self) -> dict[str, Any]:
        """What the page lets fill in."""
        given: dict[str, Any] = loads(search(r"data-isian='([^']*)'", self.client.get(self.paper).text)[1])
        return given

    def does(self, what: str, **given: Any) -> Any:
        return self.client.post(f"{self.paper}/{what}", data=given, headers={"accept": "application/json"})

    def issues(self, **given: Any) -> Any:
        return send_issue_form(self.client, self.paper, **given)

    def types(self, place: str, text: str, before: str = "") -> Any:
        return self.does("isi", tempat=place, nilai=text, dulu=before)


def parse(response):
    assert response.status_code == 200, lxml.html.fromstring(response.text).text_content()[:1500]
    return lxml.html.fromstring(response.text)


def submit(client, page, values):
    """Send the form as a browser would; it must offer each of the values and buttons."""
    form = page.forms[-1]
    for name, value in values.items():
        assert name in form.fields or form.xpath(".//button[@name=$n][@value=$v]", n=name, v=value), name
    return client.post(form.action, data=dict(form.form_values()) | values)


def send_issue_form(client, address, **typed):
    """Open a paper's page, and send the form that issues it. Nothing is ticked unless it is typed."""
    (form,) = parse(client.get(address)).xpath("//form[contains(@action, '/terbit')]")
    sent = {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value or "")
    return client.post(form.action, data=sent | typed)
