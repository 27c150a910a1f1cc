"""Doubts about a real office's paper that would name the shipped example's officials."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.papers.examples import list_example_officials
from pbj_rules.documents.papers.paper import EXAMPLE_VALUES
from pbj_rules.office.issuing.doubts import EXAMPLE_OFFICIAL, Doubt, Subject


def find_example_officials(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each such name under an office's own letterhead."""
    examples = subject.binding.prepared.profile.examples
    for paper in () if examples.has_letterhead else subject.new:
        printed = [value for warning in paper.warnings if warning.kode == EXAMPLE_VALUES for value in warning.nilai]
        for name in printed:
            if name in list_example_officials():
                text = f"“{name}” adalah pejabat rekaan dari kantor contoh"
                remedy = "ganti dengan pejabat yang sebenarnya: di halaman Kantor, dalam profil.yaml, atau dalam kasus"
                yield Doubt(EXAMPLE_OFFICIAL, text, (paper.name,), places=("pejabat",), remedy=remedy)
