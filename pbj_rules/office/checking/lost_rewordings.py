"""Finds the changes of wording that a case holds and its papers do not print, or may print in another place."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import make_loader, prepare_draft
from pbj_rules.documents.templates.rewording import Wording
from pbj_rules.engine.result import COUNTED_REWORDING, LOST_REWORDING, Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey


def read_wording(graph: ValueGraph, paper: Production) -> Wording | None:
    """Return a paper's words after its changes; None if it cannot be printed, which rendering reports."""
    with suppress(InputError):
        values = ValueGraph(graph.case, graph.profile, None, graph.papers)
        return prepare_draft(values, paper, make_loader(graph.profile)(paper)).read_wording()
    return None


def find_lost_rewordings(graph: ValueGraph, issued: Collection[PaperKey]) -> Iterator[Pemeriksaan]:
    """Yield a finding for each. A later template does not concern a paper that is ``issued``."""
    for paper in graph.papers:
        given, place = graph.typed.given(paper.id, paper.number)
        if not given or not given.get(REWORDINGS) or (paper.key in issued and not given.get("koreksi")):
            continue
        wording = read_wording(graph, paper)
        for change, fault in wording.outcomes if wording else ():
            if fault:
                message = f"Perubahan kata pada {paper.title}, {change}, tidak tercetak: {fault}."
                yield Pemeriksaan(LOST_REWORDING, "periksa", message, (place,), (), None)
            elif change.is_counted:
                message = (
                    f"Perubahan kata pada {paper.title}, {change}, dicetak pada kemunculan ke-{change.ke}, yang dapat "
                    "bergeser bila isian lain berubah. Periksa letaknya, atau ubah lagi pada draf yang baru."
                )
                yield Pemeriksaan(COUNTED_REWORDING, "periksa", message, (place,), (), None)
