"""Import paths of earlier releases."""

from __future__ import annotations

import sys
from importlib import import_module, util
from importlib.abc import Loader
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, Final

from pbj_rules.support.deprecation import warn_deprecated

__all__ = ["MOVED", "find_name", "find_spec"]

# Old path to new, below `pbj_rules`. A package takes its modules with it; the longest match wins.
MOVED: Final = {
    "asking": "evaluation.question",
    "assurance": "compat.assurance",
    "audit.bpmn.labelling": "audit.bpmn.diagram",
    "audit.commands": "cli",
    "audit.matrix.captions": "audit.matrix.contents",
    "audit.matrix.leavings": "audit.matrix.collecting",
    "audit.matrix.refusals": "audit.matrix.collecting",
    "audit.proofs.findings": "audit.proofs.prover",
    "blacklist": "sanctions.blacklist",
    "bulk.json_case": "bulk.columns",
    "cache": "support.cache",
    "case_file": "evaluation.case_reader",
    "case_parts": "case.parts",
    "case_writing": "case.writer",
    "checks.meaning": "checks.compiling",
    "cli.chosen_law": "cli.naming",
    "declaring": "inputs.declarations",
    "desk.mending": "desk.places",
    "desk.reconsidering": "desk.decided",
    "differing": "support.differences",
    "documents.blanks": "fields.blanks",
    "documents.checking": "documents.lint",
    "documents.entries": "fields.declared",
    "documents.fields": "fields",
    "documents.filling": "fields.filling",
    "documents.review.draft_reading": "documents.review.clean_copy",
    "documents.scoring": "fields.scoring",
    "documents.template_folder": "fields.template_folder",
    "documents.word": "ooxml",
    "documents.word.emblem": "ooxml.pictures",
    "documents.word.ooxml_fixed": "ooxml.ooxml",
    "documents.workbooks": "ooxml.workbooks",
    "expectations": "analysis.expectations",
    "formatting": "values.formatting",
    "logs": "support.logs",
    "places": "inputs.places",
    "questions": "analysis",
    "questions.impossible": "analysis.nearest",
    "reading": "inputs",
    "reading.building": "inputs.node_builder",
    "reading.laying": "inputs.nodes",
    "records": "support.records",
    "regulation.ready": "regulation.library",
    "resources": "support.resources",
    "ruling": "regulation.in_force",
    "shapes": "inputs.shapes",
    "store.kept": "store.opening",
    "system": "errors",
    "telling": "explanation",
    "telling.citing": "explanation.departures",
    "telling.row_pairs": "explanation.amendments",
    "upgrades": "office.upgrades",
    "web.receiving": "web.api",
    "working_days": "regulation.calendar",
    "writing": "support.files",
}
# Modules that became packages, and the names that their `model` took over.
_SPLIT: Final = {
    "pbj_rules.case": ("Case", "PlannedDay", "written_value"),
    "pbj_rules.office": ("PROFILE", "RULES", "STORE", "Office", "Offices", "is_office", "stamps_of"),
}


def find_name(package: str, name: str) -> Any:
    """Return what a package offered under this name while it was a module. Raises AttributeError."""
    if package == "pbj_rules.store.copying" and name in ("back_up", "restore"):
        warn_deprecated(f"{package}.{name}", f"pbj_rules.{name}")
        return getattr(import_module("pbj_rules.compat.copying"), name)
    if name not in _SPLIT.get(package, ()):
        raise AttributeError(f"module {package!r} has no attribute {name!r}")
    home = "pbj_rules" if name in import_module("pbj_rules").__all__ else f"{package}.model"
    warn_deprecated(f"{package}.{name}", f"{home}.{name}")
    return getattr(import_module(home), name)


def find_spec(name: str) -> ModuleSpec | None:
    """Return the spec that imports a moved module by its old path; None for any other name."""
    path = name.removeprefix("pbj_rules.")
    old = max((old for old in MOVED if f"{path}.".startswith(f"{old}.")), key=len, default=None)
    target = util.find_spec(f"pbj_rules.{MOVED[old]}{path.removeprefix(old)}") if old else None
    if target is None:
        return None
    return ModuleSpec(name, _Alias(target.name), is_package=target.submodule_search_locations is not None)


class _Alias(Loader):
    def __init__(self, target: str) -> None:
        self.target = target

    def exec_module(self, module: ModuleType) -> None:
        warn_deprecated(module.__name__, self.target.partition(".compat.")[0])
        target = import_module(self.target)
        if hasattr(target, "__path__"):
            # With the real package's search path, its modules would be executed again under their old names.
            vars(module)["__getattr__"] = lambda name: getattr(target, name)
        else:
            sys.modules[module.__name__] = target
