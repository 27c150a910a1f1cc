"""Doubts about a paper that counts the draft of a payment as paid."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.issuing.doubts import UNPAID, Doubt, Subject


def find_unissued_payments(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each payment that a paper adds up, and that is issued neither before it nor with it."""
    payments = subject.templates.definitions.payments
    issued = {*subject.binding.in_force, *(paper.key for paper in subject.papers)}
    for paper in subject.new:
        total = payments.earlier.get(paper.key.id)
        if total is None:
            continue
        for key in sorted(_find_counted(subject.get_view(paper), paper.key, total) - issued):
            if key.id not in payments.papers or _is_issued_elsewhere(subject, key):
                continue
            title = payments.titles.get(key.id, key.id)
            text = f"{title} ke-{key.number} belum terbit, tetapi naskah ini menghitungnya sebagai sudah dibayar"
            advice = "Bila memang dibayar, terbitkan dahulu; bila tidak, hapus konsepnya"
            yield Doubt(UNPAID, f"{text}. {advice}", (paper.name,), places=(key.place,))


def _find_counted(view: CaseView, key: PaperKey, total: str) -> set[PaperKey]:
    """Return the papers whose amounts go into one value of a paper."""
    graph = view.papers.bind(key.name).values
    node = graph.get_paper(*key)
    if total not in node.names:  # an older template folder lacks it
        return set()
    added = view.profile.templates.definitions.payments.added
    counted = set()
    for source in graph.compute(node.read, total).origins:
        owner = find_paper(source.place)
        is_amount = source.entry is not None and source.entry.name in added
        if owner is not None and is_amount and source.known:
            counted.add(owner)
    return counted


def _is_issued_elsewhere(subject: Subject, key: PaperKey) -> bool:
    """Where no register knows the case, a typed number is the only sign that a paper exists."""
    if subject.binding.issued or subject.stored is not None:
        return False
    return bool(subject.binding.differences.read_entered(f"{key.place}.nomor"))
