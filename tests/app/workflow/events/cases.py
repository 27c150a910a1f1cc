"""A tender, a monthly contract and a purchase, and the events that befall them. All names are made up."""

from pbj_rules import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.app.workflow.money import CLERICAL, contract, purchase
from tests.support.yaml_files import load_yaml

WINNER, RESERVE, THIRD = "PT Contoh Meranti", "PT Contoh Ulin", "PT Contoh Kenari"
PRICE = "isian.kontrak.barang[1].harga_satuan"
UNIT_PRICES = {WINNER: 416_250_000, RESERVE: 427_350_000, THIRD: 435_675_000}
MONTH = 8_325_000
OLD_ACCOUNT, NEW_ACCOUNT = "111000111", "222000222"
NEW_BANK = {"bank": "Bank Pengganti", "nomor": NEW_ACCOUNT}
AWARD = [
    "ba-evaluasi",
    "ba-klarifikasi-negosiasi",
    "bahp",
    "ba-penetapan-pemenang",
    "pengumuman-pemenang",
    "laporan-hasil-pemilihan",
    "tembusan-hasil",
    "keputusan-reviu-hasil",
]
NUMBERED_ELSEWHERE = (
    "laporan-reviu-spek-rab",
    "dok-persiapan-pengadaan[2]",
    "ba-reviu-dpp",
    "jadwal-pemilihan",
    "hps",
    "permohonan-pemilihan",
    "sk-pokja",
    "penetapan-metode",
    "pengumuman-tender",
    "bapp",
)
MEETING = "ba-rapat-persiapan-kontrak"
AGENDA = {"tempat": "Paringin", "waktu": "09.00 WITA", "pembahasan": [{"pokok": "Jadwal", "kesepakatan": "Tetap"}]}


def load_sample(name, changes=None):
    return with_values(load_yaml((samples_directory() / f"{name}.yaml").read_bytes()), changes or {})


def tender(changes=None):
    """Three bids pass. The award is on 23 September 2026, and the appointment on 1 October."""
    values = {f"isian.{paper}.nomor": f"1/{paper}" for paper in NUMBERED_ELSEWHERE}
    values |= {"isian.sppbj": {"tanggal": "2026-10-01"}}
    values |= {f"penyedia[{number}].pkp": True for number in (2, 3)}
    values |= {"isian.pakta-integritas": None, "isian.ba-pembukaan-penawaran": None}
    return with_values(load_sample("proses-utama/tender-jadwal-spse", values), changes or {})


def leave(bidder, day, cause="mengundurkan diri"):
    return {f"penyedia[{bidder}].keluar": {"tanggal": day, "sebab": cause}}


def sanction(bidder, start, end="2027-09-30"):
    firm = tender()["penyedia"][bidder - 1]
    return {"daftar_hitam": [{"nama": firm["nama"], "npwp": firm["npwp"], "mulai": start, "selesai": end}]}


def monthly(bills=0, changes=None):
    """Twelve equal months of 2026, with the invoices of the first months."""
    values = {
        "paket.pagu": 110_000_000,
        "paket.hps": 110_000_000,
        "isian.belanja.jenis": "jasa biasa",
        "penyedia[1].perorangan": False,
        "isian.spk": CLERICAL["spk"],
        "isian.kontrak.nomor": None,
        "isian.kontrak.barang[1].satuan": "bulan",
        "isian.kontrak.rekening.nomor": OLD_ACCOUNT,
    }
    if bills:
        months = range(2, bills + 2)
        values["isian.ba-pembayaran"] = [{"tanggal": f"2026-{at:02}-02", "tagihan": f"{at}/TAG"} for at in months]
    name, period = "Jasa Keamanan", {"start": "2026-01-02", "end": "2026-12-31"}
    case = contract(
        name, [(name, 12, MONTH)], values, kind="jasa-lainnya", cara_bayar="bulanan", lingkup=name, **period
    )
    return with_values(case, changes or {})


def two_deliveries():
    deliveries = [{"tanggal": "2026-11-05", "rincian": [{"volume": "2 unit"}]}, {"tanggal": "2026-11-17"}]
    values = {
        "paket.pagu": 9_000_000,
        "isian.belanja.jenis": "barang biasa",
        "isian.bast-pembelian": deliveries,
        "isian.kuitansi": [{"tanggal": "2026-11-10", "jumlah_pembayaran": 2_220_000}, {"tanggal": "2026-11-20"}],
    }
    return purchase("Belanja Toner", [("Toner", 6, 1_110_000)], values, day="2026-11-03")


def amend(package, day, **values):
    """Add the draft of an administrative addendum, and return its name."""
    return package.add("adendum-kontrak", day, sebab="administrasi", **values)


def appoint(package, position, day, firm):
    package.fill({f"isian.sppbj[{position}]": {"tanggal": day}, PRICE: UNIT_PRICES[firm]})
    text = package.issue_text(f"sppbj.{position}")
    assert f"Yth. Direktur {firm}" in text
    return text


def sign(package, firm):
    text = package.issue_text("kontrak")
    assert [name for name in UNIT_PRICES if name in text] == [firm]
    assert f"Rp{2 * UNIT_PRICES[firm]:,}".replace(",", ".") in text
    assert package.pending == []
    assert [finding.pesan for finding in package.result.pemeriksaan if finding.tingkat == "salah"] == []
    return text
