"""Programs list, change, schedule and review packages as the page does."""

import json
import os
import pickle
from datetime import timedelta
from io import BytesIO

import pytest
from attrs import evolve
from icalendar import Calendar
from jsonschema import validate
from lxml.html import fromstring
from openpyxl import load_workbook

from pbj_rules import Case, Desk, DuplicatePackageError, InputError
from pbj_rules.app.web import record_schemas
from pbj_rules.cli.main import main
from tests.app.web.api_cases import CASE, SAMPLE
from tests.app.web.application import NOW


def test_list_pages_as_the_contract_says(program, desk):
    assert program.get("/api/kasus").json()["kasus"] == []
    for name in ("meja a", "kursi", "meja b"):
        desk.begin(CASE | {"kasus": name}, "Staf")
    first = program.get("/api/kasus?cari=Meja&batas=1").json()
    last = program.get(f"/api/kasus?cari=Meja&batas=1&sesudah={first['berikut']}").json()
    validate(first, record_schemas.PACKAGE_LIST)
    assert ([one["id"] for one in first["kasus"] + last["kasus"]], last["berikut"]) == (["3", "1"], None)
    for name, value in [("batas", "0"), ("batas", "x"), ("sesudah", "x"), ("tenggat", "besok")]:
        refused = program.get("/api/kasus", params={name: value})
        assert (refused.status_code, refused.json()["kesalahan"][0]["tempat"]) == (422, name)


def test_home_page_searches_and_pages(program, desk):
    cases = [Case(kasus=f"meja & <b> {number}", sop=CASE["sop"], tanggal=NOW.date()) for number in range(51)]
    with desk.office().store.writing() as kept:
        kept.cases.begin_all(cases, "Staf", NOW)
    desk.begin(CASE | {"fakta": {"jumlah_peserta": 5, "jumlah_lulus": 1}}, "Staf")
    for text, rest in [("", ["meja & <b> 1", "meja & <b> 0"]), ("meja & <b>", ["meja & <b> 0"])]:
        (link,) = fromstring(program.get("/", params={"cari": text}).text).xpath("//a[@rel='next']/@href")
        assert fromstring(program.get(link).text).xpath("//a[@class='nama']/text()") == rest
    assert "Tidak ada paket yang cocok" in program.get("/?cari=kursi").text


def test_a_taken_name_gives_the_existing_id(program, desk):
    desk.begin(CASE | {"paket": {"nama": "Jalan"}}, "Staf")
    assert program.post("/api/kasus/1/salinan", json={"nama": "Jalan II"}).json()["id"] == "2"
    for refused in (
        program.post("/api/kasus", json=CASE | {"paket": {"nama": "Lain"}}),
        program.patch("/api/kasus/2", json={"kasus": CASE["kasus"]}),
    ):
        assert (refused.status_code, refused.json()["id"]) == (409, "1")
    with pytest.raises(DuplicatePackageError) as raised:
        desk.begin(CASE, "Staf")
    assert pickle.loads(pickle.dumps(raised.value)).id == 1


def test_an_answer_is_previewed_changed_and_undone(program, desk):
    desk.begin(CASE | {"fakta": {"jumlah_peserta": 5}}, "Staf")
    answer = {"fakta": "jumlah_peserta", "nilai": 2}
    preview = program.post("/api/kasus/1/jawaban/akibat", json=answer).json()
    validate(preview, record_schemas.CONSEQUENCES)
    changed = program.put("/api/kasus/1/jawaban", json=answer, headers={"If-Match": '"1"'}).json()
    assert changed["pertanyaan"][0]["pertanyaan"] == preview["pertanyaan"]
    assert program.put("/api/kasus/1/jawaban", json=answer | {"kunjungan": 2}).status_code == 409
    assert program.post("/api/kasus/1/urung", headers={"If-Match": '"1"'}).status_code == 412
    assert program.post("/api/kasus/1/urung").json()["kasus"]["fakta"] == {"jumlah_peserta": 5}
    history = program.get("/api/kasus/1/riwayat").json()
    validate(history, record_schemas.HISTORY)
    assert history["riwayat"][0]["perubahan"] == [{"tempat": "fakta.jumlah_peserta", "dahulu": 2, "kini": 5}]
    assert [one["membatalkan"] for one in history["riwayat"]] == [2, None, None]
    assert program.get("/api/kasus/2/riwayat").status_code == 404


def assert_revised(old, new):
    for before, after in zip(*(Calendar.from_ical(one).walk("VEVENT") for one in (old, new)), strict=True):
        assert before["UID"] == after["UID"]
        assert all(before.decoded(key) < after.decoded(key) for key in ("SEQUENCE", "DTSTAMP", "DTSTART"))


def test_moved_events_keep_their_ids_and_get_a_revision(program, desk):
    desk.begin(CASE, "Staf")
    old = program.get("/api/kasus/1/jadwal.ics").content
    Desk(desk.office, lambda: NOW + timedelta(hours=1)).fill(1, "Staf", {"tanggal": "2020-07-01", "kasus": "baru"})
    assert_revised(old, program.get("/paket/1/jadwal.ics").content)
    assert program.get("/api/kasus/1/jadwal").json()["mulai"] == "2020-07-01"
    assert "Jadwal" in load_workbook(BytesIO(program.get("/api/kasus/1/jadwal.xlsx").content))


def test_a_saved_case_file_revises_its_calendar(tmp_path):
    file, calendars = tmp_path / "kasus.json", [tmp_path / "a.ics", tmp_path / "b.ics"]
    for index, day in enumerate(("2020-04-01", "2020-07-01")):
        file.write_text(json.dumps(CASE | {"tanggal": day}))
        os.utime(file, (0, NOW.timestamp() + index))
        assert main(["schedule", str(file), "--json", "--ics", str(calendars[index])]) == 0
    assert_revised(*(one.read_bytes() for one in calendars))


def test_a_lawyer_signs_what_they_read(program, desk):
    desk.begin(CASE, "Staf")
    with desk.office().store.writing() as kept:
        lawyer = kept.people.add("hukum", "Ahli Hukum", "sandi contoh", frozenset({"hukum"}))
        program.headers["Authorization"] = f"Bearer {kept.people.give_key(lawyer, NOW, timedelta(hours=1))}"
    address = "/api/kasus/1/tinjauan"
    body = {"segel": program.get(address).json()["segel"], "setuju": True}
    assert program.post(address, json=body | {"setuju": False, "catatan": " "}).status_code == 422
    signed = program.post(address, json=body).json()
    assert (signed["keadaan"], signed["tanda_tangan"][0]["oleh"]) == ("disetujui", "Ahli Hukum")
    desk.answer(1, "Staf", "jumlah_peserta", 5)
    assert program.post(address, json=body).status_code == 412
    review = program.get(address).json()
    validate(review, record_schemas.REVIEW)
    assert review["berubah"]
    assert "5" in [one["kini"] for one in review["perubahan"]]
    assert program.get(f"{address}.docx").content.startswith(b"PK")


@pytest.mark.usefixtures("own_folder")
def test_register_equals_the_command(program, desk, capsys):
    ready = [one.id for one in desk.begin(SAMPLE, "Staf").papers if one.keadaan == "siap"]
    paper = evolve(desk, now=lambda: NOW + timedelta(days=30)).issue(1, "Staf", ready[-1])
    register = program.get("/api/register").json()
    validate(register, record_schemas.REGISTER)
    capsys.readouterr()
    main(["register", "--kantor", str(desk.office().folder), "--json"])
    assert register.items() <= json.loads(capsys.readouterr().out).items()
    assert [one["kode"] for one in register["terbit"]] == [paper.kode]
    assert program.get("/api/register?tahun=2019").json()["terbit"] == []


@pytest.mark.needs("LibreOffice")
def test_a_paper_is_downloaded_as_pdf(program, desk):
    paper = desk.begin(SAMPLE, "Staf").papers[-1].id
    assert program.get(f"/api/kasus/1/naskah/{paper}.pdf").content.startswith(b"%PDF")
    assert program.get("/api/kasus/1/naskah/lain.pdf").status_code == 404


def test_open_refuses_a_folder_that_is_no_office(tmp_path):
    with pytest.raises(InputError, match="bukan kantor"):
        Desk.open(tmp_path)
