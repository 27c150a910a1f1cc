"""Word papers of a result: rendered from the templates of ``doc_templates``, never edited by hand."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from pbj_rules.compat.documents import available_templates, isian_shape, sheet_changes
    from pbj_rules.compat.profile import Office
    from pbj_rules.compat.register import RegisterLine, SqliteRegister
    from pbj_rules.documents.fields.template_folder import TemplateFolder
    from pbj_rules.documents.lint.linting import check_templates
    from pbj_rules.documents.papers.bundling import INDEX, bundle, index_page, write_papers
    from pbj_rules.documents.papers.letters import (
        IssuedPaper,
        KeepingSource,
        Letter,
        NotingSource,
        NumberFunction,
        NumberSource,
        Package,
    )
    from pbj_rules.documents.papers.pdf import find_soffice, to_pdf
    from pbj_rules.documents.papers.profile import Profile
    from pbj_rules.documents.papers.rendering import Paper
    from pbj_rules.documents.redlines.pairing import Difference, Pair, differences, pair_papers
    from pbj_rules.documents.redlines.redlining import redline
    from pbj_rules.documents.review.basis import Change
    from pbj_rules.documents.review.clean_copy import clean_copy
    from pbj_rules.documents.review.cover_sheet import ReviewSheet
    from pbj_rules.documents.review.reviewing import Review
    from pbj_rules.documents.review.sheet_reading import read_sheet
    from pbj_rules.documents.review.statements import Statement
    from pbj_rules.documents.templates.jinja.sandbox import template_filters
    from pbj_rules.documents.verification.verifying import Verification, verify_paper
    from pbj_rules.office.recipes import CaseReference, render_papers, review_papers, review_sheet

__all__ = [
    "INDEX",
    "CaseReference",
    "Change",
    "Difference",
    "IssuedPaper",
    "KeepingSource",
    "Letter",
    "NotingSource",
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
    "template_filters",
    "to_pdf",
    "verify_paper",
    "write_papers",
]

# A program that renders one paper from the cache needs few of these; each is imported when it is asked for.
# Some lie in higher layers, so modules of this package must not import from here.
_EXPORTS: Final = {
    "compat.documents": ("available_templates", "isian_shape", "sheet_changes"),
    "compat.profile": ("Office",),
    "compat.register": ("RegisterLine", "SqliteRegister"),
    "documents.papers.bundling": ("INDEX", "bundle", "index_page", "write_papers"),
    "documents.papers.letters": (
        "IssuedPaper",
        "KeepingSource",
        "Letter",
        "NotingSource",
        "NumberFunction",
        "NumberSource",
        "Package",
    ),
    "documents.lint.linting": ("check_templates",),
    "documents.papers.pdf": ("find_soffice", "to_pdf"),
    "documents.papers.profile": ("Profile",),
    "documents.redlines.pairing": ("Difference", "Pair", "differences", "pair_papers"),
    "documents.redlines.redlining": ("redline",),
    "documents.papers.rendering": ("Paper",),
    "documents.review.basis": ("Change",),
    "documents.review.clean_copy": ("clean_copy",),
    "documents.review.cover_sheet": ("ReviewSheet",),
    "documents.review.reviewing": ("Review",),
    "documents.review.sheet_reading": ("read_sheet",),
    "documents.review.statements": ("Statement",),
    "documents.templates.jinja.sandbox": ("template_filters",),
    "documents.verification.verifying": ("Verification", "verify_paper"),
    "documents.fields.template_folder": ("TemplateFolder",),
    "office.recipes": ("CaseReference", "render_papers", "review_papers", "review_sheet"),
}


def __getattr__(name: str) -> Any:
    for module, names in _EXPORTS.items():
        if name in names:
            return getattr(import_module(f"pbj_rules.{module}"), name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
