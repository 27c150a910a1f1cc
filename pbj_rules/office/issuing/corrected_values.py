"""Compares a correction with the paper that it replaces."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from typing import Any, Final, NamedTuple

from pbj_rules.documents.fields.meanings import Value
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.engine.language.tree import Kind
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.recalculated import list_recalculated
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.parse import parse_text

_LONGEST: Final = 60  # characters quoted of a text


class Change(NamedTuple):
    """A value that a correction changes, in words."""

    text: str
    is_money: bool


def list_changes(binding: Binding, key: PaperKey, hides: Callable[[str], bool]) -> list[Change]:
    """Return each amount and settled value that would differ. ``hides``: tests whether a place is secret."""
    old = binding.in_force[key].values
    if old is None:
        return []
    (draft,) = binding.corrected.render_drafts([key.name])
    new = draft.collect_values(binding.corrected.entered)
    is_secret = any(map(hides, new.stated))
    changes: dict[Change, None] = {}
    for root in old.stated:
        after = dict(values_at_places({root: new.get(root)}))
        for place, before in values_at_places({root: old.get(root)}):
            now = after.get(place)
            if before is None or now is None or before == now or place.endswith(".nomor"):
                continue
            title, is_money = _describe_place(binding, key, place)
            if is_money or root in old.settled:
                values = "" if is_secret else f" dari {say_value(before, is_money)} menjadi {say_value(now, is_money)}"
                changes[Change(title + values, is_money)] = None
    for value in list_recalculated(binding.in_force[key], binding.corrected):
        changes[Change(value.title if is_secret else value.describe(), value.kind is Kind.RUPIAH)] = None
    return list(changes)


def _describe_place(binding: Binding, key: PaperKey, place: str) -> tuple[str, bool]:
    """Return the title of an entry or of a computed value, and whether it is money."""
    templates = binding.prepared.office.templates
    name = place.rpartition(".")[2]
    meaning = templates.names(key[0]).get(name) if place == f"{key.place}.{name}" else None
    declared = find_entry(templates.fields, place) or (meaning if isinstance(meaning, Value) else None)
    if declared is None:
        return name.replace("_", " "), False
    return declared.title or name.replace("_", " "), declared.kind == "rupiah"


def say_value(value: Any, is_money: bool) -> str:
    """Return a value as a warning quotes it."""
    if isinstance(value, int | Decimal | date):
        return rupiah(value) if is_money and not isinstance(value, date) else parse_text(value)
    return f"“{str(value)[:_LONGEST]}”"
