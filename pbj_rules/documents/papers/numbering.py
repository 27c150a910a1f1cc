"""The number of a paper: staff's own, or the office's pattern with a running number or a blank for it."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from itertools import product
from typing import Any, Final, NamedTuple

from pbj_rules.documents.fields.blanks import Blank, Blanks, PartlyBlank
from pbj_rules.documents.papers.profile import RUNNING, Profile, Unit
from pbj_rules.values.formatting import bulan_romawi
from pbj_rules.values.names import fold_number

__all__ = [
    "NumberForm",
    "describe_form",
    "find_form",
    "find_pattern",
    "group_by_form",
    "has_running_number",
    "paper_number",
    "running_number",
    "spell_number",
]

# How the pieces of a number look that differ from paper to paper.
_LOOKS: Final = {"urut": ".+?", "pokja": "[^/]+?", "bulan": "[0-9]{2}", "bulan_romawi": "[IVX]+", "tahun": "[0-9]{4}"}
_GROUP: Final = "{pokja}"
_UNIT: Final = "{perangkat_daerah}"
# They stand for every day and running number. No pattern has such digits of its own.
_ANY_DAY: Final = date(9876, 1, 1)
_ANY_NUMBER: Final = "9876543210"


class NumberForm(NamedTuple):
    """What all numbers of a kind of paper have in common under one letterhead."""

    key: str
    has_year: bool


def paper_number(
    profile: Profile,
    paper: str,
    given: Any,
    day: Any,
    running: Callable[[date], Any] | None = None,
    unit: str = "",
    group: str = "",
) -> Any:
    """``given`` where the case says the number, else the pattern of the register of ``unit`` or the office.

    ``running`` gives the running number of a paper of that day; without it there is a blank in its place.
    ``group`` is the package's working group; without one the number leaves that part out.
    """
    if not isinstance(given, Blank):
        return given
    pieces = []
    for text in _pieces(profile, paper, unit, group=_mark_unit([group]) if group else ""):
        if counter := RUNNING.fullmatch(text):
            pieces.append(_pad(_piece("urut", profile, paper, given, day, running), int(counter[1] or 0)))
        elif text.startswith("{"):
            pieces.append(_piece(text[1:-1], profile, paper, given, day, running))
        else:
            pieces.append(text)
    return PartlyBlank(tuple(pieces))


def spell_number(profile: Profile, paper: str, day: date, running: str, unit: str, group: str = "") -> str:
    """Return the whole number that a running number gives."""
    missing = Blanks().blank("nomor", "nomor")
    return str(paper_number(profile, paper, missing, day, lambda _: running, unit, group))


def find_form(profile: Profile, paper: str, unit: str) -> NumberForm | None:
    """Return the form of a paper's numbers; None if its pattern does not count.

    The month and the working group tell no papers apart, because any two may share them.
    """
    pieces = _pieces(profile, paper, unit)
    if not any(map(RUNNING.fullmatch, pieces)):
        return None
    number = spell_number(profile, paper, _ANY_DAY, _ANY_NUMBER, unit)
    return NumberForm(fold_number(number), "{tahun}" in pieces)


def describe_form(profile: Profile, paper: str, unit: str, year: int) -> str:
    """Return how a year's numbers look, with dots for what differs from paper to paper."""
    known = {"{kode}": _code(profile, paper), "{tahun}": str(year)}
    form = ""
    for text in _pieces(profile, paper, unit, group=_GROUP):
        form += known.get(text, "…") if text.startswith("{") else text
    return form


def group_by_form(profile: Profile, unit: str) -> Mapping[NumberForm, frozenset[str]]:
    """Return the kinds of paper that can bear the letterhead of the office or a unit, by the form of their numbers."""
    if unit not in profile.number_forms:
        is_office = unit == profile.kantor.nama
        groups: dict[NumberForm, frozenset[str]] = {}
        for paper, declared in profile.templates.fields.papers.items():
            can_bear = any((letterhead == "kantor") == is_office for letterhead in declared.letterheads)
            form = find_form(profile, paper, unit) if can_bear else None
            if form is not None:
                groups[form] = groups.get(form, frozenset()) | {paper}
        profile.number_forms[unit] = groups
    forms: Mapping[NumberForm, frozenset[str]] = profile.number_forms[unit]
    return forms


def running_number(profile: Profile, paper: str, written: str, day: Any, unit: str = "") -> tuple[int, str] | None:
    """Year and running number in a whole number that somebody wrote, read by the office's pattern.

    None where it is not of that pattern, or where neither it nor ``day`` tells the year of its series.
    """
    for group, marked in product((_GROUP, ""), (True, False)):
        pieces = _pieces(profile, paper, unit, marked=marked, group=group)
        if found := _parse_number(profile, paper, pieces, written, day):
            return found
    return None


def _pad(running: Any, digits: int) -> Any:
    """Fill a running number with zeros in front. One that was inserted, such as ``12.1``, keeps its ending."""
    if not isinstance(running, str):
        return running
    return re.sub("^[0-9]+", lambda found: found[0].zfill(digits), running)


def _parse_number(profile: Profile, paper: str, pieces: list[str], written: str, day: Any) -> tuple[int, str] | None:
    look = ""
    for text in pieces:
        name = text[1:-1].partition(":")[0] if text.startswith("{") else ""
        if name not in _LOOKS:
            look += re.escape("".join((_code(profile, paper) if name else text).split()))
        else:
            look += f"(?P={name})" if f"(?P<{name}>" in look else f"(?P<{name}>{_LOOKS[name]})"
    read = re.fullmatch(look, "".join(written.split()), re.IGNORECASE)
    found = read.groupdict() if read else {}
    year = found.get("tahun") or (str(day.year) if isinstance(day, date) else None)
    return (int(year), found["urut"]) if year and "urut" in found else None


def has_running_number(profile: Profile, paper: str, unit: str = "") -> bool:
    """Return whether the pattern of a paper counts at all."""
    return any(map(RUNNING.fullmatch, _pieces(profile, paper, unit)))


def find_pattern(profile: Profile, paper: str, unit: str) -> str:
    """Return the pattern that numbers a paper under the letterhead of the office or a unit."""
    owner = profile.perangkat_daerah.get(profile.defaults.find_unit({"perangkat_daerah": unit}))
    return _choose_pattern(profile, paper, owner)


def bears_alias(profile: Profile, papers: Iterable[str], unit: str, alias: str) -> bool:
    """Return whether the number of any of these papers of a unit would print one of the unit's aliases."""
    mark = re.compile(rf"\b{re.escape(_mark_unit([alias]))}\b")
    return any(mark.search(piece) for paper in papers for piece in _pieces(profile, paper, unit))


def _choose_pattern(profile: Profile, paper: str, owner: Unit | None) -> str:
    return (owner.pola_nomor if owner else None) or profile.nomor.pola_naskah.get(paper) or profile.nomor.pola


def _pieces(profile: Profile, paper: str, unit: str, *, marked: bool = True, group: str = "") -> list[str]:
    """The pattern of a paper's numbers, cut into placeholders and what stands between them."""
    owner = profile.perangkat_daerah.get(profile.defaults.find_unit({"perangkat_daerah": unit}))
    pattern = _choose_pattern(profile, paper, owner)
    is_own = unit in ("", profile.kantor.nama)
    names = (profile.nomor.unit or profile.kantor.nama,) if is_own else (owner.nama, *owner.alias) if owner else (unit,)
    pattern = _fill_optional(pattern, _UNIT, "{unit}" if marked and not is_own else "")
    pattern = _fill_optional(pattern, _GROUP, group)
    return [text for text in re.split(r"(\{[^{}]*\})", pattern.replace("{unit}", _mark_unit(names))) if text]


def _fill_optional(pattern: str, placeholder: str, text: str) -> str:
    """Return a pattern with a text in a placeholder's stead. Without one, a separator beside it goes too."""
    if text:
        return pattern.replace(placeholder, text)
    name = re.escape(placeholder)
    return re.sub(rf"[-/.]{name}|{name}[-/.]?", "", pattern)


def _mark_unit(names: Sequence[str]) -> str:
    """Return a unit's one-word alias, else its name. Initials would not tell units apart."""
    name = next((one for one in names if one.isalnum()), names[0])
    return "-".join(re.findall(r"\w+", name.upper()))


def _code(profile: Profile, paper: str) -> str:
    return profile.nomor.kode.get(paper) or paper.upper()


def _piece(
    name: str, profile: Profile, paper: str, number: Blank, day: Any, running: Callable[[date], Any] | None
) -> Any:
    """One placeholder; those of the date are blank while the paper has no date."""
    if name == "kode":
        return _code(profile, paper)
    from_day: dict[str, Callable[[date], Any]] = {
        "bulan": lambda on: f"{on.month:02}",
        "bulan_romawi": bulan_romawi,
        "tahun": lambda on: str(on.year),
    }
    if name == "urut" and running is not None:
        from_day[name] = running
    if name not in from_day:
        return number
    if not isinstance(day, date):
        return _short(day, name)
    return from_day[name](date(day.year, day.month, day.day))  # a review opens a number whole, not its provisional day


def _short(day: Any, name: str) -> Any:
    """The blank of the date under the name of the piece that is missing."""
    title = {"tahun": "tahun", "urut": "tanggal"}.get(name, "bulan")
    return day.named(title) if isinstance(day, Blank) else day
