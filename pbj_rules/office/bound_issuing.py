"""Issues the papers of a case so that none contradicts one in force."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from attrs import evolve

from pbj_rules.documents.papers.issuing import Issuing, Original
from pbj_rules.documents.papers.letters import NumberSource
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.production import chosen
from pbj_rules.errors import InputError
from pbj_rules.office.binding import Binding, PaperKey
from pbj_rules.office.late_failures import find_failed_winner

if TYPE_CHECKING:
    from pbj_rules.office.prepared import PreparedCase

__all__ = ["issue_bound"]


def issue_bound(
    prepared: PreparedCase, only: Iterable[str] | None, numbers: NumberSource | None, originals: Sequence[Original]
) -> tuple[Paper, ...]:
    """Issue corrections from the case as entered, then new papers from what is in force. Raises InputError."""

    def bind() -> Binding:
        return Binding(prepared, tuple(Issuing.of(prepared.typed, numbers, prepared.profile).before.values()))

    binding = bind()
    if not binding.pending and find_failed_winner(binding) is None:
        return binding.bound.issue_as_is(only, numbers, originals)
    wanted = chosen(prepared.productions, only, prepared.typed.kasus, final=True)
    order = [(one.id, one.number) for one in prepared.productions if (one.id, one.number) in wanted]
    old, new = ([key for key in order if (key in binding.in_force) is is_old] for is_old in (True, False))
    papers = dict(zip(old, binding.corrected.issue_as_is(map(_name, old), numbers, originals), strict=True))
    binding = bind() if old else binding
    if new:
        drafts = binding.bound.render_drafts(map(_name, new))
        problems = [problem for one in drafts for problem in binding.list_conflicts(one.sources)]
        names_bidders = any(source.place == "penyedia" for one in drafts for source in one.sources)
        if names_bidders and (failed := find_failed_winner(binding)) is not None:
            problems.insert(0, failed)
        if problems:
            raise InputError(dict.fromkeys(problems))
        issued = binding.bound.issue_as_is(map(_name, new), numbers, originals)
        for key, paper, draft in zip(new, issued, drafts, strict=True):
            notes = (paper.catatan, binding.describe_overruled(draft.sources))
            papers[key] = evolve(paper, catatan=". ".join(filter(None, notes)))
    return tuple(papers[key] for key in order)


def _name(key: PaperKey) -> str:
    return "{}.{}".format(*key)
