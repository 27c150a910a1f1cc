"""The one day of a form. Its drafts show that day; unless somebody typed it, it is stored only with their issue."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from datetime import date
from functools import cached_property
from typing import NamedTuple

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.typed_dates import read_typed_papers
from pbj_rules.app.packages.windows import describe_wait, find_package_windows
from pbj_rules.app.packages.work import find_first_days
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.saved_day import SavedDay, describe_saving, find_saved_day
from pbj_rules.app.stage_forms.sent_day import SentDay
from pbj_rules.app.workflow.changes import save_values
from pbj_rules.app.workflow.tables import apply_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.documents.schedule.windows import Window
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.doubts import DATE, Doubt
from pbj_rules.values.formatting import hari_tanggal, tanggal_panjang


class Wait(NamedTuple):
    """The first day of a paper, and what it waits for until then."""

    day: date
    reason: str


@frozen
class FormDay:
    """The ``day`` of a form for some ``papers`` of a package; None for the days of the schedule.

    ``saved``: the dates that the box has stored in those papers. They wait and move like dates that it only proposes.
    """

    package: Package
    papers: Collection[PaperKey]
    day: date | None
    today: date
    saved: SavedDay | None = None

    @classmethod
    def open(
        cls, session: Session, package: Package, papers: Collection[PaperKey], sent: SentDay | None = None
    ) -> FormDay:
        """Return the day that was typed, else the saved one, else the one sent, else today. Raises InputError."""
        today = session.now().date()
        with session.open_access() as access:
            saved = find_saved_day(access.kept, package, papers)
        if saved is not None and (sent is None or (sent.former and not sent.is_changed(today))):
            return cls(package, papers, saved.day, today, saved)
        return cls(package, papers, sent.read(today) if sent else today, today, saved)

    @property
    def saved_papers(self) -> Collection[PaperKey]:
        """The papers for which the box was saved."""
        return self.saved.papers.keys() if self.saved else ()

    @cached_property
    def _undated(self) -> Package:
        """The package without the dates that the box has stored."""
        typed = read_typed_papers(self.package, self.package.typed)
        places = [typed.locate_entry(*paper, "tanggal") for paper in self.saved_papers if typed.get_date(*paper)]
        return self.package.with_days(dict.fromkeys(places), apply_values)

    @cached_property
    def _typed(self) -> TypedPapers:
        return read_typed_papers(self.package, self._undated.binding.bound.typed.as_typed())

    @cached_property
    def _windows(self) -> Mapping[PaperKey, Window]:
        sitting = dict.fromkeys(self.papers, self.day) if self.day else {}
        return find_package_windows(self._undated, sitting)

    @cached_property
    def waits(self) -> dict[PaperKey, Wait]:
        """The papers of the package whose first day has not come."""
        waits = {}
        for paper, window in self._windows.items():
            if window.earliest and window.earliest.day > (self.day or self.today):
                waits[paper] = Wait(window.earliest.day, describe_wait(self.package, window.earliest.cause))
        for paper, day in find_first_days(self._undated, self.papers).items():
            if not self.has_typed_date(paper) and day > (self.day or self.today):
                waits[paper] = Wait(day, "menunggu hari yang ditetapkan kontrak")
        return waits

    def has_typed_date(self, paper: PaperKey) -> bool:
        """Return whether somebody has dated a paper elsewhere than in the box."""
        return self._typed.get_date(*paper) is not None

    def select_dated(self, papers: Collection[PaperKey]) -> list[PaperKey]:
        """Return those of some papers whose date is the box's to give.

        A typed date wins, also over the papers that must precede or follow it. So does one that a person must answer.
        """
        binding, templates = self.package.binding, self.package.office.templates
        stored = self.saved.papers if self.saved and self.saved.day == self.day else {}
        dated = []
        for paper in papers:
            is_asked = f"isian.{paper.id}.tanggal" in templates.definitions.papers.chosen
            if is_asked or paper in binding.in_force or self.has_typed_date(paper):
                continue
            if stored.get(paper) is not None:
                dated += [paper] if stored[paper] == self.day else []  # else it was saved apart from these
            elif self.day is None or not self._yields_to_typed(paper, self.day, self._typed):
                dated.append(paper)
        return dated

    def plan_dates(self, papers: Collection[PaperKey]) -> dict[str, date | None]:
        """Return the dates that the box changes in some papers, by place. None removes one that it had stored."""
        dated = self.select_dated(papers)
        stored = self.saved.papers if self.saved else {}
        is_moved = self.saved is not None and self.saved.day != self.day
        repeated = {paper.id for paper in papers if paper.number > 1}
        dates: dict[str, date | None] = {}
        for paper in papers:
            place = self._typed.locate_entry(*paper, "tanggal")
            if paper.id in repeated:  # the later copy makes a list of them
                place = index_place(place)
            if paper in dated and stored.get(paper) != self.day:
                dates[place] = self.day
            elif paper not in dated and is_moved and stored.get(paper) is not None:
                dates[place] = None
        return dates

    def _yields_to_typed(self, paper: PaperKey, day: date, typed: TypedPapers) -> bool:
        """Return whether the day would put a paper on the wrong side of a date that is typed on this form."""
        window = self._windows.get(paper, Window())
        if window.followed_on is not None and window.followed_on < day:
            return True
        if window.earliest is None or window.earliest.day <= day:
            return False
        owner, number, entry = window.earliest.cause
        is_of_form = PaperKey(owner, number) in self.papers
        is_form_day = entry == "tanggal" and is_of_form and typed.get_date(owner, number) is None
        return (is_of_form or owner == "penyedia") and not is_form_day

    def list_doubts(self, dated: Collection[str], faulted: Collection[PaperKey | None]) -> Iterator[Doubt]:
        """Yield the doubts about giving the day to the named papers.

        ``faulted``: those that a check calls too early. It demands a reason, so their wait is not told again.
        """
        if self.day is None or not dated:
            return
        yield from doubt_day_off(self.package.office.calendar, self.day, dated)
        asked = {wait.reason for paper, wait in self.waits.items() if paper in faulted}
        waits = {name: self.waits.get(PaperKey.from_name(name)) for name in dated}
        early = {name: wait for name, wait in waits.items() if wait and wait.reason not in asked}
        if early:  # one note for the whole form
            first_days = [f"{tanggal_panjang(wait.day)}: {wait.reason}" for wait in sorted(set(early.values()))]
            text = f"bertanggal {tanggal_panjang(self.day)}, padahal baru dapat terbit {'; dan '.join(first_days)}"
            yield Doubt(DATE, text, tuple(early), day=self.day.isoformat(), level=Level.NOTE)


def doubt_day_off(calendar: Calendar, day: date, papers: Collection[str]) -> Iterator[Doubt]:
    """Yield a doubt if a form gives its papers a day on which the office is closed."""
    if calendar.closed(day):
        text = f"bertanggal {hari_tanggal(day)}, yang bukan hari kerja"
        yield Doubt(DATE, text, tuple(papers), day=day.isoformat(), level=Level.NOTE)


def is_begun_earlier(session: Session, package: Package) -> bool:
    """Return whether a package began before the day on which it was entered."""
    with session.open_access() as access:
        return package.typed.tanggal < access.kept.cases.find_beginning(package.stored.id).date()


def list_old_work(session: Session, package: Package, papers: Collection[PaperKey]) -> list[PaperKey]:
    """Return those of some papers whose scheduled day is past, in a package that began before it was entered."""
    if not is_begun_earlier(session, package):
        return []
    today = session.now().date()
    planned = TypedPapers(package.binding.bound.case, package.office.templates.fields)
    return [paper for paper in papers if (planned.get_date(*paper) or package.typed.tanggal) < today]


def save_day(
    session: Session, access: Access, package: Package, papers: Collection[PaperKey], day: date | None
) -> tuple[Package, list[str]]:
    """Store a changed box for some papers, inside `Session.edit`. Return the package, and who keeps another day."""
    if not papers:
        return access.view(package), ["Tanggal naskah tidak disimpan, karena tidak ada naskah yang memakainya."]
    saved = find_saved_day(access.kept, package, papers)
    form_day = FormDay(package, papers, day, session.now().date(), saved)
    typed = read_typed_papers(package, package.typed)
    dated = form_day.select_dated(papers)
    alike = [paper for paper in papers if day and paper not in dated and typed.get_date(*paper) == day]
    values = {place: given and given.isoformat() for place, given in form_day.plan_dates(papers).items()}
    details = describe_saving(day, dated, alike)
    if values:
        changed = save_values(access, package, session.now(), values, details)
    elif (dated or alike) and (saved is None or saved.day != day):  # no paper's date changes, but the box does
        summary = f"Tanggal naskah: {tanggal_panjang(day) if day else 'menurut jadwal'}"
        changed = session.record_act(access, package, "paket-diubah", details | {"ringkasan": summary})
    else:
        changed = access.view(package)
    differing = set(papers).difference(dated, alike)
    others = [name for name, paper in package.produced.items() if paper.key in differing]
    if day is None or not others:
        return changed, []
    names = ", ".join(map(package.called, others))
    return changed, [f"Tanggal naskah tidak berlaku bagi {names}, yang mengikuti tanggal lain yang diketik."]


def warns_of_day_off(package: Package, finding: Pemeriksaan, day: date | None) -> bool:
    """Return whether a finding only says that the office is closed on a day, which a form says itself."""
    terms = package.office.templates.definitions.findings
    if day is None or finding.tingkat != "periksa" or finding.id not in terms.about_day_off:
        return False
    return any(read_place(package.bound.case, place) == day for place in finding.tempat)
