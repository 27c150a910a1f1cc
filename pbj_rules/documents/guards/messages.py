"""Joins the doubts of the guards with the findings of the checks, so that one slip gives one message."""

from __future__ import annotations

import re
from collections.abc import Hashable, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.guard_terms import GuardTerms
from pbj_rules.documents.guards.declared_values import Slip
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import (
    EMPTY_TEXT,
    GARBLED_TEXT,
    MISSED_DEADLINE,
    ODD_AMOUNT,
    ODD_ID,
    ODD_QUANTITY,
    REPEATED_ROW,
    Bunyi,
    Pemeriksaan,
)
from pbj_rules.inputs.paper_keys import find_paper

__all__ = ["add_slips"]

_GROUND: Final = Bunyi("Kewajaran nilai menurut jenisnya; bukan ketentuan hukum", "")


def add_slips(
    findings: Sequence[Pemeriksaan], slips: Sequence[Slip], case: Case, terms: GuardTerms
) -> tuple[Pemeriksaan, ...]:
    """Return the findings of the checks, then those of the guards about which no check has spoken.

    A check that only sees a side effect of a slip, such as a date on a Sunday, gives way to its guard, until the case
    says why the value is right.
    """
    kept = list(findings)
    untold = []
    for slip in slips:
        if slip.is_certain or case.find_reason(slip.id) is None:
            kept = [finding for finding in kept if not (_yields(finding, terms) and _names(finding, slip.places[0]))]
        if any(_tells(finding, slip, terms) for finding in kept):
            kept = _let_checks_tell(kept, slip, terms)
        else:
            untold.append(slip)
    for slip in untold:
        reason = None if slip.is_certain else case.find_reason(slip.id)
        finding = Pemeriksaan(slip.id, "periksa", slip.message, slip.places, (_GROUND,), reason)
        kept.append(evolve(finding, slip=slip.places[0], is_certain=slip.is_certain))
    return tuple(kept)


def _let_checks_tell(findings: Sequence[Pemeriksaan], slip: Slip, terms: GuardTerms) -> list[Pemeriksaan]:
    """Return the findings, in which those about a slip name it.

    A warning about it is left out if it repeats another, or while an error about it must be settled first.
    Errors that repeat one another are joined.
    """
    is_blocked = any(finding.tingkat == "salah" and _tells(finding, slip, terms) for finding in findings)
    kept = []
    told: set[str] = set()
    for finding in findings:
        if is_blocked and _follows_from(finding, slip):
            places = (slip.places[0], *finding.conflicting)
            message = f"{finding.pesan} {slip.message}"
            finding = evolve(finding, pesan=message, tempat=places, perbaikan="", seharusnya={})
        if not _tells(finding, slip, terms):
            kept.append(finding)
            continue
        is_spare = slip.is_located and (is_blocked or finding.id in told) and _may_wait(finding)
        if not is_spare:
            told.add(finding.id)
            kept.append(_point_at(finding, slip))
    return _join_errors(kept, slip.places[0]) if slip.is_located else kept


def _follows_from(finding: Pemeriksaan, slip: Slip) -> bool:
    """A check may read a date through the schedule, under another place. It would then have lawful bids failed."""
    if not slip.quote or _names(finding, slip.places[0]) or finding.alasan is not None or not finding.takes_reason:
        return False
    is_quoted = re.search(rf"\b{slip.quote}\b", finding.pesan) is not None
    return is_quoted and bool(finding.perbaikan)


def _join_errors(findings: Sequence[Pemeriksaan], place: str) -> list[Pemeriksaan]:
    """Return the findings with one error for each check that points at a place, such as an HPS below every bid.

    It has the places of them all, so it holds back the same papers. Errors about different papers stay apart.
    """
    joined: list[Pemeriksaan] = []
    firsts: dict[Hashable, int] = {}
    for finding in findings:
        if finding.tingkat == "salah" and finding.tempat[:1] == (place,) and not finding.perbaikan:
            papers = frozenset(map(find_paper, finding.tempat))
            index = firsts.setdefault((finding.id, papers), len(joined))
            if index < len(joined):
                places = tuple(dict.fromkeys((*joined[index].tempat, *finding.tempat)))
                joined[index] = evolve(joined[index], tempat=places)
                continue
        joined.append(finding)
    return joined


def _may_wait(finding: Pemeriksaan) -> bool:
    is_about_sanction = any(place.startswith("daftar_hitam") for place in finding.tempat)
    return finding.tingkat == "periksa" and not is_about_sanction


def _point_at(finding: Pemeriksaan, slip: Slip) -> Pemeriksaan:
    """A check takes its values to be true. With an estimate that lacks a digit, it would have every bid failed."""
    place = slip.places[0]
    is_elsewhere = not _is_within(finding.tempat[0], place)
    is_about_one_paper = not finding.takes_reason or finding.id == MISSED_DEADLINE  # its first place says which
    if slip.is_located and is_elsewhere and place in finding.conflicting and not is_about_one_paper:
        others = [other for other in finding.conflicting if other != place]
        finding = evolve(finding, tempat=(place, *others), perbaikan="", seharusnya={})
    if slip.is_located and (is_elsewhere or slip.id == ODD_AMOUNT):
        finding = evolve(finding, pesan=f"{finding.pesan} {slip.message}")
    return evolve(finding, slip=place, is_certain=slip.is_certain)


def _yields(finding: Pemeriksaan, terms: GuardTerms) -> bool:
    return finding.tingkat == "periksa" and finding.id in terms.yielding_checks


def _tells(finding: Pemeriksaan, slip: Slip, terms: GuardTerms) -> bool:
    """Many checks name a firm or a NIP only to say whom they mean, so none speaks for the guards of texts."""
    if (
        slip.id in (EMPTY_TEXT, GARBLED_TEXT, ODD_ID, ODD_QUANTITY)
        or finding.alasan is not None
        or _yields(finding, terms)
    ):
        return False
    if slip.id == REPEATED_ROW:
        is_miscounted = finding.tingkat == "salah" and slip.places[0].rpartition("[")[0] in finding.conflicting
        return is_miscounted or all(_names(finding, row) for row in slip.places)
    points_at_other = not slip.is_located and finding.tempat[:1] == slip.places[1:]
    return points_at_other or _names(finding, slip.places[0])


def _names(finding: Pemeriksaan, place: str) -> bool:
    """Return whether a finding compares the value at a place, or one beneath it."""
    return any(_is_within(named, place) for named in finding.conflicting)


def _is_within(named: str, place: str) -> bool:
    return named == place or named.startswith(f"{place}.")
