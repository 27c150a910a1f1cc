"""The payments that earlier releases stored count as paid invoices, and gain what the tax deposit needs."""

from decimal import Decimal

import pytest

from tests.app.questions import issue_asked
from tests.app.records.purchases import buy
from tests.releases.fixtures import RELEASES, unpack
from tests.releases.full_office import LATER, WHO, open_desk
from tests.support.trials import subset

PAID_BEFORE = "tagihan-sudah-dibayar"
WITH_CONTRACT = RELEASES[1:]  # the first has no paid contract
pytestmark = pytest.mark.parametrize("release", subset(WITH_CONTRACT, [WITH_CONTRACT[0], WITH_CONTRACT[-1]]))


@pytest.fixture
def desk(release, same_path):
    return open_desk(unpack(f"{release}/office.tar.xz", same_path) / "kantor", LATER)


def pay(desk, name, changes, *asked):
    """Return the notes of a new receipt. ``asked``: the kinds of question with which it must first be refused."""
    number = buy(desk, name, changes, issue=False)
    if asked:
        return issue_asked(desk, number, ["kuitansi"], *asked, who=WHO)[0].catatan
    return desk.issue(number, WHO, "kuitansi").catatan


def test_an_old_invoice_is_noticed(desk):
    firm = {"penyedia[1].nama": "Contoh Mebel, CV", "penyedia[1].npwp": "0002123135735000"}

    repeated = pay(desk, "ulang", firm | {"isian.kuitansi.bukti_pembelian": "No. 15/tag/2026"}, PAID_BEFORE)
    other = pay(desk, "lain", firm | {"isian.kuitansi.bukti_pembelian": "16/TAG/2026"})
    unnumbered = pay(desk, "tanpa-nomor", {"isian.kuitansi.bukti_pembelian": None}, PAID_BEFORE)

    assert "sudah pernah dibayar" in repeated
    assert "027/1/BAP/DINAS-KESEHATAN/XI/2026" in repeated
    assert "Yang terdahulu" not in other
    assert "sudah dibayar dengan jumlah yang sama" in unnumbered
    assert "027/1/KUITANSI/2026" in unnumbered


def test_the_recap_keeps_its_amounts_and_gains_the_tax_details(desk):
    for _ in range(2):  # the first reading stores what it recovered
        receipt, minutes = desk.recap.read(2026).pembayaran
        assert (receipt.bruto, receipt.ppn, receipt.pph, receipt.bersih) == (22_200_000, 2_200_000, 300_000, 19_700_000)
        assert (minutes.bruto, minutes.ppn, minutes.pph) == (128_760_000, 12_760_000, 1_740_000)
        assert (receipt.cara_pembayaran, receipt.dasar_ppn, receipt.dasar_pph) == ("UP", 20_000_000, 20_000_000)
        assert (minutes.cara_pembayaran, minutes.dasar_ppn, minutes.dasar_pph) == ("LS", 116_000_000, 116_000_000)
        assert {(entry.ppn_persen, entry.pph_persen) for entry in (receipt, minutes)} == {(11, Decimal("1.5"))}
