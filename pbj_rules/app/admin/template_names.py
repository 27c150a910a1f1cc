"""The names that a template can use, with values from a shipped sample. No stored package is read."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.checks.names import call_paper
from pbj_rules.documents.fields.blanks import Missing
from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.fields.meanings import Items, Meaning, Value, columns_of
from pbj_rules.documents.fields.names import GROUPS, USUAL
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.errors import InputError
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.hosting.contexts import build_paper_context
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.review.remarks.model import shorten
from pbj_rules.runtime.resources import samples_directory, sort_paths
from pbj_rules.values.formatting import FILTERS

_USED: Final = "Dipakai templat ini"
_OWN: Final = "Isian lain naskah ini"
_OTHER: Final = "Pejabat, kontrak, dan lainnya"
_CITED: Final = "Nomor dan tanggal naskah lain"
_HEADINGS: Final = {"paket": "Paket", "pemenang": "Penyedia", "keputusan": "Keputusan", "fakta": "Jawaban"}
_FORMATS: Final = {"tanggal": "tanggal_panjang", "rupiah": "rupiah", "ya-tidak": "ya_tidak", "daftar": "rangkai"}
_KINDS: Final[Mapping[type, str]] = {bool: "ya-tidak", date: "tanggal", list: "daftar"}


@frozen
class TemplateName:
    """A tag, what it stands for, and what it prints in the sample; empty if the sample lacks it.

    ``rows``: the list of which it is a column.
    """

    tag: str
    title: str
    sample: str
    rows: str


def list_template_names(office: OfficeParts, paper: str) -> dict[str, list[TemplateName]]:
    """Return the names by heading, first those that the template uses."""
    templates = office.templates
    used = read_template(paper, templates).used
    headings = dict.fromkeys(templates.fields.citable.keys() - templates.fields.shared.keys(), _CITED) | _HEADINGS
    headings |= {entry.name: _OWN for entry in templates.fields.entries_of(paper)}
    names = {
        name: meaning for name, meaning in templates.names(paper).items() if name not in ("sebelumnya", GROUPS, USUAL)
    }
    listed: dict[str, list[TemplateName]] = {title: [] for title in (_USED, _OWN, *_HEADINGS.values(), _OTHER, _CITED)}
    for name, rows, meaning, value in _walk(names, _find_sample(office, paper), "", ""):
        heading = _USED if name in used else headings.get(name.partition(".")[0], _OTHER)
        if cited := templates.fields.citable.get(name.partition(".")[0]):
            title = call_paper(cited, office.engine.regulation, templates.fields).replace(
                cited, cited.replace("-", " ")
            )
            meaning = evolve(meaning, title=meaning.title.replace(cited, title)) if "-" in cited else meaning
        if REWORDINGS in name:
            continue
        if heading != _OTHER or not rows:  # every list of firms repeats the winner's names
            listed[heading].append(_describe(name, rows, meaning, value))
    for found in listed.values():
        found.sort(key=lambda name: not name.sample)
    return {heading: found for heading, found in listed.items() if found}


def _find_sample(office: OfficeParts, paper: str) -> Mapping[str, Any]:
    """Return the paper's variables in a sample that fills it in; for a new paper, those of another."""
    folder = samples_directory()
    first = sort_paths(folder.glob("mulai/pemenang-*.yaml"))
    for file in (*first, *sort_paths(folder.glob("*/*.yaml"))):
        if f"\n  {paper}:" in file.read_text(encoding="utf-8"):
            with suppress(InputError):  # the office's rules may refuse a sample
                return Office(office).prepare(office.engine.read_sample(file), issued=()).context(paper)
    with suppress(InputError):
        view = CaseView.of(office, office.engine.read(first[0]))
        for made in view.productions[-1:]:
            return build_paper_context(view, made.id)
    return {}


def _walk(names: Mapping[str, Meaning], record: Any, prefix: str, rows: str) -> Iterator[tuple[str, str, Value, Any]]:
    """Yield each dotted name, the list that it is a column of, its meaning, and its value in the first row."""
    for key, meaning in names.items():
        name = prefix + key
        value = record.get(key) if isinstance(record, Mapping) else None
        if isinstance(meaning, Value):
            yield name, rows, meaning, value
        elif not isinstance(meaning, Items):
            yield from _walk(meaning.names, value, f"{name}.", rows)
        elif isinstance(meaning.item, Value):
            yield name, rows, Value("daftar", title=meaning.item.title), value
        else:
            yield from _walk(columns_of(meaning), value[0] if value else None, f"{name}.", name)


def _describe(name: str, rows: str, meaning: Value, value: Any) -> TemplateName:
    format_name = _FORMATS.get(meaning.kind or _KINDS.get(type(value), ""), "")
    title = meaning.title
    if rows:
        name = f"butir{name.removeprefix(rows)}"
    tag = f"{{{{ {name} | {format_name} }}}}" if format_name else f"{{{{ {name} }}}}"
    if value is None or isinstance(value, Missing):
        return TemplateName(tag, title, "", rows)
    if isinstance(value, Decimal) or (format_name and not isinstance(value, str)):
        value = FILTERS[format_name or "angka"](value)
    return TemplateName(tag, title, shorten(str(value), 120), rows)
