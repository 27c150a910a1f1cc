"""The one page for the law, the rules and the legal review of a package."""

from __future__ import annotations

from functools import partial
from typing import Any, Literal

from fastapi import Request, Response

from pbj_rules.app.packages import places
from pbj_rules.app.web.access import desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.app.workflow.laws import name_law


def render_law_page(
    request: Request, number: int, part: Literal["hukum", "aturan", "tinjauan"], status: int = 200, **shown: Any
) -> Response:
    """Return the page. ``part``: the address that was asked for.

    The effects of another law or of newer rules take long to find, so the other addresses only link to them.
    """
    desk = desk_of(request)
    package = desk.package(number)
    law = package.stored.file.get("regulasi") or package.home.engine.regulation.id
    other = next((one for one in desk.laws.list_choices() if one != law), None)
    has_review = part == "tinjauan" or not (package.faults or package.withheld)
    values = {
        "paket": package,
        "bagian": part,
        "dibuka": "ganti" in request.query_params,
        "kini": law,
        "lain": other,
        "nama": partial(name_law, package.home),
        "sebut": str if package.faults else partial(places.called, package),
        "ganti": desk.laws.preview(number, other) if other and part == "hukum" else None,
        "pindah": desk.preview_rules(number) if part != "tinjauan" else None,
        "tinjauan": desk.review(number) if has_review else None,
        "akibat": desk.remarks.preview(number) if has_review else {},
    }
    unsent = {"salah": (), "tolakan": "", "alasan": ""}
    return page(request, "hukum_paket.html", status, **values, **(unsent | shown))
