"""Made-up tenders, and ways to answer and read them."""

from pbj_rules import with_values
from tests.app.web.forms import load_sample
from tests.documents.checks.packages import OFFICE, list_unmerged
from tests.documents.reading_word import whole_text

WHO = "Staf Contoh"
SPSE = "proses-utama/tender-jadwal-spse"
ROUTES = ("desk", "http", "page")


def build_works(changes, prices=(900_000_870, 930_000_000, 960_000_000), year=2027):
    """Return a works tender that is announced on 5 April, with an HPS of Rp1 miliar."""
    facts = load_sample(SPSE)["fakta"] | {
        "kebutuhan_strategis": False, "jumlah_penawaran": len(prices), "tanggal_pengumuman": f"{year}-04-05",
        "pemilik_manfaat_sama": False, "penyedia_terdekat": "kabupaten-kota",
        "penawaran_lulus": "hanya-satu" if len(prices) == 1 else "lainnya",
    }  # fmt: skip
    firms = []
    for number, price in enumerate(prices):
        name = ("Akasia", "Bakau", "Cemara")[number]
        firms.append(
            {"nama": f"CV Contoh {name}", "npwp": f"00.31{number}.222.4-735.000", "penawaran": {"harga": price}}
        )
    package = {
        "nama": "Paket Contoh", "jenis": "konstruksi", "metode": "tender", "pagu": 10**9, "hps": 10**9,
        "tahun_anggaran": year, "perangkat_daerah": "Dinas Kesehatan", "kelompok_kerja": "Kelompok Kerja Pemilihan 1",
    }  # fmt: skip
    entries = {"jadwal": {"pengumuman": f"{year}-04-05"}, "penetapan-metode": {"metode_evaluasi": "harga terendah"}}
    case = {"kasus": "contoh", "sop": "proses-utama", "regulasi": "berlaku", "tanggal": f"{year}-03-01"}
    case |= {"paket": package, "fakta": facts, "penyedia": firms, "daftar_hitam": [], "isian": entries}
    return with_values(case, changes)


def build_goods(changes, bids=3):
    """Return the SPSE sample under Peraturan LKPP 3/2026, with proposed dates."""
    case = load_sample(SPSE)
    del case["penyedia"][bids:]
    for firm in case["penyedia"]:
        firm["penawaran"]["tanggal"] = "2026-10-28"
    moved = {
        "tanggal": "2026-09-23", "isian.jadwal-pemilihan": None, "isian.jadwal.pengumuman": "2026-10-19",
        "isian.kontrak.masa_hari": 10, "fakta.tanggal_pengumuman": "2026-10-19", "fakta.pemilik_manfaat_sama": False,
        "fakta.jumlah_penawaran": bids, "fakta.penawaran_lulus": "hanya-satu" if bids == 1 else "lainnya",
    }  # fmt: skip
    return with_values(case, moved | changes)


def find_levels(case):
    """Return the highest level of each check that speaks."""
    return dict(sorted((finding.id, finding.tingkat) for finding in list_unmerged(case)))


def find_day(case, paper, entry="tanggal"):
    return str(OFFICE.prepare(case).context(paper)[entry])


def read_word(content):
    return " ".join(whole_text(content).split())


def read_draft(case, paper):
    return read_word(OFFICE.render(case, only=[paper])[-1].content)


def list_unused(case):
    return [warning for warning in OFFICE.prepare(case).result.peringatan if "tidak terpakai" in warning]


def issue_until(desk, last):
    for paper in desk.package(1).papers:
        if paper.keadaan != "terbit":
            desk.issue(1, WHO, paper.id)
        if paper.id == last:
            return


def send_answer(route, desk, program, fact, value):
    """Answer for the first package, and return it."""
    if route == "desk":
        return desk.answer(1, WHO, fact, value)
    if route == "http":
        response = program.post("/api/kasus/1/jawaban", json={"fakta": fact, "nilai": value})
    else:
        response = program.post("/paket/1/jawaban", data={"fakta": fact, "kunjungan": 1, "nilai": value})
    assert response.status_code == 200, response.status_code
    return desk.package(1)
