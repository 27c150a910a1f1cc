"""Finds where today's results part from the issued ones: a winner who failed or was replaced, and what it leaves."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from attrs import evolve

from pbj_rules.documents.fields.bid_results import is_carried_over
from pbj_rules.documents.papers.contradicting import list_variables
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.documents.papers.sources import ValueSource
from pbj_rules.engine.case.bids import Failure, find_failure, find_screened, find_winner
from pbj_rules.engine.case.exits import has_exits
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Peserta
from pbj_rules.errors import Problem
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.issued import describe_issued
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.older_papers import infer_verdicts
from pbj_rules.office.issuing.winner_details import list_details


def find_failed_winner(binding: Binding) -> Problem | None:
    """Return why no new paper may name the bidders, or None if the issued evaluation still has its winner."""
    evaluation = binding.differences.find_evaluation()
    if evaluation is None:
        return None
    verdicts = _read_verdicts(binding, evaluation)
    winner = _find_issued_winner(binding, verdicts)
    if winner is None:
        return None
    # Sanctions that were entered since count here, and so do those that have left the list.
    case = evolve(
        binding.prepared.case, screened=tuple(firm for firm in binding.differences.issued.screened if firm.reason)
    )
    for number, bidder in enumerate(_score(binding, case), 1):
        verdict = find_screened(verdicts, bidder)
        was_winner = verdict is winner or (verdict is None and number == winner.ke)
        failure = find_failure(bidder, f"penyedia[{number}]")
        if was_winner and failure is not None:
            return _describe_failure(bidder.get("nama", "Pemenang"), failure, evaluation)
    return None


def _describe_failure(name: str, failure: Failure, evaluation: IssuedPaper) -> Problem:
    return Problem(
        f"{name} gugur ({failure.reason}), tetapi {describe_issued(evaluation)} masih meluluskannya",
        path=failure.place,
        remedy="terbitkan dahulu koreksi naskah itu dan naskah yang mengulangnya, atau perbaiki catatan ini. "
        "Pemenang yang baru kemudian mundur atau dikenai sanksi tidak gugur: catat tanggal dan sebabnya pada `keluar`",
        kode="koreksi-tertunda",
    )


def find_replaced_winner(binding: Binding, key: PaperKey) -> tuple[str, str] | None:
    """Return the names of the winner of an issued paper and of its correction, if they are two firms."""
    paper = binding.in_force.get(key)
    return None if paper is None else _compare_winners(binding, paper, binding.corrected.case)


def list_inherited_details(
    binding: Binding, key: PaperKey, sources: Collection[ValueSource], is_rivals: Callable[[str], bool]
) -> list[str]:
    """Return the places of typed details, such as an account, that a paper is the first to use for a new winner.

    ``sources``: what the paper reads. ``is_rivals`` tells whether a place was filled in for another bidder, which no
    issued paper need show.
    """
    details = list_details(binding.prepared.profile.templates, {"isian": binding.prepared.typed.isian})
    places = {index_place(detail.place) for detail in details}
    if places:
        places &= {index_place(source.place) for source in sources}
    if not places:
        return []
    view = binding.get_view(key)
    for paper in reversed(binding.issued):
        own = paper.letter.key
        is_replaced = own == key or binding.in_force[own] != paper
        if is_replaced and _compare_winners(binding, paper, view.case):
            break
        if paper.values is not None and own not in binding.pending:
            places -= binding.differences.issued.values[own].stated.keys()
    else:
        if not has_exits(view.case.penyedia):
            places = set(filter(is_rivals, places))
    return sorted(places)


def _compare_winners(binding: Binding, paper: IssuedPaper, case: Case) -> tuple[str, str] | None:
    verdicts = _read_verdicts(binding, paper)
    old = _find_issued_winner(binding, verdicts)
    new = find_winner(_score(binding, case), sole_bidder=True)
    if old is None or new is None:
        return None
    old_name, new_name = old.nama or "", case.penyedia[new].get("nama", "")
    # Another name in the same row is a respelling, unless a rival moved up into that row.
    is_rival = old.ke != new + 1 or any(verdict.nama == new_name for verdict in verdicts)
    return (old_name, new_name) if is_rival and old_name != new_name else None


def _find_issued_winner(binding: Binding, verdicts: Collection[Peserta]) -> Peserta | None:
    for verdict in verdicts:
        has_won = verdict.hasil in ("pemenang", "keluar") and verdict.peringkat in (None, 1)  # not as a reserve
        if has_won and not _is_next_invited(binding, verdict.ke):
            return verdict
    return None


def _read_verdicts(binding: Binding, paper: IssuedPaper) -> tuple[Peserta, ...]:
    """Return the verdicts that a paper gave. One that only lists the bidders rests on the evaluation before it."""
    if paper.values is None or not paper.values.stated.get("penyedia"):
        return ()
    if paper.values.verdicts:
        return paper.values.verdicts
    until = binding.issued[: binding.issued.index(paper) + 1]
    evaluations = [earlier for earlier in until if earlier.letter.paper == binding.prepared.evaluation_paper]
    if not evaluations and not _names_winner(binding, paper.letter.key):
        return ()
    evaluated = evaluations[-1].values if evaluations else None
    if evaluated is not None and evaluated.verdicts:
        return evaluated.verdicts
    return infer_verdicts(until, binding.prepared)


def _names_winner(binding: Binding, key: PaperKey) -> bool:
    view = binding.corrected
    made = next((paper for paper in view.productions if paper.key == key), None)
    templates = view.profile.templates
    if made is None or templates.fields.precedes_bids(key.id, view.typed):
        return False
    return "pemenang" in list_variables(made, make_loader(view.profile)(made), templates)


def list_carried_failures(binding: Binding, key: PaperKey) -> list[str]:
    """Return the firms that a new or corrected evaluation still fails by a sanction that has left the list."""
    if key[0] != binding.prepared.evaluation_paper:
        return []
    view = binding.get_view(key)
    bidders = _score(binding, view.case)
    return [one.get("nama", "") for one in bidders if is_carried_over(one.get("penawaran", {}))]


def _is_next_invited(binding: Binding, number: int) -> bool:
    """Where firms are invited one by one, the papers of an earlier invitation stay true."""
    invitations = binding.prepared.profile.templates.definitions.winner.invitations.values()
    return sum(one.id in invitations for one in binding.prepared.productions) > number


def _score(binding: Binding, case: Case) -> tuple[Mapping[str, Any], ...]:
    return binding.prepared.profile.score_bids(case).case.penyedia


def describe_changed_list(binding: Binding) -> str:
    """Return a warning if today's blacklist would give a bidder another result than the issued papers did."""
    if not binding.differences.issued.screened:
        return ""
    case = binding.bound.case
    pairs = zip(_score(binding, case), _score(binding, evolve(case, screened=())), strict=True)
    if all(bool(find_failure(issued)) == bool(find_failure(today)) for issued, today in pairs):
        return ""
    evaluation = binding.differences.find_evaluation()
    paper = describe_issued(evaluation) if evaluation else "naskah"
    return f"Hasil peserta mengikuti {paper} yang sudah terbit, meskipun daftar hitam kini berkata lain"
