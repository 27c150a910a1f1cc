"""The guide's four cases, and what the shipped office finds in a case and tells its signers."""

import runpy
from pathlib import Path

from pbj_rules import with_values
from tests.office.hosting.cases import EXAMPLE, prepare_hosted
from tests.support.answering import UNCONFIRMED, plan_answers, refuse

_GUIDE = runpy.run_path(str(Path(__file__).parents[3] / "docs/contoh/four_decisions.py"))
QUORUM = _GUIDE["QUORUM"]
AWARD = _GUIDE["AWARD"]
BLACKLIST = _GUIDE["BLACKLIST"]
AUDIT = _GUIDE["AUDIT"]
CHAIR, MEMBER, _ = _GUIDE["WORKING_GROUP"]


def list_findings(case, office=EXAMPLE):
    """Return the id, the level and the first place of each finding."""
    findings = office.evaluate(case, issued=()).pemeriksaan
    return [(finding.id, finding.tingkat, finding.tempat[0]) for finding in findings]


def issue_paper(case, paper, office=EXAMPLE):
    """Return a final paper. Raises InputError."""
    (issued,) = prepare_hosted(case, office=office).render([paper], final=True)
    return issued


def issue_doubted(case, paper, office=EXAMPLE):
    """Return a final paper that asks one question, after the answer."""
    (question,) = refuse(lambda: issue_paper(case, paper, office))
    return issue_paper(with_values(case, plan_answers([question])), paper, office)


def list_stops(case, paper, office=EXAMPLE):
    """Return the place of each problem that holds a paper back. None of them may be a question."""
    problems = refuse(lambda: issue_paper(case, paper, office))
    assert UNCONFIRMED not in [problem.kode for problem in problems]
    return [problem.path for problem in problems]


def draft_paper(case, paper, office=EXAMPLE):
    (draft,) = prepare_hosted(case, office=office).render([paper])
    return draft


def list_warned(paper):
    """Return the check and the level of each finding that a paper's signer is told."""
    return [(warning.pemeriksaan, warning.tingkat) for warning in paper.peringatan if warning.pemeriksaan]
