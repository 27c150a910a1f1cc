"""The table editor for the lists that an office's rules read. They come before any paper that could show them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final
from urllib.parse import parse_qsl, quote

from fastapi import APIRouter, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.desk import StaleError
from pbj_rules.app.editor.field_list import FieldList
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.packages.package import Package
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.editor.stage_feedback import STALE
from pbj_rules.app.web.forms import SentTexts
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.errors import Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}", include_in_schema=False)


@ROUTES.get("/daftar")
def show_lists(request: Request, package: Requested, p: str = "") -> Response:
    """``p``: the place to open, as a long table is shown in parts."""
    return _render_lists(request, package, p, {}, {})


@ROUTES.post("/daftar")
def save_lists(request: Request, who: Asking, number: int, form: SentTexts, p: str = "") -> Response:
    """Save the changed cells; then add a row, remove one, or record that there are none, if that button was pressed."""
    desk, seen = desk_of(request), dict(parse_qsl(form.get("dulu", ""), keep_blank_values=True))
    texts = {at: form[at] for at, before in seen.items() if at in form and form[at].strip() != before.strip()}
    add, remove, emptied = (form.get(button, "") for button in ("tambah", "hapus", "tanpa_butir"))
    filling = Filling(desk, number, "", who.name)
    try:
        with Refusal() as refusal:
            filling.save(texts, seen, add, remove, form.get("revisi", ""))
            if emptied:
                filling.record_no_rows(emptied)
            opened = quote(add or remove.rpartition("[")[0] or form.get("buka", ""))
            return RedirectResponse(f"{request.url.path}?p={opened}#{opened}" if opened else f"/paket/{number}", 303)
        errors = {problem.path or "#": describe_problem(problem) for problem in refusal.problems}
    except StaleError:
        errors = {"#": STALE}
    return _render_lists(request, desk.package(number), p, errors, texts)


def _render_lists(
    request: Request, package: Package, opened: str, errors: Mapping[str, str], typed: Mapping[str, str]
) -> Response:
    fields = FieldList(package, "")
    inputs = fields.build_inputs(opened)
    shown = {"paket": package, "isian_kasus": fields, "dibuka": opened, "medan_medan": inputs}
    return page(request, "daftar_kasus.html", 422 if errors else 200, salah=errors, diketik=typed, **shown)
