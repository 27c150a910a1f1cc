"""Which blocking and money checks on a paper could not run, and what they lack.

Most open conditions are no news: they concern a later paper, a branch that the case did not take, or an optional
value. A check is reported only when every value that it lacks is due by the time of this paper. The proposed
date of an outside event counts as lacking.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Any, Final

from attrs import define, field, frozen

from pbj_rules.documents.checks.undecided import CALENDAR, Undecided
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.documents.papers.homes import chooses_firm, find_first_evaluation, is_about_bidders
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.model import PlannedDay
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey, find_paper, parse_place
from pbj_rules.inputs.places import value_at

__all__ = ["SkippedChecks", "StoredChecks"]


# A field of an official whom the case names, who a bidder is, or its price. Scores and verdicts are optional.
_PARTY: Final = re.compile(
    r"pejabat\.[^.]+\..+|penyedia\[[0-9]+\]\.(?:nama|npwp|wakil\.nama|penawaran\.(?:harga|tanggal))"
)


@frozen
class StoredChecks:
    """What the checks of a case found once, to be given in place of running them. ``skipped``: by `paper.number`."""

    failed: tuple[Pemeriksaan, ...]
    skipped: Mapping[str, tuple[SkippedCheck, ...]]


@define
class SkippedChecks:
    """Assigns the undecided checks of a case to its papers. ``failed``: findings, which are not reported again.

    ``dropped``: the checks that an older template folder cannot serve, with the names that each reads.
    """

    undecided: Sequence[Undecided]
    source: CasePapers
    regulation: Regulation
    failed: Sequence[Pemeriksaan] = ()
    dropped: Mapping[str, frozenset[str]] = field(factory=dict, kw_only=True)
    _blanks: dict[int, tuple[str, ...]] = field(factory=dict)
    _days: dict[int, Any] = field(factory=dict, init=False)

    def set_blanks(self, paper: Production, blanks: tuple[str, ...]) -> None:
        """Take the blanks of a paper that was just printed, so that it is not printed again."""
        self._blanks[self._positions[paper.key]] = blanks

    def find(self, paper: Production, is_printed: Callable[[str], bool]) -> tuple[SkippedCheck, ...]:
        """Return the checks that would hold this paper back if they failed, in the order of the rules."""
        here = self._positions[paper.key]
        due = [
            one
            for one, papers, is_general in self._located
            if (is_general or here in papers or self._is_first_evaluation(paper))
            and not any(self._is_later(at, here) for at in papers)
        ]
        printed = {place for one in due for place in (*one.places, *one.missing) if place and is_printed(place)}
        missing: dict[str, dict[str, None]] = {}
        for undecided in due:
            owners = map(self._locate, (*undecided.places, *undecided.missing))
            is_own = here in owners or not _names_entry(undecided.places)
            is_home = is_own and bool(printed.intersection(undecided.places))
            if any(place.startswith("penyedia") for place in undecided.missing):
                is_home = self._rests_on_bidders(paper, is_printed, undecided)
            if is_home and (lacks := self._resolve(undecided.missing, here)):
                missing.setdefault(undecided.check, {}).update(dict.fromkeys(lacks))
        for check, names in self.dropped.items():
            if paper.id in names and check not in self.source.case.alasan:
                missing.setdefault(check, {})[f"isian/{paper.id}.yaml yang mutakhir"] = None
        return tuple(SkippedCheck(check, tuple(lacks)) for check, lacks in missing.items())

    def _rests_on_bidders(self, paper: Production, is_printed: Callable[[str], bool], check: Undecided) -> bool:
        """Return whether a check that lacks a bidder's value belongs on a paper.

        An invitation is older than the bids, and at the handover it is too late.
        """
        fields = self.source.profile.templates.fields
        if not is_about_bidders((*check.places, *check.missing)):
            return self._is_first_evaluation(paper)
        return chooses_firm(paper, is_printed, self.source) and not fields.precedes_bids(paper.id, self.source.case)

    def _is_first_evaluation(self, paper: Production) -> bool:
        return self._first_evaluation == paper.key

    @cached_property
    def _first_evaluation(self) -> PaperKey | None:
        return find_first_evaluation(self.source)

    @cached_property
    def _candidates(self) -> tuple[Undecided, ...]:
        failed = {(one.id, one.tempat) for one in self.failed}  # a check that fails on a proposal still fails
        undecided = (one for one in dict.fromkeys(self.undecided) if (one.check, one.places) not in failed)
        unanswered = (one for one in undecided if one.check not in self.source.case.alasan)
        return tuple(check for check in unanswered if all(self._is_expected(place, check) for place in check.missing))

    def _is_proposed_event(self, place: str) -> bool:
        parsed, events = parse_place(place), self.source.profile.templates.definitions.events.proposed
        if parsed is None or f"{parsed.key.id}.{parsed.entry}" not in events:
            return False
        return isinstance(value_at({"isian": self.source.case.isian}, f"{parsed.key.place}.{parsed.entry}"), PlannedDay)

    def _is_expected(self, place: str, check: Undecided) -> bool:
        """Return whether a complete file of this case could be expected to have a value."""
        if parsed := parse_place(place):
            if parsed.entry in ("", "nomor"):  # a paper that is not there, or what the register will give
                return False
            if self._locate(place) is not None or self._is_proposed_event(place):
                return True
            return parsed.key.id in self._from_earlier_sops and self._quotes_law(check)
        if place == "daftar_hitam":
            return self.source.case.daftar_hitam is None
        part = place.partition(".")[0]
        return place == CALENDAR or part in ("paket", *self.source.case.bagian) or _PARTY.fullmatch(place) is not None

    def _quotes_law(self, check: Undecided) -> bool:
        """A law binds a case that starts after some paper. A check that only compares papers then has nothing to do."""
        declared = self.regulation.pemeriksaan.get(check.check)
        if declared is None:
            return True
        return any(self.regulation.dasar_pemeriksaan[ground].menurut for ground in declared.dasar)

    @cached_property
    def _located(self) -> list[tuple[Undecided, set[int], bool]]:
        """Each candidate with the papers that it is about, and whether it compares no entry and so concerns all."""
        return [
            (
                check,
                {at for place in (*check.places, *check.missing) if (at := self._locate(place)) is not None},
                not _names_entry(check.places),
            )
            for check in self._candidates
        ]

    def _resolve(self, missing: Iterable[str], here: int) -> list[str]:
        """Return what to fill in; nothing where an entry is missing that its own paper does without."""
        found: list[str] = []
        for place in missing:
            at = self._locate(place)
            if self._is_proposed_event(place):
                found += [] if at == here and place.endswith(".tanggal") else [place]  # issuing settles its own date
                continue
            blanks = [place] if at is None else [one for one in self._list_blanks(at) if _overlap(one, place)]
            if not blanks and isinstance(value_at({"isian": self.source.case.isian}, place), str):
                blanks = [place]  # typed, but no number or day
            if not blanks:
                return []
            found += blanks
        return found

    def _list_blanks(self, at: int) -> tuple[str, ...]:
        if at not in self._blanks:
            name = f"{self.source.productions[at].id}.{self.source.productions[at].number}"
            try:
                self._blanks[at] = self.source.draft([name])[0].kosong
            except InputError:  # a fault of another paper does not hold this one back
                self._blanks[at] = ()
        return self._blanks[at]

    @cached_property
    def _positions(self) -> dict[PaperKey, int]:
        return {one.key: at for at, one in enumerate(self.source.productions)}

    def _locate(self, place: str) -> int | None:
        """Return the position of the paper that a place belongs to, if the case makes it."""
        if (key := find_paper(place)) is None:
            return None
        paper = self.source.profile.templates.fields.standing_for(key.id, self.source.case.isian)
        return self._positions.get(PaperKey(paper, key.number))

    def _is_later(self, at: int, here: int) -> bool:
        """Compare by date where that decides: supplementary papers are listed last whenever they were written."""
        day, today = self._get_day(at), self._get_day(here)
        return day > today if isinstance(day, date) and isinstance(today, date) and day != today else at > here

    def _get_day(self, at: int) -> Any:
        if at not in self._days:
            self._days[at] = value_at(
                self.source.case.isian,
                f"{self.source.productions[at].id}[{self.source.productions[at].number}].tanggal",
            )
        return self._days[at]

    @cached_property
    def _from_earlier_sops(self) -> frozenset[str]:
        """The regular papers of the SOPs before the one at which the case starts."""
        sops, declared = list(self.regulation.sop), self.source.profile.templates.fields.papers
        is_whole = self.regulation.sop[self.source.case.sop].prosedur is not None
        earlier = [] if is_whole else sops[: sops.index(self.source.case.sop)]
        last_sop = {one.id: row.id.partition("/")[0] for row in self.regulation.rows() for one in row.dokumen}
        made = (paper for paper, sop in last_sop.items() if sop in earlier)
        return frozenset(paper for paper in made if paper in declared and declared[paper].extra is None)


def _names_entry(places: Iterable[str]) -> bool:
    return any(place.startswith("isian.") for place in places)


def _overlap(one: str, other: str) -> bool:
    """Return whether one place is the other, or lies within it. A single paper is the first of its kind."""
    first, second = (re.sub(r"^(isian\.[^.\[]+)\[1\]", r"\1", place).replace("[", ".[") + "." for place in (one, other))
    return first.startswith(second) or second.startswith(first)
