"""A value to type, as the paper, the stage's form and the purchase screen all offer it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import Factory, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entry_of
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.inputs.places import value_at
from pbj_rules.values.parse import format_value


@frozen
class Input:
    """A control of a form.

    Attributes:
        place: Where its value stands in the case file. It is also the control's name.
        text: What was typed, as people type it.
        choices: Words by value.
        fallback: What counts while it is empty. ``origin`` says where that comes from.
        section: The part of the screen that shows it.
        mark: The text that "Tandai semua" enters in a cell that has no choices.
    """

    place: str
    title: str
    kind: str
    section: str = ""
    text: str = ""
    choices: Mapping[str, str] = Factory(dict)
    suggestions: tuple[str, ...] = ()
    hint: str = ""
    fallback: str = ""
    origin: str = ""
    is_missing: bool = False
    mark: str = ""

    @property
    def is_flag(self) -> bool:
        """Whether it is answered with yes or no."""
        return self.choices.keys() == {"ya", "tidak"}


def build_input(package: Package, place: str, entry: Entry | None = None, **changes: Any) -> Input | None:
    """Return the input for a place of a package; None for a table, a group or an unknown place."""
    entry = entry or entry_of(package, place)
    if entry is None or entry.columns:
        return None
    text = format_value(entry.kind, value_at(package.stored.file, place))
    if package.is_given_day(place):  # it stays empty, so that typing this very day fixes it
        text, changes = "", {**changes, "fallback": text}
    return Input(
        place,
        changes.pop("title", None) or called(package, place),
        entry.kind,
        text=text,
        choices=name_choices(entry.kind, _narrow_choices(package, place, entry.choices), package.names),
        suggestions=list_suggestions(package.office.profile, place),
        **changes,
    )


def _narrow_choices(package: Package, place: str, choices: tuple[str, ...]) -> tuple[str, ...]:
    """Return those that fit the kind of procurement, and the one that is chosen."""
    by_kind = package.office.templates.definitions.papers.offered.get(place)
    if not by_kind:
        return choices
    file = package.stored.file
    offered = (*by_kind.get(value_at(file, "paket.jenis"), choices), value_at(file, place))
    return tuple(choice for choice in choices if choice in offered)


def name_choices(kind: str, choices: tuple[str, ...], names: ShortNames) -> dict[str, str]:
    """Return the words for each value that can be chosen. A value of several words is its own name."""
    if kind == "ya-tidak":
        return {"ya": "ya", "tidak": "tidak"}
    return {one: one if " " in one else names.value(one) for one in choices}


def list_suggestions(profile: Profile, place: str) -> tuple[str, ...]:
    """Return the names that the office's profile has for a place."""
    known = {"paket.kelompok_kerja": profile.kelompok_kerja, "paket.perangkat_daerah": profile.perangkat_daerah}
    return tuple(known.get(place, ()))
