"""Purchases and contracts with fictitious names, their lives in a store, and the amounts that their papers print."""

import re
from collections import Counter
from datetime import UTC, date, datetime
from decimal import Decimal
from types import SimpleNamespace

from pbj_rules import with_values
from tests.app.questions import issue_asked
from tests.documents.reading_word import W, body_of, text_of, whole_text
from tests.support.answering import issue_stored

WHO = "Staf"
FIRM = {
    "nama": "CV Rekaan Jaya",
    "npwp": "00.555.666.7-735.000",
    "alamat": "Jalan Rekaan 5",
    "pkp": "ya",
    "perorangan": "tidak",
    "wakil": {"nama": "Nama Rekaan", "jabatan": "Direktur"},
}
ACCOUNTS = {
    "barang": "5.2.02.05.01.0004",
    "konstruksi": "5.2.03.01.01.0001",
    "jasa-lainnya": "5.1.02.02.01.0047",
    "konsultansi": "5.1.02.02.01.0047",
}
BUILDING_RENT = "5.1.02.02.05.0009"
STATIONERY = "5.1.02.01.01.0024"
ORDINARY_KINDS = {"barang": "barang biasa", "konstruksi": "pekerjaan konstruksi", "jasa-lainnya": "jasa biasa"}

# What a paper needs that has no bearing on money.
CLERICAL = {
    "adendum-kontrak": {"justifikasi": "Menurut pemeriksaan di lapangan"},
    "ba-pembayaran": {"tagihan": "12/RJ"},
    "ba-pemeriksaan-hasil": {"permohonan_nomor": "11/RJ"},
    "ba-pemeriksaan-termin": {"permohonan": "13/RJ", "tempat": "Paringin", "catatan_mutu": "Baik"},
    "ba-uang-muka": {"permohonan": "13/RJ"},
    "bast-akhir": {"permohonan": "13/RJ", "tempat": "Paringin", "perbaikan": []},
    "bast-pertama": {"tempat": "Paringin", "cacat_kecil": [], "cara_retensi": "retensi 5% ditahan"},
    "pemutusan-kontrak": {"uraian": "Pekerjaan berhenti"},
    "spk": {"undangan": "5/UND", "bahpl": "6/BAHPL"},
}
LABELS = {  # patterns for the rows of a payment
    "gross": "Prestasi yang dibayar sekarang",
    "advance": "Pengembalian uang muka",
    "retention": "Retensi yang ditahan",
    "released": "Retensi yang dibayarkan",
    "total": "Jumlah pembayaran|Uang muka, termasuk PPN",
    "ppn": "PPN yang dipungut",
    "pph": "PPh ",
    "fine": "Denda keterlambatan$",
    "fine_paid_in": "Denda keterlambatan .",
    "net": "Jumlah yang diterima",
    "owed": "Jumlah yang disetor",
}
NOW = datetime(2026, 12, 26, 9, tzinfo=UTC)
THIRDS = [
    {"tahapan": "Kemajuan 30%", "persen": 30},
    {"tahapan": "Kemajuan 70%", "persen": 40},
    {"tahapan": "Kemajuan 100%", "persen": 30},
]


def number_invoice(paper, position, package):
    """Return a paper's `CLERICAL` values. A payment gets an invoice that no other has."""
    clerical = CLERICAL.get(paper, {})
    if paper == "ba-pembayaran":
        return clerical | {"tagihan": f"{package}/T{position}/RJ"}
    if paper == "ba-uang-muka":
        return clerical | {"permohonan": f"{package}/U{position}/RJ"}
    return clerical


def describe_package(name, kind, value, day, account):
    return {
        "nama": name,
        "jenis": kind,
        "metode": "pengadaan-langsung",
        "pagu": value,
        "perangkat_daerah": "Dinas Kesehatan",
        "lokasi": "Paringin",
        "kode_rekening": account,
        "kode_rup": "99000123",
        "sumber_dana": "APBD",
        "tahun_anggaran": int(day[:4]),
    }


def purchase(name, rows, changes=None, *, kind="barang", day="2026-11-17", account=STATIONERY):
    """Return a purchase on a receipt. ``rows`` is a price, or rows of description, quantity and unit price.

    Only goods from the account for stationery come with their kind of purchase.
    """
    if isinstance(rows, int):
        rows = [(name, 1, rows)]
    items = [{"uraian": what, "volume": f"{count} unit", "harga_satuan": price} for what, count, price in rows]
    value = sum(count * price for _, count, price in rows)
    case = {
        "kasus": name,
        "sop": "pembelian-langsung",
        "regulasi": "berlaku",
        "tanggal": day,
        "paket": describe_package(name, kind, value, day, account),
        "penyedia": [FIRM],
        "fakta": {"katalog_elektronik": "tidak-tersedia"},
        "isian": {
            "nota-pesanan": {"tanggal": day, "rincian": items},
            "bast-pembelian": {"tanggal": day},
            "kuitansi": {"tanggal": day},
        },
    }
    if kind == "barang" and account == STATIONERY:
        case["isian"]["belanja"] = {"jenis": ORDINARY_KINDS[kind]}
    return with_values(case, changes or {})


def contract(name, rows, changes=None, *, kind="barang", start="2026-07-06", end="2026-09-03", **terms):
    """Return a contract before anything has happened. ``rows`` is as for a purchase."""
    if isinstance(rows, int):
        rows = [(name, 1, rows)]
    items = []
    for what, count, price in rows:
        items.append(
            {"uraian": what, "kuantitas": count, "satuan": "unit", "spesifikasi": "KAK", "harga_satuan": price}
        )
    value = sum(count * price for _, count, price in rows)
    firm = FIRM | {"penawaran": {"harga": value, "peringkat": 1}}
    if kind == "konstruksi":
        firm |= {"skala": "kecil", "sertifikat_konstruksi": "ya"}
    if "uang_muka_persen" in terms:
        firm |= {"skala": "kecil"}
    days = (date.fromisoformat(end) - date.fromisoformat(start)).days + 1
    signed = {"nomor": f"1/{name}", "tanggal": start, "mulai": start, "masa_hari": days, "barang": items}
    case = {
        "kasus": name,
        "sop": "tahap-kontrak",
        "regulasi": "berlaku",
        "tanggal": start,
        "paket": describe_package(name, kind, value, start, ACCOUNTS[kind]) | {"hps": value},
        "penyedia": [firm],
        "fakta": {"anggaran_tersedia": "ya", "hasil_disetujui": "ya"},
        "isian": {"kontrak": signed | {"rekening": {"bank": "Bank Rekaan", "nomor": "0007"}} | terms},
    }
    if terms.get("termin") == THIRDS:
        case["isian"]["kontrak"].setdefault("termin_terakhir", "prestasi pekerjaan")
    if kind in ORDINARY_KINDS:
        case["isian"]["belanja"] = {"jenis": ORDINARY_KINDS[kind]}
    return with_values(case, changes or {})


def bond(kind, value, start="2026-07-06", end="2026-11-30"):
    return {
        "jenis": kind,
        "penerbit": "Bank Rekaan",
        "nomor": f"J-{kind}",
        "nilai": value,
        "mulai": start,
        "selesai": end,
    }


def read_rows(content):
    """Return the texts of the cells of every table row."""
    rows = []
    for row in body_of(content).iter(f"{W}tr"):
        rows.append([text_of(cell) for cell in row.iter(f"{W}tc")])
    return rows


def read_amounts(content):
    """Return the amounts of a payment's Word file under the names of `LABELS`. One that is not printed is 0."""
    amounts = {}
    for *labels, last in read_rows(content):
        number = re.match(r"Rp([0-9.]+),([0-9]{2})", last)
        for name, label in LABELS.items():
            if number and any(re.match(label, one) for one in labels):
                amounts.setdefault(name, Decimal(f"{number[1].replace('.', '')}.{number[2]}"))
    assert amounts, "the paper prints no amount"
    return SimpleNamespace(**dict.fromkeys(LABELS, 0) | amounts, text=whole_text(content))


class Story:
    """A stored package, and what happens to it."""

    def __init__(self, desk, case):
        self.desk = desk
        self.name = case["kasus"]
        self.id = desk.begin(case, WHO).id
        self.handover = "bast-pertama" if case["paket"]["jenis"] == "konstruksi" else "bast"
        self.counts = Counter()
        self.unsaved = {}

    def fill(self, values):
        """Type values. They are saved together, before anything is read or issued."""
        self.unsaved |= values

    def save(self):
        if self.unsaved:
            self.desk.fill(self.id, WHO, self.unsaved)
            self.unsaved = {}

    def add(self, paper, day, **values):
        """Add the next draft of a kind, and return its name."""
        self.counts[paper] += 1
        position = self.counts[paper]
        self.fill({f"isian.{paper}[{position}]": number_invoice(paper, position, self.id) | {"tanggal": day} | values})
        return f"{paper}.{position}"

    def record(self, paper, day, **values):
        """Add a paper that was numbered elsewhere, which is faster than issuing it."""
        return self.add(paper, day, nomor=f"{self.id}/{paper}/{day}", **values)

    def issue(self, paper, reason=None):
        """Issue a paper, and return its Word file. ``reason``: the answer to whatever issuing it asks."""
        self.save()
        if reason:
            return issue_stored(self.desk, self.id, WHO, [paper], reason)[0].content
        return self.desk.issue(self.id, WHO, paper).content

    def issue_payment(self, paper, *asked):
        """``asked``: the kinds of question with which it must first be refused."""
        if asked:
            self.save()
            return read_amounts(issue_asked(self.desk, self.id, [paper], *asked)[0].content)
        return read_amounts(self.issue(paper))

    def issue_purchase(self):
        """Issue the three papers of a purchase, and return the amounts of its receipt."""
        self.issue("nota-pesanan")
        self.issue("bast-pembelian")
        return self.issue_payment("kuitansi")

    def pay_advance(self, day, value):
        return self.issue_payment(self.add("ba-uang-muka", day, rencana=[{"uraian": "Bahan", "jumlah": value}]))

    def pay(self, day, *asked, **values):
        return self.issue_payment(self.add("ba-pembayaran", day, **values), *asked)

    def fine(self, day, **values):
        """Issue a fine letter, and return its text."""
        return whole_text(self.issue(self.add("perhitungan-denda", day, **values)))

    def progress(self, day, percent):
        return self.record("ba-pemeriksaan-termin", day, pekerjaan=[{"kini": percent}], rencana=percent)

    def inspect(self, day, *volumes, **values):
        """Record the inspection that accepts these volumes."""
        rows = [{"volume_diterima": f"{one} unit", "mutu": "Baik", "sesuai": "ya"} for one in volumes]
        self.fill({"fakta.hasil_sesuai": "ya"})
        return self.record("ba-pemeriksaan-hasil", day, **{"permohonan_tanggal": day, "hasil_periksa": rows} | values)

    def hand_over(self, day, *volumes, **values):
        """Record the inspection and the handover, and return the handover's name."""
        self.inspect(day, *volumes, **values)
        return self.record(self.handover, day)

    def change_volume(self, day, what, before, after, price):
        row = {"uraian": what, "satuan": "unit", "semula": before, "menjadi": after, "harga_satuan": price}
        return self.add("adendum-kontrak", day, sebab="kondisi lapangan", volume=[row])

    def give_chance(self, day, until):
        """Record more time to finish, which does not stop the fine."""
        return self.record("adendum-kontrak", day, sebab="pemberian kesempatan", selesai_baru=until)

    def terminate(self, notice_day, day):
        self.record("pemutusan-kontrak", notice_day, sebab="tidak mampu menyelesaikan")
        self.issue(self.add("pemutusan-kontrak", day))

    def list_findings(self):
        """Return the messages of the standing findings, by their check."""
        self.save()
        found = {}
        for one in self.desk.package(self.id).findings:
            found[one.id] = f"{found.get(one.id, '')} {one.pesan}".strip()
        return found

    def list_tasks(self):
        """Return the amount of each task, by its title."""
        self.save()
        row = next(one for one in self.desk.search(self.name).kasus if str(one.id) == str(self.id))
        return {task.judul: task.jumlah for task in row.pekerjaan}

    def read_recap(self, year=2026):
        """Return the package's payments that the recap counts, and those that it leaves out."""
        recap = self.desk.recap.read(year)
        counted = [one for one in recap.pembayaran if str(one.kasus) == str(self.id)]
        left_out = [one for one in recap.tidak_dihitung if str(one.kasus) == str(self.id)]
        return counted, left_out


def half_in_advance(value):
    return {"uang_muka_persen": 50, "jaminan": [bond("uang muka", value // 2)]}
