"""What the gate does besides finding doubts."""

from datetime import date

import pytest

from pbj_rules import InputError
from pbj_rules.office.issuing.gate import Request, issue
from tests.office.issuing.cases import OFFICE, ORDER, purchase, save
from tests.support.answering import answer_case
from tests.support.internals import get_view, issue_in_transaction


def test_a_warning_goes_only_on_the_paper_that_it_concerns(kept):
    request = Request([ORDER, "bast-pembelian"], date(2026, 10, 6))

    def issue_both(case):
        return issue(get_view(OFFICE.prepare(case)), kept.numbers, request).values()

    order, handover = issue_both(answer_case(purchase(), issue_both))
    assert order.catatan == ""
    assert "`bast-pembelian` bertanggal 12 Oktober 2026, sesudah hari ini" in handover.catatan


@pytest.mark.parametrize("state", ["dibatalkan", "diarsipkan"])
def test_a_closed_package_issues_nothing(kept, state):
    stored = kept.cases.set_closed(save(kept, purchase()), state)
    with pytest.raises(InputError, match=f"paket ini sudah {state}"):
        issue_in_transaction(OFFICE.prepare(stored.file), kept.numbers, [ORDER])
    assert not kept.numbers.issued_in(stored.id)
