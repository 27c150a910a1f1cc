"""The titles of an office's papers, whichever law introduces them."""

from __future__ import annotations

from contextlib import suppress

from pbj_rules.errors import RuleError
from pbj_rules.office.parts import OfficeParts

__all__ = ["list_titles"]


def list_titles(office: OfficeParts) -> dict[str, tuple[str, str]]:
    """Return the short name and the full title of every paper, by id."""
    engine, papers = office.engine, office.templates.fields.papers
    found = {name: (one.extra.title, one.extra.title) for name, one in papers.items() if one.extra}
    documents = dict(engine.regulation.dokumen)
    for law in engine.regulations:
        if papers.keys() <= found.keys() | documents.keys():  # loading a law is slow
            break
        with suppress(RuleError):  # an office's overlay need not fit every layer
            documents = {**engine.regulations[law].dokumen, **documents}
    found |= {name: (one.singkat or one.judul, one.judul) for name, one in documents.items()}
    spelled = {name: name.replace("-", " ").capitalize() for name in (*papers, *office.templates.files)}
    return {name: found.get(name, (words, words)) for name, words in spelled.items()}
