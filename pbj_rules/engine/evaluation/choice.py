"""Chooses the evaluator: durable-rules wherever it works, else plain Python. Their results are identical."""

from __future__ import annotations

import sys
from functools import cache
from os import environ
from typing import Final

from pbj_rules.engine.evaluation.trace import Evaluator
from pbj_rules.errors import InputError
from pbj_rules.inputs.shapes import shown

__all__ = ["evaluator_named"]

_NO_DURABLE: Final = "durable-rules tidak dapat dimuat"
_WRONG_DURABLE: Final = "durable-rules di komputer ini salah membandingkan jumlah uang yang besar"
_NEEDS_GIL: Final = "durable-rules tidak dapat dipakai pada Python tanpa GIL (free-threaded)"
_INSTALL: Final = "pasang durable-rules menurut docs/installation.md (perlu kompiler C), atau pilih evaluator plain"
_CHOOSE_PLAIN: Final = "pilih evaluator plain"


class _UnusableError(Exception):
    """durable-rules cannot run here. ``is_expected``: an ordinary installation on this system lacks it too."""

    def __init__(self, reason: str, remedy: str, *, is_expected: bool) -> None:
        self.reason = reason
        self.remedy = remedy
        self.is_expected = is_expected


def evaluator_named(name: str | None = None) -> Evaluator:
    """Return the evaluator ``durable`` or ``plain``. Raises InputError for another name, or if it cannot run.

    Without a name, PBJ_EVALUATOR decides; else it is ``durable`` wherever that imports and passes its self-test.
    """
    name = name or environ.get("PBJ_EVALUATOR") or None
    if name not in ("durable", "plain", None):
        message = f"evaluator {shown(name)} tidak dikenal"
        raise InputError.of(message, expected="plain atau durable", kode="pilihan-tidak-dikenal")
    if name != "plain":
        try:
            return _load_durable()
        except _UnusableError as error:
            if name:
                raise InputError.of(error.reason, remedy=error.remedy, kode="program-lain-tidak-ada") from error
            if not error.is_expected:
                _announce_fallback(error.reason)
    from pbj_rules.engine.evaluation.plain import PlainEvaluator

    return PlainEvaluator()


def _load_durable() -> Evaluator:
    """Return the evaluator on durable-rules. Raises _UnusableError."""
    if "t" in getattr(sys, "abiflags", ""):  # importing the core would turn the GIL on for the whole host
        raise _UnusableError(_NEEDS_GIL, _CHOOSE_PLAIN, is_expected=True)
    try:
        from pbj_rules.engine.evaluation.durable import DurableEvaluator
        from pbj_rules.engine.evaluation.durable_core import is_core_exact
    except ImportError as error:
        # From Python 3.13, pip installs it only on request: its build needs a compiler flag.
        is_optional = sys.version_info >= (3, 13) and isinstance(error, ModuleNotFoundError)
        raise _UnusableError(_NO_DURABLE, _INSTALL, is_expected=is_optional or sys.platform == "win32") from error
    if not is_core_exact():
        raise _UnusableError(_WRONG_DURABLE, _CHOOSE_PLAIN, is_expected=False)
    return DurableEvaluator()


@cache
def _announce_fallback(reason: str) -> None:
    import logging
    from multiprocessing import current_process

    if current_process().name == "MainProcess":  # the workers of a batch would repeat it
        logging.getLogger("pbj_rules").warning("%s; mesin Python murni dipakai, dengan hasil yang sama.", reason)
