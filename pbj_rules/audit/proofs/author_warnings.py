"""What `pbj check` tells an author about rules that load, but may not do what was meant."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from itertools import pairwise
from pathlib import Path
from typing import Any

from pbj_rules.audit.proofs.prover import Prover
from pbj_rules.audit.proofs.witnesses import Witnesses
from pbj_rules.documents.schedule.planning import Time
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.language.tree import symbols_of
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.derivations import reads_day
from pbj_rules.engine.regulation.flow import find_reachable, successors
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Bypass, Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.errors import PbjError, Problem
from pbj_rules.inputs.declarations import Position

__all__ = ["list_author_warnings"]


def list_author_warnings(regulation: Regulation, folder: Path) -> Iterator[Problem]:
    """Yield the doubts about what the files in ``folder`` write, each at its file and line."""
    prover = Prover(regulation, Enumeration(regulation))
    for bypass in regulation.bypasses:
        yield from _describe_bypass(bypass, prover.witnesses)
    yield from _find_idle_changes(regulation)
    for sop in regulation.sop.values():
        reached = find_reachable([sop.first.id], lambda row_id: successors(regulation.row(row_id)))
        for row in sop.baris.values():
            if row.id not in reached:
                message = f"menurut `{regulation.id}` tidak ada jalan ke baris ini"
                yield Problem(message, row.file, row.line, f"baris {row.id}", remedy="periksa cabang yang menujunya")
            for problem in (*_find_hidden_outputs(row, regulation), *_find_empty_duration(row, regulation)):
                if Path(problem.file or "").parent == folder:
                    yield problem
            for number, decision in enumerate(row.keputusan):
                own = [
                    place for place in _list_places(row, decision, regulation) if Path(place[0] or "").parent == folder
                ]
                if not own:
                    continue
                for message, remedy in (*_prove_decision(prover, row, number), *_doubt_day(row, decision, regulation)):
                    yield Problem(message, *own[0], f"baris {row.id}", remedy=remedy)


def _find_idle_changes(regulation: Regulation) -> Iterator[Problem]:
    """A number that its rows no longer read, or a row's time whose limit is a parameter, changes less than it seems."""
    shipped = shipped_regulations().get(regulation.id)
    for name, parameter in shipped.parameter.items() if shipped else ():
        setting = regulation.setelan.get(("parameter", name))
        if setting and parameter.baris and name in regulation.parameter and not regulation.parameter[name].baris:
            message = f"`{name}` diubah, tetapi tidak lagi dibaca cabang mana pun"
            yield Problem(message, setting.file, setting.line, remedy="pakai parameter itu dalam `jika`")
    for bound in regulation.tenggat.values():
        row, enacted = regulation.row(bound.baris), shipped.find_row(bound.baris) if shipped else None
        deadline = bound if bound.parameter else regulation.tenggat.get("".join(bound.sejak[:1]), bound)
        is_set = ("parameter", deadline.parameter) in regulation.setelan
        if deadline.parameter and enacted and row.waktu != enacted.waktu and not is_set:
            message = f"waktu baris ini diubah, tetapi tenggat `{deadline.id}` tetap {deadline.lama} hari"
            yield Problem(message, *row.duration_at, f"baris {row.id}", remedy=f"ubah parameter `{deadline.parameter}`")


def _list_places(row: Row, decision: Decision, regulation: Regulation) -> Iterator[Position]:
    """Yield where its conditions stand, where it was changed, and where the facts that it reads are declared."""
    yield from (branch.written_at for branch in decision.cabang)
    yield row.written_at
    yield from (regulation.fakta[symbol.name].written_at for symbol in decision.fakta)


def _doubt_day(row: Row, decision: Decision, regulation: Regulation) -> Iterator[tuple[str, str]]:
    """Staff date only a paper that is made. If that depends on the date, the case's first day decides unasked."""
    if decision.hari is None:
        return
    paper = decision.hari.naskah
    is_conditional = any(made.id == paper and made.jika is not None for made in row.dokumen)
    read = [symbol for branch in decision.cabang for symbol in symbols_of(branch.jika)]
    if is_conditional and reads_day(read, regulation.fakta):
        message = (
            f"hasil keputusan `{decision.id}` bergantung pada tanggal `{paper}`, yang tidak selalu dibuat. "
            "Selama tanggal itu tidak diketik, tanggal kasus dipakai, sehingga naskahnya dapat terlewat"
        )
        yield message, "tanyakan harinya sebagai fakta bertipe `tanggal`, atau buat naskah itu pada setiap hasil"


def _prove_decision(prover: Prover, row: Row, number: int) -> Iterator[tuple[str, str]]:
    decision = row.keputusan[number]
    try:
        for gap in prover.gaps(row, number, decision):
            message = f"celah dalam keputusan `{decision.id}`: ada kasus yang tidak memenuhi cabang mana pun"
            yield message, _show_case(gap.kasus)
        for overlap in prover.overlaps(row, number, decision):
            yield f"cabang `{'` dan `'.join(overlap.cabang)}` tumpang tindih", _show_case(overlap.kasus)
        for dead in prover.dead_branches(row, number, decision) if decision.is_ordered else ():
            reason = "cabang di atasnya selalu mendahuluinya, atau syaratnya mustahil"
            remedy = "tulis syarat yang lebih sempit lebih dahulu, dan periksa batas-batasnya"
            yield f"cabang `{dead.cabang}` tidak pernah berlaku, karena {reason}", remedy
    except PbjError as error:  # too large to prove is not wrong
        yield f"keputusan `{decision.id}` tidak dapat diperiksa", str(error)


def _describe_bypass(bypass: Bypass, witnesses: Witnesses) -> Iterator[Problem]:
    rows = [witnesses.regulation.row(row_id) for row_id in bypass.baris]
    branches = (branch for decision in rows[0].keputusan for branch in decision.cabang)
    conditions = [branch.jika for branch in branches if branch.aturan == bypass.aturan]
    for row, following in pairwise(rows):
        conditions += dict(witnesses.ways[0].steps(row, finishing=True)).get(following.label, ())
    values = witnesses.values(rows[0], 0, tuple(conditions))
    if values is not None:
        advice = "baris sisipan yang tidak dituju cabang mana pun dilalui semua jalan"
        example = _show_case(witnesses.named("terlewat", rows[0], values))
        yield Problem(bypass.message, bypass.file, bypass.line, remedy=f"{advice}. {example}")


def _find_hidden_outputs(row: Row, regulation: Regulation) -> Iterator[Problem]:
    made = {None, *(paper.id for paper in row.dokumen)}
    is_as_printed = row.output_at[0] == row.papers_at[0] == regulation.sop[row.sop].file
    if is_as_printed and any(item.dokumen not in made for item in row.output):  # it may pass on another row's paper
        made |= {paper.id for other in regulation.rows() for paper in other.dokumen}
        if regulation.pengecualian:  # that row may be repealed; the regulation beneath is checked too
            return
    for name in dict.fromkeys(item.dokumen for item in row.output if item.dokumen not in made):
        message = f"`dokumen` menutupi `output`: naskah `{name}` tidak lagi dibuat"
        remedy = f"tambahkan `{{id: {name}}}` pada `dokumen`"
        for place in dict([row.output_at, row.papers_at]).items():
            yield Problem(message, *place, f"baris {row.id}", remedy=remedy)


def _find_empty_duration(row: Row, regulation: Regulation) -> Iterator[Problem]:
    if row.waktu.casefold() not in ("", "-", "n/a") and Time.of(row, regulation.satuan_waktu).word is None:
        message = f"waktu “{row.waktu}” tidak dihitung dalam jadwal"
        remedy = "tulis angka dan satuannya, mis. `2 hari kerja`, atau tambahkan `satuan_waktu`"
        yield Problem(message, *row.duration_at, f"baris {row.id}", remedy=remedy)


def _show_case(case: Mapping[str, Any]) -> str:
    return f"Contoh kasus: {json.dumps(case, ensure_ascii=False, default=str)}"
