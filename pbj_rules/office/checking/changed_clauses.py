"""Finds the papers that rest on a clause which was reworded, struck or added in their contract.

The program does not understand the new words, and goes on computing by the shipped ones. So the signer must read them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from typing import NamedTuple

from pbj_rules.documents.fields.definitions import ClauseUse, ContractTerms
from pbj_rules.documents.papers.checked_values import CheckedGraph
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.sources import drop_blanks
from pbj_rules.documents.templates.rewording import ChangedParagraph
from pbj_rules.engine.result import CHANGED_CLAUSE, Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.checking.lost_rewordings import is_reworded, read_wording


class _Clause(NamedTuple):
    """``words``: all that tells its topic. ``said``: what the signer reads."""

    words: str
    said: str


def find_changed_clauses(values: CheckedGraph, issued: Collection[PaperKey]) -> Iterator[Pemeriksaan]:
    """Yield one finding for each such paper that is still to be issued."""
    graph = values.graph
    terms = graph.profile.templates.definitions.papers.terms
    dependent = {paper for use in terms.uses for paper in use.papers} if terms else set()
    drafts = [paper for paper in graph.papers if paper.id in dependent and _is_draft(graph, paper, issued)]
    if terms is None or not drafts:
        return
    clauses = list(_list_clauses(graph, terms))
    for paper in drafts if clauses else ():
        uses = [use for use in terms.uses if _applies(use, paper, values)]
        changed = [clause.said for clause in clauses if any(use.concerns(clause.words) for use in uses)]
        if changed:
            clauses_said = " ".join(dict.fromkeys(changed))
            message = (
                f"{paper.title} mengikuti syarat bawaan, padahal kontrak ini diubah. {clauses_said} "
                "Periksa apakah jumlah dan isi naskah ini sesuai dengan bunyi itu."
            )
            yield Pemeriksaan(CHANGED_CLAUSE, "periksa", message, (graph.typed.given(*paper.key)[1],), (), None)


def find_amended_terms(graph: ValueGraph, issued: Collection[PaperKey]) -> Iterator[Pemeriksaan]:
    """Yield a finding for each contract or draft that is still to be issued after an approved addendum to its tender.

    The addendum's rows are free text. So they are quoted, and the signer compares them.
    """
    for embedder, embedding in graph.fields.embeddings.items():
        release = embedding.release
        if release is None:
            continue
        addenda = [paper for paper in graph.papers if paper.id == release.paper]
        addenda = [paper for paper in addenda if release.is_approved(paper.conclusions.decisions)]
        for paper in graph.papers if addenda else ():
            if graph.fields.find_embedder(paper.id) != embedder or not _is_draft(graph, paper, issued):
                continue
            earlier = [addendum for addendum in addenda if _precedes(addendum, paper)]
            if not earlier:
                continue
            rows = " ".join(_quote_rows(graph, addendum, release.table) for addendum in earlier)
            message = (
                f"Dokumen pemilihan diubah dengan adendum yang disetujui. {rows} Program tidak menerapkannya sendiri: "
                f"pastikan syarat dalam {paper.title} sudah mengikutinya, atau ubah dahulu isian kontraknya."
            )
            yield Pemeriksaan(CHANGED_CLAUSE, "periksa", message, (graph.typed.given(*paper.key)[1],), (), None)


def _precedes(addendum: Production, paper: Production) -> bool:
    return paper.index is None or addendum.number <= paper.earlier.get(addendum.id, 0)


def _quote_rows(graph: ValueGraph, addendum: Production, table: str) -> str:
    node = graph.get_paper(*addendum.key)
    rows = drop_blanks(node.read(table)) if table in node.entries else None
    quoted = []
    for row in rows or ():
        cells = [(column.title, row.get(column.name)) for column in node.entries[table].columns]
        quoted.append(", ".join(f"{title} “{' '.join(str(cell).split())}”" for title, cell in cells if cell))
    return f"Isinya: {'; '.join(quoted)}." if quoted else "Isinya belum dicatat di sini, jadi bacalah adendumnya."


def _is_draft(graph: ValueGraph, paper: Production, issued: Collection[PaperKey]) -> bool:
    given = graph.typed.given(*paper.key)[0] or {}
    return paper.key not in issued or bool(given.get("koreksi"))


def _applies(use: ClauseUse, paper: Production, values: CheckedGraph) -> bool:
    if paper.id not in use.papers:
        return False
    # An office's own paper may lack the value. The signer is then asked.
    with suppress(KeyError, TypeError, InputError):
        return not use.values or any((values.read(*paper.key, name) or 0) > 0 for name in use.values)
    return True


def _list_clauses(graph: ValueGraph, terms: ContractTerms) -> Iterator[_Clause]:
    added = graph.profile.templates.definitions.papers.clauses
    for row in (graph.typed.given(terms.paper, 1)[0] or {}).get(added) or ():
        text = " ".join(" ".join(map(str, row.values())).split())
        yield _Clause(text, f"Ketentuan tambahan berbunyi: “{text}”")
    holder = graph.typed.holder(terms.paper)
    contract = next((paper for paper in graph.papers if paper.id == holder), None)
    if contract is None or not is_reworded(graph, contract):
        return
    if (wording := read_wording(graph, contract)) is None:
        return
    for paragraph in wording.list_changed(terms.heading_style):
        yield _Clause(" ".join(paragraph), _describe(paragraph))
    for change, fault in wording.outcomes:
        if fault:  # the issued contract may print it, from an earlier template
            yield _Clause(str(change), f"Diubah: {change}.")


def _describe(paragraph: ChangedParagraph) -> str:
    if not paragraph.text:
        return f"Dihapus: “{paragraph.original}”"
    return f"{paragraph.heading or 'Kontrak'} kini berbunyi: “{paragraph.text}”"
