"""An integrator's small office, letters and cases."""

import json

import pytest

from pbj_rules import Office
from pbj_rules.documents.ooxml.packing import pack
from tests.documents.writing_word import line, with_footer, word_parts

PERSON = {"nama": "Pejabat Uji", "nip": "198001012005011002", "pangkat": "Pembina", "jabatan": "Petugas"}
PROFILE = {
    "kantor": {"nama": "UKPBJ Uji", "tempat": "Kota Uji"},
    "zona_waktu": "WITA",
    "kop": {"induk": ["KABUPATEN UJI"], "nama": "UKPBJ", "alamat": ["Jalan Uji 1"]},
    "pejabat": {"kepala_ukpbj": PERSON, "verifikator_lpse": PERSON},
}
FIRM = {"nama": "PT Uji", "npwp": "01.234.567.8-735.000"}
CHECK, ACCOUNT = "hasil-daftar-hitam", "surat-info-akun"
LISTED = {
    "kasus": "terdaftar",
    "sop": "registrasi-penyedia",
    "tanggal": "2020-09-14",
    "penyedia": [{**FIRM, "alamat": "Jalan Uji 2", "wakil": {"jabatan": "Direktur"}}],
    "daftar_hitam": [{**FIRM, "mulai": "2020-04-01", "selesai": "2021-03-31", "nomor_sk": "1/2020"}],
    "isian": {CHECK: {"tanggal": "2020-09-14", "jam": "09.15", "sumber": "INAPROC", "tangkapan_layar": "ada"}},
}
CLEAN = LISTED | {"kasus": "bersih", "daftar_hitam": []}
AUDIT = {
    "kasus": "audit",
    "sop": "registrasi-auditor",
    "tanggal": "2020-09-14",
    "fakta": {"berkas_lengkap": True, "sudah_pelatihan": True},
    "pejabat": {"auditor": {**PERSON, "instansi": "Inspektorat"}},
    "isian": {
        "permohonan-akun-auditor": {"nomor": "1", "tanggal": "2020-09-14"},
        "surat-tugas-audit": {"nomor": "2", "tanggal": "2020-09-14"},
        ACCOUNT: {"user_id": "AUDITOR01"},
    },
}
TENDER = {
    "kasus": "tender",
    "sop": "tender-seleksi",
    "tanggal": "2020-09-14",
    "paket": {"nama": "Terminal", "jenis": "konstruksi", "pagu": 135_000_000_000},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3},
}
FAILED = TENDER | {"fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 1, "jumlah_penawaran_perpanjangan": 1}}
EXTRA = "pelengkap: {judul: Surat kami, kapan: bila perlu}\nisian: {}\n"
CLEARANCE = "Surat kami: {{ pemohon.nama }} bersih."


def build_template(text):
    return pack(word_parts(line(text), *with_footer("{{p kaki }}")))


def write_folder(home, files=None):
    """Write an office. The text of a .docx file is its only paragraph."""
    for name, text in {"profil.yaml": json.dumps(PROFILE), **(files or {})}.items():
        (home / name).parent.mkdir(exist_ok=True, parents=True)
        (home / name).write_bytes(build_template(text) if name.endswith(".docx") else text.encode())
    return home


def describe_paper(name, text, fields=""):
    """Return the files of an own paper, for `write_folder`."""
    files = {f"naskah/{name}.docx": text}
    if fields:
        files[f"isian/{name}.yaml"] = fields
    return files


def issue(office, case, paper, **options):
    (made,) = office.prepare(case, **options).render(final=True, only=[paper])
    return made


@pytest.fixture(scope="module", name="office")
def own_office(tmp_path_factory):
    return Office.open(write_folder(tmp_path_factory.mktemp("kantor")))
