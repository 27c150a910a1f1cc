"""What a paper would print if an edit were accepted in its place, and which other papers that concerns."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from typing import Final, NamedTuple

from attrs import frozen

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.titles import list_titles
from pbj_rules.app.records.points import Point
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.documents.papers.vocabulary import PaperVocabulary
from pbj_rules.documents.templates.changes import Rewording, find_alike
from pbj_rules.documents.templates.jinja.printout import VOCABULARY
from pbj_rules.documents.templates.printed_lines import list_printed
from pbj_rules.documents.templates.rewording import Wording
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.values.formatting import rangkai

__all__ = ["EditPreview", "PassageLine", "compare_wordings", "preview_edits", "read_vocabulary"]

MAX_PREVIEWS: Final = 50  # each changes the whole paper once; later ones are shown as earlier ones are closed


class PassageLine(NamedTuple):
    """A printed paragraph or row. ``is_changed``: the edit brings it, or changes its words."""

    text: str
    is_changed: bool


@frozen
class EditPreview:
    """``passages``: each changed place between its neighbours. ``fault``: why the paper would not print the edit.

    ``elsewhere``: sentences on what it does to other papers. ``repeats``: on earlier insertions that it may revise.
    """

    passages: Sequence[Sequence[PassageLine]] = ()
    fault: str = ""
    elsewhere: Sequence[str] = ()
    repeats: Sequence[str] = ()


def preview_edits(package: Package, points: Iterable[Point]) -> dict[int, EditPreview]:
    """Return a preview for each open point that can be accepted in its place, by its id."""
    edits = [point for point in points if point.is_open and point.remark.ubah_kata and find_name(package, point.paper)]
    papers: dict[str, PaperVocabulary] = {}
    previews = {}
    for point in edits[:MAX_PREVIEWS]:
        if point.paper not in papers:
            papers[point.paper] = read_vocabulary(package, point.paper)
        previews[point.id] = _preview_edit(package, papers[point.paper], point.remark.ubah_kata)
    return previews


def read_vocabulary(package: Package, paper: str) -> PaperVocabulary:
    """Render a paper, and return what holds its words. Raises InputError."""
    template = Sheet(package, paper).prepared.reference.papers.bind(PaperKey.from_name(paper).name)
    template.read_wording()
    vocabulary: PaperVocabulary = template.context[VOCABULARY]
    return vocabulary


def compare_wordings(before: Wording | None, after: Wording | None) -> list[list[PassageLine]]:
    """Return each passage that reads otherwise afterwards, with the paragraph above and below it."""
    old, new = _list_rows(before), _list_rows(after)
    passages = []
    for group in SequenceMatcher(None, old, new, autojunk=False).get_grouped_opcodes(1):
        passage = []
        for action, _, _, start, end in group:
            passage += [PassageLine(text, is_changed=action != "equal") for text in new[start:end]]
        passages.append(passage)
    return passages


def _list_rows(wording: Wording | None) -> list[str]:
    return [" ".join(cells) for cells in list_printed(wording.paragraphs)] if wording else []


def _preview_edit(package: Package, paper: PaperVocabulary, changes: Sequence[Rewording]) -> EditPreview:
    after = paper.change_words(changes)
    for change, fault in after.outcomes:
        if fault and change in changes:
            return EditPreview(fault=fault)
    passages = compare_wordings(paper.wording, after)
    is_in_terms = not all(map(after.is_on_cover, changes))
    elsewhere = _describe_other_papers(package, paper, after) if is_in_terms else ()
    return EditPreview(passages, elsewhere=elsewhere, repeats=_describe_repeats(changes, after))


def _describe_repeats(changes: Sequence[Rewording], after: Wording) -> list[str]:
    earlier = [change for change, fault in after.outcomes if not fault and change not in changes]
    sentences = []
    for change in changes:
        if alike := find_alike(change, earlier):
            sentences.append(f"Sebelumnya {alike} di tempat yang sama. Bila ini penggantinya, urungkan yang lama.")
    return sentences


def _describe_other_papers(package: Package, paper: PaperVocabulary, after: Wording) -> list[str]:
    """A contract shares its words with its drafts, and later papers compute by its shipped terms."""
    templates, titles = package.office.templates, list_titles(package.office)
    embedder = templates.fields.find_embedder(paper.paper.id)
    if not embedder or paper.wording is None:
        return []
    sentences = []
    if paper.paper.id == embedder:
        sentences.append("Perubahan ini juga tercetak dalam kontraknya.")
    elif any(issued[0] == embedder for issued in package.issued):
        sentences.append(f"{titles[embedder][1]} sudah terbit; bila memuat kata ini, ubahlah pada koreksinya.")
    elif find_name(package, embedder):
        sentences.append(f"Perubahan ini juga tercetak dalam {titles[embedder][1]}.")
    terms = templates.definitions.papers.terms
    if terms is None:
        return sentences
    earlier = set(paper.wording.list_changed(terms.heading_style))
    changed = [paragraph for paragraph in after.list_changed(terms.heading_style) if paragraph not in earlier]
    words = " ".join(" ".join(paragraph) for paragraph in changed)
    dependent = [name for use in terms.uses if use.concerns(words) for name in use.papers if name in titles]
    if dependent:
        named = rangkai([titles[name][1] for name in dict.fromkeys(dependent)])
        sentences.append(
            f"{named} tetap mengikuti syarat bawaan, jadi penanda tangannya diminta membaca perubahan ini."
        )
    return sentences
