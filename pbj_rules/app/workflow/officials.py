"""The officials of a package, and handing a post to a successor."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.parties import holder_of
from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.case.terms import TEAM, Post, has_terms, list_people
from pbj_rules.errors import InputError
from pbj_rules.inputs.shapes import nearest

__all__ = ["copy_terms", "find_post", "plan_handover", "plan_term"]


def find_post(package: Package, role: str) -> Post:
    """Return the holders of a role, from the package or else the profile. Raises InputError for an unknown role."""
    defaults = package.prepared.profile.defaults
    if role not in defaults.roles:
        remedy = nearest(role, defaults.roles)
        raise InputError.of(f"peran `{role:.80}` tidak dikenal", remedy=remedy, kode="pilihan-tidak-dikenal")
    return Post.parse(role, _resolve_holders(package, role))


def copy_terms(package: Package, place: str) -> list[Any]:
    """Return the dated holders at ``pejabat.ROLE`` as a case file has them; nothing for any other place."""
    part, _, role = place.partition(".")
    given = _resolve_holders(package, role) if part == "pejabat" else None
    return [written_value(one) for one in list_people(given)] if has_terms(role, given) else []


def _resolve_holders(package: Package, role: str) -> Any:
    """Details that were typed without a name belong to whom the first issued paper gave them."""
    case, issued = package.bound.case, package.binding.in_force.values()
    days = [paper.letter.day for paper in issued if paper.values and f"pejabat.{role}" in paper.values.settled]
    return package.prepared.profile.defaults.resolve_official(evolve(case, tanggal=min([*days, case.tanggal])), role)


def plan_handover(
    package: Package, role: str, person: Mapping[str, Any], since: date, member: int | None = None
) -> dict[str, Any]:
    """Return the values that put ``person`` in a post from a date on. Raises InputError.

    ``member``: the position, from 1, of the team member who leaves; without it the team grows.
    """
    post = find_post(package, role)
    if role != TEAM:  # earlier papers must keep naming whoever stood in
        post = find_post(package, holder_of(package.bound.case, package.prepared.profile, role, ()))
    if not person.get("nama"):
        raise InputError.of("nama penggantinya belum diisi", path="nama", kode="kunci-wajib-tidak-ada")
    leaving = post.list_serving(since)
    if role == TEAM:
        leaving = tuple(one for one in leaving if one.place.endswith(f"[{member}]"))
        if member is not None and not leaving:
            message = f"anggota ke-{member} tidak menjabat pada tanggal itu"
            raise InputError.of(message, remedy="periksa anggota dan tanggalnya", kode="masa-jabatan-salah")
    people = [
        {**one.person, "selesai": since - timedelta(1)} if one in leaving else one.person
        for one in post.terms
        if one not in leaving or one.first < since
    ]
    seat = {"jabatan": leaving[0].person.get("jabatan")} if role == TEAM and leaving else {}
    return {f"pejabat.{role}": written_value([*people, {**seat, **person, "mulai": since}])}


def plan_term(package: Package, role: str, position: int, first: date | None, last: date | None) -> dict[str, Any]:
    """Return the values that set the term of one holder, counted from 1. Raises InputError."""
    people = [one.person for one in find_post(package, role).terms]
    if not 1 <= position <= len(people):
        raise InputError.of(f"pejabat ke-{position} tidak ada", remedy="muat ulang", kode="masa-jabatan-salah")
    people[position - 1] = {**people[position - 1], "mulai": first, "selesai": last}
    return {f"pejabat.{role}": written_value(people)}
