"""A withheld bid cannot be read from the unit prices of the draft contract."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import Office, with_values
from tests.app.direct_contracts import build_contract
from tests.app.packages_in_work import WHO, load_unnumbered, read_words
from tests.app.web.accounts import connect
from tests.support.staff import staff_office

DAY = "2026-11-02"
BID, UNIT_PRICE = "88.800.000", "2.220.000"
OUTSIDERS = ["bendahara", "ukpbj"]


@pytest.fixture
def desk(desk, monkeypatch):
    staffed = staff_office(Office(desk.office()), monkeypatch)
    return evolve(staffed, now=lambda: datetime(2026, 12, 1, 3, tzinfo=UTC))


def store(desk, case):
    desk.begin(case, WHO)
    desk.accounts.separate_duties("Admin")


@pytest.mark.parametrize("login", OUTSIDERS)
def test_the_draft_work_order_hides_it(desk, login):
    store(desk, build_contract(DAY))
    reader = desk.as_account(login)
    assert reader.package(1).withheld
    for paper in ("sppbj", "spk"):
        text = read_words(reader, 1, paper)
        assert BID not in text
        assert UNIT_PRICE not in text


@pytest.mark.parametrize("login", OUTSIDERS)
def test_the_draft_agreement_hides_it(desk, login):
    larger = {
        "paket.pagu": 1_000_000_000,
        "paket.metode": "tender",
        "penyedia[1].penawaran.harga": 888_000_000,
        "isian.kontrak.barang[1].kuantitas": 400,
        "isian.kontrak.nilai": 888_000_000,
    }
    store(desk, with_values(build_contract(DAY), larger))
    assert "888.000.000" in read_words(desk.as_account("ppk"), 1, "kontrak")
    text = read_words(desk.as_account(login), 1, "kontrak")
    assert "888.000.000" not in text
    assert UNIT_PRICE not in text


@pytest.mark.parametrize("address", ["/api/kasus/1", "/api/kasus/1/riwayat", "/paket/1", "/paket/1/naskah/spk"])
def test_no_page_or_answer_repeats_it(desk, address):
    store(desk, build_contract(DAY))
    text = connect(desk, "bendahara").get(address).raise_for_status().text
    for amount in (BID, UNIT_PRICE):
        assert amount not in text
        assert amount.replace(".", "") not in text


def test_the_signer_reads_it(desk):
    store(desk, build_contract(DAY))
    assert UNIT_PRICE in read_words(desk.as_account("ppk"), 1, "spk")


@pytest.mark.parametrize("login", OUTSIDERS)
def test_it_is_open_after_the_appointment(desk, login):
    store(desk, build_contract(DAY))
    desk.as_account("ppk").issue(1, WHO, "sppbj")
    text = read_words(desk.as_account(login), 1, "spk")
    assert BID in text
    assert UNIT_PRICE in text


def test_a_contract_without_a_bid_hides_nothing(desk):
    store(desk, with_values(build_contract(DAY), {"penyedia[1].penawaran": None}))
    assert UNIT_PRICE in read_words(desk.as_account("bendahara"), 1, "spk")


def test_the_treasurer_reads_the_payment_of_a_catalogue_order(desk):
    desk.begin(load_unnumbered("e-purchasing/katalog-lengkap-tanpa-hps"), WHO)
    desk.paper_sets.issue(1, WHO, ["penilaian-katalog", "survei-harga", "surat-pesanan"])
    desk.accounts.separate_duties("Admin")
    assert "33.300.000" in read_words(desk.as_account("bendahara"), 1, "ba-pembayaran")
