"""Run the first samples, and show each decision with its quotation and its Word file: ``python demo.py FOLDER``."""

import logging
import sys
import textwrap
from pathlib import Path

from pbj_rules import Office
from pbj_rules.documents import write_papers

SAMPLES = Path(__file__).parent / "mulai"
# Under each question: a sample, the decision that answers it, and the paper that states the answer.
QUESTIONS = {
    "Cukupkah penawarannya?": [
        ("kuorum-terpenuhi", "kuorum-penawaran", "ba-evaluasi"),
        ("kuorum-gagal", "kuorum-penawaran-perpanjangan", "ba-tender-gagal"),
    ],
    "Siapa yang menetapkan pemenang?": [
        ("pemenang-oleh-pokja", "penetap-pemenang", "ba-penetapan-pemenang"),
        ("pemenang-oleh-pa", "penetap-pemenang", "ba-penetapan-pemenang"),
    ],
    "Masukkah pemohon dalam daftar hitam?": [
        ("daftar-hitam-bersih", "daftar-hitam", "hasil-daftar-hitam"),
        ("daftar-hitam-ditolak", "daftar-hitam", "hasil-daftar-hitam"),
    ],
    "Sampai kapan akun auditor berlaku?": [
        ("audit-30-hari", "masa-audit", "surat-info-akun"),
        ("audit-sesuai-surat-tugas", "masa-audit", "surat-info-akun"),
    ],
}


def show_sample(office: Office, folder: Path, name: str, decision_id: str, paper_id: str) -> None:
    """Issue the papers of a sample, and print its opening comment, the quotation and the file."""
    file = SAMPLES / f"{name}.yaml"
    prepared = office.prepare(file)
    papers = prepared.render(final=True)
    write_papers(papers, folder / name)
    decision = next(one for one in prepared.result.keputusan if one.id == decision_id)
    paper = next(one for one in papers if one.id == paper_id)
    opening = file.read_text("utf-8").partition("\n")[0].lstrip("# ")
    print(textwrap.fill(opening, 100, initial_indent="  ", subsequent_indent="  "))
    quotation = f"“{decision.kutipan}” ({decision.baris})"
    print(textwrap.fill(quotation, 100, initial_indent="    Dasar:  ", subsequent_indent=" " * 12))
    print(f"    Naskah: {folder / name / paper.name}")


def main(folder: Path) -> None:
    # Its people are fictitious on purpose, so the warning about example values says nothing here.
    logging.getLogger("pbj_rules").setLevel(logging.ERROR)
    office = Office.open()
    for question, samples in QUESTIONS.items():
        print(f"\n{question}")
        for sample in samples:
            show_sample(office, folder, *sample)
    print("\nSatu paket lengkap, dari perencanaan sampai serah terima:\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
