"""Finds the changes of wording that a paper does not print, may print elsewhere, or that upset its numbering."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import make_loader, prepare_draft
from pbj_rules.documents.papers.vocabulary import list_shared_rewordings
from pbj_rules.documents.templates.changes import Rewording
from pbj_rules.documents.templates.rewording import Wording
from pbj_rules.documents.templates.sequences import list_new_breaks
from pbj_rules.engine.result import BROKEN_SEQUENCE, COUNTED_REWORDING, LOST_REWORDING, Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey


def read_wording(graph: ValueGraph, paper: Production) -> Wording | None:
    """Return a paper's words after its changes; None if it cannot be printed, which rendering reports."""
    with suppress(InputError):
        values = ValueGraph(graph.case, graph.profile, None, graph.papers)
        return prepare_draft(values, paper, make_loader(graph.profile)(paper)).read_wording()
    return None


def is_reworded(graph: ValueGraph, paper: Production) -> bool:
    """Return whether the case changes a paper's words, be it in another paper that prints the same terms."""
    given = graph.typed.given(*paper.key)[0] or {}
    return bool(given.get(REWORDINGS) or list_shared_rewordings(graph, paper))


def find_lost_rewordings(graph: ValueGraph, issued: Collection[PaperKey]) -> Iterator[Pemeriksaan]:
    """Yield a finding for each. A later template does not concern a paper that is ``issued``."""
    for paper in graph.papers:
        given, place = graph.typed.given(paper.id, paper.number)
        is_issued = paper.key in issued and not (given or {}).get("koreksi")
        if is_issued or not is_reworded(graph, paper):
            continue
        wording = read_wording(graph, paper)
        if wording is None:
            continue
        if breaks := list_new_breaks(wording.paragraphs):
            message = (
                f"Sesudah kata-katanya diubah, penomoran dalam {paper.title} tidak berurutan: {'; '.join(breaks)}. "
                "Betulkan nomornya pada draf yang baru, atau urungkan perubahan itu."
            )
            yield Pemeriksaan(BROKEN_SEQUENCE, "periksa", message, (place,), (), None)
        for change, fault in _list_outcomes(graph, paper, wording):
            if fault:
                message = f"Perubahan kata pada {paper.title}, {change}, tidak tercetak: {fault}."
                yield Pemeriksaan(LOST_REWORDING, "periksa", message, (place,), (), None)
            elif change.is_counted:
                message = (
                    f"Perubahan kata pada {paper.title}, {change}, dicetak pada kemunculan ke-{change.ke}, yang dapat "
                    "bergeser bila isian lain berubah. Periksa letaknya, atau ubah lagi pada draf yang baru."
                )
                yield Pemeriksaan(COUNTED_REWORDING, "periksa", message, (place,), (), None)


def _list_outcomes(graph: ValueGraph, paper: Production, wording: Wording) -> list[tuple[Rewording, str]]:
    """Return the changes that a paper should print. One on the cover of a draft contract concerns that draft alone."""
    shared = wording.shared
    if any(fault for _, fault in shared):
        embedder = graph.fields.find_embedder(paper.id)
        draft = next((other for other in graph.papers if other.id == embedder), None)
        covered = read_wording(graph, draft) if draft else None
        shared = [(change, fault) for change, fault in shared if not (covered and covered.is_on_cover(change))]
    return [*wording.outcomes, *shared]
