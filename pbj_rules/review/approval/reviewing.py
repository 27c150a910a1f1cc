"""Review drafts: the very drafts, with comments on the words that rules decided."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.fields.names import CASE, PROGRAM
from pbj_rules.documents.forms.origins import SCHEDULE, Origins
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.seal import (
    CODE_MARK,
    SEAL_PART,
    digest_sealed,
    read_seal,
    seal_part,
)
from pbj_rules.documents.ooxml.watermarks import copy_header_references
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.contradicting import match_printed, touching
from pbj_rules.documents.papers.grounds import list_groundless
from pbj_rules.documents.papers.homes import select_findings
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.parties import find_signers
from pbj_rules.documents.papers.production import Production, productions
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import BoundTemplate, Rendered, describe_rewordings
from pbj_rules.documents.templates.jinja.source_names import is_ruled
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Pemeriksaan, Result
from pbj_rules.review.approval.explaining import Explainer, find_foreign
from pbj_rules.review.approval.parts import commented, first_number
from pbj_rules.review.approval.placing import TITLE, Anchor, placed
from pbj_rules.review.approval.provisional_days import describe_provisional
from pbj_rules.review.approval.statements import Statement, statements_of

__all__ = [
    "Review",
    "describe_terms",
    "explain_draft",
    "explainer_of",
    "list_findings",
    "list_review_notes",
    "reseal_parts",
    "review_drafts",
    "write_comments",
]

# Drafts do not bear the names of the papers that they are drafts of, so neither replaces the other in a folder.
_NOTES: Final = "catatan_tinjauan"
_SUFFIX: Final = "-draf.docx"


@frozen(slots=False)
class Review:
    """A paper under review: the commented ``draft``, its ``statements``, and the ``anchors`` of the comments."""

    rendered: Rendered
    draft: Paper
    statements: tuple[Statement, ...]
    anchors: tuple[Anchor, ...]

    def __repr__(self) -> str:
        return f"Review({self.draft.name!r}, {len(self.anchors)} comments)"

    @property
    def paper(self) -> Paper:
        """The ordinary draft."""
        return self.rendered.paper


def review_drafts(papers: CasePapers, regulation: Regulation, only: Sequence[str] | None = None) -> tuple[Review, ...]:
    """Return the review drafts of some papers, or of all. Raises InputError."""
    return tuple(_review(papers.case, papers.result, papers.profile, regulation, draft) for draft in papers.draft(only))


def explain_draft(case: Case, result: Result, profile: Profile, regulation: Regulation, rendered: Rendered) -> Paper:
    """Return a review draft without its findings. They may change before it comes back, and then read as typed."""
    return _review(case, result, profile, regulation, rendered, has_findings=False).draft


def list_findings(
    case: Case, result: Result, profile: Profile, paper: BoundTemplate | Rendered, *, is_at_home: bool = True
) -> list[str]:
    """Return the lines that follow the comment on a draft's title.

    Without ``is_at_home`` they name every finding that touches it, as drafts up to 0.8.0 do.
    """
    signers = find_signers(case, profile, paper.production, paper.context["tanggal"])
    found = touching(result.pemeriksaan or (), paper.production, paper.compiled, profile.templates, signers)
    if is_at_home:
        found = select_reviewed(case, result, profile, paper)
    findings = [f"Temuan ({finding.tingkat}): {finding.pesan}" for finding in found]
    return [*findings, *describe_rewordings(paper), *list_review_notes(paper)]


def select_reviewed(
    case: Case, result: Result, profile: Profile, paper: BoundTemplate | Rendered
) -> tuple[Pemeriksaan, ...]:
    """Return the findings that a paper's reviewer is shown."""
    if not result.pemeriksaan:
        return ()
    templates = profile.templates
    made = productions(result, templates.fields, frozenset(templates.files), case.isian)
    signers = find_signers(case, profile, paper.production, paper.context["tanggal"])
    prints = match_printed(paper.production, paper.compiled, templates, signers)
    return select_findings(result.pemeriksaan, paper.production, prints, CasePapers(case, result, profile, made))


def list_review_notes(paper: BoundTemplate | Rendered) -> list[str]:
    """Return what a paper's field file tells its reviewer without printing it, such as how its tax was found."""
    rows = paper.context.get(_NOTES)
    notes = (row.get("nilai") for row in rows) if isinstance(rows, list | tuple) else ()
    return [note for note in notes if isinstance(note, str)]


def write_comments(
    explainer: Explainer,
    anchors: Sequence[Anchor],
    profile: Profile,
    findings: Sequence[str],
    *,
    cites_paper: bool = True,
) -> list[list[str]]:
    """Return the lines of each comment of a draft. That on the title ends with its terms' notice and ``findings``."""
    notice = describe_terms(profile, explainer.production.id)
    comments = []
    for anchor in anchors:
        lines = explainer.comment(anchor)
        if cites_paper and anchor.names == (TITLE,):
            lines[2:2] = explainer.cite_paper()  # after the row and its quotation
        after = [*filter(None, [notice]), *findings] if anchor.names == (TITLE,) else []
        comments.append([profile.templates.definitions.cite_as_amended(one) for one in lines] + after)
    return comments


def describe_terms(profile: Profile, paper: str) -> str:
    """Return whose terms a contract has, if they are the shipped ones; else an empty text."""
    terms = profile.templates.definitions.papers.terms
    if terms is None or paper not in terms.noticed or not profile.templates.is_shipped(paper, terms.blocks):
        return ""
    return terms.notice


def _review(
    case: Case,
    result: Result,
    profile: Profile,
    regulation: Regulation,
    rendered: Rendered,
    *,
    has_findings: bool = True,
) -> Review:
    """The paper printed once more, with marks where a rule decided."""
    parts = unpack(rendered.paper.content)
    printouts = rendered.compiled.printouts(first_number(parts))
    body = rendered.compiled.render(rendered.context, printouts)[BODY].decode("utf-8")
    marked = {number: names for number, (names, _) in printouts[BODY].anchors.items()}
    foreign = set(find_foreign(marked, regulation, result, rendered.production))
    explainer = explainer_of(result, profile, regulation, rendered.production)
    xml, anchors = placed(
        body.replace(CODE_MARK, rendered.paper.kode), printouts[BODY], list_groundless(rendered.production, marked)
    )
    parts[BODY] = copy_header_references(parts[BODY], xml.encode("utf-8"))
    provisional = describe_provisional(rendered)
    findings = [*list_findings(case, result, profile, rendered), *provisional] if has_findings else []
    comments = write_comments(explainer, anchors, profile, findings)
    content = pack(reseal_parts(commented(parts, comments, printouts[BODY].first or 0, case.tanggal)))
    draft = evolve(rendered.paper, name=rendered.paper.name.removesuffix(".docx") + _SUFFIX, content=content)
    origins = Origins(case, profile, rendered.production, rendered.context["tanggal"], rendered.context)
    unruled = {marked[number] for number in foreign}
    values = (value for printout in printouts.values() for value in printout.values())
    printed = [value for value in values if tuple(filter(is_ruled, value.names)) not in unruled]
    place = f"isian.{rendered.production.id}.{REWORDINGS}"
    changed = [Statement("kata templat", "perubahan kata", note, CASE, place) for note in describe_rewordings(rendered)]
    notes = [Statement("tidak dicetak", "catatan", note, PROGRAM, _NOTES) for note in list_review_notes(rendered)]
    notes += [Statement("tidak dicetak", "tanggal sementara", note, SCHEDULE, "") for note in provisional]
    return Review(
        rendered, draft, (*changed, *statements_of(anchors, printed, origins, explainer), *notes), tuple(anchors)
    )


def reseal_parts(parts: dict[str, bytes]) -> dict[str, bytes]:
    """The parts of a draft, whose seal vouches for the words of its paper, and for the whole draft as it is."""
    seal = read_seal(parts[SEAL_PART])
    assert seal is not None
    return {**parts, SEAL_PART: seal_part(seal._replace(file=digest_sealed(parts, seal)))}


def explainer_of(result: Result, profile: Profile, regulation: Regulation, production: Production) -> Explainer:
    entry = None if production.index is None else result.dokumen[production.index]
    by = profile.templates.fields.papers[production.id].letterhead_by
    letterhead = tuple(name for name in by if name in production.conclusions.standing)
    return Explainer(regulation, production, entry, letterhead, result.perbedaan or ())
