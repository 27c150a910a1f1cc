"""The home page: the package list, with search and paging."""

from __future__ import annotations

from typing import Final

from attrs import evolve
from fastapi import APIRouter, Request, Response

from pbj_rules.desk.listing import LONGEST_SEARCH, list_packages
from pbj_rules.store.listing import Filter
from pbj_rules.web.access import Asking, desk_of
from pbj_rules.web.rendering import page

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
_MINE: Final = "saya"
_MOST_COUNTED: Final = 999  # an exact count would read the whole store


@ROUTES.get("/")
def show_packages(request: Request, who: Asking, cari: str = "", giliran: str = "", sesudah: str = "") -> Response:
    """List the packages; without a search, those that wait for someone come first."""
    desk, text = desk_of(request), cari.strip()
    with desk.open_access() as access:
        office, every = access.office, access.narrow(Filter(text=text))
    mine = evolve(every, roles=who.roles)
    wanted = mine if giliran == _MINE else evolve(every, giliran=giliran or None)
    listed = list_packages(office, wanted, after=sesudah, open_first=not (text or giliran), count_on=desk.now().date())
    tabs = {"": every} | ({_MINE: mine} if who.roles else {})
    with office.store.reading() as kept:
        tabs |= {turn: evolve(every, giliran=turn) for turn in kept.listing.list_turns()}
        counts = {name: kept.listing.count(one, _MOST_COUNTED + 1) for name, one in tabs.items()}
    labels = {name: f"{_MOST_COUNTED}+" if count > _MOST_COUNTED else count for name, count in counts.items()}
    asked = {"cari": text, "dipilih": giliran, "sesudah": sesudah}
    return page(request, "daftar.html", daftar=listed, giliran=labels, terpanjang=LONGEST_SEARCH, **asked)
