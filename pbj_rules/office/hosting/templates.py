"""Opens a paper's template, or a host's own letter, as a `DocxTemplate` with the values of a case."""

from __future__ import annotations

import logging
from os import PathLike
from typing import IO, Any

from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.ooxml.opened import read_word_file
from pbj_rules.documents.papers.rendering import make_loader
from pbj_rules.documents.templates.case_template import CaseTemplate, PaperTemplate
from pbj_rules.errors import refuse_argument
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.hosting.contexts import DistinctBlank, build_paper_context


def open_paper_template(view: CaseView, name: str) -> CaseTemplate:
    """Return the template of a paper with the variables of its draft. Raises InputError."""
    paper = view.papers.select([name])[0]
    context = build_paper_context(view, name, DistinctBlank.of)
    if context.get(REWORDINGS):
        text = "Peringatan: `template` tidak menerapkan `isian.%s.%s`; naskah dengan kata-kata itu dibuat oleh `render`"
        logging.getLogger("pbj_rules").warning(text, paper.id, REWORDINGS)
    context["kode_verifikasi"] = "tidak ada"  # its footer must not suggest that a code was lost
    return PaperTemplate(make_loader(view.profile)(paper), context, paper.title, view.profile.zona_waktu)


def open_own_template(
    source: str | PathLike[str] | bytes | IO[bytes], context: dict[str, Any], zone: str | None
) -> CaseTemplate:
    """Return a host's Word file as a template with these variables. Raises InputError if it is no safe Word file."""
    if hasattr(source, "read"):
        source.seek(0)  # type: ignore[union-attr]
        source = source.read()
    if not isinstance(source, str | PathLike | bytes):
        raise refuse_argument("source", source, "id satu naskah, atau berkas .docx Anda")
    return CaseTemplate(read_word_file(source), context, zone)
