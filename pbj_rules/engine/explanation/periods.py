"""Says for which days a printed set of an office's rules holds."""

from __future__ import annotations

from datetime import date, timedelta

from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["describe_period"]


def describe_period(regulation: Regulation) -> str:
    """Return the sentence for the head of a rule book or a process; empty where no change is dated."""
    if not regulation.periode:
        return ""
    following = next((day for day in regulation.periode if day > (regulation.sejak or date.min)), None)
    words = "Aturan kantor ini berlaku untuk kasus bertanggal"
    if regulation.sejak is not None:
        words += f" mulai {tanggal_panjang(regulation.sejak)}"
    if following is not None:
        words += f" sampai {tanggal_panjang(following - timedelta(1))}, dan berubah pada {tanggal_panjang(following)}"
    return f"{words}."
