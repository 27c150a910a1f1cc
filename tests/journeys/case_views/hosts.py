"""A small tender, an empty office, and an application that keeps numbers and records in its own database."""

import json
import re
import shutil
import sqlite3

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import default_profile, samples_directory
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

EXAMPLE = Office.open()
WHO = "Staf"
EARLIER = ["pengumuman-tender", "bapp", "ba-evaluasi", "ba-klarifikasi-negosiasi", "bahp"]
AWARD = "ba-penetapan-pemenang"
FIRST, SECOND, THIRD = "CV Uji Satu", "CV Uji Dua", "CV Uji Tiga"


def build_bidder(number, name):
    price = 895_000_000 + number * 15_000_000
    return {
        "nama": name,
        "npwp": f"0{number}.234.567.8-735.000",
        "alamat": f"Jalan Uji {number}",
        "wakil": {"nama": f"Wakil {number}", "jabatan": "Direktur"},
        "penawaran": {"nomor": f"{number}/P", "tanggal": "2026-04-14", "harga": price, "memenuhi": True},
    }


TENDER = {
    "kasus": "T-1041",
    "sop": "tender-seleksi",
    "tanggal": "2026-04-06",
    "paket": {
        "nama": "Pengadaan Laptop",
        "jenis": "barang",
        "pagu": 1_000_000_000,
        "hps": 980_000_000,
        "perangkat_daerah": "Dinas Kesehatan",
        "kelompok_kerja": "Kelompok Kerja Pemilihan 1",
        "sumber_dana": "APBD 2026",
        "tahun_anggaran": 2026,
        "kode_rup": "5510",
        "kode_tender": "991",
        "kode_rekening": "5.2.02",
        "metode_pemilihan": "Tender, pascakualifikasi, harga terendah",
    },
    "penyedia": [build_bidder(1, FIRST), build_bidder(2, SECOND), build_bidder(3, THIRD)],
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3, "ada_sanggah": False},
    "isian": {
        "jadwal": {"pengumuman": "2026-04-06"},
        "sk-pokja": {"nomor": "4 Tahun 2026", "tanggal": "2026-03-02"},
        "dok-pemilihan": {"nomor": "027/4/DOK/2026", "tanggal": "2026-04-01"},
        "pengumuman-tender": {"uraian_singkat": "Laptop"},
        "bapp": {"waktu": "09.00 WITA", "tanya_jawab": []},
        "ba-klarifikasi-negosiasi": {
            "alasan_tanpa_negosiasi": "harga terendah",
            "klarifikasi": [{"hal": "Garansi", "penjelasan": "Dua tahun", "kesimpulan": "Sesuai"}],
        },
        "bahp": {"hal_khusus": []},
    },
}
SANCTION = {"nama": FIRST, "npwp": "012345678735000", "mulai": "2025-04-26", "selesai": "2026-04-25"}
CHEAPER = with_values(TENDER, {"penyedia[2].penawaran.harga": 900_000_000})
MOVED = with_values(TENDER, {"penyedia[1].alamat": "Jalan Lain 9"})
LISTED = with_values(TENDER, {"penyedia[1].penawaran.memenuhi": None, "daftar_hitam": [SANCTION]})
UNLISTED = {**LISTED, "daftar_hitam": []}


def load_sample(name):
    return load_yaml((samples_directory() / f"{name}.yaml").read_text("utf-8"))


def list_filled_samples():
    names = []
    for file in sorted(samples_directory().glob("*/*.yaml")):
        if "\nisian:" in file.read_text("utf-8"):
            names.append(f"{file.parent.name}/{file.stem}")
    return names


def create_office(folder, settings=""):
    """Return an office that has the example's profile, and no store yet."""
    folder.mkdir(exist_ok=True)
    (folder / "profil.yaml").write_text(f"{default_profile().read_text('utf-8')}\n{settings}\n", "utf-8")
    for picture in default_profile().parent.glob("*.png"):
        shutil.copy(picture, folder)
    return Office.open(folder)


def run_batch(office, case, folder, *options):
    """Return the result that `pbj batch` gives for one case."""
    source, target = folder / "kasus.jsonl", folder / "hasil.jsonl"
    source.write_text(json.dumps(case), "utf-8")
    arguments = ["--kantor", str(get_parts(office).folder), "--out", str(target), "--proses", "1", *options]
    assert main(["batch", str(source), *arguments]) == 0
    return json.loads(target.read_text("utf-8"))


def read_winner(award):
    return re.search(r"(CV Uji \w+) ditetapkan sebagai", whole_text(award.content))[1]


def list_codes(paper):
    return [warning.kode for warning in paper.peringatan]


def catch_code(call, *arguments, **options):
    with pytest.raises(InputError) as raised:
        call(*arguments, **options)
    return raised.value.problems[0].kode


def ask_correction(case, paper):
    return with_values(case, {f"isian.{paper.id}.koreksi": {"nomor": paper.nomor, "sebab": "Salah ketik"}})


class OfficeStore:
    """Leaves numbers and issued papers to the office."""

    def __init__(self, office):
        self.office = office

    def prepare(self, case):
        return self.office.prepare(case)

    def issue(self, case, only=None):
        return self.prepare(case).render(only, final=True)


class Host:
    """Keeps the numbers and records of one case. Each `issue` is one transaction."""

    def __init__(self, office=EXAMPLE):
        self.office = office
        self.database = sqlite3.connect(":memory:", check_same_thread=False)  # any thread may collect it
        self.database.executescript("CREATE TABLE numbers (series, place, number); CREATE TABLE records (record)")

    def __del__(self):
        self.database.close()

    def number(self, letter, new):
        series, place = repr((letter.series, letter.paper, letter.day.year)), repr(letter.place)
        found = self.database.execute("SELECT number FROM numbers WHERE place = ?", [place]).fetchone()
        if found is None and new:
            found = self.database.execute("SELECT count(*) + 1 FROM numbers WHERE series = ?", [series]).fetchone()
            self.database.execute("INSERT INTO numbers VALUES (?, ?, ?)", [series, place, found[0]])
        return found and found[0]

    @property
    def records(self):
        """Newest first, since their order must not matter."""
        return [record for (record,) in self.database.execute("SELECT record FROM records ORDER BY rowid DESC")]

    def prepare(self, case):
        return self.office.prepare(case, issued=self.records, numbers=self.number)

    def issue(self, case, only=None):
        with self.database:
            papers = self.prepare(case).render(only, final=True)
            for paper in papers:
                if paper.record:
                    self.database.execute("INSERT INTO records VALUES (?)", [paper.record])
        return papers
