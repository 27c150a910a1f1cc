"""Gives a case the entries of a shared list that concern its firms.

The excerpt is part of the case, so evaluation stays pure and a stored case keeps what it was decided on. It is taken
anew at each reading until a decision rests on it; after that a newer list only adds a warning.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from attrs import evolve

from pbj_rules.engine.case.model import Case, written_value
from pbj_rules.engine.sanctions.screening import entries_for_rules, screen_applicant
from pbj_rules.values.npwp import canonical_npwp

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.model import Regulation
    from pbj_rules.engine.sanctions.blacklist import Blacklist

__all__ = ["attach_excerpt", "derived_facts", "protect_answer"]


def derived_facts(regulation: Regulation, sop: str) -> list[str]:
    """The facts that the rows of an SOP may derive from the blacklist."""
    derived = (fact for fact in regulation.fakta.values() if fact.lookups)
    return [fact.id for fact in derived if any(row.startswith(f"{sop}/") for row in fact.baris)]


def attach_excerpt(case: Case, blacklist: Blacklist | None, regulation: Regulation) -> Case:
    """The case with its excerpt of the shared list. One that brings its own list keeps it."""
    source = case.sumber_daftar_hitam
    if "sidik_penyedia" not in source:
        if blacklist is None or case.daftar_hitam is not None:
            return case
    elif case.daftar_hitam and source.get("sidik_entri") != _digest(case.daftar_hitam):
        return evolve(case, sumber_daftar_hitam={})  # somebody edited the entries: now the list is their own
    elif _is_intact(case):
        if blacklist is None:
            return case
        if _is_decided(case, regulation):
            kept = {key: value for key, value in source.items() if key != "perubahan"}
            changes = tuple(_changes(case, _take_excerpt(case, blacklist)))
            return evolve(case, sumber_daftar_hitam={**kept, "perubahan": changes} if changes else kept)
    if blacklist is None or not (case.penyedia or derived_facts(regulation, case.sop)):
        return evolve(case, daftar_hitam=None, sumber_daftar_hitam={})
    return _take_excerpt(case, blacklist)


def protect_answer(stored: Mapping[str, Any], regulation: Regulation) -> Mapping[str, Any]:
    """A stored case file, marked as decided if it was answered without a list: a later one must not refuse it."""
    if "daftar_hitam" in stored or "sumber_daftar_hitam" in stored:
        return stored
    if not any(name in stored.get("fakta", {}) for name in derived_facts(regulation, stored["sop"])):
        return stored
    marks = {"sidik_penyedia": _firms_digest(stored.get("penyedia", ()), stored["tanggal"])}
    return {**stored, "sumber_daftar_hitam": {**marks, "sidik_entri": _digest(None)}}


def _take_excerpt(case: Case, blacklist: Blacklist) -> Case:
    entries = blacklist.about(case.penyedia)
    marks = {"sidik_penyedia": _firms_digest(case.penyedia, case.tanggal), "sidik_entri": _digest(entries)}
    return evolve(case, daftar_hitam=entries, sumber_daftar_hitam={**blacklist.source, **marks})


def _is_intact(case: Case) -> bool:
    """Whether the case has the very excerpt that was taken for these firms and this day."""
    marks = (case.sumber_daftar_hitam["sidik_penyedia"], case.sumber_daftar_hitam.get("sidik_entri"))
    return marks == (_firms_digest(case.penyedia, case.tanggal), _digest(case.daftar_hitam))


def _is_decided(case: Case, regulation: Regulation) -> bool:
    facts = derived_facts(regulation, case.sop)
    if any(name in case.fakta for name in facts):
        return True
    return bool(facts and case.penyedia) and "npwp" in case.penyedia[0] and entries_for_rules(case) is not None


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
