"""For each legal deadline, a case that reaches it, with the places of its start and of the act that it limits."""

from datetime import date, timedelta

from attrs import Factory, frozen

from pbj_rules import Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.documents.schedule.usual_way import carried_on
from tests.journeys.calculating.offices import write_files

EXAMPLE = Office.open()
PERBUP = "perbup-balangan-21-2020"
MISSED = "tenggat-terlewat"
# The first day on which a case may start, under each law.
LAWS = {
    PERBUP: date(2026, 10, 5),
    "perpres-16-2018": date(2020, 6, 1),
    "perpres-12-2021": date(2023, 2, 1),
    "perpres-46-2025": date(2025, 10, 1),
    "peraturan-lkpp-3-2026": date(2026, 10, 5),
}
OBJECTED = {"ada_sanggah": True, "sanggah_diterima": False}
DISPUTED = {"hasil_disetujui": False, "pa_merangkap_ppk": False}


@frozen
class Scene:
    """``printed``: where a paper prints the last day. ``through``: the period that lies between start and deadline."""

    sop: str
    start: str
    act: str
    finding: str
    answers: dict = Factory(dict)
    package: dict = Factory(dict)
    printed: str = ""
    through: str = ""

    @property
    def paper(self):
        return self.act.partition(".")[0]

    def build_case(self, law, first_day):
        """Return the case, with the usual answer to every other question."""
        package = {"nama": "Genset", "jenis": "barang", "pagu": 900_000_000, "hps": 880_000_000} | self.package
        case = {"kasus": "uji", "sop": self.sop, "tanggal": first_day, "paket": package, "fakta": dict(self.answers)}
        case["regulasi"] = law if law == PERBUP else "berlaku"
        if law == "peraturan-lkpp-3-2026":
            case["fakta"]["tanggal_pengumuman"] = first_day
        engine = EXAMPLE.engine
        read = engine.read(case)
        answered, _ = carried_on(engine.choose_program(read), read)
        return case | {"fakta": answered.to_dict()["fakta"]}


ORDER = Scene("pelaksanaan-kontrak", "kontrak.tanggal", "spp.tanggal", "perintah-kerja-lebih-dari-empat-belas-hari")
SCENES = {
    "masa-sanggah": Scene(
        "tender-seleksi",
        "pengumuman-pemenang.tanggal",
        "jawaban-sanggah.tanggal_sanggah",
        "sanggah-di-luar-masa-sanggah",
        OBJECTED,
        printed="pengumuman-pemenang.sanggah_akhir",
    ),
    "jawaban-sanggah": Scene(
        "tender-seleksi",
        "pengumuman-pemenang.tanggal",
        "jawaban-sanggah.tanggal",
        "jawaban-sanggah-terlambat",
        OBJECTED,
        printed="pengumuman-pemenang.sanggah_akhir",
        through="masa-sanggah",
    ),
    "jawaban-sanggah-kualifikasi": Scene(
        "prakualifikasi",
        "pengumuman-kualifikasi.tanggal",
        "jawaban-sanggah-kualifikasi.tanggal",
        MISSED,
        {"sanggah_kualifikasi": "ditolak"},
        printed="pengumuman-kualifikasi.sanggah_akhir",
        through="masa-sanggah-kualifikasi",
    ),
    "jawaban-sanggah-banding": Scene(
        "tender-seleksi",
        "jawaban-sanggah.tanggal",
        "jawaban-sanggah-banding.tanggal",
        MISSED,
        OBJECTED | {"sanggah_banding": "ditolak"},
        {"jenis": "konstruksi"},
        through="masa-sanggah-banding",
    ),
    "hasil-kualifikasi": Scene(
        "prakualifikasi", "ba-pembuktian.tanggal", "pengumuman-kualifikasi.tanggal", "hasil-kualifikasi-terlambat"
    ),
    "penetapan-pa": Scene(
        "tender-seleksi",
        "bahp.tanggal",
        "ba-penetapan-pemenang.tanggal",
        "jawaban-pa-terlambat",
        {"jawaban_pa": "menetapkan"},
        {"pagu": 150 * 10**9, "hps": 149 * 10**9},
    ),
    "keputusan-pa-merangkap-ppk": Scene(
        "pelaksanaan-kontrak",
        "laporan-hasil-pemilihan.tanggal",
        "keputusan-reviu-hasil.tanggal",
        "penolakan-hasil-terlambat",
        DISPUTED | {"pa_merangkap_ppk": True},
    ),
    "penyerahan-perselisihan": Scene(
        "pelaksanaan-kontrak",
        "ba-pembahasan-perselisihan.tanggal",
        "keputusan-pa.tanggal",
        MISSED,
        DISPUTED | {"sepakat": False, "keputusan_pa": "menerima"},
    ),
    "sppbj": Scene(
        "pelaksanaan-kontrak", "laporan-hasil-pemilihan.tanggal", "sppbj.tanggal", "sppbj-lebih-dari-lima-hari-kerja"
    ),
    "sppbj, after a dispute": Scene(
        "pelaksanaan-kontrak",
        "keputusan-pa.tanggal",
        "sppbj.tanggal",
        "sppbj-lebih-dari-lima-hari-kerja",
        DISPUTED | {"sepakat": False, "keputusan_pa": "menerima"},
    ),
    "kontrak": Scene(
        "pelaksanaan-kontrak",
        "sppbj.tanggal",
        "kontrak.tanggal",
        "kontrak-lebih-dari-empat-belas-hari-kerja",
        printed="sppbj.batas_tanda_tangan",
    ),
    "perintah-mulai-kerja": ORDER,
    "surat-perintah": ORDER,
}

OWN_RULES = """\
sejak: 2026-10-01
dasar_hukum: Perbup 4/2026
dokumen: [{id: surat, judul: Surat, jenis: surat}, {id: catatan, judul: Catatan, jenis: surat}]
sop:
  - sop: informasi
    judul: Informasi
    baris:
      - {label: "1", kegiatan: Menerima, waktu: 30 menit}
      - {label: "2", kegiatan: Menjawab, waktu: 1 hari kerja, output: [{teks: Surat, dokumen: surat}]}
  - sop: telaah
    judul: Telaah
    baris:
      - {label: "1", kegiatan: Menerima, waktu: 30 menit}
      - {label: "2", kegiatan: Mencatat, waktu: 3 hari kerja, output: [{teks: Catatan, dokumen: catatan}]}
      - {label: "3", kegiatan: Menjawab, waktu: 1 hari kerja, output: [{teks: Surat, dokumen: surat}]}
  - sop: teliti
    judul: Teliti
    baris:
      - {label: "1", kegiatan: Menerima, waktu: 30 menit, output: [{teks: Catatan, dokumen: catatan}]}
      - {label: "2", kegiatan: Meneliti, waktu: 3 hari kerja}
      - {label: "3", kegiatan: Menjawab, waktu: 1 hari kerja, output: [{teks: Surat, dokumen: surat}]}
tenggat:
  - {id: batas-jawab, judul: Batas jawaban, baris: informasi/2, batas: paling-lambat, lama: 10,
     hitungan: hari-kerja, sejak: [informasi/1]}
  - {id: batas-telaah, judul: Batas telaah, baris: telaah/3, batas: paling-lambat, lama: 6, hari_kerja: ya}
  - {id: batas-teliti, judul: Batas teliti, baris: teliti/3, batas: paling-lambat, lama: 9, sejak: [teliti/START]}
hari_naskah: {surat.batas: "akhir batas-jawab, batas-telaah, batas-teliti"}
"""
REQUEST = {"kasus": "r", "sop": "informasi", "tanggal": "2026-12-18"}


def write_own_office(folder, start_row="1", more_rules=""):
    """Write an office with three SOPs. The deadline of `teliti` runs from ``start_row``."""
    write_office(folder)
    files = {
        "aturan/informasi.yaml": OWN_RULES.replace("START", start_row) + more_rules,
        "isian/surat.yaml": "isian: {batas: {judul: batas, tipe: tanggal}}",
        "naskah/surat.docx": "{{ tanggal | tanggal }}: paling lambat {{ batas | tanggal }}",
        "naskah/catatan.docx": "Dicatat {{ tanggal | tanggal }}",
    }
    return write_files(folder, files)


def date_case(case, days, *, is_scheduled=True):
    """Return a case with dates by their names, such as `sppbj.tanggal`."""
    values = {f"isian.{name}": day for name, day in days.items()}
    return with_values(case, values | ({"isian.jadwal": {}} if is_scheduled else {}))


def count_deadline(calendar, limit, start):
    """Count day by day, as a clerk would."""
    day, left = start, limit.lama
    while left:
        day += timedelta(1)
        left -= limit.hitungan != "hari-kerja" or not calendar.closed(day)
    while limit.hari_kerja and calendar.closed(day):
        day += timedelta(1)
    return day


def draw_acts(random, start, deadline):
    """Return days from early to late, with each of those around the deadline."""
    around = [deadline + timedelta(days) for days in (-1, 0, 1, 2, 3)]
    early = start + timedelta(random.randint(0, (deadline - start).days))
    return sorted({early, *around, deadline + timedelta(random.randint(4, 60))})
