"""The number register as JSON (``pbj-register/1``)."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any

from pbj_rules.documents.papers.letters import IssuedPaper, Letter
from pbj_rules.store.numbers import GivenNumber

__all__ = ["format_register"]


def format_register(
    numbers: Iterable[GivenNumber], issued: Iterable[IssuedPaper], cancelled: Collection[str] = ()
) -> dict[str, Any]:
    """Return numbers and issued papers as JSON values. ``cancelled``: the case names of cancelled packages."""

    def mark(entry: dict[str, object]) -> dict[str, object]:
        return entry | {"dibatalkan": True} if entry["kasus"] in cancelled else entry

    return {
        "skema": "pbj-register/1",
        "nomor": [mark(_format_number(one)) for one in numbers],
        "terbit": [mark(_format_paper(one)) for one in issued],
    }


def _format_number(given: GivenNumber) -> dict[str, object]:
    return {
        **_format_letter(given.letter),
        "tahun": given.year,
        "nomor": given.number,
        "pasti": True,  # every number is, once given; readers of pbj-register/1 may ask
    }


def _format_paper(paper: IssuedPaper) -> dict[str, object]:
    return {
        **_format_letter(paper.letter),
        "nomor": paper.number,
        "kode": paper.code,
        "mengoreksi": paper.letter.corrects or None,
        "alasan": dict(paper.reasons),
    }


def _format_letter(letter: Letter) -> dict[str, object]:
    about = letter.package
    if about.kind == "paket":
        case = {"paket": {"kode_rup": about.code, "nama": about.name}}
    else:
        case = {"pemohon": {"nomor": about.code, "nama": about.name}}
    return {
        "kantor": letter.office,
        "naskah": letter.paper,
        "tanggal": letter.day.isoformat(),
        "kasus": letter.case,
        **case,
        "ke": letter.production,
        **({"putaran": letter.ended_round} if letter.ended_round else {}),
    }
