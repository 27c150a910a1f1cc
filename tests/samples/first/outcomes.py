"""What each of the first samples must end in."""

from __future__ import annotations

from pathlib import Path
from typing import Any, NamedTuple

from tests.documents.reading_word import highlighted, whole_text


class Outcome(NamedTuple):
    """A decision with its value, and the paper and words that state it."""

    decision: str
    value: str
    paper: str
    sentence: str


OUTCOMES = {
    "kuorum-terpenuhi": Outcome(
        "kuorum-penawaran",
        "terpenuhi",
        "ba-evaluasi",
        "berjumlah 3 (tiga) penawaran, memenuhi jumlah paling sedikit 3 (tiga) penawaran",
    ),
    "kuorum-gagal": Outcome(
        "kuorum-penawaran-perpanjangan",
        "gagal",
        "ba-tender-gagal",
        "Setelah perpanjangan waktu terdapat 2 (dua) penawaran, tetap kurang dari 3 (tiga) penawaran",
    ),
    "pemenang-oleh-pokja": Outcome(
        "penetap-pemenang",
        "pokja",
        "ba-penetapan-pemenang",
        "sehingga pemenang ditetapkan oleh Kelompok Kerja Pemilihan",
    ),
    "pemenang-oleh-pa": Outcome(
        "penetap-pemenang",
        "pa-kpa",
        "ba-penetapan-pemenang",
        "sehingga pemenang ditetapkan oleh Pengguna Anggaran",
    ),
    "daftar-hitam-bersih": Outcome(
        "daftar-hitam",
        "tidak-masuk",
        "hasil-daftar-hitam",
        "CV Contoh Sembilan dengan NPWP 00.999.111.2-735.000 tidak masuk dalam daftar hitam",
    ),
    "daftar-hitam-ditolak": Outcome(
        "daftar-hitam",
        "masuk",
        "hasil-daftar-hitam",
        "CV Contoh Dua dengan NPWP 00.222.333.4-735.000 masuk dalam daftar hitam",
    ),
    "audit-30-hari": Outcome(
        "masa-audit",
        "default-30-hari",
        "surat-info-akun",
        "masa audit diberikan selama 30 (tiga puluh) hari",
    ),
    "audit-sesuai-surat-tugas": Outcome(
        "masa-audit",
        "sesuai-surat-tugas",
        "surat-info-akun",
        "14 September 2020 sampai dengan 13 November 2020",
    ),
}


def assert_outcome(outcome: Outcome, result: dict[str, Any], folder: Path) -> None:
    """Check the result of `pbj run --json --final` and the papers that it wrote to `folder`."""
    decided = {decision["id"]: decision["nilai"] for decision in result["keputusan"]}
    assert decided[outcome.decision] == outcome.value
    assert result["regulasi"] == "perbup-balangan-21-2020"
    assert result["status"] != "menunggu"
    assert result["pemeriksaan"] == []
    assert result["peringatan"] == []
    for file in folder.glob("*.docx"):
        assert highlighted(file.read_bytes()) == [], file.name
    (paper,) = folder.glob(f"*-{outcome.paper}.docx")
    assert outcome.sentence in whole_text(paper.read_bytes()).replace("\N{NO-BREAK SPACE}", " ")
