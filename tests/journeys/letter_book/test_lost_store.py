"""An office that has written its store never starts an empty one by itself."""

import json
import shutil
from functools import partial

import pytest

from pbj_rules import Desk, InputError, Office, Offices
from pbj_rules.cli.main import main
from pbj_rules.office import location
from pbj_rules.office.backup import back_up, restore
from tests.journeys.letter_book.office import WHO, list_codes, make_purchase, open_client, open_desk
from tests.support.answering import answer_case
from tests.support.trials import subset

MISSING = "buku register nomor tidak ditemukan"


def write_case(folder, case):
    file = folder.parent / f"{case['kasus']}.json"
    file.write_text(json.dumps(case))
    return str(file)


def by_library(folder, case):
    Office.open(folder).render(case, final=True)


def by_offices(folder, case):
    Offices(folder.parent)[folder.name].render(case, final=True)


def by_desk(folder, case):
    desk = Desk.open(folder)
    package = desk.begin(case, WHO)
    desk.paper_sets.issue(package.id, WHO, [paper.id for paper in package.papers])


def by_command(folder, case, *options):
    out = str(folder.parent / case["kasus"])
    if main(["run", write_case(folder, case), "--kantor", str(folder), "--final", "--out", out, *options]):
        raise InputError.of(MISSING)


def by_named_register(folder, case):
    by_command(folder, case, "--register", str(folder / "berkas.sqlite"))


def lose_store(folder):
    for file in folder.glob("berkas.sqlite*"):
        file.unlink()


ROUTES = [by_library, by_offices, by_desk, by_command, by_named_register]
PAIRS = [(first, second) for first in ROUTES for second in ROUTES]


@pytest.mark.parametrize(("first", "second"), subset(PAIRS, [(by_command, by_desk), (by_desk, by_command)]))
def test_every_route_notices(folder, first, second, capsys):
    first(folder, make_purchase("a"))
    lose_store(folder)
    with pytest.raises(InputError, match=MISSING) as refusal:
        second(folder, make_purchase("b"))
    told = f"{refusal.value} {capsys.readouterr().err}"
    assert "pbj restore" in told
    assert "hapus simpanan.json" in " ".join(told.split())
    assert not (folder / "berkas.sqlite").exists()


@pytest.mark.parametrize("is_emptied", [False, True])
def test_the_program_that_made_the_store_notices_too(folder, is_emptied):
    office = Office.open(folder)
    office.render(make_purchase("a"), final=True)
    lose_store(folder)
    if is_emptied:
        (folder / "berkas.sqlite").touch()
    with pytest.raises(InputError, match=MISSING):
        office.render(make_purchase("b"), final=True)


def test_the_refusals_two_ways_out_work(folder):
    by_library(folder, make_purchase("a"))
    back_up(Office.open(folder), folder.parent / "cadangan.sqlite")
    lose_store(folder)
    restore(folder.parent / "cadangan.sqlite", folder)
    issue = partial(Office.open(folder).render, final=True)
    checked = answer_case(make_purchase("b"), issue)  # a restored office doubts its next number
    assert issue(checked)[0].nomor == "000.3/004/DISDIK/2026"
    lose_store(folder)
    (folder / "simpanan.json").unlink()
    assert Office.open(folder).render(make_purchase("c"), final=True)[0].nomor == "000.3/001/DISDIK/2026"


@pytest.mark.parametrize("unit", ["Dinas Pendidikan", "Dinas Lain"])
def test_deciding_drafting_and_a_hosts_register_need_no_store(folder, unit):
    by_library(folder, make_purchase("a"))
    lose_store(folder)
    office, case = Office.open(folder), make_purchase("b")
    case["paket"]["perangkat_daerah"] = unit
    assert office.prepare(case).result.status == "selesai"
    assert all("simpanan-tak-terbaca" in list_codes(draft) for draft in office.prepare(case).render())
    file = write_case(folder, case)
    for command in ("run", "review"):
        assert main([command, file, "--kantor", str(folder), "--out", str(folder.parent / command)]) == 0
    (order,) = office.prepare(make_purchase("c"), numbers=lambda *_: 7).render(["nota-pesanan"], final=True)
    assert order.nomor == "000.3/007/DISDIK/2026"
    assert not (folder / "berkas.sqlite").exists()


def test_what_writes_no_own_store_remembers_none(folder):
    Office.open(folder).render(make_purchase("a"))
    Office.open(folder).prepare(make_purchase("a"), numbers=lambda *_: 7).render(["nota-pesanan"], final=True)
    by_command(folder, make_purchase("a"), "--register", str(folder.parent / "lain.sqlite"))
    assert [file.name for file in folder.iterdir()] == ["profil.yaml"]


def test_a_moved_office_goes_on(folder):
    by_library(folder, make_purchase("a"))
    moved = shutil.move(folder, folder.parent / "pindah")
    assert Office.open(moved).render(make_purchase("b"), final=True)[0].nomor == "000.3/004/DISDIK/2026"


def test_a_folder_that_takes_no_note_still_issues(folder, monkeypatch):
    def refuse(*_files, **_options):
        raise InputError.of("folder hanya dapat dibaca")

    monkeypatch.setattr(location, "write_files", refuse)
    by_library(folder, make_purchase("a"))
    assert len(Office.open(folder).numbers()) == 3


def test_a_register_that_was_brought_over_is_remembered(folder):
    by_library(folder, make_purchase("a"))
    new = folder.parent / "baru"
    assert main(["init", str(new), "--register", str(folder / "berkas.sqlite")]) == 0
    lose_store(new)
    with pytest.raises(InputError, match=MISSING):
        Office.open(new).numbers()


def test_the_page_and_the_check_say_what_to_do(folder, capsys):
    by_library(folder, make_purchase("a"))
    client = open_client(open_desk(folder, "2026-12-01"))
    assert client.get("/").status_code == 200
    lose_store(folder)
    page = client.get("/")
    assert (page.status_code, str(folder) in page.text) == (503, False)
    assert main(["check", "--kantor", str(folder)]) == 0
    for told in (page.text, capsys.readouterr().out):
        assert "pbj restore" in told
        assert "hapus simpanan.json" in told


def test_a_running_desk_starts_afresh_once_the_note_is_deleted(folder):
    by_library(folder, make_purchase("a"))
    desk = Desk.open(folder)
    assert desk.series().buku
    lose_store(folder)
    with pytest.raises(InputError, match=MISSING):
        desk.series()
    (folder / "simpanan.json").unlink()
    assert desk.begin(make_purchase("b"), WHO).id == 1
