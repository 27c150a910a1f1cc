"""In Chromium: what a direct procurement by SPK costs the clerk, from the new-package form to payment."""

import pytest
from playwright.sync_api import expect

from tests.app.web.servers import serving
from tests.app.web.stage_clerk import StageClerk

pytestmark = pytest.mark.needs("Chromium")

PACKAGE = {"Nama paket": "Kursi Tunggu", "Perangkat daerah": "Dinas Kesehatan", "Barang": True, "Pagu": "140 juta"}
ANSWERS = {"katalog elektronik": "tidak-tersedia", "yang diundang": "disepakati", "?": "ya"}
CORRECTIONS = {
    "paket.tahun_anggaran": "2026",
}
VALUES = {
    "*.penawaran.tanggal": "14/10/2026",
    "paket.hps": "133.200.000",
    "*.volume*": "40 unit",
    "*.harga_satuan": "3 juta",
    "*.harga": "132 juta",
    "*.harga_negosiasi": "128.760.000",
    "penyedia[1].nama": "CV Contoh Mebel",
    "*.npwp": "00.212.313.5-735.000",
    "*.perpajakan": "patuh",
    "*.masa_hari": "30",
    "*.permohonan_tanggal": "11/11/2026",
    "*.sesuai": "ya",
    "*.pkp": "ya",
    "*].jumlah": "",  # computed
    "isian.hps.ppn": "",
    "paket.sumber_dana": "APBD",
    "isian.bast.tanggal": "12/11/2026",
    "*": "Contoh",
}


def test_a_procurement_by_spk_reaches_payment_with_at_most_45_typed_values(chromium, tmp_path):
    with serving(tmp_path) as address, chromium.new_context(base_url=address.partition("?")[0]) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(address)
        clerk = StageClerk(page, VALUES, ANSWERS, CORRECTIONS, tmp_path / "hari")
        clerk.begin(PACKAGE)
        clerk.choose_method("pengadaan-langsung")
        clerk.work()
        assert {"survei-harga", "undangan-langsung", "ba-hasil-langsung", "spk", "bast"} <= set(clerk.issued)
        assert clerk.issued[-1] == "ba-pembayaran"
        assert (clerk.refusals, clerk.checks) == ([], 7)
        assert len(clerk.typed) <= 45, " ".join(clerk.typed)
        clerk.follow(page.locator("#terbit li a").last)
        expect(page.locator("#lembar")).to_contain_text("Rp128.760.000,00")
