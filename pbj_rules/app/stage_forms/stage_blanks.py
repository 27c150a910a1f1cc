"""What must still be typed or chosen before the ticked papers of a stage can be issued."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from functools import cached_property
from typing import Final

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.permissions.access import GROUP
from pbj_rules.app.stage_forms.bid_table import BidRow, list_bid_rows, spread_over_bidders
from pbj_rules.app.stage_forms.input_groups import is_for_one_firm
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.stage_tables import find_table
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import is_calculated, is_listed
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.importing.tables.layout import Role
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import list_enclosing, strip_indexes, value_at

_OF_OTHER_FIRM: Final = "Disalin dari penyedia atau pembayaran paket lain. Kosongkan bila tidak berlaku di sini"
_PROOF: Final = "penyedia.pembuktian.sesuai"
_PRESENT: Final = "penyedia.wakil.nama"  # the minutes of the proof name who came
_MAX_BLANKS: Final = 400  # shown at once, to keep a form small


@frozen
class StageBlanks:
    """The open places of the papers in ``preview``.

    Attributes:
        only_group: The office's only working group, if the form may fill it in; else empty.
    """

    package: Package
    preview: SetPreview
    only_group: str

    @cached_property
    def places(self) -> tuple[str, ...]:
        """The places to ask for, without those that are computed from other blanks."""
        blanks = [blank.item for blank in self.preview.blanks]
        roots = self._select_roots(blanks)
        following = self._list_carried() | self._list_inherited(roots) | self._list_amounts(roots)
        needed = [place for place in roots if place not in following] or blanks
        spread = spread_over_bidders(self.package, needed, asks_results=bool(self.bids), is_decided=not self.unstated)
        # Questions about a firm come after its name.
        first = [place for place in self.asked_first if not place.startswith("penyedia")]
        places = list(dict.fromkeys((*first, *spread, *self.asked_first)))
        places = self._add_companions(self._drop_waiting(places, roots))
        if GROUP in places and self.only_group and TEAM not in self.package.typed.pejabat:
            places = [place for place in places if not place.startswith(f"pejabat.{TEAM}")]  # the group brings them
        return tuple(places[:_MAX_BLANKS])

    def _select_roots(self, blanks: Iterable[str]) -> list[str]:
        """Return the blanks that a draft lacks itself, or whose table it lacks; the others are computed from those."""
        lacking = {index_place(place) for sheet in self.preview.sheets for place in sheet.form.lacks}
        roots = []
        for place in blanks:
            owners = (place, find_table(place), place.split("[")[0])
            if not lacking.isdisjoint(map(index_place, owners)):
                roots.append(place)
        return roots

    def _list_carried(self) -> set[str]:
        """Return the totals that saving one of the chosen papers fills in, such as the package's HPS."""
        totals = self.package.office.templates.definitions.known.totals
        return {place for place, source in totals.items() if source.partition(".")[0] in self.preview.papers}

    def _list_inherited(self, blanks: Collection[str]) -> set[str]:
        """Return the cells that follow from another table, which this screen asks for as well."""
        causes = {place: cause for sheet in self.preview.sheets for place, cause in sheet.form.causes.items()}
        tables = {place: index_place(find_table(place)) for place in blanks if find_table(place)}
        asked_tables = set(tables.values())
        inherited = set()
        for place, table in tables.items():
            cause = index_place(causes.get(place, ""))
            if cause != table and cause in asked_tables:
                inherited.add(place)
        return inherited

    def _list_amounts(self, blanks: Iterable[str]) -> set[str]:
        """Return the amounts of rows that are calculated from their volume and price."""
        amounts = [place for place in blanks if find_table(place) and place.endswith(f".{Role.AMOUNT.value}")]
        return {place for place in amounts if is_calculated(self.package.office.templates.fields, place)}

    def _drop_waiting(self, places: list[str], blanks: Iterable[str]) -> list[str]:
        """Return the places without those that follow the rows of a blank table. A copied value never waits."""
        after_table = self.package.office.templates.definitions.form.after_table
        tables = {strip_indexes(find_table(place) or place) for place in blanks}
        waiting = {place for table in tables for place in after_table.get(table, ())}
        return [
            place
            for place in places
            if place in self.copied or waiting.isdisjoint(list_enclosing(strip_indexes(place)))
        ]

    def _add_companions(self, places: list[str]) -> list[str]:
        """Return the places, and after them the empty ones that are asked together with one of them."""
        companions = self.package.office.templates.definitions.form.companions
        added = []
        for lead in places:
            for place, companion in companions.items():
                if companion.lead == strip_indexes(lead):
                    added += self._locate_winner(_locate_beside(place, lead))
        empty = [place for place in added if value_at(self.package.stored.file, place) is None]
        return list(dict.fromkeys((*places, *empty)))

    def _locate_winner(self, place: str) -> list[str]:
        """A bidder's place without a position is the winner's; there is none before somebody has won."""
        if not place.startswith("penyedia."):
            return [place]
        winners = (bidder.ke for bidder in self.package.list_bidders() if bidder.hasil == "pemenang")
        return [place.replace("penyedia", f"penyedia[{number}]", 1) for number in winners]

    def get_hint(self, place: str) -> str:
        """Return what the form says under the input of one of `places`."""
        companion = self.package.office.templates.definitions.form.companions.get(strip_indexes(place))
        return self.asked_first.get(place) or (companion.hint if companion else "")

    @cached_property
    def asked_first(self) -> dict[str, str]:
        """The places that the papers ask for even if they are optional or filled, each with its hint."""
        hints = {question.place: question.hint for sheet in self.preview.sheets for question in sheet.asked_first}
        hints |= dict.fromkeys(self.inherited, "Dari paket terdahulu; periksa")
        for place in self.copied:
            hints[place] = _OF_OTHER_FIRM if is_listed(place, "milik_paket_itu") else "Disalin dari paket lain; periksa"
        return hints

    @cached_property
    def copied(self) -> tuple[str, ...]:
        """The places of the values from another package that nobody has saved. Saving the form confirms them."""
        return tuple(dict.fromkeys(place for sheet in self.preview.sheets for place in sheet.copied))

    @cached_property
    def inherited(self) -> dict[str, str]:
        """What the papers take from the unit's earlier packages, by place."""
        return {place: text for sheet in self.preview.sheets for place, text in sheet.inherited.items()}

    @cached_property
    def unchosen(self) -> tuple[str, ...]:
        """The guessed places that a person must answer."""
        return tuple(dict.fromkeys(place for sheet in self.preview.sheets for place in sheet.unchosen))

    @cached_property
    def unstated(self) -> tuple[str, ...]:
        """The places of the bidders' results that the chosen papers print although nobody gave them."""
        return tuple(dict.fromkeys(place for sheet in self.preview.sheets for place in sheet.unstated))

    @cached_property
    def bids(self) -> tuple[BidRow, ...]:
        """The rows for the bidders' results, if a chosen paper records them or lacks one."""
        if is_for_one_firm(self.package):  # a firm whose invitation has failed is not judged again
            asked = {place.partition(".")[0] for place in self.unstated}
            return tuple(row for row in list_bid_rows(self.package) if row.place in asked) if asked else ()
        evaluations = self.package.office.templates.fields.list_evaluations(self.package.typed)
        kinds = {PaperKey.from_name(name).id for name in self.preview.papers}
        is_recorded = not kinds.isdisjoint(evaluations)
        if self.unstated or (is_recorded and len(self.package.typed.penyedia) > 1):
            return list_bid_rows(self.package)
        return ()

    @cached_property
    def bid_details(self) -> dict[str, list[str]]:
        """By the place of each of `bids`, the further places that its row asks.

        Before the results nobody knows who wins, so what the winner lacks is offered for all who still may.
        """
        if not self.bids or is_for_one_firm(self.package):
            return {}
        columns = list(self.package.office.templates.definitions.form.bid_columns)
        if self._asks_proof:
            columns.insert(0, _PROOF)
        if self.unstated:
            columns += (strip_indexes(place) for place in self.places if place.startswith("penyedia["))
        details = {}
        for row in self.bids:
            offered = [column.replace("penyedia", row.place, 1) for column in columns] if row.is_running else []
            own = [place for place in self.places if place.startswith(f"{row.place}.")]
            details[row.place] = [place for place in dict.fromkeys((*offered, *own)) if place not in row.texts]
        return details

    @cached_property
    def _asks_proof(self) -> bool:
        """Whether a chosen paper records the proof of qualification, or a finding misses it."""
        printed = (place for sheet in self.preview.sheets for place in (*sheet.form.values, *sheet.form.lacks))
        return any(strip_indexes(place) == _PROOF for place in (*printed, *self.places))

    def is_expected(self, place: str) -> bool:
        """Return whether a form marks an input as required. The reserves' proof is, although no paper waits for it."""
        is_of_proof = strip_indexes(place) in (_PROOF, _PRESENT) and bool(self.bid_details) and self._asks_proof
        return place in self.required or is_of_proof

    @cached_property
    def team(self) -> tuple[str, ...]:
        """The blanks of a working group's members, as long as naming one of the profile's groups would fill them."""
        if GROUP not in self.places or not self.package.office.profile.kelompok_kerja:
            return ()
        if TEAM in self.package.typed.pejabat:
            return ()
        return tuple(place for place in self.places if place.startswith(f"pejabat.{TEAM}"))

    @cached_property
    def required(self) -> dict[str, str]:
        """The inputs that must be answered before issuing, by place, each with the error to show while it is not."""
        companions = self.package.office.templates.definitions.form.companions
        extra = [place for place in self.places if place in self.asked_first or strip_indexes(place) in companions]
        optional = set(extra) - {blank.item for blank in self.preview.blanks} | set(self.team)
        messages = {}
        for place in self.places if self.preview.blanks else ():
            is_typed_for_bidder = place.startswith("penyedia[") and value_at(self.preview.package.stored.file, place)
            if place not in optional and not is_typed_for_bidder:
                messages[place] = self.preview.invalid.get(place, "Masih kosong.")
        for place in self.unchosen:
            if self.preview.blanks and place not in self.places:  # it waits for a table
                continue
            entry = entry_of(self.package, place)
            is_choice = entry is not None and entry.kind in ("pilihan", "ya-tidak")
            messages[place] = "Pilih dahulu." if is_choice else "Masih kosong."
        return messages | dict.fromkeys(self.unstated, "Pilih lulus atau gugur.")

    @property
    def is_open(self) -> bool:
        """Whether something must still be typed, chosen or saved."""
        return bool(self.required or self.preview.blanks or self.copied)


def _locate_beside(place: str, neighbour: str) -> str:
    """Return a place in the row or the firm of its neighbour, if they share one; else as it is."""
    record, _, name = place.rpartition(".")
    row = neighbour.rpartition(".")[0]
    return f"{row}.{name}" if strip_indexes(row) == record else place
