"""Tells a reader what happened in a walk."""

from __future__ import annotations

import os
from pathlib import Path
from textwrap import shorten

from tests.app.web.outcomes.notebook import Notebook
from tests.app.web.outcomes.plans import Plan

FOLDER = "PBJ_TEST_WALKS"
_LAST_STEPS = 5
_WIDTH = 400


def describe_failure(plan: Plan, notebook: Notebook, faults: list[str]) -> str:
    lines = [f"The walk to {', '.join(plan.outcomes) or 'the usual end'} fails:"]
    lines += [f"  - {shorten(fault, _WIDTH)}" for fault in dict.fromkeys(faults)]
    lines.append(f"The last of the clerk's {len(notebook.steps)} steps ({FOLDER}=FOLDER writes all, and the papers):")
    lines += [f"  - {shorten(step, _WIDTH)}" for step in notebook.steps[-_LAST_STEPS:]]
    return "\n".join(lines)


def write_walk(plan: Plan, notebook: Notebook, faults: list[str], papers: dict[str, str]) -> None:
    """Write the steps and papers of a walk as one text file, if the environment names a folder."""
    if not os.environ.get(FOLDER):
        return
    lines = [f"OUTCOMES {', '.join(plan.outcomes)}", *notebook.details]
    lines += [f"FAULT {fault}" for fault in faults]
    lines += [f"\nPAPER {name}\n{text}" for name, text in papers.items()]
    folder = Path(os.environ[FOLDER])
    folder.mkdir(parents=True, exist_ok=True)
    file = folder / f"{plan.name.replace(':', '=')}txt"  # Windows allows no colon
    file.write_text("\n".join(lines) + "\n", encoding="utf-8")
