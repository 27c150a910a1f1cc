"""The papers that an outcome calls for, read from the rules and field files: no case need have come to them."""

from __future__ import annotations

from collections.abc import Mapping

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.outcomes import has_outcome
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.language.python import compile_condition
from pbj_rules.engine.language.tree import symbols_of
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.flow import successors
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, RowDocument
from pbj_rules.engine.result import Keputusan
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["is_declared", "is_stating", "list_called_papers"]


def list_called_papers(
    decision: Keputusan, regulation: Regulation, fields: Fields, templates: frozenset[str]
) -> Mapping[str, str]:
    """Return the papers that a decision triggers, then those that state it, each with its row, if it has one.

    A paper under a condition on a later decision is left out. One that such a decision only may skip is named.
    """
    if regulation.decision_rows.get(decision.id) != decision.baris:  # other rules took it
        return {}
    known = tuple(fact for fact in decision.fakta.items() if isinstance(fact[1], bool | str) and fact[0] != "tanggal")
    return _list_called(decision.id, decision.aturan, known, regulation, fields, templates)


def is_stating(paper: str, decision: str, outcome: str, fields: Fields) -> bool:
    """Return whether a paper states an outcome."""
    return decision in fields.papers[paper].decisions or paper in fields.stated_by.get((decision, outcome), ())


def is_declared(decision: str, outcome: str, fields: Fields) -> bool:
    """Return whether field files say which papers an outcome has. Those of an earlier release declare fewer."""
    return (decision, outcome) in fields.declared_outcomes or (decision, outcome) in SHIPPED.fields.declared_outcomes


@cache_with_rules(1024)
def _list_called(
    name: str,
    rule: str,
    facts: tuple[tuple[str, bool | str], ...],
    regulation: Regulation,
    fields: Fields,
    templates: frozenset[str],
) -> Mapping[str, str]:
    own_row = regulation.row(regulation.decision_rows[name])
    branches = next(decision.cabang for decision in own_row.keputusan if decision.id == name)
    branch = next((branch for branch in branches if branch.aturan == rule), None)
    if branch is None or not branch.dicatat:
        return {}
    known = {**dict(facts), f"keputusan.{name}": branch.nilai}
    rows = _list_certain_rows(own_row, branch, regulation)
    by_rules = [] if is_declared(name, branch.nilai, fields) else rows[: 1 + _is_selecting(branches)]
    triggered: dict[str, str] = {}
    stating: dict[str, str] = {}
    for row in regulation.sop[own_row.sop].baris.values():  # an earlier paper may wait to record the outcome
        for paper in row.dokumen:
            is_following = paper.id in fields.papers and name in fields.papers[paper.id].following
            if is_following and row not in rows and _is_made(paper, known, fields, templates):
                stating[paper.id] = row.id
    stating = {paper: row for paper, row in stating.items() if is_stating(paper, name, branch.nilai, fields)}
    for row in rows:
        for paper in row.dokumen:
            if not _is_made(paper, known, fields, templates):
                continue
            if fields.papers[paper.id].extra is not None and row.sop not in regulation.prosedur:
                continue  # only a national procedure requires the supplementary papers of its rows
            read = {symbol.name for symbol in symbols_of(paper.jika)} if paper.jika is not None else set()
            if f"keputusan.{name}" in read or row in by_rules:
                triggered.setdefault(paper.id, row.id)
            elif is_stating(paper.id, name, branch.nilai, fields):
                stating.setdefault(paper.id, row.id)
    statuses = ("", branch.status, *(row.status for row in rows))
    for paper_id, extra in fields.triggered_by.get((name, branch.nilai), ()):
        if paper_id in templates and (extra.status or "") in statuses:
            triggered.setdefault(paper_id, "")
    return triggered | {paper: row for paper, row in stating.items() if paper not in triggered}


def _is_selecting(branches: tuple[Branch, ...]) -> bool:
    return len({branch.lanjut for branch in branches}) > 1


def _list_certain_rows(own_row: Row, branch: Branch, regulation: Regulation) -> list[Row]:
    """Return a branch's own row, and those after it up to the next choice of ways."""
    seen = [own_row]
    following = [regulation.find_row(branch.lanjut)]
    while len(following) == 1 and following[0] is not None and following[0] not in seen:
        seen.append(following[0])
        following = [regulation.find_row(row_id) for row_id in successors(following[0])]
    return seen


def _is_made(paper: RowDocument, known: Mapping[str, object], fields: Fields, templates: frozenset[str]) -> bool:
    """Return whether a row certainly makes a paper, by what one decision knows."""
    if paper.id not in templates or paper.id not in fields.papers or fields.papers[paper.id].is_on_request:
        return False
    decided = {name.removeprefix("keputusan."): str(value) for name, value in known.items()}
    if has_outcome(decided, fields.papers[paper.id].skipped_after):
        return False
    if paper.jika is None:
        return True
    if any(symbol.name not in known for symbol in symbols_of(paper.jika)):
        return False
    return compile_condition(paper.jika)(known, {})
