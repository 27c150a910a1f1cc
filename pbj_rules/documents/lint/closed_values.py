"""Names that can hold only certain values, as the rules list them, for a template's vocabulary.

A template that compares such a name with any other text prints the wrong branch in every paper, and nothing else
would show it: decisions and facts are not declared in a file of fields, so their values come from the rules.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from attrs import evolve

from pbj_rules.documents.fields.declared import Fields, key_of
from pbj_rules.documents.fields.embedding import name_variables
from pbj_rules.documents.fields.meanings import ANYTHING, Items, Meaning, Parts, Value, columns_of
from pbj_rules.documents.fields.names import PACKAGE, package_name
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.model import Regulation

__all__ = ["checked_names", "closed_values"]

_DECISIONS = "keputusan"
_FACTS = "fakta"


def checked_names(fields: Fields, paper: str, values: Mapping[str, tuple[str, ...]]) -> dict[str, Meaning]:
    """The variables of the template of ``paper``, each with its ``values`` where they are a closed list."""
    names = name_variables(fields, paper)
    kind = package_name("jenis")
    codes = values.get("paket.jenis", ())  # papers read it as it is, and in words
    package = columns_of(names.get(PACKAGE, ANYTHING))
    if getattr(package.get("jenis"), "key", "") == "paket.jenis":  # else a paper's own field hides the package
        choices = {key: values[f"paket.{key}"] for key in package if f"paket.{key}" in values}
        names = {**names, PACKAGE: Parts({**package, **{key: _closed(package[key], choices[key]) for key in choices}})}
    return {
        **names,
        kind: _closed(names[kind], codes),
        "jenis_pengadaan": _closed(names["jenis_pengadaan"], _worded(codes, fields)),
        **{head: _ruled(head, names[head], values, fields) for head in (_DECISIONS, _FACTS)},
    }


def _closed(value: Meaning, choices: tuple[str, ...]) -> Meaning:
    return evolve(value, kind="teks", choices=choices) if isinstance(value, Value) else value


def _ruled(head: str, parts: Meaning, values: Mapping[str, tuple[str, ...]], fields: Fields) -> Meaning:
    assert isinstance(parts, Parts)
    names = dict(parts.names)
    for name, value in parts.names.items():
        if found := values.get(f"{head}.{name}"):
            names[name] = _closed(value, found)
        elif found := values.get(f"{head}.{name}[]"):
            names[name] = Items(_closed(value, _worded(found, fields)))
        elif name in values.get(f"{head}.{Kind.FLAG.value}", ()) and isinstance(value, Value):
            names[name] = evolve(value, kind=Kind.FLAG.value)
    return Parts(names)


def _worded(codes: tuple[str, ...], fields: Fields) -> tuple[str, ...]:
    return tuple(fields.words.get(code, code) for code in codes)


def closed_values(regulations: Iterable[Regulation]) -> dict[str, tuple[str, ...]]:
    """The values of every decision and fact that these regulations know. ``fakta.ya-tidak`` lists the flags."""
    found: dict[str, dict[str, None]] = {}
    for name, value in (said for regulation in regulations for said in _said(regulation)):
        found.setdefault(name, {})[value] = None
    return {name: tuple(values) for name, values in found.items()}


def _said(regulation: Regulation) -> Iterator[tuple[str, str]]:
    for row in regulation.rows():
        for decision in row.keputusan:
            for branch in decision.cabang:
                yield f"{_DECISIONS}.{key_of(decision.id)}", branch.nilai
    for fact in regulation.fakta.values():
        name = fact.id if fact.id.startswith("paket.") else f"{_FACTS}.{fact.id}"  # as a template calls it
        if fact.tipe is Kind.FLAG:
            yield f"{_FACTS}.{Kind.FLAG.value}", fact.id
        for value in fact.nilai:
            yield f"{name}[]" if fact.tipe is Kind.CHOICES else name, value
