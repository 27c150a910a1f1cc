"""A row that only restates or taxes the rows above never becomes an item unasked, and a difference is a question."""

import string
from random import Random

import pytest

from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from tests.importing.bills import HPS, INPUTS, OFFICE, ORDER, add_up, propose
from tests.importing.pastes import HEAD, INVOICE, ITEMS, VAT, paste
from tests.support.trials import subset


def test_a_tax_under_another_name_is_asked_and_follows_the_reply():
    (question,) = paste(VAT).unanswered
    assert "11% dari Rp3.360.000,00" in question.text
    for reply, total in (("terbaca", 3_360_000), ("butir", 3_729_600)):
        pasted = paste(VAT, HPS, reply)
        assert (add_up(pasted.rows), pasted.unanswered) == (total, [])


def test_labels_in_the_column_of_units_make_no_items():
    rows = ("Sub Total||3360000", "Biaya fisik||3360000", "VAT 11%||369600", "Grand Total||3729600")
    assert add_up(paste(ITEMS + "".join(f"||{row}\n" for row in rows)).rows) == 3_360_000


def test_an_invoice_with_tax_on_top_shows_both_totals_and_takes_either():
    (question,) = paste(INVOICE, ORDER).unanswered
    assert "Total tabel Rp2.775.000,00, tetapi naskah akan memuat Rp2.500.000,00" in question.text
    taxed = paste(INVOICE, ORDER, "tabel")
    assert [row["harga_satuan"] for row in taxed.rows] == [55_500, 27_750]
    assert (add_up(taxed.rows), taxed.unanswered) == (2_775_000, [])
    assert add_up(paste(INVOICE, ORDER, "terbaca").rows) == 2_500_000


@pytest.mark.parametrize(
    ("closing", "words"),
    [
        ("Jumlah||||3500000", "Rp3.500.000,00, tetapi butirnya memberi Rp3.360.000,00"),
        ("Jumlah||||3360000\nPPN||||369600\nTotal||||3800000", "Rp3.800.000,00"),
        ("Jumlah||||#REF!", "tidak terbaca (“#REF!”)"),
        ("Jumlah||||3.36O.000", "tidak terbaca"),
        ("Diskon||||(60000)\nTotal||||3300000", "Rp3.360.000,00, bukan Rp3.300.000,00"),
    ],
)
def test_a_total_that_the_paper_would_miss_is_one_question(closing, words):
    (question,) = paste(ITEMS + closing, ORDER if "Diskon" in closing else HPS).unanswered
    assert words in question.text


def test_a_reply_lapses_with_its_figures():
    (question,) = paste(ITEMS + "Jumlah||||3500000").unanswered
    headings = Headings(None, target_named(get_parts(OFFICE), HPS))
    text = (ITEMS + "Jumlah||||3600000").replace("|", "\t")
    assert parse_clipboard(text, headings, "uraian", replies={question.key: "terbaca"}).unanswered


def write_renamed_bill(random):
    """Return a bill whose summary rows have random words, and the names of its items."""
    has_volumes, is_numbered = random.random() < 0.8, random.random() < 0.5
    rows, names, net = [], [], 0

    def add_summary(amount):
        cells = ["", "", "", "", "", str(amount)]
        label = " ".join("".join(random.choices(string.ascii_letters, k=random.randint(4, 9))) for _ in range(2))
        cells[random.choice([1, 1, 1, 2, 3, 4]) if has_volumes else 1] = random.choice([label, label, label, "Total"])
        cells[0] = str(len(rows) + 1) if is_numbered and random.random() < 0.2 else ""
        rows.append(cells)

    sections = random.choice([1, 1, 2, 3])
    for _ in range(sections):
        subtotal = 0
        for _ in range(random.randint(1, 5)):
            volume, price = random.randint(1, 40), random.randint(11, 900) * random.choice([137, 500, 1000])
            names.append(f"Barang {len(names) + 1}")
            measure = [str(volume), "buah", str(price)] if has_volumes else ["", "", ""]
            rows.append([str(len(rows) + 1) if is_numbered else "", names[-1], *measure, str(volume * price)])
            subtotal += volume * price
        net += subtotal
        if sections > 1:
            add_summary(subtotal)
    if random.random() < 0.7:
        add_summary(net)
    if rate := random.choice([0, 10, 11, 12]):
        add_summary(tax := round(net * rate / 100))
        add_summary(net + tax)
        if random.random() < 0.3:
            add_summary((net + tax) // 1000 * 1000)
    return "No|" + HEAD + "\n".join(map("|".join, rows)), names


@pytest.mark.parametrize("seed", subset(range(40), slice(3)))
def test_renamed_summary_rows_never_become_items_unasked(seed):
    random = Random(seed)
    for _ in range(25):
        text, names = write_renamed_bill(random)
        pasted, replies = paste(text), []
        while pasted.unanswered:
            question = pasted.unanswered[0]
            replies.append("butir" if "(“Barang" in question.text and "butir" in question.choices else "terbaca")
            pasted = paste(text, HPS, *replies)
        assert [row["uraian"] for row in pasted.rows] == names, text


def test_a_formulas_error_in_an_old_workbook_refuses_its_row():
    rows, account = propose((INPUTS / "rab-rumus-salah.xls").read_bytes())
    assert [row["uraian"] for row in rows if "volume" in row and "harga_satuan" in row] == ["Pasir", "Besi"]
    assert "kosong atau 0" not in account


def test_wide_figures_in_a_volume_are_read():
    rows, _ = propose("Uraian;Volume;Satuan;Harga Satuan\nPasir;\uff11\uff12\uff0e\uff15;m3;250000\n")
    assert (rows[0]["volume"], add_up(rows)) == ("12,5 m3", 3_125_000)


def test_a_fraction_in_a_volume_is_paid():
    rows, account = propose("Uraian;Volume;Satuan;Harga Satuan\nPasir;2½;m3;250000\nSemen;10;sak;60000\n")
    assert (add_up(rows), "periksa" in account) == (1_225_000, False)
