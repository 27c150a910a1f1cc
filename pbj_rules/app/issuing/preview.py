"""What somebody must see before several papers are issued together. Each item stands once, with its papers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable
from datetime import date
from functools import cached_property
from hashlib import sha256
from itertools import cycle
from typing import Any, Final, Generic, TypeVar

from attrs import frozen

from pbj_rules.app.editor.confirmations import Proposal, list_shown_proposals
from pbj_rules.app.editor.prompts import find_date_doubt
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.copies import paper_named
from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.engine.result import Pemeriksaan

__all__ = ["Amount", "DateWarning", "SetPreview", "Shared", "list_marks"]

_T = TypeVar("_T")
_ROW: Final = re.compile(r"isian\.[^.]+\.[^\[]+\[[0-9]+\]")
_NUMBER: Final = re.compile(r"isian\.([a-z0-9-]+)\[([0-9]+)\]\.nomor")


@frozen
class Shared(Generic[_T]):
    """An item, and the names of the papers that have it."""

    item: _T
    papers: tuple[str, ...]


@frozen
class Amount:
    """A sum of money that a paper computes and prints."""

    title: str
    text: str


@frozen
class DateWarning:
    """``day``: in ISO form, as `PaperSets.issue` takes it. ``text``: such as "bertanggal …, sesudah hari ini"."""

    day: str
    text: str


@frozen
class SetPreview:
    """The drafts among ``papers``, named as for `--only`. Raises InputError for one that the package lacks."""

    package: Package
    papers: tuple[str, ...]
    today: date

    @cached_property
    def sheets(self) -> tuple[Sheet, ...]:
        """The papers that are not issued yet."""
        return tuple(sheet for name in self.papers if (sheet := Sheet(self.package, name)).issued is None)

    @cached_property
    def blanks(self) -> tuple[Shared[str], ...]:
        """The places that must be filled in, whichever paper they belong to."""

        def list_places(sheet: Sheet) -> Iterable[str]:
            unmarked = (at for at in sheet.form.lacks if at in sheet.form.values)  # such as an outside paper's number
            return (at for at in (*sheet.blanks, *sheet.elsewhere, *unmarked) if not self._find_numbered(at))

        return self._merge(list_places)

    @cached_property
    def awaited(self) -> tuple[Shared[str], ...]:
        """The papers outside the set that must be issued first, as it cites their numbers."""
        own = set(map(paper_named, self.papers))
        cited = self._merge(lambda one: filter(None, map(self._find_numbered, one.form.lacks)))
        return tuple(one for one in cited if paper_named(one.item) not in own)

    @cached_property
    def proposals(self) -> tuple[Shared[Proposal], ...]:
        """The values that nobody typed, and that issuing confirms."""
        return self._merge(lambda one: list_shown_proposals(self.package, one.form.proposals))

    @cached_property
    def amounts(self) -> tuple[Shared[Amount], ...]:
        """The computed sums of money, such as totals and taxes."""

        def list_totals(sheet: Sheet) -> Iterable[Amount]:
            count = Counter(title for title, _ in sheet.form.amounts)  # a column has one title for many amounts
            return (Amount(title, text) for title, text in sheet.form.amounts if count[title] == 1)

        return self._merge(list_totals)

    @cached_property
    def findings(self) -> tuple[Shared[Pemeriksaan], ...]:
        """The failed checks. One that is `salah` and has no ``alasan`` stops the issue."""
        return self._merge(lambda one: one.form.findings, lambda one: (one.id, one.pesan))

    @cached_property
    def skipped(self) -> tuple[Shared[SkippedCheck], ...]:
        """The blocking checks that cannot run on its complete papers."""
        return self._merge(lambda one: one.skipped, lambda one: one.id)

    @cached_property
    def date_warnings(self) -> tuple[Shared[DateWarning], ...]:
        """The dates in the future or outside the budget year."""
        return self._merge(lambda one: [DateWarning(*doubt)] if (doubt := find_date_doubt(one, self.today)) else [])

    @cached_property
    def number_warnings(self) -> tuple[Shared[str], ...]:
        """Why a number that a complete paper would get looks mistyped."""
        return self._merge(lambda one: filter(None, [one.number_doubt]))

    @cached_property
    def marks(self) -> frozenset[str]:
        """A short digest of each proposal, amount, finding and warning, for a page to say what it showed."""
        items: list[Shared[Any]] = [*self.proposals, *self.amounts, *self.findings]
        items += [*self.date_warnings, *self.number_warnings]
        return frozenset(mark for one in items for mark in list_marks(one))

    def _merge(
        self, list_items: Callable[[Sheet], Iterable[_T]], key: Callable[[_T], Hashable] = lambda one: one
    ) -> tuple[Shared[_T], ...]:
        found: dict[Hashable, tuple[_T, dict[str, None]]] = {}
        for sheet in self.sheets:
            for item in list_items(sheet):
                found.setdefault(key(item), (item, {}))[1][sheet.name] = None
        return tuple(Shared(item, tuple(papers)) for item, papers in found.values())

    def _find_numbered(self, place: str) -> str:
        """Return the paper that gets this number when it is issued; else an empty text."""
        found = _NUMBER.fullmatch(index_place(place))
        key = (found[1], int(found[2])) if found else None
        return next((name for name, one in self.package.produced.items() if (one.id, one.number) == key), "")


def list_marks(shared: Shared[Any]) -> frozenset[str]:
    """Return the digests that stand for an item in `SetPreview.marks`.

    A proposed table has one for each cell, as its other cells are no news once somebody types one.
    """
    item = shared.item
    shown: list[object] = [item.pesan if isinstance(item, Pemeriksaan) else item]
    if isinstance(item, Proposal):
        cells = zip(cycle(item.places), item.texts)
        shown = [
            (_locate_row(place, at), cell) for at, (place, text) in enumerate(cells, 1) for cell in text.split(" · ")
        ]
    return frozenset(sha256(repr(one).encode()).hexdigest()[:10] for one in shown)


def _locate_row(place: str, position: int) -> str:
    """Return the row of a cell, or a table's row at a position."""
    found = _ROW.match(place := index_place(place))
    return found[0] if found else f"{place}[{position}]"
