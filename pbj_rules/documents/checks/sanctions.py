"""`cek_daftar_hitam`: what the blacklist says about each firm of a case, as rows that checks can read."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from functools import partial
from typing import Any, Final

from pbj_rules.documents.checks.values import CaseValues, Name
from pbj_rules.engine.case.bids import find_failure
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.evaluation.lists import find_screening_gap
from pbj_rules.engine.language.rows import Row
from pbj_rules.engine.language.statements import Subject
from pbj_rules.engine.language.tree import Kind, Type
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.sanctions.screening import Match, screen_bidders

__all__ = ["declare_screening"]

_COLUMNS: Final = {
    "nama": ("nama penyedia", Kind.TEXT),
    "kedudukan": ("kedudukan penyedia", Kind.TEXT),  # pemenang, penawar, peserta, gugur or pemohon
    "lulus_kualifikasi": ("dinyatakan lulus kualifikasi", Kind.FLAG),
    "tercantum": ("tercantum dalam daftar hitam", Kind.FLAG),  # no value where that is not known
    "keraguan": ("keraguan yang belum dijawab", Kind.TEXT),
    "entri": ("entri daftar hitam", Kind.TEXT),
    "kode": ("kode pertanyaan", Kind.TEXT),
    "mulai": ("hari pertama sanksi", Kind.DAY),
    "selesai": ("hari terakhir sanksi", Kind.DAY),
    # These stand for the places at which a listed firm is put out, and have no value.
    "digugurkan": ("pengguguran penyedia", Kind.TEXT),
    "tidak_diluluskan": ("hasil kualifikasi penyedia", Kind.TEXT),
    "dicatat_keluar": ("tanggal keluar sebagai pemenang", Kind.TEXT),
    "diganti": ("penyedia yang dipilih", Kind.TEXT),
}
_NO_PLACES: Final = dict.fromkeys(_COLUMNS, "")


def declare_screening(regulation: Regulation) -> Name:
    """A list with a row for each sanction of a firm, and one row for each firm without any."""
    columns = {name: Subject(title, Type(kind)) for name, (title, kind) in _COLUMNS.items()}
    registrations = frozenset(sop for sop in regulation.sop if derived_facts(regulation, sop))
    subject = Subject("hasil cek daftar hitam", parts=columns, many=True)
    return Name(subject, partial(_build_rows, registrations), "penyedia")


def _build_rows(registrations: Collection[str], known: CaseValues) -> tuple[Row, ...]:
    case, winner = known.case, known["pemenang"]
    matches: dict[int, list[Match]] = {}
    for match in screen_bidders(case):
        matches.setdefault(match.bidder, []).append(match)
    rows = []
    for number, firm in enumerate(case.penyedia, 1):
        path = f"penyedia[{number}]"
        role = "pemohon" if case.sop in registrations else "pemenang" if winner and winner.path == path else _role(firm)
        for row in [_match_row(match, path, role) for match in matches.get(number, ())] or [
            _clear_row(case, number, path)
        ]:
            row.update(nama=firm.get("nama"), kedudukan=role, lulus_kualifikasi=_is_qualified(firm))
            row.places = {**row.places, **_locate_cures(firm, path)}
            rows.append(row)
    return tuple(rows)


def _locate_cures(firm: Mapping[str, Any], path: str) -> dict[str, str]:
    failure = "penawaran.gugur" if firm.get("penawaran") else "pembuktian.sesuai"
    return {
        "digugurkan": f"{path}.{failure}",
        "tidak_diluluskan": f"{path}.kualifikasi.lulus",
        "dicatat_keluar": f"{path}.keluar.tanggal",
        "diganti": f"{path}.nama",
    }


def _role(firm: Mapping[str, Any]) -> str:
    if find_failure(firm) is not None:
        return "gugur"
    return "penawar" if firm.get("penawaran") else "peserta"


def _is_qualified(firm: Mapping[str, Any]) -> bool:
    """Return whether the papers of a prequalification pass the firm."""
    return firm.get("kualifikasi", {}).get("lulus") is True and firm.get("pembuktian", {}).get("sesuai") is not False


def _match_row(match: Match, path: str, role: str) -> Row:
    listed = match.is_listed
    values = {"tercantum": listed, "entri": match.description, "mulai": match.first, "selesai": match.last}
    places = _NO_PLACES | {key: f"daftar_hitam[{match.number}].{key}" for key in ("mulai", "selesai")}
    if listed and role == "penawar":  # so that the papers which name it as a reserve are held back too
        places["kedudukan"] = f"{path}.penawaran.peringkat"
    if listed:
        places["lulus_kualifikasi"] = f"{path}.nama"  # every paper that names it rests on its qualification
    if listed is None:
        values |= {"keraguan": match.doubt, "kode": match.code}
        places |= {"keraguan": f"{path}.npwp", "tercantum": f"jawaban_daftar_hitam.{match.code}"}
    return Row(values, path, places)


def _clear_row(case: Case, number: int, path: str) -> Row:
    lacking = find_screening_gap(case, number)
    values = {"tercantum": None if lacking else False, "mulai": date.min, "selesai": date.max}
    return Row(values, path, _NO_PLACES | {"tercantum": lacking})
