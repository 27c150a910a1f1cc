"""The gallery of sample scenarios."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Form, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.editor.inputs import Input, name_choices
from pbj_rules.app.gallery.scenarios import (
    Scenario,
    begin_scenario,
    describe_practice,
    list_playable,
    list_scenarios,
    require_demo,
)
from pbj_rules.app.gallery.trials import list_texts, try_sample
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.files import send_download
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.beginning import example
from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)


@ROUTES.get("/contoh")
def show_gallery(request: Request, _: Asking) -> Response:
    """List the scenarios."""
    desk = desk_of(request)
    groups: dict[str, list[Scenario]] = {}
    for one in list_playable(desk.office()):
        groups.setdefault(one.kelompok, []).append(one)
    return page(request, "galeri.html", kelompok=groups)


@ROUTES.post("/contoh")
def begin_example(request: Request, who: Asking) -> Response:
    """Open the fully filled tender of 2020."""
    desk = desk_of(request)
    require_demo(desk.office())
    return RedirectResponse(f"/paket/{example(desk, who.name).id}", 303)


@ROUTES.get("/contoh/{skenario}")
def show_scenario(request: Request, _: Asking, skenario: str, unduh: str = "") -> Response:
    """Show a card to try, or send its nth Word file."""
    scenario = _find(skenario)
    return _show_trial(request, scenario, scenario.contoh, unduh)


@ROUTES.get("/contoh/{skenario}/{kasus}")
def show_outcome(request: Request, _: Asking, skenario: str, kasus: str, unduh: str = "") -> Response:
    """Show the filled paper that states one outcome of a scenario, or send its Word file."""
    scenario = _find(skenario)
    if all(outcome.get("kasus") != kasus for outcome in scenario.hasil):
        raise HTTPException(404)
    return _show_trial(request, scenario, kasus, unduh)


def _show_trial(request: Request, scenario: Scenario, sample: str, download: str) -> Response:
    office, today = desk_of(request).office(), desk_of(request).now().date()
    facts = {f"fakta.{name}": fact for law in office.templates.regulations for name, fact in law.fakta.items()}
    query = request.query_params
    typed = {place: text for place, text in query.items() if place in (*scenario.masukan, "tanggal") or place in facts}
    origin = query.get("asal", sample)  # the form of an outcome's page is sent to the card itself
    if all(outcome.get("kasus") != origin for outcome in scenario.hasil):
        origin = sample
    shown = initial = list_texts(scenario, origin)
    with Refusal():  # trying reports a bad date
        shown = list_texts(scenario, origin, query.get("dari", ""))
        initial = list_texts(scenario, origin, typed.get("tanggal", ""))
    # A date that nobody touched moves with the start of the case.
    changed = {place: text for place, text in typed.items() if text != shown.get(place)}
    texts = initial | changed
    trial = try_sample(office, scenario, sample, texts, today)
    if download and trial.papers:
        by_position = {str(position): paper for position, paper in enumerate(trial.papers, 1)}
        paper = by_position.get(download, trial.papers[0])
        return send_download(paper.name, paper.content, WORD)
    errors: dict[str, list[str]] = {}
    for problem in trial.problems:
        place = problem.path if problem.path in texts else next(reversed(changed), "")
        errors.setdefault(place, []).append(describe_problem(problem))
    if trial.question:
        texts.setdefault(f"fakta.{trial.question.fakta}", "")
    names = ShortNames(trial.regulation, office.templates.fields.words)
    return page(
        request,
        "galeri_naskah.html",
        422 if errors else 200,
        skenario=scenario,
        names=names,
        masukan=[_build_input(scenario, place, text, facts.get(place), names) for place, text in texts.items()],
        latihan=describe_practice(office, scenario, today),
        coba=trial,
        teks=texts | {"dari": initial["tanggal"], "asal": origin},
        hari_ini=today,
        salah=errors,
        uraikan=CaseTeller(trial.regulation).decision,
        lembar=[render_stored(paper.content) for paper in trial.papers],
    )


def _build_input(scenario: Scenario, place: str, text: str, fact: Fact | None, names: ShortNames) -> Input:
    """A fact brings its own question and choices, unless the card has others."""
    if place == "tanggal":
        return Input(
            place, "Tanggal mulai", "teks", text=text, hint="Menentukan aturannya. Tanggal lain ikut bergeser."
        )
    entry = scenario.masukan.get(place, {})
    title = entry.get("judul") or (fact.pertanyaan if fact else place)
    choices = name_choices(
        fact.tipe.value if fact else "", tuple(entry.get("pilihan", fact.nilai if fact else ())), names
    )
    return Input(place, title, "teks", text=text, choices=choices, hint=entry.get("petunjuk", ""))


@ROUTES.post("/contoh/{skenario}")
def open_scenario(
    request: Request, who: Asking, skenario: str, jawaban: Annotated[int | None, Form()] = None
) -> Response:
    """Store a scenario as a package, and go on there."""
    package = begin_scenario(desk_of(request), who.name, _find(skenario), jawaban)
    return RedirectResponse(f"/paket/{package.id}", 303)


def _find(name: str) -> Scenario:
    if name not in list_scenarios():
        raise HTTPException(404)
    return list_scenarios()[name]
