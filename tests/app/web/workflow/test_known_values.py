"""What an office has said once is not asked again."""

import shutil

import pytest
from attrs import evolve

from pbj_rules import Desk
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.workflow.beginning import new_package
from tests.app.packages_in_work import WHO, read_words
from tests.app.stage_forms.stages import open_stage
from tests.app.web.admin.settings_forms import connect, submit
from tests.app.web.workflow.known_values import RANK, change_ppk
from tests.app.web.workflow.purchases import FIRST, NOW, Screen
from tests.documents.fields.bidders.tender import INPUTS, load_tender
from tests.support.desk_fixtures import own_desk_for_purchases  # noqa: F401
from tests.support.staff import UNIT


@pytest.fixture
def tender_desk(tmp_path):
    """The desk of an office with one working group."""
    shutil.copy(INPUTS / "profil.yaml", tmp_path)
    return evolve(Desk.open(tmp_path), now=lambda: NOW)


def begin(desk, name):
    return new_package(desk, WHO, nama=name, perangkat_daerah=UNIT, jenis="barang", pagu="850 juta")


@pytest.mark.lama
def test_a_rank_is_typed_once_for_each_person(desk):
    change_ppk(desk)
    client = connect(desk)
    Screen(client).fill(FIRST | {"isian.kuitansi.bukti_pembelian": "N-1"}).fill({RANK: "Penata Rekaan"}).issue()
    number = Screen(client).fill(FIRST | {"isian.kuitansi.bukti_pembelian": "N-2"}).issue()
    assert "Penata Rekaan" in read_words(desk, number, "bast-pembelian")
    laptop = begin(desk, "Laptop").typed
    assert not laptop.pejabat
    assert desk.office().defaults.resolve_official(laptop, "ppk")["pangkat"] == "Penata Rekaan"

    change_ppk(desk, nama="PPK Pengganti", nip="1" * 18)
    assert Screen(client).fill(FIRST).fields[RANK] == ""
    assert "pejabat" not in begin(desk, "Meja").typed.paket["usulan"]


def test_an_abbreviation_reaches_the_numbers_whose_form_is_shown_first(desk):
    desk.settings.change({"nomor": {"pola_naskah": {"nota-pesanan": "027/{urut}/NP/{perangkat_daerah}/{tahun}"}}})
    client, address = connect(desk), f"/kantor/unit?unit={UNIT}"
    refused = submit(client, address, {"singkatan": "Din Kes/1"})
    assert (refused.status_code, "satu kata" in refused.text) == (422, True)
    assert submit(client, address, {"singkatan": "DKK"}).status_code == 200
    assert 'value="DKK"' in client.get(address).text
    screen = Screen(client).fill(FIRST)
    assert "Nomor 027/…/NP/DKK/2026" in screen.text
    screen.send("konsep")
    assert "027/…/NP/DKK/2026" in client.get("/paket/1/tahap?periksa=1").text
    assert desk.issue(1, WHO, "nota-pesanan").nomor == "027/1/NP/DKK/2026"


def test_a_name_of_one_word_takes_no_abbreviation_that_its_numbers_would_ignore(desk):
    client = connect(desk)
    refused = submit(client, "/kantor/unit", {"nama": "Inspektorat", "singkatan": "ITDA"})
    assert (refused.status_code, "ITDA dalam pola nomornya sendiri" in refused.text) == (422, True)
    assert submit(client, "/kantor/unit", {"nama": "Inspektorat", "singkatan": "INSPEKTORAT"}).status_code == 200


def test_the_only_working_group_is_filled_in_on_the_form(tender_desk):
    (group,) = tender_desk.office().profile.kelompok_kerja
    tender_desk.begin(load_tender({"paket.kelompok_kerja": None}), WHO)
    screen = open_stage(connect(tender_desk), "?hanya=bapp")
    assert screen.read("paket.kelompok_kerja") == group
    screen.send("simpan")
    assert tender_desk.package(1).typed.paket["kelompok_kerja"] == group


def test_the_report_takes_an_objection_from_its_issued_answer(tender_desk):
    case = load_tender({"isian.laporan-hasil-pemilihan.sanggah": None})
    for number, paper in enumerate(("sk-pokja", "pengumuman-pemenang", "bahp", "ba-penetapan-pemenang"), 1):
        case["isian"][paper]["nomor"] = f"027/{number}/2026"  # so that the answer can be issued alone
    tender_desk.begin(case, WHO)
    tender_desk.issue(1, WHO, "jawaban-sanggah")
    sheet = Sheet(tender_desk.package(1), "laporan-hasil-pemilihan")
    assert [place for place in sheet.blanks if ".sanggah" in place] == []
    for words in ("CV Bina Jalan", "Peralatan kami memenuhi syarat", "Bukti kepemilikan AMP tidak dilampirkan"):
        assert words in sheet.html
