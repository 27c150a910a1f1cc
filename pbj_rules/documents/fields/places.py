"""Looks up the declaration of a place in a case file."""

from __future__ import annotations

from pbj_rules.documents.fields.declared import BIDDERS, MEMBERS, OFFICIALS, Entry, Fields
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["find_entry", "find_rate_place", "list_entries"]


def find_entry(fields: Fields, place: str) -> Entry | None:
    """Return the entry at a place; None where a case file has none."""
    return _find_declared(fields, strip_indexes(place))


@cache_with_rules(1024)  # a form asks for every cell that it prints
def _find_declared(fields: Fields, place: str) -> Entry | None:
    if place == "tanggal":  # of the case itself, which a paper may print
        return Entry(name=place, title=place, kind="tanggal")
    record, _, name = place.rpartition(".")
    return next((entry for entry in list_entries(fields, record) if entry.name == name), None)


def list_entries(fields: Fields, place: str) -> tuple[Entry, ...]:
    """Return the entries of the record at a place, or of each row of the list there."""
    part, *names = strip_indexes(place).split(".")
    entries = {"paket": fields.package, "penyedia": BIDDERS}.get(part, fields.case_parts.get(part, ()))
    if names and part in ("isian", "pejabat"):
        kind = names.pop(0)
        entries = fields.entries_of(kind) if part == "isian" else MEMBERS if kind == "pokja" else OFFICIALS
    for name in names:
        entries = next((entry.columns for entry in entries if entry.name == name), ())
    return entries


def find_rate_place(fields: Fields, place: str) -> str:
    """Return where the percentage belongs that may be typed in place of an amount; else an empty text."""
    amount, rate = find_entry(fields, place), f"{place}_persen"
    return rate if amount is not None and amount.kind == "rupiah" and find_entry(fields, rate) else ""
