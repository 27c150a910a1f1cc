"""Doubts a sanction that was revoked before it began, which would clear a listed firm on every day."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from pbj_rules.documents.guards.declared_values import Slip
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import ODD_DATE
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["doubt_revocations"]


def doubt_revocations(case: Case) -> Iterator[Slip]:
    """Yield a doubt for each such entry of the blacklist that is about one of the case's firms."""
    for number, entry in enumerate(case.daftar_hitam or (), 1):
        revoked_on, start = entry.get("tanggal_status"), entry.get("mulai")
        if not isinstance(revoked_on, date) or not isinstance(start, date) or revoked_on >= start:
            continue
        if parse_status(entry.get("status")) != "dibatalkan":
            continue
        if any(compare_identities(identify(firm), identify(entry)) is not None for firm in case.penyedia):
            message = (
                f"Sanksi {entry['nama']} tertulis dicabut {tanggal_panjang(revoked_on)}, sebelum mulai berlaku "
                f"{tanggal_panjang(start)}, sehingga tidak pernah dihitung. Periksa tanggal pencabutannya."
            )
            place = f"daftar_hitam[{number}]"
            yield Slip(ODD_DATE, (f"{place}.tanggal_status", f"{place}.mulai"), message, is_located=False)
