"""Word papers of a result: rendered from the templates of ``doc_templates``, never edited by hand."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from pbj_rules.documents.bundling import INDEX, bundle, index_page, write_papers
    from pbj_rules.documents.letters import IssuedPaper, Letter, NumberFunction, NumberSource
    from pbj_rules.documents.lint.linting import check_templates
    from pbj_rules.documents.pdf import find_soffice, to_pdf
    from pbj_rules.documents.profile import Profile
    from pbj_rules.documents.redlines.pairing import differences, pair_papers
    from pbj_rules.documents.redlines.redlining import redline
    from pbj_rules.documents.rendering import Paper
    from pbj_rules.documents.review.cover_sheet import ReviewSheet
    from pbj_rules.documents.review.reviewing import Review
    from pbj_rules.documents.review.sheet_reading import read_sheet
    from pbj_rules.documents.verification.verifying import verify_paper
    from pbj_rules.fields.template_folder import TemplateFolder
    from pbj_rules.office.recipes import CaseReference, render_papers, review_papers, review_sheet

__all__ = [
    "INDEX",
    "CaseReference",
    "IssuedPaper",
    "Letter",
    "NumberFunction",
    "NumberSource",
    "Paper",
    "Profile",
    "Review",
    "ReviewSheet",
    "TemplateFolder",
    "bundle",
    "check_templates",
    "differences",
    "find_soffice",
    "index_page",
    "pair_papers",
    "read_sheet",
    "redline",
    "render_papers",
    "review_papers",
    "review_sheet",
    "to_pdf",
    "verify_paper",
    "write_papers",
]

# A program that renders one paper from the cache needs few of these; each is imported when it is asked for.
_WHERE: Final = {
    **dict.fromkeys(("INDEX", "bundle", "index_page", "write_papers"), "documents.bundling"),
    "check_templates": "documents.lint.linting",
    **dict.fromkeys(("IssuedPaper", "Letter", "NumberFunction", "NumberSource"), "documents.letters"),
    "Profile": "documents.profile",
    **dict.fromkeys(("find_soffice", "to_pdf"), "documents.pdf"),
    **dict.fromkeys(("differences", "pair_papers"), "documents.redlines.pairing"),
    "redline": "documents.redlines.redlining",
    "Paper": "documents.rendering",
    "ReviewSheet": "documents.review.cover_sheet",
    "Review": "documents.review.reviewing",
    "read_sheet": "documents.review.sheet_reading",
    "TemplateFolder": "fields.template_folder",
    "verify_paper": "documents.verification.verifying",
}
# Published here for programs. They prepare their case through an office, so no module of this package may use them.
_RECIPES: Final = ("CaseReference", "render_papers", "review_papers", "review_sheet")


def __getattr__(name: str) -> Any:
    if name in _RECIPES:
        return getattr(import_module("pbj_rules.office.recipes"), name)
    if name not in _WHERE:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"pbj_rules.{_WHERE[name]}"), name)
