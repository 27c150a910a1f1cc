"""A small purchase and a direct contract of one unit, on any day and with any source of funds."""

from pbj_rules import with_values
from tests.support.staff import UNIT

FIRM = {
    "nama": "CV Sumber Rekaan",
    "npwp": "00.314.159.2-735.000",
    "alamat": "Jalan Rekaan 8",
    "pkp": True,
    "wakil": {"nama": "Wakil Rekaan", "jabatan": "Direktur"},
}


def build_case(name, sop, day, budget, funds):
    package = {
        "nama": name,
        "jenis": "barang",
        "metode": "pengadaan-langsung",
        "pagu": budget,
        "perangkat_daerah": UNIT,
        "sumber_dana": funds,
        "tahun_anggaran": int(day[:4]),
        "kode_rekening": "5.1.02.01.01.0024",
        "lokasi": "Paringin",
    }
    case = {"kasus": name, "sop": sop, "regulasi": "berlaku", "tanggal": day, "paket": package, "penyedia": [FIRM]}
    return case | {"isian": {"belanja": {"jenis": "barang biasa"}}}


def build_contract(day, funds="APBD", signed=None):
    """Return an SPK for 40 tables at Rp2.220.000, whose SPPBJ is of ``day``."""
    tables = {"uraian": "Meja", "kuantitas": 40, "satuan": "unit", "harga_satuan": 2_220_000}
    values = {
        "fakta": {"hasil_disetujui": True, "anggaran_tersedia": True},
        "penyedia[1].penawaran": {"nomor": "1/P", "tanggal": day, "harga": 88_800_000, "peringkat": 1},
        "paket.kode_rup": "71000001",
        "isian.ba-hasil-langsung": {"nomor": "1/BAHPL", "tanggal": day},
        "isian.sppbj.tanggal": day,
        "isian.kontrak": {"tanggal": signed or day, "mulai": signed or day, "masa_hari": 30, "barang": [tables]},
    }
    return with_values(build_case("Meja", "tahap-kontrak", day, 100_000_000, funds), values)


def build_purchase(day, funds="APBD"):
    paper = {"uraian": "Kertas", "volume": "60 rim", "harga_satuan": 55_500}
    values = {"fakta.katalog_elektronik": "tidak-tersedia", "isian.nota-pesanan": {"tanggal": day, "rincian": [paper]}}
    return with_values(build_case(f"ATK {day}", "pembelian-langsung", day, 3_330_000, funds), values)
