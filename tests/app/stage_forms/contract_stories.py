"""A made-up contract that is worked on one issued paper at a time, as a treasurer would."""

import re
from collections import Counter
from contextlib import contextmanager

from pbj_rules import InputError, PbjError
from pbj_rules.office.issuing.drafts import draft_view
from tests.app.journeys import shared_journey
from tests.app.questions import name_cause
from tests.app.workflow.money import CLERICAL, WHO, read_amounts
from tests.documents.reading_word import whole_text
from tests.support.answering import plan_answers

VALUE = 888_000_000
RETENTION = 44_400_000
ADVANCE = 266_400_000
HANDOVER = "2024-07-30"
BOND_DOUBT = "jaminan-perlu-dipastikan"
PAYMENT_DOUBT = "pembayaran-perlu-dipastikan"
UNCHOSEN = "belum-dipilih"
CERTIFIED = "telah melaksanakan kewajibannya"
IN_STAGES = {
    "termin_terakhir": "prestasi pekerjaan",
    "termin": [
        {"tahapan": "Kemajuan 40%", "persen": 40},
        {"tahapan": "Kemajuan 75%", "persen": 35},
        {"tahapan": "Kemajuan 100%", "persen": 25},
    ],
}
_UNRELATED = re.compile("contoh|libur|daftar-hitam|hps-sebelum|^tanggal |pajak-belum|sesudah-tahun-anggaran")
_SPENDING = {"konstruksi": "pekerjaan konstruksi", "barang": "barang biasa", "jasa-lainnya": "jasa biasa"}


def bond(kind, number, value, start, end, **columns):
    row = {"jenis": kind, "penerbit": "Bank Uji", "nomor": number, "nilai": value, "mulai": start, "selesai": end}
    return row | columns


PERFORMANCE_BOND = bond("pelaksanaan", "JP-1", RETENTION, "2024-03-04", "2024-08-15")
ADVANCE_BOND = bond("uang muka", "JU-1", ADVANCE, "2024-03-04", "2024-08-15")
MAINTENANCE_BOND = bond("pemeliharaan", "JM-1", RETENTION, HANDOVER, "2025-02-10")


def retain_last(*percents):
    """Return the terms of a contract whose last instalment, of 5%, is its retention."""
    stages = [{"tahapan": f"Tahap {percent}%", "persen": percent} for percent in percents]
    stages.append({"tahapan": "Sesudah pemeliharaan", "persen": 5})
    return {"termin": stages, "termin_terakhir": "retensi sesudah masa pemeliharaan"}


def _describe_case(value, kind, day, terms):
    is_small = value <= 200_000_000
    package = {"nama": "Paket Uji", "jenis": kind, "pagu": value * 12 // 10, "hps": value, "lokasi": "Paringin"}
    package |= {"kode_rup": "90001", "kode_tender": "80001", "perangkat_daerah": "Dinas Kesehatan"}
    package |= {"tahun_anggaran": 2024, "sumber_dana": "APBD", "kode_rekening": "5.2.03.01.01.0001"}
    if is_small:
        package |= {"metode": "pengadaan-langsung", "pagu": min(package["pagu"], 200_000_000)}
    else:
        package |= {"metode_pemilihan": "Tender"}
    firm = {"nama": "CV Uji Karya", "npwp": "00.404.505.6-735.000", "alamat": "Jalan Uji 1", "skala": "kecil"}
    firm |= {"pkp": True, "perorangan": False, "sertifikat_konstruksi": True}
    firm["wakil"] = {"nama": "Wakil Uji", "jabatan": "Direktur"}
    firm["penawaran"] = {"nomor": "1/UK", "tanggal": "2023-12-12", "harga": value, "peringkat": 1}
    papers = {"kontrak": terms, "belanja": {"jenis": _SPENDING[kind]}}
    if is_small:
        papers["spk"] = {"undangan": "U-1 tanggal 11 Desember 2023", "bahpl": "B-1 tanggal 14 Desember 2023"}
    else:
        papers["sppbj"] = {"nomor": "SPPBJ-1", "tanggal": day}
    return {
        "kasus": "uji",
        "sop": "tahap-kontrak" if is_small else "pelaksanaan-kontrak",
        "regulasi": "berlaku",
        "tanggal": day,
        "paket": package,
        "penyedia": [firm],
        "fakta": {"hasil_disetujui": True, "anggaran_tersedia": True},
        "isian": papers,
    }


class Contract:
    """A stored package whose contract is issued.

    Attributes:
        text: The words of the paper that was issued last.
        marks: That paper's warnings about money and bonds, by check or code.
        expected: The causes for which a paper is yet to be refused.
    """

    def __init__(self, desk, value, kind="konstruksi", day="2024-02-26", **terms):
        item = {"uraian": "Pekerjaan uji", "kuantitas": 40, "satuan": "unit", "harga_satuan": value // 40}
        signed = {"tanggal": "2024-03-04", "nilai": value, "lingkup": "pekerjaan uji", "mulai": "2024-03-05"}
        signed |= {"masa_hari": 150, "barang": [item], "rekening": {"bank": "Bank Uji", "nomor": "000111"}} | terms
        case = _describe_case(value, kind, day, signed)
        self.desk = desk
        self.id = desk.begin(case, WHO).id
        self.kind = kind
        self.expected = set()
        self.counts = Counter(jaminan=len(signed.get("jaminan", ())))
        self.issue("spk" if "spk" in case["isian"] else "kontrak")
        self.add("spp" if kind == "barang" else "spmk", signed["mulai"])

    def fill(self, values):
        self.desk.fill(self.id, WHO, values)

    @contextmanager
    def refused_for(self, causes):
        """Require that one paper is refused for just these causes, if there are any.

        It is issued once its questions are answered. One that waits for a choice stays a draft, which is read instead.
        """
        self.expected = set(causes)
        yield
        assert not self.expected, "nothing was refused"

    def _issue_or_draft(self, name):
        try:
            return self.desk.issue(self.id, WHO, name)
        except InputError as error:
            problems = error.problems
            if set(map(name_cause, problems)) != self.expected:
                raise
        self.expected = set()
        if any(problem.kode == UNCHOSEN for problem in problems):
            return draft_view(self.desk.package(self.id).bound, [name])[0]
        self.fill(plan_answers(problems))
        return self.desk.issue(self.id, WHO, name)

    def issue(self, name):
        paper = self._issue_or_draft(name)
        self.content = paper.content
        self.text = whole_text(paper.content)
        self.marks = set()
        for warning in paper.peringatan:
            if warning.tingkat != "info" and not _UNRELATED.search(f"{warning.kode} {warning.pemeriksaan}"):
                self.marks.add(warning.pemeriksaan or warning.kode)

    def draft(self, paper, day, **values):
        """Add the next draft of a kind, and return its name."""
        self.counts[paper] += 1
        position = self.counts[paper]
        self.fill({f"isian.{paper}[{position}]": CLERICAL.get(paper, {}) | {"tanggal": day} | values})
        return paper if position == 1 else f"{paper}.{position}"

    def add(self, paper, day, **values):
        self.issue(self.draft(paper, day, **values))

    def add_bond(self, row):
        self.counts["jaminan"] += 1
        self.fill({f"isian.kontrak.jaminan[{self.counts['jaminan']}]": row})

    def pay_advance(self, day="2024-03-14"):
        self.add("ba-uang-muka", day, permohonan_tanggal=day, rencana=[{"uraian": "Bahan", "jumlah": ADVANCE}])

    def inspect(self, day, percent):
        self.add("ba-pemeriksaan-termin", day, permohonan_tanggal=day, pekerjaan=[{"kini": percent}], rencana=percent)

    def pay(self, day, **values):
        """Issue a payment, and return its amounts."""
        self.add("ba-pembayaran", day, tagihan=f"T-{day[5:7]}{day[8:]}", tagihan_tanggal=day, **values)
        return read_amounts(self.content)

    def pay_first_instalment(self):
        self.inspect("2024-05-06", 40)
        return self.pay("2024-05-08")

    def hand_over(self, day=HANDOVER, way="retensi 5% ditahan", volume="40 unit"):
        row = {"uraian": "Pekerjaan uji", "volume_kontrak": volume, "volume_diterima": volume}
        self.fill({"fakta.hasil_sesuai": True})
        rows = [row | {"mutu": "baik", "sesuai": True}]
        self.add("ba-pemeriksaan-hasil", day, permohonan_tanggal=day, hasil_periksa=rows)
        if self.kind == "konstruksi":
            self.add("bast-pertama", day, cara_retensi=way)
        else:
            self.add("bast", day)

    def hand_over_finally(self, day="2025-02-03", **values):
        """Issue the final handover, and return the amount that it gives back."""
        self.add("bast-akhir", day, permohonan_tanggal=day, **values)
        return self.read("kepada Penyedia sebesar")

    def raise_value(self, **values):
        """Issue an addendum that makes Rp888,000,000 into Rp954,600,000."""
        volume = [{"uraian": "Pekerjaan uji", "menjadi": 43}]
        self.add("adendum-kontrak", "2024-06-03", sebab="kondisi lapangan", volume=volume, **values)

    def extend(self):
        self.add("adendum-kontrak", "2024-07-22", sebab="perubahan jadwal", selesai_baru="2024-10-30")

    def terminate(self, notice_day="2024-06-25", day="2024-07-10", **values):
        """Issue the notice and the termination, and return the amount of the performance bond that is cashed."""
        self.add("pemutusan-kontrak", notice_day, sebab="lalai")
        assert not self.marks & {BOND_DOUBT, UNCHOSEN}, "a notice states no bond"
        self.add("pemutusan-kontrak", day, **values)
        return self.read("Jaminan pelaksanaan yang dicairkan")

    def cash(self, day, kind, **values):
        self.add("surat-jaminan", day, jenis=kind, sebab_pencairan="Penyedia cidera janji", **values)

    def confirm(self, day, number, answer):
        self.add("surat-jaminan", day, nomor_jaminan=number)
        self.fill({f"isian.surat-jaminan[{self.counts['surat-jaminan']}].jawaban_penerbit": answer})

    def read(self, label):
        """Return the amount that follows a label in the last paper; 0 if it prints none."""
        found = re.search(rf"{label}\s+Rp([\d.]+)", self.text)
        return int(found[1].replace(".", "")) if found else 0

    def read_refusal(self, name):
        try:
            self.issue(name)
        except PbjError as error:
            return str(error)
        return ""

    def list_pending(self):
        return [correction.naskah for correction in self.desk.package(self.id).pending]

    def list_findings(self):
        found = self.desk.package(self.id).result.pemeriksaan
        return {finding.id for finding in found if not _UNRELATED.search(finding.id)}

    def list_tasks(self):
        """Return the amount of each task, by its title."""
        (row,) = self.desk.search("uji").kasus
        return {task.judul: task.jumlah for task in row.pekerjaan}


@shared_journey
def begin_works(desk, **terms):
    """Return works of Rp888,000,000 from 5 March to 1 August 2024, with a performance bond."""
    return Contract(desk, VALUE, **IN_STAGES | {"jaminan": [PERFORMANCE_BOND]} | terms)


@shared_journey
def begin_advanced(desk):
    """Return the same works after an advance of 30% and the first instalment."""
    works = begin_works(desk, uang_muka_persen=30, jaminan=[PERFORMANCE_BOND, ADVANCE_BOND])
    works.pay_advance()
    works.pay_first_instalment()
    return works


@shared_journey
def begin_instalments(desk, **terms):
    """Return the same works after the first instalment, and that payment."""
    works = begin_works(desk, **terms)
    payment = works.pay_first_instalment()
    return works, payment


@shared_journey
def begin_claimed(desk):
    """Return the same works after Rp10,000,000 of the performance bond were cashed."""
    works = begin_works(desk)
    works.cash("2024-05-06", "pelaksanaan", nilai_pencairan=10_000_000)
    return works


@shared_journey
def begin_extended(desk):
    """Return the same works after an addendum that gives more time."""
    works = begin_works(desk)
    works.extend()
    return works


@shared_journey
def begin_handed_over(desk, **terms):
    """Return the same works, handed over and not yet paid."""
    works = begin_works(desk, **terms)
    works.hand_over()
    return works


@shared_journey
def begin_maintenance(desk, **terms):
    """Return the same works, handed over and paid but for the retention."""
    works = begin_handed_over(desk, **terms)
    works.pay("2024-08-02")
    return works


@shared_journey
def begin_bonded(desk):
    """Return the same works, handed over with a maintenance bond and not yet paid."""
    works = begin_works(desk)
    works.add_bond(MAINTENANCE_BOND)
    works.hand_over(way="jaminan pemeliharaan 5%")
    return works
