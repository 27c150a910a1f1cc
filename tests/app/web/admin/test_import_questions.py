"""A table's question holds it on every route until it is answered, and what is open stands first."""

import re

import pytest

from tests.app.web.admin.previews import HPS, Preview
from tests.app.web.editor.forms import Clerk
from tests.app.web.forms import load_sample, open_form
from tests.importing.pastes import ITEMS

MISSED = (ITEMS + "Jumlah||||3500000\n").replace("|", "\t")
BOTH = "Rp3.500.000,00, tetapi butirnya memberi Rp3.360.000,00"


def count_items(desk):
    return len(desk.package(1).stored.file["isian"]["hps"]["rincian"])


@pytest.fixture
def package(desk):
    desk.begin(load_sample("pengadaan-langsung/spk-lengkap-barang"), "Sari")
    desk.fill(1, "Sari", {"isian.hps.rincian": [{"uraian": "Lama", "volume": "1 unit", "harga_satuan": 90_000_000}]})


def upload(client):
    preview = Preview(client, MISSED, HPS).send(ambil="baru")
    yield preview.text
    preview.answer_all().take()


def paste_in_form(client):
    form = open_form(client, "hps")
    refused = form.send("simpan", {"tempel:isian.hps.rincian": MISSED})
    yield refused.text
    refused.send("simpan", {refused.page.xpath("//input[@value='terbaca']/@name")[0]: "terbaca"})


def paste_in_paper(client):
    clerk, sent = Clerk(client, "/paket/1/naskah/hps"), {"tempat": "isian.hps.rincian[1].uraian", "teks": MISSED}
    asked = clerk.does("tempel", **sent).json()
    yield asked["salah"]
    clerk.does("tempel", **sent, jawaban=f"{asked['tanya']}={asked['pilihan'][0][0]}")


@pytest.mark.parametrize("route", [upload, paste_in_form, paste_in_paper])
@pytest.mark.usefixtures("package")
def test_a_missed_total_is_stored_only_after_an_answer(desk, program, route):
    steps = route(program)
    assert BOTH in next(steps)
    assert count_items(desk) == 1
    next(steps, None)
    assert count_items(desk) == 3


@pytest.mark.usefixtures("package")
def test_an_unreadable_price_is_not_called_empty(program):
    preview = Preview(program, MISSED + "Lem\t2\tbotol\t1x00\t\n", HPS)
    report = " ".join(preview.tree.xpath("//dl[@class='yang-datang']")[0].text_content().split())
    assert len(re.findall(r"[Bb]aris 6", report)) == 1
    assert "1x00" in report
    assert "kosong" not in report


@pytest.mark.usefixtures("package")
def test_one_bad_row_gives_one_message_before_what_went_well(program):
    preview = Preview(program, ITEMS.replace("|", "\t") + "Lem\t2\tbotol\t1x00\t#REF!\n", HPS)
    report = " ".join(preview.tree.xpath("//dl[@class='yang-datang']")[0].text_content().split())
    assert re.findall(r"[Bb]aris 5", report) == ["Baris 5"]
    assert report.startswith("1 baris belum dapat diambil")
    assert "3 baris diambil, 0 dilewati, 1 ditolak." in report
