"""Offers the procurement methods for a stored package, and changes its method."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.work import awaits_method
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.changes import fill_package
from pbj_rules.app.workflow.decided import Consequences, consequences
from pbj_rules.engine.analysis.methods import MethodOption, find_referral, judge_method, judge_methods, list_methods
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.inputs.shapes import parse_shape
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.spellings import find_mention

__all__ = [
    "MethodState",
    "Methods",
    "awaits_method",
    "describe_method",
    "is_small_purchase",
    "require_same_method",
    "sort_methods",
]


@frozen
class Methods:
    """`Desk.methods`. Calls raise InputError while the kind or the value of the package is missing."""

    session: Session

    def list(self, paket: Mapping[str, Any], tanggal: date | str | None = None) -> tuple[MethodOption, ...]:
        """Judge every method for a package that is not stored yet; by default for today."""
        return list_methods(self.session.office().engine, tanggal or self.session.now().date(), paket)

    def list_for(self, number: int) -> tuple[MethodOption, ...]:
        """Judge every method for a stored package, under its own rules and date."""
        package = self.session.package(number)
        return judge_methods(package.office.engine, package.typed)

    def preview(self, number: int, method: str) -> Consequences:
        """Return what `choose` would change, and store nothing."""
        package = self.session.package(number)
        changed = with_values(package.file, _plan_change(package, method))
        return consequences(package, package.office.engine.read(changed))

    def choose(self, number: int, who: str, method: str, seen: int | None = None) -> Package:
        """Set the method, unless the law rules it out. Answers, typed values and issued papers are kept."""
        return fill_package(self.session, number, who, lambda package: _plan_change(package, method), seen)


@frozen
class MethodState:
    """``name``: empty without a method. ``obstacle``: the chosen method, if it does not fit or is not covered.

    ``is_due``: whether to ask for the method now. ``options``: the choices then, if kind and value are known.
    """

    name: str
    obstacle: MethodOption | None
    is_due: bool
    options: tuple[MethodOption, ...]


def sort_methods(package: Package, options: Iterable[MethodOption]) -> tuple[MethodOption, ...]:
    """Return the lawful methods first, in the order of `urutan_metode`. The first is the recommended one."""
    ranks = {name: at for at, name in enumerate(package.office.templates.definitions.method_order)}
    return tuple(sorted(options, key=lambda one: (not (one.boleh and one.dicakup), ranks.get(one.metode, len(ranks)))))


def describe_method(package: Package) -> MethodState | None:
    """Return None where the method does not choose the procedure, such as for a supplier's registration."""
    engine, case = package.office.engine, package.typed
    referral = find_referral(engine)
    if referral is None:
        return None
    method = value_at(package.stored.file, referral.fakta)
    if not method and case.sop not in referral.sop:
        return None
    name = engine.regulation.fakta[referral.fakta].ejaan.get(method, (method,))[0] if method else ""
    is_new = awaits_method(package)
    try:
        chosen = judge_method(engine, case, referral, method) if method else None
        obstacle = chosen if chosen and not (chosen.boleh and chosen.dicakup) else None
        is_due = is_new or obstacle is not None
        return MethodState(name, obstacle, is_due, sort_methods(package, judge_methods(engine, case)) if is_due else ())
    except InputError:  # the method's own page says what is missing
        return MethodState(name, None, is_new, ())


def is_small_purchase(package: Package) -> bool:
    """Return whether the rules run a package as a small purchase."""
    sop: str = load_definition()["sop"]
    return package.office.engine.ruling(package.typed).sop == sop


def require_same_method(before: Package, after: Package) -> None:
    """Raise InputError if typed values rule the package's method out.

    Its papers would vanish with it, and with them the place where a mistyped price can be mended.
    """
    if after.faults or before.faults or after.evaluated.jalur == before.evaluated.jalur:
        return
    now, then = describe_method(after), describe_method(before)
    if now is None or now.obstacle is None or not now.obstacle.dilarang or (then and then.obstacle):
        return
    estimate = after.case.paket.get("hps")
    typed = f"dengan isian ini HPS menjadi {rupiah(estimate)}, dan" if estimate else "dengan isian ini"
    remedy = "periksa harga dan volumenya; bila sudah benar, ganti dahulu pagu dan metodenya di halaman paket"
    raise InputError.of(f"{typed} {now.name} tidak dapat dipakai", remedy=remedy, kode="di-luar-batas")


def _plan_change(package: Package, method: str) -> dict[str, Any]:
    engine = package.office.engine
    referral = find_referral(engine)
    if referral is None:
        message, remedy = "aturan paket ini belum mengenal metode", "pindahkan paket ke aturan yang baru"
        raise InputError.of(message, remedy=remedy, kode="kunci-tidak-dikenal")
    fact = engine.regulation.fakta[referral.fakta]
    method = parse_shape(fact.shape, node_from_python(method), None, path=fact.id)
    option = judge_method(engine, package.typed, referral, method)
    if option.dilarang:
        message = f"{option.nama} tidak dapat dipilih. {option.alasan.rstrip('.')} ({option.pasal})"
        raise InputError.of(message, path=fact.id, kode="pilihan-tidak-dikenal")
    values: dict[str, Any] = {fact.id: method}
    printed = value_at(package.stored.file, fact.disebut_dalam) if fact.disebut_dalam else None
    if printed and find_mention(printed, fact.mentions) != method:
        values[fact.disebut_dalam] = None  # or the papers would go on printing the old method
    return values
