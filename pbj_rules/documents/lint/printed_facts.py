"""Finds the facts that an office's own templates read, so that the rows which make them can work those out."""

from __future__ import annotations

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.errors import InputError, reraise_outage

__all__ = ["list_printed_facts"]

_PREFIX = "fakta."


def list_printed_facts(templates: TemplateFolder) -> dict[str, dict[str, bool]]:
    """Return the facts of each own paper, each with whether it is read whatever the template's conditions say."""
    if not any(regulation.calculates for regulation in templates.own_rules):
        return {}
    printed = {}
    for paper in templates.own_files:
        try:
            facts = _read_facts(paper, templates)
        except InputError as error:  # a broken template stops its own paper, and no decision
            reraise_outage(error)
            continue
        if facts:
            printed[paper] = facts
    return printed


def _read_facts(paper: str, templates: TemplateFolder) -> dict[str, bool]:
    from pbj_rules.documents.lint.linting import read_template

    if paper not in templates.fields.papers:
        return {}
    read = read_template(paper, templates)
    always = templates.follow_names(paper, read.always)
    facts = {}
    for name in sorted(templates.follow_names(paper, read.used)):
        if name.startswith(_PREFIX):
            facts[name.split(".")[1]] = name in always
    return facts
