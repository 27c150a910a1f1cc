"""Papers that want a number, and what a store has given them."""

from __future__ import annotations

from datetime import date
from typing import Any

from pbj_rules.documents.papers.letters import Letter
from pbj_rules.store import Store
from tests.documents.cases import MADE, full_case


def unnumbered(name: str, case: str) -> dict[str, Any]:
    """A full case under another name, with no number for the papers that it makes."""
    made = full_case(name) | {"kasus": case}
    for paper in MADE[name]:
        del made["isian"][paper]["nomor"]
    return made


def letter(case: str = "a", *, paper: str = "bapp", year: int = 2020, office: str = "Kantor", nth: int = 1) -> Letter:
    return Letter(paper, date(year, 4, 1), office, case, nth)


def take(store: Store, *letters: Letter) -> list[str | None]:
    with store.numbering() as numbers, numbers.issue() as number_of:
        return [number_of(one) for one in letters]


def numbers_in(store: Store) -> list[tuple[str, str, int]]:
    return [(given.letter.case, given.letter.paper, given.number) for given in store.numbers()]
