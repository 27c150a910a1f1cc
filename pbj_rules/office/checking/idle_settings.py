"""Finds what a profile sets for a paper whose template does not read it."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.papers.contradicting import list_variables
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import RUNNING, Profile
from pbj_rules.documents.papers.profile_guards import list_patterns
from pbj_rules.documents.papers.profile_lists import ALL_LAWS, list_shipped_laws
from pbj_rules.documents.papers.rendering import make_loader


def list_idle_settings(profile: Profile) -> Iterator[str]:
    """Yield a warning for each kind of setting that some of its papers pass over. Raises InputError."""
    for variable, papers in _list_settings(profile).items():
        idle = [paper for paper in dict.fromkeys(papers) if not _is_read(profile, paper, variable)]
        if idle:
            named = ", ".join(f"`{paper}`" for paper in idle)
            yield (
                f"profil.yaml: `{variable}` diatur untuk {named}, tetapi templatnya tidak mencetak `{variable}`. "
                "Tambahkan dalam templat itu, atau hapus setelannya."
            )


def list_uncounted_patterns(profile: Profile) -> Iterator[str]:
    """Yield a warning for each number pattern that prints no running number."""
    for pattern in dict.fromkeys(list_patterns(profile).values()):
        if not RUNNING.search(pattern):
            yield (
                f"profil.yaml: pola nomor “{pattern}” tidak memuat {{urut}}, jadi banyak naskah mendapat nomor yang "
                "sama. Tambahkan {urut}, atau ketik nomor setiap naskah."
            )


def _list_settings(profile: Profile) -> dict[str, list[str]]:
    """Return the papers that each setting names, by the variable under which templates read it."""
    laws = list_shipped_laws(ALL_LAWS, profile.templates.fields.papers, has_guidelines=True)
    shipped = {law["teks"] for law in laws}  # nobody set those
    return {
        "dasar_hukum": [paper for basis in profile.dasar_hukum if basis.teks not in shipped for paper in basis.naskah],
        "tembusan": [paper for paper, recipients in profile.tembusan.items() if recipients],
        "pengesah": [paper for paper, role in profile.pengesah.items() if role],
    }


def _is_read(profile: Profile, paper: str, variable: str) -> bool:
    if paper not in profile.templates.files:
        return False
    production = Production(None, paper, "", 1, {}, (), (), Conclusions())
    template = make_loader(profile)(production)
    return variable in template.variables or variable in list_variables(production, template, profile.templates)
