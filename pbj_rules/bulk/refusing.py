"""What is said of one case among many that is refused, in whichever process it is."""

from __future__ import annotations

import json
from typing import Final

from attrs import evolve

from pbj_rules.errors import InputError, refusal_of

__all__ = ["SHEET_SUFFIX", "refused"]

SHEET_SUFFIX: Final = " (lembar “{}”)"


def refused(error: Exception, file: str | None = None, line: int | None = None, sheet: str = "") -> str:
    """The output line of a refused case. ``file`` and ``line`` locate the problems that name no file."""
    problems = [evolve(one, file=file, line=line) if one.file is None else one for one in refusal_of(error).problems]
    if sheet:
        problems = [evolve(one, message=one.message + SHEET_SUFFIX.format(sheet)) for one in problems]
    return json.dumps(InputError(problems).to_dict(), ensure_ascii=False)
