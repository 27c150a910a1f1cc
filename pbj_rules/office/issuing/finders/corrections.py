"""Doubts about what a correction or a later event changes: amounts, contract terms, the winner and its details."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, partial

from pbj_rules.documents.fields.definitions import ContractTerms
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.fields.template_folder import is_office_paper
from pbj_rules.documents.papers.kept_papers import REVERSED
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.printed_values import collect_printed, index_place, read_place
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.issued import describe_issued
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.views import find_unnamed_contract
from pbj_rules.office.issuing.corrected_values import list_changes
from pbj_rules.office.issuing.departures import find_latest_draft, list_departures, list_reworded
from pbj_rules.office.issuing.doubts import (
    CHANGED,
    NEW_TERMS,
    NEW_WINNER,
    SANCTION,
    START_ANEW,
    UNPRINTED,
    Candidate,
    Doubt,
    Subject,
)
from pbj_rules.office.issuing.unprinted_changes import describe_unprinted_changes
from pbj_rules.office.issuing.winner_changes import find_replaced_winner, list_carried_failures, list_inherited_details
from pbj_rules.office.issuing.winner_details import describe_detail, is_typed_for_rival


def find_replaced_terms(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for a correction that would give an issued contract today's shipped general terms."""
    terms = subject.templates.definitions.papers.terms
    if terms is None:
        return
    for paper in subject.new:
        if _has_older_terms(subject, paper, terms) and subject.templates.is_shipped(paper.key.id, terms.blocks):
            text = "Koreksi ini mengganti syarat umum kontrak yang sudah terbit dengan syarat bawaan yang baru"
            advice = "Bila para pihak tidak menyepakatinya, batalkan koreksi ini dan buat adendum"
            yield Doubt(NEW_TERMS, f"{text}. {advice}", (paper.name,))


def _has_older_terms(subject: Subject, paper: Candidate, terms: ContractTerms) -> bool:
    """Return whether a contract was issued with earlier general terms: it then read none of the fields they added."""
    if paper.key == find_unnamed_contract(subject.binding.differences):
        return True
    issued = subject.binding.in_force.get(paper.key)
    if issued is None or issued.values is None or paper.key.id not in terms.noticed:
        return False
    (draft,) = subject.get_view(paper).render_drafts([paper.name])
    newly_read = {index_place(source.place) for source in draft.sources} - issued.values.stated.keys()
    return any(f"{PaperKey(terms.paper).place}.{name}" in newly_read for name in terms.added)


def find_departures_from_draft(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for a contract that differs from its draft, as after an addendum or an edit of its template."""
    fields = subject.templates.fields
    advice = "Pastikan setiap perbedaan itu ada dalam adendum dokumen pemilihan; bila tidak, kembalikan"
    for paper in subject.new:
        draft = find_latest_draft(fields, paper.key, subject.binding.in_force.values())
        if draft is None or paper.key in subject.binding.in_force:
            continue
        if departures := _describe_departures(subject, paper, draft):
            text = f"Syarat ini berbeda dari {describe_issued(draft)} yang sudah terbit: {departures}"
            yield Doubt(NEW_TERMS, f"{text}. {advice}", (paper.name,))
        if draft.letter.paper == paper.key.id:
            continue
        if passages := list_reworded(subject.binding, draft, subject.load_content(draft)):
            text = f"Kata-katanya berbeda dari {describe_issued(draft)} yang sudah terbit: {'; '.join(passages)}"
            yield Doubt(NEW_TERMS, f"{text}. {advice} templatnya", (paper.name,))


def find_corrected_terms(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for a correction of a draft contract's terms, once later papers may have rested on them."""
    fields, in_force = subject.templates.fields, subject.binding.in_force
    for paper in subject.new:
        draft = in_force.get(paper.key)
        if draft is None or draft.values is None or paper.key.id not in fields.embeddings:
            continue
        if not any(other.letter.day > draft.letter.day for other in in_force.values()):
            continue
        if departures := _describe_departures(subject, paper, draft):
            text = f"Koreksi ini mengubah syarat yang mungkin sudah dibaca peserta: {departures}"
            advice = "Bila bukan salah tulis, batalkan koreksi ini dan ubah dengan adendum"
            yield Doubt(NEW_TERMS, f"{text}. {advice}", (paper.name,))


def _describe_departures(subject: Subject, paper: Candidate, draft: IssuedPaper) -> str:
    """Return the terms that a new paper states otherwise than an issued draft; an empty text if there are none."""
    view = subject.get_view(paper)
    (rendered,) = view.render_drafts([paper.name])  # a candidate may be an outline, which lacks the package's values
    now = collect_printed(view.entered, paper.key, rendered.sources, "", {}, ())
    return "; ".join(list_departures(subject.templates.fields, draft, now, subject.viewer.hides))


def find_changed_values(subject: Subject) -> Iterator[Doubt]:
    """Yield, for each correction, the issued values that it changes. A change of money must be confirmed."""
    for paper in subject.new:
        if paper.key not in subject.binding.in_force:
            continue
        changes = list_changes(subject.binding, paper.key, subject.viewer.hides)
        if changes:
            level = Level.ASK if any(change.is_money for change in changes) else Level.NOTE
            text = f"Koreksi ini mengubah {'; '.join(change.text for change in changes)}"
            key = _name_typed_changes(subject.binding) if level is Level.ASK else ""
            yield Doubt(CHANGED, text, (paper.name,), level=level, key=key)


def _name_typed_changes(binding: Binding) -> str:
    """Return the key of a question about the typed values that await correction: one price changes several papers."""
    typed = {}
    for pending in binding.pending.values():
        for place, difference in pending.differences.items():
            if read_place(binding.prepared.typed, place) is not None and not place.endswith(".nomor"):
                typed[place] = difference.now
    return name_question(CHANGED, *sorted(map(str, typed.items()))) if typed else ""


def find_replaced_winners(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each correction that names another winner than its issued paper."""
    for paper in subject.new:
        names = find_replaced_winner(subject.binding, paper.key)
        if names is None:
            continue
        former, current = names
        firms = "" if subject.viewer.hides_bidders else f" dari {former} menjadi {current}"
        text = (
            f"Koreksi ini mengganti pemenang{firms}. Bila belum, sesuaikan dahulu tanggal naskah, hasil klarifikasi, "
            "masa sanggah, jawaban tentang sanggah, serta rekening dan jumlah yang diketik sendiri: "
            "semuanya tidak ikut berganti"
        )
        yield Doubt(NEW_WINNER, text, (paper.name,), key=name_question(NEW_WINNER, *names))


def find_reversed_papers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each issued paper that states another outcome than the one which the new papers follow."""
    in_force = subject.binding.in_force
    corrected = {paper.key for paper in subject.new}
    names = tuple(paper.name for paper in subject.new if paper.key not in in_force)
    if not names:  # corrections alone never need the view of new papers, which is dear to make
        return
    decisions = subject.binding.bound.evaluated.keputusan
    made = {production.key for production in subject.binding.prepared.productions}
    endings = {source.partition(".")[0] for source in subject.templates.definitions.papers.endings}
    for key, issued in in_force.items():
        is_correctable = key in made and key.id not in endings
        advice = "Koreksi naskah itu, atau kembalikan jawabannya" if is_correctable else START_ANEW
        for name, stated in issued.values.outcomes.items() if issued.values and key not in corrected else ():
            outcomes = [decision.nilai for decision in decisions if decision.id == name]
            if outcomes and stated not in outcomes:
                text = (
                    f"Naskah {describe_issued(issued)} masih berlaku dan menyatakan `{stated}`, sedangkan keputusan "
                    f"`{name}` kini `{outcomes[-1]}`. {advice}"
                )
                # An office's own letter that the case no longer makes cannot be corrected.
                yield Doubt(REVERSED, text, names, level=Level.ASK if key in subject.binding.abandoned else Level.STOP)


def find_recalculated_papers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for an office's own new papers, if an issued one printed what the rules now calculate otherwise."""
    in_force = subject.binding.in_force
    own = [paper for paper in subject.new if paper.key not in in_force and is_office_paper(paper.key.id)]
    names = tuple(paper.name for paper in own)
    for finding in subject.binding.recalculated.values() if names else ():
        yield Doubt(REVERSED, finding.pesan.removesuffix("."), names, level=Level.ASK)


def find_inherited_details(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each detail, such as a bank account, that may have been typed for an earlier winner."""
    is_for_rival = cache(partial(is_typed_for_rival, subject.binding, subject.kept, subject.stored))
    for paper in subject.new:
        for place in list_inherited_details(subject.binding, paper.key, paper.sources, is_for_rival):
            name = describe_detail(place)
            text = f"Pemenang paket ini telah berganti. Pastikan {name} yang diketik adalah milik pemenang yang baru"
            view = subject.get_view(paper)
            winner = [verdict.nama for verdict in view.verdicts if verdict.hasil == "pemenang"]
            key = name_question(NEW_WINNER, place, read_place(view.entered, place), *winner)
            yield Doubt(NEW_WINNER, text, (paper.name,), key=key)


def find_carried_failures(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each bidder who still fails for a sanction that today's blacklist no longer confirms."""
    for paper in subject.new:
        for name in list_carried_failures(subject.binding, paper.key):
            who = "Seorang peserta" if subject.viewer.hides_bidders else name
            text = f"{who} tetap gugur karena daftar hitam, meskipun daftar yang sekarang tidak memastikan sanksinya"
            advice = "Bila sanksi itu tidak berlaku pada hari evaluasi, nyatakan dahulu hasil peserta itu"
            yield Doubt(SANCTION, f"{text}. {advice}", (paper.name,), level=Level.ASK)


def find_unprinted_changes(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each new detail of a supplier that payments follow, and that its addendum does not print."""
    for paper in subject.new:
        for text in describe_unprinted_changes(subject.get_view(paper), paper.key):
            yield Doubt(UNPRINTED, text, (paper.name,))
