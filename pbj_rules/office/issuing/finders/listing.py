"""Lists the doubts about some papers. A finder in `FINDERS` reaches every page, the API, the command and the library.

To add one, write a finder that only reads its `Subject`, list it in `FINDERS`, and give its kind a level in
``definisi.yaml``. Name the papers that the doubt concerns: only those get the warning.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.levels import Level
from pbj_rules.office.issuing.doubts import Doubt, Subject, weigh_doubt
from pbj_rules.office.issuing.finders import (
    corrections,
    dates,
    endings,
    examples,
    findings,
    invoices,
    other_packages,
    patterns,
    payments,
    reviews,
    settings,
    unstated,
    warnings,
)

FINDERS: Final[list[Callable[[Subject], Iterator[Doubt]]]] = [
    dates.find_odd_numbers,
    patterns.find_spoilt_numbers,
    patterns.find_unkept_numbers,
    dates.find_odd_dates,
    unstated.find_unstated_results,
    unstated.find_unchosen_values,
    unstated.find_copied_values,
    dates.find_backdated_papers,
    corrections.find_replaced_terms,
    corrections.find_departures_from_draft,
    corrections.find_corrected_terms,
    findings.find_blocked_steps,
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
    examples.find_example_officials,
    corrections.find_unprinted_changes,
    payments.find_unissued_payments,
    invoices.find_paid_invoices,
    endings.find_ended_cases,
    endings.find_early_repeats,
    settings.find_own_parameters,
    settings.find_other_law,
    findings.find_findings,
    warnings.find_case_warnings,
    warnings.find_paper_warnings,
    warnings.find_changed_cases,
]


def list_doubts(subject: Subject) -> tuple[Doubt, ...]:
    """Return all doubts with their levels and answers. One that several papers share stands once."""
    names_by_doubt: dict[Doubt, tuple[str, ...]] = {}
    adopted = {paper.name for paper in subject.papers if paper.is_adopted}
    for find in FINDERS:
        for doubt in find(subject):
            shared = evolve(doubt, papers=())
            if adopted and adopted.issuperset(doubt.papers):  # it left long ago, and is not judged again
                shared = evolve(shared, level=Level.NOTE)
            names_by_doubt[shared] = names_by_doubt.get(shared, ()) + doubt.papers
    terms, case = subject.templates.definitions.findings, subject.binding.prepared.typed
    doubts = (evolve(doubt, papers=tuple(dict.fromkeys(names))) for doubt, names in names_by_doubt.items())
    weighed = [weigh_doubt(doubt, terms, case) for doubt in doubts]
    covering = (doubt for doubt in weighed if doubt.kind in terms.covered)
    causes = [doubt for doubt in covering if doubt.level is terms.get_level(doubt.kind)]  # not a milder case of it
    return tuple(_note_covered(doubt, causes, terms.covered) for doubt in weighed)


def _note_covered(doubt: Doubt, causes: Sequence[Doubt], covered: Mapping[str, Sequence[str]]) -> Doubt:
    """Return a doubt as a note if, on each of its papers, a doubt that covers its kind is at least as grave."""
    held: set[str] = set()
    for cause in causes:
        if doubt.kind in covered[cause.kind] and cause.level >= doubt.level:
            held.update(cause.papers)
    if held and held.issuperset(doubt.papers):
        return evolve(doubt, level=Level.NOTE)
    return doubt
