"""The warnings of a case and of a paper's making, as doubts, so that they pass the gate like any other."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.kept_papers import CASE_CHANGED, REVERSED
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.engine.case.notices import AMBIGUOUS_VALUE, CHANGED_LIST, STALE_LIST, UNREAD_ROWS, Peringatan
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.issuing.case_warnings import list_case_warnings
from pbj_rules.office.issuing.conflicts import describe_overruled
from pbj_rules.office.issuing.doubts import FOLLOWS_ISSUED, Candidate, Doubt, Subject
from pbj_rules.office.issuing.winner_changes import describe_changed_list

_CHECK_AGAIN: Final = (
    "tekan “Periksa ulang” di halaman paket, atau hapus `sumber_daftar_hitam` dan jawaban tentang daftar hitam"
)


def find_case_warnings(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each warning of the case that concerns a paper, and for each paper that it follows."""
    new = subject.new
    for paper in subject.papers:
        if paper.key not in subject.binding.in_force:
            yield from _doubt_followed(subject, paper)
            yield from (Doubt.of(warning, paper.name) for warning in _warn_unissued_addenda(paper, subject))
        elif paper in new:
            yield from (Doubt.of(warning, paper.name) for warning in _warn_uncorrected_citations(paper, subject))
        for warning in list_case_warnings(subject.get_view(paper), paper.made, paper.sources):
            doubt = Doubt.of(evolve(warning, is_noted=False), paper.name)
            if warning.kode == CHANGED_LIST:
                doubt = evolve(doubt, remedy=_CHECK_AGAIN)
            is_judged = paper in new and not _is_lost_in_saving(subject, warning) and not _is_upkeep(subject, warning)
            yield doubt if is_judged else evolve(doubt, level=Level.NOTE)


def _is_upkeep(subject: Subject, warning: Peringatan) -> bool:
    """Return whether a gap in the blacklist is only noted, as no firm is certified or preferred to others."""
    view = subject.binding.prepared
    if warning.kode not in (STALE_LIST, UNREAD_ROWS):
        return False
    return len(view.typed.penyedia) < 2 and not derived_facts(view.regulation, view.typed.sop)


def _is_lost_in_saving(subject: Subject, warning: Peringatan) -> bool:
    """Return whether a warning is about a spelling that a stored package no longer has, so only some routes see it."""
    if warning.kode != AMBIGUOUS_VALUE:
        return False
    view = subject.binding.given
    return warning.pesan not in view.office.engine.read(view.typed.to_dict()).doubts


def find_paper_warnings(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each warning that making a paper gave. An issued one need only still agree with its case."""
    new = subject.new
    for paper in subject.papers:
        issued = subject.binding.in_force.get(paper.key)
        for warning in paper.warnings:
            doubt = Doubt.of(warning, paper.name)
            if paper in new:
                yield doubt
            elif warning.kode in (CASE_CHANGED, REVERSED) and issued is not None and issued.values is not None:
                yield evolve(doubt, places=(paper.key.place,), remedy=_advise_fetching(subject))
            else:  # the first releases kept no values, so a new template may be all that differs
                yield evolve(doubt, level=Level.NOTE)


def find_changed_cases(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for an issued paper whose case has changed where its words do not show it, as in its date."""
    new = subject.new
    for paper in () if subject.is_draft else subject.papers:
        pending = subject.binding.pending.get(paper.key)
        is_told = any(warning.kode in (CASE_CHANGED, REVERSED) for warning in paper.warnings)
        if pending is not None and paper not in new and not is_told:
            text = pending.warning.removesuffix(".")
            yield Doubt(CASE_CHANGED, text, (paper.name,), places=(paper.key.place,), remedy=_advise_fetching(subject))


def _advise_fetching(subject: Subject) -> str:
    """A file that differs from its stored package may not read that package, so it gets only drafts."""
    way = "minta naskah ini tanpa `final`" if subject.stored is None else "unduh dari paketnya"
    return f"berkas yang sudah terbit tetap dapat diambil: {way}"


def _doubt_followed(subject: Subject, paper: Candidate) -> Iterator[Doubt]:
    """Yield a doubt if a new paper follows issued ones instead of what was typed since, or of today's blacklist."""
    binding, corrected = subject.binding, {other.key for other in subject.new}
    pending = {key: waiting for key, waiting in binding.pending.items() if key not in corrected}
    if text := describe_overruled(binding, pending, paper.sources):
        differences = [waiting.differences for waiting in pending.values()]
        doubt = Doubt.of(Peringatan(FOLLOWS_ISSUED, text), paper.name)
        yield evolve(doubt, key=name_question(FOLLOWS_ISSUED, *differences))
    if any(source.place == "penyedia" for source in paper.sources) and (text := describe_changed_list(binding)):
        yield evolve(Doubt.of(Peringatan(FOLLOWS_ISSUED, text), paper.name), level=Level.NOTE)


def _warn_unissued_addenda(paper: Candidate, subject: Subject) -> Iterator[Peringatan]:
    """An addendum with a typed number may have been signed elsewhere, so its sum and dates only draw a warning."""
    if not subject.binding.issued:
        return
    fields = subject.binding.prepared.profile.templates.fields
    issued = {*subject.binding.in_force, *(candidate.key for candidate in subject.papers)}
    cited = {source.place for source in paper.sources if source.place.endswith(".nomor") and source.stated}
    for place in sorted(cited):
        key = find_paper(place)
        if key is not None and key not in issued and fields.is_amending(key[0]):
            text = f"Naskah ini mengikuti `{key[0]}` ke-{key[1]}, yang belum terbit; pastikan itu sudah ditandatangani"
            yield Peringatan("adendum-belum-terbit", text, tempat=(place,))


def _warn_uncorrected_citations(paper: Candidate, subject: Subject) -> Iterator[Peringatan]:
    """A correction that is issued first keeps the old number of a paper that is corrected after it."""
    waiting = subject.binding.pending.keys() - {candidate.key for candidate in subject.new}
    cited = {index_place(source.place) for source in paper.sources}
    for key in sorted(waiting):
        place = f"{key.place}.nomor"
        if place in cited and not subject.binding.is_begun(key):  # a begun one has no number to cite yet
            text = f"Koreksi ini menyebut nomor lama `{key.name}`, yang juga perlu dikoreksi; terbitkan bersama-sama"
            yield Peringatan("rujukan-belum-dikoreksi", text, tempat=(place,))
