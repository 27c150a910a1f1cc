"""What a handover says has arrived is judged in the rules, so a file gets the same answer as the purchase form."""

from datetime import date

import pytest
import yaml

from pbj_rules import InputError, Office
from pbj_rules.inputs.places import with_values
from tests.support.covering_samples import SAMPLES

PURCHASE = yaml.safe_load(SAMPLES["pembelian-lengkap-kuitansi"].read_text("utf-8"))
UNCOUNTED = "jumlah-datang-tak-terhitung"


def deliver(volume):
    return with_values(PURCHASE, {"isian.bast-pembelian.rincian": [{"volume": volume}]})


@pytest.mark.parametrize(
    ("volume", "level"), [("banyak", "periksa"), ("3 atau 4", "periksa"), ("-3", "salah"), ("\u22123 unit", "salah")]
)
def test_an_impossible_quantity_is_one_finding(volume, level):
    findings = Office.open().evaluate(deliver(volume)).pemeriksaan
    assert [(finding.id, finding.tingkat) for finding in findings] == [(UNCOUNTED, level)]


@pytest.mark.parametrize(
    ("volume", "is_asked"),
    [("kurang 3 unit", True), ("sisa 3", True), ("kurang 10 unit", True), ("3 unit", False), ("3", False)],
)
def test_words_before_the_number_may_turn_its_meaning(volume, is_asked):
    assert (UNCOUNTED in [finding.id for finding in Office.open().evaluate(deliver(volume)).pemeriksaan]) == is_asked

    contract = yaml.safe_load(SAMPLES["spk-lengkap-barang"].read_text("utf-8"))
    received = with_values(contract, {"isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima": volume})
    found = [finding.id for finding in Office.open().evaluate(received).pemeriksaan]
    assert ("volume-diterima-tak-terhitung" in found) == is_asked


@pytest.mark.parametrize(("volume", "unit"), [("7", "unit"), ("2,5", "unit"), ("7 unit", None), ("2 dus x 3", None)])
def test_only_a_bare_number_gets_the_unit_of_the_order(volume, unit):
    (item,) = Office.open().prepare(deliver(volume)).context("bast-pembelian")["rincian"]
    assert item["satuan_tersirat"] == unit


@pytest.mark.parametrize(("paid", "is_asked"), [(7 * 2_220_000, False), (15_000_000, True)])
def test_a_receipt_for_the_first_of_two_handovers_is_no_discount(paid, is_asked):
    day = date(2026, 10, 12)
    handovers = [{"tanggal": day, "rincian": [{"volume": volume}]} for volume in ("7 unit", "3 unit")]
    case = with_values(PURCHASE, {"isian.bast-pembelian": handovers, "isian.kuitansi.jumlah_pembayaran": paid})
    findings = Office.open().evaluate(case).pemeriksaan
    assert any("kurang dari nilai yang diterima" in finding.pesan for finding in findings) == is_asked


def test_a_negative_quantity_holds_the_handover_back():
    with pytest.raises(InputError, match=UNCOUNTED):
        Office.open().prepare(deliver("-3")).render(["bast-pembelian"], final=True)
