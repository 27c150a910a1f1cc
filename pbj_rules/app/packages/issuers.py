"""Who issues a paper or answers a question, and what people call an actor."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.policy import Policy, load_policy
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.inputs.paper_keys import PaperKey

__all__ = ["find_answerers", "find_issuers", "list_actors", "name_actor", "name_turn"]


def find_issuers(policy: Policy, package: Package, paper: str) -> tuple[str, ...]:
    """Return who may issue a paper, named as for `--only`. None means anybody who works on the package."""
    kind, number = PaperKey.from_name(paper)
    made = next((one for one in package.produced.values() if one.key == (kind, number)), None)
    decisions = made.conclusions.decisions if made is not None else {}
    for outcome, actors in policy.naskah_menurut_hasil.get(kind, {}).items():
        decision, _, value = outcome.partition("=")
        if decisions.get(decision) == value:
            return actors
    decision = policy.naskah_menurut_keputusan.get(kind, "")
    if decision in decisions:
        return (decisions[decision],)
    if kind in policy.naskah:
        return policy.naskah[kind]

    def makes(row: Row) -> bool:
        return any(one.id == kind and not one.salinan_dari for one in row.dokumen)

    if made is not None and made.index is not None:
        own = package.regulation.row(package.evaluated.dokumen[made.index].baris)
        if makes(own):
            return list_actors(own) or policy.lainnya
    rows = (row for rules in (package.regulation, package.office.engine.regulation) for row in rules.rows())
    first = next(filter(makes, rows), None)
    return (list_actors(first) if first else ()) or policy.lainnya


def find_answerers(policy: Policy, row: Row, fact: str) -> tuple[str, ...]:
    """Return who answers a row's question: its actors, unless they only raise it, as a bidder raises an objection."""
    return policy.tempat.get(f"fakta.{fact}") or list_actors(row)


def name_turn(package: Package, row: Row, fact: str) -> str:
    """Return whose turn a question is, as pages say it; empty where nobody is named."""
    policy = load_policy(package.home)
    actors = find_answerers(policy, row, fact)
    return package.names.doer(row) if actors == list_actors(row) else name_actor(policy, package, actors[0])


def list_actors(row: Row) -> tuple[str, ...]:
    """Return who does a row."""
    return (row.pelaksana.peran, *row.pelaksana.juga) if row.pelaksana is not None else ()


def name_actor(policy: Policy, package: Package, actor: str) -> str:
    """Return an actor's name in the office's regulation, else that of the role that holds it."""
    known = package.office.engine.regulation.peran.get(actor)
    if known is None and (role := next((one for one in policy.peran.values() if actor in one.pelaku), None)):
        return role.nama
    if known is None and not package.faults:
        known = package.regulation.peran.get(actor)
    return actor if known is None else known.singkat or known.nama
