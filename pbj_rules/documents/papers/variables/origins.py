"""Which values of the case a variable stands for, so that a paper knows what it rests on."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any, Final

from attrs import define

from pbj_rules.documents.fields.declared import BIDDERS, Entry, entry_at
from pbj_rules.documents.fields.names import DEADLINES, package_name
from pbj_rules.documents.fields.twins import read_typed
from pbj_rules.documents.papers.parties import (
    holder_of,
)
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.sources import ValueSource, find_assumptions
from pbj_rules.documents.papers.variables.common import CommonVariables
from pbj_rules.documents.papers.variables.firms import list_supplier_changes
from pbj_rules.documents.papers.variables.headings import name_approver
from pbj_rules.engine.case.bids import AGREED
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.engine.case.timeline import Closing
from pbj_rules.engine.evaluation.calculated import list_calculation_places
from pbj_rules.inputs.places import value_at

_OF_BIDDERS: Final = frozenset(
    {
        "peserta",
        "peserta_pembuktian",
        "penawar",
        "cadangan",
        "pemenang",
        "pemenang_keluar",
        "pemohon",
        "peserta_ini",
        "penilaian",
    }
)
_SIGNERS: Final = ("penetap", "pengesah", "ketua_pokja")
_ALIASES: Final = {
    "jenis_pengadaan": "jenis_paket",
    "kop": "perangkat_daerah",
    "tahun_sumber_dana": "sumber_dana",
    "awal_tahun_anggaran": "tahun_anggaran",
}


@define(eq=False)
class VariableOrigins:
    """Traces the variables of one case back to its places."""

    common: CommonVariables

    def list_sources(self, name: str, production: Production | None) -> list[ValueSource]:
        """Return the values of the case that a variable stands for on a paper; None means in shared entries."""
        case, fields = self.common.case, self.common.typed.fields
        name = _ALIASES.get(name, name)
        if name in self._package_entries:
            return [self.common.memo.get(("sumber", name), self._trace_package, name), *self._list_followed(name)]
        own_part = [ValueSource(name, case.part(name), case.part(name))] if name in fields.case_parts else []
        if name in _OF_BIDDERS:
            return self._trace_firms(name, production) + own_part
        is_role = name in fields.roles and name not in self.common.values
        if is_role or name in _SIGNERS:
            role = self._find_role(name, production)
            official = self.common.profile.defaults.resolve_official(case, role)
            return [ValueSource(f"pejabat.{role}", case.pejabat.get(role), official)]
        if name in DEADLINES:
            return self._trace_deadline(self.common.closings[name])
        if name in ("fakta", "hasil") and production is not None and fields.rules is not None:
            return self._trace_calculations(production)
        if name == "hari_akun":
            return [ValueSource("tanggal", case.tanggal, case.tanggal)]
        return own_part

    def _trace_calculations(self, production: Production) -> list[ValueSource]:
        """Return the values from which rules had calculated anything when a paper is made."""
        places: dict[str, None] = {}
        for rules in self.common.typed.fields.own_rules:
            for decision in production.conclusions.standing.values():
                places |= dict.fromkeys(list_calculation_places(decision, rules, self.common.case))
        return [self._trace_input(place) for place in places]

    def _trace_input(self, place: str) -> ValueSource:
        """Return a value that rules read. Of several papers of one kind, they read the latest."""
        case, typed = self.common.case, self.common.typed
        if place.startswith("isian."):
            _, paper, entry = place.split(".")
            place = f"{typed.locate(paper, typed.count(paper) or 1)}.{entry}"
        value = read_place(case, place)
        return ValueSource(place, value, value)

    @cached_property
    def _package_entries(self) -> dict[str, Entry]:
        """The declarations of the package's fields, by the name of their variable."""
        return {package_name(entry.name): entry for entry in self.common.typed.fields.package}

    def _trace_package(self, name: str) -> ValueSource:
        """Return the field of the package behind a variable, as stated and as printed."""
        entry = self._package_entries[name]
        stated = self.common.case.paket.get(entry.name)
        usual = self.common.find_usual_origin("paket", entry.name)
        return ValueSource(f"paket.{entry.name}", stated, self.common.values[name], entry, usual=usual)

    def _list_followed(self, name: str) -> Iterator[ValueSource]:
        """Yield the typed entries of papers by which the office's default for an untyped package field is worded."""
        case, typed, defaults = self.common.case, self.common.typed, self.common.profile.defaults
        if f"paket.{name}" not in defaults.following or case.paket.get(name):
            return
        for phrases in defaults.phrases:
            paper, _, entry = phrases.places[0].partition(".")
            value = read_typed(case, phrases.places[0]) if paper in typed.fields.papers else None
            if value is not None:
                yield ValueSource(typed.locate_entry(paper, typed.count(paper), entry), value, value)

    def _trace_firms(self, name: str, production: Production | None) -> list[ValueSource]:
        """Return what a variable about bidders rests on: their list, the terms that rank them, and addenda."""
        memo, prints_terms = self.common.memo, name == "penilaian"
        terms = memo.get(("sumber", prints_terms), lambda: self._list_terms(is_printed=prints_terms))
        assumed: list[ValueSource] = []
        is_early = production is not None and self.common.typed.fields.precedes_bids(production.id, self.common.case)
        if name in ("pemenang", "cadangan") and not is_early:
            assumed = memo.get(("peringkat", name), self._list_ranking_assumptions, name)
        amended = []
        if name == "pemenang" and production is not None:
            for change in list_supplier_changes(self.common, production):
                amended.append(ValueSource(change.place, change.value, change.value))
        return memo.get("sumber", self._trace_bidders) + terms + assumed + amended

    def _trace_bidders(self) -> list[ValueSource]:
        """Return a source for the list of bidders, and one for each of their fields that has a default."""
        bidders, usual = self.common.case.penyedia, self.common.get_usual("penyedia")
        sources = [ValueSource("penyedia", stated=bidders, value=bidders)]
        for number, bidder in enumerate(bidders, 1):
            printed = self.common.values["peserta"][number - 1]
            for entry in BIDDERS:
                if entry.name in usual:
                    value = _select_usual_parts(printed[entry.name], usual[entry.name])
                    place = f"penyedia[{number}].{entry.name}"
                    origin = self.common.find_usual_origin("penyedia", entry.name)
                    sources.append(ValueSource(place, bidder.get(entry.name), value, entry, usual=origin))
        return sources

    def _list_ranking_assumptions(self, name: str) -> list[ValueSource]:
        """Return what is assumed of the results and prices that rank the bids, unless ranks are typed."""
        bidders = self.common.case.penyedia
        typed_bids = _list_bids(self.common.case)
        if len(typed_bids) < 2 or (name == "pemenang" and any(bid.get("peringkat") == 1 for bid in typed_bids)):
            return []
        scored_bidders = self.common.score_bids().case.penyedia
        if any(AGREED in bidder for bidder in scored_bidders):  # firms that are invited in turn are not compared
            return []
        unranked = {}
        for number, scored in enumerate(scored_bidders, 1):
            bid = scored.get("penawaran")
            if bid and _is_competing(bid) and "peringkat" not in bidders[number - 1]["penawaran"]:
                unranked[number] = bid
        prices = self.common.profile.templates.definitions.prices.evaluated if len(unranked) > 1 else ()
        assumptions: list[ValueSource] = []
        for number, bid in unranked.items():
            assumptions += find_assumptions(f"penyedia[{number}].penawaran", bid)
        return [assumption for assumption in assumptions if assumption.place.endswith((*prices, ".memenuhi"))]

    def _list_terms(self, *, is_printed: bool) -> list[ValueSource]:
        """Return the terms by which bids are ranked, unless ranks are typed and the terms are not printed."""
        typed, scoring = self.common.typed, self.common.typed.fields.scoring
        needs_ranking = any(_is_competing(bid) and "peringkat" not in bid for bid in _list_bids(self.common.case))
        if scoring is None or not (is_printed or needs_ranking):
            return []
        stated, place = typed.given(scoring.paper, typed.count(scoring.paper) or 1)
        terms = self.common.values["penilaian"]
        read_names = {name for formula in scoring.derived for name in formula.looks_at}
        sources = []
        for entry in typed.fields.entries_of(scoring.paper):
            if entry.name in read_names:
                stated_value = (stated or {}).get(entry.name)
                sources.append(ValueSource(f"{place}.{entry.name}", stated_value, terms[entry.name], entry))
        return sources

    def _find_role(self, name: str, production: Production | None) -> str:
        """Return the role under ``pejabat`` of the person whom a variable names, such as ``penetap``."""
        case, profile = self.common.case, self.common.profile
        role = TEAM if name == "ketua_pokja" else name
        if production is None:
            return holder_of(case, profile, role, ())
        if name == "pengesah":
            role = name_approver(profile, production.id)
        decided = self.common.typed.fields.get_paper(production.id).stated(production.conclusions.decisions)
        return holder_of(case, profile, role, decided)

    def _trace_deadline(self, closing: Closing) -> list[ValueSource]:
        """Return the entry that a deadline comes from, or the whole table that holds it."""
        if closing.day is None:
            return []
        _, paper, name, *cell = closing.place.split(".")
        if cell:
            place = f"isian.{paper}.{name.partition('[')[0]}"
            table = value_at({"isian": self.common.case.isian}, place)
            return [ValueSource(place, table, table)]
        entry = entry_at(self.common.typed.fields.entries_of(paper.partition("[")[0]), name)
        stated = None if closing.is_proposed else closing.day
        return [ValueSource(closing.place, stated, closing.day, entry)]


def _list_bids(case: Case) -> list[Mapping[str, Any]]:
    """Return the bids of the firms that made one."""
    return [bidder["penawaran"] for bidder in case.penyedia if bidder.get("penawaran")]


def _is_competing(bid: Mapping[str, Any]) -> bool:
    """Return whether a bid has neither failed nor been left unevaluated."""
    return bid.get("gugur") is None and bid.get("dievaluasi") is not False


def _select_usual_parts(value: Any, usual: Any) -> Any:
    """Return the parts of a value for which the office has a default in ``usual``."""
    if not isinstance(usual, Mapping):
        return value
    return {name: _select_usual_parts(value[name], part) for name, part in usual.items()}
