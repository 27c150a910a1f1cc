"""The forms of a paper's page and of the field list, as a browser sends them."""

from __future__ import annotations

from html import unescape
from json import loads
from re import search
from typing import Any

import lxml.html
from attrs import frozen
from starlette.testclient import TestClient

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.stage_forms.paper_day import preview_paper
from pbj_rules.app.stage_forms.preview import join_marks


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


def read_issue_form(client, address):
    """Return the fields of the form that issues a paper from its page, with nothing ticked."""
    (form,) = parse(client.get(address)).xpath("//form[contains(@action, '/terbit')]")
    fields = {}
    for name, value in form.form_values():
        fields.setdefault(name, []).append(value or "")
    return fields


def read_ticks(client, address):
    """Return what to send for ticking every question of a paper's page that takes a tick."""
    boxes = parse(client.get(address)).xpath("//input[@type='checkbox'][starts-with(@name, 'alasan:')]")
    return {box.name: box.get("value") for box in boxes}


def send_issue_form(client, address, **typed):
    return client.post(f"{address}/terbit", data=read_issue_form(client, address) | typed)


def compute_digest(desk, paper):
    """Return the `usulan` of a paper of the first package, whose page has no form because it is not ready."""
    preview = preview_paper(desk, Sheet(desk.package(1), paper))
    return join_marks(preview.marks)
