"""Another district, set up from an empty folder through the page alone. Its names are invented."""

import subprocess
from contextlib import contextmanager

from playwright.sync_api import expect

from tests.app.web.clerk import Clerk
from tests.app.web.clock import PBJ

UNIT, GROUP = "Dinas Kesehatan", "Kelompok Kerja Pemilihan 1"
OFFICE = {
    "Nama daerah": "Kabupaten Rimba Jaya",
    "Alamat": "Jalan Meranti 8, Sukarimba",
    "Tempat penandatanganan": "Sukarimba",
    "Zona waktu": "WIB",
    "Laman SPSE": "https://spse.rimbajaya.test",
    "Nomor urut berikutnya": "147",
}
# By the link that adds them.
PEOPLE = (
    ("Kepala Bagian PBJ", "Arif Meranti"),
    ("PA", "Bunga Cendana"),
    ("PPK", "Citra Mahoni"),
    ("PPTK", "Dani Trembesi"),
    ("Bendahara Pengeluaran", "Eka Kenari"),
    ("kelompok kerja", "Fajar Ulin"),
    ("anggota", "Gita Akasia"),
    ("anggota", "Hadi Damar"),
)


@contextmanager
def serve_empty_folder(folder):
    """Yield the address that `pbj serve` prints."""
    command = [*PBJ, "serve", "--kantor", folder, "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield server.stdout.readline().strip()
        finally:
            server.terminate()


def set_up_office(page, people=PEOPLE):
    """Work through the set-up that ``page`` shows, and return the labels of the entered values."""
    clerk = Clerk(page, {}, {})

    def submit(fields, button="Simpan"):
        for label, value in fields.items():
            clerk.enter(page.get_by_label(label, exact=True), label, value)
        clerk.follow(page.get_by_role("button", name=button, exact=True))
        expect(page.locator("main")).to_contain_text("Tersimpan")

    def add(what, fields):
        clerk.follow(page.get_by_role("link", name=f"Tambah {what}", exact=True))
        submit(fields)

    submit(OFFICE, "Siapkan kantor")
    add("perangkat daerah", {"Nama perangkat daerah": UNIT, "Alamat": "Jalan Jati 2, Sukarimba"})
    for number, (role, name) in enumerate(people, 1):
        person = {"Nama": name, "NIP": f"198001012005011{number:03}", "Pangkat": "Penata (III/c)"}
        if role in ("PA", "PPK"):
            person["SK pengangkatan"] = f"Keputusan Bupati Rimba Jaya Nomor {number} Tahun 2026"
        elif role in ("kelompok kerja", "anggota"):
            person["Nomor sertifikat"] = f"PBJ-{number:04}"
        add(role, person)
    return clerk.entered
