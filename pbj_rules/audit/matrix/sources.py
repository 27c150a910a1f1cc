"""What the matrix is made of: the rules, the scenarios with what they give, the templates; and where things stand."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import Any

from attrs import evolve, frozen

from pbj_rules.audit.matrix.contents import Orphan
from pbj_rules.documents.fields.declared import Extra, PaperFields
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.program import Rule, program_for
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.engine.regulation.layers import Layers, read_layers
from pbj_rules.engine.regulation.library import in_force, shipped_regulations
from pbj_rules.engine.regulation.loading import load_regulation, survey_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Result
from pbj_rules.errors import InputError, PbjError, Problem
from pbj_rules.inputs import Node, read_file
from pbj_rules.inputs.shapes import Day, read_shape
from pbj_rules.runtime.resources import cases_in, sort_paths

__all__ = ["Accepted", "Sources", "Template"]


@frozen
class Template:
    """A Word template (``file`` None: it is not there), and what is declared of its paper."""

    id: str
    file: Path | None
    paper: PaperFields | None

    @property
    def extra(self) -> Extra | None:
        """What is said of a paper that practice adds."""
        return self.paper.extra if self.paper is not None else None


@frozen
class Accepted:
    """A result that somebody has read and accepted: what a scenario is expected to give."""

    name: str
    file: Path
    value: Any

    @classmethod
    def below(cls, folder: Path) -> tuple[Accepted, ...]:
        return tuple(cls(_name(path, folder), path, _json(path)) for path in sort_paths(folder.rglob("*.json")))


@frozen
class Sources:
    """Everything that the matrix links.

    ``layers``: the folder of the whole regulation, and the layers over it where there are any.
    ``refused``: what loading refuses the rules for; then no scenario is run. ``failed``: the scenarios that these
    rules refuse, with the reason. ``accepted`` None: no expectations were given. ``elsewhere``: the results, under the
    later law of their date, of scenarios that wait here for a fact which that law no longer asks.
    """

    layers: Layers
    regulation: Regulation
    refused: tuple[Problem, ...]
    samples: Path
    results: Mapping[str, Result]
    failed: Mapping[str, Problem]
    files: Mapping[str, Path]
    templates_directory: Path
    templates: Mapping[str, Template]
    accepted: tuple[Accepted, ...] | None
    elsewhere: tuple[Result, ...] = ()

    @cached_property
    def rules(self) -> dict[str, tuple[Rule, ...]]:
        """The engine's own rules of each row, as it runs them."""
        found: dict[str, tuple[Rule, ...]] = {}
        for sop in self.regulation.sop.values():
            rules = program_for(self.regulation, sop.id).rules
            for row in sop.baris.values():
                found[row.id] = tuple(rule for rule in rules if rule.row is row)
        return found

    @classmethod
    def read(
        cls,
        folders: tuple[Path, ...],
        samples: Path,
        templates_directory: Path,
        templates: Mapping[str, Template],
        accepted: tuple[Accepted, ...] | None = None,
    ) -> Sources:
        """Reads the rules and runs the scenarios by them, also those that name a regulation beneath.

        ``folders``: that of the regulation, and of what an office lays over it.
        Raises RuleError where the rule files do not have their shape.
        """
        layers = read_layers(folders[0])
        regulation, refused = survey_regulation(*folders)
        if any(act.baris for act in regulation.perubahan):  # else its facts and papers would seem to have no row
            regulation, refused = survey_regulation(*folders, day=date.max)
        beneath = (*(layer.id for layer in layers.layers), *(each.regulasi for each in regulation.keberlakuan))
        known = dict.fromkeys((regulation.id, *beneath), regulation)
        cases = {path: _read_keys(path) for path in cases_in(samples)}
        laws = {path: _find_law(keys) for path, keys in cases.items()}
        # A scenario that asks for the law in force serves every layer, whatever its date.
        later = {
            path
            for path, keys in cases.items()
            if layers.layers and keys.get("regulasi") == IN_FORCE and keys.get("sop") in (*regulation.sop,)
        }
        files = {_name(path, samples): path for path, law in laws.items() if law in (None, *known) or path in later}
        results: dict[str, Result] = {}
        elsewhere: list[Result] = []
        failed: dict[str, Problem] = {}
        if not refused:  # what only an earlier law asks for is read by that law
            known |= {folder.name: load_regulation(folder, *folders[1:]) for folder in layers.folders[:-1]}
        engine = Engine(regulation, PlainEvaluator(), regulations=known)
        readers = {name: engine.under(name) for name in known}
        shipped = shipped_regulations()
        for law in {laws[path] for path in later} - {IN_FORCE, *known}:
            readers[law] = Engine(shipped[law], PlainEvaluator(), regulations={law: shipped[law]})
        for name, path in files.items() if not refused else ():
            try:
                case = readers.get(laws[path], engine).read(path)
                asked = {fact: answers for fact, answers in case.fakta.items() if fact in regulation.fakta}
                results[name] = engine.evaluate(evolve(case, regulasi=regulation.id, fakta=asked))
                if path in later and laws[path] not in known and results[name].menunggu:
                    elsewhere.append(readers[laws[path]].evaluate(case))
            except (PbjError, ValueError) as error:  # a conclusion that cannot even be made is a ValueError
                problems = error.problems if isinstance(error, InputError) else ()
                failed[name] = problems[0] if problems else Problem(str(error))
        return cls(
            layers,
            regulation,
            refused,
            samples,
            results,
            failed,
            files,
            templates_directory,
            templates,
            accepted,
            tuple(elsewhere),
        )

    def at_row(self, jenis: str, name: str, row: Row, pesan: str, seharusnya: str, perbaikan: str) -> Orphan:
        """An orphan that is mended at a row."""
        return Orphan(jenis, name, row.id, self.shown(row.file), row.line, pesan, seharusnya, perbaikan)

    def at_entry(
        self, jenis: str, key: str, name: str, pesan: str, seharusnya: str, perbaikan: str, baris: str | None = None
    ) -> Orphan:
        """An orphan that is mended at an entry of the list ``key``, in the rule file that holds the list."""
        path = self.layers.base / f"{'fakta' if key == 'koleksi' else key}.yaml"
        return Orphan(jenis, name, baris, self.shown(path), _find_line(path, key, name), pesan, seharusnya, perbaikan)

    def shown(self, file: str | Path) -> str:
        """A file by the folder that it was read from: the same words on every machine."""
        path = Path(file)
        for root in (self.layers.base, *self.layers.folders, self.samples, self.templates_directory):
            if path.is_relative_to(root):
                return (Path(root.name) / path.relative_to(root)).as_posix()
        return path.as_posix()


def _name(path: Path, folder: Path) -> str:
    return path.relative_to(folder).with_suffix("").as_posix()


def _json(path: Path) -> Any:
    """What the file holds; None where it is no JSON, which is no result either."""
    try:
        return json.loads(path.read_text(encoding="utf-8"))
    except (ValueError, RecursionError):
        return None


def _read_keys(path: Path, cached: bool = False) -> dict[str, Any]:
    """Return the values of the top-level keys; none where the file cannot be read.

    Scenarios are not ``cached``: there are so many that they would evict the rule files.
    """
    with suppress(InputError):
        node = read_file(path, cached=cached)
        if isinstance(node.value, dict):
            return {key: one.value for key, one in node.value.items()}
    return {}


def _find_law(keys: Mapping[str, Any]) -> Any:
    """Return the regulation that a scenario names, or the law on its date where it asks for that."""
    named = keys.get("regulasi")
    if named != IN_FORCE:
        return named
    day, wrong = read_shape(Day(), Node(keys.get("tanggal")), None)
    return named if wrong else in_force(shipped_regulations(), day).top


def _find_line(path: Path, key: str, name: str) -> int | None:
    """The line of the entry with this id."""
    entries = _read_keys(path, cached=True).get(key)
    for entry in entries if isinstance(entries, list) else ():
        named: Node | None = entry.value.get("id") if isinstance(entry.value, dict) else None
        if named is not None and named.value == name:
            return named.line
    return None
