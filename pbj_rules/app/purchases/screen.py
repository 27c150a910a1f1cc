"""What the screen shows beside the form: the method, the amounts, the findings, and who may issue what."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from hashlib import sha256

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called
from pbj_rules.app.packages.purchase_terms import build_graph, load_definition, read_amount
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.app.permissions.access import Access, Reasons
from pbj_rules.app.purchases.drafting import Draft
from pbj_rules.app.purchases.plan_lines import Finding, describe_decision
from pbj_rules.app.workflow.overview import name_method
from pbj_rules.values.money import Money

__all__ = ["Screen", "find_owner", "review_draft"]


@frozen
class Screen:
    """``others``: whose duty it is, for each paper that the caller may not issue in their own name."""

    draft: Draft
    others: dict[str, str]

    @property
    def papers(self) -> tuple[str, ...]:
        """The papers that are due."""
        return self.draft.preview.papers if self.draft.preview else ()

    @property
    def own(self) -> tuple[str, ...]:
        """Those before the first that is somebody else's, as later ones cite its number."""
        return self.papers[: next((at for at, one in enumerate(self.papers) if one in self.others), None)]

    @cached_property
    def decisions(self) -> tuple[tuple[str, str], ...]:
        """The method and what the rules decide about it."""
        package, definition = self.draft.package, load_definition()
        if package is None:
            return ()
        shown = (one for one in package.evaluated.keputusan if one.id in definition["keputusan"])
        return ("Metode", name_method(definition["metode"])), *(describe_decision(package, one) for one in shown)

    @cached_property
    def amounts(self) -> tuple[tuple[str, Money | None], ...]:
        """The payment and its taxes; None for one that cannot be computed yet."""
        if self.draft.preview is None:
            return ()
        graph = build_graph(self.draft.preview.package.prepared)
        return tuple((title, read_amount(graph, source)) for source, title in load_definition()["angka"].items())

    @cached_property
    def findings(self) -> tuple[Finding, ...]:
        """Those of the plan line, the checks and the dates."""
        return tuple(dict.fromkeys(self._list_findings()))

    def _list_findings(self) -> Iterator[Finding]:
        draft, preview = self.draft, self.draft.preview
        yield from draft.findings
        if draft.line and draft.package and draft.total:
            found = draft.line.check(draft.package, draft.total)
            yield from (one for one in found if not draft.detour or one.key == "rencana.melebihi")
        if preview is None:
            return
        package = preview.package
        blocking = {one.item.id for one in preview.findings if one.item.tingkat == "salah"}
        for check in package.result.pemeriksaan or ():
            yield Finding(package.names.plain(check.pesan), f"alasan.{check.id}" if check.id in blocking else "")
        for warning in preview.date_warnings:
            names = ", ".join(map(package.called, warning.papers))
            yield Finding(f"{names} {warning.item.text}.", f"pasti.{warning.item.day}")
        yield from (Finding(f"{one.item}.", "pasti.nomor") for one in preview.number_warnings)
        if lacking := dict.fromkeys(called(package, place) for one in preview.skipped for place in one.item.kurang):
            yield Finding(f"Sebagian pemeriksaan tidak dapat dijalankan tanpa: {'; '.join(lacking)}.")
        yield from map(Finding, package.doubts)

    @property
    def missing(self) -> list[str]:
        """What must still be filled in before issuing."""
        titles = [one.title for one in self.draft.form.fields.values() if one.is_missing]
        if not self.draft.total:
            titles.insert(0, "Butir belanja, dengan angka volume dan harganya")
        return list(dict.fromkeys(titles))

    @property
    def hidden(self) -> dict[str, str]:
        """What was typed in fields that are not asked at the moment. It is back when they are."""
        form, reasons = self.draft.form, {one.key for one in self.findings}
        typed = {name: text for name, text in form.texts.items() if "." in name and text.strip()}
        return {name: text for name, text in typed.items() if name not in form.fields and name not in reasons}

    @cached_property
    def digest(self) -> str:
        """Changes with anything that the screen shows or the papers would print."""
        preview = self.draft.preview
        printed = (sorted(preview.marks), [str(one.form.html) for one in preview.sheets]) if preview else ()
        return sha256(ascii((self.draft.build_file(), printed, self.findings, self.own)).encode()).hexdigest()[:24]


def review_draft(draft: Draft) -> Screen:
    """Return the screen of a draft. Call it within the draft's transaction."""
    preview = draft.preview
    owners = {name: find_owner(draft.access, preview.package, name) for name in preview.papers} if preview else {}
    screen = Screen(draft, {name: owner for name, owner in owners.items() if owner})
    _ = screen.digest  # it reads the register
    return screen


def find_owner(access: Access, package: Package, paper: str) -> str:
    """Return whose duty a paper is; an empty text if it is the caller's own."""
    try:
        evolve(access, reasons=Reasons()).authorize_issue(package, paper)
    except ReasonRequiredError as error:
        return " dan ".join(error.actors.values())
    except NotAllowedError:
        return "pejabat yang berwenang"
    return ""
