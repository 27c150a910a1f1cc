"""Reads the pages by ids, roles and field names, so that a new layout changes nothing here."""

from __future__ import annotations

import re
from datetime import date
from urllib.parse import urljoin

from tests.app.web.sittings.readers import Reader

ALERT = "*[@role='alert']"
_CONTROL = "*[self::select or self::textarea or self::input[not(@type='hidden')]][@name]"
_MONTH = "Januari|Februari|Maret|April|Mei|Juni|Juli|Agustus|September|Oktober|November|Desember"


class StuckError(Exception):
    """The walk cannot go on."""


class Tab(Reader):
    """A browser without scripts. A server error or a missing button ends the walk."""

    def _show(self, response):
        if response.status_code >= 500:
            raise StuckError(f"server error {response.status_code} at {response.url.path}")
        return super()._show(response)

    def read(self, test: str) -> str:
        """Return the visible text of the elements that pass an XPath test."""
        return " ".join(" ".join(self.find_visible(f"{test}//text()")).split())

    def has_element(self, element_id: str) -> bool:
        return bool(self.find_visible(f"*[@id='{element_id}']"))

    def list_controls(self) -> list:
        return self.find_visible(_CONTROL)

    def list_text_boxes(self) -> list[str]:
        """Return the names of the controls that are typed into, not chosen from."""
        return self.find_visible(f"{_CONTROL}[not(self::select or @type='radio' or @type='checkbox')]/@name")

    def list_alerted_places(self) -> list[str]:
        """Return the places that an error message links to."""
        links = self.find_visible(f"{ALERT}//a[starts-with(@href, '#')]")
        return [link.get("href").removeprefix("#") for link in links]

    def find_button(self, words: str):
        for button in self.find_visible("button"):
            if button.text_content().strip().startswith(words):
                return button
        raise StuckError(f"no button {words!r} on the page: {self.text}")

    def send_form(self, inside, typed: dict) -> None:
        """Send the form around an element, without pressing a particular button."""
        form = next(inside.iterancestors("form"))
        sent = {}
        for name, value in form.form_values():
            sent.setdefault(name, []).append(value or "")
        self._show(self.client.post(urljoin(self.url, form.get("action") or ""), data=sent | typed))


def find_dates(text: str) -> list[date]:
    """Return the dates that a text spells out, such as 4 Mei 2027."""
    dates = []
    for day, month, year in re.findall(rf"(\d+) ({_MONTH}) (\d{{4}})", text):
        dates.append(date(int(year), _MONTH.split("|").index(month) + 1, int(day)))
    return dates
