"""The screen of a small purchase without script, and what a clerk types there."""

import re
from datetime import UTC, datetime
from pathlib import Path

from lxml import html

from tests.app.packages_in_work import WHO
from tests.app.web.places import KIND
from tests.support.staff import UNIT

NOW = datetime(2026, 12, 22, 9, 30, tzinfo=UTC)
STATIONERY = Path(__file__).with_name("atk.tsv").read_text("utf-8")
PAPERS = ["nota-pesanan", "bast-pembelian", "kuitansi"]
SHOP = {"penyedia[1].nama": "Toko Contoh", "penyedia[1].pkp": "ya", "penyedia[1].npwp": "00.222.333.4-735.000"}
USUAL = {
    "paket.nama": "Alat tulis",
    "paket.perangkat_daerah": UNIT,
    "paket.jenis": "barang",
    KIND: "barang biasa",
    "fakta.katalog_elektronik": "tidak-tersedia",
    "diterima": "ya",
}
FIRST = SHOP | USUAL | {"paket.kode_rekening": "5.1.02.01.01.0024", "tempelan": STATIONERY}


def row(name, volume, price, at=1):
    return {f"butir.{at}.uraian": name, f"butir.{at}.volume": volume, f"butir.{at}.harga_satuan": price}


class Screen:
    """Sends the form as a browser would, and only through the controls that the page has."""

    def __init__(self, client, path="/belanja"):
        self.client, self.answer = client, client.get(path)

    @property
    def tree(self):
        return html.fromstring(self.answer.text)

    @property
    def fields(self):
        return {name: value or "" for name, value in self.tree.xpath("//main//form")[0].form_values()}

    @property
    def text(self):
        return " ".join(self.tree.xpath("//main")[0].text_content().split())

    def find_question(self, kind):
        """Return the name of the box for the reason that the only question of a kind asks."""
        (name,) = self.tree.xpath("//*[@id='temuan']//input/@name[starts-with(., $start)]", start=f"alasan.{kind}-k")
        return name

    def read_fallback(self, place):
        """Return where the value of an empty input comes from, and that value."""
        tree = self.tree
        return tree.get_element_by_id(f"{place}-petunjuk").text, tree.get_element_by_id(place).get("placeholder")

    def send(self, act="periksa", values=None):
        values = values or {}
        assert values.keys() <= set(self.tree.xpath("//main//@name")), self.text
        self.answer = self.client.post("/belanja", data=self.fields | values | {"aksi": act})
        if self.answer.url.path.endswith("belanja"):
            assert not re.search(r"`|\w_\w|\[\d|isian\.|paket\.\w|nota-pesanan|tidak-tersedia", self.text), self.text
        return self

    def fill(self, values):
        return self.send(values=values)

    def issue(self, values=None):
        self.send("terbit", values)
        assert "naskah terbit" in self.text, self.text
        return int(self.answer.url.path.split("/")[2])


def list_issued(desk, number):
    return [one.id for one in desk.package(number).papers if one.keadaan == "terbit"]


def plan(desk, budget, method="pengadaan-langsung"):
    about = {"nama": "Rencana ATK", "jenis": "barang", "metode": method, "pagu": budget, "kode_rup": "71000001"}
    about |= {"perangkat_daerah": UNIT, "tahun_anggaran": 2026}
    return desk.begin({"kasus": "rencana", "sop": "proses-utama", "tanggal": "2026-12-01", "paket": about}, WHO).id


def draw(client, line, price):
    return Screen(client, f"/belanja?rencana={line}").fill(FIRST | {"tempelan": ""} | row("Kertas", "1 dus", price))
