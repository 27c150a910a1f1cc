"""The event log as one caller may read it."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Final

from attrs import evolve

from pbj_rules.app.packages.listing import MAX_PAGE_SIZE
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.app.permissions.redaction import Redaction
from pbj_rules.errors import InputError
from pbj_rules.store.events import Event, EventPage, Selection
from pbj_rules.store.package_list.listing import Filter

__all__ = ["AUDITING", "TOPICS", "read_events", "read_latest"]

AUDITING: Final = frozenset({"mengaudit", "mengelola"})  # either right shows the administration of the office
# Of the events without a package, everybody may list the proposals, and a case file's paper is like any package's.
_PUBLIC: Final = ("aturan-diusulkan", "aturan-disetujui", "aturan-ditarik")
_ISSUED: Final = ("naskah-terbit",)
_LOGINS: Final = ("masuk", "masuk-gagal", "keluar")
TOPICS: Final = {
    "": Selection(),
    "kantor": Selection(cases=False, kinds=(*_ISSUED, *_LOGINS)),
    "masuk": Selection(cases=False, kinds=_LOGINS, others=False),
    "paket": Selection(kinds=_ISSUED, others=False),
}


def read_events(access: Access, after: str | None, limit: int) -> EventPage:
    """Return a page without hidden packages and secret places. Raises InputError."""
    if limit < 1:
        raise InputError.of("batas terlalu kecil", path="batas", expected="paling sedikit 1", kode="di-luar-batas")
    page = access.kept.events.read(after, min(limit, MAX_PAGE_SIZE), _select_visible(access))
    return evolve(page, peristiwa=_redact(access, page.peristiwa))


def read_latest(access: Access, before: str | None, limit: int, topic: str = "") -> tuple[Event, ...]:
    """Return the same events of one of `TOPICS`, the latest first. Raises InputError."""
    return _redact(access, access.kept.events.read_back(before, limit, _select_visible(access), TOPICS[topic]))


def _select_visible(access: Access) -> Selection:
    sees_all = access.scope is None
    cases = True if sees_all else access.kept.listing.select_ids(access.narrow(Filter()))
    if access.rights & AUDITING:
        return Selection(cases, () if sees_all else _ISSUED)
    return Selection(cases, (*_PUBLIC, *_ISSUED) if sees_all else _PUBLIC, others=False)


def _redact(access: Access, events: Iterable[Event]) -> tuple[Event, ...]:
    @cache
    def find_redaction(case: int) -> Redaction:
        return access.find_redaction(load_case(access.kept, case))

    def redact(event: Event) -> Event:
        if event.kasus is None or "tempat" not in event.rincian:
            return event
        places = [place for place in event.rincian["tempat"] if not find_redaction(event.kasus).hides(place)]
        return evolve(event, rincian={**event.rincian, "tempat": places})

    return tuple(events if access.reads_all_secrets else map(redact, events))
