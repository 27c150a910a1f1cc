"""The screen of a small purchase, and the page that follows it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from secrets import token_urlsafe
from typing import Annotated, Final, get_args

from fastapi import APIRouter, Form, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.app.purchases.drafting import LINE
from pbj_rules.app.purchases.repeating import list_repeated_texts
from pbj_rules.app.purchases.service import KEY, USED_KEY, Act, Purchases
from pbj_rules.app.stage_forms.paper_sets import can_make_pdf
from pbj_rules.app.stage_forms.preview import join_marks
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.forms import TYPING, SentTexts, release_typing
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.errors import InputError, Problem, reraise_outage
from pbj_rules.inputs.places import value_at
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.parse import format_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
_BUDGET: Final = "paket.pagu"


@ROUTES.get("/belanja")
def show_screen(request: Request, who: Asking, rencana: str = "", seperti: str = "") -> Response:
    """Begin a purchase, possibly on a plan line. ``seperti``: the earlier purchase to fill it with."""
    texts = {LINE: rencana}
    if seperti:
        desk = desk_of(request)
        texts |= list_repeated_texts(desk.package(seperti), desk.now().year)
    return _render(request, who.name, texts)


@ROUTES.post("/belanja")
def submit_screen(request: Request, who: Asking, texts: SentTexts) -> Response:
    """Show what a form comes to; with an act, store it. A refusal shows the form as it was typed."""
    token = texts.pop(TYPING, "")
    act: Act | None = next((one for one in get_args(Act) if one == texts.get("aksi")), None)
    if act is None or "batal" in texts:  # back from the page that asks for a reason
        return _render(request, who.name, texts)
    try:
        number = Purchases(desk_of(request)).submit(who.name, texts, act)
    except ReasonRequiredError:  # its page asks for the reason and repeats the form
        raise
    except NotAllowedError as error:
        return _render(request, who.name, texts, error.problems, 403)
    except InputError as error:
        reraise_outage(error)
        renewed = texts | {KEY: ""} if error.problems[0].kode == USED_KEY else texts
        return _render(request, who.name, renewed, error.problems, 422)
    done = RedirectResponse(f"/paket/{number}" + ("/belanja" if act in ("terbit", "wakili") else ""), 303)
    return release_typing(done, token)


@ROUTES.get("/paket/{number}/belanja")
def show_outcome(request: Request, who: Asking, package: Requested) -> Response:
    """Offer the issued papers for printing, and say whose turn is next."""
    purchases = Purchases(desk_of(request))
    issued = [one for one in package.papers if one.keadaan == "terbit" and not package.withholds(one.id)]
    shown = {"pemilik": purchases.list_owners(package.id, who.name), "rencana": purchases.find_line(package.id)}
    return page(request, "belanja_selesai.html", paket=package, terbit=issued, ada_pdf=can_make_pdf(), **shown)


@ROUTES.get("/paket/{number}/pagu")
@ROUTES.get("/paket/{number}/jumlah")
def show_amount(request: Request, package: Requested, p: str = _BUDGET) -> Response:
    """Offer an amount for changing that no paper prints, such as the pagu."""
    text = format_value("rupiah", value_at(package.stored.file, _require_amount(package, p)))
    return page(request, "pagu.html", paket=package, tempat=p, judul=called(package, p), teks=text, salah=())


@ROUTES.post("/paket/{number}/pagu")
@ROUTES.post("/paket/{number}/jumlah")
def save_amount(
    request: Request, who: Asking, package: Requested, pagu: Annotated[str, Form()] = "", p: str = _BUDGET
) -> Response:
    """Store the amount."""
    try:
        Purchases(desk_of(request)).set_amount(package.id, who.name, pagu, _require_amount(package, p))
    except NotAllowedError:
        raise
    except InputError as error:
        reraise_outage(error)
        errors = [describe_problem(one).replace("`", "") for one in error.problems]
        return page(
            request, "pagu.html", 422, paket=package, tempat=p, judul=called(package, p), teks=pagu, salah=errors
        )
    return RedirectResponse(f"/paket/{package.id}", 303)


def _require_amount(package: Package, place: str) -> str:
    entry = entry_of(package, place)
    if entry is None or entry.kind != "rupiah":
        raise HTTPException(404)
    return place


def _render(
    request: Request, who: str, texts: Mapping[str, str], refused: Sequence[Problem] = (), status: int = 200
) -> Response:
    screen = Purchases(desk_of(request)).review(who, texts)
    errors: dict[str, list[str]] = {}
    for problem in dict.fromkeys((*screen.draft.form.problems, *refused)):
        errors.setdefault(problem.path or "", []).append(describe_problem(problem).replace("`", ""))
    shown = {"kunci": texts.get(KEY) or token_urlsafe(18), "definisi": load_definition(), "tulis": format_value}
    shown["diulang"] = request.method == "GET" and bool(request.query_params.get("seperti"))
    shown["dikirim"] = request.method == "POST"
    shown["dilihat"] = join_marks(screen.marks)
    shown["tersimpan"] = Purchases(desk_of(request)).find_stored(texts.get(KEY, ""))
    return page(request, "belanja.html", status, layar=screen, salah=errors, ditolak=bool(refused), **shown)
