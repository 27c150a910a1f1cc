"""Letters that a wrong encoding has garbled are doubted, whichever way they came in."""

import pytest

from pbj_rules import with_values
from tests.documents.guards.cases import issue_paper, list_findings
from tests.office.hosting.cases import ACCOUNT, AUDIT, read_text
from tests.support.answering import UNCONFIRMED, plan_answers, refuse

PLACE = "pejabat.auditor.instansi"


@pytest.mark.parametrize("text", ["Pipa \ufffd 4 inci", "Pasir 3 mÂ³", "Inspektorat â€“ Wilayah I", "CafÃ© Contoh"])
def test_garbled_letters_are_doubted(text):
    assert list_findings(with_values(AUDIT, {PLACE: text})) == [("huruf-rusak", "periksa", PLACE)]


@pytest.mark.parametrize(
    "text", ["Pipa Ø 4 inci", "Pipa Ø½ inci", "2×¾", "Pasir 3 m³", "Café “Contoh” ±5°", "SÃO PAULO", "你好"]
)
def test_other_letters_than_ascii_are_not_doubted(text):
    assert list_findings(with_values(AUDIT, {PLACE: text})) == []


def test_a_paper_that_prints_garbled_letters_waits_for_an_answer():
    case = with_values(AUDIT, {PLACE: "CafÃ© Contoh"})
    (question,) = refuse(lambda: issue_paper(case, ACCOUNT))
    assert question.kode == UNCONFIRMED
    assert "huruf yang rusak" in question.message
    assert "CafÃ© Contoh" in read_text(issue_paper(with_values(case, plan_answers([question])), ACCOUNT))
