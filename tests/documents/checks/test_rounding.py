"""A contract sum that was cut down to a round figure matches its items; any other gap is stated as the gap."""

import pytest

from pbj_rules import Office
from tests.journeys.guesses.cases import contract_item, works

MISMATCH = "barang-kontrak-tidak-sejumlah-nilai"
# Rp166,700,000, or Rp185,037,000 with PPN.
ITEMS = [contract_item("Atap", 400, "m2", 280_250), contract_item("Lantai", "162,5", "m2", 336_000)]


def list_findings(price, items=ITEMS, **changes):
    values = {"isian.kontrak.barang": items, "penyedia[1].penawaran.harga": price, "paket.hps": 198_000_000}
    findings = Office.open().prepare(works(values | changes)).findings
    return {finding.id: finding.pesan for finding in findings}


@pytest.mark.parametrize("price", [185_037_000, 185_030_000, 185_000_000, 166_700_000])
def test_a_total_may_be_cut_down(price):
    assert MISMATCH not in list_findings(price)


@pytest.mark.parametrize(
    ("price", "gap"),
    [
        (185_100_000, "Rp63.000"),  # rounded up
        (185_020_000, "Rp17.000"),  # not the next round figure
        (185_001_234, "Rp35.766"),
        (184_900_000, "Rp137.000"),
        (166_600_000, "Rp100.000"),
    ],
)
def test_another_gap_is_stated(price, gap):
    assert list_findings(price)[MISMATCH].endswith(f"selisih {gap}.")


def test_a_small_total_may_not_lose_a_thousandth():
    items = [contract_item("Pagar", 1, "paket", 60_090_000)]
    assert list_findings(60_000_000, items)[MISMATCH].endswith("selisih Rp90.000.")


def test_rounding_does_not_hide_ppn_that_is_not_due():
    assert "nilai-kontrak-memuat-ppn-tak-terutang" in list_findings(185_000_000, **{"penyedia[1].pkp": False})
