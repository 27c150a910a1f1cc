"""Every route logs its acts once, and each caller reads only what they may see."""

import json
import logging
import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from attrs import evolve

from pbj_rules import Desk, Office
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.cli.main import main
from pbj_rules.office.backup import restore
from tests.app.admin.proposals import QUORUM
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.application import NOW
from tests.docs.harness import find_blocks
from tests.releases.fixtures import unpack
from tests.support.staff import UNIT, load_tender, staff_office

CASE = {"kasus": "obat", "sop": "prakualifikasi", "tanggal": "2020-04-01", "paket": {"perangkat_daerah": UNIT}}


def list_kinds(desk, after=None):
    return [one.jenis for one in desk.events(after).peristiwa]


def test_the_api_pages_the_acts_of_page_and_program(desk, program):
    def poll(cursor, limit=50):
        return program.get("/api/peristiwa", params={"sesudah": cursor, "batas": limit}).json()

    start = program.get("/api/peristiwa").json()
    number = program.post("/api/kasus", json=CASE).json()["id"]
    program.post(
        "/paket/1/jawaban", data={"fakta": "jumlah_peserta", "nilai": "3", "kunjungan": 1}, follow_redirects=False
    )
    assert program.patch("/api/kasus/1", json={"paket.pagu": "entah"}).status_code == 422
    for _ in range(2):
        program.post("/api/kasus/1/urung", headers={"Idempotency-Key": "a"})
    first = poll(start["berikut"], 1)
    key = {"jenis": "server", "dibuat_oleh": "Staf Contoh"}
    told = {"jenis": "paket-dibuat", "waktu": desk.now().isoformat(), "oleh": "Staf Contoh", "kasus": number}
    assert (start["peristiwa"], first["peristiwa"]) == (
        [],
        [{"id": first["berikut"], **told, "rincian": {"revisi": 1}, "kunci": key}],
    )
    rest = poll(first["berikut"])
    assert [(one["jenis"], one["rincian"]) for one in rest["peristiwa"]] == [
        ("paket-diubah", {"revisi": 2, "tempat": ["fakta.jumlah_peserta"]}),
        ("perubahan-diurungkan", {"revisi": 3, "tempat": ["fakta.jumlah_peserta"], "membatalkan": 2}),
    ]
    assert poll(rest["berikut"]) == {"peristiwa": [], "berikut": rest["berikut"]}
    assert [poll(*asked)["kesalahan"][0]["tempat"] for asked in (("x",), ("", 0))] == ["sesudah", "batas"]


def test_each_issue_is_logged_once_on_every_route(desk):
    office, case, heard = Office(desk.office()), load_unnumbered(PURCHASE), []
    stop = desk.on_event(heard.append)
    desk.begin(case, WHO)
    for _ in range(2):
        hps = desk.issue(1, "Sari", "hps")
        (order,) = office.render(case, only=["nota-pesanan"], final=True)
        (loose,) = office.render(case | {"kasus": "lepas"}, only=["hps"], final=True)
    stop()
    assert tuple(heard) == desk.events().peristiwa
    assert [(one.jenis, one.kasus, one.oleh, *one.rincian.values()) for one in heard[1:]] == [
        ("naskah-terbit", 1, "Sari", case["kasus"], "hps.1", hps.nomor),
        ("naskah-terbit", 1, "program (pustaka Python)", case["kasus"], "nota-pesanan.1", order.nomor),
        ("naskah-terbit", None, "program (pustaka Python)", "lepas", "hps.1", loose.nomor),
    ]


def test_the_command_names_who_issued_and_the_log_names_the_package(desk, tmp_path, caplog):
    case = load_unnumbered(PURCHASE)
    desk.begin(case, WHO)
    with caplog.at_level(logging.INFO, "pbj_rules"):
        desk.issue(1, WHO, "hps")
    assert "final papers made: hps (package 1)" in caplog.messages
    (file := tmp_path / "lepas.json").write_text(json.dumps(case | {"kasus": "lepas"}))
    options = ["--kantor", str(desk.office().folder), "--out", str(tmp_path / "hasil"), "--oleh", "Sari"]
    assert main(["run", str(file), "--final", "--only", "hps", *options]) == 0
    last = desk.events().peristiwa[-1]
    assert (last.jenis, last.kasus, last.oleh) == ("naskah-terbit", None, "Sari")


def test_acts_on_a_package_are_logged(desk):
    desk.begin(CASE, WHO)
    added = desk.attachments.add(1, WHO, "surat.pdf", b"%PDF-1.4\n%%EOF\n")
    desk.attachments.remove(1, WHO, added.id, "Salah berkas")
    desk.sign(1, "Hukum", desk.review(1).seal, agreed=False, note="Lengkapi")
    desk.closing.cancel(1, WHO, "Anggaran ditarik")
    desk.closing.reopen(1, WHO, "Anggaran kembali")
    kinds = "paket-dibuat lampiran-diunggah lampiran-dihapus tinjauan-dikembalikan dibatalkan dibuka"
    assert list_kinds(desk) == kinds.split()


@pytest.mark.usefixtures("own_folder")
def test_rule_changes_are_logged_and_a_backup_carries_them(desk, tmp_path):
    proposal = desk.rule_changes.propose("Hukum", QUORUM)
    desk.rule_changes.withdraw(proposal["id"], "Hukum", "Keliru")
    assert [(one.jenis, one.kasus, one.rincian) for one in desk.events().peristiwa] == [
        (kind, None, {"usulan": proposal["id"]}) for kind in ("aturan-diusulkan", "aturan-ditarik")
    ]
    desk.back_up(tmp_path / "cadangan")
    restore(tmp_path / "cadangan", tmp_path / "pulih")
    *carried, last = Desk.open(tmp_path / "pulih").events().peristiwa
    assert (tuple(carried), last.jenis) == (desk.events().peristiwa[:2], "pemulihan")


def test_an_upgraded_store_starts_with_an_empty_log(tmp_path):
    office = Office.open(register=str(unpack("stores/store-8.tar.xz", tmp_path) / "register.sqlite"))
    with office.store.reading() as kept:
        assert kept.numbers.given()
        assert kept.events.read(None, 1).to_dict() == {"peristiwa": [], "berikut": "0"}


def test_hidden_packages_and_secret_places_stay_hidden(desk, monkeypatch):
    desk = staff_office(Office(desk.office()), monkeypatch)
    tender, start = load_tender(), desk.events().berikut
    desk.begin(tender, WHO)
    desk.fill(1, WHO, {"isian.hps.rincian[1].uraian": "Rahasia", "paket.lokasi": "Awayan"})
    desk.begin(CASE | {"paket": {"perangkat_daerah": "Dinas Lain"}}, WHO)
    desk.accounts.separate_duties("Admin")
    whole = desk.events(start)
    assert desk.as_account("auditor").events(start) == whole
    assert desk.as_account("ppk").events(start) == evolve(whole, peristiwa=whole.peristiwa[:2])
    for login in ("ppk-lain", "tanpa-peran"):
        assert desk.as_account(login).events(limit=1) == evolve(whole, peristiwa=())
    limited = desk.as_account("ukpbj")
    assert len(whole.peristiwa[1].rincian["tempat"]) == 2
    assert limited.events().peristiwa[1].rincian["tempat"] == ["paket.lokasi"]
    with pytest.raises(NotAllowedError):
        limited.on_event(print)
    with pytest.raises(NotAllowedError) as refused:
        limited.acting_for("ppk", "Cuti").fill(1, "", {"isian.hps": {"nomor": "1"}})
    assert "rincian" not in str(refused.value)


def test_simultaneous_retries_change_a_package_once(address):
    def open_desk():
        office = Office.open(register=address)
        return Desk(lambda: office, lambda: NOW)

    def remove(who):
        return len(open_desk().fill(1, who, {"penyedia[1]": None}, key="a").stored.file["penyedia"])

    desk = open_desk()
    desk.begin(CASE | {"penyedia": [{"nama": f"CV {letter}"} for letter in "ABCD"]}, WHO)
    with ThreadPoolExecutor(3) as pool:
        assert list(pool.map(remove, [WHO] * 3)) == [3, 3, 3]
    assert remove("Budi") == 2  # another caller's key
    desk.closing.cancel(1, WHO, "Batal")
    assert remove(WHO) == 2
    assert list_kinds(desk) == ["paket-dibuat", "paket-diubah", "paket-diubah", "dibatalkan"]


def test_the_guides_callback_prints_what_it_says(own_folder, monkeypatch, capsys):
    blocks = find_blocks("docs/integration/packages.md")
    (code,) = [block.code for block in blocks if block.tested_by == "tests/app/records/test_events.py"]
    monkeypatch.chdir(own_folder.parent)
    exec(code, {})
    assert capsys.readouterr().out.splitlines() == re.findall("# -> (.*)", code)
