"""Show what each first sample decides, from which values, and its Word file: ``python demo.py FOLDER``."""

import logging
import sys
import textwrap
from pathlib import Path

from pbj_rules import InputError, Keputusan, Office, Paper, PreparedCase
from pbj_rules.documents import write_papers
from pbj_rules.engine.explanation.cases import CaseTeller, basis_in_short
from pbj_rules.engine.explanation.quotations import find_source
from pbj_rules.engine.regulation.model import Regulation

SAMPLES = Path(__file__).parent / "mulai"
# Each question, with the decisions that answer it and its two samples.
QUESTIONS = {
    "Cukupkah penawarannya? (Are there enough bids?)": (
        ["kuorum-penawaran", "kuorum-penawaran-perpanjangan"],
        ["kuorum-terpenuhi", "kuorum-gagal"],
    ),
    "Siapa yang menetapkan pemenang? (Who names the winner?)": (
        ["penetap-pemenang"],
        ["pemenang-oleh-pokja", "pemenang-oleh-pa"],
    ),
    "Masukkah pemohon dalam daftar hitam? (Is the applicant blacklisted?)": (
        ["daftar-hitam"],
        ["daftar-hitam-bersih", "daftar-hitam-ditolak"],
    ),
    "Sampai kapan akun auditor berlaku? (How long is the auditor's account valid?)": (
        ["masa-audit"],
        ["audit-30-hari", "audit-sesuai-surat-tugas"],
    ),
}
# What each outcome means. No sentence holds a figure: those come from the result.
IN_ENGLISH = {
    ("kuorum-penawaran", "terpenuhi"): "The bids meet the quorum, so they are evaluated.",
    ("kuorum-penawaran", "kurang"): "The bids fall short of the quorum, so the deadline is extended.",
    ("kuorum-penawaran-perpanjangan", "terpenuhi"): "After the extension, the bids meet the quorum.",
    ("kuorum-penawaran-perpanjangan", "gagal"): "Even after the extension the bids fall short, so the tender fails.",
    ("penetap-pemenang", "pokja"): "The budget is within the threshold, so the working group (Pokja) names the winner.",
    ("penetap-pemenang", "pa-kpa"): "The budget exceeds the threshold, so the budget holder (PA/KPA) names the winner.",
    ("penetap-pemenang", "pa"): "The budget exceeds the threshold, so the budget holder (PA) names the winner.",
    ("daftar-hitam", "tidak-masuk"): "The applicant is not blacklisted on that day, so registration goes on.",
    ("daftar-hitam", "masuk"): "The applicant is blacklisted on that day, so registration is refused.",
    ("masa-audit", "default-30-hari"): "The assignment letter gives no end date, so the default period applies.",
    ("masa-audit", "sesuai-surat-tugas"): "The account is valid until the end date in the assignment letter.",
}


def show_line(label: str, text: str) -> None:
    """Print a text after its label, with further lines beneath its first word."""
    lead = f"    {label + ':':<11}"
    print(textwrap.fill(text, 110, initial_indent=lead, subsequent_indent=" " * len(lead), break_on_hyphens=False))


def describe_lookups(prepared: PreparedCase, decision: Keputusan) -> list[str]:
    """Return what the engine found in the blacklist, if it derived a fact of the decision from that."""
    lookups = []
    for step in prepared.result.jejak:
        if step.jenis == "turunan" and step.baris == decision.baris and "daftar_hitam" in step.premis:
            applicant = prepared.typed.penyedia[0]
            matches = len(step.premis["daftar_hitam"])
            lookups = [f"NPWP pemohon = {applicant.get('npwp', '-')}", f"entri yang cocok dan berlaku = {matches}"]
    return lookups


def show_decision(prepared: PreparedCase, regulation: Regulation, decision: Keputusan) -> None:
    """Print an outcome, its meaning, the values that it was decided from, and its quotation."""
    told = CaseTeller(regulation).decision(decision)
    show_line("Keputusan", f"{decision.id} = {decision.nilai}")
    if meaning := IN_ENGLISH.get((decision.id, decision.nilai)):
        show_line("English", meaning)
    values = [told[part] for part in ("fakta", "parameter", "hasil") if part in told]
    show_line("Nilai", "; ".join([*describe_lookups(prepared, decision), *values]))
    source = find_source(regulation, decision) or decision.baris
    show_line("Dasar", f"“{decision.rumusan}” ({source}, {basis_in_short(decision)})")
    if decision.dasar == "tafsir":
        show_line("English", "This outcome rests on an interpretation (tafsir) of the text.")


def show_papers(prepared: PreparedCase, decision: Keputusan | None, folder: Path) -> None:
    """Write the papers of a case, and print those of one decision. What cannot be issued is written as a draft."""
    finals: tuple[Paper, ...] = ()
    try:
        finals = prepared.render(final=True)
    except InputError as error:
        problem = error.problems[0]
        show_line("Tertahan", problem.message)
        if problem.kode == "belum-dipastikan":
            show_line("English", f"Its papers are drafts until that is mended, or answered in `{problem.path}`.")
        else:
            show_line("English", "The case is incomplete or contradicts itself, so its papers are drafts.")
    issued = {paper.name for paper in finals}
    papers = [*finals, *(draft for draft in prepared.render() if draft.name not in issued)]
    write_papers(papers, folder)
    for paper in papers:
        if decision is not None and paper.id in (decision.naskah or ()):
            print(f"    {'Naskah:':<11}{folder / paper.name}{'' if paper.name in issued else ' (konsep, a draft)'}")


def show_sample(office: Office, file: Path, decision_ids: list[str], folder: Path) -> None:
    """Decide a sample, and print its answer to one question, or what it still waits for."""
    prepared = office.prepare(file)
    taken = [decision for decision in prepared.result.keputusan if decision.id in decision_ids]
    decision = taken[-1] if taken else None
    if decision is not None:
        show_decision(prepared, office.engine.ruling(prepared.typed).regulation, decision)
    for waiting in prepared.result.menunggu:
        show_line("Menunggu", f"fakta.{waiting.fakta} (the case waits for this answer)")
    for warning in prepared.result.peringatan:
        show_line("Catatan", warning)
    show_papers(prepared, decision, folder)


def main(folder: Path) -> None:
    # Its people are fictitious on purpose, so the warning about example values says nothing here.
    logging.getLogger("pbj_rules").setLevel(logging.ERROR)
    office = Office.open()
    for question, (decision_ids, samples) in QUESTIONS.items():
        print(f"\n{question}")
        for name in samples:
            print(f"  samples/mulai/{name}.yaml")
            try:
                show_sample(office, SAMPLES / f"{name}.yaml", decision_ids, folder / name)
            except InputError as error:
                for problem in error.problems:
                    show_line("Ditolak", str(problem))
                show_line("English", "The file is refused; the message says where, and how to mend it.")
    print("\nSatu paket lengkap, dari perencanaan sampai serah terima (one whole package):\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
