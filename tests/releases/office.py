"""Build the office fixture of a release: ``python office.py FOLDER``, run with that release's interpreter."""

import json
import sys
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.app import application
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.answers import validate_answers

NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
LOGIN, PASSWORD = "hukum", "sandi-untuk-uji"
PACKAGES = {
    "proses-utama/tender-yang-diketik.yaml": ("hps", "pengumuman-tender"),
    "proses-utama/pengadaan-lengkap-jalan.yaml": ("penyerahan-ke-pa",),
}
WAITING = {"kasus": "menunggu", "sop": "prakualifikasi", "tanggal": "2020-04-01", "paket": {"nama": "Gedung Contoh"}}
APPLICANT = {
    "kasus": "pemohon",
    "sop": "registrasi-penyedia",
    "tanggal": "2020-04-01",
    "penyedia": [{"nama": "CV Contoh", "npwp": "00.000.000.1-000.000"}],
    "daftar_hitam": [
        {"nama": "CV Contoh", "npwp": "00.000.000.1-000.000", "mulai": "2020-01-01", "selesai": "2020-12-31"}
    ],
}


def open_office(folder, now=NOW):
    office = Office.open(folder)
    desk = Desk(lambda: office, lambda: now)
    app = validate_answers(application(desk, "kunci", "Staf Contoh"))
    return desk, TestClient(app, "http://127.0.0.1:8731", headers={"Authorization": "Bearer kunci"})


def list_history(desk, number):
    return [[change.revision, change.who, len(change.values)] for change in desk.history(number)]


def build_office(home):
    main(["init", str(home / "kantor")])
    main(["template", "penyerahan-ke-pa", "--kantor", str(home / "kantor")])
    desk, client = open_office(home / "kantor")
    papers = {}
    for number, (sample, names) in enumerate(PACKAGES.items(), 1):
        desk.begin(desk.office().engine.read(samples_directory() / sample).to_dict(), "Staf Contoh")
        for name in names:
            content = desk.issue(number, "Staf Contoh", name).content
            papers[f"/api/kasus/{number}/naskah/{name}.docx"] = sha256(content).hexdigest()
    desk.begin(WAITING, "Staf Contoh")
    desk.answer(3, "Pokja Contoh", "jumlah_peserta", 2)
    desk.fill(3, "Staf Contoh", {"paket.pagu": 850_000_000})
    desk.undo(3, "Staf Contoh")
    desk.begin(APPLICANT, "Staf Contoh")
    (seal,) = fromstring(client.get("/paket/1/tinjauan").text).xpath("//input[@name='segel']/@value")
    client.post("/paket/1/tinjauan", data={"segel": seal, "putusan": "setuju"}).raise_for_status()
    (home / "lembar-tinjauan.docx").write_bytes(client.get("/paket/1/tinjauan/lembar-tinjauan.docx").content)
    packages = [{**client.get(f"/api/kasus/{n}").json(), "riwayat": list_history(desk, n)} for n in range(1, 5)]
    with desk.office().store.writing() as store:
        store.people.add(LOGIN, "Hukum Contoh", PASSWORD, frozenset({"hukum"}))
    (home / "expected.json").write_text(json.dumps({"papers": papers, "packages": packages}) + "\n")


if __name__ == "__main__":
    build_office(Path(sys.argv[1]))
