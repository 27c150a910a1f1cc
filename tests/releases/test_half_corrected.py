"""Packages of 0.5.0 go on under their own rules, in mid-correction too, and can meet later events."""

from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import InputError
from pbj_rules.office.edit_cache import EDIT_CACHES
from pbj_rules.office.layout import STORE
from tests.app.offices import restore_store
from tests.app.workflow.events.cases import (
    AGENDA,
    AWARD,
    MEETING,
    MONTH,
    NEW_ACCOUNT,
    NEW_BANK,
    OLD_ACCOUNT,
    RESERVE,
    WINNER,
    amend,
    appoint,
    leave,
    sanction,
    sign,
)
from tests.app.workflow.events.routes import StoredPackage
from tests.documents.reading_word import whole_text
from tests.releases import half_corrected as old
from tests.releases.restoring import resume_desk
from tests.support.answering import refuse

# What that release guessed. New papers and corrections need it stated.
COMPANY = {"penyedia[1].perorangan": False}
TAXED_GOODS = {"isian.belanja.jenis": "barang biasa", "penyedia[1].pkp": True, "penyedia[2].pkp": True}


@pytest.fixture(scope="module")
def restored(tmp_path_factory):
    desk = resume_desk(old.ARCHIVE, tmp_path_factory.mktemp("lama"))
    return evolve(desk, now=lambda: datetime(2026, 12, 28, tzinfo=UTC)), (desk.office().folder / STORE).read_bytes()


@pytest.fixture
def desk(restored):
    desk, store = restored
    restore_store(desk.office().folder, store)
    EDIT_CACHES.clear()
    return desk


def pay_uneven_month(package, gross):
    """Pay a fourth month that makes up for a corrected one. Its proposed amount must be typed and confirmed."""
    payment = package.add("ba-pembayaran", "2026-05-04", tagihan="T/2026-05-04")
    assert "belum-dipilih" in [problem.kode for problem in refuse(lambda: package.issue(payment))]
    assert package.list_gross()[-1] == gross
    package.fill({"isian.ba-pembayaran[4].bruto": gross})
    package.issue_confirming([payment], "pembayaran-bulanan-tidak-cocok")


@pytest.mark.parametrize("number", [old.APPOINTED, old.PAID, old.BOUGHT, old.CORRECTED, old.ONLY_FIRST])
def test_the_upgrade_alone_asks_for_no_correction(desk, number):
    package = StoredPackage(desk, number)
    assert package.pending == []
    assert "selisih-sesudah-koreksi" not in package.findings
    desk.move_rules(number, old.WHO, "Aturan baru")
    assert package.pending == []


@pytest.mark.parametrize(
    ("number", "paid"),
    [(old.TYPO, [MONTH] * 4), (old.AMOUNT, [7_770_000, MONTH, MONTH, 8_880_000]), (old.REPRICED, [8_491_500] * 4)],
)
def test_begun_corrections_of_payments_are_finished(desk, number, paid):
    package = StoredPackage(desk, number)
    assert package.pending
    package.fill(COMPANY)
    for name in package.pending:
        package.issue_corrected(name)
    if number == old.AMOUNT:
        pay_uneven_month(package, paid[-1])
    else:
        package.pay("2026-05-04")
    assert package.list_gross() == paid
    assert package.pending == []


def test_needless_corrections_can_be_withdrawn(desk):
    desk.corrections.withdraw(old.TYPO, old.WHO)
    assert StoredPackage(desk, old.TYPO).pending == []


def test_a_half_corrected_award_is_finished(desk):
    package = StoredPackage(desk, old.RENAMED)
    package.issue_corrected(*package.pending)
    assert "PT Contoh Merbau" in package.issue_text("sppbj")
    assert [name for name in AWARD if WINNER in package.read(name)] == []
    assert package.pending == []


def test_correcting_an_old_payment_leaves_the_later_ones(desk):
    package = StoredPackage(desk, old.PAID)
    package.fill({"isian.ba-pembayaran[1].bruto": 7_770_000} | COMPANY)
    package.correct("ba-pembayaran")
    assert package.pending == []
    assert "Rp555.000" in package.findings["selisih-sesudah-koreksi"]
    pay_uneven_month(package, 8_880_000)
    assert package.list_gross() == [7_770_000, MONTH, MONTH, 8_880_000]


@pytest.mark.parametrize("day", ["2026-10-01", "2026-10-05"])
def test_the_reserve_is_appointed(desk, day):
    package = StoredPackage(desk, old.APPOINTED)
    package.fill(leave(1, day) | sanction(1, "2026-10-02") | TAXED_GOODS)
    assert package.count("sppbj") == 2
    assert "dicabut" in appoint(package, 2, day, RESERVE)
    sign(package, RESERVE)


def test_the_reserve_is_appointed_after_a_meeting(desk):
    package = StoredPackage(desk, old.APPOINTED)
    package.issue(package.add(MEETING, "2026-10-02", **AGENDA, rencana_tanda_tangan="2026-10-08"))
    package.fill(leave(1, "2026-10-05") | TAXED_GOODS)
    appoint(package, 2, "2026-10-05", RESERVE)
    sign(package, RESERVE)


def test_the_reserve_is_screened(desk):
    package = StoredPackage(desk, old.APPOINTED)
    package.fill(leave(1, "2026-10-02") | sanction(2, "2026-10-05"))
    with pytest.raises(InputError, match=f"{RESERVE} dalam daftar hitam"):
        appoint(package, 2, "2026-10-05", RESERVE)


def test_an_exit_is_checked(desk):
    package = StoredPackage(desk, old.APPOINTED)
    package.fill(TAXED_GOODS)
    package.issue("kontrak")
    package.fill(leave(1, "2026-10-20"))
    assert "pemutusan kontrak" in package.findings["pemenang-keluar"]


def test_an_addendum_changes_the_account(desk):
    package = StoredPackage(desk, old.PAID)
    package.fill(COMPANY)
    package.issue(amend(package, "2026-04-20", rekening_baru=NEW_BANK))
    assert NEW_ACCOUNT in whole_text(package.pay("2026-05-04").content)
    assert package.pending == []


def test_an_account_in_free_text_is_refused(desk):
    package = StoredPackage(desk, old.PAID)
    package.fill(COMPANY)
    change = {"hal": "Nomor rekening", "semula": OLD_ACCOUNT, "menjadi": NEW_ACCOUNT}
    addendum = amend(package, "2026-04-20", perubahan=[change])
    (problem,) = refuse(lambda: package.issue(addendum))
    assert (problem.kode, problem.path) == ("belum-dipilih", "isian.adendum-kontrak[1].perubahan[1].mengubah")
    package.add("ba-pembayaran", "2026-05-04")
    assert "hanya sebagai teks" in package.findings["perubahan-adendum-belum-dinyatakan"]
