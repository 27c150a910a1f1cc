"""The shape of a text that gives an hour."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import datetime
from typing import Any, Final

from pbj_rules.inputs.nodes import Node
from pbj_rules.inputs.places import value_at
from pbj_rules.inputs.shapes import Place, Shape, Wrapper
from pbj_rules.runtime.records import frozen
from pbj_rules.values.convention import ParseError
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.zones import ZONES, find_local_day

_MOMENT: Final = re.compile(r"(?P<day>[0-9]{4}-[0-9]{2}-[0-9]{2})?T[0-9]{2}:[0-9]{2}\S*")


@frozen
class Hour(Wrapper):
    """Reads a program's timestamp as its hour in the office's zone. Any other text stays as it was typed.

    ``has_zone``: its papers do not print the zone themselves.
    """

    shape: Shape
    has_zone: bool

    def read(self, node: Node, place: Place) -> Any:
        if isinstance(node.value, str) and (found := _MOMENT.fullmatch(node.value)):
            with suppress(ValueError, OverflowError):
                moment = datetime.fromisoformat(node.value if found["day"] else f"2000-01-01{node.value}")
                if found["day"] and self.has_zone:
                    _doubt_other_day(moment, place)
                return self._format(moment, (place.host and place.host.zone) or "")
        return self.shape.read(node, place)

    def _format(self, moment: datetime, zone: str) -> str:
        if moment.tzinfo is None:
            return f"{moment:%H.%M}"
        if zone not in ZONES:
            return f"{moment:%H.%M %Z}"
        hour = f"{moment.astimezone(ZONES[zone]):%H.%M}"
        return f"{hour} {zone}" if self.has_zone else hour


def _doubt_other_day(moment: datetime, place: Place) -> None:
    """Only the hour is printed, beside the paper's own date, which must therefore be the timestamp's day."""
    if place.host is None or place.dates is None:
        return
    written = value_at(place.dates.root.plain(), f"{place.path.rpartition('.')[0]}.tanggal")
    with suppress(ParseError):
        day = moment.date() if moment.tzinfo is None else find_local_day(moment, place.host.zone or "")
        if written and place.dates.parse(written) != day:
            doubt = f"waktu ini jatuh pada {tanggal_panjang(day)} di kantor, bukan pada `tanggal` naskahnya"
            place.host.doubts.append(f"{place.path}: {doubt}")
