"""The folders that a regulation is read from, and the problems found in them."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from attrs import Factory, define, evolve, frozen

from pbj_rules.engine.regulation.amending.folders import read_folder, read_rule_file
from pbj_rules.engine.regulation.citations import Override
from pbj_rules.engine.regulation.known import Known
from pbj_rules.engine.regulation.setting_errors import renumber_path
from pbj_rules.engine.regulation.settings import Settings
from pbj_rules.errors import Problem, RuleError
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Shape, read_shape
from pbj_rules.runtime.resources import LAYER_NAME, is_file

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.layers import Layers

__all__ = ["ProblemLog", "Sources", "find_sources", "read_value"]


@frozen
class Sources:
    """Where a regulation comes from.

    Attributes:
        base: The folder of the whole regulation at the bottom.
        layers: The national law over it, if any.
        over: An office's folders, which lie over both.
        day: Dated changes apply up to and including it.
    """

    base: Path
    layers: Layers | None
    over: tuple[Path, ...]
    day: date

    @property
    def overrides(self) -> dict[str, Override]:
        """The points in which the national law departs from the base, by id."""
        if self.layers is None:
            return {}
        return {name: point.override for name, point in self.layers.standing.items()}

    def list_other_rules(self) -> Iterator[Node]:
        """Yield the rules of every law: the base without its dated entries, then the changes of each layer beside it.

        They tell a name that only another law has from one that does not exist. Problems in these files are ignored.
        """
        from pbj_rules.engine.regulation.layers import list_layer_changes

        files = read_folder(self.base, [])
        undated = Settings(self.day, list_others=tuple, problems=[]).split(files)
        yield undated.merge()
        yield from list_layer_changes(self.base)


def find_sources(directory: Path, over: tuple[Path, ...], day: date) -> Sources:
    """Return what to read for a folder: itself or, for a layer of national law, its base with the layers on top."""
    if not is_file(directory / LAYER_NAME):
        return Sources(directory, None, over, day)
    from pbj_rules.engine.regulation.layers import read_layers  # most programs never choose a layer

    layers = read_layers(directory)
    return Sources(layers.base, layers, over, day)


@define
class ProblemLog:
    """The ``problems`` found so far."""

    sources: Sources
    problems: list[Problem] = Factory(list)

    def raise_if_any(self) -> None:
        """Raise RuleError with all problems, if there are any."""
        if self.problems:
            raise RuleError(self.list_problems())

    def list_problems(self) -> tuple[Problem, ...]:
        """Return the problems without duplicates, their paths numbered as in the author's file, not the merged one.

        A problem in an office's file also names the layer of national law, if any, under which it arose.
        """
        written = _read_faulty_files(self.problems)
        worded = []
        for problem in self.problems:
            located = renumber_path(problem, written)
            worded.append(_name_law(located, self.sources))
        return tuple(dict.fromkeys(worded))


def _read_faulty_files(problems: list[Problem]) -> list[Node]:
    """Read again each file in which a problem has a numbered place. Loading has joined its lists with others."""
    files = []
    for name in {problem.file for problem in problems if problem.file and "[" in problem.path}:
        file = read_rule_file(Path(name), [])
        if file is not None:
            files.append(file)
    return files


def _name_law(problem: Problem, sources: Sources) -> Problem:
    """Add the law to a problem in an office's file: its rules lie over every law, and may be wrong under one only."""
    if sources.layers is None or sources.layers.top is None:
        return problem
    file = Path(problem.file or "")
    if not any(file.is_relative_to(folder) for folder in sources.over):
        return problem
    return evolve(problem, message=f"menurut `{sources.layers.top.id}`, {problem.message}")


def read_value(shape: Shape, node: Node, problems: list[Problem], known: Known | None = None) -> Any:
    """Return the value of a file, or None where it does not have its shape. Its faults are added to ``problems``."""
    value, faults = read_shape(shape, node, node.file, known)
    problems.extend(faults)
    return None if value is INVALID else value
