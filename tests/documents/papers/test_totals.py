"""Every table with a total adds up, as a reader with a calculator would check it in the Word file."""

import re
from decimal import Decimal

import pytest

from tests.documents.cases import COVERING, full_case
from tests.documents.papers.samples import load_sample, open_office
from tests.documents.reading_word import W, body_of, text_of
from tests.support.covering_samples import FILLED
from tests.support.trials import subset

NUMBER = re.compile(r"(-|minus )?(?:Rp)?(-)?(\d[\d.]*(?:,\d+)?)%?(?: \(.*\))?")
FORMULA = re.compile(r"\((\d+(?: [-+] \d+)+)\)")
TOTAL = re.compile(r"Jumlah|Total|Nilai|Harga Kontrak|Kemajuan seluruh")
NET = re.compile(r"Jumlah (yang )?diterima|Diterima bersih", re.IGNORECASE)
GROSS = re.compile(r"Jumlah uang|Pembayaran Ini|Uang muka, termasuk|Jumlah pembayaran")
DIFFERENCES = {"Prestasi yang dibayar sekarang": ("2", "3"), "Prestasi yang belum dibayar": ("1", "2")}


def parse(text):
    found = NUMBER.fullmatch(text)
    return found and Decimal(found[3].replace(".", "").replace(",", ".")) * (-1 if found[1] or found[2] else 1)


def list_sums(rows):
    """Yield the label, the printed amount and the amount by calculator of every total in a table."""
    numbered = {row[0].rstrip("."): parse(row[-1]) for row in rows if re.fullmatch(r"\d+\.", row[0])}
    running = {}  # by column, counted from the right
    net = None
    for row in rows:
        label = next((cell for cell in row if cell and not re.fullmatch(r"\d+\.", cell)), "")
        amounts = {at: one for at, cell in enumerate(reversed(row[1:])) if (one := parse(cell)) is not None}
        if 0 not in amounts:
            continue
        if formula := FORMULA.search(label):
            terms = re.findall(r"([-+]?) ?(\d+)", formula[1])
            yield label, amounts[0], sum(numbered[term] * (-1 if sign == "-" else 1) for sign, term in terms)
        elif label in DIFFERENCES and numbered and all(one[0] != "1a." for one in rows):
            whole, part = DIFFERENCES[label]
            yield label, amounts[0], max(numbered[whole] - numbered[part], 0)
        elif NET.match(label) and net is not None:
            yield label, amounts[0], max(net, 0)
        elif rows[0][0] == "No." and len(row) < len(rows[0]) and TOTAL.match(label):
            yield from ((label, amount, running[at]) for at, amount in amounts.items() if at in running)
            running |= amounts
        else:
            sign = -1 if label.startswith("Dikurangi") else 1
            running |= {at: running.get(at, 0) + sign * amount for at, amount in amounts.items()}
            if GROSS.match(label):
                net = amounts[0]
            elif net is not None and "Rp" in row[-1]:
                net -= amounts[0]


def check_totals(papers):
    """Assert that all totals are right, and return the rows of their tables by paper."""
    checked = {}
    for paper in papers:
        for table in body_of(paper.content).iter(f"{W}tbl"):
            rows = [[text_of(cell) for cell in row.findall(f"{W}tc")] for row in table.findall(f"{W}tr")]
            if any(cell.startswith("[") for row in rows for cell in row[-2:]):  # a blank
                continue
            for label, printed, computed in list_sums(rows):
                assert printed == computed, f"{paper.name}: {label} in {rows}"
                checked.setdefault(paper.id, []).extend(rows)
    return checked


def check_papers(case, *kinds):
    checked = check_totals(open_office().prepare(case).render(only=kinds))
    assert checked.keys() == set(kinds)
    return checked


@pytest.mark.parametrize(
    "rows",
    [
        [["No.", "Uraian", "Jumlah"], ["1.", "Meja", "Rp100,00"], ["Nilai SPK", "Rp111,00"]],
        [["No.", "Uraian", "%", "Jumlah"], ["1.", "Awal", "33,33%", "Rp1,00"], ["Jumlah", "33,34%", "Rp1,00"]],
        [["1.", "Bruto", "Rp100,00"], ["2.", "Pajak", "Rp10,00"], ["3.", "Neto (1 - 2)", "Rp100,00"]],
        [["Jumlah uang", ":", "Rp9,00 (sembilan)"], ["PPN", ":", "Rp1,00"], ["Diterima bersih", ":", "Rp9,00"]],
    ],
)
def test_the_calculator_finds_a_wrong_total(rows):
    assert any(printed != computed for _, printed, computed in list_sums(rows))


def test_totals_of_every_kind_of_paper(render):
    checked = check_totals(paper for name in COVERING for paper in render(full_case(name), final=True))
    assert checked.keys() >= {"hps", "kontrak", "spk", "spp", "bast", "ba-pembayaran", "kuitansi", "laporan-swakelola"}


@pytest.mark.parametrize("name", subset(FILLED, ["pengadaan-lengkap-jalan", "kontrak-diputus"]))
def test_totals_of_every_sample(name, render):
    check_totals(render(load_sample(name)))


@pytest.mark.parametrize(
    ("name", "price", "kinds", "vat"),
    [
        ("spk-lengkap-barang", 2_900_000, ("spk", "spp", "bast", "penyerahan-ke-pa"), "Rp12.760.000,00"),
        ("katalog-lengkap-tanpa-hps", 10_000_000, ("surat-pesanan",), "Rp3.300.000,00"),
        ("spk-lengkap-konstruksi-diulang", 1_450_000, ("spk",), "Rp31.900.000,00"),
    ],
)
def test_net_unit_prices_get_a_vat_row(name, price, kinds, vat):
    case = load_sample(name)
    case["isian"]["kontrak"]["barang"][0]["harga_satuan"] = price
    for rows in check_papers(case, *kinds).values():
        assert rows[-2] == ["Ditambah PPN", vat]


@pytest.mark.parametrize("price", [3_219_000, 2_900_000], ids=["gross", "net"])
@pytest.mark.parametrize(
    "change",
    [
        {"nilai_baru": 140_000_000},
        {"nilai_baru": 120_000_000},
        {"volume": [{"uraian": "Kursi tunggu empat dudukan", "satuan": "unit", "semula": 40, "menjadi": 42,
                     "harga_satuan": 3_300_000}]},
    ],
    ids=["more", "less", "price"],
)  # fmt: skip
def test_the_handover_adds_up_after_an_addendum(price, change):
    case = load_sample("spk-lengkap-barang")
    case["isian"]["kontrak"]["barang"][0]["harga_satuan"] = price
    case["isian"]["adendum-kontrak"] = {"nomor": "A-1", "tanggal": "2026-11-02", "sebab": "kondisi lapangan", **change}
    for rows in check_papers(case, "bast", "penyerahan-ke-pa").values():
        assert not [row for row in rows if "-" in row[-1]]
        assert price == 2_900_000 or "Ditambah PPN" not in [row[0] for row in rows]


def test_typed_values_of_the_handover_add_up():
    case = load_sample("spk-lengkap-barang")
    item = {"uraian": "Kursi", "volume": "40 unit", "nilai": 128_760_000}
    case["isian"]["penyerahan-ke-pa"] = {"hasil_pekerjaan": [item], "nilai_perolehan": 130_000_000}
    rows = check_papers(case, "penyerahan-ke-pa")["penyerahan-ke-pa"]
    assert rows[-2] == ["Ditambah selisih terhadap nilai perolehan", "Rp1.240.000,00"]


def test_an_order_with_a_discount_adds_up():
    case = load_sample("pembelian-lengkap-kuitansi")
    case["isian"]["nota-pesanan"]["nilai"] = 2_000_000
    assert check_papers(case, "nota-pesanan")["nota-pesanan"][-2][0] == "Dikurangi selisih menurut kesepakatan"


def test_rounded_percentages_add_up():
    case = load_sample("kontrak-diputus")
    case["isian"]["ba-pemeriksaan-termin"]["pekerjaan"] = [{"bobot": 1, "kini": 100}] * 3
    rows = check_papers(case, "ba-pemeriksaan-termin")["ba-pemeriksaan-termin"]
    assert rows[-2:] == [["Ditambah pembulatan", "0,01"], ["Kemajuan seluruh pekerjaan", "100"]]
