"""Cases in which a paper guesses one value, and cases like them in which nothing needs asking."""

from collections.abc import Callable
from typing import Any

from attrs import frozen

from tests.app.workflow.money import bond
from tests.journeys.guesses.cases import (
    KIND,
    MONTH,
    addendum,
    amended_goods,
    contract_item,
    finished_half_year,
    goods,
    instalments,
    item,
    monthly,
    order,
    purchase,
    works,
)
from tests.journeys.guesses.reading import (
    read_account,
    read_gross,
    read_money,
    read_penalty,
    read_receipt,
    read_retention,
    read_taxes,
    read_words,
)

COLLECTOR = "isian.kuitansi.pemungut_pajak"
LAST_INSTALMENT = "isian.kontrak.termin_terakhir"
PENALTY_BASE = "isian.kontrak.denda_dari"
CHANGED = "isian.adendum-kontrak.perubahan[1].mengubah"
DELIVERED = "isian.bast-pembelian.rincian[1].setara"
INSPECTED = "isian.ba-pemeriksaan-hasil.hasil_periksa[1].setara"
PERSON = "penyedia[1].perorangan"
PKP = "penyedia[1].pkp"
TAXES = (660_000, 90_000)
NO_TAXES = (0, 0)
LATE_PART = "nilai bagian yang terlambat"
RETENTION = "retensi sesudah masa pemeliharaan"
TAXED_BILL = {"alasan.lokapasar-bukan-pemungut": "Tagihan lokapasar sudah memuat pajaknya"}
NO_PART = {"isian.perhitungan-denda.nilai_bagian": None}
NEW_BUILDING = {
    "uraian": "Kebersihan gedung baru",
    "satuan": "bulan",
    "semula": 0,
    "menjadi": 9,
    "harga_satuan": 1_110_000,
}


@frozen
class Question:
    """A case in which a paper guesses the value at ``place``.

    Attributes:
        read: Takes the paper's Word file, and returns what the guess decides.
        guessed: What ``read`` gives for the draft, before the answer.
        right: What it gives after the ``answer``.
        further: The values that go with the answer, by place.
        warned_on: The paper that carries the warning, if that is another.
    """

    case: dict[str, Any]
    paper: str
    read: Callable[[bytes], Any]
    guessed: Any
    place: str
    answer: Any
    right: Any
    further: dict[str, Any] | None = None
    warned_on: str = ""

    @property
    def answers(self):
        return {self.place: self.answer} | (self.further or {})


def name_method(words, payment="UP"):
    return purchase({"paket.metode_pemilihan": words, "isian.kuitansi.cara_pembayaran": payment})


def deliver_paper(volume):
    """Return an order of 20 boxes of five reams at Rp300,000."""
    ordered = [item("Kertas A4", "20 dus", 300_000)]
    return purchase({"isian.nota-pesanan.rincian": ordered, "isian.bast-pembelian.rincian": [{"volume": volume}]})


def inspect_cabinets(volume):
    accepted = {"alasan.volume-kurang-tetapi-sesuai": "Sisanya tidak jadi dikirim"}
    return goods({"isian.ba-pemeriksaan-hasil.hasil_periksa[1].volume_diterima": volume} | accepted)


def word_penalty(clause):
    return order({"isian.kontrak.denda": clause, "isian.perhitungan-denda.nilai_bagian": 10_000_000})


def states_ppn(content):
    return "termasuk Pajak Pertambahan Nilai" in read_words(content)


def add_second_bond():
    """Return an SPK whose addendum follows a bond of Rp5,550,000, and then one of Rp6,000,000."""
    first = bond("pelaksanaan", 5_550_000, "2026-09-07")
    second = bond("pelaksanaan", 6_000_000, "2026-09-14") | {"nomor": "J-kedua"}
    return goods(addendum("2026-09-21", nilai_baru=99_900_000) | {"isian.kontrak.jaminan": [first, second]})


def read_bond(content):
    return read_money(content, "Nilai jaminan pelaksanaan tetap")


def read_handover(content):
    return read_words(content).partition("Pada hari ini")[2].split()[0].strip(",")


def ask_collector(words, guessed, answer, right, further=None):
    return Question(name_method(words), "kuitansi", read_taxes, guessed, COLLECTOR, answer, right, further)


def ask_retention(first, last, guessed, answer, right):
    case = works(instalments(first, last))
    return Question(case, "spk", read_retention, guessed, LAST_INSTALMENT, answer, right)


def ask_penalty(clause, guessed, answer, right, further=None):
    case = word_penalty(clause)
    return Question(case, "perhitungan-denda", read_penalty, guessed, PENALTY_BASE, answer, right, further)


def ask_bill(case, guessed, billed):
    """Return the question about the amount of a case's last bill."""
    number = len(case["isian"]["ba-pembayaran"])
    place = f"isian.ba-pembayaran[{number}].bruto"
    return Question(case, f"ba-pembayaran.{number}", read_gross, guessed, place, billed, billed)


HOTEL = {
    "paket.jenis": "jasa-lainnya",
    "isian.belanja": None,
    "isian.nota-pesanan.rincian[1].uraian": "Paket rapat sehari di Contoh Resort",
}
EXPERT = {"penyedia[1].nama": "Ahli Contoh, S.Pt.", PERSON: None}
SERVICE = {"paket.jenis": "jasa-lainnya", KIND: "jasa biasa"}
ONE_BILLED_LESS = [{}, {"bruto": 10_545_000}]
QUESTIONS = {
    "method that denies the catalogue": ask_collector("Pengadaan Langsung (non-katalog)", NO_TAXES, "bendahara", TAXES),
    "method that matches no word": ask_collector("Belanja lewat Mbizmarket", TAXES, "lokapasar", NO_TAXES, TAXED_BILL),
    "last instalment of maintenance works": ask_retention(
        ("Pemeliharaan pagar mencapai 80%", 80),
        ("Pemeliharaan pagar selesai 100%", 20),
        "tanpa retensi",
        "prestasi pekerjaan",
        "retensi 5%",
    ),
    "retention that matches no word": ask_retention(
        ("Pekerjaan selesai", 95), ("Sesudah masa garansi berakhir", 5), "retensi 5%", RETENTION, "tanpa retensi"
    ),
    "penalty that matches no word": ask_penalty(
        "1/1000 dari harga barang yang terlambat dikirim", 300_000, LATE_PART, 100_000
    ),
    "penalty that denies the part": ask_penalty(
        "1/1000 dari seluruh harga, bukan dari bagian yang terlambat",
        100_000,
        "nilai seluruh kontrak",
        300_000,
        NO_PART,
    ),
    "reams for boxes": Question(deliver_paper("15 rim"), "kuitansi", read_receipt, 4_500_000, DELIVERED, 3, 900_000),
    "doors for cabinets": Question(
        inspect_cabinets("80 pintu"), "ba-pembayaran", read_gross, 111_000_000, INSPECTED, 40, 88_800_000
    ),
    "supplier of unknown status": Question(works({PKP: None}), "spk", states_ppn, True, PKP, "tidak", False),
    "degree that reads like a company": Question(
        purchase(EXPERT | SERVICE),
        "kuitansi",
        read_taxes,
        (660_000, 120_000),
        PERSON,
        "ya",
        (660_000, 150_000),
        {"isian.kuitansi.pph_persen": "2,5"},
    ),
    "second bond of a kind": Question(
        add_second_bond(),
        "adendum-kontrak",
        read_bond,
        11_550_000,
        "isian.kontrak.jaminan[2].sifat",
        "pengganti",
        6_000_000,
    ),
    "hotel without its kind": Question(
        purchase(HOTEL), "kuitansi", read_taxes, (660_000, 120_000), KIND, "hotel", (0, 133_200)
    ),
    "scheduled handover": Question(
        goods({"isian.bast": None}), "bast", read_handover, "Selasa", "isian.bast.tanggal", "2026-10-08", "Kamis"
    ),
    "price under the name of its article": Question(
        amended_goods("Pasal 3 Harga Kontrak", "Rp111.000.000", "Rp99.900.000"),
        "ba-pembayaran",
        read_gross,
        111_000_000,
        CHANGED,
        "nilai kontrak",
        99_900_000,
        {"isian.adendum-kontrak.nilai_baru": 99_900_000, "alasan.adendum-belum-selaras": "Potongan; barangnya tetap"},
        "adendum-kontrak",
    ),
    "account as a sentence": Question(
        amended_goods("Pasal 5", "Ditransfer ke Bank Contoh 000-41", "Ditransfer ke BRI 222-77"),
        "ba-pembayaran",
        read_account,
        "000-41",
        CHANGED,
        "rekening penyedia",
        "222-77",
        {"isian.adendum-kontrak.rekening_baru.bank": "BRI", "isian.adendum-kontrak.rekening_baru.nomor": "222-77"},
        "adendum-kontrak",
    ),
    "row that changes no money": Question(
        amended_goods("Warna lemari", "Abu-abu", "Putih"),
        "ba-pembayaran",
        read_gross,
        111_000_000,
        CHANGED,
        "bukan salah satunya",
        111_000_000,
        warned_on="adendum-kontrak",
    ),
    "after a smaller bill": ask_bill(monthly([*ONE_BILLED_LESS, {}]), MONTH, 10_878_000),
    "two months after a smaller bill": ask_bill(monthly([*ONE_BILLED_LESS, {"bruto": MONTH}, {}]), MONTH, 10_878_000),
    "after a first bill of 40%": ask_bill(monthly([{"bruto": 4_440_000}, {}]), MONTH, 10_878_000),
    "after a bigger bill": ask_bill(monthly([{}, {"bruto": 12_210_000}, {}]), MONTH, 12_210_000),
    "stated month after a smaller bill": ask_bill(monthly([*ONE_BILLED_LESS, {"bulan_ke": 3}]), MONTH, 10_878_000),
    "two stated months after a smaller bill": ask_bill(
        monthly([*ONE_BILLED_LESS, {"bulan_ke": 4, "tanggal": "2026-05-05"}]), 2 * MONTH, 21_978_000
    ),
    "last bill after a smaller one": ask_bill(
        finished_half_year([{}, {}, {}, *ONE_BILLED_LESS, {}]), MONTH, 10_878_000
    ),
    "before a rise applies": ask_bill(
        monthly([{}, {}, {}], addendum("2026-03-30", nilai_baru=143_190_000)), MONTH, 12_210_000
    ),
}

EXTENDED_ITEM = {"uraian": "Jasa kebersihan", "satuan": "bulan", "semula": 11, "menjadi": 12, "harga_satuan": MONTH}
TWO_SERVICES = [contract_item("Kebersihan", 12, "bulan", 8_880_000), contract_item("Taman", 12, "bulan", 2_220_000)]
SHIPPED_CLAUSE = "1/1000 (satu per seribu) dari nilai kontrak"
PLAIN = {
    "ordinary receipt": (purchase(), "kuitansi", read_taxes, TAXES),
    "usual name of the method": (name_method("Pengadaan Langsung"), "kuitansi", read_taxes, TAXES),
    "own method, paid directly": (name_method("Pengadaan Langsung (non-katalog)", "LS"), "kuitansi", read_taxes, TAXES),
    "goods from a person": (purchase(EXPERT), "kuitansi", read_taxes, TAXES),
    "rent from a person": (
        purchase(EXPERT | SERVICE | {KIND: "sewa kendaraan atau alat"}),
        "kuitansi",
        read_taxes,
        (660_000, 120_000),
    ),
    "service through a marketplace": (
        purchase(EXPERT | SERVICE | TAXED_BILL | {COLLECTOR: "lokapasar", "isian.kuitansi.cara_pembayaran": "UP"}),
        "kuitansi",
        read_taxes,
        NO_TAXES,
    ),
    "laptop order": (order(), "ba-pembayaran", read_gross, 33_300_000),
    "works without instalments": (works(), "spk", read_retention, "retensi 5%"),
    "works in one instalment": (works(instalments(("Pekerjaan selesai", 100))), "spk", read_retention, "retensi 5%"),
    "no penalty clause": (order(), "perhitungan-denda", read_penalty, 300_000),
    "shipped penalty clause": (
        order({"isian.kontrak.denda": SHIPPED_CLAUSE}),
        "perhitungan-denda",
        read_penalty,
        300_000,
    ),
    "delivered unit in capitals": (deliver_paper("15 DUS"), "kuitansi", read_receipt, 4_500_000),
    "inspected unit in capitals": (inspect_cabinets("50 Unit"), "ba-pembayaran", read_gross, 111_000_000),
    "short delivery": (inspect_cabinets("40 unit"), "ba-pembayaran", read_gross, 88_800_000),
    "short delivery in capitals": (inspect_cabinets("40 Unit"), "ba-pembayaran", read_gross, 88_800_000),
    "addendum without other changes": (
        goods(addendum("2026-09-21", nilai_baru=99_900_000)),
        "ba-pembayaran",
        read_gross,
        99_900_000,
    ),
    "regular months": (monthly([{}, {}, {}]), "ba-pembayaran.3", read_gross, MONTH),
    "regular months, typed": (monthly([{"bruto": MONTH}, {}]), "ba-pembayaran.2", read_gross, MONTH),
    "regular months of two services": (monthly([{}, {}], items=TWO_SERVICES), "ba-pembayaran.2", read_gross, MONTH),
    "two months in one bill": (
        monthly([{}, {"bulan_ke": 3, "tanggal": "2026-04-06"}]),
        "ba-pembayaran.2",
        read_gross,
        2 * MONTH,
    ),
    "regular last month": (finished_half_year([{}] * 6), "ba-pembayaran.6", read_gross, MONTH),
    "extension at the same price": (
        monthly([{}, {}, {}], addendum("2026-03-20", volume=[EXTENDED_ITEM], selesai_baru="2026-12-31"), months=11),
        "ba-pembayaran.3",
        read_gross,
        MONTH,
    ),
    "typed bill after an added item": (
        monthly([{}, {}, {"bruto": MONTH}], addendum("2026-03-30", volume=[NEW_BUILDING])),
        "ba-pembayaran.3",
        read_gross,
        MONTH,
    ),
}
