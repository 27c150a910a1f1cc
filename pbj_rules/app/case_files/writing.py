"""The steps from prepared cases to files on the disk."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, suppress
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING, NamedTuple, TypeAlias

from pbj_rules.app.case_files import notes
from pbj_rules.app.case_files.layout import Layout, plan_layout
from pbj_rules.app.case_files.orders import CaseFile, Order
from pbj_rules.app.case_files.packing import (
    CaseFolder,
    convert_papers,
    list_pdf_files,
    pack_files,
    place_papers,
    report_result,
)
from pbj_rules.app.case_files.rendering import CasePapers, make_papers
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.pdf import find_soffice
from pbj_rules.engine.result import Result
from pbj_rules.office.parts import OfficeParts
from pbj_rules.review.filing.bundling import replace_papers
from pbj_rules.review.filing.leftovers import find_leftovers

if TYPE_CHECKING:
    from pbj_rules.store import Numbering

__all__ = ["Written", "write_cases"]

Tell: TypeAlias = Callable[[Iterable[str]], None]


class Written(NamedTuple):
    """The ``results`` of the cases, with the names of their files, and the ``notes`` for whoever ordered them."""

    results: list[Result]
    notes: list[str]


class _RollbackError(Exception):
    """Leaves a numbering without keeping it."""


def write_cases(office: OfficeParts, cases: Sequence[CaseFile], order: Order, tell: Tell) -> Written:
    """Write the papers of the cases. All are rendered before the first is written, so one fault stops them all.

    ``tell`` takes the lines that must be read before the files are there. Raises InputError.
    """
    if order.with_pdf:
        find_soffice()  # its absence is said before any work
    layout = plan_layout(order, cases)
    trial_pdfs = _convert_trial(office, cases, layout)
    with _open_numbering(office, cases, order) as numbers:
        folders = place_papers(make_papers(office, cases, layout, numbers), layout)
        papers = _list_papers(folders)
        tell(notes.describe_examples(papers))
        pdfs = _make_pdfs(papers, trial_pdfs, numbers if office.keeps_numbers else None, tell) if order.with_pdf else []
        results = [report_result(folder, order) for folder in folders]
        files = pack_files([*papers, *pdfs], folders, results, layout)
        replaced = _count_replaced(files, layout)
        replace_papers(files, order.out, when_staged=numbers.keep if numbers else None)
    return Written(results, [*_list_notes(office, papers, files, replaced, layout), *_name_leftovers(folders, order)])


def _open_numbering(
    office: OfficeParts, cases: Sequence[CaseFile], order: Order
) -> AbstractContextManager[Numbering | None]:
    """Provide the numbers of final papers; None for drafts."""
    names = [case.registered.view.typed.kasus for case in cases]
    return office.numbering(final=order.is_final, cases=names)


def _list_papers(cases: Iterable[CasePapers | CaseFolder]) -> list[Paper]:
    return [paper for case in cases for paper in case.papers]


def _convert_trial(office: OfficeParts, cases: Sequence[CaseFile], layout: Layout) -> dict[bytes, bytes]:
    """Issue the papers on trial, roll that back, and return their PDFs by the content of their Word files.

    The real issue reuses them, so LibreOffice runs under no lock and its failure costs no number.
    Empty unless final PDFs are ordered and the office keeps its numbers.
    """
    order = layout.order
    if not (order.with_pdf and order.is_final and office.keeps_numbers):
        return {}
    with suppress(_RollbackError), _open_numbering(office, cases, order) as numbers:
        made = make_papers(office, cases, layout, numbers)
        raise _RollbackError
    return convert_papers(_list_papers(made))


def _make_pdfs(
    papers: Sequence[Paper], trial_pdfs: Mapping[bytes, bytes], numbers: Numbering | None, tell: Tell
) -> list[Paper]:
    """Return each paper's PDF, reusing ``trial_pdfs``. A paper differs from its trial if someone took its number.

    Before converting such a paper, commit ``numbers`` and say so, so that LibreOffice runs under no lock.
    """
    unconverted = [paper for paper in papers if paper.content not in trial_pdfs]
    if unconverted and numbers:
        numbers.keep()
        tell([notes.ISSUED_BEFORE_PDF])
    return list_pdf_files(papers, {**trial_pdfs, **convert_papers(unconverted)})


def _count_replaced(files: Iterable[Paper], layout: Layout) -> int:
    """Return how many new files have the name of one that is in the folder."""
    paths = [os.path.join(layout.order.out, file.name) for file in files if not layout.is_adopted(file)]
    return sum(map(os.path.isfile, paths))


def _list_notes(
    office: OfficeParts, papers: Sequence[Paper], files: Sequence[Paper], replaced: int, layout: Layout
) -> Iterator[str]:
    """Yield what is said after the ``files`` were written. ``papers``: the Word files among or within them."""
    yield from notes.describe_replaced(replaced, layout.order.out)
    yield from notes.describe_adopted(sum(map(layout.is_adopted, papers)))
    yield from notes.describe_kept(files)
    yield from notes.list_remarks(papers)
    yield from notes.describe_skipped_checks(papers)
    if layout.order.is_final:
        yield from notes.describe_proposals(papers, office.templates.fields, is_brief=layout.order.is_brief)


def _name_leftovers(cases: Sequence[CaseFolder], order: Order) -> Iterator[str]:
    """Yield a warning for each case whose folder holds files of its earlier outcome."""
    for case in cases:
        folder = Path(order.out, "" if order.as_zip else case.folder)
        written = [PurePosixPath(paper.name).name for paper in case.papers]
        yield from notes.describe_leftovers(find_leftovers(folder, case.source.view, written))
