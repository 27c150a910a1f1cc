"""One office with all of the manual's customisations at once. None of them concerns a sample or a walk."""

import json
import shutil

import yaml

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import templates_directory
from tests.journeys.own_material.offices import build_template
from tests.support.yaml_files import load_yaml

LATER_AMENDMENT = """
sejak: 2029-01-01
dasar_hukum: Peraturan Bupati Nomor 5 Tahun 2028
parameter: [{id: kuorum_penawaran, nilai: 2}, {id: masa_sanggah_hari, nilai: 7}, {id: ambang_pa_umum, nilai: 1000000}]
pemeriksaan: [{id: hps-melebihi-pagu, tingkat: periksa}, {id: naskah-bertanggal-hari-libur, hapus: semua}]
fakta: [{id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: "Apakah Sekda setuju?"}]
sop:
  - sop: tender-seleksi
    baris:
      - label: 11z
        kegiatan: Sekretaris Daerah memeriksa hasil pemilihan
        waktu: 2 hari kerja
        keputusan:
          - id: persetujuan-sekda
            judul: Persetujuan Sekda
            cabang:
              - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya}
              - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "11"}
"""
AMENDMENT_IN_FORCE = """
sejak: 2020-04-01
dasar_hukum: Peraturan Bupati Nomor 30 Tahun 2020
isian_kasus: [{id: paket.zona, judul: zona, tipe: jumlah}]
peran: [{id: tim-zona, nama: Tim Zona}]
pemeriksaan:
  - {id: pagu-raksasa, tingkat: salah, dasar: [naskah], bila: paket.pagu > 900000000000, pesan: Pagu terlalu besar.}
dokumen: [{id: nota-zona, judul: Nota zona, jenis: surat}]
sop:
  - sop: tender-seleksi
    baris:
      - label: 12z
        kegiatan: Melaporkan paket raksasa
        dokumen: [{id: nota-zona, jika: paket.pagu > 900000000000, kutipan: paket raksasa}]
"""
BLACKLIST = """nama,npwp,mulai,selesai,nomor_sk
UD Zamrud Rekaan,00.918.273.6-735.000,2020-01-01,2028-12-31,800/9
"""
STRANGER = {"nama": "Nama Rekaan Lain", "nip": "000000000000000901", "pangkat": "Penata (III/c)", "jabatan": "Anggota"}
OTHER_UNIT = {
    "nama": "Dinas Kesehatan Hewan",
    "alias": ["Diskeswan"],
    "pola_nomor": "524/{urut:03}/{kode}/{tahun}",
    "kop": {"induk": ["PEMERINTAH KABUPATEN"], "nama": "DINAS KESEHATAN HEWAN", "alamat": ["Jalan Rekaan 9"]},
    "pejabat": {"ppk": STRANGER, "kpa": STRANGER},
    "lazim": {"semua": {"bast": {"tempat": "Balai Ternak"}}},
}


def customise(folder, *, listed_on="2026-12-01"):
    """Make every change but the choice of renderer. ``listed_on``: the date of the imported blacklist."""
    for name in ("aturan", "naskah", "blok", "isian"):
        (folder / name).mkdir(exist_ok=True)
    _import_blacklist(folder, listed_on)
    _copy_shipped_files(folder)
    _add_definitions(folder)
    _add_rules_and_papers(folder)
    profile = read_profile(folder)
    _change_settings(profile)
    _add_terms_of_office(profile)
    profile["perangkat_daerah"].append(OTHER_UNIT)
    profile["kelompok_kerja"]["Kelompok Kerja Pemilihan 10"] = [STRANGER]
    write_profile(folder, profile)


def read_profile(folder):
    return load_yaml((folder / "profil.yaml").read_bytes())


def write_profile(folder, profile):
    without_aliases = json.loads(json.dumps(profile, default=str))
    _write(folder / "profil.yaml", yaml.safe_dump(without_aliases, sort_keys=False))


def _write(file, text):
    file.write_text(text, encoding="utf-8")


def _import_blacklist(folder, day):
    file = folder.with_name("daftar.csv")
    _write(file, BLACKLIST)
    assert main(["blacklist", str(file), "--tanggal", day, "--kantor", str(folder)]) == 0


def _copy_shipped_files(folder):
    for pattern, target in (("*.docx", "naskah"), ("blok/*.docx", "blok"), ("isian/*.yaml", "isian")):
        for file in templates_directory().glob(pattern):
            shutil.copy(file, folder / target)


def _add_definitions(folder):
    shipped = load_yaml((templates_directory() / "definisi.yaml").read_bytes())
    names = [*shipped["jadwal"]["tahap"]["pemasukan-penawaran"], "setor amplop"]
    _write(folder / "definisi.yaml", json.dumps({"jadwal": {"tahap": {"pemasukan-penawaran": names}}}))
    _write(folder / "wewenang.yaml", "peran: {kasir: {nama: Kasir, boleh: [mengisi], lingkup: unit, pelaku: [kasir]}}")
    _write(folder / "impor.yaml", "paket: {Uang: pagu}")


def _add_rules_and_papers(folder):
    _write(folder / "aturan/nanti.yaml", LATER_AMENDMENT)
    _write(folder / "aturan/kini.yaml", AMENDMENT_IN_FORCE)
    supplementary = "pelengkap: {judul: Catatan rapat, kapan: bila diminta}\ntahap: bebas\nisian: {}"
    for paper, fields in (("nota-zona", "isian: {}"), ("catatan-rapat", supplementary)):
        (folder / f"naskah/{paper}.docx").write_bytes(build_template("Catatan tentang {{ nama_paket }}"))
        _write(folder / f"isian/{paper}.yaml", fields)


def _change_settings(profile):
    numbers = profile["nomor"]
    numbers["pola"] = numbers["pola"].replace("{urut}", "{urut:03}")
    numbers.setdefault("pola_naskah", {})["surat-edaran-kinerja"] = "060/{urut}/{pokja}/{tahun}"
    profile["kalender"] = {"libur": {"2020-02-12": "Hari Jadi", "2026-02-12": "Hari Jadi"}, "masuk": ["2026-02-14"]}
    later_basis = {"teks": "Peraturan Bupati Nomor 5 Tahun 2028", "berlaku_sejak": "2029-01-01"}
    profile["dasar_hukum"].append(later_basis)
    profile["pajak_ditinjau"] = 2026
    profile["verifikasi"] = {"qr": True}
    page = profile.setdefault("halaman", {})
    page.update(lebar_mm=210, tinggi_mm=297, huruf={"nama": "Arial", "ukuran": 12})


def _add_terms_of_office(profile):
    """Give each official a predecessor and a successor, and each Pokja a former member."""
    predecessor = STRANGER | {"selesai": "2018-12-31"}
    successor = STRANGER | {"mulai": "2029-01-01"}
    for posts in (profile["pejabat"], profile["perangkat_daerah"][0]["pejabat"]):
        for post, holder in posts.items():
            posts[post] = [predecessor, holder | {"mulai": "2019-01-01", "selesai": "2028-12-31"}, successor]
    for members in profile["kelompok_kerja"].values():
        members.append(predecessor)
