"""Finds details that were typed for another shop. An unsaved purchase has no history, so its form carries the names."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Final
from urllib.parse import parse_qsl, urlencode
from zlib import crc32

from pbj_rules.app.purchases.form import Form
from pbj_rules.office.issuing.renamed_suppliers import is_same_name
from pbj_rules.values.formatting import rangkai

OWNERS: Final = "milik"
RENAMED: Final = "toko-berganti"


def read_owners(form: Form, name: str, places: Iterable[str]) -> dict[str, str]:
    """Return, for each filled place, the shop's name at the time when it was typed."""
    earlier = dict(parse_qsl(form.get_text(OWNERS)))
    owners = {}
    for place in filter(form.get_text, places):
        owner = earlier.get(_make_key(form, place), "")
        is_completed = name.casefold().startswith(owner.casefold())  # the screen refreshes while a name is typed
        owners[place] = name if is_completed else owner
    return owners


def write_owners(form: Form, owners: Mapping[str, str]) -> str:
    """Return the text of the hidden field."""
    return urlencode({_make_key(form, place): owner for place, owner in owners.items()})


def describe_renames(form: Form, name: str, owners: Mapping[str, str]) -> Iterator[str]:
    """Yield a sentence for each earlier shop whose details are still in the form."""
    texts: dict[str, list[str]] = {}
    for place, owner in owners.items():
        if name and not is_same_name(owner, name):
            texts.setdefault(owner, []).append(f"“{form.get_text(place)}”")
    for owner, typed in texts.items():
        yield f"{rangkai(typed)} diketik untuk “{owner}”. Ganti atau kosongkan bila bukan milik “{name}”"


def _make_key(form: Form, place: str) -> str:
    return f"{place} {crc32(ascii(form.get_text(place)).encode()):x}"
