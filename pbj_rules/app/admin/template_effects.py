"""What an office's own version of a template or block does to other papers."""

from __future__ import annotations

from typing import Final

from pbj_rules.app.admin.templates import Template
from pbj_rules.app.packages.titles import list_titles
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.templates.blocks import used_blocks
from pbj_rules.errors import Refusal
from pbj_rules.values.formatting import rangkai

__all__ = ["list_effects_elsewhere"]

_MOST_NAMED: Final = 8


def list_effects_elsewhere(template: Template) -> list[str]:
    """Return a sentence for each way in which changing a template changes other papers."""
    templates = template.office.templates
    titles = {paper: title for paper, (_, title) in list_titles(template.office).items()}
    sentences = []
    printing = [titles[paper] for paper in _list_printing(template, templates) if paper in titles]
    if printing:
        sentences.append(f"Bunyinya juga tercetak dalam {_name_some(printing)}.")
    citing = [titles[paper] for paper in _list_citing(template, templates) if paper in titles]
    if citing:
        sentences.append(
            "Begitu satu kata pun diubah, syarat kontrak tidak lagi dianggap syarat bawaan. "
            f"Karena itu {rangkai(citing)} tidak lagi menyebut judul ketentuan kontrak yang menjadi dasarnya."
        )
    return sentences


def _list_printing(template: Template, templates: TemplateFolder) -> list[str]:
    """Return the papers that print a block, or the draft that embeds a contract."""
    if not template.shared:
        embedder = templates.fields.find_embedder(template.name)
        return [embedder] if embedder and embedder != template.name else []
    papers = []
    for paper, file in templates.files.items():
        with Refusal():  # a broken template is reported on its own page
            if template.file in used_blocks(file, templates.blocks_of(file)):
                papers.append(paper)
    return papers


def _list_citing(template: Template, templates: TemplateFolder) -> list[str]:
    """Return the papers that cite a contract's clauses by their titles, if the template has such clauses."""
    terms = templates.definitions.papers.terms
    if terms is None:
        return []
    if template.shared:
        has_terms = template.file.name.startswith(terms.blocks)
    else:
        embedder = templates.fields.find_embedder(template.name)
        is_contract = template.name != embedder and embedder == templates.fields.find_embedder(terms.paper)
        has_terms = template.name == terms.paper or (bool(embedder) and is_contract)
    if not has_terms:
        return []
    edition = f"{terms.paper}.{terms.entry}"
    papers = []
    for paper, declared in templates.fields.papers.items():
        if any(use.name == edition for formula in declared.derived for use in formula.how.uses()):
            papers.append(paper)
    return papers


def _name_some(titles: list[str]) -> str:
    if len(titles) <= _MOST_NAMED:
        return rangkai(titles)
    return f"{len(titles)} jenis naskah, antara lain {rangkai(titles[:_MOST_NAMED])}"
