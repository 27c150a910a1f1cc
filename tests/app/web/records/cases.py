"""A case whose papers are ready to issue."""

from tests.documents.papers.officials import SAMPLE

CASE = {
    **{key: SAMPLE[key] for key in ("kasus", "tanggal", "paket")},
    "sop": "persiapan-pengadaan",
    "fakta": {"spek_rab_disetujui": True, "perlu_pendampingan": False},
    "isian": {
        "hps": {**SAMPLE["isian"]["hps"], "tanggal": "2020-07-01"},
        "persetujuan-spek-rab": {"nomor": "1/PA", "tanggal": "2020-06-30"},
    },
}
