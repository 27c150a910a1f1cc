"""Sets values in a case by their places, for programs."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from pbj_rules.errors import refuse_argument
from pbj_rules.inputs import places
from pbj_rules.inputs.python_values import unwrap_nested_rows
from pbj_rules.runtime.host_warnings import warn_host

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
    file, values = unwrap_nested_rows(file), unwrap_nested_rows(values)
    if not isinstance(file, Mapping) and not hasattr(file, "to_dict"):
        raise refuse_argument("file", file, "Case atau mapping, mis. `prepared.typed`")
    for warning in places.describe_shifted(values):
        warn_host(warning)
    if not isinstance(file, Mapping) and hasattr(file, "as_typed"):
        file = _add_edited_rows(file.as_typed().to_dict(), file.to_dict(), values)
    return places.with_values(file.to_dict() if hasattr(file, "to_dict") else file, values)


def _add_edited_rows(typed: dict[str, Any], planned: dict[str, Any], edited: Iterable[str]) -> dict[str, Any]:
    """Editing a row of a proposed table adopts that table, and no other proposal."""
    for place in map(str, edited):
        for index in re.finditer(r"\[[1-9][0-9]{0,5}\]", place):
            holder, row = place[: index.start()], place[: index.end()]
            if places.value_at(typed, row) is not None or places.value_at(planned, row) is None:
                continue
            if holder.count(".") > 1:
                typed = places.with_values(typed, {holder: places.value_at(planned, holder)})
                continue
            for number in range(1, int(index[0][1:-1]) + 1):  # copies of a paper, which the plan only dated
                if places.value_at(typed, f"{holder}[{number}]") is None:
                    typed = places.with_values(typed, {f"{holder}[{number}]": {}})
    return typed
