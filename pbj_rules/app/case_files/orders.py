"""What is to be written, and for which cases."""

from __future__ import annotations

from typing import NamedTuple

from attrs import frozen

from pbj_rules.office.registers import RegisteredCase

__all__ = ["CaseFile", "Order"]


class CaseFile(NamedTuple):
    """A case, and the ``path`` that it was read from."""

    path: str
    registered: RegisteredCase


@frozen(kw_only=True)
class Order:
    """What to write into the folder ``out``.

    Attributes:
        only: The ids of the wanted papers; None for all.
        is_final: Issue the papers, instead of writing drafts.
        with_pdf: Write a PDF beside each paper.
        with_index: Write an index page for each case.
        as_zip: Pack the files of each case, with its index page.
        who: Who issues.
        is_brief: Sum the proposed values up in one line.
    """

    out: str
    only: list[str] | None = None
    is_final: bool = False
    with_pdf: bool = False
    with_index: bool = False
    as_zip: bool = False
    who: str = ""
    is_brief: bool = False
