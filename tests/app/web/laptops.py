"""A small procurement whose forms have blanks and proposals."""

from tests.app.packages_in_work import WHO
from tests.support.staff import UNIT

AGREED = {
    "katalog_elektronik": "tidak-tersedia",
    "dokumen_lengkap": True,
    "informasi_harga_tersedia": False,
    "hasil_penawaran": "disepakati",
}


def begin_procurement(desk, method, facts):
    """Store a purchase of laptops under national law, with proposed dates."""
    about = {"nama": "Laptop", "jenis": "barang", "pagu": 120_000_000, "hps": 116_550_000}
    about |= {"perangkat_daerah": UNIT, "metode": method}
    case = {"kasus": "uji", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": "2026-10-05"}
    return desk.begin(case | {"paket": about, "fakta": facts, "isian": {"jadwal": {}}}, WHO)
