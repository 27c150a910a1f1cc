"""The office's calendar, and the record of what a clerk was told and issued."""

from __future__ import annotations

from datetime import UTC, date, datetime
from unittest.mock import patch

from attrs import Factory, define, frozen

from pbj_rules.office.parts import OfficeParts
from tests.app.web.outcomes.tab import Tab, find_dates


def has_class(name):
    return f"contains(concat(' ', @class, ' '), ' {name} ')"


def read_words(element):
    return " ".join(element.text_content().split())


_FINDING = f"*[{has_class('temuan')}][not(@role='alert')][not({has_class('dijawab')})]"
_NOTICES = {
    "doubt": "*[@id='ragu']//li",
    "box": f"label[ancestor-or-self::*[{has_class('pertanyaan')}]][ancestor::*[@id='ragu']]",
    "overdue": f"time[{has_class('tanda-temuan')}]",
    "status": f"div[{has_class('kabar')}]/p",
}


@frozen
class Page:
    """``sitting``: counts the clerk's tasks. ``notices``: the kind and text of each that is not folded away."""

    sitting: int
    is_check_page: bool
    is_sent: bool
    notices: list[tuple[str, str]]
    fields: list[str]
    alerted: list[str]


@frozen
class IssuedPaper:
    name: str
    code: str
    dated: date
    issued: date
    sitting: int
    text: str

    def __str__(self):
        return f"{self.name} dated {self.dated}, issued {self.issued}"


@define
class Diary:
    day: date
    sitting: int = 0
    pages: list[Page] = Factory(list)
    papers: list[IssuedPaper] = Factory(list)
    entered: list[str] = Factory(list)
    typed: list[str] = Factory(list)
    faults: list[str] = Factory(list)

    def run_clock(self):
        """Return a context in which the office's day is this diary's."""
        return patch.object(
            OfficeParts, "now", lambda _: datetime(self.day.year, self.day.month, self.day.day, 3, tzinfo=UTC)
        )

    def has_issued(self, *names):
        return any(paper.name in names for paper in self.papers)

    def list_notices(self, *kinds):
        """Yield each page with each of its notices of some kinds."""
        for page in self.pages:
            for kind, text in page.notices:
                if kind in kinds:
                    yield page, text.removesuffix(" Perbaiki")

    def list_objection_ends(self, announcement):
        """Return the last day for objections that each issued announcement of a kind prints."""
        lines = [line for paper in self.papers if paper.name == announcement for line in paper.text.splitlines()]
        return [max(days) for line in lines if "sanggah" in line.lower() and (days := find_dates(line))]

    def count_forms(self):
        return len({paper.sitting for paper in self.papers})

    def note_page(self, tab, is_sent):
        notices = []
        for finding in tab.find_visible(_FINDING):
            first = next(iter(finding.xpath("./p")), finding)
            words = "".join(first.xpath(".//text()[not(parent::*[@class='pada'])]"))
            notices.append(("finding", " ".join(words.split())))
        for kind, test in _NOTICES.items():
            notices += [(kind, read_words(element)) for element in tab.find_visible(test)]
        is_check_page = tab.has_element("periksa")
        self.pages.append(
            Page(self.sitting, is_check_page, is_sent, notices, list(tab.fields), tab.list_alerted_places())
        )


class WatchingTab(Tab):
    """Notes every page in a diary."""

    def __init__(self, client, diary):
        super().__init__(client)
        self.diary = diary

    def _show(self, response):
        super()._show(response)
        self.diary.note_page(self, response.request.method == "POST")
        return self
