"""Chooses what the clerk types into a form: what it demands, and what steers the walk."""

from __future__ import annotations

import re

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.plans import Plan, spell
from tests.app.web.outcomes.tab import Tab, find_dates
from tests.app.web.outcomes.truths import invent_value

# Optional, but a truthful clerk states them whenever the form shows them.
_STEERING = re.compile(
    r"^fakta\.|penawaran\.(memenuhi|tahap_gugur|gugur|nilai_teknis)$|surat-pesanan\.pelaksana$|swakelola\.termin$"
)


@frozen
class Filler:
    """Fills the form that a tab shows. The package only tells the kind of a field."""

    tab: Tab
    plan: Plan
    notebook: Notebook
    package: Package

    def choose_values(self) -> dict:
        """Return what to send, by field name; nothing if the form asks for nothing."""
        empty_tables = self._list_empty_tables()
        typed = {}
        dates = []
        for control in self._list_empty_controls():
            place = control.name
            if place.startswith(tuple(empty_tables)) or not self._is_wanted(control):
                continue
            if self._is_open_date(place):
                dates.append(place)
            elif value := self._choose_value(control):
                typed[place] = value
        if "paket.kelompok_kerja" in typed:  # the profile has the members of the Pokja that was named
            typed = {place: value for place, value in typed.items() if not place.startswith("pejabat.pokja[")}
        typed |= self._choose_dates(dates)
        if empty_tables:
            typed["tanpa_butir"] = empty_tables
        return typed

    def _recall(self, place: str) -> str | None:
        return self.notebook.recall(self.plan, place)

    def _get_kind(self, place: str) -> str:
        return getattr(entry_of(self.package, place), "kind", "")

    def _list_empty_tables(self) -> list[str]:
        offered = self.tab.find_visible("input[@name='tanpa_butir']/@value")
        return [str(table) for table in offered if self._recall(table) != "ya"]

    def _list_empty_controls(self) -> list:
        """Of several radio buttons, the first stands for all."""
        controls = [control for control in self.tab.list_controls() if control.get("type") != "checkbox"]
        filled = {control.name for control in controls if (control.value or "").strip()}
        empty = {}
        for control in controls:
            if control.name not in filled:
                empty.setdefault(control.name, control)
        return list(empty.values())

    def _is_wanted(self, control) -> bool:
        place = control.name
        alerted = self.tab.list_alerted_places()
        if place.startswith("fakta."):
            return bool(self._recall(place))
        if control.get("aria-required") or place.startswith(tuple(alerted)):
            return True
        if place.removeprefix("tempel:") in alerted or _STEERING.search(place):
            return bool(self._recall(place))
        return False

    def _is_open_date(self, place: str) -> bool:
        return self._recall(place) is None and self._get_kind(place) == "tanggal"

    def _choose_value(self, control) -> str:
        truth = self._recall(control.name)
        if truth is not None:
            return truth
        if control.tag == "select":
            return next(filter(None, control.value_options))
        if control.get("type") == "radio":
            return control.get("value")
        return invent_value(control.name, self._get_kind(control.name))

    def _choose_dates(self, places: list[str]) -> dict[str, str]:
        """Give all dates one day: the latest that is proposed for their papers, or that the clerk has seen."""
        for place in places:
            paper = ".".join(place.split(".")[:2])
            proposal = self.tab.page.xpath("//*[@data-usulan=$place]//text()", place=f"{paper}.tanggal")
            self.notebook.note_days(find_dates(" ".join(proposal))[:1])
        return dict.fromkeys(places, spell(self.notebook.day))
