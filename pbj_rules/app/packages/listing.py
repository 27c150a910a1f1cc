"""Pages of the package list. A request evaluates only a few packages, however many the store holds."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date
from typing import Any, Final

from attrs import evolve, field, frozen

from pbj_rules.app.packages.endings import load_endings
from pbj_rules.app.packages.summaries import CORRECTING, UNREADABLE, list_outdated, refresh_summaries
from pbj_rules.engine.regulation.decisions import STATUSES
from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store.package_list.filters import ARCHIVED, NEWEST, ORDERS
from pbj_rules.store.package_list.listing import Entry, Filter, Listing
from pbj_rules.store.package_list.summaries import KINDS, Summary, format_method
from pbj_rules.store.package_list.tasks import Task

__all__ = [
    "CURSOR",
    "LONGEST_SEARCH",
    "MAX_PAGE_SIZE",
    "PAGE_SIZE",
    "PackageList",
    "build_filter",
    "iterate_packages",
    "list_packages",
    "list_unit_names",
    "select_tasks",
    "validate_filter",
]

PAGE_SIZE: Final = 50
MAX_PAGE_SIZE: Final = 1000
LONGEST_SEARCH: Final = 500
# Whether the last row was open (berjalan) or ended (selesai), its id, and its sort key in hexadecimal.
CURSOR: Final = r"([bs])([0-9]{1,9})(?:\.([0-9a-f]*))?"
_STATUSES: Final = ("menunggu", "selesai", *STATUSES, ARCHIVED, UNREADABLE, CORRECTING)
_BY_DATE: Final = ("tenggat", "tempo")
# Per request. Counting a package's papers costs about one view of it, evaluating it a fraction.
_COUNTED: Final = 2
_EVALUATED: Final = 5
_RESCHEDULED: Final = 100  # only after the holidays or issuers changed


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


def build_filter(
    office: OfficeParts,
    text: str = "",
    *,
    perihal: str = "",
    tahun: int | None = None,
    perangkat_daerah: str = "",
    metode: str = "",
    status: str = "",
    peran: str = "",
    tenggat: date | None = None,
    tenggat_dari: date | None = None,
    urut: str = "",
    keadaan: str = "",
    pelaku: str = "",
    tempo: date | None = None,
    today: date = date.max,
) -> Filter:
    """Return the filter for the arguments of `Desk.search`. Raises InputError."""
    wanted = Filter(
        text=text,
        synonyms=_list_synonyms(office) if text else (),
        perihal=perihal or None,
        tahun=tahun,
        units=list_unit_names(office, [perangkat_daerah]) if perangkat_daerah else None,
        metode=format_method(metode),
        status=status or None,
        roles=[peran] if peran else None,
        due_from=tenggat_dari,
        due_by=tenggat,
        order=urut or NEWEST,
        keadaan=keadaan or None,
        actors=[pelaku] if pelaku else None,
        ready_on=today,
        work_by=tempo,
    )
    validate_filter(wanted)
    return wanted


def iterate_packages(office: OfficeParts, wanted: Filter) -> Iterator[Summary]:
    """Yield every matching package, with one page in memory and no transaction left open."""
    after: str | None = ""
    while after is not None:
        page = list_packages(office, wanted, MAX_PAGE_SIZE, after)
        yield from page.kasus
        after = page.berikut


def list_packages(
    office: OfficeParts,
    wanted: Filter,
    limit: int = PAGE_SIZE,
    after: str | None = None,
    *,
    open_first: bool = False,
    count_on: date | None = None,
) -> PackageList:
    """Return a page in the filter's order. Raises InputError.

    With ``count_on``, today's date, papers are counted too. Recounting daily picks up edited templates and profiles.
    """
    if limit < 1:
        raise InputError.of("batas terlalu kecil", path="batas", expected="paling sedikit 1", kode="di-luar-batas")
    limit, today = min(limit, MAX_PAGE_SIZE), str(count_on or "")
    with office.store.reading() as kept:
        entries = _find(kept.listing, wanted, limit + 1, after, open_first)
        stale = [one.summary.id for one in entries if one.is_stale]
        is_by_date = wanted.due_by or wanted.due_from or wanted.work_by or wanted.work_from or wanted.order in _BY_DATE
        is_by_turn = wanted.roles or wanted.giliran or wanted.actors or wanted.actor_name
        if count_on or wanted.status or wanted.keadaan or is_by_turn or is_by_date:  # a stale row may belong here
            stale += kept.listing.list_stale(_EVALUATED)
        outdated = list_outdated(office, kept, _RESCHEDULED)
        is_pending = bool(kept.listing.list_stale(1, only_unevaluated=True))
    ages = {one.summary.id: _get_counts(one).get("tanggal", "") for one in entries[:limit]}
    counted = sorted((case for case, day in ages.items() if day < today), key=ages.__getitem__)[:_COUNTED]
    if cases := {*list(dict.fromkeys((*counted, *stale)))[:_EVALUATED], *outdated}:
        refresh_summaries(office, sorted(cases), counted, today)
        with office.store.reading() as kept:
            entries = _find(kept.listing, wanted, limit + 1, after, open_first)
            is_pending = bool(kept.listing.list_stale(1, only_unevaluated=True) or list_outdated(office, kept, 1))
    shown = entries[:limit]
    cursor = _format_cursor(shown[-1]) if len(entries) > limit else None
    counts = {one.summary.id: _get_counts(one) for one in shown}
    return PackageList(tuple(one.summary for one in shown), cursor, is_pending, counts)


def select_tasks(summary: Summary, wanted: Filter) -> tuple[Task, ...]:
    """Return the tasks for which a filter by turn lists a package; all of them for another filter."""
    tasks, day = summary.pekerjaan, wanted.ready_on
    if wanted.actors is not None:
        return tuple(one for one in tasks if one.is_turn_of(wanted.actors, day))
    if wanted.actor_name is not None:
        return tuple(one for one in tasks if one.is_ready(day) and wanted.actor_name in one.nama_pelaku)
    return tasks


def list_unit_names(office: OfficeParts, units: Collection[str]) -> list[str]:
    """Return these units with all their names in the profile. Rows keep the name as typed, so none goes stale."""
    keys = set(map(office.defaults.unit_key, units))
    known = (name for key, unit in office.profile.perangkat_daerah.items() for name in (key, *unit.alias))
    return [*units, *(name for name in known if office.defaults.unit_key(name) in keys)]


def _list_synonyms(office: OfficeParts) -> list[tuple[str, ...]]:
    """Return the names of each unit that has an alias."""
    return [(unit.nama, *unit.alias) for unit in office.profile.perangkat_daerah.values() if unit.alias]


def _get_counts(entry: Entry) -> Mapping[str, Any]:
    counts = entry.counts or {}
    return counts if counts.get("dasar") == [entry.summary.revisi, entry.issued] else {}


def _find(listing: Listing, wanted: Filter, limit: int, after: str | None, open_first: bool) -> list[Entry]:
    before, key = _parse_cursor(after, wanted.order) if after else (None, None)
    if not open_first:
        return listing.find(wanted, limit, before, key)
    if after and after.startswith("s"):
        return listing.find(evolve(wanted, berjalan=False), limit, before)
    entries = listing.find(evolve(wanted, berjalan=True), limit, before)
    return entries + listing.find(evolve(wanted, berjalan=False), limit - len(entries))


def _format_cursor(last: Entry) -> str:
    key = "" if last.sort_key is None else f".{str(last.sort_key).encode().hex()}"
    return f"{'b' if last.is_open else 's'}{last.summary.id}{key}"


def _parse_cursor(after: str, order: str) -> tuple[int, Any]:
    with suppress(ValueError):
        if found := re.fullmatch(CURSOR, after):
            if found[3] is None:
                return int(found[2]), None
            key = bytes.fromhex(found[3]).decode()
            if order in _BY_DATE:
                return int(found[2]), date.fromisoformat(key)
            if order == "pagu" and re.fullmatch("[0-9]{1,18}", key):
                return int(found[2]), int(key)
            if order == "nama" and "\0" not in key:
                return int(found[2]), key
    message, expected = "penanda halaman tidak dikenal", "nilai `berikut` dari halaman sebelumnya"
    raise InputError.of(message, path="sesudah", expected=expected, kode="teks-tidak-sesuai-bentuk")


def validate_filter(wanted: Filter) -> None:
    """Raise InputError for a value that no package can have."""
    if wanted.tahun is not None and not date.min.year <= wanted.tahun <= date.max.year:
        raise InputError.of("tahun ini tidak ada", path="tahun", expected="empat angka", kode="di-luar-batas")
    if len(wanted.text) > LONGEST_SEARCH:
        expected = f"paling banyak {LONGEST_SEARCH} huruf"
        raise InputError.of("teks terlalu panjang", path="cari", expected=expected, kode="teks-terlalu-panjang")
    texts = (wanted.metode, wanted.giliran, wanted.actor_name, *(wanted.roles or ()), *(wanted.actors or ()))
    if any("\0" in text for text in texts if text):
        raise InputError.of("saringan memuat karakter yang tidak tercetak", kode="karakter-tidak-tercetak")
    _validate_choice("urut", wanted.order, ORDERS)
    _validate_choice("perihal", wanted.perihal, KINDS)
    _validate_choice("status", wanted.status, _STATUSES)
    if wanted.keadaan is not None:
        endings = (*load_endings().akhir, *load_endings().penghentian)
        _validate_choice(
            "keadaan", wanted.keadaan, dict.fromkeys((*_STATUSES, *(one.keadaan for one in endings if one.keadaan)))
        )


def _validate_choice(name: str, value: str | None, choices: Collection[str]) -> None:
    if value is not None and value not in choices:
        expected = f"salah satu dari {', '.join(choices)}"
        raise InputError.of(f"{name} ini tidak dikenal", path=name, expected=expected, kode="pilihan-tidak-dikenal")
