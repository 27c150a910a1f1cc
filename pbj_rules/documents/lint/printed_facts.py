"""Finds the facts and lists of rules that an office's own templates read, for the rows that make those papers."""

from __future__ import annotations

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.errors import InputError, reraise_outage

__all__ = ["list_printed_facts"]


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
    lists = {name for rules in templates.own_rules for name in rules.rule_lists}
    facts = {}
    for name in sorted(templates.follow_names(paper, read.used)):
        head, _, fact = name.partition(".")
        if head == "fakta" and _is_own(fact.partition(".")[0], templates):
            facts[fact.partition(".")[0]] = name in always
        facts |= {listed: True for listed in lists if f"{name}.".startswith(f"{listed}.")}
    return facts


def _is_own(fact: str, templates: TemplateFolder) -> bool:
    """A shipped answer is asked by its own row or not at all, unless the office derives it."""
    if any(fact in rules.fakta and rules.fakta[fact].is_derived for rules in templates.own_rules):
        return True
    return fact not in next(iter(shipped_regulations().values())).fakta
