"""The sanctions that a case is not held to, because another list has replaced the office's."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from attrs import evolve

from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.notices import has_excerpt
from pbj_rules.engine.sanctions.revocations import is_same_sanction
from pbj_rules.engine.sanctions.screening import Match, screen_bidders
from pbj_rules.engine.sanctions.vocabulary import parse_status

if TYPE_CHECKING:
    from pbj_rules.engine.case.model import Case
    from pbj_rules.engine.sanctions.blacklist import Blacklist

__all__ = ["describe_hidden_sanctions", "list_hidden_sanctions"]


def list_hidden_sanctions(case: Case, blacklist: Blacklist | None) -> list[Match]:
    """Return the sanctions of a case's firms that only a replaced list has, and that have not ended on its day.

    A case's own list replaces ``blacklist``, which may itself replace the imported one.
    """
    if blacklist is None:
        return []
    replaced_lists = [] if blacklist.replaced is None else [blacklist.replaced]
    if case.daftar_hitam is not None and not has_excerpt(case):
        replaced_lists.append(blacklist)
    elif replaced_lists:  # a decided case keeps an older excerpt, and `daftar-hitam-berubah` tells what that lacks
        case = _apply_list(case, blacklist)
    hidden: dict[str, Match] = {}
    for replaced in replaced_lists:
        for sanction in _list_unended(_apply_list(case, replaced)):
            if not _holds_sanction(case, sanction) and not _revokes_sanction(case, sanction):
                hidden.setdefault(sanction.code, sanction)
    return list(hidden.values())


def describe_hidden_sanctions(sanctions: Iterable[Match]) -> list[str]:
    """Return the warnings about some of `list_hidden_sanctions`: one for each entry, however many firms it fits."""
    entries = dict.fromkeys(sanction.description for sanction in sanctions)
    return [
        f"kasus ini memakai daftar hitam tersendiri. Hanya daftar yang digantikannya memuat sanksi {entry}. "
        "Pastikan di portal; bila berlaku, tambahkan sanksi itu dan periksa ulang"
        for entry in entries
    ]


def _apply_list(case: Case, blacklist: Blacklist) -> Case:
    return evolve(case, daftar_hitam=blacklist.about(case.penyedia), sumber_daftar_hitam=blacklist.source)


def _list_unended(case: Case) -> Iterator[Match]:
    for match in screen_bidders(case):
        if match.is_listed is not False and match.last >= case.tanggal:
            yield match


def _holds_sanction(case: Case, sanction: Match) -> bool:
    """Return whether the case's list has the firm, as certainly, for all the days that a sanction still runs."""
    if sanction.entry in (case.daftar_hitam or ()):  # the dates of the two lists may give one entry other days
        return True
    first_day = max(sanction.first, case.tanggal)
    for match in screen_bidders(case):
        is_as_certain = match.is_listed in (True, sanction.is_listed)
        has_its_days = match.first <= first_day and sanction.last <= match.last
        if match.bidder == sanction.bidder and is_as_certain and has_its_days:
            return True
    return False


def _revokes_sanction(case: Case, sanction: Match) -> bool:
    """Return whether the case's list knows a sanction, and says that it was revoked."""
    for entry in case.daftar_hitam or ():
        if parse_status(entry.get("status")) != "dibatalkan" or not is_same_sanction(entry, sanction.entry):
            continue
        if compare_identities(identify(sanction.firm), identify(entry)) == "":  # no doubt that the firm is the same
            return True
    return False
