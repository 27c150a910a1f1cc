"""The decisions on which the words of a paper rest."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from pbj_rules.documents.fields.declared import key_of
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import Keputusan

__all__ = ["find_grounds", "list_groundless", "list_read_names"]


def find_grounds(paper: Production, names: Iterable[str]) -> Iterator[Keputusan]:
    """Yield the decisions that stood when a paper was made and that some names of its template speak of."""
    wanted = set(names)
    for name, decision in paper.conclusions.standing.items():
        if wanted & (list_read_names(decision) if name == decision.id else {f"keputusan.{key_of(name)}"}):
            yield decision


def list_groundless(paper: Production, anchors: Mapping[int, tuple[str, ...]]) -> list[int]:
    """Return the anchors that rest on no decision of the case, so that there is nothing to explain."""
    return [number for number, names in anchors.items() if not any(find_grounds(paper, names))]


def list_read_names(decision: Keputusan) -> set[str]:
    """Return the names under which templates read a decision and what it rests on."""
    return {
        f"keputusan.{key_of(decision.id)}",
        f"pasal.{key_of(decision.id)}",
        *(f"fakta.{name}" for name in decision.fakta),
        *(f"parameter.{name}" for name in decision.parameter),
        *(f"hasil.{name}" for name in decision.hasil),
    }
