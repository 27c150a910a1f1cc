"""Which findings reach a paper, and whether each stops it, asks, or is only noted there."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import evolve

from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.homes import Prints, select_findings
from pbj_rules.documents.papers.parties import find_signers
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.engine.result import EVERY_PAPER, UNCERTAIN_TEMPLATE, Pemeriksaan
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.issuing.doubts import Candidate


def weigh_findings(view: CaseView, paper: Candidate, terms: FindingTerms) -> Iterator[tuple[Pemeriksaan, Level]]:
    """Yield the findings that reach a paper, each as it stands there and with its level."""
    if not view.findings:
        return
    production = paper.made.production
    signers = find_signers(view.case, view.profile, production, paper.made.context["tanggal"])
    prints = match_printed(production, paper.made.compiled, view.profile.templates, signers)
    for finding in view.findings:
        listed = _find_listed_level(finding, view, paper, terms)
        is_impossible = finding.id in terms.impossible and _has_proposed_day(view, paper, finding)
        is_stopped = listed is Level.STOP and _is_stopped(view, paper, finding, prints)
        if is_stopped or (is_impossible and listed is Level.ASK):
            yield finding, Level.STOP
            continue
        for shown in select_findings([finding], production, prints, view.papers, view.weigh_finding):
            has_slip = bool(finding.slip) and (finding.slip == EVERY_PAPER or prints(finding.slip))
            is_own = paper.key in map(find_paper, finding.tempat[:1]) and not view.rests_on_leftover(finding)
            asks = listed is Level.ASK and (is_own or not view.is_later_matter(finding, production, prints))
            yield shown, _weigh_shown(shown, has_slip=has_slip, asks=asks and not _is_about_absent(view, finding))


def _is_about_absent(view: CaseView, finding: Pemeriksaan) -> bool:
    """Return whether a finding is only about blanks of papers that the case does not make, as of an earlier stage."""
    made = {production.id for production in view.productions} | view.profile.templates.fields.shared.keys()
    entries = {place: key for place in finding.tempat if (key := find_paper(place))}
    absent = [place for place, key in entries.items() if key.id not in made and read_place(view.entered, place) is None]
    return bool(entries) and len(absent) == len(entries)


def _is_stopped(view: CaseView, paper: Candidate, finding: Pemeriksaan, prints: Prints) -> bool:
    """Return whether a warning that stops reaches a paper.

    One about a paper's own entry stops that paper, and those that print or read the entry, as a receipt reads what
    arrived. Any other reaches as far as an error.
    """
    place = next(iter(finding.tempat), "")
    owner = find_paper(place)
    if owner is None or owner.id in view.profile.templates.fields.shared or not finding.takes_reason:
        error = evolve(finding, tingkat="salah", alasan=None)
        selected = select_findings([error], paper.made.production, prints, view.papers, view.weigh_finding)
        return any(shown.tingkat == "salah" for shown in selected)
    if owner == paper.key:
        return True
    entry = index_place(place)
    read = (index_place(source.place) for source in paper.sources)
    return any(entry == source or entry.startswith(f"{source}[") for source in read)


def _find_listed_level(finding: Pemeriksaan, view: CaseView, paper: Candidate, terms: FindingTerms) -> Level:
    """Return the level that the definitions give a warning on one paper. An error has none there."""
    if finding.tingkat != "periksa" or paper.key.id in terms.noted_on.get(finding.id, ()):
        return Level.NOTE
    templates, production = view.profile.templates, paper.made.production
    if finding.id == UNCERTAIN_TEMPLATE:
        chosen = templates.choose_file(production.id, production.conclusions.decisions)
        if chosen != templates.files[production.id]:  # the shipped template stands in, and is true
            return Level.NOTE
    charged = f"{paper.key.place}.{templates.definitions.payments.charged}"
    if finding.id in terms.about_year and read_place(view.entered, charged) is not None:
        return Level.NOTE  # typing the year that is charged was the answer
    return terms.get_level(finding.id)


def _has_proposed_day(view: CaseView, paper: Candidate, finding: Pemeriksaan) -> bool:
    """Return whether a finding compares a paper's own date, which nobody typed."""
    own_days = [place for place in finding.tempat if find_paper(place, "tanggal") == paper.key]
    return bool(own_days) and read_place(view.entered, own_days[0]) is None


def _weigh_shown(finding: Pemeriksaan, *, has_slip: bool, asks: bool) -> Level:
    """``has_slip``: the paper rests on the slip that the finding tells. ``asks``: its check asks on this paper."""
    if finding.tingkat == "salah" and finding.alasan is None:
        return Level.STOP
    if finding.is_certain:  # it takes no answer
        return Level.STOP if has_slip or (asks and not finding.slip) else Level.NOTE
    return Level.ASK if finding.tingkat == "periksa" and (has_slip or asks) else Level.NOTE
