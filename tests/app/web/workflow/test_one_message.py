"""A page says each problem once, and nothing that its reader cannot act on."""

from attrs import evolve
from lxml import html

from pbj_rules.app.packages.shown_findings import merge_findings
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.places import with_values
from tests.app.packages_in_work import WHO, load_unnumbered

LATE = "2026-11-19"
DATED = ("ba-pemeriksaan-hasil.permohonan_tanggal", "ba-pemeriksaan-hasil.tanggal", "bast.tanggal")


def read_page(client, path):
    return " ".join(html.fromstring(client.get(path).text).xpath("//main")[0].text_content().split())


def test_a_late_delivery_is_said_once(client, desk):
    dates = {f"isian.{place}": LATE for place in (*DATED, "ba-pembayaran.tanggal")}
    case = with_values(load_unnumbered("pengadaan-langsung/spk-lengkap-barang"), dates)
    package = desk.begin(case, WHO)
    found = {finding.id for finding in package.result.pemeriksaan}
    assert {"terlambat-tanpa-denda", "pembayaran-tanpa-denda"} <= found  # a program still gets both

    form = "/tahap?hanya=ba-pemeriksaan-hasil,bast,ba-pembayaran"
    for path in ("", form):
        assert read_page(client, f"/paket/{package.id}{path}").count(" 5 hari") == 1, path


def test_a_warning_that_an_office_made_an_error_is_never_covered():
    terms = SHIPPED.definitions.findings
    unfined = Pemeriksaan(id="pembayaran-tanpa-denda", tingkat="salah", pesan="Tanpa denda.", tempat=(), dasar=(), alasan=None)
    late = evolve(unfined, id="terlambat-tanpa-denda", pesan="Terlambat.")
    assert merge_findings([unfined, late], terms) == [unfined, late]
    assert merge_findings([unfined, evolve(late, tingkat="periksa")], terms) == [unfined]


def test_an_absent_value_is_shown_as_no_proposal(client, desk):
    package = desk.begin(load_unnumbered("pembelian-langsung/pembelian-lengkap-kuitansi"), WHO)
    assert "belum direncanakan" not in read_page(client, f"/paket/{package.id}/tahap?hanya=hps&periksa=1")


def test_a_failed_tender_names_no_winner(client, desk):
    package = desk.begin(load_unnumbered("mulai/kuorum-gagal"), WHO)
    text = read_page(client, f"/paket/{package.id}/tahap?hanya=ba-tender-gagal&periksa=1")
    assert "Periksa sebelum terbit" in text
    assert "penyedia terpilih" not in text.lower()
