"""Finds where today's results part from the issued ones: a winner who failed or was replaced, and what it leaves."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from attrs import evolve

from pbj_rules.documents.fields.bid_results import is_carried_over
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place, read_place, write_places
from pbj_rules.engine.case.bids import find_failure, find_winner
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import Problem
from pbj_rules.inputs.places import value_at
from pbj_rules.office.binding import Binding, PaperKey, describe_issued


def find_failed_winner(binding: Binding) -> Problem | None:
    """Return why no new paper may name the bidders, or None if the issued evaluation still has its winner."""
    evaluation = _find_evaluation(binding)
    if evaluation is None:
        return None
    # Sanctions that were entered since count here, and so do those that have left the list.
    case = evolve(binding.prepared.case, screened=tuple(one for one in binding.screened if one.reason))
    bidders = _score(binding, case)
    failed = {
        index: failure
        for index, bidder in enumerate(bidders)
        if (failure := find_failure(bidder, f"penyedia[{index + 1}]")) and _was_passed(binding, evaluation, index + 1)
    }
    if not failed:
        return None
    winner = find_winner(_score(binding, _restore(case, failed)), sole_bidder=True)
    if winner is None or winner not in failed:
        return None
    name, failure = bidders[winner].get("nama", "Pemenang"), failed[winner]
    return Problem(
        f"{name} gugur ({failure.reason}), tetapi {describe_issued(evaluation)} masih meluluskannya",
        path=failure.place,
        remedy="terbitkan dahulu koreksi naskah itu dan naskah yang mengulangnya, atau perbaiki catatan ini",
        kode="koreksi-tertunda",
    )


def find_replaced_winner(binding: Binding, key: PaperKey) -> tuple[str, str] | None:
    """Return the names of the winner of an issued paper and of its correction, if they are two firms."""
    paper = binding.in_force.get(key)
    return None if paper is None else _compare_winners(binding, paper, binding.corrected.case)


def list_inherited_details(binding: Binding, key: PaperKey) -> list[str]:
    """Return the places of typed details, such as an account, that a paper is the first to use for a new winner."""
    replaced = [one for one in binding.issued if binding.in_force[one.letter.place[:2]] is not one]
    if key in binding.in_force:
        replaced.append(binding.in_force[key])
    details = binding.prepared.profile.templates.definitions.known.supplier.values()
    places = {index_place(f"isian.{one}") for one in details if read_place(binding.prepared.typed, f"isian.{one}")}
    if not replaced or not places:
        return []
    view = binding.corrected if key in binding.pending else binding.bound
    (draft,) = view.render_drafts(["{}.{}".format(*key)])
    places &= {index_place(one.place) for one in draft.sources}
    for paper in reversed(binding.issued):
        if places and paper in replaced and _compare_winners(binding, paper, view.case):
            return sorted(places)
        if paper.values is not None and paper.letter.place[:2] not in binding.pending:
            places -= paper.values.stated.keys()
    return []


def _compare_winners(binding: Binding, paper: IssuedPaper, case: Case) -> tuple[str, str] | None:
    if paper.values is None or not paper.values.stated.get("penyedia"):
        return None
    then = Binding(binding.prepared, binding.issued[: binding.issued.index(paper) + 1])
    if _find_evaluation(then) is None and not _names_winner(binding, paper.letter.place[:2]):
        return None
    issued = evolve(write_places(case, paper.values.stated), screened=then.screened)
    old = find_winner(_score(binding, issued), sole_bidder=True)
    new = find_winner(_score(binding, case), sole_bidder=True)
    if old is None or new is None or _is_next_invited(binding, old + 1):
        return None
    old_name, new_name = issued.penyedia[old].get("nama", ""), case.penyedia[new].get("nama", "")
    # Another name in the same row is a respelling, unless a rival moved up into that row.
    is_rival = old != new or any(one.get("nama") == new_name for one in issued.penyedia)
    return (old_name, new_name) if is_rival and old_name != new_name else None


def _names_winner(binding: Binding, key: PaperKey) -> bool:
    view = binding.corrected
    is_made = any((one.id, one.number) == key for one in view.productions)
    return is_made and "pemenang" in view.papers.bind("{}.{}".format(*key)).compiled.variables


def list_carried_failures(binding: Binding, key: PaperKey) -> list[str]:
    """Return the firms that a new or corrected evaluation still fails by a sanction that has left the list."""
    if key[0] != _name_evaluation(binding):
        return []
    view = binding.corrected if key in binding.pending else binding.bound
    bidders = _score(binding, view.case)
    return [one.get("nama", "") for one in bidders if is_carried_over(one.get("penawaran", {}))]


def _is_next_invited(binding: Binding, number: int) -> bool:
    """Where firms are invited one by one, the papers of an earlier invitation stay true."""
    invitations = binding.prepared.profile.templates.definitions.winner.invitations.values()
    return sum(one.id in invitations for one in binding.prepared.productions) > number


def _name_evaluation(binding: Binding) -> str | None:
    """Return the first kind of paper that records who passed and that the case makes."""
    scoring = binding.prepared.profile.templates.fields.scoring
    made = {one.id for one in binding.prepared.productions}
    return next((one for one in (scoring.recorded_in if scoring else ()) if one in made), None)


def _find_evaluation(binding: Binding) -> IssuedPaper | None:
    """Return the latest issued paper of that kind."""
    kind = _name_evaluation(binding)
    return next((paper for key, paper in reversed(binding.in_force.items()) if key[0] == kind), None)


def _was_passed(binding: Binding, evaluation: IssuedPaper, number: int) -> bool:
    """A failure from another record leaves no trace in the bid, but its stage was a proposal that issuing confirmed."""
    if _is_next_invited(binding, number):
        return False
    place = f"penyedia[{number}].penawaran"
    bid = value_at(evaluation.values.stated, place) if evaluation.values else None
    if not bid or bid.get("gugur") is not None or bid.get("memenuhi") is False:
        return False
    return not any(f"{place}.tahap_gugur" in one.usulan for one in binding.issued)


def _score(binding: Binding, case: Case) -> tuple[Mapping[str, Any], ...]:
    return binding.prepared.profile.score_bids(case).case.penyedia


def _restore(case: Case, passed: Collection[int]) -> Case:
    """Return the case as if these bidders had never failed."""
    bidders = list(case.penyedia)
    for index in passed:
        bid = {key: one for key, one in bidders[index].get("penawaran", {}).items() if not key.endswith("gugur")}
        bidders[index] = {"penawaran": {**bid, "memenuhi": True}}
    return evolve(case, penyedia=tuple(bidders))
