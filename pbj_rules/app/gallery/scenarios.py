"""The cards of galeri.yaml, and the packages that start at their questions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import Any

from attrs import Factory, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.beginning import begin_named
from pbj_rules.app.workflow.known_values import list_presets
from pbj_rules.app.workflow.route_papers import add_route_papers
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.question import Question
from pbj_rules.engine.language.tree import Kind
from pbj_rules.errors import InputError
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import with_values
from pbj_rules.office.model import Office
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store.package_list.summaries import get_kind

__all__ = [
    "Scenario",
    "begin_scenario",
    "follow_later_law",
    "list_playable",
    "list_scenarios",
    "read_sample",
    "require_demo",
]


@frozen
class Scenario:
    """An entry of galeri.yaml."""

    id: str
    kelompok: str
    judul: str
    uraian: str
    tanya: str = ""
    kasus: Mapping[str, Any] = Factory(dict)
    jawaban: tuple[Any, ...] = ()
    contoh: str = ""
    awal: Mapping[str, str] = Factory(dict)
    masukan: Mapping[str, Mapping[str, Any]] = Factory(dict)
    keputusan: Sequence[str] = ()
    hasil: Sequence[Mapping[str, Any]] = ()
    isi: Mapping[str, Any] = Factory(dict)
    nasional: Mapping[str, str] = Factory(dict)


@cache
def list_scenarios() -> Mapping[str, Scenario]:
    """Return the shipped scenarios by id."""
    data: Any = read_file(Path(__file__).with_name("galeri.yaml")).plain()
    found = {}
    for group, entries in data["kelompok"].items():
        for name, entry in entries.items():
            case = entry["kasus"] = entry.get("kasus") or (_rewind_sample(entry) if "tanya" in entry else {})
            if "paket" in case:
                case["paket"] = data["paket"] | case["paket"]
            found[name] = Scenario(name, group, **entry | {"jawaban": tuple(entry.get("jawaban", ()))})
    return found


def read_sample(name: str) -> dict[str, Any]:
    """Return a case file of ``samples``; without a folder, of ``mulai``."""
    path = name if "/" in name else f"mulai/{name}"
    file: Any = read_file(samples_directory() / f"{path}.yaml").plain()
    return dict(file)


def follow_later_law(name: str, file: dict[str, Any], day: date) -> dict[str, Any]:
    """Return a sample with what the law of a later day demands of it."""
    data: Any = read_file(Path(__file__).with_name("galeri.yaml"), cached=True).plain()
    for change in data["digeser"]:
        if name not in change["contoh"] or day.isoformat() < str(change["sejak"]):
            continue
        values = dict(change.get("isi", {}))
        for number, bidder in enumerate(file.get("penyedia", ()), 1):
            if not bidder.get("penawaran", {}).get("gugur"):
                for place, value in change.get("peserta_lulus", {}).items():
                    values[f"penyedia[{number}].{place}"] = value
        file = with_values(file, values)
    return file


def _rewind_sample(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return a scenario's sample as it stood at its question, without dates, so that it can start today."""
    sample = read_sample(entry["contoh"])
    for place, value in entry.get("awal", {}).items():
        following = entry["masukan"][place].get("pilihan", {}).get(value, {})
        sample = with_values(sample, {place: value, **following})
    facts = dict(takewhile(lambda fact: fact[0] != entry["tanya"], sample.get("fakta", {}).items()))
    case = {"sop": sample["sop"], "fakta": facts}
    if "paket" in sample:
        kept = ("nama", "jenis", "pagu", "hps", "metode_pemilihan")
        case["paket"] = {name: sample["paket"][name] for name in kept if f"paket.{name}" != entry["tanya"]}
    elif "penyedia" in sample:
        case["penyedia"] = sample["penyedia"]
    return case


def list_playable(office: Office) -> list[Scenario]:
    """Return the cards, unless the office has a regulation of its own, which none of them follows."""
    return [] if office.stands_alone else list(list_scenarios().values())


def require_demo(office: Office) -> None:
    """Raise InputError for a real office, because a package can never be deleted."""
    if not office.profile.examples.is_demo:
        remedy = "untuk berlatih, jalankan `pbj serve` tanpa `--kantor`"
        raise InputError.of("paket contoh hanya dibuka di kantor contoh", remedy=remedy, kode="pemakaian-salah")


def begin_scenario(session: Session, who: str, scenario: Scenario, answer: int | None = None) -> Package:
    """Store a scenario as a new package: at its question, or with its nth answer. Raises InputError.

    No page offers this; programs that were written for an earlier release post it.
    """
    office, today = session.office(), session.now().date()
    require_demo(office)
    case, question = _start_case(office, scenario, today)
    answers = dict(enumerate(_list_answers(scenario, question, today)))
    if answer is not None and answer not in answers:
        raise InputError.of("skenario ini tidak mempunyai jawaban itu", kode="pemakaian-salah")
    if answer is not None and answers[answer] is not None:
        case = office.engine.answer(case, question.fakta, answers[answer])
    file = add_route_papers(office, case).to_dict()
    if get_kind(case.sop) == "paket":  # as any new procurement, so that its dates are proposed
        file = with_values(file, list_presets(office, file))
    return begin_named(session, who, file, case.kasus)


def _start_case(office: Office, scenario: Scenario, today: date) -> tuple[Case, Question]:
    file = {**scenario.kasus, "kasus": f"Contoh: {scenario.judul}", "tanggal": today}
    if "paket" in file:
        file["paket"] = file["paket"] | {"tahun_anggaran": today.year}
    case = office.sample_engine.read(file)
    for question in office.engine.questions(case, optional=True):
        if question.fakta == scenario.tanya:
            return case, question
    remedy = "aturan yang berlaku sudah berbeda; pilih contoh lain"
    raise InputError.of("contoh ini tidak sampai pada pertanyaannya", remedy=remedy, kode="fakta-tidak-ditanyakan")


def _list_answers(scenario: Scenario, question: Question, today: date) -> list[Any]:
    given = scenario.jawaban or ((True, False) if Kind(question.tipe) is Kind.FLAG else question.pilihan)
    return [today + timedelta(one["hari"]) if isinstance(one, Mapping) else one for one in given]
