"""Counts what is shipped. One snapshot, that of `test_shipped.py`, pins the totals; other tests take them from here.

`python3 dev.py refresh` runs this module, which writes them into the manual.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

from pbj_rules import Office
from pbj_rules.audit.mutation.effects import effects

SCOPE = Path(__file__).parents[2] / "docs/installation.md"
_IN_SCOPE = ("rows", "decisions", "branches", "recorded anomalies", "checks", "templates")


@cache
def count_totals() -> dict[str, int]:
    """Count the parts of the Perbup, and the templates of every law."""
    office = Office.open()
    regulation = office.engine.regulation
    rows = list(regulation.rows())
    decisions = [decision for row in rows for decision in row.keputusan]
    ranked = {paper.id for paper in regulation.dokumen.values() if paper.templat}
    extras = {paper.id for paper in office.templates.fields.papers.values() if paper.extra is not None}
    on_request = office.templates.fields.on_request
    return {
        "SOPs": len(regulation.sop),
        "rows": len(rows),
        "rows with a decision": sum(bool(row.keputusan) for row in rows),
        "rows with an actor": sum(row.pelaksana is not None for row in rows),
        "decisions": len(decisions),
        "branches": sum(len(decision.cabang) for decision in decisions),
        "effects of conditions": len(effects(regulation)),
        "recorded anomalies": len(regulation.anomali),
        "checks": len(regulation.pemeriksaan),
        "papers": len(regulation.dokumen),
        "templates": len(office.templates.files),
        "templates of the Perbup": len(ranked),
        "templates of practice": len(extras),
        "templates on request": len(on_request),
        "templates of national law": len(office.templates.files.keys() - ranked - extras - on_request),
    }


def count_printed_rows() -> int:
    """Count the rows of the Lampiran, which prints three more than the rule files have."""
    return count_totals()["rows"] + 3


def update_totals(page: str) -> str:
    """Return the scope page with today's totals."""
    for name in _IN_SCOPE:
        page, found = re.subn(rf"\b\d+(?=\s{name}\b)", str(count_totals()[name]), page)
        assert found == 1, f"{SCOPE.name} must give the number of {name} once"
    return page


if __name__ == "__main__":
    SCOPE.write_text(update_totals(SCOPE.read_text(encoding="utf-8")), encoding="utf-8", newline="\n")
