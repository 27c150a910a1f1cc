"""What a purchase takes from its plan line, and whether issuing its papers would overdraw the line."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.purchase_terms import build_graph, load_definition, read_amount, to_amount
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.errors import Refusal
from pbj_rules.inputs.places import value_at
from pbj_rules.office.store.package_list.filters import CANCELLED
from pbj_rules.office.store.package_list.purchases import PurchaseBook
from pbj_rules.values.convention import FILE
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money, parse_exact_amount

__all__ = ["describe_overspending", "load_purchases", "read_budget", "read_spent"]


def describe_overspending(access: Access, package: Package, papers: Collection[tuple[str, int]]) -> str:
    """Return by how much these drafts overdraw the plan line; nothing unless they exceed what was issued before."""
    about = load_definition()["rencana"]
    sources = [(key, one) for one in about["terpakai"] for key in papers if key[0] == one.partition(".")[0]]
    if not sources or (number := PurchaseBook(access.kept.connection).get_line(package.id)) is None:
        return ""
    amount = max(read_amount(build_graph(package.get_prepared(key)), one) or 0 for key, one in sources)
    if amount <= max(_list_printed(package), default=0):
        return ""
    line = Package(load_case(access.kept, number), access.office)
    others = (one for one in load_purchases(access, number) if one.id != package.id and one.stored.closed != CANCELLED)
    rest = read_budget(line) - sum(map(read_spent, others))
    if amount <= rest:
        return ""
    text: str = about["temuan"]["melebihi"].format(nilai=rupiah(amount), sisa=rupiah(max(rest, 0)))
    return text.rstrip(".")


def load_purchases(access: Access, line: int) -> Iterator[Package]:
    """Yield the purchases of a plan line, whoever may see them."""
    for number in PurchaseBook(access.kept.connection).list_drawn(line):
        yield Package(load_case(access.kept, number), access.office, left=access.kept.numbers.issued_in(number))


def read_spent(package: Package) -> Money:
    """Return what a purchase's issued papers say; else its drafts, else its pagu."""
    if (printed := next(_list_printed(package), None)) is not None:
        return printed
    with Refusal():
        graph = build_graph(package.bound)
        for source in load_definition()["rencana"]["terpakai"]:
            if (amount := read_amount(graph, source)) is not None:
                return amount
    return read_budget(package)


def read_budget(package: Package) -> Money:
    """Return a package's pagu; zero without one."""
    return to_amount(parse_exact_amount(value_at(package.stored.file, "paket.pagu") or 0, FILE)) or 0


def _list_printed(package: Package) -> Iterator[Money]:
    latest = {one.letter.paper: one.values for one in package.left}  # a correction replaces its original
    for source in load_definition()["rencana"]["terpakai"]:
        printed = latest.get(source.partition(".")[0])
        if printed and (amount := to_amount(printed.get(index_place(f"isian.{source}")))) is not None:
            yield amount
