"""Finds where an office's own template prints a step of a calculation, or passes over a value that nobody stated."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from html import unescape
from pathlib import Path
from typing import Any, Final

from pbj_rules.documents.fields.meanings import value_at
from pbj_rules.documents.fields.names import CASE
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder, name_of
from pbj_rules.documents.ooxml.markup import STRAIGHT_QUOTES
from pbj_rules.documents.ooxml.packing import unpack
from pbj_rules.documents.ooxml.text import strip_tags
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.templates.literals import describe_dotted_number, list_dotted_numbers
from pbj_rules.runtime.open_files import read_whole
from pbj_rules.runtime.resources import BLOCKS, list_word_files

_NAME: Final = r"(?<![\w.'\"])[a-z_]\w*(?:\.[a-z_]\w*)*"
_CONDITION: Final = re.compile(r"\{%[a-z-]*\s*(?:el)?if\s((?:(?!\{%).)*?)-?%\}", re.DOTALL)
_PRINTED: Final = re.compile(rf"\{{\{{[a-z]?\s*({_NAME})")
# What the converter of 0.6.0 and before put around every optional value.
_SILENT: Final = re.compile(rf"\{{% if ({_NAME}) is not none %\}}")
_COMPARED: Final = re.compile(rf"({_NAME})\s*(?:==|!=|[<>]|(?:not\s+)?in\b)|(?:==|!=)\s*({_NAME})")
_TESTED: Final = re.compile(rf"({_NAME})\s+is\b")


def list_printed_steps(templates: TemplateFolder, paper: str) -> list[str]:
    """Return a sentence for each untitled amount that the template prints, and the shipped one does not."""
    from pbj_rules.documents.conversion.suggestions import list_intermediates

    shipped = SHIPPED.fields.papers.get(paper)
    steps = (
        list_intermediates(templates.fields, paper) & {derived.name for derived in shipped.derived} if shipped else ()
    )
    printed = [name for name in dict.fromkeys(_PRINTED.findall(_read_text(templates.files[paper]))) if name in steps]
    usual = _read_shipped(paper) if printed else ""
    return [
        f"mencetak `{name}`, yang hanya sebuah langkah hitungan dan dapat berbeda dari jumlah yang dimaksud, misalnya "
        f"tanpa PPN. Ganti dengan isian berjudul; lihat `pbj fields {paper}`."
        for name in printed
        if not re.search(rf"\b{name}\b", usual)
    ]


def find_dotted_blocks(templates: TemplateFolder) -> dict[Path, list[str]]:
    """Return the numbers with a thousands dot in each of the office's own blocks that has any."""
    found = {}
    for file in list_word_files(templates.own / BLOCKS) if templates.own is not None else ():
        if numbers := list_dotted_numbers(_read_text(file)):
            found[file] = numbers
    return found


def list_dotted_literals(templates: TemplateFolder, paper: str, blocks: Mapping[Path, list[str]]) -> Iterator[str]:
    """Yield a sentence for each such number in a paper's template, and in those of ``blocks`` that it calls."""
    template = templates.files[paper]
    text = _read_text(template)
    found = {template: list_dotted_numbers(text)}
    for file, numbers in blocks.items():
        if re.search(rf"\b{re.escape(name_of(file)[0])}\b", text):
            found[file] = numbers
    for file, numbers in found.items():
        for fault, remedy in map(describe_dotted_number, numbers):
            yield f"Dalam {file.name}, {fault}, jadi periksa angka naskah ini. Administrator: {remedy}."


def list_unstated_values(graph: ValueGraph, paper: Production) -> Iterator[str]:
    """Yield the end of a sentence for each value that the case lacks, and that the template takes for nothing or no."""
    templates = graph.profile.templates
    text, names = _read_text(templates.files[paper.id]), templates.names(paper.id)
    silent = _SILENT.findall(text) if templates.fields.papers[paper.id].is_partial else []
    for name in dict.fromkeys(silent):
        if (meaning := value_at(names, name)) and _is_unstated(graph, paper, name):
            yield f"tidak mencetak apa pun untuk {meaning.title}, yang belum diisi. Isi, atau periksa kalimatnya."
    for name, is_compared in _list_own_conditions(paper.id, text).items():
        meaning = value_at(names, name)
        is_asked = meaning and meaning.origin == CASE and (is_compared or meaning.kind == "ya-tidak")
        if meaning and is_asked and _is_unstated(graph, paper, name):
            yield f"menguji {meaning.title} (`{name}`), yang belum diisi dan dianggap “tidak”. Isi nilainya."


def _list_own_conditions(paper: str, text: str) -> dict[str, bool]:
    """Return the names in conditions, each with whether it is compared.

    A name that is tested with `is` is handled. So is a condition of the shipped template, which knows what to say
    without the value.
    """
    found: dict[str, bool] = {}
    conditions = _read_conditions(text)
    handled = {name for condition in conditions for name in _TESTED.findall(condition)}
    if paper in SHIPPED.files:
        conditions -= _read_conditions(_read_text(SHIPPED.files[paper]))
    for condition in conditions:
        compared = {name for pair in _COMPARED.findall(condition) for name in pair}
        for name in set(re.findall(_NAME, condition)) - handled:
            found[name] = found.get(name, False) or name in compared
    return dict(sorted(found.items()))


def _is_unstated(graph: ValueGraph, paper: Production, name: str) -> bool:
    variable, *keys = name.split(".")
    value: Any = graph.get_paper(paper.id, paper.number, paper).read_printed(variable)
    for key in keys:
        if not isinstance(value, Mapping):
            return False
        value = value.get(key)
    return value is None


def _read_conditions(text: str) -> set[str]:
    return {" ".join(condition.split()) for condition in _CONDITION.findall(text)}


def _read_shipped(paper: str) -> str:
    file = SHIPPED.files[paper]
    return " ".join(map(_read_text, (file, *SHIPPED.blocks_of(file).values())))


def _read_text(file: Path) -> str:
    """Return the words and tags of a template; nothing for a broken one, which rendering reports."""
    with suppress(OSError, ValueError):
        parts = unpack(read_whole(file))
        pages = (xml for name, xml in parts.items() if re.fullmatch(r"word/(document|header\d*|footer\d*)\.xml", name))
        return unescape(strip_tags(b" ".join(pages).decode())).translate(STRAIGHT_QUOTES)
    return ""
