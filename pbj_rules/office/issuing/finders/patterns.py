"""Doubts about a number that the profile's pattern spoils, or that no register keeps."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from pbj_rules.documents.papers.numbering import find_pattern
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.profile_guards import find_written_year, has_stray_brace
from pbj_rules.office.issuing.doubts import NUMBER, UNKEPT_NUMBER, Doubt, Subject


def find_spoilt_numbers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper whose number prints another year than its own, or a stray brace."""
    for paper in subject.new:
        if not _may_be_spoilt(subject.binding.prepared.profile, paper.key.id):
            continue
        view = subject.get_view(paper)
        if paper.day is None or read_place(view.entered, f"{paper.key.place}.nomor") is not None:
            continue
        graph = view.papers.build_graph()
        letter = graph.register.letter(graph.produced[paper.key], paper.day)
        pattern = find_pattern(view.profile, letter.paper, letter.office)
        if fault := _describe_fault(pattern, paper.day):
            remedy = "Minta administrator membetulkannya dalam profil, atau ketik nomornya"
            text = f"Pola nomornya, “{pattern}”, {fault}. {remedy}"
            yield Doubt(NUMBER, text, (paper.name,))


def find_unkept_numbers(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each number that a real office would give again, since its store ends with this call."""
    office = subject.binding.prepared.office
    if subject.is_draft or subject.kept is None or office.keeps_numbers or office.own_profile is None:
        return
    text = "Kantor tanpa folder tidak menyimpan nomor, jadi nomor naskah ini akan diberikan lagi"
    remedy = "pakai folder kantor atau register, berikan `numbers` pada `prepare`, atau tulis nomornya sendiri"
    for paper in subject.new:
        place = f"{paper.key.place}.nomor"
        if read_place(subject.get_view(paper).entered, place) is None:
            yield Doubt(UNKEPT_NUMBER, text, (paper.name,), places=(place,), remedy=remedy)


def _may_be_spoilt(profile: Profile, paper: str) -> bool:
    """Test each pattern that a paper could get. That is much cheaper than finding out which one it gets."""
    patterns = {profile.nomor.pola, profile.nomor.pola_naskah.get(paper)}
    patterns.update(unit.pola_nomor for unit in profile.perangkat_daerah.values())
    return any(find_written_year(pattern) or has_stray_brace(pattern) for pattern in patterns if pattern)


def _describe_fault(pattern: str, day: date) -> str:
    if has_stray_brace(pattern):
        return "memuat kurung kurawal tanpa pasangan"
    year = find_written_year(pattern)
    if year is None or year == day.year:
        return ""
    return f"memuat tahun {year} dan bukan {{tahun}}, padahal naskahnya bertahun {day.year}"
