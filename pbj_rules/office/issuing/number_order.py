"""Draws the running numbers of a set before it is rendered, so that those of one series rise with the dates."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date
from itertools import groupby

from attrs import frozen

from pbj_rules.documents.finals.batch import build_numbers
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.kept_papers import KeptPapers
from pbj_rules.documents.papers.letters import Letter, NumberSource
from pbj_rules.documents.papers.numbering import NumberForm, find_form
from pbj_rules.documents.papers.production import Production
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.case_view import CaseView


@frozen(eq=False)
class _Turn:
    """A paper that waits for its number. ``graph`` gives it when it is read."""

    view: CaseView
    graph: ValueGraph
    paper: Production
    day: date

    def draw(self) -> None:
        node = self.graph.get_paper(self.paper.id, self.paper.number, self.paper)
        self.graph.compute(node.read, "nomor")


def draw_numbers(parts: Sequence[tuple[CaseView, Sequence[str]]], register: NumberSource) -> dict[Letter, str | None]:
    """Number papers by date, and within a day the cited one first, and return the running numbers.

    Args:
        parts: The names of the papers that are issued together, each with the view that prints them.
        register: The office's store. Whoever calls must roll it back if the set is refused.
    """
    parts = [(view, names) for view, names in parts if names]
    shared = _list_shared_forms(parts)
    drawn: dict[Letter, str | None] = {}
    if not shared:
        return drawn
    with register.issue() as ask_register:

        def give(letter: Letter) -> str | None:
            drawn[letter] = ask_register(letter)
            return drawn[letter]

        by_form: dict[NumberForm | None, list[_Turn]] = defaultdict(list)
        for view, names in parts:
            selected = view.papers.select(names)
            issuing = KeptPapers.of(view.papers.case, register, view.profile)
            wanted = frozenset(paper.key for paper in selected)
            graph = view.papers.build_graph(build_numbers(register, give, wanted, issuing))
            undrawn = view.papers.build_graph()  # a formula for a date may read numbers
            for paper in _add_typed_earlier(selected, undrawn):
                form = _find_form(undrawn, paper)
                is_issued = (paper.id, paper.number, undrawn.register.corrects(paper)) in issuing.before
                day = _read_day(undrawn, paper) if form in shared and not is_issued else None
                if day is not None:
                    by_form[form].append(_Turn(view, graph, paper, day))
        for turns in by_form.values():
            _draw_series(turns)
    return drawn


def _list_shared_forms(parts: Sequence[tuple[CaseView, Sequence[str]]]) -> set[NumberForm]:
    """Return the forms of number that several of the papers have. Only among those is there an order."""
    if sum(len(names) for _, names in parts) < 2:
        return set()
    counts: Counter[NumberForm | None] = Counter()
    for view, names in parts:
        graph = view.papers.build_graph()
        counts.update(_find_form(graph, paper) for paper in view.papers.select(names))
    return {form for form, count in counts.items() if form is not None and count > 1}


def _find_form(graph: ValueGraph, paper: Production) -> NumberForm | None:
    return find_form(graph.profile, paper.id, graph.register.letter(paper, None).office)


def _add_typed_earlier(selected: Sequence[Production], graph: ValueGraph) -> list[Production]:
    """Rendering would note the numbers that the case types for earlier papers, and a series goes on after those."""
    wanted = {paper.key for paper in selected}
    cited = set()
    for paper in selected:
        cited |= {PaperKey(kind, number) for kind, number in paper.earlier.items()}
    papers = []
    for paper in graph.papers:
        entries = graph.typed.given(paper.id, paper.number)[0] or {}
        if paper.key in wanted or (paper.key in cited and entries.get("nomor")):
            papers.append(paper)
    return papers


def _read_day(graph: ValueGraph, paper: Production) -> date | None:
    """Return None for a paper without a date or a number."""
    node = graph.get_paper(paper.id, paper.number, paper)
    if "nomor" not in node.names:
        return None
    day = graph.compute(node.read_given, "tanggal").value
    return day if isinstance(day, date) else None


def _draw_series(turns: Sequence[_Turn]) -> None:
    by_date = sorted(turns, key=lambda turn: turn.day)
    for _, same_day in groupby(by_date, key=lambda turn: turn.day):
        for turn in _put_cited_first(list(same_day)):
            turn.draw()


def _put_cited_first(turns: Sequence[_Turn]) -> list[_Turn]:
    """The papers of rows stand in their order, and cite only earlier ones. The others may stand anywhere."""
    if len(turns) < 2 or all(turn.paper.index is not None for turn in turns):
        return list(turns)
    waiting = {turn.paper.key: turn for turn in turns}
    ordered: list[_Turn] = []

    def place(turn: _Turn) -> None:
        del waiting[turn.paper.key]
        cited = _list_cited(turn) if waiting else set()
        for other in turns:
            if other.paper.key in cited and other.paper.key in waiting:
                place(other)
        ordered.append(turn)

    while waiting:
        place(next(iter(waiting.values())))
    return ordered


def _list_cited(turn: _Turn) -> set[PaperKey | None]:
    """Return the papers whose numbers it prints; none if it cannot be made, which rendering reports."""
    try:
        (outline,) = turn.view.list_outlines([turn.paper.key.name])
    except InputError as error:
        reraise_outage(error)
        return set()
    return {find_paper(source.place) for source in outline.sources if source.place.endswith(".nomor")}
