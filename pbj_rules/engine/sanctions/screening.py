"""The sanctions that concern the firms of a case. Rules, checks, papers and pages all ask here."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from hashlib import sha256
from typing import Any, Final

from attrs import evolve

from pbj_rules.engine.case.blacklist_entries import Entry
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.sanctions.identity import CONFLICTS, compare_identities, describe_mismatch, identify
from pbj_rules.engine.sanctions.index import Index
from pbj_rules.engine.sanctions.revocations import (
    cites_decree,
    find_revocation_day,
    is_same_sanction,
    states_revocation,
)
from pbj_rules.engine.sanctions.vocabulary import get_denial_key, load_vocabulary, parse_status
from pbj_rules.runtime.records import frozen
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.npwp import canonical_npwp

__all__ = [
    "Match",
    "applicant_sanctions",
    "can_be_contested",
    "entries_for_rules",
    "is_contested",
    "list_mismatches",
    "screen_applicant",
    "screen_bidders",
]

_DAY: Final = timedelta(days=1)


@frozen
class Match:
    """A sanction that is, or may be, that of a firm.

    ``bidder``, ``number``: where the two stand in the case, from 1. ``first``, ``last``: the days between which it may
    be in force. ``doubt``: why an officer must decide; empty for a certain match. ``answer``: what the officer said.
    """

    firm: Mapping[str, Any]
    bidder: int
    entry: Entry
    number: int
    first: date
    last: date
    doubt: str
    answer: bool | None = None

    @property
    def is_listed(self) -> bool | None:
        """Whether the sanction is the firm's: the officer's answer, else None while it is in doubt."""
        return self.answer if self.doubt else True

    @property
    def remark(self) -> str:
        """What the entry's row says besides its columns. It is quoted and never interpreted."""
        said = [f"keterangan “{self.entry['keterangan']}”"] if "keterangan" in self.entry else []
        if self.entry.get("dicoret"):
            said.append("barisnya dicoret")
        return ", ".join(said)

    @property
    def description(self) -> str:
        """The entry in one line, with all that helps to recognise the firm."""
        entry = self.entry
        days = (tanggal_panjang(entry[key]) if key in entry else "(tidak diketahui)" for key in ("mulai", "selesai"))
        labels = {"status": "status", "nomor_sk": "SK", "penetap": "oleh", "alamat": "alamat"}
        more = [f"{label} {entry[key]}" for key, label in labels.items() if key in entry]
        if "tanggal_status" in entry and parse_status(entry.get("status")) == "dibatalkan":
            more[0] += f" sejak {tanggal_panjang(entry['tanggal_status'])}"
        parts = [entry["nama"], f"NPWP {entry.get('npwp', 'tidak ada')}", " sampai ".join(days), *more, self.remark]
        return ", ".join(filter(None, parts))

    @property
    def code(self) -> str:
        """Its key in `jawaban_daftar_hitam`. It outlasts a new list; another firm, sanction or status is asked anew."""
        firm, entry = identify(self.firm), identify(self.entry)
        suspended = parse_status(self.entry.get("status")) == "ditunda"
        parts = (firm.names[0], firm.digits, entry.names[0], entry.digits, self.entry.get("mulai"), suspended)
        return "k" + sha256("|".join(map(str, parts)).encode()).hexdigest()[:8]


def screen_applicant(case: Case) -> tuple[Match, ...]:
    """The sanctions that the first of `penyedia` is or may be under on the day of the case."""
    return _select_in_force(case, _applicant_matches(case))


def applicant_sanctions(case: Case) -> list[Entry]:
    """The entries that a rejection of the applicant can cite. Among several doubtful ones the officer must choose."""
    matches = screen_applicant(case)
    cited = (match.entry for match in matches if not match.doubt or len(matches) == 1)
    return [entry for entry in cited if entry.get("mulai", date.min) <= entry.get("selesai", date.max)]


def can_be_contested(case: Case) -> bool:
    """Return whether the applicant has a certain sanction, which an officer may deny with a reason."""
    return any(not match.doubt for match in screen_applicant(case))


def is_contested(case: Case, *, asks_conflicts: bool = True) -> bool:
    """Return whether the case gives a reason that can set the applicant's certain sanctions aside.

    It must cite a decree, unless each entry has a remark of its own. ``asks_conflicts``: see `entries_for_rules`.
    """
    reason = case.alasan.get(get_denial_key())
    if reason is None:
        return False
    matches = _select_in_force(case, _applicant_matches(case, asks_conflicts))
    return cites_decree(reason) or all(match.remark for match in matches if not match.doubt)


def list_mismatches(case: Case, first_day: date, last_day: date) -> Iterator[tuple[Match, str]]:
    """Yield each sanction between two days in which name and number disagree about a firm, and how they do."""
    for number, entry in enumerate(case.daftar_hitam or (), 1):
        listed = identify(entry)
        for bidder, firm in enumerate(case.penyedia, 1):
            mismatch = describe_mismatch(identify(firm), listed)
            match = _match(case, bidder, number, "") if mismatch else None
            if match is not None and match.first <= last_day and match.last >= first_day:
                yield match, mismatch


def screen_bidders(case: Case) -> Iterator[Match]:
    """The sanctions of every firm of a case, on any day, with the officer's answer to each doubtful one."""
    if not case.daftar_hitam:
        return
    index = Index(case.daftar_hitam)
    for bidder, firm in enumerate(case.penyedia, 1):
        for match in _match_entries(case, bidder, index.find(firm)):
            yield evolve(match, answer=case.jawaban_daftar_hitam.get(match.code)) if match.doubt else match


def entries_for_rules(case: Case, *, asks_conflicts: bool = True) -> tuple[Entry, ...] | None:
    """The list as the rules read it; None where it cannot answer for the applicant, so that the case asks.

    Every entry has every column, and only a certain match has the applicant's NPWP. Rules without ``asks_conflicts``
    decide in spite of conflicting evidence, so that what was decided under them stays decided.
    """
    if case.daftar_hitam is None or case.sumber_daftar_hitam.get("jumlah") == 0:
        return None
    matches = list(_applicant_matches(case, asks_conflicts))
    today = _select_in_force(case, matches)
    npwp = case.penyedia[0].get("npwp") if case.penyedia else None
    has_entries = case.daftar_hitam or case.sumber_daftar_hitam.get("jumlah")
    unreadable = npwp and has_entries and not identify(case.penyedia[0]).whole
    if (today or unreadable) and all(match.doubt for match in today):
        return None
    own, certain = canonical_npwp(npwp or ""), {match.number: match for match in matches if not match.doubt}
    entries = []
    for number, entry in enumerate(case.daftar_hitam, 1):
        listed = identify(entry).number
        key = listed if listed and (listed != own or number in certain) else "-"
        entries.append({"mulai": case.tanggal, "selesai": case.tanggal, **entry, "npwp": key})
        if number in certain:  # a revocation may end it before its `selesai`
            entries[-1]["selesai"] = certain[number].last
    return tuple(entries)


def _select_in_force(case: Case, matches: Iterable[Match]) -> tuple[Match, ...]:
    return tuple(match for match in matches if match.first <= case.tanggal <= match.last)


def _applicant_matches(case: Case, asks_conflicts: bool = True) -> Iterator[Match]:
    if not case.penyedia or not case.daftar_hitam:
        return
    firm = identify(case.penyedia[0])
    doubts = {}
    for position, entry in enumerate(case.daftar_hitam):
        doubt = compare_identities(firm, identify(entry))
        if doubt is not None and (asks_conflicts or doubt not in CONFLICTS):
            doubts[position] = doubt
    yield from _match_entries(case, 1, doubts, asks_conflicts)


def _match_entries(case: Case, bidder: int, doubts: Mapping[int, str], asks_conflicts: bool = True) -> Iterator[Match]:
    """Yield the matches of a firm's entries. ``doubts``: by the position of each, why it may be another firm's."""
    entries = case.daftar_hitam or ()
    lifting = [entries[position] for position in doubts if asks_conflicts and states_revocation(entries[position])]
    for position, doubt in doubts.items():
        yield from _list_matches(case, bidder, position + 1, doubt, lifting, asks_conflicts)


def _list_matches(
    case: Case, bidder: int, number: int, identity_doubt: str, lifting: Sequence[Entry], asks_conflicts: bool
) -> list[Match]:
    """Return the match for an entry's own days, and doubtful ones for other days on which it may be in force."""
    match = _match(case, bidder, number, identity_doubt)
    if match is None:
        return []
    if parse_status(match.entry.get("status")) == "dibatalkan":  # its status says exactly how long it counted
        return [match]
    if lifting and not match.doubt:
        match = evolve(match, doubt=_describe_revocation(match.entry, lifting))
    first, last = match.first, match.last
    if match.entry.get("tanggal_campur"):
        first, last = date.min, date.max
        doubt = "kolom tanggalnya bercampur teks dan tanggal, jadi hari dan bulannya mungkin tertukar"
    elif "keterangan" in match.entry and parse_status(match.entry.get("status")) != "berakhir":
        is_running = _outlasts_its_days(match.entry, case.sumber_daftar_hitam.get("tanggal", case.tanggal))
        last = date.max if is_running else _add_years(last, load_vocabulary()["ragu_karena_keterangan_tahun"])
        doubt = "entrinya berketerangan, jadi sanksinya mungkin berlanjut sesudah tanggal selesainya"
    elif asks_conflicts and _outlasts_its_days(match.entry, case.sumber_daftar_hitam.get("tanggal", case.tanggal)):
        last = date.max
        doubt = "menurut statusnya sanksi masih berlaku, menurut tanggalnya sudah berakhir"
    else:
        return [match]
    if match.doubt:
        return [evolve(match, first=first, last=last, doubt=f"{match.doubt}; {doubt}")]
    matches = [match]
    if first < match.first and case.tanggal < match.first:
        matches.append(evolve(match, first=first, last=match.first - _DAY, doubt=doubt))
    if last > match.last:
        matches.append(evolve(match, first=match.last + _DAY, last=last, doubt=doubt))
    return matches


def _add_years(day: date, years: int) -> date:
    """Return the same date so many years later. An open end stays open."""
    if day == date.max:
        return day
    return date(day.year + years, day.month, 1) + timedelta(days=day.day - 1)


def _describe_revocation(entry: Entry, lifting: Sequence[Entry]) -> str:
    """Return where the list says, outside an entry's status, that its sanction was lifted; else an empty text.

    ``lifting``: the firm's entries that state a revocation.
    """
    if states_revocation(entry):
        return "barisnya menyebut pencabutan atau penundaan"
    if any(is_same_sanction(entry, other) for other in lifting):
        return "baris lain menyebut sanksi yang sama dicabut atau ditunda"
    return ""


def _outlasts_its_days(entry: Entry, listed_on: date) -> bool:
    """Return whether an entry is said to be running, in a list from after its last day."""
    if "status" not in entry or parse_status(entry["status"]) != "berlaku":
        return False
    if "mulai" not in entry or "selesai" not in entry:  # such an entry gets its status from us
        return False
    return bool(listed_on > entry["selesai"])


def _match(case: Case, bidder: int, number: int, identity_doubt: str) -> Match | None:
    """Adds what the status and the days of an entry say; None for a sanction that was never in force."""
    entry, source = (case.daftar_hitam or ())[number - 1], case.sumber_daftar_hitam
    status = parse_status(entry.get("status"))
    revoked_on = find_revocation_day(entry, source.get("tanggal")) if status == "dibatalkan" else date.max
    if revoked_on <= entry.get("mulai", date.min):
        return None
    first, last, doubt = entry.get("mulai", date.min), entry.get("selesai", date.max), ""
    if last < first:
        first, last, doubt = date.min, date.max, "sanksinya selesai sebelum mulai"
    elif "mulai" not in entry or "selesai" not in entry:
        doubt = "masa sanksinya tidak lengkap"
    if status == "berakhir":
        days = (entry.get("tanggal_status"), source.get("tanggal"), source.get("entri_terakhir"))
        ended_by = next((day for day in days if day is not None and day > first), None)
        if doubt:
            last = min(last, ended_by or last)
        elif ended_by is None or ended_by < last:
            doubt = "menurut statusnya sanksi sudah berakhir, menurut tanggalnya belum"
    elif status == "dibatalkan":
        last = min(last, revoked_on - _DAY)
        if "tanggal_status" not in entry:
            doubt = "sanksinya dicabut, tetapi daftar tidak menyebut sejak kapan"
        elif revoked_on != entry["tanggal_status"]:
            doubt = "sanksinya dicabut, tetapi hari dan bulan tanggal pencabutannya mungkin tertukar"
    elif status == "ditunda":
        doubt = "sanksinya ditunda"
    elif status is None:
        doubt = "status sanksinya tidak dikenal"
    doubts = "; ".join(filter(None, (identity_doubt, doubt)))
    return Match(case.penyedia[bidder - 1], bidder, entry, number, first, last, doubts)
