"""What a person checks just before issuing: money, deadlines and parties. ``anggapan.yaml`` says which those are."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entries_in, entry_of, quoted
from pbj_rules.app.stage_forms.bid_table import list_bid_rows
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.workflow.decided import Decided, decisions
from pbj_rules.app.workflow.stage_rows import map_stages
from pbj_rules.documents.fields.names import DEADLINES
from pbj_rules.documents.papers.contradicting import list_variables
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import is_assumed, is_listed
from pbj_rules.engine.case.bids import choose_price
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.result import Peserta
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import strip_indexes, value_at
from pbj_rules.values.formatting import rupiah, tanggal_panjang

_MONEY: Final = "Uang"
_TERMS: Final = "Cara bayar dan pajak"
_DEADLINES: Final = "Tenggat"
_PARTIES: Final = "Pihak"


@frozen
class CheckedValue:
    """A line of the page. ``place``: where it is changed; empty for a sum that is only computed."""

    title: str
    lines: tuple[str, ...]
    place: str = ""
    is_guess: bool = False


@frozen
class CheckedBidder:
    """A row of the bidders' table. ``result`` and ``reason`` are empty before the evaluation."""

    name: str
    price: str
    result: str
    reason: str


@frozen
class CheckPage:
    """The values of some complete papers, each once."""

    preview: SetPreview

    @cached_property
    def dates(self) -> dict[str, CheckedValue]:
        """The date of each paper, by its name."""
        package, found = self.preview.package, {}
        guessed = {index_place(guess.item.places[0]) for guess in self.preview.guesses}
        for sheet in self.preview.sheets:
            assert sheet.form.draft is not None  # it is not issued
            day = sheet.form.draft.context["tanggal"]
            place = sheet.form.draft.values.typed.locate_entry(*PaperKey.from_name(sheet.name), "tanggal")
            lines = (tanggal_panjang(day),) if isinstance(day, date) else ()
            found[sheet.name] = CheckedValue(package.called(sheet.name), lines, place, index_place(place) in guessed)
        return found

    def list_answers(self, stages: Collection[str]) -> list[Decided]:
        """Return the decisions of some stages, answered or automatic, the earliest first."""
        package = self.preview.package
        stage_of = map_stages(package)
        return [decided for decided in reversed(decisions(package)) if stage_of.get(decided.decision.baris) in stages]

    @cached_property
    def bidders(self) -> list[CheckedBidder]:
        """Each bidder with its price and outcome, if the papers name several."""
        package = self.preview.package
        printed = {place for sheet in self.preview.sheets for place in sheet.form.values}
        named = [bidder for bidder in package.list_bidders() if f"penyedia[{bidder.ke}].nama" in printed]
        if len(named) < 2:
            return []
        prices = {row.place: row.price for row in list_bid_rows(package)}
        rows = []
        for bidder in named:
            result = "" if bidder.usulan else _describe_outcome(package, bidder)
            reason = bidder.alasan if result and bidder.hasil not in ("pemenang", "lulus") else ""
            rows.append(CheckedBidder(bidder.nama or "", prices.get(f"penyedia[{bidder.ke}]", ""), result, reason))
        return rows

    @cached_property
    def requirements(self) -> list[CheckedValue]:
        """What an announcement demands of bidders, unless that is among the proposals."""
        guessed = {strip_indexes(place) for guess in self.preview.guesses for place in guess.item.places}
        found = []
        for sheet in self.preview.sheets:
            for table in sheet.form.lists:
                if is_listed(table, "persyaratan") and strip_indexes(table) not in guessed:
                    cells = (cell for place, cell in sheet.form.values.items() if place.startswith(f"{table}["))
                    lines = tuple(str(cell.value) for cell in cells)
                    found.append(CheckedValue(called(self.preview.package, table), lines, table))
        return [value for value in found if value.lines]

    @cached_property
    def quantities(self) -> list[CheckedValue]:
        """How much of each item a handover or an inspection attests, whether that was typed or copied."""
        package, found = self.preview.package, []
        for sheet in self.preview.sheets:
            values, lines = sheet.form.values, defaultdict(list)
            for place, cell in values.items():
                if is_listed(place, "diserahkan"):
                    row = place.rpartition(".")[0]
                    table = row.rpartition("[")[0]
                    item = values.get(f"{row}.{entries_in(package, table)[0].name}")
                    lines[table].append(f"{item.value}: {cell.value}" if item else str(cell.value))
            found += [CheckedValue(called(package, table), tuple(rows), table) for table, rows in lines.items()]
        return found

    @property
    def stated(self) -> list[CheckedValue]:
        """The money, terms and deadlines that somebody typed, or that follow from that."""
        values = (*self.sections[_MONEY], *self.sections[_TERMS], *self.sections[_DEADLINES])
        return [value for value in values if not self._is_proposed(value)]

    @property
    def parties(self) -> list[CheckedValue]:
        """The firms, officials and accounts that somebody named."""
        return [value for value in self.sections[_PARTIES] if not self._is_proposed(value)]

    @property
    def proposed(self) -> list[CheckedValue]:
        """What the program proposes, apart from the papers' dates; that with the most weight first."""
        return [value for values in self.sections.values() for value in values if self._is_proposed(value)]

    def _is_proposed(self, value: CheckedValue) -> bool:
        if value.is_guess:
            return True
        is_default = is_listed(value.place, "bawaan") or (value.place.startswith("isian.") and is_assumed(value.place))
        return is_default and value_at(self.preview.package.stored.file, value.place) is None

    @cached_property
    def sections(self) -> dict[str, list[CheckedValue]]:
        """The values by their sort. The other guesses have an empty one."""
        sections: dict[str, list[CheckedValue]] = {_MONEY: [], _TERMS: [], _DEADLINES: [], _PARTIES: [], "": []}
        seen = {index_place(day.place) for day in self.dates.values()}
        seen |= self._list_tabled()
        sections[_DEADLINES] += dict.fromkeys(self._list_deadlines())
        seen |= {index_place(deadline.place) for deadline in sections[_DEADLINES] if deadline.is_guess}
        for value in (*self._list_proposed(), *self._list_printed(), *self._list_typed_terms()):
            heading = self._choose_heading(value)
            if index_place(value.place) not in seen and (heading or value.is_guess):
                seen.add(index_place(value.place))
                sections[heading].append(value)
        for amount in self.preview.amounts:
            if all(value.lines != (amount.item.text,) for value in sections[_MONEY]):
                sections[_MONEY].append(CheckedValue(amount.item.title, (amount.item.text,)))
        sections[_MONEY] = [value for value in sections[_MONEY] if value.is_guess or value.lines != (rupiah(0),)]
        sections[_PARTIES] = [*dict.fromkeys(self._list_winners()), *_join_teams(sections[_PARTIES])]
        return sections

    def _list_tabled(self) -> set[str]:
        """Return the places that `bidders` shows. A corrected price keeps the offered one beside it."""
        places = set()
        for number, bidder in enumerate(self.preview.package.typed.penyedia if self.bidders else (), 1):
            is_corrected = bidder.get("penawaran", {}).get("harga_terkoreksi") is not None
            price = "harga_terkoreksi" if is_corrected else "harga"
            places |= {f"penyedia[{number}].nama", f"penyedia[{number}].penawaran.{price}"}
        return places

    def _list_proposed(self) -> Iterator[CheckedValue]:
        """A table that only follows from others is left out: its total is among the amounts."""
        for proposal in (shared.item for shared in self.preview.proposals):
            if proposal.is_guess or len(proposal.lines) == 1:
                yield CheckedValue(proposal.title, proposal.lines, proposal.places[0], proposal.is_guess)

    def _list_printed(self) -> Iterator[CheckedValue]:
        package = self.preview.package
        printed = {place: value.value for sheet in self.preview.sheets for place, value in sheet.form.values.items()}
        for place, value in (printed | self._find_winning_price()).items():
            is_cell = place.startswith("isian.") and "]." in place.split(".", 2)[2]
            if value != "" and not is_cell:
                entry = entry_of(package, place)
                is_money = entry is not None and entry.kind == "rupiah" and str(value)[0].isdigit()
                text = rupiah(Decimal(str(value))) if is_money else quoted(package, place, value)
                yield CheckedValue(called(package, place), (text,), place)

    def _list_typed_terms(self) -> Iterator[CheckedValue]:
        """Yield the papers' own terms of payment, which they print only as sentences or amounts."""
        package = self.preview.package
        for sheet in self.preview.sheets:
            typed = value_at(package.stored.file, sheet.place) or {}
            for name, value in typed.items():
                place = f"{sheet.place}.{name}"
                if is_listed(place, "syarat_bayar"):
                    yield CheckedValue(called(package, place), (quoted(package, place, value),), place)

    def _list_deadlines(self) -> Iterator[CheckedValue]:
        """Yield the days that a rule decided, and the deadlines for bids, which may stand in a table."""
        package = self.preview.package
        for sheet in self.preview.sheets:
            draft = sheet.form.draft
            assert draft is not None  # it is not issued
            for name, day in draft.context["hasil"].items():
                if isinstance(day, date):
                    place = f"fakta.{name}" if name in package.regulation.fakta else ""
                    is_guess = bool(place) and name not in package.typed.fakta
                    yield CheckedValue(called(package, f"fakta.{name}"), (tanggal_panjang(day),), place, is_guess)
            has_schedule = any(is_listed(table, "tenggat") for table in sheet.form.lists)
            for name in DEADLINES:
                if draft.context[name] and (
                    name in draft.compiled.variables or (has_schedule and name == DEADLINES[0])
                ):
                    (source,) = draft.values.variables.origins.list_sources(name, None)
                    yield CheckedValue(name.replace("_", " "), (draft.context[name],), source.place, not source.stated)

    def _list_winners(self) -> Iterator[CheckedValue]:
        """Yield whom the papers name as the winner among several firms."""
        templates = self.preview.package.office.templates
        if self.preview.package.evaluated.status == "gagal":  # its papers print no winner, though they could
            return
        for draft in filter(None, (sheet.form.draft for sheet in self.preview.sheets)):
            name = draft.context["pemenang"]["nama"]
            is_named = "pemenang" in list_variables(draft.production, draft.compiled, templates)
            if is_named and isinstance(name, str) and len(draft.values.case.penyedia) > 1:
                yield CheckedValue("penyedia terpilih", (name,))

    def _find_winning_price(self) -> dict[str, object]:
        """Papers print it under a name of its own, which no form binds to its bid."""
        templates, found = self.preview.package.office.templates, {}
        for draft in filter(None, (sheet.form.draft for sheet in self.preview.sheets)):
            read = {name for part in draft.compiled.parts for names in part.sites for name in names}
            if not any(name.startswith("pemenang.harga") for name in templates.follow_names(draft.production.id, read)):
                continue
            for number, firm in enumerate(draft.values.case.penyedia, 1):
                bid = firm.get("penawaran", {})
                price = choose_price(bid, templates.definitions.prices.final)
                if firm.get("nama") == draft.context["pemenang"]["nama"] and price in bid:
                    found[f"penyedia[{number}].penawaran.{price}"] = written_value(bid[price])
        return found

    def _choose_heading(self, value: CheckedValue) -> str:
        entry = entry_of(self.preview.package, value.place)
        if is_listed(value.place, "pihak"):
            return _PARTIES
        if is_listed(value.place, "tenggat"):
            return _DEADLINES
        if is_listed(value.place, "syarat_bayar"):
            return _TERMS
        if entry is not None and entry.kind == "rupiah":
            return _MONEY
        if not value.is_guess or not is_listed(value.place, "didahulukan"):
            return ""
        if value.place.startswith("penyedia"):
            return "" if value.place.endswith(".dokumen") else _PARTIES
        return _DEADLINES if entry is not None and entry.kind == "tanggal" else _MONEY


def _describe_outcome(package: Package, bidder: Peserta) -> str:
    outcome = package.names.value(bidder.hasil)
    if bidder.hasil == "lulus" and bidder.peringkat:
        return f"{outcome}, peringkat {bidder.peringkat}"
    stage = value_at(package.stored.file, f"penyedia[{bidder.ke}].penawaran.tahap_gugur")
    return f"{outcome} pada tahap {stage}" if bidder.hasil == "gugur" and stage else outcome


def _join_teams(parties: list[CheckedValue]) -> list[CheckedValue]:
    """The members of a team share one line."""
    joined: dict[str, CheckedValue] = {}
    for party in parties:
        team = party.place.partition("[")[0] if party.place.startswith("pejabat.") else party.place
        first = joined.setdefault(team, party)
        if first is not party:
            joined[team] = evolve(first, lines=("; ".join((*first.lines, *party.lines)),))
    return list(joined.values())
