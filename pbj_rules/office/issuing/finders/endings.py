"""The doubt about a paper that carries on what another paper has ended, such as an award after minutes of failure."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.issued import describe_issued
from pbj_rules.office.issuing.doubts import BACKDATED, CONTRADICTS_ISSUED, Candidate, Doubt, Subject
from pbj_rules.values.formatting import tanggal_panjang


def find_ended_cases(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each new paper that an ending rules out, whether that is issued before it or with it."""
    advice = "Pemilihan yang diulang memerlukan putaran baru, atau paket atau `kasus` baru"
    for source, ruled_out in subject.templates.definitions.papers.endings.items():
        papers = [paper for paper in subject.new if paper.key.id in ruled_out]
        papers = [paper for paper in papers if paper.key not in subject.binding.in_force]
        for key, day, name in _list_endings(subject, source) if papers else ():
            later = tuple(paper.name for paper in papers if not _precedes(subject, paper, key, day))
            if later:
                text = f"Naskah ini bertentangan dengan {name}, yang mengakhiri pemilihan ini. {advice}"
                yield Doubt(CONTRADICTS_ISSUED, text, later, places=(key.place,))


def find_early_repeats(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper of a new round that is dated before the paper that ended an earlier round."""
    if subject.kept is None or subject.stored is None:
        return
    endings = subject.templates.definitions.papers.endings
    earlier = subject.kept.numbers.issued_in_ended_rounds(subject.stored.id)
    kinds = {source.partition(".")[0] for source in endings}
    ending = next((issued for issued in reversed(earlier) if issued.letter.paper in kinds), None)
    if ending is None:
        return
    repeated = {issued.letter.key for issued in earlier}
    for paper in subject.new:
        is_of_new_round = paper.key in repeated or any(paper.key.id in ruled_out for ruled_out in endings.values())
        if is_of_new_round and paper.day is not None and paper.day < ending.letter.day:
            ended = f"{describe_issued(ending)}, yang mengakhiri putaran sebelumnya"
            text = f"bertanggal {tanggal_panjang(paper.day)}, sebelum {ended}"
            key = name_question(BACKDATED, ending.number, paper.day)
            places = (f"{paper.key.place}.tanggal",)
            yield Doubt(BACKDATED, text, (paper.name,), day=paper.day.isoformat(), places=places, key=key)


def _list_endings(subject: Subject, source: str) -> Iterator[tuple[PaperKey, date | None, str]]:
    """Yield the key, day and name of each paper whose value at ``source``, as in ``paper.value``, is true."""
    kind, _, value = source.partition(".")
    found: dict[PaperKey, tuple[date | None, str]] = {}
    for key, issued in subject.binding.in_force.items():
        if key.id == kind:
            found[key] = issued.letter.day, describe_issued(issued)
    for paper in subject.new:
        if paper.key.id == kind:
            found[paper.key] = paper.day, f"`{paper.name}`"
    for key, (day, name) in found.items():
        graph = subject.binding.get_view(key).papers.build_graph()
        node = graph.get_paper(*key) if key in graph.produced else None
        if node is None:  # a case that no longer makes an issued paper contradicts it, on whichever day
            yield key, None, name
        elif value in node.names and node.read(value) is True:
            yield key, day, name


def _precedes(subject: Subject, paper: Candidate, ending: PaperKey, day: date | None) -> bool:
    """Return whether a paper records what happened before an ending. Once that is issued, it needs a typed date."""
    if paper.day is None or day is None:
        return False
    if ending not in subject.binding.in_force:
        return paper.day <= day
    return paper.day < day and read_place(subject.get_view(paper).entered, f"{paper.key.place}.tanggal") is not None
