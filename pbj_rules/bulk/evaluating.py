"""Evaluates one case of a batch."""

from __future__ import annotations

from collections.abc import Sequence

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.result import ODD_AMOUNT, Result
from pbj_rules.engine.sanctions.screening import screen_bidders
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts


def evaluate_case(
    office: OfficeParts, case: Case, perbedaan: bool, pemeriksaan: bool, notes: Sequence[str] = ()
) -> Result:
    """Return a case's result, with ``notes`` on its row, without reading issued papers. Raises as `Office.evaluate`.

    Without checks the engine decides alone, as finding each decision's papers would take most of a batch's time.
    A case with a sanctioned bidder is always checked.
    """
    if pemeriksaan or has_sanctioned_bidder(office, case):
        result = Office(office).evaluate(case, perbedaan=perbedaan)
        doubted = tuple(f"{finding.tempat[0]}: " for finding in result.pemeriksaan or () if finding.id == ODD_AMOUNT)
        notes = [note for note in notes if not note.startswith(doubted)]  # one slip, one message
    else:
        result = office.engine.evaluate(case, perbedaan=perbedaan)
    return evolve(result, peringatan=(*result.peringatan, *notes)) if notes else result


def has_sanctioned_bidder(office: OfficeParts, case: Case) -> bool:
    """Return whether a firm is or may be listed on or after the day of its case, and no decision says so."""
    bidders = {match.bidder for match in screen_bidders(case) if match.last >= case.tanggal}
    if bidders == {1}:
        return not derived_facts(office.engine.ruling(case).regulation, case.sop)
    return bool(bidders)
