"""Pages of the package list. A request evaluates only a few packages, however many the store holds."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, Final

from attrs import evolve, field, frozen

from pbj_rules.desk.summaries import UNREADABLE, refresh_summaries
from pbj_rules.errors import InputError
from pbj_rules.office.model import Office
from pbj_rules.regulation.decisions import STATUSES
from pbj_rules.store.listing import Entry, Filter, Listing
from pbj_rules.store.summaries import KINDS, Summary

__all__ = ["CURSOR", "LONGEST_SEARCH", "MAX_PAGE_SIZE", "PAGE_SIZE", "PackageList", "list_packages", "list_unit_names"]

PAGE_SIZE: Final = 50
MAX_PAGE_SIZE: Final = 1000
LONGEST_SEARCH: Final = 500
CURSOR: Final = "([bs])([0-9]{1,9})"  # whether the last row was open (berjalan) or ended (selesai), and its id
_STATUSES: Final = ("menunggu", "selesai", *STATUSES, UNREADABLE)
# Per request. Counting a package's papers costs about one view of it, evaluating it a fraction.
_COUNTED: Final = 2
_EVALUATED: Final = 5


@frozen
class PackageList:
    """A page of packages.

    Attributes:
        berikut: The cursor of the next page; None on the last.
        belum_dinilai: Whether some packages are not evaluated yet. Filters by status, turn or due date miss those.
    """

    kasus: tuple[Summary, ...]
    berikut: str | None
    belum_dinilai: bool
    counts: Mapping[int, Mapping[str, Any]] = field(eq=False, repr=False)

    def to_dict(self) -> dict[str, Any]:
        """Return the page as JSON values."""
        rows = [one.to_dict() for one in self.kasus]
        return {"kasus": rows, "berikut": self.berikut, "belum_dinilai": self.belum_dinilai}


def list_packages(
    office: Office,
    wanted: Filter,
    limit: int = PAGE_SIZE,
    after: str | None = None,
    *,
    open_first: bool = False,
    count_on: date | None = None,
) -> PackageList:
    """Return a page, the newest first. Raises InputError.

    With ``count_on``, today's date, papers are counted too. Recounting daily picks up edited templates and profiles.
    """
    _validate(wanted, limit, after)
    limit, today = min(limit, MAX_PAGE_SIZE), str(count_on or "")
    with office.store.reading() as kept:
        entries = _find(kept.listing, wanted, limit + 1, after, open_first)
        stale = [one.summary.id for one in entries if one.is_stale]
        if wanted.status or wanted.roles or wanted.giliran or wanted.due_by:  # a stale row may belong on this page
            stale += kept.listing.list_stale(_EVALUATED)
        is_pending = bool(kept.listing.list_stale(1, only_unevaluated=True))
    ages = {one.summary.id: _get_counts(one).get("tanggal", "") for one in entries[:limit]}
    counted = sorted((case for case, day in ages.items() if day < today), key=ages.__getitem__)[:_COUNTED]
    if cases := list(dict.fromkeys((*counted, *stale)))[:_EVALUATED]:
        refresh_summaries(office, cases, counted, today)
        with office.store.reading() as kept:
            entries = _find(kept.listing, wanted, limit + 1, after, open_first)
            is_pending = bool(kept.listing.list_stale(1, only_unevaluated=True))
    shown = entries[:limit]
    cursor = f"{'b' if shown[-1].is_open else 's'}{shown[-1].summary.id}" if len(entries) > limit else None
    counts = {one.summary.id: _get_counts(one) for one in shown}
    return PackageList(tuple(one.summary for one in shown), cursor, is_pending, counts)


def list_unit_names(office: Office, units: Collection[str]) -> list[str]:
    """Return these units with all their names in the profile. Rows keep the name as typed, so none goes stale."""
    keys = set(map(office.defaults.unit_key, units))
    known = (name for key, unit in office.profile.perangkat_daerah.items() for name in (key, *unit.alias))
    return [*units, *(name for name in known if office.defaults.unit_key(name) in keys)]


def _get_counts(entry: Entry) -> Mapping[str, Any]:
    counts = entry.counts or {}
    return counts if counts.get("dasar") == [entry.summary.revisi, entry.issued] else {}


def _find(listing: Listing, wanted: Filter, limit: int, after: str | None, open_first: bool) -> list[Entry]:
    before = int(after[1:]) if after else None
    if not open_first:
        return listing.find(wanted, limit, before)
    if after and after.startswith("s"):
        return listing.find(evolve(wanted, berjalan=False), limit, before)
    entries = listing.find(evolve(wanted, berjalan=True), limit, before)
    return entries + listing.find(evolve(wanted, berjalan=False), limit - len(entries))


def _validate(wanted: Filter, limit: int, after: str | None) -> None:
    if limit < 1:
        raise InputError.of("batas terlalu kecil", path="batas", expected="paling sedikit 1", kode="di-luar-batas")
    if wanted.tahun is not None and not date.min.year <= wanted.tahun <= date.max.year:
        raise InputError.of("tahun ini tidak ada", path="tahun", expected="empat angka", kode="di-luar-batas")
    if after and not re.fullmatch(CURSOR, after):
        message, expected = "penanda halaman tidak dikenal", "nilai `berikut` dari halaman sebelumnya"
        raise InputError.of(message, path="sesudah", expected=expected, kode="teks-tidak-sesuai-bentuk")
    if len(wanted.text) > LONGEST_SEARCH:
        expected = f"paling banyak {LONGEST_SEARCH} huruf"
        raise InputError.of("teks terlalu panjang", path="cari", expected=expected, kode="teks-terlalu-panjang")
    if any("\0" in text for text in (wanted.metode, wanted.giliran, *(wanted.roles or ())) if text):
        raise InputError.of("saringan memuat karakter yang tidak tercetak", kode="karakter-tidak-tercetak")
    _validate_choice("perihal", wanted.perihal, KINDS)
    _validate_choice("status", wanted.status, _STATUSES)


def _validate_choice(name: str, value: str | None, choices: Collection[str]) -> None:
    if value is not None and value not in choices:
        expected = f"salah satu dari {', '.join(choices)}"
        raise InputError.of(f"{name} ini tidak dikenal", path=name, expected=expected, kode="pilihan-tidak-dikenal")
