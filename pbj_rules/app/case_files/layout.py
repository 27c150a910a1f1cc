"""Where the files of each case go, and what they are called."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from pbj_rules.app.case_files.orders import CaseFile, Order
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.errors import InputError, Problem
from pbj_rules.review.filing.keeping import free_name, spare_file
from pbj_rules.runtime.file_names import make_safe_name

if TYPE_CHECKING:
    from pbj_rules.documents.papers.kept_papers import Original

__all__ = ["Layout", "plan_layout"]


@frozen
class Layout:
    """The places of an order's files.

    Attributes:
        folders: What leads the file names of each case: nothing, a subfolder or a ZIP, with its slash.
        originals: The final papers of an old release that lie in the folder already.
        old_names: Their file names, by content.
    """

    order: Order
    folders: Sequence[str]
    originals: tuple[Original, ...]
    old_names: Mapping[bytes, str]

    def is_adopted(self, paper: Paper) -> bool:
        """Return whether a paper is an old final one, which stays as it is."""
        return paper.content in self.old_names

    def place(self, paper: Paper, folder: str) -> Paper:
        """Return the paper renamed to its path in ``folder``. An old final paper keeps its old file name.

        If that would replace a file that a person changed, or an issued paper, it becomes `NAME.baru.docx`.
        """
        name = folder + self.old_names.get(paper.content, paper.name)
        if self.order.as_zip:  # in a ZIP there is nobody's work to write over
            return evolve(paper, name=name)
        other_endings = [".pdf"] if self.order.with_pdf and not self.is_adopted(paper) else []
        return spare_file(self.order.out, evolve(paper, name=name), *other_endings)


def plan_layout(order: Order, cases: Sequence[CaseFile]) -> Layout:
    """Choose a folder for each case, and find old final papers. Raises InputError if two cases have one name."""
    spelled_names = [_spell_name(case.registered.view.typed.kasus) for case in cases]
    names = [make_safe_name(name) for name in spelled_names]
    _require_distinct(names, cases)
    originals = _find_originals(order, [*names, *spelled_names])
    old_names = {original.content: original.name for original in originals}
    return Layout(order, _choose_folders(order, names), originals, old_names)


def _spell_name(case_name: str) -> str:
    """Return a name with a hyphen for each sign that is no letter, digit or underscore."""
    return "".join(letter if letter.isalnum() or letter == "_" else "-" for letter in case_name)


def _require_distinct(names: Sequence[str], cases: Sequence[CaseFile]) -> None:
    """Raise InputError for the cases whose names a disk would take for the same."""
    counts = Counter(name.casefold() for name in names)
    problems = []
    for name, case in zip(names, cases, strict=True):
        if counts[name.casefold()] > 1:
            problem = Problem(
                "nama kasus sama dengan kasus lain",
                file=case.path,
                path="kasus",
                expected="nama yang berbeda",
                remedy="ganti nama kasusnya atau jalankan terpisah",
                kode="nama-kasus-sudah-dipakai",
            )
            problems.append(problem)
    if problems:
        raise InputError(problems)


def _choose_folders(order: Order, names: Sequence[str]) -> list[str]:
    """Return the prefix of each case's file names: `NAME.zip/`, `NAME/`, or empty for a single case without a ZIP."""
    if order.as_zip:
        return [free_name(order.out, f"{name}.zip") + "/" for name in names]
    if len(names) == 1:
        return [""]
    return [f"{name}/" for name in names]


def _find_originals(order: Order, names: Sequence[str]) -> tuple[Original, ...]:
    """Find old final papers wherever an earlier run into the same folder may have put them."""
    if not order.is_final or not os.path.isdir(order.out):
        return ()
    from pbj_rules.review.filing.adoption import find_originals

    out = Path(order.out)
    places = [out]
    for name in dict.fromkeys(names):
        places += [out / name, out / f"{name}.zip"]
    return find_originals(*places)
