"""Case files of any size. Each ``turn`` gives other names, amounts and dates, so no round reuses another's work."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any, Final

import yaml

from pbj_rules.runtime.resources import samples_directory

TENDER: Final = samples_directory() / "proses-utama" / "tender-yang-diketik.yaml"
ROAD_WORKS: Final = samples_directory() / "proses-utama" / "pengadaan-lengkap-jalan.yaml"
CONTRACT: Final = samples_directory() / "pelaksanaan-kontrak" / "kontrak-sampai-pembayaran.yaml"

CaseFile = dict[str, Any]


def make_decision(turn: int) -> CaseFile:
    """Return a prequalification that only two participants pass."""
    day = date(2020, 4, 1) + timedelta(turn)
    facts = {"jumlah_peserta": 5 + turn, "jumlah_lulus": 2}
    return {"kasus": f"contoh-{turn}", "sop": "prakualifikasi", "tanggal": str(day), "fakta": facts}


def make_tender(turn: int) -> CaseFile:
    """Return the sample tender, whose dates are proposed from a schedule."""
    case = _vary(yaml.safe_load(TENDER.read_bytes()), turn)
    case["penyedia"][2]["penawaran"]["harga"] += 1000 * turn
    return case


def make_items(size: int, turn: int) -> CaseFile:
    """Return the tender with so many items in its estimate, its contract and both inspections."""
    case = make_tender(turn)
    entries = case["isian"]
    estimated, contracted, accepted = [], [], []
    for number in range(size):
        name = f"Barang {turn} nomor {number}"
        estimated.append({"uraian": name, "volume": "1 unit", "harga_satuan": 2_138_100_000 // size})
        contracted.append({"spesifikasi": f"Tipe {number}", "harga_satuan": 2_295_000_000 // size})
        accepted.append({"volume_diterima": "1 unit", "mutu": "Baik", "sesuai": "ya"})
    case["paket"]["hps"] = 2_351_910_000
    entries["hps"]["rincian"] = estimated
    entries["kontrak"]["barang"] = contracted
    for inspection in entries["ba-pemeriksaan-hasil"]:
        inspection["hasil_periksa"][:1] = accepted[1:]  # the last item stays, with its defect
    return case


def make_bidders(size: int, turn: int) -> CaseFile:
    """Return the tender with so many bidders, at least its own four."""
    case = make_tender(turn)
    for number in range(len(case["penyedia"]), size):
        price = 2_320_000_000 + 1000 * number + turn
        bid = {"nomor": f"{number}/P/2020", "tanggal": date(2020, 7, 30), "harga": price, "memenuhi": "ya"}
        firm = {"nama": f"CV Uji {number}", "npwp": f"01.{number:03}.000.1-735.000", "alamat": f"Jalan {number}"}
        case["penyedia"].append({**firm, "penawaran": bid})
    case["fakta"]["jumlah_penawaran"] = size
    return case


def make_payments(size: int, turn: int) -> CaseFile:
    """Return a contract that is paid in so many instalments, each after its inspection."""
    case = _vary(yaml.safe_load(CONTRACT.read_bytes()), turn)
    entries = case["isian"]
    share = 100 // size
    instalments, inspections, payments = [], [], []
    for number in range(1, size):
        day = date(2020, 6, 15) + timedelta(number)
        letter = f"{number}/CDP-{turn}/2020"
        progress = share * number
        instalments.append({"tahapan": f"Tahap {number}", "persen": share})
        inspection = {"tanggal": day, "tempat": "Paringin", "permohonan": letter, "catatan_mutu": "baik"}
        inspections.append({**inspection, "pekerjaan": [{"kini": progress}] * 3, "rencana": progress})
        payments.append({"tanggal": day, "tagihan": letter})
    # The last instalment is the sample's own, after the handover.
    entries["kontrak"]["termin"] = [*instalments, {"tahapan": "Serah terima", "persen": 100 - share * (size - 1)}]
    entries["ba-pemeriksaan-termin"][:1] = inspections
    entries["ba-pembayaran"] = [*payments, entries["ba-pembayaran"][1]]
    return case


def _vary(case: CaseFile, turn: int) -> CaseFile:
    case["kasus"] += f"-{turn}"
    case["tanggal"] -= timedelta(turn % 60)  # not before the regulation came into force
    case["paket"]["nama"] += f" {turn}"
    case["paket"]["pagu"] += 100_000 * turn
    return case
