"""Finds the papers that a row's earlier actor still signs. A template names its signer, so no rule can change that."""

from __future__ import annotations

from contextlib import suppress

from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.fields.declared import key_of
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.contradicting import list_variables
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.documents.papers.variables.headings import name_approver
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.errors import InputError

__all__ = ["list_unreached_papers"]

_ALIASES = {"ketua_pokja": "pokja"}


def list_unreached_papers(row: Row, earlier_role: str, new_role: str, profile: Profile) -> list[str]:
    """Return the papers of a row that still name its earlier actor. An own template that names the new one is right."""
    unreached = []
    for paper in dict.fromkeys(paper.id for paper in row.dokumen):
        roles = _list_named_roles(paper, profile)
        is_own = profile.templates.files.get(paper) != SHIPPED.files.get(paper)
        if key_of(earlier_role) in roles and not (is_own and key_of(new_role) in roles):
            unreached.append(paper)
    return unreached


def _list_named_roles(paper: str, profile: Profile) -> set[str]:
    """Return the variables of a paper's template, with the roles that stand behind them."""
    templates = profile.templates
    production = Production(None, paper, "", 1, {}, (), (), Conclusions())
    variables: set[str] = set()
    with suppress(InputError, KeyError):  # a paper without a usable template is reported by its own check
        variables = list_variables(production, make_loader(profile)(production), templates)
    defined = templates.definitions.roles
    behind = {**_ALIASES, **defined.stand_ins, "pengesah": name_approver(profile, paper)}
    roles = variables | {role for variable, role in behind.items() if variable in variables}
    if "penetap" in variables:
        roles |= defined.appointers.keys()
    return roles
