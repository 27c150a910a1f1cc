"""Write rule files as an author would, and read what follows from them."""

import io
import json
from datetime import date
from pathlib import Path

import docx

from pbj_rules import Engine, Office
from pbj_rules.audit.proofs.author_warnings import list_author_warnings
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.runtime.resources import rules_directory, samples_directory
from tests.support.frozen_regulation import FROZEN
from tests.support.yaml_files import load_yaml

PERBUP = "perbup-balangan-21-2020"
NEWEST = "peraturan-lkpp-3-2026"
LAWS = (PERBUP, "perpres-16-2018", "perpres-12-2021", "perpres-46-2025", NEWEST)
BASIS = "Pasal I Perbup 9/2020"
HEADING = f"sejak: 2020-04-01\ndasar_hukum: {BASIS}\n"
INPUTS = Path(__file__).parent / "inputs"
AMENDMENT = (INPUTS / "perbup-9-2020.yaml").read_text(encoding="utf-8")
AUDIT = "mulai/audit-30-hari"
FACT = 'fakta: [{id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: "Sekda setuju?"}]\n'
STEP = """sop: tender-seleksi
baris:
  - label: "11z"
    sebelum: "12"
    kegiatan: "Sekda memeriksa hasil: jika setuju diumumkan; jika tidak setuju ditetapkan kembali"
    keputusan:
      - id: persetujuan-sekda
        judul: Persetujuan Sekda
        cabang:
          - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya, lanjut: "12", kutipan: jika setuju diumumkan}
          - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "11", kutipan: jika tidak setuju}
"""
BY_HAND = """  - label: "11"
    keputusan:
      - id: penetap-pemenang
        cabang:
          - {aturan: penetap-pemenang-pa-kpa, lanjut: "11z"}
          - {aturan: penetap-pemenang-pokja, lanjut: "11z"}
"""


def write_rules(folder, **files):
    folder.mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / f"{name}.yaml").write_text(text, encoding="utf-8")
    return folder


def load_rules(folder, law=PERBUP, **files):
    """Return a law under these files, with every amendment in force."""
    return load_regulation(rules_directory() / law, write_rules(folder, **files), day=date.max)


def load_frozen(folder, **files):
    """As `load_rules`, over the frozen regulation."""
    return load_regulation(FROZEN, write_rules(folder, **files), day=date.max)


def create_office(folder, **files):
    assert main(["init", str(folder)]) == 0
    write_rules(folder / "aturan", **files)
    return Office.open(folder)


def list_warnings(regulation, folder):
    return list(list_author_warnings(regulation, folder))


def evaluate_example(regulation, warning):
    return Engine(regulation).evaluate(json.loads(warning.remedy.partition("Contoh kasus: ")[2]))


def load_sample(name, **facts):
    case = load_yaml((samples_directory() / f"{name}.yaml").read_bytes())
    case.setdefault("fakta", {}).update(facts)
    return case


def write_template(file, *sentences):
    word = docx.Document()
    for sentence in ("Nomor {{ nomor }}, {{ tanggal | tanggal_panjang }}", *sentences):
        word.add_paragraph(sentence)
    word.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    file.parent.mkdir(exist_ok=True)
    word.save(file)


def read_text(content):
    """Return the words of a Word file on one line."""
    words = []
    for paragraph in docx.Document(io.BytesIO(content)).element.body.iter("{*}p"):
        words += paragraph.text.split()
    return " ".join(words)
