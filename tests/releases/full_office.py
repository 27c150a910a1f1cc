"""Build an office that uses every kind of record: ``python full_office.py CHECKOUT ARCHIVE``.

Run it with a release's interpreter. It uses only public names, so the tests read the office back with the same code.
"""

import json
import sys
from datetime import UTC, datetime
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

import docx
import yaml
from attrs import evolve

from pbj_rules import Desk
from pbj_rules.cli.main import main

NOW = datetime(2020, 7, 6, 9, 30, tzinfo=UTC)
WHO, LOGIN, PASSWORD = "Staf Contoh", "hukum", "sandi-untuk-uji"
SCAN = b"%PDF-1.4\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF\n"
RULE = {
    "jenis": "parameter",
    "id": "kuorum_penawaran",
    "nilai": "2",
    "sejak": "2027-01-01",
    "dasar_hukum": "Perbup 5/2026",
}


def open_desk(folder):
    return evolve(Desk.open(folder), now=lambda: NOW)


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
    proposal = desk.rule_changes.propose(WHO, RULE)
    desk.rule_changes.approve(proposal["id"], WHO, proposal["akibat"]["ke"], "Sesuai Perbup")
    desk.accounts.add(LOGIN, "Hukum Contoh", PASSWORD, ["hukum"])
    desk.back_up(home / "cadangan.sqlite")
    (home / "expected.json").write_text(json.dumps(describe_office(desk)))


if __name__ == "__main__":
    from fixtures import pack

    with TemporaryDirectory() as scratch:
        build_office(Path(sys.argv[1], "samples"), Path(scratch))
        pack(Path(sys.argv[2]), {path.name: path for path in sorted(Path(scratch).iterdir())})
