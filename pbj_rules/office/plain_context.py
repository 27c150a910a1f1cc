"""A paper's variables without the marks that only our renderers understand."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from pbj_rules.documents.fields.blanks import MARKED, OPEN, Blank, Blanks, Missing, NotReached, PartlyBlank, Undecided
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.meanings import columns_of
from pbj_rules.documents.fields.records import Concluded
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.parties import blank_winner
from pbj_rules.documents.papers.production import Production, chosen
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.engine.case.model import Case

__all__ = ["build_plain_context"]

_WINNER: Final = "pemenang"  # the variable, and the stage from which it holds


def build_plain_context(case: Case, profile: Profile, papers: Sequence[Production], name: str) -> dict[str, Any]:
    """Return every variable that the paper's template could read. Raises InputError."""
    wanted = chosen(papers, [name], case.kasus)
    paper = next(one for one in papers if (one.id, one.number) in wanted)
    names = profile.templates.names(paper.id)
    variables = ValueGraph(case, profile, None, papers).build_context(paper, names)
    variables.require_printable()
    context = variables.value
    for head in ("keputusan", "fakta"):
        if isinstance(context[head], Concluded):
            context[head] = {key: context[head][key] for key in columns_of(names[head])}
    if _has_no_winner(profile, paper):
        nobody = blank_winner(Filler(Blanks()), profile.templates.definitions.prices, "tidak ada pemenang")
        context |= {_WINNER: nobody, "cadangan": []}
    return {key: _simplify(value) for key, value in context.items() if key in names} | {"kode_verifikasi": ""}


def _has_no_winner(profile: Profile, paper: Production) -> bool:
    """The lowest bidder of a failed tender has not won. A paper that names a refused candidate keeps that name."""
    decisions = paper.conclusions.decisions
    premises = profile.templates.fields.stages.get(_WINNER, {})
    taken = premises.keys() & decisions.keys()
    if all(decisions[name] in {premise.value for premise in premises[name]} for name in taken):
        return False
    return _WINNER not in make_loader(profile)(paper).variables


def _simplify(value: Any) -> Any:
    if isinstance(value, Undecided):
        return NotReached(value.text)
    if isinstance(value, Blank):
        return Missing(value.text)
    if isinstance(value, PartlyBlank) or (isinstance(value, str) and OPEN in value):
        return MARKED.sub(r"\1", str(value))
    if isinstance(value, Mapping):
        return {key: _simplify(one) for key, one in value.items()}
    return [_simplify(one) for one in value] if isinstance(value, list | tuple) else value
