"""What a clerk types for a small purchase in Chromium."""

from playwright.sync_api import expect

from tests.app.web.clock import NOW
from tests.app.web.workflow.purchases import STATIONERY

VALUES = {
    "*tanggal": "hari ini",
    "penyedia[1].nama": "Toko Contoh",
    "penyedia[1].pkp": "ya",
    "penyedia[1].npwp": "00.222.333.4-735.000",
    "*.uraian": "Kertas HVS A4 80 gram",
    "*.volume": "100 rim",
    "*.harga_satuan": "55.500",
    "paket.kode_rekening": "5.1.02.01.01.0025",
}
# Above the limit of the Pejabat Pengadaan, with an HPS and a guarantee.
CATALOGUE_VALUES = {
    "*.permohonan_tanggal": "9/10/2026",  # the day after the order
    "isian.bast.tanggal": "9/10/2026",
    "isian.hps.*.harga_satuan": "3 juta",
    "*.harga_satuan": "3.330.000",
    **{place: text for place, text in VALUES.items() if "harga" not in place},
    "paket.hps": "333 juta",
    "paket.tahun_anggaran": str(NOW.year),
    "*.harga": "333 juta",
    "*.nilai": "333 juta",
    "*.jaminan_nilai": "16.650.000",
    "*.npwp": "00.222.333.4-735.000",
    "*.cara_pembelian": "negosiasi",
    "*.asal": "dalam negeri",
    "*.mulai": "hari ini",
    "*.masa_hari": "2",  # the day of the order counts
    "*.volume_diterima": "100 rim",
    "*.sesuai": "ya",
    "*.ba-pembayaran.cara_pembayaran": "LS",
    "*": "Contoh",
}
EVERY_TIME = {
    "Nama toko": "Toko Contoh",
    "Untuk keperluan apa": "Alat tulis kantor",
    "Perangkat daerah": "Dinas Kesehatan",
    "Jenis pengadaan": "barang",
    "Apa yang dibeli": "barang biasa",
    "katalog elektronik": "tidak-tersedia",
    "Tempel tabel": STATIONERY,
    "sudah diterima": "ya",
}
FIRST_TIME = {
    "NPWP atau NIK": "00.222.333.4-735.000",
    "Pengusaha Kena Pajak": "ya",
    "Kode rekening": "5.1.02.01.01.0024",
}


def fill_screen(page, values):
    page.get_by_role("link", name="Belanja kecil").click()
    page.wait_for_load_state()
    for label, text in values.items():
        control = page.get_by_label(label)
        control.select_option(text) if control.evaluate("one => one.tagName") == "SELECT" else control.fill(text)
    expect(page.locator("#pajak")).to_contain_text("Rp7.127.052,00")
    expect(page.locator("#hasil")).not_to_have_attribute("aria-busy", "true")
