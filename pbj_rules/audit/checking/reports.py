"""What a check finds."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from attrs import Factory, define

from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem

__all__ = ["Adjustment", "Report"]


class Adjustment(NamedTuple):
    """The ``changes`` that loading makes to a Word file, which stays as it is on the disk."""

    file: Path
    changes: tuple[str, ...]


@define
class Report:
    """The outcome of a check.

    Attributes:
        problems: What must be mended.
        warnings: What a person should look at.
        adjustments: What loading changes in Word files.
        effects: What the office's rules change, in sentences.
        regulations: Those that could be loaded.
        left_out_laws: The ids of the laws that were not checked.
        left_out_templates: How many shipped templates were not read.
    """

    problems: list[Problem] = Factory(list)
    warnings: list[str] = Factory(list)
    adjustments: list[Adjustment] = Factory(list)
    effects: list[str] = Factory(list)
    regulations: list[Regulation] = Factory(list)
    left_out_laws: list[str] = Factory(list)
    left_out_templates: int = 0
