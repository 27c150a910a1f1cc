"""Small packages in which nothing is guessed. Each takes other values by place. All names are made up."""

from calendar import monthrange
from datetime import date

from pbj_rules import with_values
from tests.support.covering_samples import SAMPLES
from tests.support.yaml_files import load_yaml

WHO = "Staf"
KIND = "isian.belanja.jenis"
ACCOUNT = "paket.kode_rekening"
STATIONERY = "5.1.02.01.01.0024"
FIRM = {
    "nama": "CV Contoh Satu",
    "npwp": "00.222.333.4-735.000",
    "alamat": "Jalan Contoh 1",
    "pkp": True,
    "perorangan": False,
    "wakil": {"nama": "Wakil Contoh", "jabatan": "Direktur"},
}
OTHER_SHOP = {
    "nama": "Toko Contoh Dua",
    "npwp": "00.314.159.2-735.000",
    "alamat": "Jalan Contoh 2",
    "pkp": True,
    "wakil": {"nama": "Pemilik Contoh", "jabatan": "Pemilik"},
}
BANK = {"bank": "Bank Contoh", "nomor": "000-41"}
MONTH = 11_100_000


def load_sample(name):
    return load_yaml(SAMPLES[name].read_text("utf-8"))


def item(name, volume, price):
    return {"uraian": name, "volume": volume, "harga_satuan": price}


def contract_item(name, count, unit, price):
    return {"uraian": name, "kuantitas": count, "satuan": unit, "harga_satuan": price}


def _build(sop, kind, day, budget, facts, papers):
    package = {
        "nama": "Paket Contoh",
        "kode_rup": "99000001",
        "jenis": kind,
        "metode": "e-purchasing" if sop == "e-purchasing" else "pengadaan-langsung",
        "pagu": budget,
        "perangkat_daerah": "Dinas Kesehatan",
        "sumber_dana": "APBD",
        "tahun_anggaran": 2026,
        "kode_rekening": STATIONERY,
        "lokasi": "Paringin",
    }
    case = {"kasus": "contoh", "sop": sop, "regulasi": "berlaku", "tanggal": day, "paket": package}
    return case | {"penyedia": [FIRM], "fakta": facts, "isian": papers}


def purchase(changes=None):
    """Return Rp6,660,000 of chairs from a PKP shop: PPN Rp660,000 and PPh Rp90,000."""
    papers = {
        "belanja": {"jenis": "barang biasa"},
        "nota-pesanan": {"tanggal": "2026-10-06", "rincian": [item("Kursi lipat", "20 buah", 333_000)]},
        "bast-pembelian": {"tanggal": "2026-10-12"},
        "kuitansi": {"tanggal": "2026-10-13"},
    }
    facts = {"katalog_elektronik": "tidak-tersedia"}
    case = _build("pembelian-langsung", "barang", "2026-10-05", 9_000_000, facts, papers)
    return with_values(case, changes or {})


def order(changes=None):
    """Return a catalogue order of three laptops for Rp33,300,000, delivered ten days late."""
    listed = {"nama": "Laptop", "penyedia": FIRM["nama"], "harga": 11_400_000}
    surveyed = {"uraian": "Laptop", "sumber": "Toko Contoh", "harga": 11_500_000}
    laptops = contract_item("Laptop", 3, "unit", 11_100_000)
    papers = {
        "belanja": {"jenis": "barang biasa"},
        "penilaian-katalog": {"tanggal": "2026-10-05", "produk": [listed]},
        "survei-harga": {"tanggal": "2026-10-06", "harga": [surveyed]},
        "surat-pesanan": {
            "tanggal": "2026-10-12",
            "nomor_katalog": "CONTOH-1",
            "cara_pembelian": "negosiasi",
            "produk": [{"asal": "dalam negeri", "tkdn": "42,5"}],
        },
        "kontrak": {"mulai": "2026-10-12", "masa_hari": 30, "rekening": BANK, "barang": [laptops]},
        "ba-pemeriksaan-hasil": _inspect("2026-11-20", "3 unit"),
        "bast": {"tanggal": "2026-11-20"},
        "penyerahan-ke-pa": {"tanggal": "2026-11-23"},
        "perhitungan-denda": {"tanggal": "2026-11-23"},
        "ba-pembayaran": {"tanggal": "2026-11-25", "tagihan": "42/C", "cara_pembayaran": "LS"},
    }
    facts = {
        "katalog_elektronik": "tersedia",
        "katalog_disepakati": True,
        "anggaran_tersedia": True,
        "hasil_sesuai": True,
    }
    case = _build("e-purchasing", "barang", "2026-10-05", 35_000_000, facts, papers)
    return with_values(case, {"penyedia[1].penawaran.harga": 33_300_000} | (changes or {}))


def _inspect(day, received):
    rows = [{"volume_diterima": received, "mutu": "Baik", "sesuai": True}]
    return {"tanggal": day, "permohonan_nomor": "41/C", "permohonan_tanggal": day, "hasil_periksa": rows}


def _contract(kind, bought, day, items, terms):
    total = sum(row["kuantitas"] * row["harga_satuan"] for row in items)
    papers = {
        "jadwal": {},
        "belanja": {"jenis": bought},
        "ba-hasil-langsung": {"nomor": "7/BAHPL", "tanggal": day},
        "spk": {"undangan": "6/UND", "bahpl": "7/BAHPL"},
        "kontrak": {"lingkup": items[0]["uraian"], "rekening": BANK, "barang": items, **terms},
    }
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True}
    case = _build("tahap-kontrak", kind, day, 199_000_000, facts, papers)
    bid = {"nomor": "1/P", "tanggal": day, "harga": total, "peringkat": 1}
    return with_values(case, {"paket.hps": total, "penyedia[1].skala": "kecil", "penyedia[1].penawaran": bid})


def works(changes=None):
    """Return an SPK of Rp111,000,000 for a fence."""
    items = [contract_item("Pagar", 100, "m", 1_110_000)]
    terms = {"tanggal": "2026-10-12", "mulai": "2026-10-12", "masa_hari": 30}
    case = _contract("konstruksi", "pekerjaan konstruksi", "2026-10-05", items, terms)
    return with_values(case, changes or {})


def instalments(*rows):
    """Return the changes for a contract that is paid in instalments, each given as its words and its percentage."""
    return {"isian.kontrak.termin": [{"tahapan": words, "persen": share} for words, share in rows]}


def goods(changes=None):
    """Return an SPK of Rp111,000,000 for 50 cabinets, up to its one payment."""
    items = [contract_item("Lemari arsip", 50, "unit", 2_220_000)]
    terms = {"tanggal": "2026-09-07", "mulai": "2026-09-07", "masa_hari": 30}
    case = _contract("barang", "barang biasa", "2026-09-01", items, terms)
    ending = {
        "fakta.hasil_sesuai": True,
        "isian.ba-pemeriksaan-hasil": _inspect("2026-10-06", "50 unit"),
        "isian.bast": {"tanggal": "2026-10-06"},
        "isian.ba-pembayaran": {"tanggal": "2026-10-19", "tagihan": "6/T"},
    }
    return with_values(case, ending | (changes or {}))


def addendum(day, **terms):
    """Return the changes that give a contract an addendum."""
    paper = {"tanggal": day, "sebab": "kondisi lapangan", "justifikasi": "Disepakati para pihak.", **terms}
    changes = {"isian.adendum-kontrak": paper}
    if "nilai_baru" in terms:
        changes["alasan.adendum-belum-selaras"] = "Harganya dirundingkan lagi, sedangkan volumenya tetap"
    return changes


def amended_goods(subject, before, after, **terms):
    """Return `goods` with an addendum that has one row of other changes."""
    row = {"hal": subject, "semula": before, "menjadi": after}
    return goods(addendum("2026-09-21", perubahan=[row], **terms))


def monthly(bills, changes=None, *, months=12, items=None):
    """Return cleaning at `MONTH` a month from January. ``bills``: what is typed in each, besides number and date."""
    items = items or [contract_item("Jasa kebersihan", months, "bulan", MONTH)]
    days = (date(2026, months, monthrange(2026, months)[1]) - date(2026, 1, 1)).days
    terms = {"tanggal": "2026-01-02", "mulai": "2026-01-02", "masa_hari": days, "cara_bayar": "bulanan"}
    case = _contract("jasa-lainnya", "jasa biasa", "2026-01-02", items, terms)
    papers = []
    for number, bill in enumerate(bills, 1):
        papers.append({"tanggal": date(2026, number + 1, 6).isoformat(), "tagihan": f"{number}/T", **bill})
    return with_values(case, {"isian.ba-pembayaran": papers} | (changes or {}))


def finished_half_year(bills):
    """Return six months of `monthly`, which are handed over before the last bill."""
    ending = {
        "fakta.hasil_sesuai": True,
        "isian.ba-pemeriksaan-hasil": _inspect("2026-06-30", "6 bulan"),
        "isian.bast": {"tanggal": "2026-06-30"},
    }
    return monthly(bills, ending, months=6)
