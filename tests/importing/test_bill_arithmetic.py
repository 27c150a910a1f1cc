"""A RAB's reading is proved by its own arithmetic, or the account says `periksa` and why."""

from io import BytesIO
from math import prod
from random import Random

import pytest
from openpyxl import Workbook

from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from pbj_rules.values.formatting import angka, rupiah
from tests.importing.bills import HEAD, HPS, INPUTS, OFFICE, ORDER, ROW, add_up, paste, propose
from tests.support.trials import draw

KEYS = ("uraian", "volume", "harga_satuan", "jumlah")
SUMMED = HEAD + ROW + "|Jumlah||||1.000.000\n"
CUT = "adalah diskon Rp50.000,00"


@pytest.mark.parametrize(
    ("name", "total", "first", "question"),
    [
        ("harga-adalah-jumlah.csv", 1_200_000, ("Galian tanah", "10 m3"), ""),
        ("jumlah-adalah-volume.csv", 20_000_000, ("Meja", "10 unit"), ""),
        ("volume-berkali.xlsx", 60_000_000, ("Tenaga ahli", "2 org x 3 bln"), ""),
        ("total-tidak-dicocokkan.csv", 6_000_000, ("Galian tanah", "10 m3"), "Rp7.000.000,00, tetapi"),
        ("dengan-ahsp.xlsx", 5_900_000, ("Galian tanah", "100 m3"), ""),
        ("termasuk-ppn.csv", 11_100_000, ("Meja", "10 unit"), "sudah termasuk PPN"),
        ("kolom-pajak.csv", 10_000_000, ("Meja", "10 unit"), ""),
        ("rumus-nol.xlsx", 6_000_000, ("Galian tanah", "10 m3"), ""),
        ("uraian-dua-baris.csv", 1_000_000, ("Pemasangan pipa PVC 4 inci termasuk aksesoris", "10 m"), ""),
        ("berjenjang.csv", 23_200_000, ("Kertas HVS", "100 Rim"), ""),
    ],
)
def test_hand_made_bills(name, total, first, question):
    content = (INPUTS / f"rab-{name}").read_bytes()
    rows, account = propose(content)
    assert (add_up(rows), rows[0]["uraian"], rows[0]["volume"]) == (total, *first)
    assert all(row.get("jumlah") != 0 for row in rows)
    assert f"Jumlah semua butir {rupiah(total)}." in account
    assert question in account
    assert ("periksa" in account) == bool(question)
    if name.endswith(".csv"):
        assert paste(content.decode().replace(",", "|")) == [
            tuple(row[key] for key in KEYS if key in row) for row in rows
        ]


@pytest.mark.parametrize(
    ("text", "total", "question"),
    [
        (HEAD + ROW + "|Jumlah||||1.000.000\n|PPN||||110.000\n|Total||||1.500.000", 1_000_000, "Baris 5 menyebut"),
        (HEAD + ROW + "2|Urugan|5|m3|2.000|10.000\n|Jumlah||||10.000", 1_010_000, "selisih Rp1.000.000,00"),
        (HEAD + ROW + "2|Urugan|5|m3|2.000|20.000", 1_020_000, "Rp10.000,00 tertulis Rp20.000,00"),
        (HEAD + ROW + "|Jumlah|||1.200.000", 1_000_000, "selisih Rp200.000,00"),
        (HEAD + ROW + "Catatan: harga sudah termasuk pajak", 1_000_000, "sudah termasuk PPN"),
        (HEAD + "1|Meja|1|bh|111.000|111.000\n|DPP||||100.000\n|PPN||||11.000", 111_000, "menurut baris pajaknya"),
        (HEAD + "1|Meja|10|bh|2|20", 20, "ribuan atau jutaan"),
        (HEAD + "1|Meja|10|bh|100.000|1.000", 1_000, "satuan uang"),
        (HEAD + "A|Tanah||||1.200.000\n" + ROW, 2_200_000, "butir atau subtotal"),
        ("Uraian|Vol|Lama|Harga Satuan\nAhli|2|3|1.000.000", 2_000_000, "“Lama”"),
        (
            "Uraian|Sebelum|||Sesudah\n|Vol|Harga|Jumlah|Vol|Harga|Jumlah\nMeja|2|50.000|100.000|3|70.000|210.000",
            210_000,
            "mana yang berlaku",
        ),
        ("Uraian|Vol|Harga|Jumlah|Diskon|Bayar\nMeja|2|50.000|100.000|10.000|90.000", 100_000, "“Bayar”"),
        ("Uraian|Vol (Semula)|Vol (Menjadi)|Harga|Jumlah\nMeja|2|3|50.000|150.000", 150_000, ""),
        ("Uraian|Vol|Harga|Jumlah (Rp juta)\nMeja|2|1.500.000|3", 3_000_000, ""),
        ("Uraian|Vol|Harga|Jumlah|PPN|Total\nMeja|2|50.000|100.000|11.000|111.000\nTotal|||||111.000", 100_000, ""),
        ("Uraian|Vol|Bahan|Upah|Jumlah\nMeja|2|50.000|20.000|140.000\nKursi|3|10.000||30.000", 170_000, ""),
        (HEAD + "A|Tanah||||1.000.007\n" + ROW + "|Jumlah||||1.000.007", 1_000_000, "selisih Rp7,00"),
        (SUMMED + "|Diskon 5%||||50.000\n|Jumlah||||950.000\n|PPN||||104.500\n|Total||||1.054.500", 1_000_000, CUT),
        (SUMMED + "|Diskon||||(50.000)\n|Total||||950.000", 1_000_000, CUT),
        (SUMMED + "|Subsidi||||50.000\n|Dibayar||||950.000", 1_000_000, CUT),
        (SUMMED + "|Ongkos||||20.100\n|Promo||||50.000\n|Total||||970.100", 1_020_100, CUT),
        (SUMMED + "|PPN||||110.000\n|Promo||||50.000\n|Total||||1.060.000", 1_000_000, CUT),
        (SUMMED + "|Promo|5|%|10.000|50.000\n|Total||||950.000", 1_000_000, CUT),
        (HEAD + ROW + "2|Tukar tambah|1|ls|-50.000|-50.000", 1_000_000, CUT),
        (HEAD + ROW + "|Potongan harga||||50.000", 1_000_000, CUT),
        (HEAD + ROW + "2|Potongan rumput||ls||50.000\n|Jumlah||||1.050.000", 1_050_000, ""),
        ("Uraian|Jumlah\nMeja|300.000\nKursi|100.000\nRak|200.000\nTotal|600.000", 600_000, ""),
        (SUMMED + "|Jumlah 3 unit||||3.000.000\n|PPN||||330.000\n|Total||||3.330.000", 1_000_000, "h Rp2.000.000"),
        (HEAD + ROW * 2 + "|Jumlah||||1.000.000\n|PPN||||110.000\n|Total||||1.110.000", 2_000_000, "Baris 4 menyebut"),
        (HEAD + ROW + "2|Acian|5|m2\n|Jumlah||||1.000.000", 1_000_000, "baris 3 kosong"),
    ],
)
def test_the_total_is_right_or_the_cause_is_named(text, total, question):
    rows, account = propose(text)
    assert add_up(rows) == total
    assert question in account
    assert ("periksa" in account) == bool(question), account
    assert question != CUT or "selisih" not in account


@pytest.mark.parametrize("cells", ["|Ls||50.000", "Ls|||50.000", "1|Ls||50.000", "|Ls|50.000|"])
def test_a_lump_sum_is_one_unit_at_its_price(cells):
    rows, account = propose(f"{HEAD}{ROW}2|Mobilisasi|{cells}\n|Jumlah||||1.050.000")
    assert (rows[1]["volume"], rows[1]["harga_satuan"], "periksa" in account) == ("1 Ls", 50_000, False)


@pytest.mark.parametrize(("amount", "twice"), [("1.000.000", True), ("700.000", False)])
def test_a_recap_beside_its_detail_is_reported(amount, twice):
    target, account = target_named(get_parts(OFFICE), HPS), Account()
    source = load_source(book(Rekap=f"Uraian|Jumlah\nTanah|{amount}\nSMKK|50.000", RAB=SUMMED))
    read_rows(target, Headings(None, target).find_tables(source, account), account)
    assert any("terhitung dua kali; periksa" in note for note in account.notes) == twice


def test_a_bill_without_amounts_is_not_asked_for_a_total():
    assert "jumlah seluruhnya" not in propose("Uraian|Vol|Harga\nMeja|2|50.000")[1]


def test_a_paper_that_wants_prices_with_tax_asks_the_other_way():
    assert "periksa" not in propose((INPUTS / "rab-termasuk-ppn.csv").read_bytes(), ORDER)[1]
    assert "pajak di luar harganya" in propose(HEAD + ROW + "|PPN||||110.000\n|Total||||1.110.000", ORDER)[1]


def test_factors_are_multiplied_for_a_column_of_numbers():
    rows, _ = propose("Uraian|Orang|Hari|Satuan|Tarif|Nilai\nAhli|2|3|OH|50.000|300.000", "isian.kontrak.barang")
    assert rows == [{"uraian": "Ahli", "kuantitas": "6", "satuan": "OH", "harga_satuan": 50_000}]


def book(**sheets):
    made, file = Workbook(write_only=True), BytesIO()
    for name, text in sheets.items():
        sheet = made.create_sheet(name)
        for line in text.splitlines():
            sheet.append([cell or None for cell in line.split("|")])
    made.save(file)
    return file.getvalue()


def test_the_sheet_is_chosen_by_arithmetic():
    analysis = HEAD + "1|Pekerja|0,4|OH|100.000|40.000\n|Jumlah||||40.000"
    bill = "Komponen|Banyak|Tarif|Nilai\nGalian|10|40.000|400.000"
    rows, account = propose(book(A=analysis, B=bill, C="Uraian|Jumlah\nTanah|400.000"))
    assert (add_up(rows), "periksa" in account) == (400_000, False)
    assert "periksa lembar mana" in propose(book(A=HEAD + ROW, B=bill))[1]


def test_descriptions_keep_their_other_rows():
    cost = "|2|m3|5.000|10.000"
    lines = [
        "I|STRUKTUR",
        "1|Kolom K1",
        f"a|Beton{cost}",
        f"b|Besi{cost}",
        f"2|Pipa{cost}",
        "|Merek bebas",
        f"3|Cat{cost}",
    ]
    rows, _ = propose(HEAD + "\n".join(lines))
    assert [row["uraian"] for row in rows] == ["Kolom K1: Beton", "Kolom K1: Besi", "Pipa Merek bebas", "Cat"]


KNOWN = {
    "text": ["Uraian", "Nama Barang", "Item Pekerjaan"],
    "volume": ["Volume", "Vol.", "Qty", "Jumlah"],
    "unit": ["Satuan", "Sat."],
    "price": ["Harga Satuan", "Harga (Rp)"],
    "amount": ["Jumlah Harga", "Total", "Jumlah"],
}
ODD = {
    "text": ["Komponen"],
    "volume": ["Banyak"],
    "price": ["Tarif", "Biaya"],
    "amount": ["Nilai", "HRG. TOTAL", "Harga"],
}


def generate(random):
    """A RAB as text, the sum of its items, and whether it has a flaw."""
    names = {key: random.choice(words + ODD.get(key, [])) for key, words in KNOWN.items()}
    factors = random.choice([1, 1, 2, 3])
    volume = [f"{key}{at}" for at in range(factors) for key in ("x", "volume", "unit")][1:]
    groups = [volume, ["price"], ["amount"]] if factors > 1 else [["volume0"], ["unit0"], ["price"], ["amount"]]
    if random.random() < 0.5:
        random.shuffle(groups)
    order = ["no", "text", *(key for group in groups for key in group)]
    heading = {**names, "no": "No", "volume0": names["volume"], "unit0": names["unit"] * (factors == 1)}
    sums, write = random.choice(["above", "below", "none"]), random.choice([str, angka])

    def section(code, depth):
        rows, total = [], 0
        for at in range(1, random.randint(2, 4)):
            if depth:
                inner, amount = section(f"{code}{at}.", depth - 1)
                title = {"no": f"{code}{at}", "text": "Pekerjaan tanah", "amount": amount * (sums == "above")}
                rows += [title, *inner, *[{"text": "Sub total", "amount": amount}] * (sums == "below")]
            else:
                counts, price = [random.choice([1, 2, 3, 12, 45]) for _ in range(factors)], random.randint(2, 900) * 500
                amount = prod(counts) * price
                item = {"no": f"{code}{at}", "text": "Galian", "price": price, "amount": amount}
                for place, count in enumerate(counts):
                    item |= {f"x{place}": "x", f"volume{place}": count, f"unit{place}": "org"}
                rows.append(item)
            total += amount
        return rows, total

    rows, total = section("", random.randint(0, 2))
    flaw = random.choice(["", "", "", "total", "row"])
    if flaw == "row":
        random.choice([row for row in rows if row.get("amount")])["amount"] += 77_000
    if flaw == "total" or random.random() < 0.8:
        rows.append({"text": "Jumlah", "amount": total + 77_000 * (flaw == "total")})
        if random.random() < 0.5:
            gross = total * 111 // 100
            rows += [{"text": "PPN 11%", "amount": gross - total}, {"text": "Jumlah total", "amount": gross}]
            rows += [{"text": "Dibulatkan", "amount": gross // 1000 * 1000}] * random.randint(0, 1)
    cells = [[row.get(key) or "" for key in order] for row in (heading, *rows)]
    return "\n".join("|".join(one if isinstance(one, str) else write(one) for one in row) for row in cells), total, flaw


@pytest.mark.parametrize(
    "seeds", [(*range(150), 2639, 2873, 2919), pytest.param(draw(range(150, 3000), 400), marks=pytest.mark.lama)]
)
def test_generated_bills_give_their_total_or_a_question(seeds):
    for seed in seeds:
        text, total, flaw = generate(Random(seed))
        rows, account = propose(text)
        if "periksa" in account:
            assert flaw, (seed, text, account)
        else:
            assert (add_up(rows), flaw == "total") == (total, False), (seed, text, account)
