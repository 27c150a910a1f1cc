"""What the clerk notes down during a walk."""

from __future__ import annotations

from datetime import date

from attrs import Factory, define

from tests.app.web.outcomes.plans import Plan
from tests.app.web.outcomes.truths import look_up


@define
class Notebook:
    """``day``: that of the latest paper. ``recalled``: each truth that the clerk has looked up, by place.

    ``steps`` says briefly what the clerk did; ``details`` also has every typed value.
    ``entered``: the names of the questions and fields that it filled in; ``typed``: those that take text.
    """

    day: date
    is_second_round: bool = False
    recalled: dict[str, str | None] = Factory(dict)
    steps: list[str] = Factory(list)
    details: list[str] = Factory(list)
    entered: list[str] = Factory(list)
    typed: list[str] = Factory(list)
    faults: list[str] = Factory(list)

    def recall(self, plan: Plan, place: str) -> str | None:
        self.recalled[place] = look_up(plan, place)
        return self.recalled[place]

    def fits(self, plan: Plan) -> bool:
        """Return whether the clerk would have done the same so far in another walk of the story."""
        return all(look_up(plan, place) == value for place, value in self.recalled.items())

    def note_step(self, step: str) -> None:
        self.steps.append(step)
        self.details.append(step)

    def note_detail(self, detail: str) -> None:
        self.details.append(f"    {detail}")

    def note_days(self, days: list[date]) -> None:
        self.day = max([self.day, *days])
