"""All packages at a glance: whose turn each is, what is asked, how far its papers are."""

from __future__ import annotations

from decimal import Decimal
from typing import Any, Final

from attrs import asdict, field, frozen

from pbj_rules.case.model import written_value
from pbj_rules.desk.package import Package
from pbj_rules.office.model import Office
from pbj_rules.store import StoredCase
from pbj_rules.values.money import Money

__all__ = ["Summary", "overview"]

_MANY: Final = 1_000
_AT_ONCE: Final = 200


def _load_amount(stored: Money | str | None) -> Money | None:
    """The store has an amount with sen as text."""
    return Decimal(stored) if isinstance(stored, str) else stored


@frozen
class Summary:
    """A package in a line. ``role``: whose turn it is, and ``turn`` what people call them; empty where it is over.

    ``next``: the question that it waits for. ``fault``: why its file cannot be read under the rules as they are now.
    """

    id: int
    title: str
    unit: str = ""
    budget: Money | None = field(default=None, converter=_load_amount)
    status: str = ""
    next: str = ""
    role: str = ""
    turn: str = ""
    papers: int = 0
    issued: int = 0
    incomplete: int = 0
    findings: int = 0
    fault: str = ""

    @classmethod
    def of(cls, package: Package) -> Summary:
        """The summary of a package."""
        stored = package.stored
        if package.faults:
            return cls(stored.id, stored.file["kasus"], fault=package.faults[0].message)
        about, row, papers = package.case.paket, package.waiting, package.papers
        return cls(
            stored.id,
            package.title,
            about.get("perangkat_daerah") or "",
            about.get("pagu"),
            package.result.status,
            package.questions[0].pertanyaan if package.questions else "",
            row.pelaksana.peran if row is not None and row.pelaksana is not None else "",
            package.names.doer(row) if row is not None else "",
            len(papers),
            sum(one.keadaan == "terbit" for one in papers),
            sum(one.keadaan == "konsep" and bool(one.own_blanks) for one in papers),
            sum(one.alasan is None for one in package.result.pemeriksaan or ()),
        )

    @property
    def order(self) -> tuple[bool, bool]:
        """Packages that wait for somebody come first, then those with papers to issue."""
        return not (self.next or self.fault), self.issued == self.papers


def overview(office: Office) -> tuple[Summary, ...]:
    """Every package, those that wait for somebody first.

    What is told of one is kept until the package, its issued papers or the office change.
    """
    with office.store.reading() as kept:
        now = {case: f"{office.version} {version}" for case, version in kept.cases.versions().items()}
        told = {case: said for case, (made_of, said) in kept.cases.summaries().items() if made_of == now.get(case)}
        stale = now.keys() - told.keys()
        if len(stale) > _MANY:  # after a large import; packages that have been worked on come first
            waiting = sorted((one for one in kept.cases.all() if one.id in stale), key=lambda one: -one.revision)
            changed = waiting[:_AT_ONCE]
            told |= {one.id: _summarize_unevaluated(one) for one in waiting[_AT_ONCE:]}
        else:
            changed = [stored for case in stale if (stored := kept.cases.case(case)) is not None]
    if changed:
        made = {stored.id: written_value(asdict(Summary.of(Package(stored, office)))) for stored in changed}
        with office.store.writing() as kept:
            kept.cases.keep_summaries({case: (now[case], said) for case, said in made.items()})
        told |= made
    return tuple(sorted((Summary(**told[case]) for case in now), key=lambda one: one.order))


def _summarize_unevaluated(stored: StoredCase) -> dict[str, Any]:
    about = stored.file.get("paket", {})
    return {
        "id": stored.id,
        "title": about.get("nama") or stored.file["kasus"],
        "unit": about.get("perangkat_daerah", ""),
        "budget": about.get("pagu"),
        "status": "buka untuk melihat langkahnya",
    }
