"""A clerk who does the top task of a package's page, leaves the ticked papers alone and tells the truth.

A fault is a dead end, a server error, a refused value or top task, a forced correction or a written excuse.
Where it can, the clerk then goes on, so that one fault does not hide the next. Ticking a question is no fault.
"""

from __future__ import annotations

from datetime import datetime

from attrs import frozen

from pbj_rules import Desk
from tests.app.web.clock import fix_clock
from tests.app.web.outcomes.filling import Filler
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.plans import Plan, spell
from tests.app.web.outcomes.stories import NOW
from tests.app.web.outcomes.tab import ALERT, StuckError, Tab, find_dates

UNIT = "Dinas Rekaan"
PACKAGE = 1
_HOME = f"/paket/{PACKAGE}"
_TOP_TASK = "*[contains(concat(' ', @class, ' '), ' berikut ')][contains(@class, 'tugas-')]"
_BUYER = "isian.surat-pesanan.pelaksana"
_MOST_SENDS = 12  # of one form
_MOST_IDLE_SENDS = 2


@frozen
class Clerk:
    """Takes one walk. Everything that changes the package goes through the pages."""

    tab: Tab
    desk: Desk
    plan: Plan
    notebook: Notebook

    def begin_package(self) -> None:
        story = self.plan.story
        self.tab.open(f"/baru?perihal={story.subject}")
        known = {
            "nama": "Pekerjaan Rekaan",
            "sop": story.sop,
            "jenis": story.kind,
            "pagu": story.ceiling,
            "tanggal": spell(self.notebook.day),
            "perangkat_daerah": UNIT,
        }
        asked = self.tab.page.xpath("//main//@name")
        self.tab.press("Mulai", {name: value for name, value in known.items() if name in asked})
        if "metode" in self.tab.fields:
            self.tab.press("Pakai metode", {"metode": story.method})
        if self.tab.status >= 400:
            raise StuckError(f"the new package is refused: {self.tab.read(ALERT)}")

    def do_top_task(self) -> bool:
        """Return False if the page offers nothing to do now."""
        if not self.tab.url.endswith(_HOME):
            self.tab.open(_HOME)
        tasks = self.tab.find_visible(_TOP_TASK)
        if not tasks or tasks[0].text_content().strip().startswith("Nanti"):
            return self._begin_second_round()
        task = tasks[0]
        kinds = task.get("class").split()
        links = task.xpath(".//a[contains(@class, 'utama')]/@href")
        if "tugas-pertanyaan" in kinds:
            self._answer_questions()
        elif links:
            self.tab.open(links[0])
            self._fill_form()
        elif "tugas-koreksi" in kinds:
            self._begin_correction()
        elif "tugas-susulan" in kinds:
            self._add_follow_up(task)
        else:
            raise StuckError(f"the top task has nothing to press: {self.tab.read(_TOP_TASK)}")
        return True

    def _recall(self, place: str) -> str | None:
        return self.notebook.recall(self.plan, place)

    def _begin_second_round(self) -> bool:
        """The page never asks whether this is a second round, so a walk that says so really goes through two."""
        if self.notebook.is_second_round:
            return False
        for step in ("tender-ulang", "prakualifikasi-ulang"):
            links = self.tab.find_visible(f"a[contains(@href, 'langkah={step}')]/@href")
            if links and self._recall(f"fakta.{step.replace('-', '_')}") == "ya":
                self.notebook.is_second_round = True
                self.notebook.note_step(f"began a second round: {step}")
                with fix_clock(datetime.combine(self.notebook.day, NOW.timetz())):  # a round starts today
                    self.tab.open(links[0]).press("Mulai putaran")
                return True
        return False

    def _answer_questions(self) -> None:
        """Answer the first question, and those of its sitting that the walk meets."""
        asked = self.tab.page.xpath("//input[@name='fakta']")[0]
        fact = asked.value
        answer = self._choose_answer(fact)
        following = self._choose_following_answers()
        self.notebook.note_step(f"answered {fact}: {answer} {following or ''}".strip())
        self.notebook.entered += [fact, *following]
        self.tab.send_form(asked, {"nilai": answer or [], **following})
        if self.tab.status >= 400 or "/jawaban" in self.tab.url:
            raise StuckError(f"the answer to {fact} is refused: {self.tab.read(ALERT) or self.tab.text}")

    def _choose_answer(self, fact: str) -> str:
        visit = self.tab.page.xpath("//input[@name='kunjungan']/@value")[0]
        answer = self._recall(f"fakta.{fact}[{visit}]")
        offered = self.tab.page.xpath("//*[@name='nilai']/@value")
        if fact == "tanggal_pengumuman":  # it depends on the papers so far
            return offered[0] if offered else spell(self.notebook.day)
        if answer is None and fact == "sebab_prakualifikasi_gagal":  # in the first of two rounds
            return offered[0]
        if answer is None:
            raise StuckError(f"the page asks {fact} (visit {visit}), which the rules do not ask in this walk")
        return answer

    def _choose_following_answers(self) -> dict[str, str]:
        following = {}
        for name in self.tab.fields:
            if not name.startswith("lalu:"):
                continue
            fact = name.removeprefix("lalu:")
            visit = len(self.desk.package(PACKAGE).typed.fakta.get(fact, ())) + 1
            if answer := self._recall(f"fakta.{fact}[{visit}]"):
                following[name] = answer
        return following

    def _begin_correction(self) -> None:
        fault = f"forced correction: {self.tab.read(_TOP_TASK)}"
        is_repeated = fault in self.notebook.faults
        self.notebook.faults.append(fault)
        self.notebook.note_step("began a correction")
        self.tab.press("Buat koreksi", {"sebab": "Diminta oleh halaman paket"})
        if self.tab.status >= 400 or is_repeated:
            raise StuckError(f"the correction never ends: {self.tab.read(ALERT) or self.tab.text}")

    def _add_follow_up(self, task) -> None:
        button = task.xpath(".//button")[0]
        step = f"pressed {button.text_content().strip()!r}"
        if step in self.notebook.steps:
            raise StuckError(f"the task is offered again after it was done: {self.tab.read(_TOP_TASK)}")
        self.notebook.note_step(step)
        self.notebook.note_days(find_dates(self.tab.read(_TOP_TASK)))  # such as the end of the maintenance
        pressed = {button.get("name"): button.get("value", "")} if button.get("name") else {}
        self.tab.send_form(button, pressed)

    def _fill_form(self) -> None:
        papers = ", ".join(self.tab.page.xpath("//input[@name='naskah'][@checked]/@value"))
        self.notebook.note_step(f"opened the form of {papers}")
        idle_sends = 0
        for _ in range(_MOST_SENDS):
            alert = self.tab.read(ALERT)
            if self.tab.has_element("periksa"):
                if link := self._find_wrong_buyer():
                    self.tab.open(link)
                    continue
                self._issue_papers(papers)
                return
            if self.tab.status == 422:
                raise StuckError(f"a value is refused: {alert}")
            typed = self._choose_values()
            if "Jawab dahulu" in alert and not typed:
                self.notebook.faults.append(f"the top task is refused: {alert}")
                self.tab.open(_HOME)
                self._answer_questions()
                return
            if alert and not typed:
                typed = self._write_excuses(alert)
            idle_sends = 0 if typed else idle_sends + 1
            if idle_sends > _MOST_IDLE_SENDS:
                break
            self.notebook.note_detail(f"alert: {alert or 'none'}; typed: {typed}")
            self.notebook.entered += typed
            self.notebook.typed += [name for name in self.tab.list_text_boxes() if name in typed]
            self.tab.press("Periksa", typed)
        message = self.tab.read(ALERT) or self.tab.read("*[@role='status']")
        raise StuckError(f"the form never leads to its check page: {message}")

    def _choose_values(self) -> dict:
        return Filler(self.tab, self.plan, self.notebook, self.desk.package(PACKAGE)).choose_values()

    def _find_wrong_buyer(self) -> str:
        """Return the check page's link that changes who orders, if it proposes somebody else than the story."""
        links = self.tab.find_visible(f"*[@id='usulan']//a[contains(@href, 'p={_BUYER}')]/@href")
        return links[0] if links and self._recall(_BUYER) else ""

    def _write_excuses(self, demand: str) -> dict[str, str]:
        """An excuse fails the walk, which goes on so that its later papers can be read."""
        boxes = self.tab.find_visible("textarea[starts-with(@name, 'alasan')]")
        names = [box.name for box in boxes if not box.value.strip()]
        if names:
            self.notebook.faults.append(f"written excuse in {', '.join(names)}: {demand}")
        return dict.fromkeys(names, "Memang demikian kejadiannya")

    def _issue_papers(self, papers: str) -> None:
        self.notebook.note_days(find_dates(self.tab.read("*[@id='naskah-diperiksa']")))
        doubts = self.tab.read("*[@id='ragu']")
        findings = self.tab.read("*[@id='temuan']")
        self.notebook.note_detail(f"checked up to {self.notebook.day}; doubts: {doubts}; findings: {findings}")
        self.tab.press("Terbitkan", self.tab.ticks | self._write_excuses(doubts))
        if not self.tab.has_element("terbit"):
            raise StuckError(f"the check page passes {papers}, but issuing is refused: {self.tab.read(ALERT)}")
        self.notebook.steps[-1] = f"issued {papers}"
