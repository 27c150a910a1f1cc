"""Paragraphs that a reviewer replaces, splits or adds to print as typed, or the page says that they do not."""

from random import Random

import pytest
from docx.oxml.ns import qn

from tests.app.records.paper_review.typing_in_word import WordDraft, list_paragraphs
from tests.support.staff import load_tender
from tests.support.trials import subset

SENTENCES = (
    "Suku cadang tersedia selama lima tahun.",
    "Teknisi datang dalam dua hari kerja.",
    "Biayanya ditanggung Penyedia, dan tidak ditagihkan kepada Pejabat Penandatangan Kontrak.",
    "Salinan tidak diterima;",
)
SPARE_PARTS = "Penyedia menyediakan suku cadang"


def accept_all(desk, paper, draft):
    """Accept what can be accepted in its place, and return the other points."""
    points = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
    assert points
    assert not any(desk.review(1).arrivals.get(point.id) for point in points), [point.remark for point in points]
    accepted = [point for point in points if point.remark.ubah_kata]
    for point in accepted:
        desk.remarks.accept(1, "Sari", point.id, only_here=True)
    arrivals = desk.review(1).arrivals
    assert [point for point in points if arrivals.get(point.id)] == accepted, paper
    return [point for point in points if point not in accepted]


def edit_and_accept(desk, paper, edit, *, is_tracked):
    """Return the refused points. Without any, the paper must read as it was typed."""
    content = desk.download(1, paper, draft=True)
    draft, wanted = WordDraft(content, is_tracked=is_tracked), WordDraft(content, is_tracked=False)
    edit(draft)
    edit(wanted)
    refused = accept_all(desk, paper, draft)
    if not refused:
        printed = desk.download(1, paper, draft=True)
        assert list_paragraphs(printed) == list_paragraphs(wanted.save())
        assert count_empty_items(printed) == 0
    return refused


def count_empty_items(content):
    paragraphs = WordDraft(content).document.element.body.xpath(".//w:p[w:pPr/w:numPr]")
    return sum(not paragraph.text.strip() for paragraph in paragraphs)


def replace_from_above(draft):
    draft.type_above(SPARE_PARTS, *SENTENCES[:3]).strike(SPARE_PARTS)


def replace_from_below(draft):
    draft.enter(SPARE_PARTS, *SENTENCES[:2]).strike(SPARE_PARTS)


def split_clause(draft):
    draft.split(SPARE_PARTS, 10)


@pytest.mark.parametrize("is_tracked", [True, False])
@pytest.mark.parametrize("edit", [replace_from_above, replace_from_below, split_clause])
def test_one_clause_becomes_several(desk, edit, is_tracked):
    desk.begin(load_tender(), "Staf")
    assert edit_and_accept(desk, "kontrak", edit, is_tracked=is_tracked) == []


def edit_at_random(draft, seed):
    random = Random(seed)
    body = draft.document.element.body
    paragraphs = [paragraph for paragraph in body.findall(qn("w:p")) if len(paragraph.text.split()) > 7]
    paragraph = random.choice(paragraphs)
    first, *others = random.sample(SENTENCES, random.randint(2, 4))
    cut = random.randrange(len(others) + 1)
    kind = random.choice(("replace", "replace two", "retype", "split", "split and add"))
    following = paragraph.getnext()
    if kind.startswith("split"):
        draft.split(paragraph, random.randint(2, 6))
        if kind == "split and add":
            draft.enter(paragraph, first)
        return
    draft.type_above(paragraph, *others[:cut])
    if kind == "retype":
        draft.retype(paragraph, first).enter(paragraph, *others[cut:])
    elif kind == "replace two" and following in paragraphs:
        draft.type_above(following, *others[cut:]).strike(paragraph, following)
    else:
        draft.enter(paragraph, *others[cut:]).strike(paragraph)


@pytest.mark.parametrize("seed", subset(range(120), [0, 1, 2, 32]))
def test_any_such_edit_prints_as_typed_or_says_why_not(desk, seed):
    desk.begin(load_tender(), "Staf")
    paper = ("kontrak", "sppbj", "kontrak", "bahp", "kontrak")[seed % 5]
    for point in edit_and_accept(desk, paper, lambda draft: edit_at_random(draft, seed), is_tracked=seed % 2 == 0):
        assert point.remark.keterangan or point.remark.usulan or point.remark.teks


def edit_neighbours(draft, seed):
    """Edit up to three paragraphs that follow each other, also in tables."""
    random = Random(seed)
    body = draft.document.element.body
    paragraphs = [paragraph for paragraph in body.iter(qn("w:p")) if len(paragraph.text.split()) > 4]
    first = random.randrange(len(paragraphs))
    chosen = paragraphs[first : first + random.randint(1, 3)]
    for paragraph, sentence in zip(chosen, random.sample(SENTENCES, 3), strict=False):
        kind = random.choice(("enter", "above", "strike", "retype", "split", "extend", "replace"))
        if kind == "enter":
            draft.enter(paragraph, sentence)
        elif kind == "above":
            draft.type_above(paragraph, sentence)
        elif kind == "strike":
            draft.strike(paragraph)
        elif kind == "retype":
            draft.retype(paragraph, sentence)
        elif kind == "split":
            draft.split(paragraph, 2)
        elif kind == "extend":
            draft.enter(paragraph, sentence).extend(paragraph, " dengan segera")
        else:
            draft.type_above(paragraph, sentence, f"Lain lagi {sentence}").strike(paragraph)


@pytest.mark.parametrize("seed", subset(range(420), [65, 75, 127, 145, 152, 386]))
def test_edits_of_neighbours_stay_apart(desk, seed):
    desk.begin(load_tender(), "Staf")
    paper = ("kontrak", "sk-pokja", "sppbj", "bahp", "kontrak")[seed % 5]
    edit_and_accept(desk, paper, lambda draft: edit_neighbours(draft, seed), is_tracked=seed % 2 == 0)


def test_joining_two_paragraphs_is_noted_but_not_applied(desk):
    desk.begin(load_tender(), "Staf")
    draft = WordDraft(desk.download(1, "kontrak", draft=True), is_tracked=False)
    first = draft.find(SPARE_PARTS)
    second = first.getprevious()
    second.add_r().text = " "
    second.extend(first.findall(qn("w:r")))
    first.getparent().remove(first)
    (point,) = accept_all(desk, "kontrak", draft)
    assert "batas alinea" in point.remark.teks


def test_words_deleted_across_two_paragraphs_are_refused(desk):
    desk.begin(load_tender(), "Staf")
    draft = WordDraft(desk.download(1, "kontrak", draft=True), is_tracked=False)
    second = draft.find(SPARE_PARTS)
    first = second.getprevious()
    kept = first.text.rsplit(" ", 2)[0] + " " + second.text.split(" ", 3)[3]
    draft.retype(first, kept).strike(second)
    (point,) = accept_all(desk, "kontrak", draft)
    assert "tidak dapat digabung" in point.remark.keterangan
