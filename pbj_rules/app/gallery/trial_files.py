"""The case that a sample page shows, as a file to keep and as a package to practise on."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from attrs import evolve

from pbj_rules.app.gallery.scenarios import Scenario, require_demo
from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.beginning import begin_named
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.writer import TypedText, case_text
from pbj_rules.engine.result import FALSE_PREMISE
from pbj_rules.inputs.paper_entries import list_copies
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.parts import OfficeParts

__all__ = ["begin_practice", "drop_unused", "write_case_file"]


def drop_unused(office: OfficeParts, case: Case, typed: Collection[str]) -> Case:
    """Return a sample without the answers and papers that only its other outcomes use. ``typed`` places stay."""
    result = office.engine.evaluate(case)
    if not result.menunggu:
        visits = Counter(fact for decision in result.keputusan for fact in decision.fakta)
        answers = {}
        for fact, given in case.fakta.items():
            if f"fakta.{fact}" in typed or visits[fact]:
                answers[fact] = given[: visits[fact] or 1]
        shorter = evolve(case, fakta=answers)
        again = office.engine.evaluate(shorter)
        if (again.keputusan, again.dokumen) == (result.keputusan, result.dokumen):  # else a paper's condition reads one
            case = shorter
    # What only an unused entry read is unused in its turn.
    while unused := _list_unwanted(office, case).difference(typed):
        whole = case.to_dict()
        file = with_values(whole, dict.fromkeys(sorted(unused)))
        for paper, entries in whole["isian"].items():
            if entries and not file["isian"].get(paper):  # an empty entry would ask for its paper
                file["isian"].pop(paper, None)
        shorter = office.engine.read(file)
        if shorter == case:
            break
        case = shorter
    return case


def _list_unwanted(office: OfficeParts, case: Case) -> set[str]:
    """Return the entries that no paper prints, and those that ask for a paper which the decisions rule out."""
    prepared = CaseView.of(office, case)
    places = set(prepared.list_unused_places())
    for finding in prepared.findings:
        paper = find_paper(finding.tempat[0]) if finding.id == FALSE_PREMISE else None
        if paper is not None and office.templates.fields.papers[paper.id].extra is not None:
            places.add(f"isian.{paper.id}")
    return places


def write_case_file(office: OfficeParts, scenario: Scenario, case: Case) -> tuple[str, bytes]:
    """Return the name and the content of a YAML file that `pbj run` reads as this case."""
    file = case.to_dict()
    for place, entry in scenario.masukan.items():
        text = value_at(file, place)
        if isinstance(text, str) and not entry.get("tanggal"):
            file = with_values(file, {place: TypedText(text)})
    heading = {key: file[key] for key in ("kasus", "sop", "regulasi", "tanggal", "fakta") if key in file}
    name = f"{case.kasus}.yaml"
    own_office = "" if office.profile.examples.is_demo else " --kantor FOLDER-KANTOR"
    comments = (
        f"# Contoh: {scenario.judul}. Orang, nomor, dan nilainya rekaan.\n"
        f"# Jalankan: pbj run {name}{own_office} --out keluaran\n"
    )
    return name, (comments + case_text(heading | file)).encode()


def begin_practice(session: Session, who: str, case: Case) -> Package:
    """Store a case as a new package of the example office. Raises InputError.

    The register numbers its papers: with the sample's own numbers, a second such package could issue nothing.
    """
    office = session.office()
    require_demo(office)
    numbers: dict[str, None] = {}
    for paper in {made.id for made in CaseView.of(office, case).productions}:
        for _, place, entries in list_copies(case.isian, paper):
            if entries.get("nomor") is not None:
                numbers[f"{place}.nomor"] = None
    return begin_named(session, who, with_values(case.to_dict(), numbers), case.kasus)
