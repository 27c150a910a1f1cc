"""The steps from a folder of rule files to a regulation."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from pbj_rules.engine.regulation.flow import flow_problems
from pbj_rules.engine.regulation.loading.assembly import build_regulation
from pbj_rules.engine.regulation.loading.contents import read_contents
from pbj_rules.engine.regulation.loading.heads import read_head
from pbj_rules.engine.regulation.loading.names import add_missing_parts, collect_names, read_declarations, read_part
from pbj_rules.engine.regulation.loading.overlays import read_rule_files, wire_rows
from pbj_rules.engine.regulation.loading.sources import ProblemLog, Sources, find_sources
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.vocabulary import Parameter

__all__ = ["load_parameters", "load_regulation", "survey_regulation"]


def load_regulation(directory: Path, *over: Path, day: date = date.min) -> Regulation:
    """Return the regulation in ``directory``; if that holds a layer of national law, its base with the layer applied.

    ``over``: folders of changes, such as an office's, applied in order. ``day``: dated changes apply through this day.
    Raises RuleError listing the problems found in all files (syntax, keys, ids, types, flow) with file, line, remedy.
    """
    sources = find_sources(directory, over, day)
    log = ProblemLog(sources)
    regulation = _read_regulation(sources, log)
    log.raise_if_any()
    return regulation


def survey_regulation(directory: Path, *over: Path, day: date = date.min) -> tuple[Regulation, tuple[Problem, ...]]:
    """Load like `load_regulation`, but return the regulation with its problems, for tools that look for defects.

    Never evaluate real cases with a faulty one: an unreadable condition is None, and a target row may not exist.
    Still raises RuleError if the files cannot be read, overlaid or matched to their expected structure.
    """
    sources = find_sources(directory, over, day)
    log = ProblemLog(sources)
    regulation = _read_regulation(sources, log)
    return regulation, log.list_problems()


def load_parameters(directory: Path) -> dict[str, Parameter]:
    """The parameters of a regulation, without their rows and citations: its tables and checks are not read."""
    sources = find_sources(directory, (), date.min)
    log = ProblemLog(sources)
    rules = read_rule_files(sources, log)
    files = add_missing_parts(rules.files, sources.base)
    declared = read_part("parameter", files, log.problems)
    log.raise_if_any()
    return dict(declared["parameter"])


def _read_regulation(sources: Sources, log: ProblemLog) -> Regulation:
    """Read the files twice: for the names that they declare, then, with all names known, for what they say."""
    head = read_head(sources.base, log.problems)
    rules = read_rule_files(sources, log)
    declarations = read_declarations(rules.files, sources.base, log.problems)
    log.raise_if_any()
    assert head is not None  # a head that cannot be read is a problem

    rules = wire_rows(rules, head)
    known = collect_names(declarations, rules)
    contents = read_contents(declarations.parts, rules, known, log.problems)
    regulation = build_regulation(head, rules, contents, is_sound=not log.problems)
    if not log.problems:  # the flow of tables whose targets do not exist cannot be followed
        named_elsewhere = rules.paths.named_elsewhere if rules.paths else ()
        log.problems.extend(flow_problems(regulation, named_elsewhere))
    return regulation
