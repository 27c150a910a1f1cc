"""The HPS of something that is exempt from VAT has none."""

import pytest

from pbj_rules import Office
from tests.support.internals import get_view

OFFICE = Office.open()


def prepare(bought, **package):
    rows = [{"uraian": "Nasi kotak", "volume": "360 kotak", "harga_satuan": 35_000}]
    case = {"kasus": "konsumsi", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": "2026-09-21"}
    case["paket"] = {"nama": "Belanja jasa boga", "jenis": "jasa-lainnya", "metode": "pengadaan-langsung"}
    case["paket"] |= {"pagu": 15_000_000, **package}
    case["fakta"] = {"katalog_elektronik": "tidak-tersedia"}
    case["isian"] = {"hps": {"rincian": rows}, "belanja": {"jenis": bought} if bought else {}}
    return OFFICE.prepare(case)


def read_vat(prepared):
    return get_view(prepared).render_drafts(["hps"])[0].context["ppn"]


def list_findings(prepared):
    return [(finding.id, finding.tingkat) for finding in prepared.findings if "PPN" in finding.pesan]


def test_catering_has_no_vat_and_no_warning():
    prepared = prepare("jasa boga", hps=12_600_000)
    assert (read_vat(prepared), list_findings(prepared)) == (0, [])


def test_a_total_that_was_stated_with_vat_is_only_asked_about():
    prepared = prepare("jasa boga", hps=13_986_000)
    assert read_vat(prepared) == 1_386_000
    assert list_findings(prepared) == [("jenis-belanja-belum-dipastikan", "periksa")]


@pytest.mark.parametrize("bought", ["jasa biasa", None])
def test_a_name_alone_exempts_nothing(bought):
    prepared = prepare(bought, hps=13_986_000)
    assert read_vat(prepared) == 1_386_000
    (estimate,) = prepared.render(["hps"])
    assert "isian.belanja.jenis" not in (*estimate.kosong, *estimate.usulan)
