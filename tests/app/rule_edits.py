"""Rule files and a desk for the tests of pinned rules."""

from datetime import UTC, datetime

from docx import Document

from pbj_rules import Offices
from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import templates_directory

WHO = "Staf Contoh"
NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
QUORUM = {"parameter.yaml": "parameter: [{id: kuorum_penawaran, nilai: 5}]"}
BROKEN = {"parameter.yaml": "parameter: [{id: kuorum_penawaran"}
SEKDA = {
    "fakta.yaml": "fakta: [{id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: 'Sekda setuju?'}]",
    "tender.yaml": """
sop: tender-seleksi
baris:
  - label: "12b"
    kegiatan: "Sekda memeriksa hasil: diumumkan atau diulang"
    keputusan:
      - id: persetujuan-sekda
        judul: Persetujuan Sekretaris Daerah
        cabang:
          - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya, lanjut: "13", kutipan: diumumkan}
          - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "11", kutipan: diulang}
""",
}


def open_desk(folder, database=None):
    offices = Offices(folder.parent, register=database, recover=True)
    return Desk(lambda: offices[folder.name], lambda: NOW)


def set_rules(folder, files):
    """Replace all rule files of an office."""
    (folder / "aturan").mkdir(exist_ok=True)
    for file in folder.glob("aturan/*.yaml"):
        file.unlink()
    for name, text in files.items():
        (folder / "aturan" / name).write_text(text, encoding="utf-8")


def extend_template(folder, paper, text):
    """Give an office the shipped template with one more paragraph."""
    document = Document(templates_directory() / f"{paper}.docx")
    document.add_paragraph(text)
    (folder / "naskah").mkdir(exist_ok=True)
    document.save(folder / "naskah" / f"{paper}.docx")
