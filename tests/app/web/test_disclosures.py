"""No error, cache or file mode gives away what a caller may not open."""

import os
from time import sleep

import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk, Office
from pbj_rules.app.admin.importing import Importing
from pbj_rules.cli.init import write_office
from pbj_rules.importing.incoming import Record
from pbj_rules.runtime.files import write_files
from pbj_rules.store import Store
from tests.app.packages_in_work import PURCHASE, load_unnumbered
from tests.app.questions import issue_asked
from tests.app.web.application import ADDRESS, create_app
from tests.app.web.clock import NOW
from tests.office.series import print_units
from tests.support.answering import plan_answers, refuse
from tests.support.staff import UNIT, staff_office

SECRET, OTHER_UNIT = "Kursi Rahasia", "Dinas Pendidikan"
PPK = {
    "nama": "Budi",
    "nip": "0" * 18,
    "pangkat": "Penata (III/c)",
    "jabatan": "PPK",
    "sk": "SK 1",
    "alamat": "Paringin",
}


def load_purchase(name, code, unit):
    case = load_unnumbered(PURCHASE)
    case["paket"] |= {"nama": name, "kode_rup": code, "perangkat_daerah": unit}
    case["paket"] |= {"lokasi": "Paringin", "alamat_perangkat_daerah": "Paringin"}
    case["pejabat"]["ppk"] = PPK
    return case | {"kasus": name}


@pytest.fixture
def staffed(desk, monkeypatch):
    """Package 1 is hidden from `ppk-lain`, who has package 2."""
    desk = evolve(staff_office(Office(desk.office()), monkeypatch), now=lambda: NOW)  # the day of the sample's HPS
    desk.begin(load_purchase(SECRET, "111", UNIT), "Staf")
    desk.begin(load_purchase("Meja", "222", OTHER_UNIT), "Staf")
    return desk


def separate_series(desk):
    """Within one series a repeated number would be refused."""
    print_units(desk.office().folder)
    office = Office.open(desk.office().folder)
    return Desk(lambda: office, desk.now)


def connect(desk, login):
    desk.accounts.separate_duties("administrator")
    key = desk.accounts.create_key(next(one.id for one in desk.accounts.all() if one.login == login))
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {key}"})


@pytest.mark.parametrize(("login", "is_named"), [("ppk-lain", False), ("pokja", True)])
@pytest.mark.usefixtures("own_folder")
def test_a_repeated_number_names_only_a_visible_package(staffed, login, is_named):
    staffed = separate_series(staffed)
    number = staffed.issue(1, "Staf", "hps").nomor
    staffed.fill(2, "Staf", {"isian.hps.nomor": number})
    staffed.accounts.change(1, roles=["ukpbj", "auditor"])  # `pokja` now sees the whole office
    staffed.accounts.separate_duties("administrator")
    caller = staffed.as_account(login).acting_for("ppk", "Uji")
    (question,) = refuse(lambda: caller.issue(2, "", "hps"))
    assert (f"nomor “{number}” sudah dipakai" in question.message, SECRET in question.message) == (True, is_named)
    caller.fill(2, "", plan_answers([question]))
    note = caller.issue(2, "", "hps").catatan
    assert (f"nomor “{number}” sudah dipakai" in note, SECRET in note) == (True, is_named)


def test_a_taken_number_names_no_package_that_has_left_the_unit(staffed):
    number = staffed.issue(1, "Staf", "hps").nomor
    staffed.fill(1, "Staf", {"paket.perangkat_daerah": "Dinas Lain"})
    case = load_purchase("Lemari", "333", UNIT)
    case["isian"]["hps"]["nomor"] = number
    staffed.begin(case, "Staf")
    answer = connect(staffed, "ppk").post("/api/kasus/3/naskah/hps/terbit")
    assert answer.json()["kesalahan"][0]["kode"] == "nomor-sudah-dipakai"
    assert (SECRET in answer.text, "111" in answer.text) == (False, False)


def test_a_taken_name_gives_away_no_package(staffed):
    Office(staffed.office()).render(load_purchase(SECRET, "444", UNIT) | {"kasus": "lepas"}, only=["hps"], final=True)
    client = connect(staffed, "ppk-lain")
    for name in (SECRET, "lepas"):
        created = client.post("/api/kasus", json=load_purchase("Baru", "555", OTHER_UNIT) | {"kasus": name})
        for answer in (created, client.patch("/api/kasus/2", json={"kasus": name})):
            assert (answer.status_code, "id" in answer.json(), SECRET in answer.text) == (409, False, False)
    assert client.post("/api/kasus", json=load_purchase("Meja", "222", OTHER_UNIT)).json()["id"] == "2"


def test_an_import_names_the_row_and_not_the_hidden_package(staffed):
    client = connect(staffed, "ppk-lain")
    started = client.post("/api/impor?ambil=semua", content=b"kd_rup,nama_paket\n111,x\n")
    while (job := client.get(started.headers["Location"]).json())["keadaan"] == "berjalan":
        sleep(0.01)
    assert job["kesalahan"][0]["pesan"].startswith("baris 2 akan mengubah paket yang bukan milik")
    caller = staffed.as_account("ppk-lain")
    preview = Importing(caller, "paket").arrival([Record(2, {"kode_rup": "111", "pagu": 5})])
    assert list(preview.changed.values()) == [{"kode_rup": "111", "pagu": 5}]


@pytest.mark.usefixtures("own_folder")
def test_an_administrator_learns_of_a_duplicate_but_not_of_its_packages(staffed):
    staffed = separate_series(staffed)
    taken = staffed.issue(1, "Staf", "hps").nomor
    staffed.fill(2, "Staf", {"paket.perangkat_daerah": "Dinkes", "isian.hps.nomor": taken})
    issue_asked(staffed, 2, ["hps"], "nomor-ganda")
    staffed.alias_unit(UNIT, "Dinkes")
    staffed.accounts.separate_duties("administrator")
    assert [one.kasus for one in staffed.as_account("administrator").series().ganda] == [("(dirahasiakan)",) * 2]
    assert [one.kasus for one in staffed.as_account("auditor").series().ganda] == [(SECRET, "Meja")]


def test_only_static_files_may_be_cached(staffed):
    client = connect(staffed, "ppk")
    for path in ("/paket/1/naskah/hps", "/api/kasus/1", "/api/kasus/1/naskah/hps.docx", "/api/kasus/2", "/masuk"):
        assert client.get(path).headers.get_list("Cache-Control") == ["no-store"], path
    assert "Cache-Control" not in client.get("/static/gaya.css").headers


@pytest.fixture
def usual_umask():
    before = os.umask(0o022)
    yield
    os.umask(before)


def read_mode(file):
    return file.stat().st_mode & 0o777


@pytest.mark.usefixtures("usual_umask")
def test_a_new_store_is_private_and_an_old_one_keeps_its_mode(tmp_path):
    store = Store(file := tmp_path / "berkas.sqlite")
    store.create()
    with store.writing():
        modes = {one.name: read_mode(one) for one in tmp_path.iterdir()}
    assert modes == {f"berkas.sqlite{end}": 0o600 for end in ("", "-wal", "-shm")}
    file.chmod(0o664)
    store.create()
    write_office(tmp_path / "kantor", str(file))
    assert (read_mode(file), read_mode(tmp_path / "kantor/berkas.sqlite")) == (0o664, 0o600)


@pytest.mark.usefixtures("usual_umask")
def test_a_rewritten_file_keeps_its_mode(tmp_path):
    write_files([(file := tmp_path / "profil.yaml", b"a")], mode=0o640)
    write_files([(file, b"b")])
    assert read_mode(file) == 0o640
