"""One table reads alike in every file format, pasted or imported; a long grid begins with what needs a look."""

import io

import openpyxl
import pytest
from openpyxl.styles import Font

from pbj_rules import with_values
from pbj_rules.app.admin import import_grid
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.runtime.jobs import ignore_progress
from tests.app.web.admin.previews import HPS, Preview, list_packages, run_import
from tests.app.web.editor.forms import Clerk
from tests.app.web.forms import load_sample, open_form
from tests.support.trials import subset

AMOUNTS = [150_000_000, 80_000_000, 45_000_000]  # the cells show them in thousands, and the last is struck through
BILL = "Uraian\tVolume\tSatuan\tHarga Satuan\nMeja\t10\tunit\t2000000"
DISCOUNTED = "Uraian\tVolume\tSatuan\tHarga Satuan\tJumlah\nMeja\t10\tunit\t2000000\t20000000\nDiskon\t\t\t\t-750000"


def list_budgets(desk):
    return [one["pagu"] for one in list_packages(desk)]


def test_readable_formats_settle_the_multiplier_and_the_struck_row(desk, program):
    Preview(program, "xlsx").take()
    assert list_budgets(desk) == AMOUNTS[:2]


@pytest.mark.parametrize("kind", ["xls", "ods"])
@pytest.mark.parametrize(("answer", "factor"), [("tidak", 1), ("ya", 1000)])
def test_hidden_formats_make_the_page_ask_about_the_multiplier(desk, program, kind, answer, factor):
    preview = Preview(program, kind)
    assert preview.tree.xpath("//input[@name='pengali'][@required]")
    assert not preview.tree.xpath("//input[@name='pengali'][@checked]")
    preview.send(pengali=answer).take()
    assert list_budgets(desk) == [one * factor for one in AMOUNTS]


def test_an_answer_that_changes_the_amounts_is_shown_first(desk, program):
    assert "3 baris, Rp275.000.000,00" in Preview(program, "xls").send(pengali="tidak", ambil="baru").text
    assert not list_packages(desk)


@pytest.mark.parametrize("kind", ["xls", "ods"])
@pytest.mark.parametrize(("answer", "factor"), [(None, 1000), (False, 1)])
def test_a_program_is_warned_of_hidden_formats_until_it_answers(desk, kind, answer, factor):
    report = " ".join(run_import(desk, kind, multiplies=answer)["laporan"])
    assert ("mungkin sudah dalam rupiah; periksa" in report) is (answer is None)
    assert "Coretan dan format ribuan juga tidak terbaca" in report
    assert list_budgets(desk) == [one * factor for one in AMOUNTS]


def test_plain_text_hides_no_format(program):
    preview = Preview(program, "Nama Paket;Pagu (Rp ribu)\nMeja;150000\n")
    assert "1 baris, Rp150.000.000,00" in preview.text
    assert not preview.tree.xpath("//input[@name='pengali']")


@pytest.mark.parametrize(
    ("struck", "columns", "budgets"),
    [
        ("B2", [], [120_000_000, 8_000_000]),
        ("A2", [], [8_000_000]),
        ("C2", [], [8_000_000]),
        ("B2", ["Pagu Semula"], [8_000_000]),
    ],
)
def test_only_a_used_column_strikes_its_row(desk, struck, columns, budgets):
    book = openpyxl.Workbook()
    book.active.append(["Nama Paket", "Pagu Semula", "Pagu Menjadi"])
    book.active.append(["Meja", 100_000_000, 120_000_000])
    book.active.append(["Kursi", 8_000_000, 8_000_000])
    book.active[struck].font = Font(strike=True)
    book.save(file := io.BytesIO())
    import_packages(desk, file.getvalue(), "Sari", "baru", ignore_progress, columns=columns)
    assert list_budgets(desk) == budgets


# ======== replacing a bill; each route returns what the person is told


def import_bill(client, table):
    preview = Preview(client, table, HPS)
    told = preview.text
    preview.take()
    return told


def paste_in_form(client, table):
    return open_form(client, "hps").send("simpan", {"tempel:isian.hps.rincian": table}).text


def paste_in_paper(client, table, mode="ganti"):
    clerk = Clerk(client, "/paket/1/naskah/hps")
    answer = clerk.does("tempel", tempat="isian.hps.rincian[1].uraian", teks=table, cara=mode)
    return answer.raise_for_status().json()["samping"]


@pytest.fixture
def discounted(desk):
    case = load_sample("pengadaan-langsung/spk-lengkap-barang")
    desk.begin(with_values(case, {"isian.hps.diskon": 5_000_000}), "Sari")


@pytest.mark.parametrize("route", subset([import_bill, paste_in_form, paste_in_paper], [paste_in_form]))
@pytest.mark.parametrize("discount", subset([None, 750_000], [None]))
@pytest.mark.usefixtures("discounted")
def test_a_new_bill_replaces_the_rows_and_their_discount(desk, program, route, discount):
    told = route(program, DISCOUNTED if discount else BILL)
    hps = desk.package(1).stored.file["isian"]["hps"]
    (item,) = hps["rincian"]
    assert (item["uraian"], item["volume"], item["harga_satuan"]) == ("Meja", "10 unit", 2_000_000)
    assert hps.get("diskon") == discount
    assert ("Diskon yang ada dalam naskah ikut dihapus" in told) is (discount is None)


@pytest.mark.lama
@pytest.mark.parametrize(("table", "discount"), [(BILL, 5_000_000), (DISCOUNTED, 750_000)], ids=["without", "with"])
@pytest.mark.usefixtures("discounted")
def test_overwriting_some_rows_keeps_the_discount_unless_they_bring_one(desk, program, table, discount):
    desk.fill(1, "Sari", {"isian.hps.rincian[2]": {"uraian": "Rak", "volume": "1 unit", "harga_satuan": 900_000}})
    paste_in_paper(program, table, "timpa")
    assert desk.package(1).stored.file["isian"]["hps"]["diskon"] == discount


# ======== the order of the grid


@pytest.mark.parametrize(("page_rows", "lines"), [(5, [2, 3, 4, 5, 6]), (3, [5, 6, 2])])
def test_only_a_long_grid_puts_doubtful_rows_first(desk, program, monkeypatch, page_rows, lines):
    monkeypatch.setattr(import_grid, "PAGE_ROWS", page_rows)
    table = "Nama Paket;Pagu;Keterangan\nMeja;1000000;\nKursi;2000000;\nRak;7000000;\n"
    preview = Preview(program, table + "Lemari;4000000;batal\nPapan;5000000;batal\n")
    assert preview.tree.xpath("//input[@name='baris']/@value") == [f"0:{line}" for line in lines]
    preview.tick(6).send().take()
    assert [one["nama"] for one in list_packages(desk)] == ["Meja", "Kursi", "Rak", "Papan"]


def test_a_tenders_bidders_come_before_those_of_other_tenders(desk, program):
    desk.begin({"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-04-01", "paket": {"kode_tender": "77"}}, "Sari")
    others = "".join(f"76,PT Lain {number}\n" for number in range(2 * import_grid.PAGE_ROWS))
    table = f"kd_tender,nama_penyedia\n{others}77,PT Satu\n77,PT Dua\n"
    first, second = Preview(program, table, "/paket/1/impor?ke=penyedia").list_ticked()
    assert "PT Satu" in first
    assert "PT Dua" in second
