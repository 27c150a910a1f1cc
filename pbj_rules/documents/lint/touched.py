"""Finds the templates that an office's files bear on. The others are as shipped, and plain `pbj check` tests them."""

from __future__ import annotations

from pathlib import Path

from pbj_rules.documents.fields.declared import Fields, key_of
from pbj_rules.documents.fields.names import PACKAGE, known_names, package_name
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.lint.block_reading import mentions_block, read_shelf
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.runtime.resources import BLOCKS, DEFAULT_REGULATION, list_word_files, templates_directory

__all__ = ["list_touched_papers"]


def list_touched_papers(templates: TemplateFolder) -> list[str]:
    """Return the ids of an office's templates, and of the shipped ones that its files could break."""
    if templates.own is None or templates.place != templates_directory() or _may_change_shipped_names(templates):
        return list(templates.files)
    replaces_template = not templates.own_files.keys().isdisjoint(SHIPPED.files)
    if not replaces_template and not list_word_files(templates.own / BLOCKS):
        return list(templates.own_files)
    touched = []
    for paper, file in templates.files.items():
        if not _is_shipped(file) or _uses_own_block(file, templates):
            touched.append(paper)
    return touched


def _may_change_shipped_names(templates: TemplateFolder) -> bool:
    """Return whether a variable of a shipped template may mean something else in this office."""
    fields = templates.fields
    if fields.replaced or fields.namesakes:
        return True
    own_papers = fields.papers.keys() - SHIPPED.fields.papers.keys()
    for file in templates.field_files:
        is_of_own_paper = file.parent.name == "isian" and file.stem in own_papers
        if not _is_shipped(file) and not is_of_own_paper:
            return True
    return not _list_added_names(fields).isdisjoint(_list_shipped_names())


def _list_added_names(fields: Fields) -> set[str]:
    """Return the variables that an office's roles, papers and parts of a case give to every template."""
    shipped_roles = {key_of(role) for role in shipped_regulations()[DEFAULT_REGULATION].peran}
    names = fields.roles.keys() - SHIPPED.fields.roles.keys() - shipped_roles
    names |= fields.citable.keys() - SHIPPED.fields.citable.keys()
    names |= fields.case_parts.keys() - {PACKAGE}
    names |= {package_name(entry.name) for entry in fields.case_parts.get(PACKAGE, ())}
    return names


def _list_shipped_names() -> set[str]:
    names = set(known_names(SHIPPED.fields, ""))
    for paper in SHIPPED.fields.papers.values():
        names.update(value.name for value in paper.derived)
    return names


def _uses_own_block(template: Path, templates: TemplateFolder) -> bool:
    """An office's template that a shipped one embeds counts as a block."""
    blocks = templates.blocks_of(template)
    own_blocks = [name for name, file in blocks.items() if not _is_shipped(file)]
    if not own_blocks:
        return False
    shelf = read_shelf(blocks, trust_shipped=True)
    return mentions_block(template, shelf.calling(own_blocks))


def _is_shipped(file: Path) -> bool:
    return file.is_relative_to(templates_directory())
