"""What was issued binds: a case as its papers in force have it, and the corrections that its edits call for."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final

from attrs import define, evolve, field, frozen

from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import PrintedValues, index_place, locate_paper, read_place, write_places
from pbj_rules.documents.papers.sources import ValueSource, is_assumed, merge_typed
from pbj_rules.engine.case.bids import PASSED_OVER, ScreenedBidder
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.terms import has_terms
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import Problem
from pbj_rules.inputs.places import value_at
from pbj_rules.office.binding.trials import (
    Difference,
    Trials,
    agrees,
    find_overruling,
    is_within,
    select_printed,
    split_difference,
)
from pbj_rules.office.binding.verdicts import collect_screened, find_overturned, reopen_screened
from pbj_rules.runtime.tracking import Memo, isolate, note_read

if TYPE_CHECKING:
    from pbj_rules.office.prepared import PreparedCase

__all__ = ["Binding", "PaperKey", "PendingCorrection", "describe_issued"]

_ENTRY: Final = re.compile(r"isian\.([^.\[]+)(?:\[\d+\])?\.([^.\[]+)")

PaperKey = tuple[str, int]  # a paper's id, and its position among those of that id


@frozen
class PendingCorrection:
    """An issued paper that its case disagrees with, or whose correction was begun and not yet issued.

    ``overruled``: the finding, if an answer that came after the paper contradicts it.
    """

    paper: IssuedPaper
    differences: Mapping[str, Difference]
    is_begun: bool
    overruled: Pemeriksaan | None = None

    @property
    def key(self) -> PaperKey:
        return self.paper.letter.place[:2]

    @property
    def warning(self) -> str:
        """The warning for a result, with the entry that begins the correction."""
        places = ", ".join(list(self.differences)[:3]) or "jawabannya"
        entry = f"{self.paper.letter.entry}.koreksi: {{nomor: {self.paper.number or self.paper.code}, sebab: …}}"
        return (
            f"{describe_issued(self.paper)} sudah terbit dan tetap diikuti, sedangkan kasusnya berubah ({places}); "
            f"kembalikan nilainya, atau tulis `{entry}`"
        )


@define(eq=False)
class Binding:
    """``prepared``: the case as it was entered. ``issued``: its papers of the current round, oldest first."""

    prepared: PreparedCase
    issued: Sequence[IssuedPaper]
    _entered: dict[str, Any] = field(factory=dict, init=False)

    @cached_property
    def in_force(self) -> dict[PaperKey, IssuedPaper]:
        """The latest issue of each paper, in the order of issue."""
        latest = {one.letter.place[:2]: one for one in self.issued}
        return {key: one for one in self.issued if latest[key := one.letter.place[:2]] is one}

    @cached_property
    def pending(self) -> dict[PaperKey, PendingCorrection]:
        """The papers that wait for a correction."""
        found = {}
        for key, paper in self.in_force.items():
            differences, is_begun = self._memo.get(key, self._find_pending, key)
            overruled = self._find_overruling(key)
            if differences or is_begun or overruled:
                found[key] = PendingCorrection(paper, differences, is_begun, overruled)
        return found

    def _find_overruling(self, key: PaperKey) -> Pemeriksaan | None:
        undecided = self._values[key].undecided
        if undecided or not self.is_begun(key):
            return find_overruling(self.prepared, key, undecided)
        # A paper of 0.4.0 did not record what it awaited; the answer began its correction, and gave the reason.
        awaited = self.prepared.profile.templates.definitions.papers.awaits.get(key[0], ())
        found = find_overruling(self.prepared, key, awaited)
        return found if found and found.pesan == self._read(f"{locate_paper(key)}.koreksi.sebab") else None

    def _find_pending(self, key: PaperKey) -> tuple[dict[str, Difference], bool]:
        return self._compare(key), self.is_begun(key)

    @cached_property
    def _memo(self) -> Memo:
        """Most edits touch no issued paper, so what follows from those is kept between revisions."""
        issued = [(one.letter.place, one.code, one.number, one.values) for one in self.issued]
        return self.prepared.recall_entered(issued) if issued else Memo()

    def is_begun(self, key: PaperKey) -> bool:
        """Return whether the case asks for a correction of a paper that was not issued yet."""
        corrects = self._read(f"{locate_paper(key)}.koreksi.nomor") or ""
        return (
            key in self.in_force and bool(corrects) and all(one.letter.place != (*key, corrects) for one in self.issued)
        )

    def list_withdrawn(self) -> dict[PaperKey, dict[str, Any]]:
        """Return, for each begun correction, the entries that its paper had before it."""
        stated = {key: self._values[key].stated for key in self.in_force if self.is_begun(key)}
        return {
            key: {name: one[f"{locate_paper(key)}.{name}"] for name in ("koreksi", "nomor")}
            for key, one in stated.items()
        }

    def find_affected(self, corrected: Iterable[PaperKey]) -> list[PaperKey]:
        """Return these papers and all that repeat what their corrections replace, such as a number, oldest first."""
        found = set(corrected)
        while more := {key for key in self.in_force.keys() - found if self._compare(key, found)}:
            found |= more
        return [key for key in self.in_force if key in found]

    @cached_property
    def bound(self) -> PreparedCase:
        """The case that new papers and checks read: with the issued values, whatever was entered since."""
        return self.bind(self.prepared)

    @cached_property
    def corrected(self) -> PreparedCase:
        """The case that corrections read: as entered, with the values of the papers that need no correction."""
        return self.release(self.prepared) if self.pending else self.bound

    def get_view(self, key: PaperKey) -> PreparedCase:
        """Return the view from which a paper, or its correction, would be issued."""
        return self.corrected if key in self.pending else self.bound

    @property
    def evaluation(self) -> IssuedPaper | None:
        """The paper in force that records who passed."""
        kind = self.prepared.evaluation_paper
        return next((paper for key, paper in reversed(self.in_force.items()) if key[0] == kind), None)

    def join_findings(
        self, get_view: Callable[[PaperKey], PreparedCase], bound: PreparedCase
    ) -> tuple[Pemeriksaan, ...]:
        """Return the failed checks of new papers and of begun corrections, then the papers that an answer overruled."""
        found = list(bound.findings)
        begun = next((key for key, pending in self.pending.items() if pending.is_begun), None)
        more = list(get_view(begun).findings) if begun else []
        more += [pending.overruled for pending in self.pending.values() if pending.overruled]
        return (*found, *(finding for finding in more if finding not in found))

    @cached_property
    def places(self) -> frozenset[str]:
        """The places at which `bound` has an issued paper's value."""
        return frozenset((*self._restored, *self._settled))

    @cached_property
    def screened(self) -> tuple[ScreenedBidder, ...]:
        """What the issued papers took from the blacklist."""
        return collect_screened(self.issued)

    def _release_screened(self, released: Collection[PaperKey]) -> tuple[ScreenedBidder, ...]:
        """The list is read anew when the evaluation is corrected, or else the first paper that named the winner."""
        deciding = [self.evaluation.letter.place[:2]] if self.evaluation else []
        deciding += [one.letter.place[:2] for one in self.issued if collect_screened([one])]
        if deciding and deciding[0] in released:
            return reopen_screened(self.screened, self.prepared.typed)
        return self.screened

    def bind(self, prepared: PreparedCase, allows: Callable[[str, Any], bool] | None = None) -> PreparedCase:
        """Return a view of the case with the issued values; ``allows`` limits them for a reader who may not see all."""
        restored = dict(self._restored)
        for key, paper in self.in_force.items():  # a correction that is only begun replaces nothing
            place = f"{locate_paper(key)}.koreksi"
            if (self._read(f"{place}.nomor") or "") != paper.letter.corrects:
                restored[place] = (self._values[key].stated[place],) * 2
        return self._apply(prepared, restored, self._settled, self.screened, allows, "terbit")

    def release(self, prepared: PreparedCase, allows: Callable[[str, Any], bool] | None = None) -> PreparedCase:
        """Return a view of the case as it will be once every pending correction is made."""
        released = self.find_affected(self.pending)
        own = tuple(f"{locate_paper(key)}." for key in released)
        holders = self._find_holders([key for key in self.in_force if key not in released])
        settled = self._settle({place: key for place, key in holders.items() if not place.startswith(own)})
        cited: dict[str, tuple[Any, Any]] = {}
        for key in released:
            values, number, day = self._values[key], f"{locate_paper(key)}.nomor", f"{locate_paper(key)}.tanggal"
            if not self.is_begun(key):  # until then others cite it as it was issued
                cited |= {
                    place: (values.stated[place], values.get(place)) for place in (number, day) if values.get(place)
                }
            elif self._read(day) is None and values.get(day):
                settled[day] = values.get(day)
        screened = self._release_screened(released)
        freed = self._apply(self.prepared, cited, settled, screened, None, "bebas")
        kept = self._keep_amounts(freed, released)
        return self._apply(prepared, cited, kept | settled, screened, allows, "koreksi")

    def _keep_amounts(self, freed: PreparedCase, released: Collection[PaperKey]) -> dict[str, Any]:
        """Return the issued amounts that no correction concerns: they come out alike with and without the changes."""
        amounts = {}
        for place, key in self._holders.items():
            issued = self._values[key].settled.get(place)
            if key in released and type(issued) in (int, Decimal) and self._read(place) is None:
                amounts[place] = issued
        undone: dict[str, Any] = {}
        for pending in reversed(self.pending.values()):
            undone |= {place: one.issued for place, one in pending.differences.items()}
        before = after = Trials(freed)
        if freed.typed.screened != self.screened:
            before = Trials(evolve(freed, typed=evolve(freed.typed, screened=self.screened)))
        return {
            place: issued
            for place, issued in amounts.items()
            if place not in undone and before.read(place, undone) == after.read(place, {})
        }

    def list_conflicts(self, sources: Collection[ValueSource]) -> Iterator[Problem]:
        """Yield why a new paper that rests on these values cannot be issued before a correction."""
        read, remedy = (
            {index_place(one.place) for one in sources},
            "terbitkan koreksinya dahulu, atau kembalikan nilainya",
        )
        is_decided_otherwise = not self.prepared.decides_like(self.bound.typed)
        clashes = self._list_clashes(read)
        for pending in self.pending.values():
            # An earlier paper may know less of a firm than a later one, and still agree with it.
            disputed = (
                place
                for place, one in pending.differences.items()
                if not is_within(one.issued, self._restored[place][1])
            )
            is_clashing = not clashes.isdisjoint(pending.differences)
            if is_decided_otherwise or is_clashing or any(_find_root(place) in read for place in disputed):
                message = f"naskah ini akan bertentangan dengan {describe_issued(pending.paper)}, yang belum dikoreksi"
                yield Problem(message, path=pending.paper.letter.entry, remedy=remedy, kode="koreksi-tertunda")

    def _list_clashes(self, read: Collection[str]) -> set[str]:
        """Return the places of checks that fail only as an entered value, which a paper reads, meets an issued one."""
        entered = {(one.id, one.tempat) for one in self.prepared.findings}
        failed = ({*map(index_place, one.tempat)} for one in self.bound.findings if (one.id, one.tempat) not in entered)
        met = (places for places in failed if any(_find_root(one) in read for one in places - self._restored.keys()))
        return set[str]().union(*met)

    def describe_overruled(self, sources: Collection[ValueSource]) -> str:
        """Return a warning if a new paper prints an issued value in place of an entered one; else an empty text."""
        read = {index_place(one.place) for one in sources}
        papers = [
            one.paper
            for one in self.pending.values()
            if one.differences
            and not read.isdisjoint((*map(_find_root, one.differences), *self._values[one.key].settled))
        ]
        names = " dan ".join(map(describe_issued, papers))
        return f"Naskah ini mengikuti {names} seperti ketika terbit, bukan perubahan sesudahnya" if papers else ""

    @cached_property
    def _values(self) -> dict[PaperKey, PrintedValues]:
        return self._memo.get("values", self._collect_values)

    def _collect_values(self) -> dict[PaperKey, PrintedValues]:
        """Of a paper whose values were not stored, only its number is known."""
        found = {}
        for key, paper in self.in_force.items():
            number, correction = f"{locate_paper(key)}.nomor", f"{locate_paper(key)}.koreksi"
            stated = {number: None, correction: {"nomor": paper.letter.corrects} if paper.letter.corrects else None}
            values = paper.values or PrintedValues()
            settled = {number: paper.number} if paper.number else {}
            found[key] = evolve(values, stated={**stated, **values.stated}, settled={**settled, **values.settled})
        return found

    @cached_property
    def _holders(self) -> dict[str, PaperKey]:
        return self._memo.get("holders", self._find_holders, self.in_force)

    @cached_property
    def _origins(self) -> dict[str, PaperKey]:
        """The paper that others took each settled value from: the one that it belongs to, else the first."""
        first = {place: key for key in reversed(self.in_force) for place in self._values[key].settled}
        return first | {place: key for place, key in self._holders.items() if place.startswith(f"{locate_paper(key)}.")}

    def _find_holders(self, papers: Collection[PaperKey]) -> dict[str, PaperKey]:
        """Return the paper whose value counts at each place: the one that it belongs to, else the latest."""
        holders = {place: key for key in papers for place in self._values[key].stated}
        for key in papers:
            holders |= {place: key for place in self._values[key].stated if place.startswith(f"{locate_paper(key)}.")}
        return {place: key for place, key in holders.items() if not place.endswith(".koreksi")}

    @cached_property
    def _restored(self) -> dict[str, tuple[Any, Any]]:
        """What was stated and what was issued, at the places of pending corrections."""
        restored = {}
        for place in (place for one in self.pending.values() for place in one.differences):
            values = self._values[self._holders[root := _find_root(place)]]
            part = value_at({root: values.get(root)}, place)
            restored[place] = (values.stated[root], values.get(root)) if root == place else (part, part)
        return restored

    @cached_property
    def _settled(self) -> dict[str, Any]:
        return self._memo.get("settled", self._settle, self._holders)

    def _settle(self, holders: Mapping[str, PaperKey]) -> dict[str, Any]:
        """Return what papers confirmed or computed, at the places where the case still agrees with them."""
        settled = {}
        for place, key in holders.items():
            values, now = self._values[key], self._read(place)
            issued = values.settled.get(place)
            if issued is None or issued == now or not agrees(values.stated[place], now, issued):
                continue
            if not self._is_left_open(place, key, issued):
                settled[place] = merge_typed(now, issued)
        return self._find_other_terms(holders) | settled | self._find_evaluated(set(holders.values()))

    def _find_evaluated(self, papers: Collection[PaperKey]) -> dict[str, Any]:
        """A bid that an issued paper passed was evaluated, also where today's proposal would pass over it."""
        passed = {place for key in papers for place in self.in_force[key].usulan if place.endswith(".memenuhi")}
        bidders = self.prepared.profile.score_bids(self._screened_case).case.penyedia if passed else ()
        found = {}
        for number, bidder in enumerate(bidders, 1):
            bid = f"penyedia[{number}].penawaran"
            if PASSED_OVER in bidder.get("penawaran", {}) and f"{bid}.memenuhi" in passed:
                found[f"{bid}.dievaluasi"] = True
        return found

    def _find_other_terms(self, holders: Mapping[str, PaperKey]) -> dict[str, Any]:
        """A contract that was issued without naming an edition has older terms, or the office's own."""
        terms = self.prepared.profile.templates.definitions.papers.terms
        if terms is None or self.find_unnamed_contract() not in holders.values():
            return {}
        return {terms.place: terms.other} if self._read(terms.place) is None else {}

    def find_unnamed_contract(self) -> PaperKey | None:
        """Return the contract in force, if it names no edition of its terms."""
        templates = self.prepared.profile.templates
        terms = templates.definitions.papers.terms
        if terms is None:
            return None
        contract = (templates.fields.standing_for(terms.paper, self.prepared.typed.isian), 1)
        is_unnamed = contract in self.in_force and terms.place not in self._values[contract].stated
        return contract if is_unnamed else None

    def _is_left_open(self, place: str, key: PaperKey, issued: Any) -> bool:
        """Terms of office are a lawful change, and what the profile still says stays the profile's."""
        part, _, name = place.partition(".")
        case, defaults = self.prepared.typed, self.prepared.profile.defaults
        if part == "pejabat":
            holder = defaults.resolve_official(case, name)
            return has_terms(name, holder) or read_place(evolve(case, pejabat={name: holder}), place) == issued
        if part == "paket":
            return bool(defaults.find_usual(part, case.paket).get(name) == issued)
        return name.count(".") == 1 and name.endswith(".nomor") and not place.startswith(f"{locate_paper(key)}.")

    def _apply(
        self,
        prepared: PreparedCase,
        restored: Mapping[str, tuple[Any, Any]],
        settled: Mapping[str, Any],
        screened: tuple[ScreenedBidder, ...],
        allows: Callable[[str, Any], bool] | None,
        view: str,
    ) -> PreparedCase:
        if not restored and not settled and not self.issued:
            return prepared
        if allows is not None:
            restored = {place: pair for place, pair in restored.items() if allows(place, pair[1])}
            settled = {place: value for place, value in settled.items() if allows(place, value)}
            screened = screened if allows("penyedia.penawaran.gugur", "") else ()
        stated = {place: pair[0] for place, pair in restored.items()}
        case = write_places(prepared.typed, stated)
        issued = {**settled, **{place: pair[1] for place, pair in restored.items() if pair[1] is not None}}
        kept = {place: value for place, value in issued.items() if self._has_record(case, place)}
        may_decide = any(not place.startswith(("isian.", "pejabat.")) for place in stated)
        bound = evolve(write_places(case, kept), screened=screened)
        return prepared.with_values(
            bound, view, entered=case, may_decide=may_decide, confirmed=self._confirmed, issued=self.issued
        )

    @cached_property
    def _confirmed(self) -> frozenset[str]:
        """The assumptions of issued papers. Other proposals are confirmed by writing their values in."""
        places = (place for one in self.issued for place in one.usulan)
        return self._memo.get("confirmed", lambda: frozenset(map(index_place, filter(is_assumed, places))))

    def _has_record(self, case: Case, place: str) -> bool:
        """A settled value must not bring back a supplementary paper or a bidder that was removed."""
        record, fields = place.rpartition(".")[0], self.prepared.profile.templates.fields
        if not place.startswith("isian."):
            return not record.startswith("penyedia") or read_place(case, record) is not None
        paper = record.removeprefix("isian.").partition("[")[0]
        if paper in fields.shared or paper in fields.cited:
            return True
        return paper in fields.papers and (
            fields.papers[paper].extra is None or value_at({"isian": case.isian}, record) is not None
        )

    def _read(self, place: str) -> Any:
        if entry := _ENTRY.match(place):
            note_read(*entry.groups())
        if place not in self._entered:
            self._entered[place] = read_place(self.prepared.typed, place)
        return self._entered[place]

    def _compare(self, key: PaperKey, released: Collection[PaperKey] = ()) -> dict[str, Difference]:
        """Return where a paper says something else than its case, were the papers ``released`` corrected."""
        values, paper = self._values[key], self.in_force[key]
        differences: dict[str, Difference] = {}
        for place, stated in values.stated.items():
            if (holder := self._holders.get(place)) is None:
                continue
            now = self._read(place)
            if now == stated and place not in values.settled and not released:  # nearly every place
                continue
            issued = values.get(place)
            origin = self._origins.get(place, holder)
            if not agrees(stated, now, issued):
                differences.update(split_difference(place, issued, now))
            elif origin in released and place == f"{locate_paper(origin)}.nomor":
                differences.update(split_difference(place, issued, None))
            elif place in values.settled and now != issued:
                if origin in released and place != f"{locate_paper(origin)}.tanggal":
                    differences[place] = Difference(issued, now)
                elif (latest := self._values[holder].get(place)) not in (None, issued):
                    differences[place] = Difference(issued, latest)
        if self.screened:
            for place, passed in find_overturned(paper, self.issued, self.prepared.typed).items():
                differences[place] = Difference(passed, self._read(place))
        if not differences:
            return {}
        dates = self.dates | {place: day for place, day in values.settled.items() if place in self.dates}
        question = (paper.code, repr(differences), self.screened)
        trial = (self._trials, paper.letter, differences, dates)
        printed = isolate(self.prepared.remember, question, select_printed, *trial)
        return {place: differences[place] for place in printed}

    @cached_property
    def _trials(self) -> Trials:
        return Trials(evolve(self.prepared, typed=self._screened_case))

    @property
    def _screened_case(self) -> Case:
        return evolve(self.prepared.typed, screened=self.screened)

    @cached_property
    def dates(self) -> dict[str, Any]:
        """The dates that issuing confirmed. With them in place, the schedule does not move between trials."""
        settled = (one for values in self._values.values() for one in values.settled.items())
        dates = {place: day for place, day in settled if place.endswith(".tanggal")}
        return {place: day for place, day in dates.items() if self._has_record(self.prepared.typed, place)}


def describe_issued(paper: IssuedPaper) -> str:
    """Name an issued paper in a message."""
    return f"`{paper.letter.paper}`" + (f" nomor {paper.number}" if paper.number else "")


def _find_root(place: str) -> str:
    """Papers store the bidders whole."""
    return "penyedia" if place.startswith("penyedia[") else place
