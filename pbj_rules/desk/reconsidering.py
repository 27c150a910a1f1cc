"""What another answer would change in a package, told before anything is changed."""

from __future__ import annotations

from attrs import evolve, frozen

from pbj_rules.case.model import Case
from pbj_rules.desk.decided import decisions
from pbj_rules.desk.package import Package
from pbj_rules.support.differences import differing

__all__ = ["Consequences", "consequences"]


@frozen
class Consequences:
    """What would be otherwise. ``decisions``: title, outcome now and then; None where there is none.

    ``gone``: the papers that fall away; ``standing``: those that were issued and stay as they left, though what they
    rest on changes. ``next``: the question that would be asked then.
    """

    decisions: tuple[tuple[str, str | None, str | None], ...]
    gone: tuple[str, ...]
    standing: tuple[str, ...]
    next: str


def consequences(package: Package, other: Case) -> Consequences:
    """What changes if the case of a package becomes another."""
    then = Package(evolve(package.stored, file=other.to_dict()), package.office)
    before, after = (
        {(one.decision.id, one.visit): (one.title, one.outcome) for one in reversed(decisions(each))}
        for each in (package, then)
    )
    changed = tuple(
        ((was or becomes or ("",))[0], was and was[1], becomes and becomes[1])
        for _, was, becomes in differing(before, after)
    )
    gone, standing = [], []
    for name, paper in package.produced.items():
        made_then = then.produced.get(name)
        left = (paper.id, paper.number) in package.issued
        if made_then is None and not left:
            gone.append(package.called(name))
        elif left and (made_then is None or made_then.conclusions.decisions != paper.conclusions.decisions):
            standing.append(package.called(name))
    return Consequences(changed, tuple(gone), tuple(standing), then.questions[0].pertanyaan if then.questions else "")
