"""The gallery of sample scenarios."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, NamedTuple

from fastapi import APIRouter, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.editor.inputs import Input, name_choices
from pbj_rules.app.gallery.scenarios import (
    Scenario,
    list_playable,
    list_scenarios,
    require_demo,
)
from pbj_rules.app.gallery.trial_files import begin_practice, write_case_file
from pbj_rules.app.gallery.trials import Trial, list_texts, try_sample
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.files import send_download
from pbj_rules.app.web.forms import SentForm, select_texts
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.beginning import example
from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.errors import Refusal
from pbj_rules.office.parts import OfficeParts

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
_CASE_FILE: Final = "yaml"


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


class _Attempt(NamedTuple):
    """A ``sample`` with the ``texts`` of all inputs. ``changed``: those that were typed.

    ``hidden``: what the form must send along, to tell later what was typed.
    """

    sample: str
    texts: dict[str, str]
    changed: dict[str, str]
    hidden: dict[str, str]
    trial: Trial


@ROUTES.get("/contoh/{skenario}")
def show_scenario(request: Request, _: Asking, skenario: str, unduh: str = "") -> Response:
    """Show a card to try, or send its nth Word file or its case."""
    scenario = _find(skenario)
    return _answer(request, scenario, scenario.contoh, unduh)


@ROUTES.get("/contoh/{skenario}/{kasus}")
def show_outcome(request: Request, _: Asking, skenario: str, kasus: str, unduh: str = "") -> Response:
    """Show the filled paper that states one outcome of a scenario, or send its Word file or its case."""
    scenario = _find(skenario)
    if not _has_sample(scenario, kasus):
        raise HTTPException(404)
    return _answer(request, scenario, kasus, unduh)


def _has_sample(scenario: Scenario, name: str) -> bool:
    return any(outcome.get("kasus") == name for outcome in scenario.hasil)


def _answer(request: Request, scenario: Scenario, sample: str, download: str) -> Response:
    attempt = _try(request, scenario, sample, request.query_params)
    trial = attempt.trial
    if download == _CASE_FILE and trial.case is not None:
        name, content = write_case_file(desk_of(request).office(), scenario, trial.case)
        return send_download(name, content, "application/yaml")
    if download and download != _CASE_FILE and trial.papers:
        by_position = {str(position): paper for position, paper in enumerate(trial.papers, 1)}
        paper = by_position.get(download, trial.papers[0])
        return send_download(paper.name, paper.content, WORD)
    return _show_trial(request, scenario, attempt)


def _list_facts(office: OfficeParts) -> dict[str, Fact]:
    return {f"fakta.{name}": fact for law in office.templates.regulations for name, fact in law.fakta.items()}


def _try(request: Request, scenario: Scenario, sample: str, sent: Mapping[str, str]) -> _Attempt:
    """Decide a sample with the values of an address or a form. The page, its files and its package all come here."""
    office, today = desk_of(request).office(), desk_of(request).now().date()
    places = {*scenario.masukan, "tanggal", *_list_facts(office)}
    typed = {place: text for place, text in sent.items() if place in places}
    origin = sent.get("asal", sample)  # the form of an outcome's page is sent to the card itself
    if not _has_sample(scenario, origin):
        origin = sample
    shown = initial = list_texts(office, scenario, origin)
    with Refusal():  # trying reports a bad date
        shown = list_texts(office, scenario, origin, sent.get("dari", ""))
        initial = list_texts(office, scenario, origin, typed.get("tanggal", ""))
    # A date that nobody touched moves with the start of the case.
    changed = {place: text for place, text in typed.items() if text != shown.get(place)}
    texts = initial | changed
    hidden = {"dari": initial["tanggal"], "asal": origin}
    return _Attempt(sample, texts, changed, hidden, try_sample(office, scenario, sample, texts, today))


def _show_trial(request: Request, scenario: Scenario, attempt: _Attempt) -> Response:
    office, today = desk_of(request).office(), desk_of(request).now().date()
    sample, texts, changed, hidden, trial = attempt
    facts = _list_facts(office)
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
        berlatih=office.profile.examples.is_demo,
        contoh=sample,
        alamat_kasus=f"/contoh/{scenario.id}" + ("" if sample == scenario.contoh else f"/{sample}"),
        coba=trial,
        teks=texts | hidden,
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
def open_scenario(request: Request, who: Asking, sent: SentForm, skenario: str) -> Response:
    """Store the case of a sample page as a package, and go on there."""
    desk, scenario, fields = desk_of(request), _find(skenario), select_texts(sent)
    sample = fields["contoh"] if _has_sample(scenario, fields.get("contoh", "")) else scenario.contoh
    attempt = _try(request, scenario, sample, fields)
    if attempt.trial.case is None:
        return _show_trial(request, scenario, attempt)
    package = begin_practice(desk, who.name, attempt.trial.case)
    return RedirectResponse(f"/paket/{package.id}", 303)


def _find(name: str) -> Scenario:
    if name not in list_scenarios():
        raise HTTPException(404)
    return list_scenarios()[name]
