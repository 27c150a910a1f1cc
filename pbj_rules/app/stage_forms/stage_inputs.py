"""The inputs of a stage's form: for blanks, tables, typed values, proposals and optional answers."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cached_property
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.inputs import Input, build_input
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entries_in, entry_of
from pbj_rules.app.permissions.access import GROUP
from pbj_rules.app.stage_forms.input_groups import is_for_one_firm
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.proposed_tables import ProposedTable, build_proposed_table, find_repeated
from pbj_rules.app.stage_forms.stage_blanks import StageBlanks
from pbj_rules.app.stage_forms.stage_tables import Table, build_table, find_table
from pbj_rules.app.workflow.known_values import list_earlier_values
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import is_assumed, is_calculated
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.case.terms import list_people
from pbj_rules.importing.tables.layout import Role
from pbj_rules.inputs.places import value_at
from pbj_rules.store.package_list.summaries import get_kind
from pbj_rules.values.parse import format_value

_PERSON: Final = re.compile(r"(?P<list>penyedia|pejabat\.\w+)\[(?P<number>[0-9]+)\]\..+")
_MOST_OFFERED: Final = 200  # inputs, to keep a form small
_BIDDERS: Final = "penyedia"
_OWN_CONTROL: Final = ("paket.metode", "paket.jenis")  # changing these has consequences that their page shows


@frozen
class StageInputs:
    """The inputs for the papers in ``preview``. No place has more than one.

    Attributes:
        opened: A place whose table the screen shows elsewhere, with all its cells; else empty.
    """

    package: Package
    preview: SetPreview
    blanks: StageBlanks
    opened: str

    def build_inputs(self, places: Iterable[str]) -> tuple[Input, ...]:
        """Return an input for each place that can have one, unless the bid table or another page sets it."""
        taken = {*_OWN_CONTROL, *self._bid_texts}
        inputs = (build_input(self.package, place) for place in places if place not in taken)
        return tuple(filter(None, inputs))

    @cached_property
    def _bid_texts(self) -> dict[str, str]:
        """What the inputs of the bid table say, by place."""
        results = {place: text for row in self.blanks.bids for place, text in row.texts.items()}
        return results | {field.place: field.text for fields in self.bid_details.values() for field in fields}

    @cached_property
    def bid_details(self) -> dict[str, list[Input]]:
        """Those of the bid table beside the results, by the place of each bidder."""
        details: dict[str, list[Input]] = {}
        for bidder, places in self.blanks.bid_details.items():
            for place in places:
                entry = entry_of(self.package, place)
                if entry is not None and (field := build_input(self.package, place, title=entry.title)):
                    details.setdefault(bidder, []).append(evolve(field, hint=self.blanks.get_hint(place)))
        return details

    @cached_property
    def single(self) -> tuple[Input, ...]:
        """Those for the blanks outside tables. The inputs of one bidder or member stand together, after the others."""
        places = [place for place in self.blanks.places if not find_table(place)]
        hints = {place: self.blanks.get_hint(place) for place in places}
        if self.blanks.only_group:
            members = list_people(self.package.office.profile.kelompok_kerja[self.blanks.only_group])
            hints[GROUP] = f"Anggotanya menurut profil: {', '.join(member.get('nama', '') for member in members)}"
        inputs = self.build_inputs(sorted(places, key=_rank_by_person))
        defaults = {field.place: field.fallback for sheet in self.preview.sheets for field in sheet.asked_first}
        described = [evolve(field, hint=hints[field.place], fallback=defaults.get(field.place, "")) for field in inputs]
        return tuple(map(self._suggest_earlier, described))

    def _suggest_earlier(self, field: Input) -> Input:
        """Return an input for a budget code or funds with those of the unit's earlier packages to pick from."""
        name = field.place.removeprefix("paket.")
        if name not in self.package.office.templates.definitions.known.of_unit:
            return field
        with self.preview.session.open_access() as access:
            earlier = list_earlier_values(access, self.package, name)
        return evolve(field, suggestions=earlier)

    @property
    def next_people(self) -> dict[str, str]:
        """For each list of bidders or members that has inputs, the place of one more."""
        counts: dict[str, int] = {}
        for field in self.single:
            person = _PERSON.fullmatch(field.place)
            if person is None:
                continue
            people = person["list"]
            typed = value_at(self.package.stored.file, people) or ()
            counts[people] = max(counts.get(people, 0), int(person["number"]), len(typed))
        if get_kind(self.package.typed.sop) == "pendaftaran" or is_for_one_firm(self.package):
            counts.pop(_BIDDERS, None)
        return {people: f"{people}[{count + 1}]" for people, count in counts.items()}

    @cached_property
    def tables(self) -> tuple[Table, ...]:
        """The tables that have blanks, then those that are typed."""
        tables = []
        for place, cells in self._group_blank_cells().items():
            if not self.opened.startswith(f"{place}["):
                inputs = [evolve(cell, hint=self.blanks.get_hint(cell.place)) for cell in self.build_inputs(cells)]
                tables.append(build_table(self.package, place, inputs, self._printed))
        return tuple(tables)

    @cached_property
    def _printed(self) -> dict[str, object]:
        """What the drafts print, by place."""
        return {place: shown.value for sheet in self.preview.sheets for place, shown in sheet.form.values.items()}

    def _group_blank_cells(self) -> dict[str, list[str]]:
        """Return the places of the blank cells of each table to show. A missing or a complete table has none."""
        cells: dict[str, list[str]] = {}
        for place in self.blanks.places:
            entry = entry_of(self.package, place)
            if table := find_table(place):
                cells.setdefault(table, []).append(place)
            elif entry is not None and entry.kind == "daftar" and place.startswith("isian."):
                cells.setdefault(place, [])
        for table in filter(None, map(find_table, self._typed_places)):
            cells.setdefault(table, [])
        lacks_bidders = any(place.startswith(_BIDDERS) for place in self.blanks.places)
        if lacks_bidders and not self.package.typed.penyedia and not is_for_one_firm(self.package):
            cells[_BIDDERS] = []
        return cells

    @cached_property
    def elsewhere(self) -> tuple[str, ...]:
        """The blanks that have no input here because another page fills them in, such as the office's profile."""
        here = {*(field.place for field in self.single), *(table.place for table in self.tables), *self._bid_texts}
        places = []
        for place in self.blanks.places:
            has_input = place in here or any(other.startswith((f"{place}.", f"{place}[")) for other in here)
            if not has_input and not find_table(place):
                places.append(place)
        return tuple(places)

    @cached_property
    def typed(self) -> tuple[Input, ...]:
        """Those for what was typed outside tables, and that no issued paper settles."""
        return self.build_inputs(place for place in self._typed_places if not find_table(place))

    @cached_property
    def _typed_places(self) -> tuple[str, ...]:
        """The places that the drafts print from the package's file, and that can change without a correction."""
        binding, blanks = self.package.binding, set(self.blanks.places)
        settled = () if binding.pending else binding.held.places
        places = []
        for place in self._printed:
            is_typed = place not in blanks and value_at(self.package.stored.file, place) is not None
            if is_typed and index_place(place) not in settled and index_place(find_table(place)) not in settled:
                places.append(place)
        return tuple(places)

    @cached_property
    def replacements(self) -> dict[str, Input]:
        """Those that replace a proposal of one value, or an offered cell, by place."""
        proposals = [shared.item for shared in self.preview.proposals]
        offered = [place for proposal in proposals if proposal.is_offered for place in proposal.places][:_MOST_OFFERED]
        single = [proposal.places[0] for proposal in proposals if len(proposal.places) == 1]
        taken = {*self.blanks.places, *(field.place for field in self.typed)}
        inputs = self.build_inputs(place for place in dict.fromkeys((*offered, *single)) if place not in taken)
        return {field.place: self._prefill(field) if field.place in offered else field for field in inputs}

    @cached_property
    def proposed_tables(self) -> dict[str, ProposedTable]:
        """The offered proposals of several cells, by their first place."""
        tables = {}
        for proposal in (shared.item for shared in self.preview.guesses if shared.item.is_offered):
            if table := build_proposed_table(self.package, proposal, self.replacements):
                tables[proposal.places[0]] = table
        return tables

    @cached_property
    def repeated(self) -> dict[str, str]:
        """By the first place of each proposed schedule that only repeats another, the title of that other."""
        return find_repeated(self.package, self.proposed_tables)

    def _prefill(self, field: Input) -> Input:
        """Return an input that shows its proposal. Left as it is, that goes on following the other values.

        A date's input stays empty, so that typing the proposed day fixes it when the schedule moves.
        """
        if field.kind == "tanggal" or is_assumed(field.place):  # an assumption is words, not a value
            return field
        proposals = (sheet.form.unstated for sheet in self.preview.sheets)
        value = next(found[field.place] for found in proposals if field.place in found)
        return evolve(field, text=value if isinstance(value, str) else format_value(field.kind, written_value(value)))

    @cached_property
    def facts(self) -> tuple[Input, ...]:
        """Those for the facts that the decisions so far read, answered or optional. No question waits for them."""
        package, facts = self.package, self.package.regulation.fakta
        visits = {name: len(answers) for name, answers in package.typed.fakta.items() if name in facts}
        for question in package.office.engine.questions(package.typed, optional=True):
            visits[question.fakta] = question.kunjungan
        inputs = []
        for name, visit in visits.items():
            place = f"fakta.{name}[{visit}]" if visit > 1 else f"fakta.{name}"
            inputs.append(build_input(package, place, hint=facts[name].pertanyaan))
        return tuple(filter(None, inputs))

    @cached_property
    def remedies(self) -> dict[str, Input]:
        """Those for the empty values that findings ask for, unless the form has them anyway; by place."""
        closed = ("fakta.", *(f"{paper}." for paper in self.package.standing))
        places = []
        for finding in self.preview.findings:
            for place in finding.item.tempat:
                is_empty = value_at(self.package.stored.file, place) is None
                if is_empty and place not in self._own_texts and not place.startswith(closed):
                    places.append(place)
        return {field.place: field for field in self.build_inputs(places)}

    def is_computed(self, place: str) -> bool:
        """Return whether the papers compute the value at a place, so that its input is not offered unasked."""
        if place in self.blanks.places or value_at(self.package.stored.file, place) is not None:
            return False
        if is_calculated(self.package.office.templates.fields, place):
            return True
        errors = [shared.item for shared in self.preview.findings if shared.item.tingkat == "salah"]
        if any(error.tempat[:1] == (place,) for error in errors):  # an error asks to change it
            return False
        return any(place in sheet.form.computed for sheet in self.preview.sheets)

    @cached_property
    def priced_tables(self) -> dict[str, Table]:
        """The typed rows behind the totals that findings are about, by the place that a finding names."""
        tables = {}
        for finding in self.preview.findings:
            for place in finding.item.tempat:
                table = self._find_priced_table(place)
                cells = [cell for cell in self._typed_places if table and find_table(cell) == table]
                cells = [cell for cell in cells if cell not in self._own_texts]
                if 0 < len(cells) <= _MOST_OFFERED and not self.opened.startswith(f"{table}["):
                    tables[place] = build_table(self.package, table, self.build_inputs(cells), self._printed)
        return tables

    def _find_priced_table(self, place: str) -> str:
        """Return the table with unit prices that a place is, or that its paper sums up there; else an empty text."""
        templates = self.package.office.templates
        if total := templates.definitions.known.totals.get(place):
            record = f"isian.{total.partition('.')[0]}"
        else:
            record = place.rpartition(".")[0]
        for entry in entries_in(self.package, record):
            table = f"{record}.{entry.name}"
            is_priced = entry.kind == "daftar" and any(column.name == Role.PRICE.value for column in entry.columns)
            if is_priced and (place == table or total or is_calculated(templates.fields, place)):
                return table
        return ""

    @cached_property
    def texts(self) -> dict[str, str]:
        """What each input says before anything is typed, by place."""
        cells = {cell.place: cell.text for table in self.priced_tables.values() for cell in table.cells}
        return self._own_texts | dict.fromkeys(self.remedies, "") | cells

    @cached_property
    def _own_texts(self) -> dict[str, str]:
        """`texts` without the remedies."""
        cells = [cell for table in self.tables for cell in table.cells]
        inputs = (*self.facts, *self.single, *cells, *self.typed, *self.replacements.values())
        return {field.place: field.text for field in inputs} | self._bid_texts


def _rank_by_person(place: str) -> tuple[str, int]:
    """Return a sort key that groups the places of each bidder or member, after all other places."""
    person = _PERSON.fullmatch(place)
    return (person["list"], int(person["number"])) if person else ("", 0)
