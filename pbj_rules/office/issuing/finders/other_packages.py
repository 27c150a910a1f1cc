"""Doubts that need the store's other packages. Each imports its queries only where there is a store."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.office.issuing.doubts import (
    OVERDRAFT,
    SPLIT,
    SUPPLIER,
    Doubt,
    Subject,
)


def find_overdraft(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt if the papers raise a purchase beyond what is left of its plan line."""
    if subject.kept is None or subject.stored is None or subject.line is None:
        return
    from pbj_rules.office.issuing.plan_lines import describe_overdraft, read_raised_amount

    amount = read_raised_amount(subject.binding, [paper.key for paper in subject.new])
    if amount is None:
        return
    office = subject.binding.prepared.office
    text = describe_overdraft(office, subject.kept, subject.line, subject.stored.id, amount)
    if text:
        yield Doubt(OVERDRAFT, text, subject.new_names)


def find_split_purchases(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each payment that, with others of the same day, looks like one purchase split up."""
    if subject.kept is None:
        return
    from pbj_rules.office.issuing.split_purchases import describe_split
    from pbj_rules.store.payments.queries import PaymentQueries

    package_id = subject.stored.id if subject.stored else None
    for paper in subject.new:
        if paper.key.id not in subject.templates.definitions.payments.papers or paper.day is None:
            continue
        queries = PaymentQueries(subject.kept.connection, [paper.key.id], subject.viewer.scope)
        same_day = queries.list_between(paper.day, paper.day)
        text = describe_split(subject.get_view(paper), paper.key, package_id, same_day)
        if text:
            yield Doubt(SPLIT, text, (paper.name,))


def find_renamed_suppliers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each supplier that was renamed, and may still have another firm's details."""
    transaction, package = subject.kept, subject.stored
    if transaction is None or package is None or not subject.new:
        return
    from pbj_rules.office.issuing.renamed_suppliers import find_mixed_suppliers

    office, viewer = subject.binding.prepared.office, subject.viewer
    for place, question in find_mixed_suppliers(office, transaction, package, viewer.scope, viewer.hides).items():
        name = read_place(subject.binding.prepared.typed, f"{place}.nama")
        # A paper that follows an issued one still prints the old name.
        renamed = [paper for paper in subject.new if read_place(subject.get_view(paper).case, f"{place}.nama") == name]
        if renamed:
            yield Doubt(SUPPLIER, question, tuple(paper.name for paper in renamed), places=(f"{place}.npwp",))
