"""Finds where the officials that a case types disagree with the terms of office in the profile."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any

from pbj_rules.engine.case.terms import Post, has_terms
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.model import Binding


def describe_former_officials(binding: Binding, paper: PaperKey, day: date) -> Iterator[str]:
    """Yield a sentence for each official on a paper who has left, or who bears a predecessor's details."""
    view = binding.get_view(paper)
    case, defaults = binding.prepared.typed, view.profile.defaults
    for role, typed in case.pejabat.items():
        in_profile = defaults.find_official(role, case.paket)[1]
        if not has_terms(role, in_profile):
            continue
        place, title = f"pejabat.{role}", view.office.templates.fields.roles[role]
        post = Post.parse(role, in_profile)
        serving = {term.person.get("nama"): term.person for term in post.list_serving(day)}
        absent = {term.person.get("nama") for term in post.terms} - serving.keys()
        sentences = []
        for term in Post.parse(role, defaults.resolve_official(view.case, role)).find_holders(day):
            name = term.person.get("nama")
            if name in absent:
                sentences.append(
                    f"Paket ini menyebut {name} sebagai {title}, padahal menurut profil kantor ia tidak menjabat pada "
                    "tanggal naskah. Pejabat dalam paket didahulukan; bila keliru, ganti di halaman pejabat paket"
                )
            elif term.person != serving.get(name) and _is_inherited(binding, place, typed, name):
                sentences.append(
                    f"Data {title} yang diketik untuk pejabat sebelumnya kini tercetak pada {name}; "
                    "bila keliru, ketik datanya sendiri pada naskah ini"
                )
        drafts = view.render_drafts([paper.name]) if sentences else ()
        if any(source.place == place for draft in drafts for source in draft.sources):
            yield from sentences


def _is_inherited(binding: Binding, place: str, typed: Any, name: str | None) -> bool:
    """Return whether an issued paper printed details that were typed without a name for somebody else."""
    if not isinstance(typed, Mapping) or "nama" in typed:
        return False
    printed = (paper.values.settled.get(place) for paper in binding.in_force.values() if paper.values)
    return any(isinstance(person, Mapping) and person.get("nama") != name for person in printed)
