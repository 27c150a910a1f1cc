"""Writes stores/half-corrected.tar.xz: packages in work, some in the middle of a correction.

Run ``python -P -m tests.releases.half_corrected`` with 0.5.0 as `pbj_rules`, and these `tests`, on the path.
"""

from pathlib import Path
from tempfile import TemporaryDirectory

from pbj_rules import Desk, with_values
from pbj_rules.cli.init import write_office
from tests.app.workflow.events.cases import AWARD, PRICE, monthly, tender, two_deliveries
from tests.app.workflow.events.routes import REASON, StoredPackage
from tests.app.workflow.money import WHO
from tests.releases.fixtures import HERE, pack

ARCHIVE = "stores/half-corrected.tar.xz"
APPOINTED, PAID, BOUGHT, CORRECTED, ONLY_FIRST, TYPO, AMOUNT, REPRICED, RENAMED = range(1, 10)


def write_packages(desk):
    def begin(number, case, *papers):
        package = StoredPackage.begin(
            desk, with_values(case, {"kasus": f"paket-{number}", "paket.kode_rup": f"{number}"})
        )
        package.issue(*papers)
        return package

    def correct_first(package, paper, change, others=None):
        package.fill(change)
        desk.corrections.begin(package.id, WHO, paper, REASON, others)
        package.issue(paper)
        return package

    first = "ba-pembayaran.1"
    paid = (monthly(3), "spk", first, "ba-pembayaran.2", "ba-pembayaran.3")
    typo, less = {"isian.ba-pembayaran[1].tagihan": "01/RA"}, {"isian.ba-pembayaran[1].bruto": 7_770_000}
    begin(APPOINTED, tender(), *AWARD, "sppbj")
    begin(PAID, *paid)
    begin(BOUGHT, two_deliveries(), "nota-pesanan", "bast-pembelian", "bast-pembelian.2", "kuitansi", "kuitansi.2")
    package = correct_first(begin(CORRECTED, *paid), first, less)
    package.issue(*package.pending)
    correct_first(begin(ONLY_FIRST, *paid), first, typo, others=[])
    correct_first(begin(TYPO, *paid), first, typo)
    correct_first(begin(AMOUNT, *paid), first, less)
    correct_first(begin(REPRICED, *paid), "spk", {"penyedia[1].penawaran.harga": 101_898_000, PRICE: 8_491_500})
    correct_first(begin(RENAMED, tender(), *AWARD), "ba-evaluasi", {"penyedia[1].nama": "PT Contoh Merbau"})


if __name__ == "__main__":
    with TemporaryDirectory() as scratch:
        folder, backup = Path(scratch, "kantor"), Path(scratch, "cadangan.sqlite")
        write_office(folder)
        write_packages(Desk.open(folder))
        Desk.open(folder).back_up(backup)
        pack(HERE / ARCHIVE, {backup.name: backup})
