"""Gives a case the entries of a shared list that concern its firms.

The excerpt is part of the case, so evaluation stays pure and a stored case keeps what it was decided on. It is taken
anew at each reading until a decision rests on it; after that a newer list that says something else stops its
papers, until the firm is checked again.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from datetime import date
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from attrs import evolve

from pbj_rules.engine.case.blacklist_entries import LIST_DATES
from pbj_rules.engine.case.model import Case, written_value
from pbj_rules.engine.evaluation.decision_days import asks_conflicts, collect_dated_decisions, list_applicant_checks
from pbj_rules.engine.evaluation.memory import memory_of
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.program import program_for
from pbj_rules.engine.sanctions.notices import has_excerpt
from pbj_rules.engine.sanctions.screening import entries_for_rules, screen_applicant, screen_bidders
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.values.npwp import canonical_npwp

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.model import Regulation
    from pbj_rules.engine.sanctions.blacklist import Blacklist

__all__ = ["attach_excerpt", "derived_facts", "protect_answer"]

_compile = cache_with_rules()(program_for)


def derived_facts(regulation: Regulation, sop: str) -> list[str]:
    """The facts that the rows of an SOP may derive from the blacklist."""
    derived = (fact for fact in regulation.fakta.values() if fact.lookups)
    return [fact.id for fact in derived if any(row.startswith(f"{sop}/") for row in fact.baris)]


def attach_excerpt(case: Case, blacklist: Blacklist | None, regulation: Regulation) -> Case:
    """The case with its excerpt of the shared list. One that brings its own list gets that after its entries."""
    source = case.sumber_daftar_hitam
    if not has_excerpt(case):
        if blacklist is None:
            return case
        is_empty = not case.daftar_hitam and not source and bool(blacklist.source.get("jumlah"))
        if case.daftar_hitam is not None and not is_empty:
            return _extend_own_list(case, blacklist, regulation)
    elif case.daftar_hitam and source.get("sidik_entri") != _digest(case.daftar_hitam):
        # Somebody edited the entries: now the list is their own.
        return attach_excerpt(evolve(case, sumber_daftar_hitam={}), blacklist, regulation)
    elif _is_intact(case):
        if blacklist is None:
            return case
        if derived_facts(regulation, case.sop):
            return _renew_excerpt(case, blacklist, regulation)
    if blacklist is None or not (case.penyedia or derived_facts(regulation, case.sop)):
        return evolve(case, daftar_hitam=None, sumber_daftar_hitam={})
    return _note_days(_take_excerpt(case, blacklist), regulation)


def _extend_own_list(case: Case, blacklist: Blacklist, regulation: Regulation) -> Case:
    """Add the shared entries, unless they would reverse what a stored package has decided."""
    source = dict(case.sumber_daftar_hitam)
    source.pop("perubahan", None)
    decided_for = source.pop("sidik_pemohon", None)
    entries = blacklist.add_to(case.daftar_hitam or (), case.penyedia)
    current = evolve(case, daftar_hitam=entries, sumber_daftar_hitam=source)
    if decided_for != _firms_digest(case.penyedia, case.tanggal) or entries == case.daftar_hitam:
        return current
    last_check = _list_checks(case, regulation)[-1]
    changes = tuple(_changes(last_check, evolve(current, tanggal=last_check.tanggal)))
    if not changes:
        return current
    return evolve(case, sumber_daftar_hitam={**source, "sidik_pemohon": decided_for, "perubahan": changes})


def _renew_excerpt(case: Case, blacklist: Blacklist, regulation: Regulation) -> Case:
    """Keep the excerpt for the checks that were decided on it, and take a new one for the others."""
    source = {key: value for key, value in case.sumber_daftar_hitam.items() if key != "perubahan"}
    checks, current = _list_checks(case, regulation), _take_excerpt(case, blacklist)
    decided = 0
    for check, day in zip(checks, source.get("hari_cek", [case.tanggal]), strict=False):
        if check.tanggal != day or not _is_decided(check, regulation, decided + 1):
            break
        decided += 1
    # An answer that the new list refutes must not make the package unreadable.
    if decided == len(checks) or _is_answered(case, regulation, decided + 1):
        changes = tuple(_changes(checks[-1], evolve(current, tanggal=checks[-1].tanggal)))
        kept = evolve(case, sumber_daftar_hitam={**source, "perubahan": changes} if changes else source)
        return _add_later_sanctions(kept, current, max(check.tanggal for check in checks))
    earlier = list(source.get("terdahulu", ())[:decided])
    if not current.sumber_daftar_hitam.items() <= source.items():
        dates = {name: source[name] for name in LIST_DATES if name in source}
        earlier += [{"kunjungan": visit + 1, **dates} for visit in range(len(earlier), decided)]
    if earlier:
        current = evolve(current, sumber_daftar_hitam={**current.sumber_daftar_hitam, "terdahulu": tuple(earlier)})
    return _note_days(current, regulation)


def _add_later_sanctions(decided: Case, current: Case, last_check: date) -> Case:
    """Add the sanctions that began after the last check. They change no decision, but later papers are held to them."""
    if decided.daftar_hitam is None:
        return decided
    first_days: dict[int, date] = {}
    for match in screen_bidders(evolve(current, tanggal=date.min)):
        first_days[match.number] = min(match.first, first_days.get(match.number, date.max))
    entries = list(decided.daftar_hitam)
    for number, entry in enumerate(current.daftar_hitam or (), 1):
        if first_days.get(number, date.min) > last_check and entry not in entries:
            entries.append(entry)
    source = {**decided.sumber_daftar_hitam, "sidik_entri": _digest(entries)}
    return evolve(decided, daftar_hitam=tuple(entries), sumber_daftar_hitam=source)


def _note_days(case: Case, regulation: Regulation) -> Case:
    """Record for which checks an excerpt was taken."""
    days = tuple(check.tanggal for check in _list_checks(case, regulation))
    if days == (case.tanggal,):
        return case
    return evolve(case, sumber_daftar_hitam={**case.sumber_daftar_hitam, "hari_cek": days})


def _list_checks(case: Case, regulation: Regulation) -> list[Case]:
    """Return the case as each check of its applicant sees it. Rules that give a check no day have only one."""
    if not derived_facts(regulation, case.sop) or not collect_dated_decisions(regulation):
        return [case]
    trace = PlainEvaluator().run(_compile(regulation, case.sop), memory_of(case, regulation))
    visits = [(one.rule.row.id, one.visit) for one in trace.firings]
    visits.append((trace.stage.partition(":")[2].partition("#")[0], trace.visit))
    return list_applicant_checks(case, regulation, [row for row, _ in dict.fromkeys(visits)]) or [case]


def protect_answer(stored: Mapping[str, Any], regulation: Regulation) -> Mapping[str, Any]:
    """A stored case file, marked as decided if that was without the shared list: a later one must not refuse it."""
    source, facts = stored.get("sumber_daftar_hitam", {}), derived_facts(regulation, stored["sop"])
    if not facts or "sidik_penyedia" in source:
        return stored
    firms = _firms_digest(stored.get("penyedia", ()), stored["tanggal"])
    if "daftar_hitam" in stored:
        return {**stored, "sumber_daftar_hitam": {**source, "sidik_pemohon": firms}}
    if source or not any(name in stored.get("fakta", {}) for name in facts):
        return stored
    return {**stored, "sumber_daftar_hitam": {"sidik_penyedia": firms, "sidik_entri": _digest(None)}}


def _take_excerpt(case: Case, blacklist: Blacklist) -> Case:
    entries = blacklist.about(case.penyedia)
    marks = {"sidik_penyedia": _firms_digest(case.penyedia, case.tanggal), "sidik_entri": _digest(entries)}
    return evolve(case, daftar_hitam=entries, sumber_daftar_hitam={**blacklist.source, **marks})


def _is_intact(case: Case) -> bool:
    """Whether the case has the very excerpt that was taken for these firms and this day."""
    marks = (case.sumber_daftar_hitam["sidik_penyedia"], case.sumber_daftar_hitam.get("sidik_entri"))
    return marks == (_firms_digest(case.penyedia, case.tanggal), _digest(case.daftar_hitam))


def _is_answered(case: Case, regulation: Regulation, visit: int) -> bool:
    return any(len(case.fakta.get(name) or ()) >= visit for name in derived_facts(regulation, case.sop))


def _is_decided(case: Case, regulation: Regulation, visit: int) -> bool:
    if _is_answered(case, regulation, visit):
        return True
    if not case.penyedia or "npwp" not in case.penyedia[0]:
        return False
    return entries_for_rules(case, asks_conflicts=asks_conflicts(regulation)) is not None


def _changes(decided: Case, current: Case) -> Iterator[str]:
    """Where the current list says something else about the applicant than the one that it was decided on."""
    before, now = ({match.code: match for match in screen_applicant(case)} for case in (decided, current))
    for these, others, verb in ((now, before, "memuat"), (before, now, "tidak lagi memberlakukan")):
        for code, match in these.items():
            if code not in others:
                entry = match.description
                yield f"daftar hitam kantor kini {verb} entri {entry}. Keputusan tidak diubah: periksa ulang"


def _firms_digest(firms: Any, day: object) -> str:
    return _digest([day, *((firm.get("nama"), canonical_npwp(firm.get("npwp", ""))) for firm in firms)])


def _digest(value: object) -> str:
    # The letter keeps YAML from reading it as a number.
    return "s" + sha256(json.dumps(written_value(value), sort_keys=True).encode()).hexdigest()[:12]
