"""The one page for the law, the rules and the legal review of a package."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, Literal
from urllib.parse import urlencode

from fastapi import Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.desk import StaleError
from pbj_rules.app.packages import places
from pbj_rules.app.records.wording_changes import list_stored_rewordings
from pbj_rules.app.web.access import desk_of
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.laws import name_law
from pbj_rules.errors import Refusal


def list_chosen(request: Request) -> list[str]:
    """Return the papers that the address limits a review to."""
    return [name for names in request.query_params.getlist("hanya") for name in names.split(",") if name]


def lead_to_review(request: Request, number: int, anchor: str = "") -> Response:
    """Return the way back to the review from which a form was sent."""
    only = ",".join(list_chosen(request))
    query = only and "?" + urlencode({"hanya": only})
    return RedirectResponse(f"/paket/{number}/tinjauan{query}#{anchor}".removesuffix("#"), 303)


def submit_change(
    request: Request, number: int, part: Literal["hukum", "aturan"], reason: str, change: Callable[[], object]
) -> Response:
    """Change a package's law or rules. Return the way to the package, or the page with the refusal."""
    try:
        with Refusal() as refusal:
            change()
            return RedirectResponse(f"/paket/{number}", 303)
    except StaleError:
        message = "Paket atau aturannya baru saja berubah. Periksa lagi akibatnya."
        return render_law_page(request, number, part, 412, tolakan=message, alasan=reason)
    return render_law_page(request, number, part, 422, tolakan=describe_problem(refusal.problems[0]), alasan=reason)


def render_law_page(
    request: Request, number: int, part: Literal["hukum", "aturan", "tinjauan"], status: int = 200, **shown: Any
) -> Response:
    """Return the page. ``part``: the address that was asked for. With ``hanya`` it is the review of those papers.

    The effects of another law or of newer rules take long to find, so the other addresses only link to them.
    """
    desk = desk_of(request)
    with desk.open_access() as access:
        shown["boleh_ubah_kata"] = access.may_reword
    if only := list_chosen(request):
        review = desk.review(number, only)
        shown |= {
            "akibat": desk.remarks.list_effects(number),
            "ubahan": partial(list_stored_rewordings, review.package),
        }
        return page(request, "tinjauan_naskah.html", status, tinjauan=review, paket=review.package, **shown)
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
        "akibat": desk.remarks.list_effects(number) if has_review else {},
    }
    unsent = {"salah": (), "tolakan": "", "alasan": ""}
    return page(request, "hukum_paket.html", status, **values, **(unsent | shown))
