"""For each parameter that a check reads, a case that can be put at any distance from the limit."""

from datetime import date, timedelta

from attrs import field, frozen

from pbj_rules import with_values
from pbj_rules.office.model import get_parts
from tests.documents.checks.packages import OFFICE, package

LAW = "peraturan-lkpp-3-2026"
LEAST, MOST = -1, 1  # the step that breaks a limit
MONDAY = date(2026, 10, 5)
BILLION = 10**9


@frozen
class Period:
    """Two dates in the papers of a sample. ``extra``: the days by which the last lawful distance exceeds the limit."""

    check: str
    step: int
    earlier: str
    later: str
    sample: str = "barang"
    working: bool = False
    extra: int = 0
    start: date = MONDAY
    values: dict = field(factory=dict)

    def build(self, days):
        end = self.start + timedelta(days + self.extra)
        if self.working:
            end = get_parts(OFFICE).calendar.after(self.start, days, working=True)
        dates = {f"isian.{self.earlier}": str(self.start), f"isian.{self.later}": str(end)}
        return with_values(with_values(package(self.sample), self.values), dates)


@frozen
class Amount:
    """One number in a sample. ``unit``: what one of the parameter is there."""

    check: str
    step: int
    place: str
    values: dict = field(factory=dict)
    sample: str = "barang"
    unit: int = 1
    extra: int = 0

    def build(self, number):
        return with_values(
            with_values(package(self.sample), self.values), {self.place: number * self.unit + self.extra}
        )


def probe_advance(check, step, place, *, value=BILLION, percent=0, scale="kecil", years=False, extra=0):
    values = {"tanggal": MONDAY, VALUE: value, ADVANCE: percent, "paket.tahun_jamak": years}
    values["penyedia"] = [{"nama": "CV Contoh", "skala": scale, "penawaran": {"harga": value, "peringkat": 1}}]
    return Amount(check, step, place, values, BARE, extra=extra)


BARE, REFUSED = "konstruksi-dimulai-dengan-spmk", "pa-merangkap-ppk-minta-penawaran-ulang"
QUICK, APPEAL = "tender-cepat-lengkap", "sanggah-banding-tidak-dijawab-kpa"
VALUE, ADVANCE = "isian.kontrak.nilai", "isian.kontrak.uang_muka_persen"
TOO_HIGH, TOO_LOW = "uang-muka-di-atas-batas", "uang-muka-di-bawah-batas"
CLOSING = "pengumuman-tender.jadwal[1].selesai"
TENDER = {
    "sample": "pascakualifikasi-sampai-selesai",
    "values": {"isian.pengumuman-tender.jadwal": [{"tahapan": "Pemasukan penawaran", "mulai": MONDAY}]},
}
QUALIFYING = "prakualifikasi-sampai-selesai"
LARGE_FIRM = {
    "penyedia": [{"nama": "PT Contoh", "skala": "non-kecil", "penawaran": {"harga": BILLION, "peringkat": 1}}]
}
INSPECTOR = {"pejabat.pjphp_pphp": {"nama": "Nama Pemeriksa", "jabatan": "Pejabat Pemeriksa Hasil Pekerjaan"}}
OF_HPS = {"paket.hps": BILLION, **LARGE_FIRM}
PERCENT = BILLION // 100

PROBES = {
    "masa_sanggah_hari": Period(
        "masa-sanggah-kurang", LEAST, "pengumuman-pemenang.tanggal", "pengumuman-pemenang.sanggah_akhir"
    ),
    "masa_sanggah_kualifikasi_hari": Period(
        "masa-sanggah-kualifikasi-kurang",
        LEAST,
        "pengumuman-kualifikasi.tanggal",
        "pengumuman-kualifikasi.sanggah_akhir",
        QUALIFYING,
    ),
    "jawaban_sanggah_hari": Period(
        "jawaban-sanggah-terlambat",
        MOST,
        "pengumuman-pemenang.sanggah_akhir",
        "jawaban-sanggah.tanggal",
        APPEAL,
    ),
    "masa_sanggah_banding_hari": Period(
        "sanggah-banding-di-luar-waktunya",
        MOST,
        "jawaban-sanggah-banding.tanggal_jawaban_sanggah",
        "jawaban-sanggah-banding.tanggal_sanggah_banding",
        APPEAL,
    ),
    "jawaban_sanggah_banding_hari": Period(
        "sanggah-banding-di-luar-waktunya", LEAST, "jawaban-sanggah.tanggal", "ba-tender-gagal.tanggal", APPEAL, extra=1
    ),
    "penetapan_pa_hari": Period(
        "pa-dianggap-setuju-terlalu-dini",
        LEAST,
        "bahp.tanggal",
        "ba-penetapan-pemenang.tanggal",
        "pa-tidak-menjawab-berarti-setuju",
        extra=1,
    ),
    "pengumuman_prakualifikasi_hari": Period(
        "pengumuman-prakualifikasi-kurang-lama",
        LEAST,
        "pengumuman-prakualifikasi.tanggal",
        "pengumuman-prakualifikasi.unduh_selesai",
        QUALIFYING,
        extra=-1,
    ),
    "dokumen_kualifikasi_hari": Period(
        "waktu-dokumen-kualifikasi-kurang",
        LEAST,
        "pengumuman-prakualifikasi.unduh_selesai",
        "pengumuman-prakualifikasi.unggah_selesai",
        QUALIFYING,
        values={"isian.jadwal-pemilihan.tahapan": [{"tahap": "Masa sanggah", "mulai": MONDAY, "selesai": MONDAY}]},
    ),
    "pengumuman_tender_hari": Period(
        "pengumuman-tender-kurang-lama", LEAST, "pengumuman-tender.tanggal", CLOSING, **TENDER
    ),
    "jeda_penjelasan_hari": Period("penjelasan-terlalu-cepat", LEAST, "pengumuman-tender.tanggal", "bapp.tanggal"),
    "dokumen_penawaran_hari": Period(
        "waktu-penawaran-setelah-penjelasan-kurang", LEAST, "bapp.tanggal", CLOSING, **TENDER
    ),
    "jeda_adendum_hari": Period("adendum-terlalu-dekat-batas-akhir", LEAST, "adendum.tanggal", CLOSING, **TENDER),
    "umur_hps_hari": Period(
        "hps-kedaluwarsa",
        MOST,
        "hps.tanggal",
        "pengumuman-prakualifikasi.unggah_selesai",
        QUALIFYING,
        working=True,
        start=date(2020, 6, 8),
    ),
    "penerbitan_sppbj_hari": Period(
        "sppbj-lebih-dari-lima-hari-kerja", MOST, "laporan-hasil-pemilihan.tanggal", "sppbj.tanggal", BARE, working=True
    ),
    "tanda_tangan_kontrak_hari": Period(
        "kontrak-lebih-dari-empat-belas-hari-kerja", MOST, "sppbj.tanggal", "kontrak.tanggal", BARE, working=True
    ),
    "perintah_kerja_hari": Period(
        "perintah-kerja-lebih-dari-empat-belas-hari", MOST, "kontrak.tanggal", "spmk.tanggal", BARE
    ),
    "pemberitahuan_kahar_hari": Period(
        "kahar-terlambat-diberitahukan", MOST, "ba-keadaan-kahar.mulai", "ba-keadaan-kahar.pemberitahuan", "jalan"
    ),
    "pemberian_kesempatan_hari": Period(
        "kesempatan-lebih-dari-lima-puluh-hari",
        MOST,
        "kontrak.selesai",
        "adendum-kontrak.selesai_baru",
        BARE,
        values={"isian.adendum-kontrak.sebab": "pemberian kesempatan"},
    ),
    "jeda_pemutusan_hari": Period(
        "pemutusan-terlalu-cepat",
        LEAST,
        "pemutusan-kontrak[1].tanggal",
        "pemutusan-kontrak[2].tanggal",
        "kontrak-diputus",
    ),
    "jawaban_pa_merangkap_hari": Period(
        "penolakan-hasil-terlambat",
        MOST,
        "laporan-hasil-pemilihan.tanggal",
        "keputusan-reviu-hasil.tanggal",
        REFUSED,
        working=True,
    ),
    "penolakan_hasil_hari": Period(
        "penolakan-hasil-terlambat",
        MOST,
        "laporan-hasil-pemilihan.tanggal",
        "keputusan-reviu-hasil.tanggal",
        "tender-menurut-pedoman",
        working=True,
    ),
    "proses_tender_cepat_hari": Period(
        "tender-cepat-waktu-tidak-sesuai", LEAST, "undangan-tender-cepat.tanggal", "pengumuman-pemenang.tanggal", QUICK
    ),
    "penawaran_tender_cepat_hari": Period(
        "tender-cepat-penawaran-terlalu-lama",
        MOST,
        "undangan-tender-cepat.tanggal",
        "undangan-tender-cepat.batas_akhir",
        QUICK,
        working=True,
        values={"paket.jenis": "konstruksi"},
    ),
    "kewajaran_harga_persen": Amount(
        "harga-tidak-wajar-belum-diklarifikasi",
        LEAST,
        "penyedia[1].penawaran.harga",
        {**OF_HPS, "isian.ba-klarifikasi-negosiasi.klarifikasi": [{"hal": "Alat", "penjelasan": "Ada"}]},
        unit=PERCENT,
    ),
    "bobot_teknis_terendah_persen": Amount(
        "bobot-teknis-di-luar-ketentuan", LEAST, "isian.penetapan-metode.bobot_teknis", sample="konsultansi"
    ),
    "bobot_teknis_tertinggi_persen": Amount(
        "bobot-teknis-di-luar-ketentuan", MOST, "isian.penetapan-metode.bobot_teknis", sample="konsultansi"
    ),
    "pagu_usaha_kecil_rupiah": Amount(
        "paket-usaha-kecil-untuk-non-kecil", LEAST, "paket.pagu", {**LARGE_FIRM, "tanggal": MONDAY}, extra=1
    ),
    "pagu_usaha_kecil_lama_rupiah": Amount(
        "paket-usaha-kecil-untuk-non-kecil", LEAST, "paket.pagu", LARGE_FIRM, extra=1
    ),
    "jaminan_pelaksanaan_persen": Amount(
        "jaminan-pelaksanaan-kurang", LEAST, "isian.sppbj.jaminan_nilai", OF_HPS, BARE, PERCENT
    ),
    "jaminan_dari_hps_persen": Amount(
        "jaminan-pelaksanaan-kurang",
        LEAST,
        "penyedia[1].penawaran.harga",
        {**OF_HPS, "isian.sppbj.jaminan_nilai": 48_000_000},
        BARE,
        PERCENT,
    ),
    "jaminan_sanggah_banding_persen": Amount(
        "jaminan-sanggah-banding-bukan-satu-persen",
        LEAST,
        "isian.jawaban-sanggah-banding.jaminan_nilai",
        OF_HPS,
        APPEAL,
        PERCENT,
    ),
    "tambahan_kontrak_persen": Amount(
        "adendum-di-atas-sepuluh-persen",
        MOST,
        "isian.adendum-kontrak.nilai_baru",
        {VALUE: BILLION},
        BARE,
        PERCENT,
        BILLION,
    ),
    "pemeliharaan_permanen_bulan": Amount(
        "masa-pemeliharaan-kurang", LEAST, "isian.kontrak.pemeliharaan_hari", {}, "jalan", 30
    ),
    "pemeliharaan_semipermanen_bulan": Amount(
        "masa-pemeliharaan-kurang",
        LEAST,
        "isian.kontrak.pemeliharaan_hari",
        {"isian.kontrak.lingkup": "semi permanen"},
        "jalan",
        30,
    ),
    "pejabat_pemeriksa_rupiah": Amount("pemeriksa-hasil-bukan-panitia", MOST, VALUE, INSPECTOR),
    "pejabat_pemeriksa_konsultansi_rupiah": Amount(
        "pemeriksa-hasil-bukan-panitia", MOST, VALUE, INSPECTOR, "konsultansi"
    ),
    "batas_langsung_tanpa_spse": Amount(
        "pemilihan-langsung-tanpa-spse",
        MOST,
        "paket.hps",
        {"paket.kode_tender": None, "isian.undangan-langsung.tanggal": MONDAY},
        "spk-lengkap-barang",
    ),
    "uang_muka_kecil_persen": probe_advance(TOO_HIGH, MOST, ADVANCE, value=5 * BILLION),
    "uang_muka_non_kecil_persen": probe_advance(TOO_HIGH, MOST, ADVANCE, scale="non-kecil"),
    "uang_muka_tahun_jamak_persen": probe_advance(TOO_HIGH, MOST, ADVANCE, years=True),
    "uang_muka_wajib_rupiah": probe_advance(TOO_LOW, MOST, VALUE, percent=40, extra=-1),
    "uang_muka_jenjang_pertama_rupiah": probe_advance(TOO_LOW, LEAST, VALUE, percent=40, extra=1),
    "uang_muka_jenjang_pertama_persen": probe_advance(TOO_LOW, LEAST, ADVANCE, value=BILLION // 10),
    "uang_muka_jenjang_kedua_rupiah": probe_advance(TOO_LOW, LEAST, VALUE, percent=25, extra=1),
    "uang_muka_jenjang_kedua_persen": probe_advance(TOO_LOW, LEAST, ADVANCE),
    "uang_muka_jenjang_ketiga_rupiah": probe_advance(TOO_HIGH, MOST, VALUE, percent=25),
}
