"""Build an office that uses every kind of record: ``python full_office.py CHECKOUT ARCHIVE``.

Run it with a release's interpreter. It uses only public names, so the tests read the office back with the same code.
"""

import json
import os
import sys
from datetime import UTC, datetime
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

import docx
import yaml
from attrs import evolve
from lxml import html
from starlette.testclient import TestClient

from pbj_rules import Desk, create_app
from pbj_rules.cli.main import main

NOW = datetime(2020, 7, 6, 9, 30, tzinfo=UTC)
# A working day after the dated rules of the office have come into force.
LATER = datetime(2027, 2, 2, 3, tzinfo=UTC)
KEY = "kunci-untuk-uji"
WHO, LOGIN, PASSWORD = "Staf Contoh", "hukum", "sandi-untuk-uji"
SCAN = b"%PDF-1.4\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF\n"
RULE = {
    "jenis": "parameter",
    "id": "kuorum_penawaran",
    "nilai": "2",
    "sejak": "2027-01-01",
    "dasar_hukum": "Perbup 5/2026",
}
OWN_FILES = {
    "aturan/fakta.yaml": """
fakta:
  - id: paket_besar
    judul: Paket besar
    tipe: ya-tidak
    turunan: {jika: paket.pagu > 1000000000, kutipan: paket besar}
""",
    "aturan/tender.yaml": """
sop: tender-seleksi
baris:
  - label: "12b"
    kegiatan: Melaporkan paket besar kepada Inspektorat
    dokumen:
      - {id: nota-inspektorat, jika: paket_besar = ya, kutipan: kepada Inspektorat}
""",
    "aturan/dokumen.yaml": """
dokumen:
  - {id: nota-inspektorat, judul: Nota kepada Inspektorat, jenis: surat}
""",
    "isian/nota-inspektorat.yaml": """
fakta: [jumlah_penawaran]
isian:
  catatan: {judul: catatan untuk Inspektorat, tipe: teks}
""",
}
OWN_TEMPLATES = {
    "blok/salam_penutup.docx": ["Atas perhatian Saudara kami ucapkan terima kasih."],
    "naskah/nota-inspektorat.docx": [
        "Nomor: {{ nomor }}",
        "{{ nama_paket }} menerima {{ fakta.jumlah_penawaran }} penawaran. {{ catatan }}",
        "{{p salam_penutup }}",
        "{{p kaki }}",
    ],
}
PURCHASE = {
    "paket.nama": "Kertas",
    "paket.kode_rekening": "5.1.02.01.01.0024",
    "isian.belanja.jenis": "barang biasa",
    "fakta.katalog_elektronik": "tidak-tersedia",
    "penyedia[1].nama": "Toko Contoh",
    "penyedia[1].pkp": "ya",
    "penyedia[1].npwp": "00.414.515.6-735.000",
    "butir.1.uraian": "Kertas A4",
    "butir.1.volume": "50 rim",
    "butir.1.harga_satuan": "60.000",
    "diterima": "ya",
}
YEARS = (2020, 2026, 2027)
PAID = ("nomor", "bruto", "ppn", "pph", "bersih")


def open_desk(folder, now=NOW):
    return evolve(Desk.open(folder), now=lambda: now)


def add_second_round(desk, samples):
    case = yaml.safe_load((samples / "tender-seleksi/gagal-dengan-berita-acara-lengkap.yaml").read_bytes())
    case["isian"]["pengumuman-tender"].pop("nomor", None)
    number = desk.begin(case, WHO).id
    desk.issue(number, WHO, "pengumuman-tender")
    desk.rounds.start(number, WHO, "tender-ulang")
    desk.fill(number, WHO, case)
    desk.issue(number, WHO, "pengumuman-tender")


def add_reviewed_tender(desk, samples):
    number = desk.begin(samples / "proses-utama/tender-yang-diketik.yaml", WHO).id
    first = desk.issue(number, WHO, "hps")
    desk.fill(number, WHO, {"isian.hps.koreksi": {"nomor": first.nomor, "sebab": "salah ketik"}})
    desk.issue(number, WHO, "hps")
    desk.attachments.add(number, WHO, "hps-bertanda-tangan.pdf", SCAN, to="hps")
    draft, saved = docx.Document(BytesIO(desk.download(number, "pengumuman-tender"))), BytesIO()
    draft.add_comment(next(line for line in draft.paragraphs if line.text).runs, "Periksa judulnya", "Hukum Contoh")
    draft.save(saved)
    desk.remarks.upload(number, "Hukum Contoh", "pengumuman.docx", saved.getvalue())
    desk.remarks.decline(number, WHO, 1, "Judulnya sesuai RUP")
    desk.sign(number, "Hukum Contoh", desk.review(number).seal, agreed=True, note="Sudah sesuai")
    desk.remarks.add(number, "Hukum Contoh", "Lampirkan survei harga", paper="hps")


def add_closed_purchase(desk, samples):
    number = desk.begin(samples / "pembelian-langsung/pembelian-lengkap-kuitansi.yaml", WHO).id
    for paper in desk.package(number).papers:
        desk.issue(number, WHO, paper.id)
    desk.closing.archive(number, WHO, "Sudah dibayar")


def write_own_files(folder):
    for name, text in OWN_FILES.items():
        (folder / name).write_text(text.lstrip(), encoding="utf-8")
    for name, lines in OWN_TEMPLATES.items():
        document = docx.Document()
        for line in lines:
            document.add_paragraph(line)
        document.save(folder / name)


def add_waiting_tender(desk, samples):
    """The bids are due. The office's own rules come later, so they must not reach this package."""
    case = yaml.safe_load((samples / "proses-utama/tender-yang-diketik.yaml").read_bytes())
    facts = list(case["fakta"].items())
    case["fakta"] = dict(facts[: list(case["fakta"]).index("jumlah_penawaran")])
    number = desk.begin(case | {"kasus": "tender-menunggu"}, WHO).id
    desk.paper_sets.issue(number, WHO, ["hps", "dok-persiapan-pengadaan"])
    desk.fill(number, WHO, {"paket.lokasi": "Paringin"}, key="ubah-lokasi")
    desk.corrections.begin(number, WHO, "hps", "Lokasi keliru")
    desk.paper_sets.issue(number, WHO, ["hps", "dok-persiapan-pengadaan"])


def add_failed_tender(desk, samples):
    case = yaml.safe_load((samples / "tender-seleksi/gagal-dengan-berita-acara-lengkap.yaml").read_bytes())
    papers = ["pengumuman-tender", "ba-tender-gagal"]
    for paper in papers:
        case["isian"][paper].pop("nomor", None)
    number = desk.begin(case | {"kasus": "tender-gagal"}, WHO).id
    desk.paper_sets.issue(number, WHO, papers)


def add_paid_order(desk, samples):
    package = desk.begin(samples / "pengadaan-langsung/spk-lengkap-barang.yaml", WHO)
    desk.paper_sets.issue(package.id, WHO, [paper.id for paper in package.papers])


def add_tender_under_own_rules(desk):
    """Two bids are enough under the dated quorum, and the own row calls for the own paper."""
    case = {
        "kasus": "tender-aturan-kantor",
        "sop": "tender-seleksi",
        "tanggal": "2027-01-04",
        "paket": {"nama": "Jembatan Contoh", "jenis": "konstruksi", "pagu": 2_000_000_000},
        "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2, "ada_sanggah": False},
        "isian": {"nota-inspektorat": {"tanggal": "2027-02-01", "catatan": "Mohon diperiksa."}},
    }
    number = desk.begin(case, WHO).id
    desk.issue(number, WHO, "nota-inspektorat")


def add_plan_line(desk):
    about = {"nama": "Rencana ATK", "jenis": "barang", "metode": "pengadaan-langsung", "pagu": 8_500_000}
    about |= {"kode_rup": "71000001", "perangkat_daerah": "Dinas Kesehatan", "tahun_anggaran": 2027}
    return desk.begin({"kasus": "rencana-atk", "sop": "proses-utama", "tanggal": "2027-01-04", "paket": about}, WHO).id


def buy_on_plan_line(desk, line, reasons=None):
    """Issue a small purchase on its screen, the only public way. Return the page of the plan line afterwards.

    ``reasons``: the answers to its questions, by their kind.
    """
    client = TestClient(create_app(desk, KEY, owner=WHO), "http://127.0.0.1")
    client.get(f"/?kunci={KEY}")
    page = client.get(f"/belanja?rencana={line}")
    for act in ("periksa", "terbit"):
        form = html.fromstring(page.text).xpath("//main//form")[0]
        values = dict(form.form_values()) | PURCHASE | {"aksi": act}
        for kind, reason in (reasons or {}).items():
            values |= {name: reason for name in values if name.startswith(f"alasan.{kind}-k")}
        page = client.post("/belanja", data=values)
        page.raise_for_status()
    return client.get(f"/paket/{line}").text


def describe_work(desk):
    """Return the decisions, lists and totals that follow from the stored records, as JSON values."""
    packages = {}
    for package in desk.packages():
        packages[package.case.kasus] = {
            "aturan": package.result.to_dict()["versi"]["aturan"],
            "keputusan": [[one.baris, one.id, one.nilai] for one in package.result.keputusan],
            "pertanyaan": [one.fakta for one in package.questions],
            "terbit": [[one.name, one.paper.nomor, one.paper.kode] for one in desk.list_issued(package.id)],
        }
    recaps = [desk.recap.read(year).to_dict() for year in YEARS]
    work = {
        "paket": packages,
        "daftar": [[one.kasus, one.status, one.pagu] for one in desk.search().kasus],
        "pembayaran": [[[one[key] for key in PAID] for one in recap["pembayaran"]] for recap in recaps],
        "peristiwa": [[one.id, one.jenis, one.kasus, one.oleh] for one in desk.events(limit=1000).peristiwa],
    }
    return json.loads(json.dumps(work, default=str))


def list_papers(package):
    """Return the id and number of each paper, drafts too."""
    return [[one.id, one.nomor] for one in package.papers]


def describe_office(desk):
    """Return what was stored, as JSON values."""
    packages = [
        {
            "kasus": package.stored.file,
            "keadaan": [package.revision, package.stored.closed, package.result.status, package.result.jalur],
            "riwayat": [
                [one.revision, one.who, one.act, one.issued, one.reason, one.values] for one in desk.history(package.id)
            ],
            "putaran": [[one.nomor, one.langkah, one.keputusan] for one in desk.rounds.list(package.id)],
            "terbit": [
                [one.paper.nomor, one.ended_round, one.superseded_by, sha256(one.paper.content).hexdigest()]
                for one in desk.list_issued(package.id)
            ],
            "lampiran": [
                [one.nama, one.kode, desk.attachments.read(package.id, one.id)[1].decode()]
                for one in desk.attachments.list(package.id)
            ],
            "catatan": [[one.remark.teks, one.keadaan, one.alasan] for one in desk.remarks.list(package.id)],
        }
        for package in desk.packages()
    ]
    rules = [[one["keadaan"], one["perubahan"]] for one in desk.rule_changes.all()]
    accounts = [one.to_dict() for one in desk.accounts.all()]
    return json.loads(json.dumps({"paket": packages, "aturan": rules, "akun": accounts}, default=str))


def build_office(samples, home):
    main(["init", str(home / "kantor")])
    desk = open_desk(home / "kantor")
    for add in (add_second_round, add_reviewed_tender, add_closed_purchase):
        add(desk, samples)
    for add in (add_waiting_tender, add_failed_tender):
        add(desk, samples)
    add_paid_order(open_desk(home / "kantor", LATER), samples)
    proposal = desk.rule_changes.propose(WHO, RULE)
    desk.rule_changes.approve(proposal["id"], WHO, proposal["akibat"]["ke"], "Sesuai Perbup")
    write_own_files(home / "kantor")
    blacklist = samples / "proses-utama/ekspor/inaproc-daftar-hitam.xlsx"
    assert main(["blacklist", str(blacklist), "--tanggal", "1 Juli 2026", "--kantor", str(home / "kantor")]) == 0
    desk = open_desk(home / "kantor", LATER)
    desk.continue_series(41, WHO, year=2027)
    add_tender_under_own_rules(desk)
    buy_on_plan_line(desk, add_plan_line(desk))
    desk.accounts.add(LOGIN, "Hukum Contoh", PASSWORD, ["hukum"])
    (home / "expected.json").write_text(json.dumps(describe_office(desk)))
    (home / "work.json").write_text(json.dumps(describe_work(desk)))
    papers = {package.id: list_papers(package) for package in desk.packages()}
    (home / "papers.json").write_text(json.dumps(papers))
    desk.back_up(home / "cadangan.sqlite")


if __name__ == "__main__":
    from fixtures import pack

    os.environ["LOGNAME"] = WHO  # commands record their user
    with TemporaryDirectory() as scratch:
        build_office(Path(sys.argv[1], "samples"), Path(scratch))
        pack(Path(sys.argv[2]), {path.name: path for path in sorted(Path(scratch).iterdir())})
