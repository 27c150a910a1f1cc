"""The former address of a paper's list of fields, which is now a part of the stage's form."""

from __future__ import annotations

from typing import Final
from urllib.parse import parse_qsl, quote

from fastapi import APIRouter, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.desk import StaleError
from pbj_rules.app.editor.filling import Filling, OvertakenError
from pbj_rules.app.issuing.stage_screen import StageScreen
from pbj_rules.app.packages.copies import one_paper
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.editor.stage_feedback import STALE
from pbj_rules.app.web.editor.stage_page import Feedback, render_stage
from pbj_rules.app.web.forms import SentTexts
from pbj_rules.app.web.rendering import describe_problem
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.errors import Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}/naskah/{paper}", include_in_schema=False)


@ROUTES.get("/semua")
def show_fields(request: Request, package: Requested, paper: str, p: str = "") -> Response:
    """Lead to the form, or to the paper itself if the reader cannot fill it in. ``p``: the place to open."""
    name = find_name(package, paper) or paper
    package.require_paper(name)
    one_paper(package, name)
    if not StageScreen(desk_of(request), package, [name]).chosen:
        return RedirectResponse(f"/paket/{package.id}/naskah/{name}#", 303)
    return RedirectResponse(f"/paket/{package.id}/tahap?hanya={name}&p={quote(p)}", 303)


@ROUTES.post("/semua")
def save_fields(request: Request, who: Asking, number: int, paper: str, form: SentTexts) -> Response:
    """Save the changed values; then add a row or remove one, if that button was pressed."""
    desk, seen = desk_of(request), dict(parse_qsl(form.get("dulu", ""), keep_blank_values=True))
    texts = {at: form[at] for at, before in seen.items() if at in form and form[at].strip() != before.strip()}
    add, remove = form.get("tambah", ""), form.get("hapus", "")
    try:
        with Refusal() as refusal:
            Filling(desk, number, paper, who.name).save(texts, seen, add, remove, form.get("revisi", ""))
            opened = quote(add or remove.rpartition("[")[0] or form.get("buka", ""))
            return RedirectResponse(f"{request.url.path}?p={opened}#{opened}", 303)
        errors = {one.path or "#": describe_problem(one) for one in refusal.problems}
    except OvertakenError as error:
        message = f"{error.change.who} baru mengubahnya menjadi “{error.now}”. Simpan lagi untuk memakai isian Anda."
        errors = dict.fromkeys(error.changes[0].values, message)
    except StaleError:
        errors = {"#": STALE}
    package = desk.package(number)
    package.require_paper(paper)
    screen = StageScreen.propose(desk, package, [paper], next(iter(texts), ""))
    return render_stage(request, screen, Feedback(status=422, salah=errors, diketik=texts))
