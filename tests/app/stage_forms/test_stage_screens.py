"""The stage screens without a browser: what an issue does, and what stops it."""

import pytest
from sqlalchemy import Engine, event
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.store.tables import UNIT_NAMES
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.stage_forms.stages import open_stage
from tests.app.web.application import ADDRESS, create_app
from tests.support.staff import staff_office


@pytest.fixture
def screen(desk, program):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    return open_stage(program)


def test_an_issue_offers_one_file_and_a_second_click_changes_nothing(desk, screen):
    done, revision = screen.send(), desk.package(1).revision
    assert len(desk.package(1).left) == 5
    (link,) = done.page.xpath("//a[contains(@href, 'naskah.zip')]/@href")
    assert screen.client.get(link).content.startswith(b"PK")
    assert screen.send().has("terbit")
    assert desk.package(1).revision == revision


def test_a_value_that_changes_proposals_is_saved_and_shown_first(desk, screen):
    again = screen.send("simpan").post("terbitkan", {"penyedia[1].pkp": "tidak", "dulu": "penyedia[1].pkp=ya"})
    assert again.has("periksa"), again.text
    assert not desk.package(1).left
    assert desk.package(1).stored.file["penyedia"][0]["pkp"] is False


def test_refusals_keep_what_was_typed_and_name_the_cause(desk, screen):
    typed = {"penyedia[1].nama": "Toko <b>Baru</b>", "tempel:isian.hps.rincian": "Kertas\t2 rim\t50.000"}
    refused = screen.send(typed=typed | {"isian.kuitansi.tanggal": "kemarin dulu sekali"})
    assert (refused.status, desk.package(1).revision) == (422, 1)
    assert "Kuitansi: tanggal" in refused.text
    desk.fill(1, "Orang lain", {"penyedia[1].nama": "Toko Lain"})
    stale = screen.send(typed=typed)
    assert stale.status == 409
    for page in (refused, stale):
        assert {name: page.read(name).strip() for name in typed} == typed
    assert not desk.package(1).left


def test_a_cited_paper_and_a_doubtful_date_are_asked_for(desk, screen):
    screen = screen.send("simpan")  # stores the kind of spending
    assert "Kuitansi menyebut nomor Nota pesanan" in screen.send(typed={"naskah": "kuitansi"}).text
    assert "Centang sedikitnya satu" in screen.send(typed={"naskah": []}).text
    asked = screen.send(typed={"isian.kuitansi.tanggal": "2026-12-23"}, tick=False)
    assert "23 Desember 2026, sesudah hari ini" in asked.text
    assert len(asked.list_questions()) == 1
    assert not desk.package(1).left


def test_a_row_is_added_below_the_typed_ones(desk, screen):
    rows = desk.package(1).stored.file["isian"]["hps"]["rincian"]
    added = screen.send("tambah", value="isian.hps.rincian")
    assert desk.package(1).stored.file["isian"]["hps"]["rincian"] == [*rows, {}]
    assert added.has(f"isian.hps.rincian[{len(rows) + 1}].uraian")


def test_an_earlier_supplier_is_copied_and_shown_before_the_issue(desk, program):
    file = load_unnumbered(PURCHASE)
    desk.begin(file | {"kasus": "berikutnya", "penyedia": []}, WHO)
    desk.begin(file, WHO)
    screen = open_stage(program)
    (key,) = screen.page.xpath("//select[@name='pihak:penyedia[1]']/option[2]/@value")
    copied = screen.post("terbitkan", {"pihak:penyedia[1]": key})
    assert copied.page.xpath("//*[@id='pihak-disalin'][not(ancestor::details)]//input[@name='penyedia[1].nama']/@value")
    assert len(copied.page.xpath("//*[@name='penyedia[1].nama']")) == 1
    assert not copied.page.xpath("//details[@id='terisi'][@open]")
    assert copied.send("simpan").read("penyedia[1].nama") == file["penyedia"][0]["nama"]
    assert not desk.package(1).left


def test_another_roles_paper_says_whose_it_is_and_can_be_issued_for_them(desk, monkeypatch):
    staffed = staff_office(Office(desk.office()), monkeypatch)
    names = [one.id for one in staffed.begin(load_unnumbered(PURCHASE), WHO).papers]
    key = staffed.accounts.create_key(next(one.id for one in staffed.accounts.all() if one.login == "ppk"))
    staffed.accounts.separate_duties("administrator")
    own = open_stage(TestClient(create_app(staffed), ADDRESS, headers={"Authorization": f"Bearer {key}"}))
    assert "Nota pesanan tugas Pejabat Pengadaan" in own.text
    assert "nota-pesanan" not in own.page.xpath("//input[@name='naskah'][@checked]/@value")
    refused = own.send("simpan", {"naskah": names}).send()
    assert refused.status == 403
    assert not staffed.package(1).left
    assert refused.send(typed={"alasan_wakil": "Sedang cuti"}).has("terbit")
    acting = {one.issued: one.acting_for for one in staffed.history(1) if one.issued}
    assert (acting["nota-pesanan"], acting["hps"]) == ("Pejabat Pengadaan", "")


def test_the_units_are_not_loaded_again_for_each_paper(screen):
    def count_loads(papers):
        statements.clear()
        page = screen.check({"naskah": papers})
        assert page.has("periksa"), page.text
        return sum(f"FROM {UNIT_NAMES.name}" in statement for statement in statements)

    def record(_connection, _cursor, statement, *_):
        statements.append(statement)

    screen, statements = screen.send("simpan"), []
    papers = screen.page.xpath("//input[@name='naskah']/@value")
    event.listen(Engine, "before_cursor_execute", record)
    try:
        loads = [count_loads(papers[:1]), count_loads(papers)]
    finally:
        event.remove(Engine, "before_cursor_execute", record)
    assert len(papers) == 5
    assert 0 < loads[1] <= loads[0]
