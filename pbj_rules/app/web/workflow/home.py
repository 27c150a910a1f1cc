"""The home page: the working day's list of packages, its export, and the totals."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from datetime import date, timedelta
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from attrs import asdict, evolve, frozen
from fastapi import APIRouter, Depends, Query, Request, Response

from pbj_rules.app.admin.upkeep import list_upkeep
from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.listing import LONGEST_SEARCH, build_filter, list_packages, select_tasks, validate_filter
from pbj_rules.app.packages.work import EXAMPLE
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.workflow.gallery import show_gallery
from pbj_rules.app.web.workflow.schedules import MEDIA_TYPES
from pbj_rules.app.workflow.overview import export_list, name_method, name_status
from pbj_rules.errors import InputError
from pbj_rules.store.package_list.filters import ARCHIVED, CANCELLED, NEWEST, Filter
from pbj_rules.store.package_list.tasks import pick_next
from pbj_rules.store.package_list.totals import Total
from pbj_rules.store.register_search import RegisterEntry

__all__ = ["ROUTES", "send_workbook"]

ROUTES: Final = APIRouter(include_in_schema=False)
_MINE: Final = "saya"
_MOST_COUNTED: Final = 99  # an exact count would read the whole store
_NAMES: Final = {"nama_keadaan": name_status, "nama_metode": name_method}


@frozen
class Selection:
    """The query of the page's address."""

    perihal: str
    cari: str
    tahun: str
    perangkat_daerah: str
    metode: str
    status: str
    giliran: str
    tenggat: str
    urut: str

    @property
    def is_filtered(self) -> bool:
        """Whether a choice under "Saring dan urutkan" is made."""
        has_turn = self.giliran not in ("", _MINE)
        return any((self.tahun, self.perangkat_daerah, self.metode, self.status, self.urut, has_turn))

    def format_query(self, **changes: str) -> str:
        """Return the query string, with some values changed."""
        query = urlencode({name: value for name, value in (asdict(self) | changes).items() if value})
        return query and f"?{query}"

    def build_filter(self, access: Access, roles: Collection[str], today: date) -> Filter:
        """Return the filter for a reader. The week ends on Sunday; a search also finds closed packages."""
        sunday, yesterday = today + timedelta(6 - today.weekday()), today - timedelta(1)
        first, last = (today, sunday) if self.tenggat == "minggu-ini" else (None, None)
        order = self.urut or ("tenggat" if self.tenggat else NEWEST)
        wanted = build_filter(
            access.office,
            self.cari,
            perihal=self.perihal or "paket",
            tahun=int(self.tahun) if self.tahun else None,
            perangkat_daerah=self.perangkat_daerah,
            metode=self.metode,
            keadaan=self.status,
            urut=order if order != "tenggat" else "tempo",
            tempo=last,
            today=today,
        )
        turn: dict[str, Any] = {"actors": roles} if self.giliran == _MINE else {"actor_name": self.giliran or None}
        wanted = evolve(wanted, work_from=first, late_by=yesterday if self.tenggat == "terlambat" else None, **turn)
        validate_filter(wanted)
        return access.narrow(evolve(wanted, hidden_statuses=() if self.status or self.cari else (ARCHIVED, CANCELLED)))


async def _parse_selection(
    perihal: str = "",
    cari: str = "",
    tahun: Annotated[str, Query(pattern="^[0-9]{0,4}$")] = "",
    perangkat_daerah: str = "",
    metode: str = "",
    status: str = "",
    giliran: str = "",
    tenggat: Annotated[str, Query(pattern="^(minggu-ini|terlambat)?$")] = "",
    urut: str = "",
) -> Selection:
    return Selection(perihal, cari.strip(), tahun, perangkat_daerah, metode, status, giliran, tenggat, urut)


Selected = Annotated[Selection, Depends(_parse_selection)]


@ROUTES.get("/")
def show_packages(request: Request, who: Asking, asked: Selected, sesudah: str = "") -> Response:
    """List the packages; without a search or filter, those that wait for someone come first.

    The example office shows its gallery instead, until somebody begins a package there.
    """
    desk = desk_of(request)
    if desk.office().profile.examples.is_demo and not request.query_params and not _has_own_packages(desk):
        return show_gallery(request, who)
    today, has_totals = desk.now().date(), not (asked.cari or asked.giliran or asked.tenggat)
    with desk.open_access() as access:
        wanted = asked.build_filter(access, access.turn_actors, today)
    is_plain = has_totals and not asked.is_filtered
    listed = list_packages(access.office, wanted, after=sesudah, open_first=is_plain, count_on=today)
    every = evolve(asked, tenggat="", giliran="" if asked.giliran == _MINE else asked.giliran)
    tabs = {"Semua": every} | ({"Giliran saya": evolve(every, giliran=_MINE)} if access.turn_actors else {})
    tabs |= {"Tenggat minggu ini": evolve(every, tenggat="minggu-ini"), "Terlambat": evolve(every, tenggat="terlambat")}
    with desk.open_access() as access:
        listing = access.kept.listing
        filters = {name: tab.build_filter(access, access.turn_actors, today) for name, tab in tabs.items()}
        counts = {name: listing.count(one, _MOST_COUNTED + 1) for name, one in filters.items()}
        values: dict[str, Any] = _list_choices(access, wanted.perihal) | _NAMES
        values["pilihan"]["giliran"] = {turn: turn for turn in listing.list_turns()}
        values["tahun"] = year = _choose_year(asked, values["pilihan"]["tahun"], today)
        values["jumlah"] = (
            sum(listing.sum(evolve(wanted, tahun=year), "perihal").values(), Total()) if has_totals else None
        )
    values["banyak"] = {name: f"{_MOST_COUNTED}+" if count > _MOST_COUNTED else count for name, count in counts.items()}
    values |= {"tab": tabs, "hari_ini": today, "sesudah": sesudah, "terpanjang": LONGEST_SEARCH}
    values["berikut"] = {case.id: pick_next(select_tasks(case, wanted), today) for case in listed.kasus}
    values["upaya"] = list_upkeep(access.office, today) if "mengelola" in who.may else []
    values["tanpa_daftar_hitam"] = "mengelola" in who.may and access.office.current_blacklist is None
    values["pelaku"] = access.turn_actors
    values["terbit"] = _find_papers(desk, asked.cari, has_packages=bool(listed.kasus))
    return page(request, "daftar.html", daftar=listed, dipilih=asked, **values)


def _find_papers(desk: Desk, text: str, *, has_packages: bool) -> list[RegisterEntry]:
    """Return the papers with the number that was typed. If nothing else is found, a part of a number will do."""
    if not any(sign.isdecimal() for sign in text):
        return []
    papers = desk.numbers.find_numbered(text)
    if not papers and not has_packages:
        with suppress(InputError):  # too long for the register
            papers = [paper for paper in desk.numbers.search(text)[0] if text.casefold() in paper.nomor.casefold()]
    return papers


@ROUTES.get("/daftar.xlsx")
def export_packages(request: Request, _: Asking, asked: Selected) -> Response:
    """Download every page of the list."""
    desk = desk_of(request)
    with desk.open_access() as access:
        wanted = asked.build_filter(access, access.turn_actors, desk.now().date())
    return send_workbook(export_list(access.office, wanted, wanted.ready_on))


@ROUTES.get("/ringkasan")
def show_totals(request: Request, _: Asking, asked: Selected) -> Response:
    """Chart the packages and budgets by status, method and unit."""
    desk = desk_of(request)
    with desk.open_access() as access:
        values: dict[str, Any] = _list_choices(access, "paket") | _NAMES
    year = _choose_year(asked, values["pilihan"]["tahun"], desk.now().date())
    totals = desk.overview.totals(tahun=year, perangkat_daerah=asked.perangkat_daerah, metode=asked.metode)
    return page(request, "ringkasan.html", ringkasan=totals, dipilih=evolve(asked, tahun=str(year)), **values)


def _choose_year(asked: Selection, years: Collection[str], today: date) -> int:
    """Budgets of different years do not add up. By default it is this year, else the latest with a package."""
    return int(asked.tahun or (today.year if str(today.year) in years else max(years, default=today.year)))


def send_workbook(content: bytes) -> Response:
    """Return the exported list as a download."""
    headers = {"Content-Disposition": 'attachment; filename="daftar-paket.xlsx"'}
    return Response(content, media_type=MEDIA_TYPES["xlsx"], headers=headers)


def _has_own_packages(desk: Desk) -> bool:
    with desk.open_access() as access:
        latest = [access.kept.cases.case(one.summary.id) for one in access.kept.listing.find(Filter(), 2)]
    return any(one is not None and one.file.get("kasus") != EXAMPLE for one in latest)


def _list_choices(access: Access, kind: str | None) -> dict[str, Any]:
    """Offer only the values that the reader's packages have."""
    found = access.kept.listing.list_values(access.narrow(Filter(perihal=kind)))
    find_unit = access.office.defaults.find_unit
    units = {(find_unit({"perangkat_daerah": name}) or name) for name in found["perangkat_daerah"]}
    choices = {
        "tahun": {year: year for year in reversed(found["tahun"])},
        "perangkat_daerah": {unit: unit for unit in sorted(units)},
        "metode": {method: name_method(method) for method in found["metode"]},
        "status": {state: name_status(state) for state in found["keadaan"]},
    }
    return {"pilihan": choices}
