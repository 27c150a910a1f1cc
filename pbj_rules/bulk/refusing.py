"""What is said of one case among many that is refused, in whichever process it is."""

from __future__ import annotations

import json
from typing import Final

from attrs import evolve

from pbj_rules.errors import InputError, refusal_of

__all__ = ["SHEET_SUFFIX", "escape_surrogates", "refused"]

SHEET_SUFFIX: Final = " (lembar “{}”)"


def refused(
    error: Exception, file: str | None = None, line: int | None = None, sheet: str = "", name: object = None
) -> str:
    """The output line of a refused case, with its ``name`` if it has one.

    ``file`` and ``line`` locate the problems that name no file.
    """
    problems = [
        evolve(problem, file=file, line=line) if problem.file is None else problem
        for problem in refusal_of(error).problems
    ]
    if sheet:
        problems = [evolve(problem, message=problem.message + SHEET_SUFFIX.format(sheet)) for problem in problems]
    refusal = InputError(problems).to_dict()
    if isinstance(name, str | int):
        refusal["kasus"] = escape_surrogates(str(name))
    return json.dumps(refusal, ensure_ascii=False)


def escape_surrogates(text: str) -> str:
    """Write half an emoji as JSON does, because files and Arrow hold only valid UTF-8."""
    return text.encode(errors="backslashreplace").decode()
