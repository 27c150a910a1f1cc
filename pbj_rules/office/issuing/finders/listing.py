"""Lists the doubts about some papers. A finder in `FINDERS` reaches every page, the API, the command and the library.

To add one, write a finder that only reads its `Subject`, and list it in `FINDERS`. Name the papers that the doubt
concerns: only those get the warning. For the trials to test it on every route, add it to ``KINDS`` in
tests/app/stage_forms/test_gate.py, and make the cases raise it: in ``changes`` or ``raise_everywhere``, and in the purchase
test's ``typed``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Final

from attrs import evolve

from pbj_rules.office.issuing.doubts import Doubt, Subject
from pbj_rules.office.issuing.finders import (
    corrections,
    dates,
    findings,
    invoices,
    other_packages,
    patterns,
    payments,
    reviews,
    unstated,
)

FINDERS: Final[list[Callable[[Subject], Iterator[Doubt]]]] = [
    dates.find_odd_numbers,
    patterns.find_spoilt_numbers,
    dates.find_odd_dates,
    unstated.find_unstated_results,
    unstated.find_unchosen_values,
    unstated.find_copied_values,
    dates.find_backdated_papers,
    corrections.find_replaced_terms,
    corrections.find_departures_from_draft,
    corrections.find_corrected_terms,
    findings.find_open_findings,
    findings.find_slips,
    findings.find_blocked_steps,
    findings.find_lifted_blocks,
    corrections.find_changed_values,
    corrections.find_replaced_winners,
    corrections.find_reversed_papers,
    corrections.find_recalculated_papers,
    corrections.find_inherited_details,
    corrections.find_carried_failures,
    other_packages.find_overdraft,
    other_packages.find_split_purchases,
    other_packages.find_renamed_suppliers,
    reviews.find_unapproved_texts,
    dates.find_former_officials,
    dates.find_vacant_posts,
    corrections.find_unprinted_changes,
    payments.find_unissued_payments,
    invoices.find_paid_invoices,
]


def list_doubts(subject: Subject) -> tuple[Doubt, ...]:
    """Return all doubts. One that several papers share stands once, with all their names."""
    names_by_doubt: dict[Doubt, tuple[str, ...]] = {}
    for find in FINDERS:
        for doubt in find(subject):
            shared = evolve(doubt, papers=())
            names_by_doubt[shared] = names_by_doubt.get(shared, ()) + doubt.papers
    return tuple(evolve(doubt, papers=names) for doubt, names in names_by_doubt.items())
