"""The screen of the stages that a package has reached: their unissued papers, and one list of inputs for them."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from functools import cached_property
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.confirmations import Proposal
from pbj_rules.app.editor.field_list import FieldList
from pbj_rules.app.editor.inputs import Input, build_input
from pbj_rules.app.editor.parties import Parties, Party
from pbj_rules.app.issuing.bid_table import BidRow, list_bid_rows, spread_over_bidders
from pbj_rules.app.issuing.preview import SetPreview, Shared
from pbj_rules.app.packages.copies import paper_named
from pbj_rules.app.packages.package import Package, PaperState
from pbj_rules.app.packages.places import called, entries_in, entry_of
from pbj_rules.app.permissions.access import GROUP
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.drafts import Addable, find_addable
from pbj_rules.app.workflow.progress import papers_by_sop
from pbj_rules.app.workflow.route_papers import list_route_papers
from pbj_rules.app.workflow.tables import describe_table, list_rows
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.engine.case.terms import TEAM, list_people
from pbj_rules.inputs.places import value_at
from pbj_rules.office.store.package_list.summaries import get_kind

_MAX_BLANKS: Final = 400  # shown at once, to keep a form small
_PERSON: Final = re.compile(r"(penyedia|pejabat\.\w+)\[([0-9]+)\]\..+")
_CELL: Final = re.compile(r"(isian\.[^.]+\.[^\[]+)\[([0-9]+)\]\..+")
_BIDDERS: Final = "penyedia"
_BIDDER_NAME: Final = re.compile(r"(penyedia\[[0-9]+\])\.nama")
_OWN_CONTROL: Final = ("paket.metode", "paket.jenis")  # changing these has consequences that their page shows


@frozen
class StagePaper:
    """An unissued paper. ``owners``: by id, the actors for whom the reader would have to act."""

    state: PaperState
    stage: str
    owners: Mapping[str, str]
    is_open: bool  # else it is secret, or the reader may issue nothing


@frozen
class Table:
    """A table that can be pasted. ``rows``: the blank cells, under the name of their row.

    ``offers_none``: it may be empty, and has nothing that saying so would discard.
    """

    place: str
    title: str
    columns: tuple[str, ...]
    summary: str
    count: int
    rows: Mapping[str, list[Input]]
    offers_none: bool = False


@frozen
class StageScreen:
    """``ticked``: the names of the chosen papers; by default all that are the reader's own.

    ``opened``: the place to show among `fields`.
    """

    session: Session
    package: Package
    ticked: Collection[str] | None = None
    opened: str = ""

    @cached_property
    def papers(self) -> tuple[StagePaper, ...]:
        """The unissued papers, in the order of the procedure."""
        package, stages = self.package, _map_stages(self.package)
        route = list_route_papers(package.office, package.typed)
        drafts = [one for group in papers_by_sop(package).values() for one in group if one.keadaan != "terbit"]
        found = []
        with self.session.open_access() as access:
            for one in drafts:
                is_open = not package.stored.closed and access.may_issue(package, one.id)
                owner = access.find_owner(package, one.id) if is_open else None
                owners = {} if owner is None else {owner.actor: owner.name}
                row = one.baris or route.get(paper_named(one.id)[0], "")
                found.append(StagePaper(one, stages.get(row, "Naskah lain"), owners, is_open))
        return tuple(found)

    @cached_property
    def chosen(self) -> tuple[StagePaper, ...]:
        """The ticked papers. A paper stays ticked when a second of its kind changes its name."""
        offered = [one for one in self.papers if one.is_open]
        if self.ticked is None:
            return tuple(one for one in offered if not one.owners)
        keys = set(map(paper_named, self.ticked))
        return tuple(one for one in offered if paper_named(one.state.id) in keys)

    @property
    def stages(self) -> dict[str, list[StagePaper]]:
        """The unissued papers by the title of their stage."""
        found: dict[str, list[StagePaper]] = {}
        for one in self.papers:
            found.setdefault(one.stage, []).append(one)
        return found

    @cached_property
    def preview(self) -> SetPreview:
        """What the chosen papers lack, propose and contradict."""
        return SetPreview(self.session, self.package, tuple(one.state.id for one in self.chosen))

    @cached_property
    def blanks(self) -> tuple[str, ...]:
        """The blanks, without those that are computed from other blanks."""
        lacks = {index_place(place) for sheet in self.preview.sheets for place in sheet.form.lacks}
        places = [one.item for one in self.preview.blanks]
        roots = [at for at in places if not lacks.isdisjoint(map(index_place, (at, _find_table(at), at.split("[")[0])))]
        totals = self.package.office.templates.definitions.known.totals  # saving their paper carries them over
        carried = {at for at, source in totals.items() if source.partition(".")[0] in self.preview.papers}
        carried |= self._list_inherited(roots)
        needed = [at for at in roots if at not in carried] or places
        spread = spread_over_bidders(self.package, needed, asks_results=bool(self.bids), is_decided=not self.unstated)
        blanks = list(dict.fromkeys((*self._asked_first, *spread)))
        if GROUP in blanks and self._only_group:  # it brings its members
            blanks = [at for at in blanks if not at.startswith(f"pejabat.{TEAM}") or TEAM in self.package.typed.pejabat]
        return tuple(blanks[:_MAX_BLANKS])

    @cached_property
    def required(self) -> dict[str, str]:
        """By place, what a refusal says of each input that issuing waits for."""
        unchosen = [place for sheet in self.preview.sheets for place in sheet.unchosen]
        optional = set(self._asked_first) - {blank.item for blank in self.preview.blanks}
        blanks = [place for place in self.blanks if place not in optional] if self.preview.blanks else []
        file = self.preview.package.stored.file
        blanks = [place for place in blanks if not (place.startswith("penyedia[") and value_at(file, place))]
        messages = dict.fromkeys(blanks, "Masih kosong.") | dict.fromkeys(unchosen, "Pilih dahulu.")
        return messages | dict.fromkeys(self.unstated, "Pilih lulus atau gugur.")

    @property
    def has_blanks(self) -> bool:
        """Whether something must still be typed or chosen."""
        return bool(self.required or self.preview.blanks)

    @cached_property
    def remedies(self) -> dict[str, Input]:
        """By place, inputs for the empty values that findings ask for, unless the form has them anyway."""
        asked = (place for finding in self.preview.findings for place in finding.item.tempat)
        empty = [
            place for place in asked if place not in self._asked and value_at(self.package.stored.file, place) is None
        ]
        standing = tuple(f"{paper}." for paper in self.package.standing)
        places = (place for place in empty if not place.startswith(("fakta.", *standing)))
        return {field.place: field for field in self._list_inputs(places)}

    def _list_inherited(self, blanks: Collection[str]) -> set[str]:
        """Return the cells that follow from another table, which this screen asks for as well."""
        causes = {at: cause for sheet in self.preview.sheets for at, cause in sheet.form.causes.items()}
        tables = {at: index_place(table) for at in blanks if (table := _find_table(at))}
        asked = set(tables.values())
        return {at for at, table in tables.items() if index_place(causes.get(at, "")) in asked - {table}}

    @cached_property
    def _only_group(self) -> str:
        """The office's only working group, unless assigning one is an act."""
        groups = self.package.office.profile.kelompok_kerja
        return next(iter(groups)) if len(groups) == 1 and not self._is_separated else ""

    @cached_property
    def _is_separated(self) -> bool:
        with self.session.open_access() as access:
            return access.separated

    @cached_property
    def facts(self) -> tuple[Input, ...]:
        """The optional facts that the decisions so far read. No question waits for them."""
        package, facts = self.package, self.package.regulation.fakta
        visits = {name: len(answers) for name, answers in package.typed.fakta.items() if name in facts}
        visits |= {one.fakta: one.kunjungan for one in package.office.engine.questions(package.typed, optional=True)}
        places = {name: f"fakta.{name}" + (f"[{visit}]" if visit > 1 else "") for name, visit in visits.items()}
        return tuple(
            filter(None, (build_input(package, at, hint=facts[name].pertanyaan) for name, at in places.items()))
        )

    def list_leftovers(self, typed: Iterable[str]) -> tuple[Input, ...]:
        """Return inputs for unsaved typing at places that the screen no longer offers."""
        return self._list_inputs(place for place in typed if place not in self.texts)

    @cached_property
    def _asked_first(self) -> tuple[str, ...]:
        return tuple(one.place for sheet in self.preview.sheets for one in sheet.asked_first)

    @cached_property
    def inputs(self) -> tuple[Input, ...]:
        """The blanks outside tables. Those of one bidder or member stand together, after the others."""
        places = (at for at in self.blanks if not _find_table(at))
        hints = {one.place: one.hint for sheet in self.preview.sheets for one in sheet.asked_first}
        if self._only_group:
            members = list_people(self.package.office.profile.kelompok_kerja[self._only_group])
            hints[GROUP] = f"Anggotanya menurut profil: {', '.join(one.get('nama', '') for one in members)}"
        inputs = self._list_inputs(sorted(places, key=_locate_person))
        return tuple(evolve(one, hint=hints.get(one.place, "")) for one in inputs)

    @property
    def next_people(self) -> dict[str, str]:
        """By list of bidders or members that has inputs, the place of one more."""
        last: dict[str, int] = {}
        for found in filter(None, (_PERSON.fullmatch(one.place) for one in self.inputs)):
            typed = value_at(self.package.stored.file, found[1]) or ()
            last[found[1]] = max(last.get(found[1], 0), int(found[2]), len(typed))
        if get_kind(self.package.typed.sop) == "pendaftaran":  # it has one applicant
            last.pop(_BIDDERS, None)
        return {people: f"{people}[{count + 1}]" for people, count in last.items()}

    @cached_property
    def unstated(self) -> tuple[str, ...]:
        """The places of the results that the chosen papers print although nobody gave them."""
        return tuple(dict.fromkeys(at for sheet in self.preview.sheets for at in sheet.unstated))

    @cached_property
    def bids(self) -> tuple[BidRow, ...]:
        """The bidders' results, if a chosen paper records them or lacks one."""
        scoring = self.package.office.templates.fields.scoring
        kinds = {paper_named(name)[0] for name in self.preview.papers}
        is_recorded = scoring is not None and not kinds.isdisjoint(scoring.recorded_in)
        is_asked = self.unstated or (is_recorded and len(self.package.typed.penyedia) > 1)
        return list_bid_rows(self.package) if is_asked else ()

    @cached_property
    def _bid_texts(self) -> dict[str, str]:
        return {place: text for row in self.bids for place, text in row.texts.items()}

    @cached_property
    def tables(self) -> tuple[Table, ...]:
        """The tables that have blanks, then those that are typed."""
        cells: dict[str, list[str]] = {}
        for place in self.blanks:
            entry = entry_of(self.package, place)
            if table := _find_table(place):
                cells.setdefault(table, []).append(place)
            elif entry is not None and entry.kind == "daftar" and place.startswith("isian."):
                cells.setdefault(place, [])
        for table in filter(None, map(_find_table, self._typed_places)):
            cells.setdefault(table, [])
        if any(place.startswith(_BIDDERS) for place in self.blanks) and not self.package.typed.penyedia:
            cells[_BIDDERS] = []
        if self.fields is not None:  # an opened table stands there, with all its cells
            cells = {table: places for table, places in cells.items() if not self.opened.startswith(f"{table}[")}
        return tuple(self._build_table(table, places) for table, places in cells.items())

    @cached_property
    def elsewhere(self) -> tuple[str, ...]:
        """The blanks that another page fills in, such as those of the office's profile."""
        here = {one.place for one in self.inputs} | {one.place for one in self.tables} | self._bid_texts.keys()
        rest = (at for at in self.blanks if at not in here and not _find_table(at))
        return tuple(at for at in rest if not any(one.startswith((f"{at}.", f"{at}[")) for one in here))

    @cached_property
    def typed(self) -> tuple[Input, ...]:
        """What was typed for the chosen papers outside tables, and no issued paper settles."""
        return self._list_inputs(at for at in self._typed_places if not _find_table(at))

    @property
    def guesses(self) -> list[Shared[Proposal]]:
        """The guesses, except those that are asked outright."""
        asked = (*self.unstated, *self._asked_first)
        return [one for one in self.preview.guesses if one.item.places[0] not in asked]

    @cached_property
    def replacements(self) -> dict[str, Input]:
        """By place, the inputs that replace single proposals."""
        single = (one.item.places[0] for one in self.preview.proposals if len(one.item.places) == 1)
        taken = {*self.blanks, *(one.place for one in self.typed)}
        return {one.place: one for one in self._list_inputs(at for at in single if at not in taken)}

    @cached_property
    def parties(self) -> dict[str, tuple[Party, ...]]:
        """Suppliers of earlier packages, by the place of each bidder that has no name."""
        places = (found[1] for one in self.inputs if (found := _BIDDER_NAME.fullmatch(one.place)))
        return {place: known for place in places if (known := Parties(self.session).search(place))}

    def list_remedies(self, check: str) -> list[Addable]:
        """Return the papers that can be added to settle a check's finding, except kinds that have a draft."""
        kinds = self.package.office.templates.definitions.papers.remedies.get(check, ())
        drafts = {paper_named(one.state.id)[0] for one in self.papers}
        return [found for kind in kinds if kind not in drafts and (found := find_addable(self.package, kind))]

    @cached_property
    def fields(self) -> FieldList | None:
        """All that the chosen paper can read, if only one is chosen."""
        return FieldList(self.package, self.chosen[0].state.id, self.opened) if len(self.chosen) == 1 else None

    @cached_property
    def others(self) -> dict[str, Input]:
        """By place, the inputs for those of `fields` that the form does not offer anyway."""
        found = {}
        for section in self.fields.sections if self.fields else ():
            for field in section.list_visible(self.opened):
                title = field.entry.title if field.entry.required else f"{field.entry.title} (bila ada)"
                hint = field.proposal and f"Bila dikosongkan: {field.proposal}"
                one = build_input(self.package, field.place, field.entry, title=title, hint=hint)
                if one is not None and one.place not in self._offered:
                    found[one.place] = one
        return found

    @cached_property
    def texts(self) -> dict[str, str]:
        """What each input says before anything is typed."""
        return self._offered | {place: one.text for place, one in self.others.items()}

    @cached_property
    def presets(self) -> dict[str, str]:
        """What blank inputs are filled with: the office's only working group, unless assigning one is an act."""
        blanks = (one for one in self.inputs if not one.text and not self._is_separated)
        return {one.place: one.suggestions[0] for one in blanks if len(one.suggestions) == 1}

    @cached_property
    def _offered(self) -> dict[str, str]:
        return self._asked | dict.fromkeys(self.remedies, "")

    @cached_property
    def _asked(self) -> dict[str, str]:
        cells = (cell for table in self.tables for row in table.rows.values() for cell in row)
        inputs = (*self.facts, *self.inputs, *cells, *self.typed, *self.replacements.values())
        return {one.place: one.text for one in inputs} | self._bid_texts

    @cached_property
    def _typed_places(self) -> tuple[str, ...]:
        sheets, package, blanks = self.preview.sheets, self.package, set(self.blanks)
        settled = () if package.binding.pending else package.binding.held.places
        places = dict.fromkeys(place for sheet in sheets for place in sheet.form.values)
        given = (at for at in places if value_at(package.stored.file, at) is not None and at not in blanks)
        return tuple(
            at for at in given if index_place(at) not in settled and index_place(_find_table(at)) not in settled
        )

    def _list_inputs(self, places: Iterable[str]) -> tuple[Input, ...]:
        taken = {*_OWN_CONTROL, *self._bid_texts}
        return tuple(filter(None, (build_input(self.package, place) for place in places if place not in taken)))

    def _build_table(self, place: str, cells: Iterable[str]) -> Table:
        package, columns = self.package, entries_in(self.package, place)
        printed = {at: one.value for sheet in self.preview.sheets for at, one in sheet.form.values.items()}
        count, rows = len(list_rows(package, place)), dict[str, list[Input]]()
        for cell in self._list_inputs(cells):
            number = cell.place.removeprefix(f"{place}[").partition("]")[0]
            name = printed.get(f"{place}[{number}].{columns[0].name}")
            title = f"{number}. {name}" if name else f"Butir ke-{number}" if count > 1 else ""
            rows.setdefault(title, []).append(evolve(cell, title=cell.title.rpartition(": ")[2]))
        titles = tuple(one.title for one in columns if one.required and not one.columns)
        summary = describe_table(package, place) if count else ""
        return Table(place, called(package, place), titles, summary, count, rows, can_be_none(package, place))


def can_be_none(package: Package, place: str) -> bool:
    """Return whether a table may be empty and has no typed or proposed row."""
    entry = entry_of(package, place)
    return entry is not None and entry.may_be_empty and not any(list_rows(package, place))


def _locate_person(place: str) -> tuple[str, int]:
    found = _PERSON.fullmatch(place)
    return (found[1], int(found[2])) if found else ("", 0)


def _find_table(place: str) -> str:
    """Return the paper's table that has a cell; else an empty text."""
    return found[1] if (found := _CELL.fullmatch(place)) else ""


def _map_stages(package: Package) -> dict[str, str]:
    """Return the title of the stage in which each visited row was first reached; see `progress.stages`."""
    rows = [package.regulation.row(one) for one in package.result.jalur]
    start = package.regulation.sop[rows[0].sop]
    has_stages = any(row.panggil for row in start.baris.values())
    stage, found = package.names.sop(rows[0].sop), dict[str, str]()
    for row in rows:
        if has_stages and row.sop == rows[0].sop and row.jenis == "kegiatan":
            stage = package.names.row(row)
        found.setdefault(row.id, stage)
    return found
