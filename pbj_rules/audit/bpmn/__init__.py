"""The SOPs as BPMN 2.0 files: a process with its lanes, tasks, gateways and conditions, laid out."""

from __future__ import annotations

from collections.abc import Iterable

from pbj_rules.audit.bpmn.diagram import placed
from pbj_rules.audit.bpmn.process import name_process, process_of
from pbj_rules.audit.bpmn.process_file import bpmn_file
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.runtime.file_names import make_safe_name

__all__ = ["bpmn_files"]


def bpmn_files(regulation: Regulation, sops: Iterable[str]) -> tuple[Paper, ...]:
    """A file for each SOP, named after it. Raises RuleError where BPMN cannot say what the rules say."""
    found = []
    tables = [regulation.sop[name] for name in sops]
    joins = {
        name_process(call): call for sop in tables for row in sop.baris.values() for call in row.panggil if call.mulai
    }
    processes = [process_of(regulation, sop) for sop in tables]
    processes += [process_of(regulation, regulation.sop[call.sop], call) for call in joins.values()]
    for process in processes:
        name = process.sop.id
        content = bpmn_file(regulation, process, placed(regulation, process))
        found.append(Paper(None, name, make_safe_name(f"{name}.bpmn"), content, ()))
    return tuple(found)
