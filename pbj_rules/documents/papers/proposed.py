"""Writes into a case what its papers print where nobody typed anything, so that checks see the same values."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from attrs import evolve

from pbj_rules.documents.fields.blanks import Blank, MissingList, PartlyBlank
from pbj_rules.documents.fields.computed import PrintedName
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.papers.context import CaseValues
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.model import Case
from pbj_rules.runtime.tracking import Memo, note_read

__all__ = ["create_lookup", "fill_proposed_entries"]


def fill_proposed_entries(values: CaseValues, reached: Collection[str], memo: Memo) -> Case:
    """Return the case with the usual and computed entries of its papers, taken from the values that templates get.

    ``reached``: the documents of the rows walked. Their shared entries are printed on other papers, too.
    ``memo``: the proposals that are known already.
    """
    case, profile, papers, fields = values.case, values.profile, values.papers, values.fields
    # What is typed for a paper that another one replaces is printed nowhere.
    replaced = (one for one in fields.stand_ins if fields.standing_for(one, case.isian) != one)
    isian = {**case.isian, **{one: None for one in replaced if one not in fields.shared}}
    for paper in papers:
        typed = isian.get(paper.id)
        several = isinstance(typed, list | tuple)
        copies: list[Any] = list(typed or ()) if several else [typed]
        copies += [None] * (paper.number - len(copies))
        proposed = memo.get((paper.id, paper.number), _propose_paper, values, paper, copies[paper.number - 1])
        if proposed is not None:
            copies[paper.number - 1] = proposed
            isian[paper.id] = copies if several or paper.number > 1 else copies[0]
    for name in fields.shared:
        holder = next((one for one in papers if one.id == fields.standing_for(name, case.isian)), None)
        if papers and (holder is not None or name in reached or isian.get(name) is not None):
            printed = memo.get((name, "shared"), _propose_shared, values, name, holder or papers[0])
            isian[name] = _merge_record(fields.entries_of(name), isian.get(name), printed)
    usual = profile.usual("penyedia", case.paket)
    return evolve(case, isian=isian, penyedia=tuple(_merge_bidder(one, usual) for one in case.penyedia))


def create_lookup(values: CaseValues) -> PrintedName:
    """Return a function that reads one name of a paper's context. A paper that is only typed counts as made last."""
    papers, made = values.papers, {(one.id, one.number): one for one in values.papers}

    def look_up(paper: str, number: int, name: str) -> Any:
        last = evolve(papers[-1], id=paper, number=number) if paper in values.fields.papers else papers[-1]
        context, _ = values.of(made.get((paper, number), last), [name], only=[name])
        return context.get(name, values.blanks.blank(name, name))

    memo = Memo()
    return lambda *key: memo.get(key, look_up, *key)


def _propose_paper(values: CaseValues, paper: Production, own: Mapping[str, Any] | None) -> dict[str, Any] | None:
    """Return a paper's completed entries; None where nothing is left to propose."""
    note_read(paper.id)
    entries, derived = values.fields.entries_of(paper.id), values.fields.papers[paper.id].derived
    usual = values.profile.usual(paper.id, values.case.paket)
    gaps = list(_find_gaps(entries, own or {}, usual, derived))
    if own is not None and own.get("tanggal") is not None and not gaps:
        return None  # a context costs more than all checks of a paper
    context, _ = values.of(paper, (), only=["tanggal", *gaps])
    return _merge_record(entries, own, _select_proposals(entries, context, usual, derived))


def _propose_shared(values: CaseValues, name: str, holder: Production) -> dict[str, Any]:
    values.of(holder, (), only=["nomor"])
    usual, derived = values.profile.usual(name, values.case.paket), values.fields.shared[name].derived
    return _select_proposals(values.fields.entries_of(name), values.get_signed(name), usual, derived)


def _select_proposals(
    entries: Sequence[Entry], printed: Mapping[str, Any], usual: Mapping[str, Any], derived: Sequence[Derived]
) -> dict[str, Any]:
    """Leave out a computed entry that an earlier formula reads: written into the case, it would count as typed."""
    proposals = {one.name: printed.get(one.name) for one in entries}
    read: set[str] = set()
    for one in derived:
        if one.name in read and one.name not in usual:
            proposals.pop(one.name, None)
        read.update(one.looks_at)
    return proposals


def _find_gaps(
    entries: Sequence[Entry], typed: Mapping[str, Any], usual: Mapping[str, Any], derived: Sequence[Derived]
) -> Iterator[str]:
    """Yield the entries that are left open, wholly or in a cell, and may be proposed."""
    computed = {one.name: one for one in derived}
    for entry in entries:
        if entry.name not in usual and entry.name not in computed:
            continue
        value = typed.get(entry.name)
        if value is None or value == [] or entry.kind == "kelompok":
            yield entry.name
            continue
        columns = [column.name for column in entry.columns]
        open_to = columns[:1] if entry.name in usual else []  # a usual row only completes one without a name
        if entry.name in computed:
            open_to += [name for name in columns if computed[entry.name].gives(entry.name, [name])]
        if any(row.get(name) is None for name in open_to for row in value):
            yield entry.name


def _merge_record(
    entries: Sequence[Entry], typed: Mapping[str, Any] | None, printed: Mapping[str, Any]
) -> dict[str, Any]:
    given = typed or {}
    return {**given, **{one.name: _merge_value(one, given.get(one.name), printed.get(one.name)) for one in entries}}


def _merge_value(entry: Entry, typed: Any, printed: Any) -> Any:
    """Return the typed value, completed by the printed one. A placeholder is no value."""
    if printed is None or isinstance(printed, Blank | PartlyBlank | MissingList):
        return typed
    if entry.kind == "kelompok":
        record = _merge_record(entry.columns, typed, printed)
        return record if any(value is not None for value in record.values()) else typed
    if entry.kind == "daftar":
        rows = typed or [None] * len(printed)
        if not printed or len(rows) != len(printed):
            return typed
        return [_merge_record(entry.columns, row, shown) for row, shown in zip(rows, printed, strict=True)]
    return printed if typed is None else typed


def _merge_bidder(typed: Mapping[str, Any], usual: Mapping[str, Any]) -> dict[str, Any]:
    """Complete a bidder. A section that it lacks stays absent: a usual wording does not make it a firm that has bid."""
    merged = dict(typed)
    for name, value in usual.items():
        if not isinstance(value, Mapping):
            merged.setdefault(name, value)
        elif typed.get(name):
            merged[name] = _merge_bidder(typed[name], value)
    return merged
