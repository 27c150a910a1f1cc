"""The event log as one caller may read it."""

from __future__ import annotations

from functools import cache
from typing import Final

from attrs import evolve

from pbj_rules.app.packages.listing import MAX_PAGE_SIZE
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.app.permissions.redaction import Redaction
from pbj_rules.errors import InputError
from pbj_rules.office.store.events import Event, EventPage
from pbj_rules.office.store.package_list.listing import Filter

__all__ = ["read_events"]

# Everybody may list the proposals. Any other event without a package is for roles that see the whole office.
_PUBLIC: Final = ("aturan-diusulkan", "aturan-disetujui", "aturan-ditarik")


def read_events(access: Access, after: str | None, limit: int) -> EventPage:
    """Return a page without hidden packages and secret places. Raises InputError."""
    if limit < 1:
        raise InputError.of("batas terlalu kecil", path="batas", expected="paling sedikit 1", kode="di-luar-batas")
    kept = access.kept
    visible = None if access.scope is None else kept.listing.select_ids(access.narrow(Filter()))
    page = kept.events.read(after, min(limit, MAX_PAGE_SIZE), visible, _PUBLIC)
    if access.reads_all_secrets:
        return page

    @cache
    def find_redaction(case: int) -> Redaction:
        return access.find_redaction(load_case(kept, case))

    def redact(event: Event) -> Event:
        if event.kasus is None or "tempat" not in event.rincian:
            return event
        places = [place for place in event.rincian["tempat"] if not find_redaction(event.kasus).hides(place)]
        return evolve(event, rincian={**event.rincian, "tempat": places})

    return evolve(page, peristiwa=tuple(map(redact, page.peristiwa)))
