"""A bid after its evaluation is doubted, unless it may belong to a later round of a direct procurement."""

from pbj_rules import with_values
from tests.documents.papers.samples import load_sample, open_office

LATE_BID = {"isian.ba-evaluasi": {"tanggal": "2026-10-13"}}


def list_doubted_bids(sample, values):
    findings = open_office().check(with_values(load_sample(sample), LATE_BID | values))
    return [finding.tempat[0] for finding in findings if "seharusnya menyusulnya" in finding.pesan]


def test_a_sole_firms_bid_after_its_evaluation_is_doubted():
    place = "penyedia[1].penawaran.tanggal"
    assert list_doubted_bids("spk-lengkap-barang", {place: "2026-10-15"}) == [place]


def test_a_second_firm_may_bid_after_the_first_was_evaluated():
    assert list_doubted_bids("spk-lengkap-konstruksi-diulang", {}) == []
