"""A contract's last stage: short volumes, late work, and tables with nothing to list."""

import pytest

from pbj_rules import with_values
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.app.stage_forms.stages import open_stage
from tests.documents.fields.payments import prepare
from tests.office.outside_events import LATE, LETTER
from tests.support.internals import get_view

SHORT, UNFINED = "pembayaran-melebihi-yang-diterima", "pembayaran-tanpa-denda"
DEFECTS = "isian.bast-pertama.cacat_kecil"
ADDENDUM = {"isian.adendum-kontrak": None}


def receive(volume, changes, name="Kursi"):
    row = {"uraian": name, "volume_kontrak": "100 unit", "volume_diterima": volume, "mutu": "baik", "sesuai": True}
    return prepare("09", {"isian.ba-pemeriksaan-hasil.hasil_periksa": [row], **changes})


def list_said(prepared):
    return [one.pesan for one in get_view(prepared).findings if one.id == SHORT]


@pytest.mark.parametrize("price", [1_110_000, 1_000_000])  # with and without VAT
def test_a_payment_is_told_the_value_of_what_was_received(price):
    prepared = receive("95", {**ADDENDUM, "isian.kontrak.barang[1].harga_satuan": price})
    assert "bernilai Rp105.450.000" in list_said(prepared)[0]
    assert SHORT in [one.id for one in prepared.form("ba-pembayaran").findings]
    assert SHORT not in [one.id for one in prepared.form("ba-pemeriksaan-hasil").findings]


def test_an_addendum_or_a_typed_amount_settles_it():
    less = {"isian.adendum-kontrak.volume[1].menjadi": 95, "isian.adendum-kontrak.volume[1].harga_satuan": 1_110_000}
    assert not list_said(receive("95", less))
    typed = receive("95", {**ADDENDUM, "isian.ba-pembayaran.bruto": 105_450_000})
    assert [one.tingkat for one in get_view(typed).findings if one.id == SHORT] == ["periksa"]
    assert "salah" in [
        one.tingkat for one in receive("95", {**ADDENDUM, "isian.ba-pembayaran.bruto": 111_000_000}).findings
    ]
    assert not list_said(receive("lengkap", ADDENDUM))


def test_a_shortfall_without_a_price_still_holds_the_payment():
    assert "tidak dapat dihitung" in list_said(receive("95", ADDENDUM, "Bangku"))[0]


def test_an_unfined_delay_holds_only_the_payment():
    (finding,) = (one for one in prepare("04d").findings if one.id == UNFINED)
    assert (finding.tingkat, "20 hari" in finding.pesan) == ("salah", True)
    assert all(place.startswith("isian.ba-pembayaran.") for place in finding.tempat)


def begin(desk, values):
    desk.begin(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-konstruksi-diulang"), values), WHO)


def test_late_work_offers_a_reason_and_the_penalty_paper(desk, program):
    begin(desk, {**LATE, LETTER: "2026-12-14"})
    screen = open_stage(program, "?hanya=ba-pembayaran")
    screen = screen.send("simpan", {"tanggal_naskah": ""})  # on its planned days, as the clock is far behind
    assert screen.has(f"alasan:{UNFINED}")
    (paper,) = screen.page.xpath("//button[@name='tambah_naskah']/@value")
    added = screen.send("tambah_naskah", value=paper)
    assert not added.has(f"alasan:{UNFINED}")
    assert paper in added.page.xpath("//input[@name='naskah'][@checked]/@value")
    assert "1.924.324" in program.get(f"/paket/1/naskah/{paper}").text


def test_a_table_is_answered_with_none(desk, program):
    begin(desk, {DEFECTS: None})
    screen = open_stage(program, "?hanya=bast-pertama")
    assert "Tidak ada pekerjaan yang masih diperbaiki" in screen.text
    (place,) = screen.page.xpath("//input[@name='tanpa_butir']/@value")
    assert screen.send("simpan", {"tanpa_butir": place, f"{place}[1].uraian": "Cat ulang"}).status == 422
    assert not screen.send("simpan", {"tanpa_butir": place}).has("kosong")
    assert desk.package(1).stored.file["isian"]["bast-pertama"]["cacat_kecil"] == []
