"""A tender whose bids are ranked by price."""

from pbj_rules import with_values
from tests.samples.first.edits import load_sample

FAILED = {"gugur": "Alat kurang", "tahap_gugur": "teknis"}


def price(number):
    return 2_200_000_000 + number * 10_000_000


def tender(bids, values=None):
    """Return a tender by lowest price. Each bid is dearer than the one before, unless it has its own price."""
    case = load_sample("kuorum-terpenuhi")
    first, case["penyedia"] = case["penyedia"][0], []
    for number, bid in enumerate(bids, 1):
        firm = {"nama": f"PT Peserta {number}", "npwp": f"00.900.{number:03}.0-735.000", "alamat": f"Jalan {number}"}
        firm["wakil"] = first["wakil"] | {"nama": f"Wakil {number}"}
        firm["penawaran"] = {"nomor": f"{number}/P", "tanggal": "2020-06-15", "harga": price(number), **bid}
        case["penyedia"].append(firm)
    return with_values(case, {"fakta.jumlah_penawaran": len(bids), **(values or {})})
