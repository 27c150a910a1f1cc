"""Tells a rendering what the names in a paper's template stand for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import frozen

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.meanings import value_at
from pbj_rules.documents.fields.names import CASE, COMPUTED, EITHER
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.templates.jinja.source_names import is_ruled


@frozen(eq=False, repr=False)
class PaperVocabulary:
    """The `printout.Vocabulary` of one paper. ``context``: the variables of its template."""

    graph: ValueGraph
    paper: Production
    context: Mapping[str, Any]

    def list_rule_inputs(self, names: tuple[str, ...]) -> tuple[str, ...]:
        """Return the decisions, facts and parameters among the names, or behind them."""
        return tuple(filter(is_ruled, self.graph.profile.templates.follow_names(self.paper.id, names)))

    def make_blank(self, names: tuple[str, ...], row: int) -> Blank | None:
        """Return the blank for an optional value; None if no case can state it. ``row``: the pass of its loop."""
        meaning = value_at(self.graph.profile.templates.names(self.paper.id), names[0]) if names else None
        if meaning is None:
            return None
        if is_ruled(names[0]):
            return self.graph.blanks.blank(names[0], meaning.title)
        if meaning.origin not in (CASE, COMPUTED, EITHER):
            return None
        if meaning.key.startswith("penyedia[]"):
            row = self._number_firm(names[0].partition(".")[0], row)
        own = self.graph.typed.locate(self.paper.id, self.paper.number)
        place = meaning.key.replace("[]", f"[{row}]").replace(f"isian.{self.paper.id}.", f"{own}.")
        return self.graph.blanks.blank(place, meaning.title)

    def _number_firm(self, variable: str, row: int) -> int:
        """Return the position in the case of the firm that a variable, or a row of it, stands for."""
        firm = self.context[variable]
        if isinstance(firm, list):
            firm = firm[min(row, len(firm)) - 1]
        for number, bidder in enumerate(self.graph.case.penyedia, 1):
            if bidder.get("nama") == firm["nama"]:
                return number
        return row
