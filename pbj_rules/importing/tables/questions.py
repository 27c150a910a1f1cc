"""What a person must answer before the rows of a table are taken."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from hashlib import sha256
from typing import Final, NamedTuple

from pbj_rules.errors import InputError, Problem

__all__ = ["AS_READ", "REPLY", "UNANSWERED", "Question", "UnansweredError", "name_question", "select_replies"]

REPLY: Final = "jawab_tabel_"  # with a question's key, the name of its field on any form
AS_READ: Final = "terbaca"  # the reply that takes the rows as they were read
UNANSWERED: Final = "pertanyaan tentang tabelnya belum dijawab"


class Question(NamedTuple):
    """``choices``: what each possible reply means, in words. ``reply``: empty while nobody has answered."""

    text: str
    choices: Mapping[str, str]
    reply: str = ""

    @property
    def key(self) -> str:
        return name_question(self.text)


class UnansweredError(InputError):
    """A table is not taken until its ``questions`` are answered."""

    def __init__(self, questions: Iterable[Question], place: str = "") -> None:
        self.questions = tuple(questions)
        super().__init__(
            Problem(question.text.removesuffix("."), path=place, kode="tabel-perlu-dipastikan")
            for question in self.questions
        )


def name_question(text: str) -> str:
    """Return a question's key. Its text has the figures, so a reply lapses when they change."""
    return REPLY + sha256(text.encode(errors="replace")).hexdigest()[:10]


def select_replies(fields: Mapping[str, object]) -> dict[str, str]:
    """Return the replies among the fields of a form, by key."""
    return {name: str(value) for name, value in fields.items() if name.startswith(REPLY)}
