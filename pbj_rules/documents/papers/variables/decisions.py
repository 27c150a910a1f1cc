"""The variables of a paper that come from the rules: decisions, facts, parameters, and what they rest on."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from pbj_rules.documents.fields.blanks import Blank, Blanks, OpenList, Undecided
from pbj_rules.documents.fields.declared import Fields, key_of
from pbj_rules.documents.fields.names import list_own_parameters, list_rule_names
from pbj_rules.documents.fields.records import Concluded
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.variables.common import spell_code
from pbj_rules.engine.evaluation.printed_facts import restore_rows
from pbj_rules.engine.result import Keputusan


def build_conclusions(
    production: Production, fields: Fields, templates: TemplateFolder, blanks: Blanks, limits: Mapping[str, Any]
) -> dict[str, Any]:
    """Return what the rules had concluded when a paper is made. An optional decision that was not taken is None.

    ``limits``: every parameter of the case.
    """
    concluded = production.conclusions
    declared = fields.get_paper(production.id)
    declared_decisions = (*declared.decisions, *declared.possible)
    decisions = {key_of(name): concluded.decisions.get(name) for name in (*declared_decisions, *concluded.decisions)}
    answered = [name for name in concluded.facts if "." not in name]
    facts = _read_values("fakta", (*declared.facts, *answered), concluded.facts, fields, blanks)
    articles = {key_of(name): _cite_article(concluded.standing.get(name), templates) for name in declared_decisions}
    settings = {name: limits[name] for name in list_own_parameters(fields) if name in limits}
    parameters = {**settings, **concluded.parameters}
    calculated = concluded.outcomes if fields.rules is not None else ()
    results = _read_values("hasil", (*declared.outcomes, *calculated), concluded.outcomes, fields, blanks)
    return {
        "keputusan": Concluded(decisions, partial(_make_undecided, fields, blanks, "keputusan")),
        "pasal": articles,
        "fakta": Concluded(facts, partial(_make_undecided, fields, blanks, "fakta")),
        "parameter": _read_values("parameter", (*declared.parameters, *settings), parameters, fields, blanks),
        "dasar_setelan": {name: concluded.cite_setting(name) for name in declared.parameters},
        "dasar_syarat": {key_of(name): concluded.cite_condition(name) for name in declared_decisions},
        "hasil": Concluded(results, partial(_make_undecided, fields, blanks, "hasil")),
    }


def build_rule_lists(production: Production, fields: Fields, blanks: Blanks) -> Iterator[tuple[str, str, Any]]:
    """Yield the part, the name and the rows of each list of rules. One that no row has made is a blank."""
    for listed, columns in fields.rule_lists.items():
        part, _, name = listed.partition(".")
        rows = restore_rows(listed, [column.name for column in columns], production.conclusions.facts)
        if rows is None:
            blank = blanks.blank(listed, name.replace("_", " "))
            rows = OpenList(blank, {column.name: blank.named(column.title) for column in columns})
        yield part, name, rows


def _make_undecided(fields: Fields, blanks: Blanks, group: str, name: str) -> Blank:
    """Return the blank of a decision, fact or result that the case lacks. Raises KeyError for no such name."""
    return Undecided(blanks, f"{group}.{name}", list_rule_names(fields, group)[name].title)


def _cite_article(decision: Keputusan | None, templates: TemplateFolder) -> str | None:
    """Return the article of national law behind a decision, else its row."""
    if decision is None:
        return None
    if decision.sumber is None:
        return decision.baris
    return templates.definitions.cite_as_amended(decision.sumber.pasal)


def _read_values(
    group: str, names: tuple[str, ...], values: Mapping[str, Any], fields: Fields, blanks: Blanks
) -> dict[str, Any]:
    """Return the named values of a group, such as ``fakta``, as papers print them. A missing one is a blank."""
    printed: dict[str, Any] = {}
    for name in names:
        value = values.get(name, fields.substitutes.get((group, name)))
        if value is None:
            value = blanks.blank(f"{group}.{name}", name.replace("_", " "))
        elif isinstance(value, tuple | list):
            value = [spell_code(item, fields) for item in value]
        printed[name] = value
    return printed
