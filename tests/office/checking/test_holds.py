"""When a blocking finding only warns."""

import pytest

from pbj_rules import with_values
from tests.office.issuing.cases import CATALOGUE, OFFICE, ORDER, load, purchase
from tests.support.internals import get_view

HANDOVER = "bast-pembelian"


@pytest.mark.parametrize(
    ("paper", "issued", "level"), [(HANDOVER, [], "salah"), (ORDER, [], "periksa"), (ORDER, [(HANDOVER, 1)], "salah")]
)
def test_dates_out_of_order_are_the_later_papers_error_until_it_is_issued(paper, issued, level):
    prepared = OFFICE.prepare(with_values(purchase(), {f"isian.{HANDOVER}.tanggal": "2026-10-05"}))
    view = get_view(prepared).with_values(prepared.typed, "terbit", issued=issued)
    (finding,) = (one for one in view.findings if one.tingkat == "salah")
    draft = view.papers.bind(paper)
    assert view.weigh_finding(finding, draft.production, draft.is_printed).tingkat == level


@pytest.mark.parametrize(("has_budget", "level"), [(True, "salah"), (None, "salah"), (False, "periksa")])
def test_an_error_in_a_later_row_only_warns_once_the_case_has_ended_early(has_budget, level):
    case = load(CATALOGUE, {"fakta.anggaran_tersedia": has_budget, "isian.bast.tanggal": "2026-11-02"})
    dates = {"isian.bast.tanggal", "isian.ba-pemeriksaan-hasil.tanggal"}
    assert [one.tingkat for one in OFFICE.prepare(case).findings if dates <= set(one.tempat)] == [level]
