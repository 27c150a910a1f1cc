"""A page says each problem once, and nothing that its reader cannot act on."""

import pytest
from attrs import evolve
from lxml import html

from pbj_rules.app.packages.awaiting import list_due_findings
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.places import with_values
from pbj_rules.office.checking.repeated_findings import merge_findings
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.app.web.outcomes.tab import Tab

MESSAGES = "//*[@id='temuan' or @id='ragu']//*[self::li or contains(@class, 'pertanyaan')]"
LATE = "2026-11-19"
DATED = ("ba-pemeriksaan-hasil.permohonan_tanggal", "ba-pemeriksaan-hasil.tanggal", "bast.tanggal")


def read_page(client, path):
    return " ".join(html.fromstring(client.get(path).text).xpath("//main")[0].text_content().split())


def test_a_late_delivery_is_said_once(client, desk):
    dates = {f"isian.{place}": LATE for place in (*DATED, "ba-pembayaran.tanggal")}
    case = with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates)
    package = desk.begin(case, WHO)
    both = {"terlambat-tanpa-denda", "pembayaran-tanpa-denda"}
    assert both <= {finding.id for finding in package.findings}
    assert both & {finding.id for finding in package.result.pemeriksaan} == {"pembayaran-tanpa-denda"}

    form = "/tahap?hanya=ba-pemeriksaan-hasil,bast,ba-pembayaran"
    for path in ("", form):
        assert read_page(client, f"/paket/{package.id}{path}").count(" 5 hari") == 1, path


def test_a_covered_error_shows_once_its_cause_has_a_reason(desk):
    terms = SHIPPED.definitions.findings
    case = desk.office().engine.read(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"))
    cause = Pemeriksaan("pembayaran-tanpa-denda", "salah", "Tanpa denda.", tempat=(), dasar=(), alasan=None)
    explained, late = evolve(cause, alasan="Disepakati"), evolve(cause, id="terlambat-tanpa-denda", pesan="Terlambat.")
    assert merge_findings([cause, late], terms, case) == (cause,)
    assert merge_findings([explained, late], terms, case) == (explained, late)
    assert merge_findings([explained, evolve(late, tingkat="periksa")], terms, case) == (explained,)


def test_a_payment_in_the_wrong_year_is_said_once_until_it_has_a_reason(desk):
    dates = {"isian.spk.tanggal": "2026-10-16", "isian.ba-pembayaran.tanggal": "2025-11-17"}
    package = desk.begin(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates), WHO)

    def select_about_payment(findings):
        return [finding for finding in findings if "isian.ba-pembayaran.tanggal" in finding.tempat]

    assert len(select_about_payment(package.findings)) > 1
    (first,) = select_about_payment(list_due_findings(package))
    assert select_about_payment(package.result.pemeriksaan) == [first]
    package = desk.fill(package.id, WHO, {f"alasan.{first.id}": "Dibayar di muka"})
    assert "pembayaran-sebelum-tahun-anggaran" in [finding.id for finding in list_due_findings(package)]


@pytest.mark.parametrize("place", ["bast.tanggal", "ba-pemeriksaan-hasil.permohonan_tanggal"])
@pytest.mark.parametrize("day", ["2025-11-13", "2027-11-12"])
def test_one_mistyped_year_of_a_handover_shows_one_error(desk, place, day):
    dates = {"isian.spk.tanggal": "2026-10-16", f"isian.{place}": day}
    package = desk.begin(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates), WHO)
    (error,) = [finding for finding in list_due_findings(package) if finding.tingkat == "salah"]
    assert day[:4] in error.pesan


def test_the_form_asks_once_about_a_handover_in_the_wrong_year(client, desk):
    dates = {"isian.spk.tanggal": "2026-10-16", "isian.bast.tanggal": "2025-11-13"}
    package = desk.begin(with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates), WHO)
    text = read_page(client, f"/paket/{package.id}/tahap?hanya=ba-pemeriksaan-hasil,bast&periksa=1")
    assert text.count("Apakah maksudnya 13 November 2026?") == 1
    assert "sebelum Tahun Anggaran" not in text


def test_the_form_asks_once_about_a_contract_in_the_next_year(client, desk):
    case = with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), {"isian.spk.tanggal": "2027-10-16"})
    package = desk.begin(case, WHO)
    form = f"/paket/{package.id}/tahap?hanya=spk&periksa=1"
    (message,) = html.fromstring(client.get(form).text).xpath(MESSAGES)
    assert "Apakah maksudnya 16 Oktober 2026?" in message.text_content()
    desk.fill(package.id, WHO, {"alasan.kontrak-melewati-tahun-anggaran": "Kontrak tahun jamak"})
    assert "sebelum kontrak ditandatangani" in read_page(client, form)


@pytest.mark.parametrize(
    ("sample", "paper", "day"),
    [
        ("pengadaan-langsung/spk-lengkap-barang", "hps", "2025-10-02"),
        ("pengadaan-langsung/spk-lengkap-barang", "sppbj", "2027-10-15"),
        ("pengadaan-langsung/spk-lengkap-barang", "spp", "2025-10-16"),
        ("pengadaan-langsung/spk-lengkap-barang", "bast", "2027-11-13"),
        ("pembelian-langsung/pembelian-lengkap-kuitansi", "nota-pesanan", "2027-10-06"),
    ],
)
def test_a_warning_about_a_wrong_year_is_said_once_and_still_needs_its_tick(client, desk, sample, paper, day):
    package = desk.begin(with_values(load_unnumbered(sample), {f"isian.{paper}.tanggal": day}), WHO)
    page = html.fromstring(client.get(f"/paket/{package.id}/tahap?hanya={paper}&periksa=1").text)
    (message,) = [item for item in page.xpath(MESSAGES) if day[:4] in item.text_content()]
    assert message.xpath(".//input[@type='checkbox'][@required][starts-with(@name, 'alasan:')]")


@pytest.mark.parametrize(("day", "is_day_off"), [("5/10/2025", True), ("2/10/2025", False)])
def test_a_doubted_year_does_not_hide_the_day_off(client, desk, day, is_day_off):
    case = load_unnumbered("pengadaan-langsung/spk-lengkap-barang")
    case["isian"]["hps"].pop("tanggal", None)
    package = desk.begin(case, WHO)
    tab = Tab(client)
    tab.open(f"/paket/{package.id}/tahap?hanya=hps").press("Periksa", {"tanggal_naskah": day})
    assert "Apakah maksudnya" in tab.read("*[contains(@class, 'pertanyaan')]")
    assert ("bukan hari kerja" in tab.read("*[@id='ragu']")) == is_day_off
    assert len(tab.find_visible("*[contains(@class, 'pertanyaan')]")) == 1
    assert "Tahun Anggaran" not in tab.read("*[@id='ragu']//li")


RECEIVED = "isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima"


@pytest.mark.parametrize(
    ("received", "check"),
    [
        ("3 lusin", "volume-kurang-tetapi-sesuai"),
        ("3 unit", "volume-kurang-tetapi-sesuai"),
        ("0", "volume-kurang-tetapi-sesuai"),
        ("tiga puluh", "volume-diterima-tak-terhitung"),
        ("36-38 unit", "volume-diterima-tak-terhitung"),
    ],
)
def test_a_short_or_unreadable_quantity_of_a_contract_is_said_once(client, desk, received, check):
    package = desk.begin(
        with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), {RECEIVED: received}), WHO
    )
    shown = [finding.id for finding in list_due_findings(package) if finding.id != "pajak-belum-ditinjau"]
    assert shown == [check]
    form = f"/paket/{package.id}/tahap?hanya=ba-pemeriksaan-hasil,bast,ba-pembayaran&periksa=1"
    assert "Belum dapat diperiksa apakah volume" not in read_page(client, form)


@pytest.mark.parametrize("received", ["tiga puluh", "36-38 unit"])
def test_an_unreadable_quantity_does_not_hide_an_item_that_nobody_inspected(client, desk, received):
    case = with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), {RECEIVED: received})
    case["isian"]["kontrak"]["barang"].append(
        {"uraian": "Meja lobi", "kuantitas": 1, "satuan": "unit", "harga_satuan": 0}
    )
    package = desk.begin(case, WHO)
    shown = {finding.id: finding.pesan for finding in list_due_findings(package)}
    assert received in shown["volume-diterima-tak-terhitung"]
    assert "Meja lobi" in shown["butir-tidak-seluruhnya-diperiksa"]
    form = f"/paket/{package.id}/tahap?hanya=ba-pemeriksaan-hasil,bast,ba-pembayaran&periksa=1"
    assert "Belum dapat diperiksa apakah volume" not in read_page(client, form)


def test_an_absent_value_is_shown_as_no_proposal(client, desk):
    package = desk.begin(load_unnumbered("pembelian-langsung/pembelian-lengkap-kuitansi"), WHO)
    assert "belum direncanakan" not in read_page(client, f"/paket/{package.id}/tahap?hanya=hps&periksa=1")


def test_a_failed_tender_names_no_winner(client, desk):
    package = desk.begin(load_unnumbered("mulai/kuorum-gagal"), WHO)
    text = read_page(client, f"/paket/{package.id}/tahap?hanya=ba-tender-gagal&periksa=1")
    assert "Periksa sebelum terbit" in text
    assert "penyedia terpilih" not in text.lower()
