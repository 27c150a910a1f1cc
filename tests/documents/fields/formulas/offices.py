"""An office with one step, whose papers each try a formula or a tag."""

from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from itertools import count

from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.documents.reading_word import whole_text
from tests.journeys.calculating.offices import write_files

RULES = """parameter:
  - {id: ppn, tipe: persen, nilai: 11}
  - {id: tarif, tipe: persen, nilai: "1,5"}
  - {id: masa, tipe: hari, satuan: hari kerja, nilai: 10}
  - {id: tenggang, tipe: hari, satuan: hari kalender, nilai: 10}
  - {id: pelihara, tipe: jumlah, satuan: bulan, nilai: 6}
fakta:
  - {id: harga, tipe: rupiah}
  - {id: awal, tipe: tanggal}
  - {id: akhir, tipe: tanggal}
  - {id: tkdn, tipe: persen}
  - {id: volume, tipe: bilangan}
  - {id: klaim, tipe: ya-tidak}
  - {id: muatan, tipe: bilangan, satuan: kg}
  - {id: batas, tipe: bilangan, satuan: ton}
  - {id: bulan_ke, tipe: jumlah}
  - {id: porsi, tipe: bilangan, turunan: {nilai: bulan_ke dibagi 12}}
dokumen: [DECLARED]
sop:
  - sop: uji
    judul: Uji
    baris:
      - label: "1"
        kegiatan: Menghitung
        keputusan: [{id: hitung, cabang: [{nilai: ok, jika: selain itu, hasil: {h: harga}}]}]
        dokumen: [PRODUCED]
"""
FACTS = {
    "harga": 111_000_000,
    "awal": "2026-09-01",
    "akhir": "2026-09-21",
    "tkdn": 40,
    "volume": "2,5",
    "klaim": True,
    "muatan": 500,
    "batas": 2,
    "bulan_ke": 4,
}
_CASE_NUMBERS = count(1)


def write_trial_office(folder, papers, files=None):
    """``papers``: by id, the line of its template and its field file, which may be empty."""
    declared = ", ".join(f"{{id: {paper}, judul: Nota {paper}, jenis: surat}}" for paper in papers)
    produced = ", ".join(f"{{id: {paper}}}" for paper in papers)
    written = {"aturan/a.yaml": RULES.replace("DECLARED", declared).replace("PRODUCED", produced)}
    for paper, (line, fields) in papers.items():
        written[f"naskah/{paper}.docx"] = f"Awal|{line}|akhir"
        if fields:
            written[f"isian/{paper}.yaml"] = fields
    write_office(folder)
    return write_files(folder, written | (files or {}))


def build_case(paper, *, budget=300_000_000, entries=None, **facts):
    """Return a case for one paper. A fact or a budget that is None is not given."""
    answers = {name: value for name, value in (FACTS | facts).items() if value is not None}
    package = {"nama": "Gudang", "jenis": "barang"} | ({} if budget is None else {"pagu": budget})
    typed = {paper: {"tanggal": "2026-09-01", **(entries or {})}}
    name = f"uji-{next(_CASE_NUMBERS)}"  # the office remembers what it has issued for a case
    return {"kasus": name, "sop": "uji", "tanggal": "2026-09-01", "paket": package, "fakta": answers, "isian": typed}


def render_paper(office, paper, *, final=False, **values):
    (made,) = office.render(build_case(paper, **values), only=[paper], final=final)
    return made


def read_line(paper):
    """Return what became of the template's line."""
    return whole_text(paper.content).split("|")[1]


def run_command(*arguments):
    """Return the exit status of a command, and what it printed."""
    printed = StringIO()
    with redirect_stdout(printed), redirect_stderr(printed):
        status = main([str(argument) for argument in arguments])
    return status, printed.getvalue()
