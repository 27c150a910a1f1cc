"""Word papers of a result: rendered from the templates of ``doc_templates``, never edited by hand."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from pbj_rules.compat.documents import available_templates, isian_shape, sheet_changes
    from pbj_rules.compat.profile import Office
    from pbj_rules.compat.register import RegisterLine, SqliteRegister
    from pbj_rules.documents.bundling import INDEX, bundle, index_page, write_papers
    from pbj_rules.documents.letters import IssuedPaper, Letter, NumberFunction, NumberSource, Package
    from pbj_rules.documents.lint.linting import check_templates
    from pbj_rules.documents.pdf import find_soffice, to_pdf
    from pbj_rules.documents.profile import Profile
    from pbj_rules.documents.redlines.pairing import Difference, Pair, differences, pair_papers
    from pbj_rules.documents.redlines.redlining import redline
    from pbj_rules.documents.rendering import Paper
    from pbj_rules.documents.review.basis import Change
    from pbj_rules.documents.review.clean_copy import clean_copy
    from pbj_rules.documents.review.cover_sheet import ReviewSheet
    from pbj_rules.documents.review.reviewing import Review
    from pbj_rules.documents.review.sheet_reading import read_sheet
    from pbj_rules.documents.review.statements import Statement
    from pbj_rules.documents.verification.verifying import Verification, verify_paper
    from pbj_rules.fields.template_folder import TemplateFolder
    from pbj_rules.office.recipes import CaseReference, render_papers, review_papers, review_sheet

__all__ = [
    "INDEX",
    "CaseReference",
    "Change",
    "Difference",
    "IssuedPaper",
    "Letter",
    "NumberFunction",
    "NumberSource",
    "Office",
    "Package",
    "Pair",
    "Paper",
    "Profile",
    "RegisterLine",
    "Review",
    "ReviewSheet",
    "SqliteRegister",
    "Statement",
    "TemplateFolder",
    "Verification",
    "available_templates",
    "bundle",
    "check_templates",
    "clean_copy",
    "differences",
    "find_soffice",
    "index_page",
    "isian_shape",
    "pair_papers",
    "read_sheet",
    "redline",
    "render_papers",
    "review_papers",
    "review_sheet",
    "sheet_changes",
    "to_pdf",
    "verify_paper",
    "write_papers",
]

# A program that renders one paper from the cache needs few of these; each is imported when it is asked for.
_WHERE: Final = {
    "Change": "documents.review.basis",
    "Difference": "documents.redlines.pairing",
    "Pair": "documents.redlines.pairing",
    "Package": "documents.letters",
    "Statement": "documents.review.statements",
    "Verification": "documents.verification.verifying",
    "clean_copy": "documents.review.clean_copy",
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
_DEPRECATED: Final = {
    "Office": "profile",
    "RegisterLine": "register",
    "SqliteRegister": "register",
    "available_templates": "documents",
    "isian_shape": "documents",
    "sheet_changes": "documents",
}


def __getattr__(name: str) -> Any:
    if name in _DEPRECATED:
        return getattr(import_module(f"pbj_rules.compat.{_DEPRECATED[name]}"), name)
    if name in _RECIPES:
        return getattr(import_module("pbj_rules.office.recipes"), name)
    if name not in _WHERE:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(import_module(f"pbj_rules.{_WHERE[name]}"), name)
