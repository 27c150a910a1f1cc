"""A seeded walk over a stored package: issue, edit, correct, cancel and meet later events, then finish it."""

import random
import re
from collections import Counter
from datetime import date, timedelta

from pbj_rules import InputError, Office, ReasonRequiredError, with_values
from pbj_rules.app.packages.winners import may_replace_winner
from tests.app.workflow.events.cases import PRICE, amend, leave, load_sample, monthly, tender, two_deliveries
from tests.app.workflow.events.routes import REASON, StoredPackage, name_paper, split_name, with_position
from tests.app.workflow.money import WHO
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_stored
from tests.support.internals import get_view

REFUSED = (InputError, ReasonRequiredError)
BID = "penyedia[1].penawaran"
MONEY = r"\d{1,3}(?:\.\d{3}){2,}"
TEXTS = re.compile(
    r"(paket\.(nama|lokasi)|penyedia\[\d\]\.(nama|alamat|wakil\.nama|penawaran\.nomor|keluar\.sebab)|pejabat\.\w+\.nama"
    r"|isian\..*\.(tagihan|permohonan_nomor|uraian_singkat|tempat|rekening(_baru)?\.nomor|lingkup))$"
)


def flatten(value, place=""):
    """Return the single values of a case by their places."""
    found = {}
    if isinstance(value, dict):
        for key, part in value.items():
            found |= flatten(part, f"{place}.{key}".lstrip("."))
    elif isinstance(value, list):
        for position, part in enumerate(value, 1):
            found |= flatten(part, f"{place}[{position}]")
    else:
        found[place] = value
    return found


def read_day(value):
    return date.fromisoformat(str(value))


def next_weekday(day):
    return day + timedelta({4: 3, 5: 2}.get(day.weekday(), 1))


def count_marks(content, case, *patterns):
    """Count the amounts and firms that a paper prints."""
    firms = [re.escape(firm["nama"]) for firm in case.get("penyedia", ())]
    return Counter(re.findall("|".join([MONEY, *firms, *patterns]), whole_text(content)))


class Walk:
    """Prints each step, so that a failing test shows its way.

    Attributes:
        prices: The places of the price, which are changed together.
        issued: The file of every paper, by its code.
        replaced: The texts that were typed over.
        undo: For each edit, the values before it.
    """

    unfilled = ()

    def __init__(self, desk, seed, case, prices=()):
        self.desk, self.random, self.prices = desk, random.Random(seed), prices
        self.issued, self.replaced, self.undo = {}, [], []
        made = {paper.id for paper in get_view(Office(desk.office()).prepare(case)).productions} | {"kontrak"}
        for place in flatten(case):
            number = re.fullmatch(r"isian\.([\w-]+)(\[\d\])?\.nomor", place)
            if number and number[1] in made:
                case = with_values(case, {place: None})
        self.package = StoredPackage.begin(desk, case)
        first = with_position(self.random.choice(self.list_drafts()))
        assert whole_text(Office(desk.office()).render(case, only=[first])[0].content) == self.package.read(first)

    def run(self):
        choices = [self.issue_next, self.edit_text, self.correct] * 3 + [self.edit_price, self.edit_date] * 2
        choices += [self.put_back, self.begin, self.withdraw, self.cancel, self.change_list, self.edit_outcome]
        steps = [*self.random.choices(choices, k=7), *self.list_events()]
        self.random.shuffle(steps)
        for step in [self.start, *steps]:
            print(step.__name__)
            try:
                step()
            except REFUSED as error:
                print("  refused:", error)
        self.finish()

    def start(self):
        self.issue_next()

    def list_events(self):
        return []

    def list_drafts(self):
        now = self.package.now
        keys = [split_name(paper.id) for paper in now.papers]
        return [name_paper(*key) for key in keys if key not in now.binding.in_force and key[0] not in self.unfilled]

    def issue(self, names):
        print("  issue", *names)
        shown = None
        if len(names) == 1:
            shown = self.desk.download(self.package.id, with_position(names[0]), draft=True)
        for paper in issue_stored(self.desk, self.package.id, WHO, list(map(with_position, names))):
            self.issued[paper.kode] = paper.content
            if shown:
                assert count_marks(shown, self.package.file) == count_marks(paper.content, self.package.file)

    def edit(self, values):
        print("  fill", values)
        before = flatten(self.package.file)
        self.package.fill(values)
        self.undo.append({place: before.get(place) for place in values})

    def issue_next(self):
        if drafts := self.list_drafts():
            self.issue(drafts[: self.random.choice([1, 2, 4, 8, 30])])

    def edit_text(self):
        values = flatten(self.package.file)
        place = self.random.choice(sorted(filter(TEXTS.match, values)))
        self.edit({place: f"{values[place][:-1]}q{len(self.replaced)}z"})
        self.replaced.append(values[place])

    def edit_price(self):
        values, percent = flatten(self.package.file), self.random.choice([98, 99, 102])
        if self.prices:
            self.edit({place: int(values[place]) * percent // 100 for place in self.prices})

    def edit_date(self):
        values = flatten(self.package.file)
        places = sorted(place for place in values if re.fullmatch(r"isian\.[^.]+\.tanggal", place))
        if places:
            place = self.random.choice(places)
            self.edit({place: next_weekday(read_day(values[place]))})

    def edit_outcome(self):
        bidders = self.package.file.get("penyedia", ())
        if len(bidders) > 1:
            self.edit({f"{BID}.memenuhi": None, f"{BID}.gugur": "Alat kurang", f"{BID}.tahap_gugur": "teknis"})
        elif bidders:
            self.edit({"penyedia[1].pkp": False})

    def change_list(self):
        case = self.package.file
        if case.get("penyedia") and not case.get("daftar_hitam"):
            firm = self.random.choice(case["penyedia"])
            entry = {"nama": firm["nama"], "npwp": firm["npwp"], "mulai": "2020-01-01", "selesai": "2027-12-31"}
            self.edit({"daftar_hitam": [entry]})

    def put_back(self):
        if self.undo:
            print("  put back", self.undo[-1])
            self.package.fill(self.undo.pop())

    def begin(self):
        if in_force := self.package.binding.in_force:
            name = "{}.{}".format(*self.random.choice(list(in_force)))
            print("  begin", name)
            self.desk.corrections.begin(self.package.id, WHO, name, REASON)

    def withdraw(self):
        self.desk.corrections.withdraw(self.package.id, WHO)

    def cancel(self):
        self.desk.closing.cancel(self.package.id, WHO, "Anggaran dialihkan", paid=True)
        self.desk.closing.reopen(self.package.id, WHO, "Anggaran tersedia lagi")

    def correct(self):
        """Issue all pending corrections, together or oldest first."""
        waiting = [paper.naskah for paper in self.package.now.pending if not paper.dimulai]
        if waiting:
            self.desk.corrections.begin(self.package.id, WHO, waiting[0], REASON)
        names = [paper.naskah for paper in self.package.now.pending]
        if names and self.random.random() < 0.5:
            self.issue(names)
        else:
            self.issue_singly(names)
        assert self.package.pending == []

    def issue_singly(self, names):
        for index, name in enumerate(names):
            try:
                self.issue([name])
            except REFUSED as error:
                self.issue(names[index:])
                raise AssertionError(f"the correction of {name} issues only together with the later ones") from error

    def finish(self):
        """Issue all that is left. A refusal is obeyed by putting the last edit back."""
        while True:
            try:
                self.correct()
                if drafts := self.list_drafts():
                    self.issue(drafts)
                break
            except REFUSED as error:
                print("  refused:", error)
                if not self.undo:
                    raise
                self.put_back()
        assert self.package.pending == []
        assert self.list_drafts() == []


class TenderWalk(Walk):
    """The winner leaves before or after its appointment, and sometimes the reserve too."""

    def __init__(self, desk, seed):
        super().__init__(desk, seed, tender({"isian.sppbj": {}}), [f"{BID}.harga", PRICE])

    def start(self):
        drafts = self.list_drafts()
        self.issue(drafts[: drafts.index(self.random.choice(["pengumuman-pemenang", "sppbj", "sppbj"])) + 1])
        self.lose_winner()

    def list_events(self):
        return [self.lose_winner]

    def lose_winner(self):
        now = self.package.now
        if self.undo or not may_replace_winner(now):  # an event is never put back, so it must not rest on an edit
            return
        day = max(paper.letter.day for paper in now.binding.in_force.values())
        day = self.random.choice([day, next_weekday(day)])
        winner = now.result.pemenang.ke
        print("  bidder", winner, "leaves", day)
        self.prices = [f"penyedia[{winner + 1}].penawaran.harga", PRICE]
        self.package.fill(leave(winner, day) | {PRICE: flatten(self.package.file)[self.prices[0]] // 2})


class MonthlyWalk(Walk):
    """The supplier changes its details, and an amount turns out to have been typed wrongly."""

    unfilled = ("sppbj", "spmk")

    def __init__(self, desk, seed):
        super().__init__(desk, seed, monthly(2), [f"{BID}.harga", PRICE])

    def start(self):
        self.issue(self.list_drafts())

    def list_events(self):
        return [self.change_details, self.edit_payment]

    def change_details(self):
        details = {"rekening_baru": {"bank": "Bank Pengganti", "nomor": "222000222"}}
        details |= self.random.choice(
            [{"alamat_baru": "Jalan Pindah 9"}, {"wakil_baru": {"nama": "Nama Pengganti", "jabatan": "Direktur"}}]
        )
        addendum = amend(self.package, self.random.choice(["2026-03-16", "2026-04-02", "2026-04-06"]), **details)
        self.issue([addendum, self.package.add("ba-pembayaran", "2026-04-02", tagihan="4/TAG")])

    def edit_payment(self):
        self.edit({f"isian.ba-pembayaran[{self.random.choice([1, 2])}].bruto": 7_770_000})


SAMPLES = {
    "mulai/pemenang-oleh-pa": [f"{BID}.harga"],
    "pengadaan-langsung/spk-lengkap-barang": [f"{BID}.harga_negosiasi", PRICE],
    "e-purchasing/katalog-lengkap-tanpa-hps": [],
    "swakelola/swakelola-tipe-i-lengkap": [],
    "tender-cepat/tender-cepat-lengkap": [],
}


def choose_walk(desk, seed):
    turn, family = divmod(seed, 3)
    if family == 0:
        return MonthlyWalk(desk, seed)
    if family == 1:
        return TenderWalk(desk, seed)
    turn %= len(SAMPLES) + 1
    if turn == 0:
        prices = ["isian.nota-pesanan.rincian[1].harga_satuan", "isian.kuitansi[1].jumlah_pembayaran"]
        return Walk(desk, seed, two_deliveries(), prices)
    sample = list(SAMPLES)[turn - 1]
    return Walk(desk, seed, load_sample(sample), SAMPLES[sample])
