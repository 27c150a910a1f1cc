"""Random histories of bonds and endings of a contract, and a plain account of what its papers must say."""

from collections import Counter
from datetime import date, timedelta

from attrs import define

VALUE = 199_800_000
RETENTION = 9_990_000
START = date(2026, 2, 2)
HANDOVER = date(2026, 4, 2)
MAINTAINED = date(2026, 10, 1)
PERFORMANCE, MAINTENANCE = "pelaksanaan", "pemeliharaan"
PAID = "Jumlah pembayaran, termasuk PPN"


@define
class Bond:
    number: str
    value: int


@define
class Statement:
    """An amount that a paper must print after a label.

    Attributes:
        may_differ: The program lacks a fact, so a question will do instead.
        is_ordinary: Nothing has happened that could justify a question.
    """

    paper: str
    label: str
    amount: int
    may_differ: bool
    is_ordinary: bool


class History:
    """The entries of a case as things happen, beside the account that a treasurer would keep."""

    def __init__(self, rng):
        self.rng = rng
        self.day = START
        self.counts = Counter()
        self.statements = []
        self.held = {PERFORMANCE: [], MAINTENANCE: []}
        self.paid = 0
        self.is_uncertain = False
        self.is_ordinary = True
        self.is_handed_over = False
        self.has_retention_instalment = rng.random() < 0.3
        self.changes = dict.fromkeys(("isian.ba-pembayaran", "isian.bast-pertama", "isian.ba-pemeriksaan-hasil"))
        self.changes |= dict.fromkeys(("tanggal", "isian.kontrak.tanggal", "isian.kontrak.mulai"), START)
        self.changes |= {"isian.kontrak.selesai": HANDOVER, "isian.kontrak.masa_hari": 60, "fakta.hasil_sesuai": None}
        if self.has_retention_instalment:
            stages = [{"tahapan": "Selesai", "persen": 95}, {"tahapan": "Terpelihara", "persen": 5}]
            self.changes["isian.kontrak.termin"] = stages
            self.changes["isian.kontrak.termin_terakhir"] = "retensi sesudah masa pemeliharaan"

    def add(self, paper, **entries):
        """Add a paper on the present day, let two days pass, and return the paper's name."""
        self.counts[paper] += 1
        position = self.counts[paper]
        self.changes[f"isian.{paper}[{position}]"] = {"nomor": f"{position}/{paper}", "tanggal": self.day} | entries
        self.day += timedelta(2)
        return f"{paper}.{position}"

    def expect(self, paper, label, amount):
        self.statements.append(Statement(paper, label, amount, self.is_uncertain, self.is_ordinary))

    def add_up(self, kind):
        return sum(bond.value for bond in self.held[kind])

    def receive_bond(self, kind):
        self.counts["bonds"] += 1
        self.counts[kind] += 1
        bond = Bond(f"J-{self.counts['bonds']}", RETENTION)
        row = {"jenis": kind, "penerbit": "Bank Contoh", "nomor": bond.number, "mulai": self.day}
        if self.counts[kind] > 1:
            self.is_ordinary = False
            row["sifat"] = self.rng.choice(["tambahan", "pengganti"])
            if row["sifat"] == "pengganti":
                self.held[kind] = []
            else:
                bond.value = 1_000_000 * self.counts[kind]
            if self.rng.random() < 0.25:
                del row["sifat"]
                self.is_uncertain = True
        self.held[kind].append(bond)
        row |= {"nilai": bond.value, "selesai": date(2026, 12, 1)}
        self.changes[f"isian.kontrak.jaminan[{self.counts['bonds']}]"] = row

    def lose_bond(self, kind):
        """The issuer disowns a bond, or a part of it is cashed."""
        bond = self.rng.choice(self.held[kind])
        self.is_uncertain = True
        self.is_ordinary = False
        if self.rng.random() < 0.5:
            self.held[kind].remove(bond)
            self.add("surat-jaminan", nomor_jaminan=bond.number, jawaban_penerbit="tidak benar")
        else:
            bond.value -= 100_000
            self.add("surat-jaminan", nomor_jaminan=bond.number, sebab_pencairan="lalai", nilai_pencairan=100_000)

    def draw_bond_events(self, kind):
        for _ in range(self.rng.choice([0, 0, 1, 1, 2, 3])):
            self.day += timedelta(1)
            if self.held[kind] and self.rng.random() < 0.3:
                self.lose_bond(kind)
            else:
                self.receive_bond(kind)

    def amend(self):
        paper = self.add("adendum-kontrak", sebab="administrasi", alamat_baru="Jalan Baru 2")
        self.expect(paper, "Nilai jaminan pelaksanaan tetap", self.add_up(PERFORMANCE))

    def pay(self, amount):
        self.expect(self.add("ba-pembayaran", tagihan="1/TAG"), PAID, amount)
        self.paid += amount

    def hand_over(self):
        self.day = HANDOVER
        self.is_handed_over = True
        self.changes["fakta.hasil_sesuai"] = True
        self.changes["isian.ba-pemeriksaan-hasil"] = {
            "nomor": "1/P",
            "tanggal": HANDOVER,
            "permohonan_tanggal": HANDOVER,
        }
        paper = self.add("bast-pertama", tempat="Lokasi", cacat_kecil=[], cara_retensi="retensi 5% ditahan")
        self.expect(paper, "(?:yaitu|retensi sebesar)", RETENTION)

    def pay_what_is_due(self):
        """Pay the work, and the retention too if bonds cover it."""
        is_covered = self.add_up(MAINTENANCE) >= RETENTION
        if not self.paid:
            is_whole = is_covered and not self.has_retention_instalment
            self.pay(VALUE if is_whole else VALUE - RETENTION)
        if is_covered and self.paid < VALUE:
            self.pay(RETENTION)

    def terminate(self):
        self.add("pemutusan-kontrak", sebab="lalai", uraian="Pekerjaan berhenti")
        self.day += timedelta(14)
        paper = self.add("pemutusan-kontrak")
        cashed = 0 if self.is_handed_over else self.add_up(PERFORMANCE)
        self.expect(paper, "Jaminan pelaksanaan yang dicairkan", cashed)
        accepted = VALUE if self.is_handed_over else VALUE * 40 // 100
        self.expect(paper, "Prestasi pekerjaan yang diterima, .*$", accepted)
        self.expect(paper, "Kelebihan pembayaran", 0)

    def hand_over_finally(self):
        self.day = MAINTAINED
        retained = VALUE - self.paid
        held = retained or self.add_up(MAINTENANCE)
        typed = self.rng.choice([None, None, held // 2, 0])
        returned = held if typed is None else typed
        paper = self.add("bast-akhir", tempat="Lokasi", permohonan="2/P", perbaikan=[], nilai_dikembalikan=typed)
        self.expect(paper, "kepada Penyedia sebesar", returned)
        if retained and returned:
            if self.has_retention_instalment and returned < retained:
                self.is_uncertain = True
                self.is_ordinary = False
            self.pay(returned)


def draw_history(rng):
    """Return works that end in a termination, before or during maintenance, or in a final handover."""
    history = History(rng)
    history.receive_bond(PERFORMANCE)
    history.draw_bond_events(PERFORMANCE)
    if rng.random() < 0.5:
        history.amend()
    history.add("ba-pemeriksaan-termin", pekerjaan=[{"uraian": "Pagar", "bobot": 100, "kini": 40}], rencana=40)
    if rng.random() < 0.3:
        history.draw_bond_events(PERFORMANCE)
        history.terminate()
        return history
    history.hand_over()
    history.is_uncertain = False  # the performance bond has ended
    history.is_ordinary = True
    for _ in range(2):
        history.draw_bond_events(MAINTENANCE)
        history.pay_what_is_due()
    if rng.random() < 0.25:
        history.terminate()
    else:
        history.hand_over_finally()
    return history
