"""The file's own grand total chooses the table and its rows, or the account says first that nothing gives it."""

from random import Random

import pytest

from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import Answers, load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from pbj_rules.values.formatting import rupiah
from tests.importing.bills import HPS, OFFICE, add_up
from tests.importing.workbooks import (
    DETAILS,
    EARTH,
    FENCE,
    HEADINGS,
    ITEMS,
    LAYOUTS,
    NAMES,
    NET,
    NOTES,
    OUTDATED,
    RECAP,
    SCHEDULE,
    SHORT_HEADINGS,
    SHORT_RECAP,
    SUMMARY,
    UNUSED,
    close,
    item,
    total,
    write_text,
    write_workbook,
)
from tests.support.trials import subset

TARGET = target_named(get_parts(OFFICE), HPS)


def ask(account):
    return " ".join(question.text for question in account.questions)


def propose(sheets, chosen=(), ticks=None):
    """Return the rows of the proposed or the chosen tables, and the account."""
    account = Account(by_row=True)
    tables = Headings(None, TARGET).find_tables(load_source(write_workbook(**sheets)), account)
    tables = [table for table in tables if table.sheet.name in chosen] or tables[:1]
    return [record.value for record in read_rows(TARGET, tables, account, answers=Answers(ticks or {}))], account


@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_items_come_once_and_without_a_question(layout):
    rows, account = propose(LAYOUTS[layout])
    assert ([row["uraian"] for row in rows], add_up(rows)) == (NAMES, NET)
    assert [row["bagian"] for row in rows] == ["Pekerjaan Tanah"] * 2 + ["Pekerjaan Pagar"] * 2
    assert account.total.amount in (NET, 22_250_000)
    assert [line for line in account.lines() if "periksa" in line or "ikut dibaca" in line] == []


@pytest.mark.parametrize("layout", [name for name, sheets in LAYOUTS.items() if len(sheets) == 1])
def test_a_paste_gives_the_same_rows(layout):
    pasted = parse_clipboard(write_text(LAYOUTS[layout]["RAB"]), Headings(None, TARGET), "uraian")
    assert [row["uraian"] for row in pasted.rows] == NAMES


@pytest.mark.parametrize(
    ("sheets", "stated"),
    [
        ({"RAB": [HEADINGS, *OUTDATED, *close(18_000_000), *DETAILS]}, 18_000_000),
        ({"Rekap": [HEADINGS, *OUTDATED, *close(18_000_000)], "RAB": DETAILS}, 18_000_000),
        ({"RAB": [*DETAILS, *close(21_000_000)]}, 21_000_000),
        ({"RAB": [HEADINGS, *EARTH, *UNUSED, *FENCE, *close(21_000_000)]}, 21_000_000),
        (
            {"RAB": [*DETAILS, *close(21_000_000)], "K3": [HEADINGS, item(1, "Helm", "bh", 2, 500), *close(1000)[:1]]},
            21_000_000,
        ),
        ({"Rekap": [*RECAP[:5], total("Keuntungan", 2_005_000), *close(22_055_000)], "RAB": DETAILS}, 22_055_000),
    ],
)
def test_a_total_that_nothing_gives_is_said_first_with_both_figures(sheets, stated):
    rows, account = propose(sheets)
    assert (add_up(rows), account.total.amount) == (NET, stated)
    first, *others = account.lines()
    assert all(part in first for part in ("tidak cocok", rupiah(stated), rupiah(NET), "periksa"))
    assert not any(f"menyebut jumlah {rupiah(stated)}" in line for line in others)


@pytest.mark.parametrize("last", [16_050_000, 16_000_000])
def test_a_subtotal_is_not_the_files_total(last):
    rows, account = propose({"RAB": [*DETAILS[:-1], total("JUMLAH", last)]})
    assert (add_up(rows), account.total) == (NET, None)
    assert len(account.questions) == len(account.list_open()) == (last != 16_050_000)


def test_details_on_several_sheets_give_the_summarys_total_together():
    sheets = {"Tanah": [HEADINGS, *ITEMS[:4]], "Pagar": [HEADINGS, *ITEMS[4:]], "Rekap": SHORT_RECAP}
    rows, account = propose(sheets)
    assert (len(rows), add_up(rows), ask(account)) == (2, NET, "")
    assert any("“Tanah”" in note and "periksa" in note for note in account.notes)
    rows, account = propose(sheets, ["Tanah", "Pagar"])
    assert (len(rows), account.total.amount, ask(account)) == (4, NET, "")
    assert rupiah(NET) in ask(propose(sheets, ["Pagar"])[1])


def test_tables_with_other_headings_under_one_total_are_not_taken_for_the_whole():
    other = ["No", "Nama Barang", "Qty", "Sat", "Harga", "Total"]
    fence = [[row[0], row[1], row[3], row[2], *row[4:]] for row in FENCE[1:]]
    sheets = {"RAB": [HEADINGS, *ITEMS[:4], other, *fence, total("Total", NET)]}
    assert rupiah(NET) in ask(propose(sheets)[1])
    rows, account = propose(sheets, ["RAB, baris 1-5", "RAB, baris 6-9"])
    assert (add_up(rows), ask(account)) == (NET, "")


def test_a_section_of_lump_sums_is_no_summary():
    first = [["I", "Persiapan"], item(1, "Papan nama", "Ls", 1, 4_000_000), item(2, "Direksi keet", "Ls", 1, 700_000)]
    rows, _ = propose({"RAB": [HEADINGS, *first, total("Jumlah", 4_700_000), *DETAILS]})
    assert add_up(rows) == NET + 4_700_000


def test_an_outdated_summary_that_counts_units_is_not_added_to_its_details():
    summary = [HEADINGS, SUMMARY[0], item("II", "Pekerjaan Pagar", "sisi", 2, 7_000_000), *close(18_000_000)]
    rows, account = propose({"RAB": [*summary, *DETAILS]})
    assert (add_up(rows), rupiah(18_000_000) in ask(account)) == (NET, True)


def test_items_below_the_last_tax_are_questioned():
    unlike = [HEADINGS, item(1, "Bahan", "Ls", 1, 9_000_000), item(2, "Upah", "Ls", 1, 8_000_000), *close(17_000_000)]
    assert any("di bawah baris pajak" in note for note in propose({"RAB": [*unlike, *DETAILS]})[1].notes)


def test_a_bill_of_lump_sums_is_not_replaced_by_the_details_of_one_row():
    rows, account = propose({"Tanah": [HEADINGS, *ITEMS[:4]], "RAB": RECAP})
    assert (len(rows), add_up(rows), ask(account)) == (2, NET, "")


def test_a_section_of_hidden_rows_does_not_stand_over_the_next():
    rows, _ = propose(
        {"RAB": [HEADINGS, [None, "ATAP"], *UNUSED, [None, "TANAH"], *EARTH[1:], *FENCE[1:], *close(NET)]}
    )
    assert {row["bagian"] for row in rows} == {"TANAH"}


@pytest.mark.parametrize("row", [[1, "Tiang beton", "bh", 10, 500_000], [1, "Sewa pompa", "Ls", None, 5_000_000]])
def test_a_subtotal_does_not_judge_the_visible_rows_below_it(row):
    rows, account = propose({"RAB": [HEADINGS, *ITEMS[:4], FENCE[0], row]})
    assert (add_up(rows), account.total) == (9_000_000, None)
    assert any("periksa" in line for line in account.lines())


def test_two_sites_with_the_same_items_both_come():
    site = [*DETAILS, *close(NET)]
    assert add_up(propose({"RAB": [*site, *site]})[0]) == 2 * NET


def test_a_row_without_an_amount_stays_if_the_total_counts_it():
    rows, account = propose({"RAB": [HEADINGS, *EARTH, UNUSED[0], FENCE[1], FENCE[2][:5], *close(NET)]})
    assert ([row["uraian"] for row in rows], ask(account)) == (NAMES, "")


def test_without_a_total_a_hidden_row_is_left_out_with_a_question():
    rows, account = propose({"RAB": [HEADINGS, *EARTH, *UNUSED, *FENCE]})
    assert add_up(rows) == NET
    assert any("baris 5, 6 diragukan: disembunyikan" in line for line in account.lines())


def test_a_row_that_is_left_out_is_named_and_can_be_ticked():
    sheets = LAYOUTS["unused rows"]
    assert any("baris 5, 6 dilewati: jumlah harganya kosong" in line for line in propose(sheets)[1].lines())
    rows, account = propose(sheets, ticks={("RAB", 6): True})
    assert rows[2] == {"uraian": "Sewa pompa", "volume": "1 Ls", "harga_satuan": 5_000_000, "bagian": "Pekerjaan Tanah"}
    assert rupiah(NET + 5_000_000) in ask(account)


def test_a_visible_row_with_volume_and_price_that_the_file_forgot_is_questioned():
    rows, account = propose({"RAB": [HEADINGS, *EARTH, [3, "Pasir", "m3", 2, 500_000, 0], *FENCE, *close(NET)]})
    assert add_up(rows) == NET
    assert any("senilai Rp1.000.000,00" in note and "periksa" in note for note in account.notes)


def test_a_row_of_profit_is_pointed_to_its_field():
    sheets = {
        "RAB": [*DETAILS, total("Jumlah", NET), total("Keuntungan dan Overhead 10%", 2_005_000), *close(22_055_000)]
    }
    assert any("Rp2.005.000,00 pada isian keuntungan" in note for note in propose(sheets)[1].notes)


def test_a_unit_is_kept_beside_an_empty_factor():
    headings = ["Uraian", "Jumlah Orang", "Waktu (Bulan)", "Satuan", "Harga Satuan", "Jumlah"]
    staff = [["Ahli", 2, 3, "OB", 9_000, 54_000], ["Juru ukur", 4, 2, "OB", 5_000, 40_000]]
    rows, _ = propose({"RAB": [headings, *staff, ["Laporan", 5, None, "Buku", 1_000, 5_000]]})
    assert [row["volume"] for row in rows] == ["2 x 3 OB", "4 x 2 OB", "5 Buku"]


def test_the_summarys_word_on_tax_holds_for_its_details():
    recap = [HEADINGS, *SUMMARY, total("Jumlah termasuk PPN", NET)]
    assert "sudah termasuk PPN" in ask(propose({"RAB": [*recap, *DETAILS]})[1])


@pytest.mark.parametrize(
    ("kinds", "names"),
    [
        (["Belanja ATK"] * 3, ["Kertas", "Tinta", "Map"]),
        (["ATK", "ATK", "Arsip"], ["ATK: Kertas", "ATK: Tinta", "Arsip: Map"]),
        (["HVS", "Epson", "Ordner"], ["HVS", "Epson", "Ordner"]),
    ],
)
def test_the_detail_names_the_goods_where_the_description_repeats(kinds, names):
    goods = [
        [at, kind, name, 2, "bh", 500, 1000]
        for at, kind, name in zip((1, 2, 3), kinds, ("Kertas", "Tinta", "Map"), strict=True)
    ]
    headings = ["No", "Uraian", "Detail Uraian", "Volume", "Satuan", "Harga Satuan", "Jumlah"]
    rows, account = propose({"RAB": [headings, *goods, [None, "Jumlah", *[None] * 4, 3000]]})
    assert ([row["uraian"] for row in rows], account.total.amount) == (names, 3000)


def draw_workbook(draw):
    """Return the sheets of a RAB with some of the usual extras, and the names of the items that it charges."""
    body, summary, names = [], [], []
    has_subtotals = draw.random() < 0.7
    for number in ("I", "II", "III", "IV")[: draw.randint(2, 4)]:
        title, amount = f"Pekerjaan {draw.choice(['Tanah', 'Beton', 'Atap'])} {number}", 0
        body += [HEADINGS] * (bool(body) and draw.random() < 0.2) + [[number, title]]
        for at in range(1, draw.randint(2, 5)):
            is_lump = bool(names) and draw.random() < 0.3
            row = item(
                at,
                f"Butir {number} {at}",
                "Ls" if is_lump else "m2",
                1 if is_lump else draw.randint(2, 60),
                draw.randint(20, 900) * 1000,
            )
            body += [row, *draw.choice([[], [], UNUSED, UNUSED[1:]])]
            names.append(row[1])
            amount += row[5]
        body += [total("Jumlah", amount)] * has_subtotals
        summary.append(item(number, title, "paket", 1, amount))
    closing = close(sum(row[5] for row in summary))[: draw.choice([1, 3, 4])]
    bare = [[*row[:2], None, None, None, row[5]] for row in summary]
    recap = [*draw.choice([[HEADINGS, *summary], [SHORT_HEADINGS, *bare]]), *closing, *NOTES[: draw.choice([0, 40])]]
    details = [HEADINGS, *body, *closing * draw.randint(0, 1)]
    layouts = [{"RAB": [*recap, *details]}, {"RAB": [*details, *recap]}, {"Rekap": recap, "RAB": details}]
    weeks = [[*item(*row[:4], row[4] + 70_000), 20, 1] for row in summary]
    schedule = {"Jadwal": [SCHEDULE[0], *weeks, total("Jumlah", sum(row[5] for row in weeks))]}
    return draw.choice([{}, schedule]) | draw.choice(layouts), names


@pytest.mark.parametrize("seed", subset(range(400), (*range(10), 22, 225)))
def test_drawn_workbooks_give_their_items_once(seed):
    sheets, names = draw_workbook(Random(seed))
    rows, account = propose(sheets)
    assert [row["uraian"] for row in rows] == names
    assert (account.total is not None, ask(account)) == (True, "")
