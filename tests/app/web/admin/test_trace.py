"""What an administrator does is logged under their name, and so is what is done with a key that they made."""

import io
import json
from datetime import timedelta
from getpass import getuser
from zipfile import ZipFile

import pytest
from attrs import evolve
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules import Desk, Office
from pbj_rules.app.admin.logins import log_failure
from pbj_rules.cli.main import main
from pbj_rules.office.backup import restore
from pbj_rules.store.tables import KEYS
from tests.app.web.application import ADDRESS, KEY, NOW, create_app
from tests.support.staff import GROUP, PASSWORD, UNIT

CASE = {"kasus": "kursi", "sop": "prakualifikasi", "tanggal": "2020-04-01", "paket": {"perangkat_daerah": UNIT}}
ADMIN, SARI, AUDITOR = 1, 2, 3
BLACKLIST = b"nama,npwp,mulai,selesai\nCV Contoh,01.234.567.8-901.000,2020-01-01,2021-01-01\n"


class Site:
    def __init__(self, desk):
        self.desk, self.app = desk, create_app(desk)
        for login, role in (("admin", "administrator"), ("sari", "ppk"), ("audit", "auditor")):
            desk.accounts.add(login, login.title(), PASSWORD, [role], [UNIT])
        desk.begin(CASE, "Sari")
        desk.accounts.separate_duties("Admin")
        self.admin, self.auditor = (self.connect(desk.accounts.create_key(one)) for one in (ADMIN, AUDITOR))
        self.cursor = desk.events().berikut

    def connect(self, key=""):
        headers = {"Authorization": f"Bearer {key}"} if key else {}
        return TestClient(self.app, ADDRESS, headers=headers, follow_redirects=False)

    def log_in(self, login, password=PASSWORD):
        browser = self.connect()
        browser.post("/masuk", data={"nama": login, "sandi": password})
        return browser

    def poll(self):
        page = self.auditor.get("/api/peristiwa", params={"sesudah": self.cursor, "batas": 1000}).json()
        self.cursor = page["berikut"]
        return page["peristiwa"]

    def read(self, path="/peristiwa", client=None):
        answer = (client or self.auditor).get(path)
        assert answer.status_code == 200
        return " ".join(fromstring(answer.text).text_content().split())


@pytest.fixture
def site(desk):
    return Site(desk)


def test_a_key_in_anothers_name_leads_to_its_maker(site):
    made = site.admin.post(f"/api/akun/{SARI}/kunci?nama=kas").json()
    assert site.connect(made["kunci"]).patch("/api/kasus/1", json={"paket.pagu": 30_000_000}).status_code == 200
    key = {"jenis": "program", "id": made["id"], "nama": "kas", "dibuat_oleh": "Admin"}
    created, changed = site.poll()
    assert (created["oleh"], created["rincian"]) == ("Admin", {"akun": "sari", "nama": "Sari", "kunci": key})
    archive = ZipFile(io.BytesIO(site.auditor.get("/api/kasus/1/arsip.zip").content))
    history = site.auditor.get("/api/kasus/1/riwayat").json()["riwayat"]
    for told in (changed, history[0], json.loads(archive.read("riwayat.json"))[0]):
        assert (told["oleh"], told["kunci"]) == ("Sari", key)
    assert "kunci" not in history[1]
    for text in (site.read("/paket/1/riwayat"), site.read(), archive.read("indeks.html").decode()):
        assert f"dengan kunci {made['id']} “kas” buatan Admin" in text
        assert made["kunci"] not in text


def test_a_reset_password_leads_to_the_administrator_until_it_is_changed(site):
    site.admin.patch(f"/api/akun/{SARI}", json={"sandi": "dari administrator"})
    browser = site.log_in("sari", "dari administrator")
    browser.patch("/api/kasus/1", json={"paket.pagu": 1000})
    browser.post("/sandi", data={"lama": "dari administrator", "baru": "pilihan sendiri"})
    browser.patch("/api/kasus/1", json={"paket.pagu": 2000})
    browser.post("/keluar")
    events = site.poll()
    assert [(one["jenis"], one["oleh"], one["kunci"].get("sandi_dari")) for one in events] == [
        ("sandi-diatur-ulang", "Admin", None),
        *((kind, "Sari", "Admin") for kind in ("masuk", "paket-diubah", "sandi-diganti")),
        *((kind, "Sari", None) for kind in ("masuk", "paket-diubah", "keluar")),
    ]
    assert site.read("/paket/1/riwayat").count("dengan sandi dari Admin") == 1
    assert not any(secret in json.dumps(events) for secret in ("dari administrator", "pilihan sendiri"))


def test_every_act_of_an_administrator_is_logged_and_told_in_words(own_folder):
    site = Site(evolve(Desk.open(own_folder), now=lambda: NOW))
    admin, template = site.admin, site.admin.get("/templat/bapp.docx").content
    assert admin.get("/api/kasus/1").status_code == 404
    for roles in (["administrator", "auditor"], ["administrator"], ["administrator"]):
        admin.patch(f"/api/akun/{ADMIN}", json={"peran": roles})
    assert admin.patch(f"/api/akun/{SARI}", json={"peran": [], "unit": ["Entah"]}).status_code == 422
    admin.post("/orang", data={"nama": "<b>Budi", "masuk": "budi", "sandi": PASSWORD, "peran": "pokja"})
    admin.post("/api/kasus/1/kelompok", json={"kelompok": GROUP})
    admin.patch("/api/kantor", json={"kalender": {"libur": {"2026-11-03": "Libur"}}})
    admin.post("/templat/bapp", files={"berkas": ("bapp.docx", template)})
    admin.post("/templat/bapp/bawaan")
    admin.post("/daftar-hitam", files={"berkas": ("hitam.csv", BLACKLIST)})
    admin.post("/api/deret/lanjut", json={"berikut": 40})
    admin.post("/api/deret/alias", json={"unit": UNIT, "nama": "Dinkes"})
    admin.post("/api/cadangan")
    admin.post("/api/pemisahan-tugas", json={"aktif": False})
    events = [one for one in site.poll() if one["jenis"] != "paket-diubah"]
    assert {(one["oleh"], one["kunci"]["jenis"]) for one in events} == {("Admin", "program")}
    assert [one["jenis"] for one in events] == [
        *("akun-diubah", "akun-diubah", "akun-dibuat", "paket-ditugaskan", "profil-diubah", "templat-dipasang"),
        *("templat-dikembalikan", "daftar-hitam-diimpor", "deret-dilanjutkan", "unit-diberi-alias", "cadangan"),
        "pemisahan-tugas",
    ]
    assert events[4]["rincian"]["perubahan"] == {"kalender.libur.2026-11-03": [None, "Libur"]}
    text = site.read()
    for words in (
        "Mengubah akun Admin (admin) Peran: Administrator Administrator, Auditor",
        "Membuat akun <b>Budi (budi) Peran: Pokja Pemilihan",
        f"Menugaskan paket kursi Kelompok kerja: {GROUP}",
        "Mengimpor daftar hitam, 1 entri",
        "Melanjutkan nomor tahun 2020 dari 40: semua naskah, semua unit",
        "Membuat cadangan cadangan-2020-04-01-0930.sqlite",
        "Mematikan pemisahan tugas",
    ):
        assert words in text


def test_commands_and_calls_without_an_actor_are_logged(own_folder, tmp_path):
    (file := tmp_path / "hitam.csv").write_bytes(BLACKLIST)
    commands = (["template", "bapp"], ["blacklist", str(file)], ["register", "--lanjut", "7"])
    for command in commands:
        assert main([*command, "--kantor", str(own_folder)]) == 0
    desk = Desk.open(own_folder)
    desk.rename_unit(UNIT, "Dinas Sehat")
    assert [(one.jenis, one.oleh) for one in desk.events().peristiwa] == [
        ("templat-dipasang", f"{getuser()} (pbj template)"),
        ("daftar-hitam-diimpor", f"{getuser()} (pbj blacklist)"),
        ("deret-dilanjutkan", f"{getuser()} (pbj register)"),
        ("unit-diganti-nama", "program (pustaka Python)"),
    ]


def test_the_page_tells_of_a_restore(site, tmp_path):
    site.desk.back_up(tmp_path / "kemarin.sqlite")
    restore(tmp_path / "kemarin.sqlite", tmp_path / "pulih", who="Teknisi")
    restored = TestClient(
        create_app(Desk.open(tmp_path / "pulih")), ADDRESS, headers={"Authorization": f"Bearer {KEY}"}
    )
    assert "Memulihkan kantor dari cadangan kemarin.sqlite, yang dibuat" in site.read(client=restored)


def test_the_servers_key_acts_under_its_owners_name(site):
    owner = site.connect()
    owner.get(f"/?kunci={KEY}")
    owner.post(f"/orang/{SARI}/kunci")
    assert [(one["jenis"], one["oleh"], one["kunci"]["jenis"]) for one in site.poll()] == [
        (kind, "Staf Contoh", "server") for kind in ("masuk", "kunci-dibuat")
    ]


def test_a_failed_login_keeps_no_password_and_no_unknown_name(site):
    site.log_in("Sari", "salah-ketik")
    site.log_in(PASSWORD, "salah-ketik")
    assert [(one["jenis"], one["oleh"], one["rincian"]) for one in site.poll()] == [
        ("masuk-gagal", "tidak dikenal", {"akun": "sari", "nama": "Sari", "alamat": "testclient"}),
        ("masuk-gagal", "tidak dikenal", {"alamat": "testclient"}),
    ]
    assert "Gagal masuk sebagai Sari (sari)" in site.read("/peristiwa?hal=masuk")
    assert "Gagal masuk" not in site.read("/peristiwa?hal=kantor")


def test_failed_logins_cannot_fill_the_log(address):
    store = Office.open(register=address).store
    with store.writing() as kept:
        for number in range(12):
            log_failure(kept, f"siapa-{number}", NOW, "10.0.0.1")
        for number in range(95):
            kept.events.add_failed_login(NOW, {"akun": number})
        log_failure(kept, "siapa", NOW + timedelta(hours=1), "10.0.0.1")
    with store.reading() as kept:
        events = kept.events.read(None, 1000).peristiwa
    assert len(events) == 101
    assert [at for at, one in enumerate(events, 1) if one.rincian.get("dibatasi")] == [10, 100]


def test_keys_are_listed_and_revoked_one_by_one(site):
    first, second = (site.admin.post(f"/api/akun/{SARI}/kunci").json() for _ in range(2))
    with site.desk.office().store.writing() as kept:  # as earlier releases stored it
        old = KEYS.update().where(KEYS.c.sidik.startswith(second["id"]))
        kept.connection.execute(old.values(asal=None, dibuat=None))
    browser, path = site.log_in("sari"), f"/api/akun/{SARI}/kunci"
    clients = (site.connect(first["kunci"]), site.connect(second["kunci"]), browser)
    assert sorted(one["jenis"] for one in site.admin.get(path).json()["kunci"]) == ["lama", "program", "sesi"]
    assert f"Kunci {second['id']} dari versi lama" in site.read("/orang", site.admin)
    for wrong in (f"/api/akun/{ADMIN}/kunci/{first['id']}", f"{path}/{first['id'][:4]}", f"{path}/%25"):
        assert site.admin.delete(wrong).status_code == 404
    assert len(site.admin.delete(f"{path}/{first['id']}").json()["kunci"]) == 2
    assert [one.get("/api/kasus/1").status_code for one in clients] == [401, 200, 200]
    site.admin.post(f"/orang/{SARI}/kunci/{second['id']}/cabut")
    assert [one.get("/api/kasus/1").status_code for one in clients] == [401, 401, 200]
    revoked = [one["rincian"]["kunci"]["id"] for one in site.poll() if one["jenis"] == "kunci-dicabut"]
    assert revoked == [first["id"], second["id"]]


def test_only_auditors_and_administrators_read_the_administration(site):
    def list_kinds(login):
        return {one.jenis for one in site.desk.as_account(login).events().peristiwa}

    site.desk.accounts.add("hukum", "Hukum", PASSWORD, ["hukum"])
    administration = {"akun-dibuat", "pemisahan-tugas", "kunci-dibuat"}
    assert list_kinds("audit") == administration | {"paket-dibuat"}
    assert list_kinds("admin") == administration
    assert list_kinds("sari") == list_kinds("hukum") == {"paket-dibuat"}
    assert "kursi" not in site.read(client=site.admin)


def test_the_page_goes_back_through_the_whole_log(site):
    with site.desk.office().store.writing() as kept:
        for number in range(60):
            kept.events.add("jenis-baru", f"Orang {number}", NOW)
    first = fromstring(site.auditor.get("/peristiwa").text)
    second = fromstring(site.auditor.get(first.xpath("//a[@rel='next']/@href")[0]).text)
    names = [name for page in (first, second) for name in page.xpath("//td/span/text()")]
    assert names == [one.oleh for one in reversed(site.desk.events(limit=100).peristiwa)]
    assert not second.xpath("//a[@rel='next']")
    assert site.auditor.get("/peristiwa?sebelum=x").status_code == 422


def test_a_key_does_not_outlast_its_transaction(address):
    office = Office.open(register=address)
    desk = Desk(lambda: office, lambda: NOW)
    desk.accounts.add("sari", "Sari", PASSWORD)
    desk.accounts.create_key(1)
    (key,) = desk.accounts.list_keys()
    evolve(desk, credential=key.credential).begin(CASE, "Sari")
    with office.store.writing() as kept:
        kept.cases.record(kept.cases.case(1), "Lain", NOW, "uji")
    assert [one.key for one in desk.history(1)] == [None, key.credential]
    assert [one.kunci for one in desk.events().peristiwa[-2:]] == [key.credential, None]


def test_a_double_click_undoes_once(site):
    sari = site.log_in("sari")
    for amount in (1000, 2000):
        sari.patch("/api/kasus/1", json={"paket.pagu": amount})
    (seen,) = fromstring(sari.get("/paket/1/riwayat").text).xpath("//input[@name='revisi']/@value")
    assert [sari.post("/paket/1/riwayat", data={"revisi": seen}).status_code for _ in range(2)] == [303, 303]
    assert site.desk.package(1).stored.file["paket"]["pagu"] == 1000
    assert sari.post("/paket/1/riwayat", data={"revisi": 2}).status_code == 412


def test_the_last_administrator_cannot_step_down(site):
    own = next(one["id"] for one in site.admin.get("/api/akun").json()["akun"] if "administrator" in one["peran"])
    changes = ({"aktif": False}, {"peran": ["ppk"]})
    assert [site.admin.patch(f"/api/akun/{own}", json=one).status_code for one in changes] == [422, 422]
    site.admin.patch(f"/api/akun/{SARI}", json={"peran": ["administrator"]})
    assert site.admin.patch(f"/api/akun/{own}", json=changes[1]).status_code == 200
