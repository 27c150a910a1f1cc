"""What a clerk types for a small purchase in Chromium."""

from playwright.sync_api import expect

from tests.app.web.workflow.purchases import STATIONERY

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
