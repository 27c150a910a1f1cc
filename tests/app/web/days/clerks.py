"""Clerks who answer only what is due and accept every proposal. They differ in the day on which they come."""

from __future__ import annotations

import re
from datetime import date, timedelta
from itertools import takewhile

from attrs import frozen

from pbj_rules.app.packages.work import find_work
from tests.app.web.days.diary import Diary, IssuedPaper, has_class, read_words
from tests.app.web.outcomes.clerk import _HOME, _TOP_TASK, PACKAGE, Clerk
from tests.app.web.outcomes.conditions import check_end
from tests.app.web.outcomes.filling import Filler
from tests.app.web.outcomes.plans import spell
from tests.app.web.outcomes.tab import StuckError
from tests.documents.reading_word import whole_text

_MOST_TASKS = 120
_CONTRACTS = ("kontrak", "spk", "surat-pesanan")
_LAST_YEAR = 2027  # the final handover of works comes after it


@frozen
class DailyFiller(Filler):
    """Also gives the SPSE code when the form offers it."""

    diary: Diary

    def _is_wanted(self, control):
        return control.name == "paket.kode_tender" or super()._is_wanted(control)

    def _choose_dates(self, places):
        return {place: spell(self._choose_date(place)) for place in places}

    def _choose_date(self, place):
        """A demanded date is today, except that bids and objections came in time."""
        today = self.diary.day
        if re.search(r"jawaban-sanggah\..*sanggah", place):
            return min([today, *self.diary.list_objection_ends("pengumuman-pemenang")])
        if place.startswith("isian.kak-swakelola."):  # the work is still to come
            return today + timedelta({"mulai": 14, "selesai": 70}.get(place.rpartition(".")[2], 0))
        if "penawaran" in place and self.diary.papers:
            return max(paper.dated for paper in self.diary.papers)
        return today


@frozen
class PunctualClerk(Clerk):
    """Comes on the day that the top task names."""

    diary: Diary

    def work(self, last_paper=""):
        """Do the top task until none is left, or until ``last_paper`` is issued. The diary gets the faults."""
        try:
            self.begin_package()
            is_finished = self._do_tasks(last_paper)
        except StuckError as error:
            self.diary.faults.append(f"stuck: {error}")
        else:
            self.diary.faults += [] if is_finished else check_end(self.plan, self.desk)
        self.diary.faults += self.notebook.faults
        self.diary.entered += self.notebook.entered
        self.diary.typed += self.notebook.typed

    def _do_tasks(self, last_paper):
        for self.diary.sitting in range(1, _MOST_TASKS):
            if self.diary.has_issued(last_paper):
                return True
            self.come()
            if self.diary.day.year > _LAST_YEAR or not self.do_top_task():
                return False
        raise StuckError("the tasks never end")

    def come(self):
        """Move the calendar to the day of the top task."""
        if not self.tab.url.endswith(_HOME):
            self.tab.open(_HOME)
        self.diary.day = self.notebook.day = self.choose_day()
        if self.tab.read(_TOP_TASK).startswith("Nanti"):
            self.tab.open(_HOME)

    @property
    def _calendar(self):
        return self.desk.office().calendar

    def _read_task_day(self):
        """Return what the top task calls its day, such as "Tenggat", and that day."""
        for named in self.tab.find_visible(f"{_TOP_TASK}//time"):
            return read_words(named).split()[0], max(self.diary.day, date.fromisoformat(named.get("datetime")))
        return "", self.diary.day

    def choose_day(self):
        word, day = self._read_task_day()
        if word == "Mulai":
            return self._calendar.open_from(day)
        return max(self.diary.day, self._calendar.open_until(day))

    def _choose_values(self):
        return DailyFiller(self.tab, self.plan, self.notebook, self.desk.package(PACKAGE), self.diary).choose_values()

    def _choose_following_answers(self):
        """Leave the later required questions for their own day."""
        facts = self.desk.package(PACKAGE).regulation.fakta
        answers = super()._choose_following_answers().items()
        return dict(takewhile(lambda answer: not facts[answer[0].removeprefix("lalu:")].wajib, answers))

    def _issue_papers(self, papers):
        super()._issue_papers(papers)
        diary = self.diary
        known = {paper.code for paper in diary.papers}
        for copy in self.desk.list_issued(PACKAGE):
            if copy.paper.kode not in known:
                text = whole_text(copy.paper.content)
                diary.papers.append(IssuedPaper(copy.name, copy.paper.kode, copy.day, diary.day, diary.sitting, text))


class SavingClerk(PunctualClerk):
    """Fills a form in, and stops at its check page."""

    def fill_open_form(self):
        self._fill_form()

    def _issue_papers(self, papers):
        pass


class LateClerk(PunctualClerk):
    """Opens every second form two working days after a merely planned day, until the contract is signed."""

    def choose_day(self):
        word, day = self._read_task_day()
        is_form = self.tab.find_visible(f"{_TOP_TASK}[{has_class('tugas-naskah')}]")
        is_turn = self.diary.count_forms() % 2 == 0 and not self.diary.has_issued(*_CONTRACTS)
        if is_form and is_turn and word not in ("Tenggat", "Terlambat:"):
            return self._calendar.after(day, 2, working=True)
        return super().choose_day()


class HurriedClerk(PunctualClerk):
    """Does everything as early as the page allows."""

    def choose_day(self):
        for start in self.tab.find_visible(f"{_TOP_TASK}//time[starts-with(., 'Mulai')]/@datetime"):
            return self._calendar.open_from(date.fromisoformat(start))
        return self.diary.day


class WaitingClerk(HurriedClerk):
    """Has each form's papers approved, and leaves the check page open meanwhile: two working days, if it can."""

    def _issue_papers(self, papers):
        names = self.tab.page.xpath("//input[@name='naskah']/@value")
        tasks = find_work(self.desk.package(PACKAGE)).tasks
        deadlines = [task.batas for task in tasks if task.batas and not task.menunggu]
        approved_on = self._calendar.open_until(
            min([self._calendar.after(self.diary.day, 2, working=True), *deadlines])
        )
        if approved_on > self.diary.day:
            self.desk.sign(PACKAGE, "Sari", self.desk.review(PACKAGE, only=names).seal, agreed=True, only=names)
            self.diary.day = self.notebook.day = approved_on
            self.tab.press("Terbitkan")
            if not self.tab.has_element("periksa"):
                raise StuckError(f"the outdated check page of {papers} does not ask again: {self.tab.text}")
        super()._issue_papers(papers)


class RecordingClerk(PunctualClerk):
    """Records a package of the notebook's day, which is long past. It types the days that the pages propose."""

    def come(self):
        self.tab.open(_HOME)

    def _choose_values(self):
        return Clerk._choose_values(self)
