"""The regulation beside its rules, row by row, and its flowcharts; as the Perbup has them, or the law of today."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, HTTPException, Request, Response

from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.documents.charts.layout import laid_out
from pbj_rules.documents.charts.printed import printed_table
from pbj_rules.documents.charts.svg import sheet_svg
from pbj_rules.engine.explanation.rules import RuleTeller
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Sop
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/peraturan", include_in_schema=False)
_WIDTH: Final = 304.0  # millimetres of a chart: the Lampiran's own


def _read(request: Request, _: Asking, hukum: str = "") -> dict[str, Any]:
    """The regulation that is read, with what national law of today says otherwise or, under it, has said."""
    office: OfficeParts = desk_of(request).office()
    engine = office.engine.on(desk_of(request).now().date())
    own = engine.regulation
    laws = office.law_over(own, desk_of(request).now().date())
    is_national = request.path_params.get("name") not in (None, *own.sop)
    under = (hukum == IN_FORCE or is_national) and bool(laws)
    regulation = engine.regulations[laws[0]] if under else own
    names = ShortNames(regulation, office.templates.fields.words)
    return {"hukum": IN_FORCE if under else "", "nasional": office.departures(regulation, laws), "names": names}


Read = Annotated[dict[str, Any], Depends(_read)]


@ROUTES.get("")
def tables(request: Request, read: Read) -> Response:
    """The SOPs of the regulation."""
    return page(request, "peraturan.html", **read)


@ROUTES.get("/{name}")
def table(request: Request, read: Read, name: str, bagan: str | None = None) -> Response:
    """An SOP: each row's own words beside its rule, or (`?bagan`) the table with its flowchart as printed."""
    regulation: Regulation = read["nasional"].regulation
    sop = regulation.sop.get(name)
    if sop is None:
        raise HTTPException(404)
    chart = _chart(regulation, sop) if bagan is not None else ""
    rows = [one for one in printed_table(regulation, sop, (), {}).rows if one.row is not None]
    origins = desk_of(request).office().templates.fields.origins
    teller = RuleTeller(regulation)
    return page(request, "sop.html", **read, sop=sop, semua=rows, aturan=teller, bagan=chart, asal=origins)


@cache_with_rules(64)  # one takes up to a second
def _chart(regulation: Regulation, sop: Sop) -> str:
    return sheet_svg(laid_out(printed_table(regulation, sop, (), {}), _WIDTH), sop.judul)
