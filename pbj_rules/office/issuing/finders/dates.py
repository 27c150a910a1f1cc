"""Doubts about the number and the date of a paper, and about who held office on that date."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from datetime import date, timedelta
from functools import partial
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.case.parts import PROPOSED
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.checking.questions import list_slipped_days, name_slipped_day
from pbj_rules.office.issuing.backdating import list_overtaken
from pbj_rules.office.issuing.doubts import (
    BACKDATED,
    DATE,
    NUMBER,
    OFFICIAL,
    VACANT,
    Candidate,
    Doubt,
    Subject,
)
from pbj_rules.office.issuing.former_officials import describe_former_officials
from pbj_rules.office.issuing.vacancies import list_vacancies
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.budget_years import find_budget_year
from pbj_rules.values.formatting import kapital_awal, tanggal_panjang

_MANY_MONTHS: Final = timedelta(days=270)  # a late receipt of December stays quiet
_UNSTATED_DAY: Final = "sebelum hari ini, padahal tanggal itu tidak diketik dan keputusannya diambil menurut hari itu"


def find_odd_numbers(subject: Subject) -> Iterator[Doubt]:
    """Yield what the register says against each paper's number."""
    for paper in subject.papers:
        if paper.number_doubt:
            yield Doubt(NUMBER, paper.number_doubt, (paper.name,))


def find_odd_dates(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper that is dated in the future, outside its budget year, or far back."""
    view = subject.binding.prepared
    payments = subject.templates.definitions.payments.papers
    purchase_order = load_definition()["butir"]["naskah"]
    is_purchase = any(production.id == purchase_order for production in view.productions)
    later_days = _find_far_later_days(subject)
    questioned_days = _list_questioned_days(subject)
    for paper in subject.papers:
        if paper.day is None:
            continue
        needs_budget = is_purchase or paper.key.id in payments
        last_year = partial(_find_contract_year, subject, paper)
        oddities = ["sesudah hari ini"] if paper.day > subject.today else []
        odd_years = _list_odd_years(paper.day, view.typed, last_year, needs_budget=needs_budget)
        if paper.day not in questioned_days:
            oddities += odd_years
        level = Level.ASK if oddities and paper in subject.new else Level.NOTE  # what follows is true as recorded
        places: tuple[str, ...] = ()
        if _is_backdated_by_default(subject, paper):
            oddities.append(_UNSTATED_DAY)
            places = (f"{paper.key.place}.tanggal",)
        if latest := later_days.get(paper.name):
            oddities.append(f"jauh sebelum naskah terakhir dalam deretnya ({tanggal_panjang(latest)})")
        if oddities:
            text, day = f"bertanggal {tanggal_panjang(paper.day)}, {' dan '.join(oddities)}", paper.day.isoformat()
            is_about_year = bool(odd_years) or paper.day.year > subject.today.year  # one wrong year is one question
            key = name_question(DATE, *odd_years, paper.day.year if is_about_year else day)
            doubt = Doubt(DATE, text, (paper.name,), day=day, places=places, level=level, key=key)
            yield _join_slip(doubt, subject.get_view(paper), paper)


def _join_slip(doubt: Doubt, view: CaseView, paper: Candidate) -> Doubt:
    """Return a doubt about a date as part of the question about the mistyped date that it is, or that it follows."""
    is_typed = read_place(view.entered, f"{paper.key.place}.tanggal") is not None
    for place, slipped in list_slipped_days(view.findings, view.entered).items():
        if slipped == paper.day or not is_typed:
            # A reason for the slip, or for an error that tells it, is an answer.
            reasons = (finding.alasan for finding in view.findings if finding.slip and place in finding.tempat)
            return evolve(doubt, key=name_slipped_day(place, slipped), answer=next(filter(None, reasons), ""))
    return doubt


def _list_questioned_days(subject: Subject) -> set[date | None]:
    """Return the days of the papers whose budget year a finding already asks about."""
    about_year = subject.templates.definitions.findings.about_year
    days = set()
    for paper in subject.papers:
        for finding in subject.get_view(paper).findings:
            if finding.id in about_year and paper.key in map(find_paper, finding.tempat):
                days.add(paper.day)
    return days


def _find_far_later_days(subject: Subject) -> dict[str, date]:
    """Return the latest date in the series of each new paper that lies so far behind that its year may be mistyped."""
    old_days = []
    for paper in subject.papers:
        is_new = paper.key not in subject.binding.in_force
        if is_new and paper.day is not None and paper.day < subject.today - _MANY_MONTHS:
            old_days.append((paper, paper.day))
    if subject.kept is None or not old_days:
        return {}
    from pbj_rules.store.counting.counters import find_counter  # a host's own register needs no store
    from pbj_rules.store.series import find_latest_day
    from pbj_rules.store.units import Roster

    connection = subject.kept.connection
    newest = find_latest_day(connection, None, subject.today)
    old_days = [(paper, day) for paper, day in old_days if newest is not None and day < newest - _MANY_MONTHS]
    if not old_days:  # which spares asking each series
        return {}
    roster = Roster.load(connection)
    latest_by_series: dict[Hashable, date | None] = {}  # under one book, a whole set has the same series
    graphs = {view: view.papers.build_graph() for view in {subject.get_view(paper) for paper, _ in old_days}}
    later_days = {}
    for paper, day in old_days:
        graph = graphs[subject.get_view(paper)]
        letter = graph.register.letter(graph.produced[paper.key], day)
        counter = find_counter(roster, graph.profile, letter.office, letter.paper, day.year)
        if counter.key not in latest_by_series:
            latest_by_series[counter.key] = find_latest_day(connection, counter, subject.today)
        latest = latest_by_series[counter.key]
        if latest is not None and day < latest - _MANY_MONTHS:
            later_days[paper.name] = latest
    return later_days


def _is_backdated_by_default(subject: Subject, paper: Candidate) -> bool:
    """Return whether a new paper's decision was taken as of a past day that nobody gave it."""
    if not subject.binding.prepared.bears_decision_day(paper.key.id) or paper not in subject.new:
        return False
    corrected = subject.binding.in_force.get(paper.key)
    if corrected is not None and corrected.letter.day == paper.day:
        return False
    is_typed = read_place(subject.binding.prepared.typed, f"{paper.key.place}.tanggal") is not None
    return not is_typed and paper.day is not None and paper.day < subject.today


def _find_contract_year(subject: Subject, paper: Candidate) -> int:
    """Return the last year in which a paper that follows the contract is to be expected; 0 for any other paper.

    The contract's end counts with its addenda, and with its maintenance once the work is handed over.
    """
    definitions = subject.templates.definitions
    terms, contract = definitions.stages.execution, definitions.winner.contract
    graph = subject.get_view(paper).papers.build_graph()
    made = graph.produced.get(paper.key)
    if terms is None or made is None or contract not in graph.fields.shared:
        return 0
    holder = graph.typed.holder(contract)
    if made.id == holder or (made.index is not None and holder not in made.earlier):
        return 0
    entries = graph.get_shared(contract)
    agreed = entries.read(terms.end) if terms.end in entries.names else None
    if not isinstance(agreed, date) or agreed.year > find_budget_year(graph.case.paket, graph.case.tanggal):
        return 0  # its own term is in doubt
    end = agreed
    for number in graph.typed.list_in_order(terms.amendment):
        amended = graph.get_record(terms.amendment, number).get(terms.new_end)
        if isinstance(amended, date):
            end = max(end, amended)
    maintenance = entries.read(terms.maintenance) if terms.maintenance in entries.names else None
    if made.id in terms.after_handover and isinstance(maintenance, int):
        end += timedelta(days=maintenance)
    return end.year


def _list_odd_years(day: date, case: Case, find_last_year: Callable[[], int], *, needs_budget: bool) -> list[str]:
    """Return what is odd about the year of a paper's date.

    ``find_last_year``: gives the year until which its contract runs. ``needs_budget``: it spends money, so it cannot
    precede the budget year.
    """
    oddities: list[str] = []
    if not (case.paket.get("tahun_anggaran") or case.paket.get(PROPOSED)):  # its papers print no budget year
        return oddities
    year = find_budget_year(case.paket, case.tanggal)
    is_early_tender = day.year == year - 1 and case.tanggal.year < year and not needs_budget
    if day.year < year and not is_early_tender:
        oddities.append(f"sebelum Tahun Anggaran {year}")
    if day.year > year and not case.paket.get("tahun_jamak") and day.year > find_last_year():
        oddities.append(f"di luar Tahun Anggaran {year}")
    return oddities


def find_backdated_papers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each first issue that is dated before issued papers whose values it changes."""
    for paper in subject.papers:
        if paper.day is None or paper.key in subject.binding.in_force:
            continue
        overtaken = list_overtaken(subject.binding, paper.key, paper.day)
        if overtaken:
            names = "; ".join(overtaken)
            text = f"Tanggal {tanggal_panjang(paper.day)} mendahului naskah terbit yang nilainya ikut berubah: {names}"
            advice = "Bila tanggalnya keliru, perbaiki; naskah yang sudah terbit tetap seperti ketika terbit"
            yield Doubt(BACKDATED, f"{text}. {advice}", (paper.name,))


def find_former_officials(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each official whom a paper names although the profile has them out of office on its date."""
    for paper in subject.new:
        if paper.day is None:
            continue
        for text in describe_former_officials(subject.binding, paper.key, paper.day):
            yield Doubt(OFFICIAL, text, (paper.name,))


def find_vacant_posts(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each signer whom a paper cannot name, as the post has terms and none includes its date."""
    for paper in subject.new:
        if paper.day is None:
            continue
        for place, reason in list_vacancies(subject.get_view(paper), paper.key, paper.day):
            sentence = kapital_awal(reason)
            text = f"{sentence}. Sebutkan siapa yang menandatangani"
            remedy = f"isi `{place}`, atau catat penggantinya dalam profil"
            warning = f"{sentence}, sehingga namanya tidak tercetak; {remedy}"
            yield Doubt(VACANT, text, (paper.name,), places=(place,), warning=warning)
