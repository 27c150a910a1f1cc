"""A purchase is found by its items, printed as a set and repeated; and the page raises no false alarm about it."""

import io
import re
import zipfile
from datetime import timedelta

import pytest
from attrs import evolve

from pbj_rules.values.formatting import tanggal_panjang
from tests.app.packages_in_work import read_words
from tests.app.web.sittings.conftest import NOW, connect
from tests.app.web.sittings.walker import UNIT, Walker, load_walk
from tests.support.staff import PASSWORD
from tests.support.trials import subset

PURCHASE = {
    "penyedia[1].nama": "Toko Pena Uji",
    "penyedia[1].npwp": "01.234.567.4-735.000",
    "penyedia[1].pkp": "ya",
    "paket.nama": "Belanja ATK November",
    "paket.jenis": "barang",
    "isian.belanja.jenis": "barang biasa",
    "diterima": "ya",
    "paket.kode_rekening": "5.1.02.01.01.0029",
    "fakta.katalog_elektronik": "tidak-tersedia",
    "tanggal": "9/11/2026",
    "tempelan": "Uraian\tVolume\tHarga satuan\nKertas HVS A4\t30 rim\t58.000",
}
LOCAL_TAX = "isian.kuitansi.pajak_daerah"
CATERING = PURCHASE | {
    "penyedia[1].nama": "Katering Dapur Uji",
    "penyedia[1].pkp": "tidak",
    "penyedia[1].perorangan": "ya",
    "paket.jenis": "jasa-lainnya",
    "isian.belanja.jenis": "jasa boga",
    "isian.kuitansi.pph_persen": "2,5",
    "tempelan": "Uraian\tVolume\tHarga satuan\nNasi kotak\t50 kotak\t35.000",
}


def buy(reader, typed):
    reader.open("/belanja").press("Periksa", typed).press("Terbitkan")
    assert "naskah terbit" in reader.text
    return int(re.search(r"/paket/(\d+)", reader.url)[1])


def list_found(reader, query):
    return reader.open(f"/?{query}").page.xpath("//a[@class='nama']/text()")


def test_the_page_of_a_package_names_shop_and_payment_and_prints_all(reader):
    reader.open(f"/paket/{buy(reader, PURCHASE)}")
    assert "Penyedia Toko Pena Uji · Dibayar Rp1.740.000,00 pada 9 November 2026" in reader.text
    (link,) = reader.page.xpath("//*[@id='cetak']/a[contains(@href, 'naskah.zip')]/@href")
    with zipfile.ZipFile(io.BytesIO(reader.client.get(link).content)) as papers:
        assert papers.namelist() == ["01-nota-pesanan.docx", "02-bast-pembelian.docx", "03-kuitansi.docx"]


def test_an_unfinished_package_prints_with_or_without_its_drafts(reader):
    reader.open(f"/paket/{buy(reader, PURCHASE | {'diterima': 'tidak'})}")
    assert "Dibayar" not in reader.text
    links = reader.page.xpath("//*[@id='cetak']/a/@href")
    assert links[0].endswith("hanya=nota-pesanan")
    assert links[-1].endswith("kuitansi")


def test_search_finds_a_purchase_by_its_items(reader):
    buy(reader, PURCHASE)
    for words in ("Kertas HVS", "hvs a4", "pena kertas"):
        assert list_found(reader, f"cari={words}") == ["Belanja ATK November"]
    assert list_found(reader, "cari=toner") == []


def test_search_finds_no_secret_item(new_desk, reader):
    buy(reader, PURCHASE)
    secret = "rahasia:\n  pesanan: {nama: pesanan, peran: [ppk], naskah: [nota-pesanan]}\n"
    (new_desk.office().folder / "wewenang.yaml").write_text(secret, "utf-8")
    for role in ("administrator", "ppk", "bendahara"):
        new_desk.accounts.add(role, role, PASSWORD, [role], [UNIT], [])
    new_desk.accounts.separate_duties("administrator")
    keys = {account.login: new_desk.accounts.create_key(account.id) for account in new_desk.accounts.all()}
    assert list_found(connect(new_desk, keys["ppk"]), "cari=HVS") == ["Belanja ATK November"]
    assert list_found(connect(new_desk, keys["bendahara"]), "cari=HVS") == []
    assert list_found(connect(new_desk, keys["bendahara"]), "cari=ATK") == ["Belanja ATK November"]


def test_a_purchase_is_repeated_on_its_own_screen(new_desk, reader):
    reader.open(f"/paket/{buy(reader, PURCHASE)}")
    (link,) = reader.page.xpath("//a[contains(., 'seperti ini')]/@href")
    shown = reader.open(link).fields
    assert (shown["penyedia[1].nama"], shown["paket.kode_rekening"]) == ("Toko Pena Uji", "5.1.02.01.01.0029")
    assert [shown[f"butir.1.{column}"] for column in ("volume", "harga_satuan")] == ["30 rim", "58.000"]
    assert (shown["tanggal"], shown["diterima"]) == ("", "")

    reader.press("Periksa", {"paket.nama": "ATK Desember", "butir.1.volume": "10 rim", "diterima": "ya"})
    reader.press("Terbitkan")
    receipt = read_words(new_desk, 2, "kuitansi")
    assert "Rp580.000" in receipt
    assert "November" not in receipt


def test_a_repeated_purchase_is_offered_its_tax_rates(reader):
    shown = reader.open(f"/belanja?seperti={buy(reader, CATERING | {LOCAL_TAX: '10%'})}").fields
    assert (shown[LOCAL_TAX], shown["isian.kuitansi.pph_persen"]) == ("10%", "2,5")


@pytest.mark.parametrize(
    ("paid", "is_asked"), subset([(2_510_000, False), (2_500_000, True), (2_510_100, True)], slice(1))
)
def test_a_small_bill_may_be_rounded_down(new_desk, reader, paid, is_asked):
    items = {"tempelan": "Uraian\tVolume\tHarga satuan\nKertas\t37 rim\t67.850"}
    reader.open("/belanja").press("Periksa", PURCHASE | items).press("Simpan sebagai konsep")
    assert "undangan" not in reader.open("/paket/1/tahap").text
    findings = new_desk.fill(1, "Staf", {"isian.kuitansi.jumlah_pembayaran": paid}).result.pemeriksaan
    assert any("potongan harga" in finding.pesan for finding in findings) == is_asked


def test_a_mistyped_price_leaves_the_form_open(new_desk, reader):
    walk = load_walk("works")
    walker = Walker(reader, walk).begin()
    while not reader.page.xpath("//input[@name='naskah'][@checked]"):
        walker.take_step()
    pasted = walk["isian"]["tempel:isian.hps.rincian"].replace("450.000", "4.500.000")
    reader.press("Periksa", {"tempel:isian.hps.rincian": pasted})
    assert "Pengadaan Langsung tidak dapat dipakai" in reader.text
    assert reader.fields["tempel:isian.hps.rincian"].strip() == pasted
    assert "hps" in new_desk.package(walker.number).produced


@pytest.mark.parametrize(("name", "rounds"), subset([("works", 2), ("order", 1)], slice(1, 2)))
def test_an_issued_contract_is_late_after_its_last_day(new_desk, reader, name, rounds):
    walker = Walker(reader, load_walk(name)).begin()
    while len(walker.rounds) < rounds:
        walker.take_step()
    assert len(list_found(reader, "tenggat=terlambat")) == 1
    (task, *_) = new_desk.search().kasus[0].pekerjaan
    assert tanggal_panjang(task.batas) in read_words(new_desk, 1, walker.rounds[-1][-1])
    reader.open("/paket/1")
    walker.finish()
    assert list_found(reader, "tenggat=terlambat") == []


def test_the_local_tax_takes_a_percentage(new_desk, reader):
    reader.open("/belanja").press("Periksa", CATERING | {LOCAL_TAX: "10%"})
    assert "Pajak daerah dipotong Rp175.000,00" in reader.text
    assert reader.fields[LOCAL_TAX] == "10%"
    reader.press("Terbitkan")
    assert "Rp175.000" in read_words(new_desk, 1, "kuitansi")


def test_the_local_tax_takes_a_percentage_on_a_paper_too(new_desk, reader):
    reader.open("/belanja").press("Periksa", CATERING).press("Simpan sebagai konsep")
    reader.open(f"/paket/1/tahap?hanya=kuitansi&p={LOCAL_TAX}").press("Simpan", {LOCAL_TAX: "10 %"})
    assert "Rp175.000" in read_words(new_desk, 1, "kuitansi")


def test_a_local_tax_that_looks_like_a_rate_is_questioned(reader):
    reader.open("/belanja").press("Periksa", CATERING | {LOCAL_TAX: "10"})
    assert "Bila maksudnya tarif, tulis dengan tanda persen" in reader.text
    assert reader.press("Terbitkan").status == 422


def test_the_missing_blacklist_is_told_at_home_and_not_on_every_purchase(new_desk, reader):
    reader.open("/belanja").press("Periksa", PURCHASE)
    assert "daftar hitam" not in reader.text.lower()
    assert "belum mengimpor daftar hitam" in reader.open("/").text

    reader.open("/belanja").press("Periksa", PURCHASE).press("Simpan sebagai konsep")
    order = new_desk.issue(1, "Staf", "nota-pesanan")
    assert any("daftar_hitam" in warning.tempat for warning in order.peringatan)


def test_a_planned_day_is_never_late(reader):
    number = buy(reader, PURCHASE | {"diterima": "tidak"})
    assert "Terlambat:" not in reader.open(f"/paket/{number}").text
    assert "Rencana 10 November 2026" in reader.text
    assert "Terlambat:" not in reader.open("/").text
    assert list_found(reader, "tenggat=terlambat") == []
    assert "isian.bast-pembelian.tanggal" in reader.open(f"/paket/{number}/tahap").fields


def test_a_typed_day_is_late_once_it_has_passed(new_desk, reader):
    number = buy(reader, PURCHASE | {"diterima": "tidak"})
    new_desk.fill(number, "Staf", {"isian.bast-pembelian.tanggal": NOW.date().isoformat()})
    assert "Terlambat:" not in reader.open(f"/paket/{number}").text
    later = connect(evolve(new_desk, now=lambda: NOW + timedelta(days=1)))
    assert "Terlambat: 30 Desember 2026" in later.open(f"/paket/{number}").text
    assert list_found(later, "tenggat=terlambat") == ["Belanja ATK November"]


@pytest.mark.lama
def test_a_rounded_bill_is_paid_without_a_reason(reader):
    walk = load_walk("works")
    walk["isian"]["penyedia[1].penawaran.harga_negosiasi"] = "185.300.000"
    assert Walker(reader, walk).begin().finish().rounds[-1][-1] == "ba-pembayaran"
