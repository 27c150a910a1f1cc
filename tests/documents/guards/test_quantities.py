"""A negative quantity stops a paper, and a zero or a part of a countable thing asks."""

import pytest

from pbj_rules import Office, with_values
from tests.app.web.forms import load_sample
from tests.documents.guards.cases import issue_doubted, issue_paper, list_findings, list_stops
from tests.office.hosting.cases import read_text

VOLUME = "isian.nota-pesanan.rincian[1].volume"
ARRIVED = "isian.bast-pembelian.rincian[1].volume"
DAY = "2026-09-02"


def buy(volume, values=None):
    package = {"nama": "Bahan", "jenis": "barang", "metode": "pengadaan-langsung", "pagu": 9_000_000}
    package |= {"perangkat_daerah": "Dinas Kesehatan", "kode_rekening": "5.1.02.01.01.0024", "sumber_dana": "APBD"}
    items = [
        {"uraian": "Pasir", "volume": volume, "harga_satuan": 250_000},
        {"uraian": "Semen", "volume": "50 sak", "harga_satuan": 60_000},
    ]
    case = {
        "kasus": "bahan",
        "sop": "pembelian-langsung",
        "regulasi": "berlaku",
        "tanggal": DAY,
        "paket": package | {"tahun_anggaran": 2026},
        "penyedia": [{"nama": "CV Contoh", "npwp": "00.222.333.4-735.000", "pkp": True, "perorangan": False}],
        "fakta": {"katalog_elektronik": "tidak-tersedia"},
        "isian": {"nota-pesanan": {"tanggal": DAY, "rincian": items}, "belanja": {"jenis": "barang biasa"}},
    }
    return with_values(case, values or {})


def list_doubted(case):
    return [place for name, _, place in list_findings(case) if name == "volume-tidak-wajar"]


def test_a_fraction_is_paid_whole():
    assert "Rp625.000,00" in read_text(issue_paper(buy("2½ m3"), "nota-pesanan"))


@pytest.mark.parametrize("volume", ["-5 rim", "2 setengah sak", "2 ribu lembar", "2 1/2"])
def test_a_negative_or_unreadable_one_stops(volume):
    assert VOLUME in list_stops(buy(volume), "nota-pesanan")


@pytest.mark.parametrize("volume", ["0 buah", "15,5 kursi", "2,5 orang x 2 bulan", "10%"])
def test_a_zero_or_a_part_of_a_thing_asks(volume):
    assert volume in read_text(issue_doubted(buy(volume), "nota-pesanan"))


@pytest.mark.parametrize("volume", ["2,5 m3", "0,5 ton", "1,5 orang bulan", "3 orang x 1,5 hari", "2,5", "12 kursi"])
def test_a_measure_may_have_a_fraction(volume):
    assert list_doubted(buy(volume)) == []


@pytest.mark.parametrize(
    ("ordered", "arrived", "doubted"), [("20 buah", "15,5", [ARRIVED]), ("20 m3", "15,5", []), ("20 buah", "0", [])]
)
def test_what_arrives_is_counted_in_the_orders_unit(ordered, arrived, doubted):
    assert list_doubted(buy(ordered, {ARRIVED: arrived})) == doubted


def test_an_account_code_without_a_figure_is_doubted():
    found = list_findings(buy("2 m3", {"paket.kode_rekening": "abc"}))
    assert ("nomor-identitas-tidak-utuh", "periksa", "paket.kode_rekening") in found


@pytest.mark.parametrize(
    ("ordered", "received", "check"),
    [
        ("masing-masing 5 eksemplar", "masing-masing 3 eksemplar", "volume-kurang-tetapi-sesuai"),
        ("sebanyak 5 eksemplar", "sebanyak 3 eksemplar", "volume-tidak-wajar"),
        ("sebanyak 5 eksemplar", "sebanyak 5 eksemplar", None),
    ],
)
def test_quantities_that_cannot_be_compared_do_not_pass_as_equal(ordered, received, check):
    row = "isian.ba-pemeriksaan-hasil.hasil_periksa[1]"
    case = load_sample("proses-utama/seleksi-yang-diketik")
    findings = Office.open().check(
        with_values(case, {f"{row}.volume_kontrak": ordered, f"{row}.volume_diterima": received})
    )
    assert [finding.id for finding in findings if finding.id.startswith("volume-")] == ([check] if check else [])
