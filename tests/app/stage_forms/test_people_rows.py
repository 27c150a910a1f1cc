"""The stage form has a row for every bidder and member, and a correction begins from its task."""

import pytest

from pbj_rules import with_values
from tests.app.stage_forms.awards import RESULTS, WHO
from tests.app.stage_forms.stages import Screen, open_stage
from tests.documents.fields.bidders.tender import load_award
from tests.support.desk_fixtures import desk_with_award  # noqa: F401


def test_the_form_has_a_row_for_each_bid_that_was_counted(desk, client):
    desk.begin(with_values(load_award(), {"penyedia": None}), WHO)
    typed = {}
    for number in range(1, 6):
        typed[f"penyedia[{number}].nama"] = f"CV Peserta {number}"
        typed[f"penyedia[{number}].penawaran.harga"] = f"2.{number}00.000.000"
    screen = open_stage(client)
    assert all(map(screen.has, typed))
    screen = screen.send("simpan", typed)
    assert [one["nama"] for one in desk.package(1).typed.penyedia] == [f"CV Peserta {at}" for at in range(1, 6)]
    assert len(screen.page.xpath("//*[@id='hasil-peserta']//tbody/tr[th]")) == 5


def test_a_bidder_typed_in_a_later_row_is_not_lost(desk, client):
    desk.begin(with_values(load_award(), {"penyedia": None}), WHO)
    screen = open_stage(client).send("simpan", {"penyedia[3].nama": "CV Ketiga"})
    assert (screen.status, screen.read("penyedia[3].nama")) == (422, "CV Ketiga")


def test_a_member_is_added_on_the_form(desk, client):
    desk.begin(with_values(load_award(), {"pejabat.pokja": None, "paket.kelompok_kerja": "Pokja Baru"}), WHO)
    screen = open_stage(client)
    assert "pejabat.pokja[2]" in screen.page.xpath("//button[@name='tambah']/@value")
    screen = screen.send("tambah", {"pejabat.pokja[1].nama": "Ketua Rekaan"}, "pejabat.pokja[2]")
    assert screen.read("pejabat.pokja[2].nama") == ""
    assert "Anggota Pokja ke-2" in screen.text
    assert desk.package(1).stored.file["pejabat"]["pokja"][0]["nama"] == "Ketua Rekaan"


@pytest.mark.lama
def test_a_correction_begins_from_its_task(desk, client):
    desk.begin(with_values(load_award(), RESULTS), WHO)
    assert open_stage(client).send().has("terbit")
    desk.fill(1, WHO, {"penyedia[1].nama": "PT Aspal Nusaa"})
    (correction,) = desk.package(1).corrections
    (form,) = Screen(client, client.get("/paket/1")).page.xpath("//li[contains(@class, 'berikut')]//form")
    screen = Screen(client, client.post(form.action, data=dict(form.form_values())))
    assert {one.naskah for one in correction.papers} <= set(
        screen.page.xpath("//input[@name='naskah'][@checked]/@value")
    )
    screen = screen.send(reason="Salah ketik nama; penyedianya sama")
    assert screen.has("terbit"), screen.text
    assert desk.package(1).corrections == ()
