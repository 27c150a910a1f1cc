"""An application that uses the documented API alone; `dev.py lint` runs strict mypy on it."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from pbj_rules import Case, InputError, Keputusan, Office, Paper, Problem, Question, Result


class Desk:
    """Keeps cases as JSON, asks people what they wait for, and hands out papers."""

    def __init__(self, office: Office, kept: Path) -> None:
        self.office = office
        self.kept = kept

    def open(self, case: Mapping[str, Any]) -> Case:
        return self.keep(self.office.engine.read(case))

    def keep(self, case: Case) -> Case:
        self.kept.write_text(json.dumps(case.to_dict()), encoding="utf-8")
        return case

    def kept_case(self) -> Case:
        return self.office.engine.read(json.loads(self.kept.read_text(encoding="utf-8")))

    def ask(self, person: Callable[[Question], Any]) -> tuple[Problem, ...]:
        """Asks until the case has come to its end; an answer that does not fit ends it with what is wrong."""
        engine = self.office.engine
        while questions := engine.questions(self.kept_case()):
            first = questions[0]
            try:
                self.keep(engine.answer(self.kept_case(), first.fakta, person(first)))
            except InputError as refused:
                return refused.problems
        return ()

    def result(self) -> Result:
        return Result.from_dict(self.office.engine.evaluate(self.kept_case()).to_dict())

    def papers(self) -> dict[str, bytes]:
        papers: tuple[Paper, ...] = self.office.prepare(self.kept_case()).render()
        return {paper.name: paper.content for paper in papers}


def reason(decision: Keputusan) -> str:
    return f"{decision.baris}: {decision.nilai}, {decision.dasar}: {decision.kutipan}"
