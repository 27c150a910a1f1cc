"""Previews, issues and downloads several papers of a package."""

from __future__ import annotations

from collections.abc import Iterable
from importlib.util import find_spec
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.packages.copies import copy_of, one_paper
from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.preview import SetPreview
from pbj_rules.app.stage_forms.submitting import submit_papers
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.pdf import has_soffice, join_pdfs, to_pdf
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.review.filing.bundling import bundle

_PDF_SECONDS: Final = 120
_MAX_PAPERS: Final = 100
_INSTEAD: Final = "unduh ZIP berisi berkas Word-nya"


@frozen
class PaperSets:
    """`Desk.paper_sets`. ``papers`` are names as for `Desk.issue`, at most 100; other arguments are as for `Desk`."""

    session: Session

    def preview(self, number: int | str, papers: Iterable[str]) -> SetPreview:
        """Return their blanks, proposals, amounts, findings and warnings, each once. Raises InputError."""
        package = self.session.package(number)
        names = tuple(find_name(package, one_paper(package, one)) or one for one in _list_names(papers))
        return SetPreview(self.session, package, names)

    def issue(self, number: int | str, who: str, papers: Iterable[str], seen: int | None = None) -> tuple[Paper, ...]:
        """Issue all the papers or none, and return them in the order given. Raises InputError.

        They cite each other's numbers, whatever their order. One that was issued before is returned unchanged.
        """
        return submit_papers(self.session, number, who, _list_names(papers), seen)

    def download(self, number: int | str, papers: Iterable[str], *, pdf: bool = False) -> bytes:
        """Return one ZIP of their Word files, or one PDF, which needs LibreOffice. Raises InputError.

        Each paper is as it was issued, else its draft.
        """
        package = self.session.package(number)
        files = [_load_file(package, name, at) for at, name in enumerate(_list_names(papers), 1)]
        if not pdf:
            return bundle({one.name: one.content for one in files})
        try:
            return join_pdfs([one.content for one in to_pdf(files, limit=_PDF_SECONDS)])
        except InputError as error:
            raise InputError(evolve(one, expected="", remedy=_INSTEAD) for one in error.problems) from error


def can_make_pdf() -> bool:
    """Return whether LibreOffice and pypdf are installed; else a page offers only the ZIP."""
    return has_soffice() and find_spec("pypdf") is not None


def _list_names(papers: Iterable[str]) -> list[str]:
    names = list({PaperKey.from_name(one): one for one in ([papers] if isinstance(papers, str) else papers)}.values())
    if not 0 < len(names) <= _MAX_PAPERS:
        message, expected = f"{len(names)} naskah dipilih", f"1 sampai {_MAX_PAPERS} naskah"
        raise InputError.of(message, path="naskah", expected=expected, kode="pemakaian-salah")
    return names


def _load_file(package: Package, name: str, position: int) -> Paper:
    package.require_paper(name)
    return Paper(None, name, f"{position:02}-{name}.docx", copy_of(package, name), ())
