"""Chooses what the page of a stage says about a form that issued nothing: the next step, or why it was refused."""

from __future__ import annotations

import re
from typing import Final

from attrs import evolve

from pbj_rules.app.desk import StaleError
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import ReasonRequiredError
from pbj_rules.app.stage_forms.check_page import CheckPage
from pbj_rules.app.stage_forms.stage_form import StageForm
from pbj_rules.app.stage_forms.stage_screen import StageScreen
from pbj_rules.app.web.editor.stage_page import Feedback
from pbj_rules.app.web.rendering import describe_problem
from pbj_rules.errors import InputError, OfficeError, Problem
from pbj_rules.office.issuing.refusal import UNCONFIRMED, select_questions

__all__ = ["STALE", "choose_next_step", "explain_refusal", "lacks_answers"]

STALE: Final = "Paket ini baru saja berubah. Ketikan Anda masih ada di bawah; periksa lagi, lalu ulangi."
_QUOTED: Final = re.compile(r"`([^`]*)`")


def choose_next_step(screen: StageScreen, form: StageForm) -> Feedback:
    """Return what to show when a saved form cannot be issued yet: errors, further inputs, or else the check page.

    An empty input is an error only if the form had it. One that follows from the new answers is just asked for.
    """
    skipped = form.list_skipped_blanks(screen)
    obstacles = form.list_obstacles(screen)
    demands = [] if skipped else form.list_new_demands(screen)
    if demands:
        return Feedback(berlanjut=demands[0])
    if skipped or obstacles:
        return Feedback(salah=skipped, halangan=list(obstacles), tautan=obstacles)
    if screen.blanks.is_open or form.picked:  # a picked supplier's details are shown in the form first
        return Feedback(berlanjut=True)
    return Feedback(periksa=CheckPage(screen.preview))


def lacks_answers(error: Exception) -> bool:
    """Return whether issuing was refused only for want of reasons or ticks, which the check page asks for."""
    if isinstance(error, ReasonRequiredError):
        return True
    return isinstance(error, InputError) and all(problem.kode == UNCONFIRMED for problem in error.problems)


def explain_refusal(error: InputError | ReasonRequiredError | StaleError, package: Package) -> Feedback:
    """Return what the page says about an error. One in the office's own files is raised again."""
    if isinstance(error, OfficeError):
        raise error
    if isinstance(error, ReasonRequiredError):
        return Feedback(status=403, needs=error, halangan=[f"{problem.message}." for problem in error.problems])
    if isinstance(error, InputError):
        return _explain_problems(error, package)
    return Feedback(status=409, halangan=[STALE])


def _explain_problems(error: InputError, package: Package) -> Feedback:
    """Ask the questions that are all that is left, else show each other problem beside its input."""
    if lacks_answers(error):
        halangan = ["Jawab dahulu pertanyaan di bawah “Pastikan dahulu”."]
        return Feedback(
            halangan=halangan, tautan=dict.fromkeys(halangan, "ragu"), ditagih=select_questions(error.problems)
        )
    problems = [problem for problem in error.problems if problem.kode != UNCONFIRMED]
    places = [problem.path or f"#{position}" for position, problem in enumerate(problems)]
    messages = [_describe(problem, package) for problem in problems]
    return Feedback(status=422, salah=dict(zip(places, messages, strict=True)))


def _describe(problem: Problem, package: Package) -> str:
    """Return a problem's sentence, with the titles of papers where it quotes their ids."""
    titles = {paper.id: package.names.paper(paper.id, paper.title) for paper in package.produced.values()}
    if problem.kode == "naskah-belum-lengkap":
        problem = evolve(problem, expected="")
    return _QUOTED.sub(lambda quoted: titles.get(quoted[1], quoted[1]), describe_problem(problem))
