"""The parameters that checks read: the regulation's own, and those of the national law on the case's date."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import date

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.library import Library, in_force, shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Parameter
from pbj_rules.errors import RuleError
from pbj_rules.values.money import Money

__all__ = ["find_parameter", "find_settings", "list_parameters"]


def list_parameters(regulation: Regulation) -> dict[str, Parameter]:
    """Return every parameter that the checks of a regulation may name."""
    shipped = shipped_regulations()
    return {**shipped[in_force(shipped, date.max)[0]].parameter, **regulation.parameter}


def find_parameter(regulation: Regulation, laws: Mapping[str, Regulation], case: Case, name: str) -> Money | None:
    """Return the value of a parameter for a case; None where no law had it yet."""
    if name in case.parameter:
        return case.parameter[name]
    found = _find(_list_owners(regulation, laws, case.tanggal), name)
    return found.nilai if found is not None else None


def find_settings(
    regulation: Regulation, laws: Mapping[str, Regulation], day: date, names: Iterable[str]
) -> Iterator[tuple[Parameter, Parameter]]:
    """Yield each named parameter that the office has set on a day, with the law's own."""
    if not isinstance(laws, Library) or regulation.id not in laws:
        return
    for name in names:
        own = _find(_list_owners(regulation, laws, day), name)
        if own is not None and own.citation.setelan is not None:
            yield own, _find(_list_owners(laws.national[regulation.id], laws.national, day), name) or own


def _find(owners: Iterable[Regulation], name: str) -> Parameter | None:
    return next((owner.parameter[name] for owner in owners if name in owner.parameter), None)


def _list_owners(regulation: Regulation, laws: Mapping[str, Regulation], day: date) -> Iterator[Regulation]:
    yield regulation
    dated = laws.on(day) if isinstance(laws, Library) else laws
    for library in (dated, shipped_regulations()):  # a folder may be loaded without the layers over it
        for name in in_force(library, day)[:1]:
            with suppress(RuleError):  # an office's overlay need not fit every layer
                yield library[name]
