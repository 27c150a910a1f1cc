"""Reads and writes one answer of a case by its place: ``fakta.harga`` is the first, ``fakta.harga[2]`` the second."""

from __future__ import annotations

from typing import Any

from attrs import evolve

from pbj_rules.engine.case.model import Case

__all__ = ["read_answer", "write_answer"]


def read_answer(case: Case, place: str) -> Any:
    """Return the answer at a place, or None."""
    name, index = _parse_place(place)
    answers = case.fakta.get(name, ())
    return answers[index] if index < len(answers) else None


def write_answer(case: Case, place: str, value: Any) -> Case:
    """Return a case with one answer set. None removes it, and those of the later visits."""
    name, index = _parse_place(place)
    answers = case.fakta.get(name, ())
    if isinstance(value, list):  # several choices, as a record stores them
        value = tuple(value)
    answers = answers[:index] if value is None else (*answers[:index], value, *answers[index + 1 :])
    facts = {**case.fakta, name: answers}
    if not answers:
        del facts[name]
    return evolve(case, fakta=facts)


def _parse_place(place: str) -> tuple[str, int]:
    name, _, visit = place.removeprefix("fakta.").removesuffix("]").partition("[")
    return name, int(visit or 1) - 1
