"""Write cases and their results as a host keeps them: ``python host_results.py CHECKOUT FILE``.

Run it with a release's package first on the path. It uses only public names.
"""

import json
import lzma
import sys
from pathlib import Path

from pbj_rules import Office

SAMPLES = [
    "mulai/audit-30-hari",
    "mulai/daftar-hitam-ditolak",
    "mulai/kuorum-gagal",
    "kontrak-nasional/kontrak-di-atas-batas-metode",
    "proses-utama/menunggu-di-dalam-prakualifikasi",
    "proses-utama/tender-menurut-perpres-46-2025",
    "proses-utama/tender-yang-diketik",
]
# It has an amount with sen, a failed check, and a decision that the law in force takes otherwise.
DOUBTED = {
    "kasus": "diragukan",
    "sop": "tender-seleksi",
    "tanggal": "2026-03-02",
    "paket": {"jenis": "barang", "pagu": "1399812345,60", "hps": 1_500_000_000},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3, "ada_sanggah": False},
}
FAILED = DOUBTED | {"fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2, "jumlah_penawaran_perpanjangan": 2}}


def dump_results(samples):
    """Each case has the result of the office, and that of its engine, which runs no checks."""
    office = Office.open()
    files = [samples / f"{name}.yaml" for name in SAMPLES]
    stored = []
    for case in (*files, DOUBTED, FAILED):
        prepared = office.prepare(case)
        results = [prepared.result.to_json(), office.engine.evaluate(case).to_json()]
        stored.append({"case": prepared.typed.to_dict(), "results": results})
    return json.dumps(stored).encode()


if __name__ == "__main__":
    Path(sys.argv[2]).write_bytes(lzma.compress(dump_results(Path(sys.argv[1], "samples"))))
