"""What must hold when the clerk has stopped: the procedure has ended as planned, and no paper says the contrary."""

from __future__ import annotations

import re

from pbj_rules import Desk
from tests.app.web.outcomes.clerk import PACKAGE
from tests.app.web.outcomes.plans import Plan, list_reached
from tests.app.web.outcomes.stories import NO_CANDIDATE
from tests.app.web.outcomes.truths import name_firm
from tests.documents.reading_word import whole_text

_FIRST_FIRM_FAILED = r"(spk|penunjukan)-hasil=tidak-"
# After this outcome, this paper must not say this. Add each false sentence that a reader finds.
_NEVER = (
    (rf"pernyataan-gagal=.*\(({'|'.join(NO_CANDIDATE)})\)", "ba-pembuktian", "telah melaksanakan pembuktian"),
    ("tindak-lanjut-prakualifikasi=penyampaian-ulang", "ba-pembuktian", "telah melaksanakan pembuktian"),
    ("harga-penawaran=negosiasi", "ba-klarifikasi-negosiasi", "Negosiasi harga tidak dilaksanakan"),
    (_FIRST_FIRM_FAILED, "sppbj", name_firm(1)),
    (_FIRST_FIRM_FAILED, "spk", name_firm(1)),
)


def read_papers(desk: Desk) -> dict[str, str]:
    """Return the text of each issued paper that is in force, by name."""
    papers = {}
    for copy in desk.list_issued(PACKAGE):
        if not copy.superseded_by:
            papers[copy.name] = whole_text(copy.paper.content)
    return papers


def check_end(plan: Plan, desk: Desk) -> list[str]:
    """Return the faults of a package whose page offers no further task."""
    result = desk.package(PACKAGE).result
    if result.status == "menunggu":
        return ["no task is offered, but the procedure has not ended"]
    missed = set(plan.outcomes).difference(list_reached(result))
    if missed:
        return [f"the page never offered the way to {', '.join(sorted(missed))}"]
    return []


def check_papers(plan: Plan, papers: dict[str, str]) -> list[str]:
    """Return a fault for each paper that says what did not happen."""
    faults = []
    reached = list_reached(plan.walk.result)
    for pattern, paper, words in _NEVER:
        outcomes = [outcome for outcome in reached if re.match(pattern, outcome)]
        if outcomes and words in papers.get(paper, ""):
            faults.append(f"{paper} says {words!r} after {outcomes[0]}")
    return faults
