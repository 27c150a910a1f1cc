"""A fictitious firm, its entry in a blacklist, and cases about it."""

from pathlib import Path

from pbj_rules import Office
from pbj_rules.office.parts import OfficeParts

INPUTS = Path(__file__).parent / "inputs"
OFFICE = Office.open()
FIRM = {"nama": "PT Contoh Dua", "npwp": "02.222.333.4-735.000"}
OTHER = {"nama": "CV Rekaan Lain", "npwp": "71.234.567.8-735.000"}
MASK = "**.***.333.*-*35.***"
ENTRY = {**FIRM, "mulai": "2026-02-10", "selesai": "2027-02-09"}


def open_with_list(blacklist):
    """Return the example office with a `Blacklist`, which may have the date of an import."""
    return Office(OfficeParts(blacklist=blacklist))


def registration(firm=FIRM, **parts):
    return {"kasus": "daftar", "sop": "registrasi-penyedia", "tanggal": "2026-06-15", "penyedia": [firm], **parts}


def tender(*firms, **parts):
    bids = [{**firm, "penawaran": {"harga": 10**8 + rank, "peringkat": rank}} for rank, firm in enumerate(firms, 1)]
    days = {"ba-evaluasi": {"tanggal": "2026-06-30"}, "ba-penetapan-pemenang": {"tanggal": "2026-07-01"}}
    head = {"kasus": "tender", "sop": "tender-seleksi", "tanggal": "2026-06-15"}
    return {**head, "penyedia": bids, "isian": days, **parts}


def verdict(result):
    """`masuk`, `tidak-masuk` or `tanya`, of a result in plain values."""
    if result["keputusan"]:
        return result["keputusan"][0]["nilai"]
    assert result["menunggu"][0]["fakta"] == "masuk_daftar_hitam"
    return "tanya"


def upload(client, day, *firms, lost="1"):
    """``lost``: how many running sanctions the administrator agrees to lose."""
    rows = "".join(f"{firm['nama']},{firm['npwp']},2026-02-10,2027-02-09,7/SK/2026\n" for firm in firms)
    table = f"penyedia,npwp_penyedia,tanggal_berlaku,tanggal_selesai,nomor_sk\n{rows}"
    return client.post(
        "/daftar-hitam", data={"tanggal": day, "hilang": lost}, files={"berkas": ("hitam.csv", table.encode())}
    )
