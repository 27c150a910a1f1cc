"""The files that an earlier run wrote for a case, and that the case no longer makes."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Final, Protocol

from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.properties import read_property
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.errors import InputError
from pbj_rules.runtime.resources import list_files

__all__ = ["find_leftovers"]

# A paper's file, its correction or its review draft; each also beside a file that somebody changed.
_FILE_NAME: Final = re.compile(r"(?P<stem>[0-9]{2,}-(?P<paper>[a-z0-9-]+?))(?:-koreksi)?(?:-draf)?(?:\.baru)*\.docx")


class _PaperSource(Protocol):
    @property
    def papers(self) -> CasePapers: ...
    def request(self, names: Sequence[str]) -> _PaperSource: ...


def find_leftovers(folder: Path, source: _PaperSource, written: Collection[str]) -> list[Path]:
    """Return a case's Word files in a folder that are none of its papers, each with its PDF.

    ``written``: the names of this run's files. An old final paper is among them under its old name.
    """
    leftovers = []
    for file in list_files(folder, "*.docx"):
        name = _FILE_NAME.fullmatch(file.name)
        if name is None or file.name in written:
            continue
        papers = source.request([name["paper"]]).papers  # a paper on request was made by naming it once
        is_made = any(paper.file_stem == name["stem"] for paper in papers.productions)
        if is_made or _read_case_name(file) != papers.case.kasus:
            continue
        leftovers.append(file)
        pdf = file.with_suffix(".pdf")
        if pdf.is_file():
            leftovers.append(pdf)
    return leftovers


def _read_case_name(file: Path) -> str | None:
    try:
        return read_property(open_paper(file).parts, "subject")
    except InputError:  # what cannot be read is not known to be the case's
        return None
