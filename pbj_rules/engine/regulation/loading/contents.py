"""The second reading of rule files: what they say, and whether it holds together."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any

from attrs import evolve, frozen

from pbj_rules.engine.language.tree import Kind, symbols_of
from pbj_rules.engine.regulation.deadlines import Deadline
from pbj_rules.engine.regulation.derivations import find_cycle, with_inputs
from pbj_rules.engine.regulation.files import FILES, SOP_FILE, Files
from pbj_rules.engine.regulation.known import Known
from pbj_rules.engine.regulation.loading.names import read_part
from pbj_rules.engine.regulation.loading.overlays import RuleFiles
from pbj_rules.engine.regulation.loading.sources import read_value
from pbj_rules.engine.regulation.loading.units import mark_dated_units
from pbj_rules.engine.regulation.referrals import Referral
from pbj_rules.engine.regulation.tables import Row, Sop
from pbj_rules.engine.regulation.vocabulary import Fact, Parameter
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import nearest

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.points import Standing

__all__ = ["Contents", "read_contents"]


@frozen
class Contents:
    """What rule files say: the ``entries`` of the vocabulary by kind and id, and the ``sops`` by id."""

    entries: dict[str, Any]
    sops: dict[str, Sop]


def read_contents(parts: Files, rules: RuleFiles, known: Known, problems: list[Problem]) -> Contents:
    """Return the vocabulary in ``parts`` and the SOPs of ``rules``, fully read; faults are added to ``problems``.

    Facts and parameters get the rows that read them, and parameters any stricter number that a deadline sets.
    Also checks for circular facts, and for bad references in the points of national law.
    """
    entries = _read_entries(parts, known, problems)
    sops = _read_sops(rules.files.tables, known, problems)
    problems += _check_cycle(entries["fakta"], parts)

    readers = _find_reading_rows(sops, entries["fakta"], entries["rujukan"].values())
    entries["fakta"] = _add_reading_rows(entries["fakta"], readers)
    entries["fakta"] |= _declare_stand_ins(sops)
    entries["parameter"] = _add_reading_rows(entries["parameter"], readers)
    entries["parameter"] = _tighten_parameters(entries["parameter"], entries["tenggat"].values())
    entries["parameter"] = mark_dated_units(entries["parameter"], rules.undated_parameters)

    layers = rules.sources.layers
    for point in layers.standing.values() if layers else ():
        problems += _check_anomalies(point, entries["anomali"])
        problems += _check_transition(point, sops, entries["fakta"])
        entries["fakta"] |= _ask_transition_date(point, sops, entries["fakta"])
    return Contents(entries, sops)


def _read_entries(parts: Files, known: Known, problems: list[Problem]) -> dict[str, Any]:
    """Return the entries of the vocabulary by kind and id, read in full this time.

    ``known`` is updated after each file, so that later files see the full entries of earlier ones.
    """
    for name in FILES:
        known.names |= read_part(name, parts, problems, known)  # a faulty file keeps its first reading
        known.names["anomali"] = _drop_rowless(known.names["anomali"])
    kinds = [kind for file in FILES.values() for kind in file.fields]
    return {kind: known.names[kind] for kind in kinds}


def _drop_rowless(anomalies: Mapping[str, Any]) -> dict[str, Any]:
    """An anomaly whose rows are all gone is gone with them."""
    return {name: anomaly for name, anomaly in anomalies.items() if anomaly.baris}


def _read_sops(tables: Iterable[Node], known: Known, problems: list[Problem]) -> dict[str, Sop]:
    """Return the tables that can be read, by id."""
    sops = {}
    for table in tables:
        sop_id = table.value["sop"].value
        sop = read_value(SOP_FILE, table, problems, evolve(known, sop=sop_id))
        if sop is not None:
            sops[sop.id] = sop
    return sops


def _check_cycle(facts: Mapping[str, Fact], parts: Files) -> Iterator[Problem]:
    """Yield a problem if a derived fact rests on itself."""
    cycle = find_cycle(facts)
    if not cycle:
        return
    file = parts.parts["fakta"]
    first = next(entry for entry in file.value["fakta"].value if entry.value["id"].value == cycle[0])
    derivation = first.value["turunan"]
    chain = " → ".join(f"`{name}`" for name in cycle)
    yield Problem(
        f"turunan berputar: {chain}",
        file=derivation.file or first.file or file.file,
        line=derivation.line,
        path=f"fakta {cycle[0]}",
        expected="fakta yang tidak bergantung pada dirinya sendiri",
        remedy="ubah `turunan` salah satunya agar tidak membaca yang berikutnya",
        kode="kondisi-salah",
    )


def _find_reading_rows(
    sops: Mapping[str, Sop], facts: Mapping[str, Fact], referrals: Iterable[Referral]
) -> dict[str, list[str]]:
    """Return, for each name, the ids of the rows whose rules read it. A row may be listed twice.

    The fact that decides a referral to national law counts as read by the first row of each SOP that it concerns.
    """
    readers: dict[str, list[str]] = {}
    for referral in referrals:
        readers.setdefault(referral.fakta, []).extend(_list_first_rows(referral.sop, sops))
    for sop in sops.values():
        for row in sop.baris.values():
            for name in _list_read_names(sop, row, facts):
                readers.setdefault(name, []).append(row.id)
    return readers


def _list_first_rows(sop_ids: Iterable[str], sops: Mapping[str, Sop]) -> list[str]:
    return [sops[sop_id].first.id for sop_id in sop_ids if sop_id in sops]


def _list_read_names(sop: Sop, row: Row, facts: Mapping[str, Fact]) -> list[str]:
    """Return the names that a row reads: directly, through a derived fact, or as a fact's fallback (``dari``).

    The first row of a SOP also reads the condition under which that SOP takes a referred case.
    """
    symbols = [*row.names]
    if sop.prosedur is not None and row is sop.first:
        symbols += symbols_of(sop.prosedur.jika)
    names = [symbol.name for symbol in with_inputs(symbols, facts)]
    fallbacks = [source for name in names if name in facts for source in facts[name].dari]
    return names + fallbacks


def _add_reading_rows(entries: Mapping[str, Any], readers: Mapping[str, list[str]]) -> dict[str, Any]:
    """Return facts or parameters, each with the rows that read it."""
    completed = {}
    for name, entry in entries.items():
        rows = dict.fromkeys(readers.get(name, ()))
        completed[name] = evolve(entry, baris=tuple(rows))
    return completed


def _declare_stand_ins(sops: Mapping[str, Sop]) -> dict[str, Fact]:
    """Return, by id, the facts that a case waits for where a `hasil` cannot be calculated."""
    facts = {}
    for row in (row for sop in sops.values() for row in sop.baris.values()):
        branches = [branch for decision in row.keputusan for branch in decision.cabang]
        for asked in filter(None, (stand_in for branch in branches for _, _, stand_in in branch.list_results())):
            title, kind = asked.title, asked.type.kind
            facts[asked.name] = Fact(
                id=asked.name, judul=title, tipe=kind, pertanyaan=f"{title}?", baris=(row.id,), stands_in=True
            )
    return facts


def _tighten_parameters(parameters: Mapping[str, Parameter], deadlines: Iterable[Deadline]) -> dict[str, Parameter]:
    """Mark each parameter for which a deadline sets a stricter number of days."""
    tightened = dict(parameters)
    for deadline in deadlines:
        parameter = parameters.get(deadline.parameter)
        if parameter is not None and deadline.is_stricter(parameter.nilai):
            tightened[parameter.id] = evolve(parameter, diketatkan=deadline.lama)
    return tightened


def _check_anomalies(point: Standing, anomalies: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield a problem for each unknown anomaly that a point of national law names."""
    for name in point.override.anomali:
        if name not in anomalies:
            yield point.place.at("anomali").problem(f"anomali `{name}` tidak dikenal", remedy="periksa daftar anomali")


def _check_transition(point: Standing, sops: Mapping[str, Sop], facts: Mapping[str, Fact]) -> Iterator[Problem]:
    """Yield the problems of a point's transitional article, which must name known SOPs and a date."""
    transition = point.override.peralihan
    if transition is None:
        return
    place = point.place.at("peralihan")
    for name in transition.sop:
        if name not in sops:
            yield place.at("sop").problem(f"SOP `{name}` tidak dikenal", remedy=nearest(name, sops))
    dates = _list_dates(facts)
    if transition.fakta not in dates:
        message = f"`{transition.fakta}` bukan fakta berjenis `tanggal`"
        yield place.at("fakta").problem(message, remedy=nearest(transition.fakta, dates))


def _ask_transition_date(point: Standing, sops: Mapping[str, Sop], facts: Mapping[str, Fact]) -> dict[str, Fact]:
    """Return, by id, the date fact of a point's transitional article, with the first row of each of its SOPs added.

    The date is then asked at the start of those SOPs. Empty if there is no such article or it names no date fact.
    """
    transition = point.override.peralihan
    if transition is None or transition.fakta not in _list_dates(facts):
        return {}
    fact = facts[transition.fakta]
    first_rows = _list_first_rows(transition.sop, sops)
    return {fact.id: evolve(fact, baris=(*fact.baris, *first_rows))}


def _list_dates(facts: Mapping[str, Fact]) -> list[str]:
    return [name for name, fact in facts.items() if fact.tipe is Kind.DAY]
