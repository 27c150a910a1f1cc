"""Stored purchases and their payments."""

from zlib import crc32

from sqlalchemy import delete

from pbj_rules.inputs.places import with_values
from pbj_rules.store.payments.table import PAYMENTS
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered


def buy(desk, name="kursi", changes=None, *, issue=True):
    """Store the sample purchase and issue its receipt. Each name has an invoice of its own."""
    cited = {f"isian.{paper}.nomor": f"{paper}/{name}" for paper in ("nota-pesanan", "bast-pembelian")}
    cited["isian.kuitansi.bukti_pembelian"] = f"N-{crc32(name.encode())}"
    own = {"kasus": name, "paket.kode_rup": None, "penyedia[1].perorangan": False, **cited, **(changes or {})}
    number = desk.begin(with_values(load_unnumbered(PURCHASE), own), WHO).id
    if issue:
        desk.issue(number, WHO, "kuitansi")
    return number


def date_purchase(year):
    """Return the changes that put the sample purchase in October of a year."""
    days = {"penilaian-katalog": 5, "hps": 5, "nota-pesanan": 6, "bast-pembelian": 12, "kuitansi": 13}
    changes = {f"isian.{paper}.tanggal": f"{year}-10-{day:02}" for paper, day in days.items()}
    changes["isian.nota-pesanan.batas_penyerahan"] = f"{year}-10-13"
    return changes | {"tanggal": f"{year}-10-05", "paket.tahun_anggaran": year}


def forget_payments(desk):
    """Leave the store as an earlier release does."""
    with desk.office().store.writing() as kept:
        kept.connection.execute(delete(PAYMENTS))
