"""The periodic report: packages of every method, the recap, and the report's later copies."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve
from lxml.html import fromstring

from tests.app.packages_in_work import PURCHASE, TENDER, WHO, approve_report, load_unnumbered, read_words
from tests.app.web.workflow.purchases import FIRST, Screen, row
from tests.documents.reading_word import highlighted
from tests.support.answering import issue_stored

YEAR = date(2026, 1, 1), date(2026, 12, 31)
REPORT = "laporan-pelaksanaan-pemilihan"
DRAFT = f"isian.{REPORT}[1]"
COPIES = [f"{REPORT}.{number}" for number in (1, 2, 3)]
SPK = "pengadaan-langsung/spk-lengkap-barang"


@pytest.fixture
def desk(desk):
    return evolve(desk, now=lambda: datetime(2026, 12, 28, 3, tzinfo=UTC))


@pytest.fixture
def purchase(program):
    """A paid purchase of Rp3.330.000, without an HPS."""
    return Screen(program).fill(FIRST | {"tempelan": ""} | row("Kertas A4", "50 rim", "66.600")).issue()


def create_approved(desk):
    number = desk.reports.create(WHO, *YEAR).id
    approve_report(desk, number)
    return number


def read_report(desk, number, copy=COPIES[0]):
    return " ".join(read_words(desk, number, copy, draft=True).split())


@pytest.mark.usefixtures("purchase")
def test_a_small_purchase_is_reported_as_in_the_recap_and_needs_no_hps(desk, program):
    (reported,) = desk.reports.list_rows(*YEAR)
    (paid,) = desk.recap.read(2026).pembayaran
    assert reported["hasil"] == paid.bruto == 3_330_000
    assert reported["penyedia"] == paid.penyedia
    assert "hps" not in reported

    number = create_approved(desk)
    asked = fromstring(program.get(f"/paket/{number}/tahap").text).xpath("//main//@name")
    assert [name for name in asked if name.endswith(".hps")] == []
    assert len([name for name in asked if name.endswith(".masalah[1].uraian")]) == 1

    request = load_unnumbered("laporan-pemilihan/laporan-dikembalikan-lalu-disahkan")["isian"]["surat-permintaan-data"]
    values = {
        f"isian.surat-permintaan-data.{name}": request[name] for name in ("kepada", "data_diminta", "penyampaian")
    }
    values["isian.surat-permintaan-data.tanggal"] = "2026-12-21"
    values["isian.surat-permintaan-data.batas_waktu"] = "2026-12-23"
    values |= {f"isian.{REPORT}[{copy}].tanggal": "2026-12-28" for copy in (1, 2, 3)}
    values[f"isian.{REPORT}[2].salinan"] = [{"nama": "Inspektur"}]
    values[f"isian.{REPORT}[3].salinan"] = [{"nama": "Inspektur"}, {"nama": "Sekretaris Daerah"}]
    desk.fill(number, WHO, values | {f"{DRAFT}.masalah": []})
    desk.paper_sets.issue(number, WHO, ["surat-permintaan-data", *COPIES])
    for copy in COPIES:
        assert highlighted(desk.download(number, copy)) == []
        words = " ".join(read_words(desk, number, copy).split())
        assert "Belum ada hasil pemilihan" not in words
        assert words.count("HPS -") == 3  # its row, its method and its kind
        assert "Efisiensi : Rp0,00" in words


def test_the_approved_report_is_archived_as_the_same_sheet(desk):
    number = create_approved(desk)
    assert [paper.id for paper in desk.package(number).papers if paper.id.startswith(REPORT)] == COPIES[:2]


@pytest.mark.usefixtures("purchase")
def test_the_efficiency_adds_up_beside_a_purchase_without_hps(desk):
    desk.begin(load_unnumbered(SPK), WHO)
    assert (
        "Nilai HPS Paket Tersebut : Rp133.200.000,00 Nilai Hasil Pemilihan : Rp132.090.000,00 "
        "Di Antaranya Tanpa HPS : Rp3.330.000,00 (tidak dihitung dalam efisiensi) Efisiensi : Rp4.440.000,00"
    ) in read_report(desk, create_approved(desk))


def test_a_package_of_every_method_is_reported_or_counted_as_left_out(desk, program):
    reported = {
        PURCHASE: ("Pengadaan Langsung", 22_200_000),
        SPK: ("Pengadaan Langsung", 128_760_000),
        "penunjukan-langsung/penunjukan-lengkap-hak-paten": ("Penunjukan Langsung", 865_800_000),
        "tender-cepat/tender-cepat-lengkap": ("Tender Cepat", 510_600_000),
        TENDER: ("Tender", 2_295_000_000),
        "proses-utama/seleksi-yang-diketik": ("Seleksi", 11_100_000_000),
    }
    for sample in (*reported, "e-purchasing/katalog-lengkap-tanpa-hps", "swakelola/swakelola-tipe-i-lengkap"):
        desk.begin(load_unnumbered(sample), WHO)
    desk.paper_sets.issue(1, WHO, ["penilaian-katalog", "hps", "nota-pesanan"])
    period = date(2020, 1, 1), YEAR[1]
    rows = desk.reports.list_rows(*period)
    assert sorted((entry["metode"], entry["hasil"]) for entry in rows) == sorted(reported.values())

    number = desk.reports.create(WHO, *period).id
    page = program.get(f"/paket/{number}").text
    assert "E-purchasing (1)" in page
    assert "Swakelola (1)" in page
    approve_report(desk, number)
    words = read_report(desk, number)
    assert "Nilai Hasil Pemilihan : Rp14.922.360.000,00 Efisiensi" in words
    assert "[" not in words[words.index("B. Rekapitulasi") : words.index("E. Masalah")]


def test_a_corrected_purchase_counts_once_as_in_the_recap(desk, purchase):
    papers = ["nota-pesanan", "bast-pembelian", "kuitansi"]
    desk.corrections.begin(purchase, WHO, papers[0], "Salah harga", papers[1:])
    desk.fill(purchase, WHO, {"isian.nota-pesanan.rincian[1].harga_satuan": 55_500})
    assert desk.reports.list_rows(*YEAR)[0]["hasil"] == desk.recap.read(2026).jumlah.bruto == 3_330_000
    issue_stored(desk, purchase, WHO, papers)
    assert desk.reports.list_rows(*YEAR)[0]["hasil"] == desk.recap.read(2026).jumlah.bruto == 2_775_000


@pytest.mark.parametrize(
    ("problems", "printed"),
    [([], "Tidak ada masalah"), ([{"uraian": "SPSE padam", "tindak_lanjut": "Jadwal diubah"}], "SPSE padam")],
)
def test_later_copies_follow_a_draft_that_changes_after_approval(desk, problems, printed):
    desk.begin(load_unnumbered(SPK), WHO)
    number = create_approved(desk)
    desk.fill(number, WHO, {f"{DRAFT}.masalah": problems, f"{DRAFT}.daftar_paket[1].nama": "Kursi Rapat"})
    for copy in COPIES[:2]:
        words = read_report(desk, number, copy)
        assert printed in words
        assert "Kursi Rapat" in words
        assert "TAHUN 2026" in words
