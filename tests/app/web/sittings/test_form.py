"""The form of a sitting is short, and its check page has four headings."""

import pytest

from tests.app.web.sittings.walker import Walker, load_walk
from tests.support.trials import subset

ORDERED = "isian.nota-pesanan.rincian"


def find_form(reader):
    return reader.page.xpath("//form[@id='tahap'][not(@class='periksa')]")


@pytest.mark.parametrize(
    ("name", "titles"),
    subset(
        [
            ("works", ["Persiapan sampai undangan", "Penawaran sampai kontrak", "Serah terima dan pembayaran"]),
            ("order", ["Katalog sampai surat pesanan", "Serah terima dan pembayaran"]),
        ],
        slice(1),
    ),
)
def test_every_page_of_a_journey_is_plain(reader, name, titles):
    walker, seen = Walker(reader, load_walk(name)).begin(), []
    while walker.take_step():
        assert "dugaan" not in reader.page.text_content().lower()
        if find_form(reader) and "terbit=" not in reader.url:
            seen.append(reader.page.xpath("//h1")[0].text.removeprefix("Formulir: "))
            assert reader.page.xpath("//main//details[not(parent::*[@id='pilihan-naskah'])]/@id") == ["terisi"]
            for words in ("Jumlah harga", "ke-1", "tambah peserta", "hanya tahap ini", "Perlu diperiksa", "027/"):
                assert words not in reader.text
            assert not {"tempel:penyedia", "paket.konsultansi_konstruksi"} & reader.fields.keys()
        elif reader.page.xpath("//*[@id='periksa']"):
            headings = reader.page.xpath("//*[@id='periksa']//h2/text()")
            headings = [heading for heading in headings if heading != "Yang diterima"]  # only a handover has it
            assert headings[:2] == ["Jawaban yang diberikan", "Uang, tenggat, dan pihak"]
            headings = [heading for heading in headings if heading != "Diputuskan menurut aturan"]
            assert headings[2:] in (["Diusulkan program", "Naskah"], ["Naskah"])
            assert not reader.page.xpath("//*[@id='periksa']//*[contains(@class, 'keadaan')]")
            assert not reader.page.xpath("//*[@id='uang-dan-pihak']//@data-usulan")
    assert list(dict.fromkeys(seen)) == titles


@pytest.mark.lama
def test_the_check_page_repeats_the_answers_of_its_sitting(reader):
    walker = Walker(reader, load_walk("works")).begin()
    while len(walker.rounds) < 1 or not reader.page.xpath("//*[@id='periksa']"):
        walker.take_step()
    assert reader.page.xpath("//*[@id='jawaban']//b/text()") == ["disepakati", "disetujui", "tersedia"]


@pytest.mark.lama
def test_marking_all_says_what_it_enters_and_spares_a_rejected_row(new_desk, reader):
    walker = Walker(reader, load_walk("works")).begin()
    rows = "isian.ba-pemeriksaan-hasil.hasil_periksa"
    while f"{rows}[1].mutu" not in reader.fields:
        walker.take_step()
    assert "mutu: baik; sesuai dengan kontrak: ya" in reader.find_button("Tandai semua").text
    assert reader.page.xpath("//*[@name=$name]/@placeholder", name=f"{rows}[1].volume_diterima") == ["200 m2"]

    reader.press("Tandai semua", {f"{rows}[2].mutu": "cukup", f"{rows}[3].sesuai": "tidak"})
    stored = new_desk.package(walker.number).stored.file["isian"]["ba-pemeriksaan-hasil"]["hasil_periksa"]
    cells = [(row.get("volume_diterima"), row.get("mutu"), row["sesuai"]) for row in stored]
    assert cells == [("200 m2", "baik", True), ("160 m2", "cukup", True), (None, None, False)]


def test_a_finding_about_a_total_offers_its_rows(reader):
    walk = load_walk("works")
    walk["baru"] |= {"jenis": "barang", "pagu": "3.398.000"}
    number = Walker(reader, walk).begin().number
    reader.press("Simpan", {"nilai": "tidak-tersedia"}).open(f"/paket/{number}/tahap")
    typed = {
        "penyedia[1].nama": "Toko Pena Uji",
        "penyedia[1].npwp": "01.234.567.4-735.000",
        "penyedia[1].pkp": "ya",
        "paket.kode_rekening": "5.1.02.01.01.0024",
        "isian.belanja.jenis": "barang biasa",
        "isian.bast-pembelian.tanggal": "4/8/2026",
        f"tempel:{ORDERED}": "Uraian\tVolume\tHarga satuan\nKertas\t30 rim\t58.000\nPulpen\t6 lusin\t480.000",
    }
    reader.press("Periksa", typed)
    assert "melebihi pagu" in reader.text
    assert "isian.nota-pesanan.nilai" not in reader.fields
    assert reader.fields[f"{ORDERED}[2].harga_satuan"] == "480.000"

    reader.press("Periksa", {f"{ORDERED}[2].harga_satuan": "48.000"})
    assert "Rp2.028.000" in reader.page.get_element_by_id("uang-dan-pihak").text_content()


@pytest.mark.lama
def test_a_computed_value_gets_its_box_when_somebody_asks_to_change_it(reader):
    walker = Walker(reader, load_walk("works")).begin()
    while len(walker.rounds) < 1 or not reader.page.xpath("//*[@id='periksa']"):
        walker.take_step()
    (link,) = reader.page.xpath("//a[@aria-label='Ubah: Kontrak: cara pembayaran']/@href")
    assert "isian.kontrak.cara_bayar" not in reader.open(f"/paket/{walker.number}/tahap").fields
    assert "isian.kontrak.cara_bayar" in reader.open(link).fields
