"""Finds the papers that rest on a clause which was reworded, struck or added in their contract.

The program does not understand the new words, and goes on computing by the shipped ones. So the signer must read them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.fields.definitions import ClauseUse, ContractTerms
from pbj_rules.documents.papers.checked_values import CheckedGraph
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.templates.rewording import ChangedParagraph, Rewording
from pbj_rules.engine.result import CHANGED_CLAUSE, Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_entries import list_entries
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.checking.lost_rewordings import read_wording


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
        topics = [topic for use in terms.uses if _applies(use, paper, values) for topic in use.topics]
        changed = [clause.said for clause in clauses if any(topic in clause.words.casefold() for topic in topics)]
        if changed:
            clauses_said = " ".join(dict.fromkeys(changed))
            message = (
                f"{paper.title} mengikuti syarat bawaan, padahal kontrak ini diubah. {clauses_said} "
                "Periksa apakah jumlah dan isi naskah ini sesuai dengan bunyi itu."
            )
            yield Pemeriksaan(CHANGED_CLAUSE, "periksa", message, (graph.typed.given(*paper.key)[1],), (), None)


def find_unfollowed_draft(graph: ValueGraph, issued: Collection[PaperKey]) -> Iterator[Pemeriksaan]:
    """Yield a finding for a contract that is still to be issued, and lacks changes of wording that its draft has."""
    terms = graph.profile.templates.definitions.papers.terms
    if terms is None or not terms.draft:
        return
    drafts = list_entries(graph.case.isian.get(terms.draft))
    changes = [change for entries in drafts for change in _list_rewordings(entries)]
    contract = graph.produced.get(PaperKey(graph.typed.holder(terms.paper)))
    if not changes or contract is None or not _is_draft(graph, contract, issued):
        return
    entries, place = graph.typed.given(*contract.key)
    followed = {(change.semula, change.menjadi) for change in _list_rewordings(entries or {})}
    lacking = [str(change) for change in changes if (change.semula, change.menjadi) not in followed]
    if lacking:
        message = (
            f"Kata dalam rancangan kontrak diubah, tetapi tidak dalam {contract.title}: "
            f"{'; '.join(dict.fromkeys(lacking))}. Ubah juga di sana, atau pastikan bunyi kontraknya memang lain."
        )
        yield Pemeriksaan(CHANGED_CLAUSE, "periksa", message, (place,), (), None)


def _list_rewordings(entries: Mapping[str, Any]) -> list[Rewording]:
    rows = entries.get(REWORDINGS) or ()
    return [Rewording(row["semula"], row.get("menjadi")) for row in rows if row.get("semula")]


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
    if contract is None or not (graph.typed.given(*contract.key)[0] or {}).get(REWORDINGS):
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
