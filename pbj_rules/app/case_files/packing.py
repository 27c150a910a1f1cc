"""The files that go with a case's papers: its result, their PDFs, its index page and its ZIP."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from attrs import evolve

from pbj_rules.app.case_files.layout import Layout
from pbj_rules.app.case_files.orders import Order
from pbj_rules.app.case_files.rendering import CasePapers
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.pdf import to_pdf
from pbj_rules.engine.result import NaskahTambahan, Result
from pbj_rules.office.hosting.papers import list_skipped_papers
from pbj_rules.office.registers import RegisteredCase
from pbj_rules.review.filing.bundling import INDEX, bundle, index_page

__all__ = ["CaseFolder", "convert_papers", "list_pdf_files", "pack_files", "place_papers", "report_result"]


class CaseFolder(NamedTuple):
    """A case, and its ``papers`` under the names that they get in its ``folder``."""

    source: RegisteredCase
    folder: str
    papers: tuple[Paper, ...]


def place_papers(made: Sequence[CasePapers], layout: Layout) -> list[CaseFolder]:
    """Give the papers of each case their file names."""
    placed = []
    for case, folder in zip(made, layout.folders, strict=True):
        papers = tuple(layout.place(paper, folder) for paper in case.papers)
        placed.append(CaseFolder(case.source, folder, papers))
    return placed


def convert_papers(papers: Sequence[Paper]) -> dict[bytes, bytes]:
    """Return the PDF of each paper, by the content of its Word file."""
    pdfs = to_pdf(papers)
    return {paper.content: pdf.content for paper, pdf in zip(papers, pdfs, strict=True)}


def list_pdf_files(papers: Sequence[Paper], pdfs: Mapping[bytes, bytes]) -> list[Paper]:
    """Return each paper's PDF, named after its Word file. ``pdfs``: as `convert_papers` gives them."""
    files = []
    for paper in papers:
        stem = paper.name.removesuffix(".docx")
        files.append(evolve(paper, name=f"{stem}.pdf", content=pdfs[paper.content]))
    return files


def report_result(case: CaseFolder, order: Order) -> Result:
    """Return a case's result with the names of its files. A whole final set also warns of papers left unfilled."""
    result = _name_files(case.source.build_result(), case.papers)
    if order.is_final and order.only is None:
        skipped = [warning.pesan for warning in list_skipped_papers(case.source)]
        return evolve(result, peringatan=(*result.peringatan, *skipped))
    return result


def _name_files(result: Result, papers: Sequence[Paper]) -> Result:
    """Return a result whose documents name their files. A paper that is none of them is listed as supplementary."""
    by_position = _index_by_position(papers)
    files = {position: (paper.name, paper.kosong) for position, paper in by_position.items()}
    extras = []
    for paper in papers:
        if paper.index is None or by_position[paper.index].name != paper.name:
            extras.append(NaskahTambahan(paper.id, paper.title, paper.name, paper.kosong))
    return result.with_files(files, extras)


def _index_by_position(papers: Sequence[Paper]) -> dict[int, Paper]:
    """Return the paper for each position among a result's documents. A paper also stands for its copies."""
    by_position = {}
    for paper in papers:
        for position in (paper.index, *paper.salinan):
            if position is not None:
                by_position[position] = paper
    return by_position


def pack_files(
    files: Sequence[Paper], cases: Sequence[CaseFolder], results: Sequence[Result], layout: Layout
) -> list[Paper]:
    """Return what goes on the disk: ``files``, plus an index page for each case if the order asks for one.

    If it asks for ZIPs, return only one ZIP for each case, which holds its files and its index page.
    """
    packed = list(files)
    if layout.order.with_index or layout.order.as_zip:
        for case, result in zip(cases, results, strict=True):
            packed.append(layout.place(_make_index(case, result, files), ""))
    if layout.order.as_zip:
        return [_make_zip(case.folder, packed) for case in cases]
    return packed


def _make_index(case: CaseFolder, result: Result, files: Sequence[Paper]) -> Paper:
    """Return the index page of a case, over the files in its folder."""
    source = case.source.view
    own_files = _select_files(files, case.folder)
    content = index_page(source.case, result, own_files, source.regulation, source.office.templates)
    return Paper(None, "indeks", case.folder + INDEX, content, ())


def _make_zip(folder: str, files: Sequence[Paper]) -> Paper:
    """Return a ZIP that is named as a case's folder, and holds its files."""
    contents = {file.name.removeprefix(folder): file.content for file in _select_files(files, folder)}
    return Paper(None, "zip", folder.removesuffix("/"), bundle(contents), ())


def _select_files(files: Sequence[Paper], folder: str) -> list[Paper]:
    return [file for file in files if file.name.startswith(folder)]
