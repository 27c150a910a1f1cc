"""Warns where a paper prints a day on which its decision would have fallen otherwise.

This concerns packages that keep older rules, which decide everything on the day of the case.
"""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve

from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.schedule.usual_way import evaluate_under
from pbj_rules.engine.evaluation.decision_days import dates_a_decision
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import MISDATED_DECISION, Bunyi, Pemeriksaan
from pbj_rules.values.formatting import tanggal_panjang


def find_misdated_decisions(engine: Engine, graph: ValueGraph) -> Iterator[Pemeriksaan]:
    """Yield a `periksa` finding for each such paper."""
    for paper in graph.papers:
        if paper.id not in graph.profile.templates.definitions.papers.dated_by_case:
            continue
        decided = graph.variables.get_decision_day(paper)
        printed = graph.typed.get_date(paper.id, paper.number) or decided
        if printed == decided:
            continue
        program = engine.choose_program(graph.case)
        if dates_a_decision(paper.id, program.regulation):
            continue  # only an issued paper can then have another day, and that waits for its correction
        result = evaluate_under(engine, program, evolve(graph.case, tanggal=printed))
        outcomes = {one.id: (one.nilai, one.hasil) for one in result.keputusan}
        for name in graph.fields.papers[paper.id].decisions:
            kept = paper.conclusions.standing[name]
            if outcomes.get(name) != (kept.nilai, kept.hasil):
                message = (
                    f"{paper.title} bertanggal {tanggal_panjang(printed)}, tetapi keputusannya diambil menurut keadaan "
                    f"{tanggal_panjang(decided)}. Pada tanggal naskah itu hasilnya lain. Periksa ulang, lalu pakai "
                    "aturan terbaru untuk paket ini."
                )
                place = graph.typed.locate(paper.id, paper.number)
                places = (place, f"{place}.tanggal", "tanggal")
                basis = (Bunyi(kept.baris, kept.rumusan),)
                yield Pemeriksaan(MISDATED_DECISION, "periksa", message, places, basis, None)
