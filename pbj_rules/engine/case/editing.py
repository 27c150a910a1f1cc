"""Sets values in a case by their places, for programs."""

from __future__ import annotations

import warnings
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from pbj_rules.inputs import places

if TYPE_CHECKING:
    from pbj_rules.engine.case.model import Case

__all__ = ["with_values"]


def with_values(file: Mapping[str, Any] | Case, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a case as a new mapping, with values set by path, such as ``penyedia[2].npwp``.

    None removes a value. Missing parents are created; a single record counts as a list of one. Every index refers to
    the case as it was, so the order of the paths does not matter. Raises InputError for each invalid path, and for
    two that contradict each other.

    >>> with_values({"a": ["A", "B", "C"]}, {"a[1]": "a", "a[2]": None})
    {'a': ['a', 'C']}
    """
    for warning in places.describe_shifted(values):
        warnings.warn(warning, stacklevel=2)
    return places.with_values(file.to_dict() if hasattr(file, "to_dict") else file, values)
