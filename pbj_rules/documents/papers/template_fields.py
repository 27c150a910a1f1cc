"""What a template itself reads, field by field, and where each value is given: `pbj fields`."""

from __future__ import annotations

from operator import attrgetter

from attrs import evolve, frozen

from pbj_rules.documents.fields.embedding import name_variables
from pbj_rules.documents.fields.meanings import value_at
from pbj_rules.documents.fields.names import CASE, HABIT
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError, refuse_argument
from pbj_rules.inputs.shapes import nearest

__all__ = ["TemplateField", "fields_of", "list_fields"]


@frozen
class TemplateField:
    """A value that a template prints or decides by.

    ``tipe``: its kind. ``asal``: where it comes from. ``isi``: the key to fill in, or what decides it. ``wajib``:
    whether every paper without it has a blank; ``bersyarat``: whether only one that reads it under a condition.
    ``pilihan``: its choices, if it has a closed list.
    """

    nama: str
    tipe: str
    asal: str
    isi: str
    wajib: bool
    judul: str
    bersyarat: bool = False
    pilihan: tuple[str, ...] = ()


def list_fields(paper: str, profile: Profile) -> tuple[TemplateField, ...]:
    """Return a paper's fields, marking those that the profile fills by default. Raises InputError."""
    templates = profile.templates
    if not isinstance(paper, str):
        raise refuse_argument("paper", paper, "id naskah, mis. 'bapp'")
    if paper not in templates.files:
        remedy = nearest(paper, templates.files)
        raise InputError.of(f"templat naskah `{paper}` tidak dikenal", remedy=remedy, kode="nilai-tidak-dikenal")
    fields = []
    printed = fields_of(paper, templates)
    for field in sorted((*printed, *_list_unread(paper, templates, printed)), key=attrgetter("nama")):
        is_usual = field.asal == CASE and profile.usual_at(field.isi)
        fields.append(evolve(field, asal=f"{CASE} atau {HABIT}") if is_usual else field)
    return tuple(fields)


def _list_unread(paper: str, templates: TemplateFolder, printed: tuple[TemplateField, ...]) -> list[TemplateField]:
    """Return the paper's own single entries that its template does not read, such as those that only formulas do."""
    names = name_variables(templates.fields, paper)
    listed = {field.nama for field in printed}
    unread = []
    for entry in templates.fields.entries_of(paper):
        value = value_at(names, entry.name)
        if value is not None and entry.name not in listed and entry.kind not in ("daftar", "kelompok"):
            field = TemplateField(entry.name, entry.kind, value.origin, value.key, False, value.title)
            unread.append(evolve(field, pilihan=value.choices))
    return unread


def fields_of(paper: str, templates: TemplateFolder) -> tuple[TemplateField, ...]:
    """The fields that the template of a paper reads, in the order of their names.

    Raises InputError where the template is faulty.
    """
    read = read_template(paper, templates)
    if read.problems:
        raise InputError(read.problems)
    names = name_variables(templates.fields, paper)
    return tuple(
        TemplateField(
            name,
            value.kind or "menurut fakta",
            value.origin,
            value.key,
            value.required and name in read.always,
            value.title,
            value.required and name not in read.always,
            value.choices,
        )
        for name in sorted(read.used)
        if (value := value_at(names, name)) is not None
    )
