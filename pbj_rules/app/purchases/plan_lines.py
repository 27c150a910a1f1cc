"""A planned package that purchases draw on: what remains of its budget, and what speaks against another purchase."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from attrs import frozen

from pbj_rules.app.packages.listing import list_unit_names
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.plans import is_plan
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import UnknownPackageError, load_case, load_visible
from pbj_rules.app.workflow.overview import name_method
from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.analysis.methods import find_referral, judge_method
from pbj_rules.engine.result import Keputusan
from pbj_rules.errors import InputError, Refusal
from pbj_rules.inputs.places import value_at
from pbj_rules.office.issuing.doubts import Doubt
from pbj_rules.office.issuing.plan_lines import compute_rest, load_purchases, read_budget, read_spent
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.store.package_list.filters import ARCHIVED, CANCELLED, Filter
from pbj_rules.store.package_list.purchases import PurchaseBook
from pbj_rules.values.budget_years import find_budget_year
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

_MOST_LINES: Final = 200


@frozen
class Draw:
    """A purchase on a plan line. ``title`` is empty where the caller may not see it."""

    id: int
    title: str
    amount: Money
    is_issued: bool
    is_cancelled: bool


@frozen
class PlanLine:
    """A planned package with its purchases. Drafts count too, so that two clerks do not spend the same rest."""

    package: Package
    draws: tuple[Draw, ...]

    @property
    def budget(self) -> Money:
        """Its pagu."""
        return read_budget(self.package.stored)

    @property
    def remaining(self) -> Money:
        """The pagu less the purchases in force or paid; below zero where it is overdrawn."""
        return compute_rest(self.package.stored, (one.amount for one in self.draws))

    def is_spent_by_purchases(self, package: Package) -> bool:
        """Return whether a package is this line, and so has no procurement of its own to ask about."""
        return package.id == self.package.id and is_plan(package) and any(not one.is_cancelled for one in self.draws)

    def check(self, purchase: Package) -> Iterator[Doubt]:
        """Yield what speaks against buying from it in parts. The law's limits are judged on the whole line too."""
        definition, line = load_definition(), self.package
        method, engine = definition["metode"], line.office.engine
        planned = value_at(line.stored.file, "paket.metode") or method
        texts = definition["rencana"]["temuan"]
        words = {"pagu": rupiah(self.budget), "metode": name_method(planned), "kini": name_method(method)}
        if planned != method:
            yield Doubt("rencana.metode", texts["metode"].format(**words))
        years = [find_budget_year(one.typed.paket, one.typed.tanggal) for one in (line, purchase)]
        if years[0] != years[1]:
            yield Doubt("rencana.tahun", texts["tahun"].format(rencana=years[0], belanja=years[1]))
        whole = None
        with Refusal():  # a line without a kind cannot be judged
            if referral := find_referral(engine):
                whole = judge_method(engine, line.typed, referral, method)
        if whole is None:
            return
        if whole.dilarang:
            yield Doubt("rencana.pemecahan", texts["pemecahan"].format(**words))
        own = {one.id: one.nilai for one in purchase.evaluated.keputusan}
        shown = [one for one in whole.keputusan if one.id in definition["keputusan"] and whole.boleh]
        # By the purchase's rules: a line without a method may follow a regulation that knows no such decisions.
        others = [" ".join(describe_decision(purchase, one)) for one in shown if own.get(one.id) != one.nilai]
        if others:
            text = texts["sekaligus"].format(**words, keputusan="; ".join(others))
            yield Doubt("rencana.sekaligus", text, level=Level.NOTE)


def describe_decision(package: Package, decision: Keputusan) -> tuple[str, str]:
    """Return the title and the outcome of a decision."""
    rows = package.regulation.sop[decision.baris.partition("/")[0]].baris.values()
    titles = (declared.judul for row in rows for declared in row.keputusan if declared.id == decision.id)
    title = next(titles, decision.id)
    return title, package.names.value(decision.nilai)


def list_lines(access: Access, unit: str) -> dict[int, str]:
    """Return the titles, by id, of up to 200 plan lines of a unit; without a unit, of all that the caller sees."""
    units = list_unit_names(access.office, [unit]) if unit else None
    wanted = Filter(perihal="paket", diketik=False, units=units, hidden_statuses=(ARCHIVED, CANCELLED))
    among = access.kept.listing.select_ids(access.narrow(wanted))
    lines = PurchaseBook(access.kept.connection).list_lines(among, load_definition()["metode"], _MOST_LINES)
    return dict(sorted(lines.items(), key=lambda one: one[1].casefold()))


def load_line(access: Access, number: int | str) -> PlanLine:
    """Return a plan line for a new purchase. Raises InputError for a package that is none."""
    try:
        package = Package(load_visible(access, number), access.office)
    except UnknownPackageError:
        package = None
    if package is None or not is_plan(package) or PurchaseBook(access.kept.connection).get_line(package.id):
        message = "paket ini tidak dapat menjadi rencana: ia sudah berjalan sendiri, sudah ditutup, atau tanpa pagu"
        raise InputError.of(message, path="rencana", kode="pilihan-tidak-dikenal")
    return _load_draws(access, package)


def find_line(access: Access, package: Package) -> PlanLine | None:
    """Return the plan line that a package is, or draws on, if the caller sees it."""
    book = PurchaseBook(access.kept.connection)
    if (number := book.get_line(package.id)) is not None:
        stored = load_case(access.kept, number)
        return _load_draws(access, Package(stored, access.office)) if access.sees(stored.file) else None
    line = _load_draws(access, package)
    return line if line.draws or _suits_purchases(package) else None


def _suits_purchases(package: Package) -> bool:
    """Return whether a small part of an untouched plan would be a small purchase."""
    with Refusal():
        if is_plan(package) and value_at(package.stored.file, "paket.metode"):
            smallest = package.typed.with_field("paket.pagu", 0)
            return bool(package.office.engine.ruling(smallest).sop == load_definition()["sop"])
    return False


def _load_draws(access: Access, line: Package) -> PlanLine:
    draws = []
    for stored in load_purchases(access.kept, line.id):
        title = (value_at(stored.file, "paket.nama") or stored.file["kasus"]) if access.sees(stored.file) else ""
        amount = read_spent(access.office, access.kept, stored)
        is_issued = bool(access.kept.numbers.issued_in(stored.id))
        draws.append(Draw(stored.id, title, amount, is_issued, stored.closed == CANCELLED))
    return PlanLine(line, tuple(draws))
