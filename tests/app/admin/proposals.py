"""Proposed changes of the quorum, and a tender to try them on."""

from tests.app.rule_edits import WHO

TERMS = {"sejak": "1 Januari 2027", "dasar_hukum": "Perbup 5/2026 Pasal 3"}
QUORUM = {"jenis": "parameter", "id": "kuorum_penawaran", "nilai": "2", **TERMS}


def build_tender(name, bids, day="2027-01-01", **paket):
    return {
        "kasus": name,
        "sop": "tender-seleksi",
        "tanggal": day,
        "paket": {"nama": name, "jenis": "barang", "pagu": 900_000_000, **paket},
        "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": bids},
    }


def change_signs(**signs):
    texts = {f"kuorum-penawaran-{name}": f"jumlah_penawaran {sign} kuorum_penawaran" for name, sign in signs.items()}
    return {"jenis": "keputusan", "id": "kuorum-penawaran", "nilai": texts, **TERMS}


def approve(desk, proposal, reason="Sesuai Perbup"):
    return desk.rule_changes.approve(proposal["id"], WHO, proposal["akibat"]["ke"], reason)
