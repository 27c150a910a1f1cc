"""The office's Word templates: downloaded, changed in Word, uploaded; faults are told in the words around them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Annotated, Final

from fastapi import APIRouter, File, HTTPException, Request, Response
from fastapi.responses import RedirectResponse
from markupsafe import Markup, escape

from pbj_rules.app.admin.template_effects import list_effects_elsewhere
from pbj_rules.app.admin.template_names import list_template_names
from pbj_rules.app.admin.templates import Template, declare_use, put_back, take_in, templates_of
from pbj_rules.app.web.access import Asking, Managing, actor_of, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.files import send_download
from pbj_rules.app.web.forms import SentForm
from pbj_rules.app.web.rendering import page
from pbj_rules.errors import Problem, Refusal
from pbj_rules.runtime.open_files import read_whole

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/templat", include_in_schema=False)
_NAMED: Final = re.compile(r"`([^`]+)`")


@ROUTES.get("")
def templates(request: Request, _: Asking) -> Response:
    """All of them, the office's own marked."""
    return page(request, "templat.html", templat=templates_of(desk_of(request).office()).values())


@ROUTES.get("/{name}.docx")
def download(request: Request, _: Asking, name: str) -> Response:
    """The template as it is used now."""
    template = _found(request, name)
    return send_download(template.file.name, read_whole(template.file), WORD)


@ROUTES.get("/{name}")
def template(request: Request, _: Asking, name: str) -> Response:
    """One template: where it is downloaded, uploaded, and put back."""
    return _render(request, _found(request, name), ())


@ROUTES.post("/{name}")
def upload(request: Request, _: Managing, name: str, berkas: Annotated[bytes, File()]) -> Response:
    """Takes in a template, or shows where it is wrong."""
    template = _found(request, name)
    with Refusal() as refusal:
        take_in(desk_of(request).office(), template, berkas, actor_of(request))
        return RedirectResponse(f"/templat/{name}", 303)
    return _render(request, template, refusal.problems)


@ROUTES.post("/{name}/pemakaian")
def submit_use(request: Request, _: Managing, name: str, sent: SentForm) -> Response:
    """Record when the office's own template is true."""
    outcomes = {key.removeprefix("hasil."): list(map(str, sent.getlist(key))) for key in sent}
    declare_use(_found(request, name), outcomes, str(sent.get("tahap", "")), actor_of(request))
    return RedirectResponse(f"/templat/{name}", 303)


@ROUTES.post("/{name}/bawaan")
def restore(request: Request, _: Managing, name: str) -> Response:
    """Goes back to the shipped template."""
    put_back(_found(request, name), actor_of(request))
    return RedirectResponse(f"/templat/{name}", 303)


def _render(request: Request, template: Template, problems: Sequence[Problem]) -> Response:
    names = {} if template.shared else list_template_names(template.office, template.name)
    faults = [*map(_in_place, problems)]
    shown = {"templat": template, "salah": faults, "nama": names, "akibat": list_effects_elsewhere(template)}
    return page(request, "satu_templat.html", 422 if problems else 200, **shown)


def _found(request: Request, name: str) -> Template:
    template = templates_of(desk_of(request).office()).get(name)
    if template is None:
        raise HTTPException(404)
    return template


def _in_place(problem: Problem) -> tuple[Problem, str, Markup]:
    """A fault with its place and the words of its paragraph, in which what it speaks of is marked."""
    place, _, words = problem.path.partition("alinea ")
    shown = escape(words)
    for name in _NAMED.findall(problem.message)[:1]:
        shown = Markup(shown.replace(escape(name), Markup("<mark>{}</mark>").format(name)))
    return problem, place.rstrip(", "), shown
