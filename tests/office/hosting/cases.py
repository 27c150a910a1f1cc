"""Small cases of a fictitious office, and a host that keeps their register."""

from io import BytesIO

import docx

from pbj_rules import Office, with_values
from tests.documents.reading_word import whole_text

EXAMPLE = Office.open()
PERBUP = "perbup-balangan-21-2020"
AWARD = "ba-penetapan-pemenang"
FAILURE = "ba-tender-gagal"
ACCOUNT = "surat-info-akun"
CLEARANCE = "hasil-daftar-hitam"
PROFILE = """\
kantor: {nama: Bagian PBJ Kabupaten Uji, tempat: Kota Uji}
zona_waktu: WITA
kop: {induk: [PEMERINTAH KABUPATEN UJI], nama: BAGIAN PBJ, alamat: [Jalan Uji 7]}
nomor: {pola: "000.3/{urut}/{kode}/{tahun}"}
"""


def build_official(number, title):
    return {
        "nama": f"Pejabat Uji {number}",
        "nip": f"19850101201001100{number}",
        "pangkat": "Penata (III/c)",
        "jabatan": title,
    }


def build_firm(number, name, price=None):
    firm = {
        "nama": name,
        "npwp": f"01.234.56{number}.8-735.000",
        "alamat": f"Jalan Uji {number}",
        "wakil": {"nama": f"Wakil Uji {number}", "jabatan": "Direktur"},
    }
    if price:
        firm["penawaran"] = {"harga": price, "memenuhi": True, "nomor": f"P-{number}", "tanggal": "2026-03-18"}
    return firm


BASE = {
    "kasus": "uji",
    "tanggal": "2026-03-09",
    "regulasi": PERBUP,
    "pejabat": {
        "pokja": [build_official(1, "Ketua"), build_official(2, "Anggota"), build_official(3, "Anggota")],
        "kepala_ukpbj": build_official(4, "Kepala Bagian PBJ"),
        "ppk": build_official(5, "PPK"),
        "pa": build_official(6, "Kepala Dinas"),
        "verifikator_lpse": build_official(7, "Verifikator"),
        "auditor": {**build_official(8, "Auditor"), "instansi": "Inspektorat"},
    },
}
PACKAGE = {
    "nama": "Mebel Sekolah",
    "jenis": "barang",
    "pagu": 900_000_000,
    "hps": 850_000_000,
    "perangkat_daerah": "Dinas Pendidikan",
    "alamat_perangkat_daerah": "Jalan Uji 9",
    "tahun_anggaran": 2026,
    "sumber_dana": "APBD 2026",
    "kode_rup": "55012345",
    "kode_tender": "9912345",
    "kelompok_kerja": "Pokja 3",
    "metode_pemilihan": "Tender, pascakualifikasi, harga terendah",
    "kode_rekening": "5.2.02",
    "lokasi": "Paringin",
}
EARLY_ENTRIES = {
    "sk-pokja": {"nomor": "800/12/2026", "tanggal": "2026-03-02"},
    "jadwal": {},
    "dok-pemilihan": {"nomor": "DP/1/2026"},
    "pengumuman-tender": {"uraian_singkat": "Meja dan kursi", "syarat_peserta": [{"uraian": "memiliki NIB"}]},
    "bapp": {"tempat": "SPSE", "tanya_jawab": []},
}
BIDS = [
    build_firm(1, "CV Uji Satu", 812_000_000),
    build_firm(2, "CV Uji Dua", 799_500_000),
    build_firm(3, "CV Uji Tiga", 830_000_000),
]
EXPIRED = {"nama": "PT Uji Lain", "npwp": "021112223735000", "mulai": "2022-06-01", "selesai": "2023-05-31"}
SANCTION = {
    "nama": "CV Uji Satu",
    "npwp": "012345618735000",
    "mulai": "2026-01-05",
    "selesai": "2027-01-04",
    "nomor_sk": "7/SK/2026",
    "penetap": "Kepala Dinas",
}
TENDER = {
    **BASE,
    "sop": "tender-seleksi",
    "paket": PACKAGE,
    "penyedia": BIDS,
    "daftar_hitam": [EXPIRED],
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3},
    "isian": {
        **EARLY_ENTRIES,
        "ba-evaluasi": {"tempat": "Ruang Pokja"},
        "bahp": {"tempat": "Ruang Pokja", "hal_khusus": []},
        "ba-klarifikasi-negosiasi": {
            "tempat": "Ruang Pokja",
            "klarifikasi": [],
            "alasan_tanpa_negosiasi": "harga wajar",
        },
        AWARD: {"tempat": "Ruang Pokja"},
    },
}
SHORT = {
    **TENDER,
    "penyedia": BIDS[:2],
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2},
    "isian": EARLY_ENTRIES,
}
FAILED = with_values(SHORT, {"fakta.jumlah_penawaran_perpanjangan": 2})
AUDIT = {
    **BASE,
    "sop": "registrasi-auditor",
    "fakta": {"berkas_lengkap": True, "sudah_pelatihan": True},
    "isian": {
        "permohonan-akun-auditor": {"nomor": "700/1", "tanggal": "2026-03-05"},
        "surat-tugas-audit": {"nomor": "ST/1", "tanggal": "2026-03-04"},
        ACCOUNT: {"user_id": "AUD1"},
    },
}
APPLICANT = {
    **BASE,
    "sop": "registrasi-penyedia",
    "penyedia": [build_firm(1, "CV Uji Satu")],
    "daftar_hitam": [EXPIRED],
    "isian": {CLEARANCE: {"jam": "09.30", "sumber": "INAPROC", "tangkapan_layar": "bukti.png"}},
}

# Its only paper is triggered, and has no entries.
REROUTED = {
    "kasus": "dialihkan",
    "sop": "pembelian-langsung",
    "regulasi": "berlaku",
    "tanggal": "2026-03-09",
    "paket": {"jenis": "barang", "metode": "pengadaan-langsung", "pagu": 25_000_000},
    "fakta": {"katalog_elektronik": "tersedia"},
}


class Numbers:
    """A host's number function."""

    def __init__(self):
        self.given = {}

    def __call__(self, letter, new):
        key = (letter.case, letter.paper, letter.production, letter.corrects)
        if new:
            self.given.setdefault(key, len(self.given) + 1)
        return self.given.get(key)


def create_office(folder, settings="", **rule_files):
    """Return an office with its own profile, the given files in `aturan`, and no store yet."""
    folder.mkdir(exist_ok=True)
    (folder / "profil.yaml").write_text(PROFILE + settings, "utf-8")
    for name, text in rule_files.items():
        (folder / "aturan").mkdir(exist_ok=True)
        (folder / "aturan" / f"{name}.yaml").write_text(text, "utf-8")
    return Office.open(folder)


def prepare_hosted(case, office=EXAMPLE, issued=()):
    return office.prepare(case, issued=issued, numbers=Numbers())


def render_by_id(prepared, only=None, final=False):
    return {paper.id: paper for paper in prepared.render(only, final=final)}


def save(document):
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def write_letter(*paragraphs):
    letter = docx.Document()
    for text in paragraphs:
        letter.add_paragraph(text)
    return save(letter)


def read_text(paper):
    return whole_text(paper.content).replace("\xa0", " ")


def list_codes(paper):
    return [warning.kode for warning in paper.peringatan]


def get_warning(paper, code):
    """Return a paper's only warning with a code."""
    (warning,) = [warning for warning in paper.peringatan if warning.kode == code]
    return warning
