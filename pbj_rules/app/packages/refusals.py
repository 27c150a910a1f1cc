"""The errors for an act that the caller may not do, or not without a reason."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Self

from pbj_rules.errors import PbjError, Problem

__all__ = ["NotAllowedError", "ReasonRequiredError"]


class NotAllowedError(PbjError):
    """The caller may not do or read this; nothing was changed. ``problems`` says why."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(problems)
        super().__init__(self.problems)

    def __str__(self) -> str:
        return "\n".join(map(str, self.problems))

    @classmethod
    def of(cls, message: str = "peran Anda tidak melakukan ini", remedy: str = "") -> Self:
        """Return the error for one problem."""
        return cls([Problem(message, remedy=remedy, kode="tidak-berwenang")])


class ReasonRequiredError(NotAllowedError):
    """The act is another's duty, and is allowed with a reason. ``actors``: whom the caller must act for, by id."""

    def __init__(self, problems: Iterable[Problem], actors: Mapping[str, str] | None = None) -> None:
        super().__init__(problems)
        self.actors = dict(actors or {})
