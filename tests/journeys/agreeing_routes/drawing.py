"""Draws cases around the four decisions and prequalification. Their values may contradict each other."""

from pbj_rules import with_values
from tests.journeys.agreeing_routes.cases import AUDIT_PERIOD, EXTENDED, QUORUM, SCREENING, SIGNER
from tests.office.hosting.cases import build_firm

NAMES = ["CV Uji Satu", "PT Karya Dua", "CV Tunas Tiga", "PT Lampihong Empat"]
COUNTS = [None, 0, 1, 2, 2, 3, 3, 4]
# The places that each decision reads.
READ = {
    QUORUM: {"fakta.jumlah_penawaran"},
    EXTENDED: {"fakta.jumlah_penawaran_perpanjangan"},
    SIGNER: {"paket.jenis", "paket.pagu"},
    "kuorum-peserta": {"fakta.jumlah_peserta"},
    "kuorum-peserta-perpanjangan": {"fakta.jumlah_peserta_perpanjangan"},
    "kuorum-lulus": {"fakta.jumlah_lulus"},
    AUDIT_PERIOD: {"fakta.masa_audit_selesai"},
    SCREENING: {"fakta.masuk_daftar_hitam", "daftar_hitam", "penyedia.npwp"},
}


def draw_case(random, laws):
    """Return a case, and the decisions to ask of it."""
    sop, draw_values, names = random.choice(SUBJECTS)
    law = random.choice(laws)
    day = {"perpres-16-2018": "2020-06-01", "perpres-12-2021": "2022-06-01"}.get(law, "2026-03-09")
    case = {"kasus": "undian", "sop": sop, "tanggal": day}
    values = {"regulasi": law, **draw_values(random, int(day[:4]))}
    return with_values(case, {place: value for place, value in values.items() if value is not None}), names


def draw_firms(random, price=None):
    numbers = random.sample(range(4), random.randint(1, 4))
    if random.random() < 0.2:
        numbers.append(numbers[0])
    firms = [build_firm(number + 1, NAMES[number]) for number in numbers]
    return [firm | {"penawaran": {"harga": price - n}} for n, firm in enumerate(firms)] if price else firms


def draw_tender(random, _year):
    budget = random.choice([120, 900_000_000, 10_000_000_000, 10_000_000_001, 100_000_000_000, 100_000_000_001])
    return {
        "paket.jenis": random.choice(["barang", "konstruksi", "konsultansi"]),
        "paket.pagu": budget,
        "paket.hps": random.choice([None, budget, budget * 10]),
        "paket.metode": random.choice([None] * 6 + ["tender", "pengadaan-langsung"]),
        "fakta.perubahan_dokumen": random.choice([[], [], [], None]),
        "fakta.jumlah_penawaran": random.choice(COUNTS),
        "fakta.jumlah_penawaran_perpanjangan": random.choice(COUNTS),
        "fakta.jawaban_pa": random.choice([None, None, "menetapkan", "menolak"]),
        "penyedia": random.choice([None, draw_firms(random, random.choice([budget - 10, budget * 2]))]),
    }


def draw_prequalification(random, _year):
    firms = [firm | {"kualifikasi": {"lulus": random.random() < 0.8}} for firm in draw_firms(random)]
    return {
        "paket.jenis": random.choice([None, "konstruksi", "konsultansi"]),
        "fakta.jumlah_peserta": random.choice(COUNTS),
        "fakta.jumlah_peserta_perpanjangan": random.choice(COUNTS),
        "fakta.jumlah_lulus": random.choice(COUNTS),
        "penyedia": random.choice([None, firms]),
    }


def draw_audit(random, year):
    return {
        "fakta.berkas_lengkap": random.choice([None, True, True, False, [False, True], [True, False]]),
        "fakta.masa_audit_selesai": random.choice([None, f"{year}-01-15", f"{year}-12-01"]),
        "fakta.sudah_pelatihan": random.choice([None, True, False]),
        "isian.surat-info-akun": random.choice(
            [None, {"user_id": "A1"}, {"user_id": "A1", "tanggal": f"{year}-07-01"}]
        ),
    }


def draw_applicant(random, year):
    entries = []
    for firm in draw_firms(random)[:2]:
        first, last = random.choice([(-1, 1), (-1, 1), (-2, -1), (-5, -4), (1, 2)])
        entry = {"nama": firm["nama"], "npwp": firm["npwp"], "mulai": f"{year + first}-01-05"}
        more = random.choice([{}, {}, {"keterangan": "Putus kontrak"}, {"npwp": "01.234.***.*-***.000"}])
        entries.append(entry | {"selesai": f"{year + last}-01-04"} | more)
    return {
        "penyedia": draw_firms(random)[: random.choice([1, 1, 2])],
        "daftar_hitam": random.choice([None, entries, entries, entries]),
        "fakta.masuk_daftar_hitam": random.choice([None, None, None, True, False]),
    }


SUBJECTS = [
    ("tender-seleksi", draw_tender, [QUORUM, EXTENDED, SIGNER]),
    ("tender-seleksi", draw_tender, [QUORUM, EXTENDED, SIGNER]),
    ("prakualifikasi", draw_prequalification, ["kuorum-peserta", "kuorum-peserta-perpanjangan", "kuorum-lulus"]),
    ("registrasi-auditor", draw_audit, [AUDIT_PERIOD]),
    ("registrasi-penyedia", draw_applicant, [SCREENING]),
]
