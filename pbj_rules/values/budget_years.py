"""The budget year of a package, and the one that a text names."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from datetime import date
from typing import Any, Final

from pbj_rules.values.convention import ParseError
from pbj_rules.values.text import MAX_LENGTH

__all__ = [
    "find_budget_year",
    "fits_year",
    "is_year_place",
    "list_budget_years",
    "list_source_years",
    "move_budget_year",
    "move_source_year",
    "read_named_year",
]

_BUDGETS: Final = r"APB[DN](?:-P)?|RKA|DPA|RUP\)?|DAU|DBH|DAK(?: (?:Non[ -]?)?Fisik)?"
_YEAR: Final = re.compile(rf"(?i)(\b(?:Tahun Anggaran|T\.?A\.?|(?:{_BUDGETS})(?: Tahun)?)[ :]+)(20[0-9]{{2}})\b")
# A regulation's number and year come first, so that the group takes only the other years.
_SOURCE_YEAR: Final = re.compile(
    r"(?i)\b(?:Tahap|Termin|Triwulan|TW|Semester) [0-9]+"  # the number of an instalment is no regulation's
    r"(?= Tahun)|(?<![0-9])[0-9]{1,3}(?: Tahun |/(?:[\w.]+/)*)[0-9]{4}\b|(?<![0-9])(?<![0-9]\.)(20[0-9]{2})(?!\.?[0-9])"
)
_SHORT_RANGE: Final = re.compile(r"20([0-9]{2}) ?[-/\u2013] ?([0-9]{2})(?![0-9])")


def is_year_place(place: str) -> bool:
    """Return whether a place of a case file, or a table's column, holds a budget year."""
    return place.rpartition(".")[2] == "tahun_anggaran"


def read_named_year(raw: object) -> object:
    """Return the one year that a text names, else the value as it is. Raises ParseError if it names several.

    >>> [read_named_year(text) for text in ("APBD 2027", "APBD 2027 APBD-P 2027", "APBD")]
    [2027, 2027, 'APBD']
    """
    if not isinstance(raw, str) or len(raw) > MAX_LENGTH:
        return raw
    years = set(list_source_years(raw))
    for first, last in _SHORT_RANGE.findall(raw):
        if last > first:  # 2026/27
            years.add(int(f"20{last}"))
    if len(years) > 1:
        raise ParseError("menyebut lebih dari satu tahun", "tulis satu tahun; untuk tahun jamak, tahun pertamanya")
    return years.pop() if years else raw


def find_budget_year(package: Mapping[str, Any], start: date | str) -> int:
    """Return a package's budget year: as typed, else as proposed, else that of its start."""
    year = package.get("tahun_anggaran") or (package.get("usulan") or {}).get("tahun_anggaran")
    return int(year or str(start)[:4])


def list_source_years(source: str) -> list[int]:
    """Return the years that a source of funds names: every year that is not a regulation's.

    >>> list_source_years("BOK 2026 (Perda 5 Tahun 2025, PMK 12/PMK.07/2024), rekening 5.1.2024.01")
    [2026]
    """
    return [int(year) for year in _SOURCE_YEAR.findall(source) if year]


def move_source_year(source: str, year: int) -> str:
    """Return a source of funds that names this year in place of its own."""
    return _SOURCE_YEAR.sub(lambda found: str(year) if found[1] else found[0], source)


def fits_year(source: str, year: int) -> bool:
    """Return whether a source of funds can serve a budget year: it names none, or spans that one."""
    years = list_source_years(source)
    return not years or min(years) <= year <= max(years)


def list_budget_years(text: str) -> list[int]:
    """Return the years that a title or a name calls a budget's."""
    return [int(year) for _, year in _YEAR.findall(text)]


def move_budget_year(text: str, move: Callable[[int], int]) -> str:
    """Return the text with ``move`` applied to each budget year. Other years, such as a law's, stay.

    >>> move_budget_year("APBD-P 2026 (DAK T.A. 2026), Perda 5 Tahun 2025", lambda year: year + 1)
    'APBD-P 2027 (DAK T.A. 2027), Perda 5 Tahun 2025'
    """
    return _YEAR.sub(lambda found: f"{found[1]}{move(int(found[2]))}", text)
