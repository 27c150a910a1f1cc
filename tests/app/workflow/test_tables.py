"""An edit of one cell or row keeps the rest of a proposed table, as proposals. A pasted table replaces the old one."""

import re

import pytest

from pbj_rules import InputError, Office
from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.workflow.copying import like_earlier
from pbj_rules.app.workflow.tables import list_rows
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.office.model import get_parts
from pbj_rules.store import StoredCase
from tests.app.packages_in_work import PURCHASE, SPK, TENDER, WHO, load_unnumbered, read_words
from tests.app.workflow.cases import ORDER, STAGES, begin
from tests.support.internals import get_view
from tests.support.reviewer import Draft

ITEMS = [{"uraian": name, "volume": f"{at} buah", "harga_satuan": 1000} for at, name in enumerate("ABC", 1)]
HEADINGS = "No\tNama Barang\tJumlah\tSatuan\tHarga Satuan\tTotal\n"
STATIONERY = [
    "1\tKertas HVS A4 80 gr\t40\trim\t62.000\t2.480.000\n",
    "2\tKertas HVS F4 80 gr\t25\trim\t68.000\t1.700.000\n",
    "3\tTinta printer hitam 003\t10\tbotol\t95.000\t950.000\n",
    "4\tTinta printer warna 003\t9\tbotol\t95.000\t855.000\n",
    "5\tMap snelhecter plastik\t100\tbuah\t4.500\t450.000\n",
    "6\tOrdner folio\t24\tbuah\t27.500\t660.000\n",
    "7\tPulpen gel 0,5 mm\t6\tlusin\t42.000\t252.000\n",
    "8\tSpidol whiteboard\t2\tlusin\t108.000\t216.000\n",
    "9\tStapler HD-10\t5\tbuah\t18.500\t92.500\n",
    "10\tIsi staples No. 10\t20\tkotak\t2.750\t55.000\n",
    '11\tLakban bening 2"\t12\trol\t13.000\t156.000\n',
    "12\tAmplop coklat folio\t3\tpak\t55.000\t165.000\n",
]
TWELVE = HEADINGS + "".join(STATIONERY) + "\tJUMLAH\t\t\t\t8.031.500\n"
TEN = HEADINGS + "".join(STATIONERY[2:]) + "\tJUMLAH\t\t\t\t3.851.500\n"


def begin_order(desk, rows=None):
    number = begin(desk, PURCHASE, {"isian.hps.rincian": ITEMS, ORDER: rows})
    return Filling(desk, number, "nota-pesanan", WHO)


def read_rows(desk, number, table, *columns):
    _, paper, name = table.split(".")
    rows = desk.package(number).drafts[paper].context[name]
    return [tuple(row[column] or None for column in columns) for row in rows]


@pytest.mark.parametrize("route", ["page", "list", "desk", "api"])
def test_one_cell_keeps_the_other_stages(desk, program, route):
    number, cell = begin(desk, TENDER), f"{STAGES}[1].tahap"
    columns = ("tahap", "mulai", "selesai", "jenis_hari")
    before, by = read_rows(desk, number, STAGES, *columns), Filling(desk, number, "jadwal-pemilihan", WHO)
    {
        "page": lambda: by.type({cell: "Pengumuman"}, {}),
        "list": lambda: by.save({cell: "Pengumuman"}, {}, "", "", ""),
        "desk": lambda: desk.fill(number, WHO, {cell: "Pengumuman"}),
        "api": lambda: program.patch(f"/api/kasus/{number}", json={cell: "Pengumuman"}),
    }[route]()
    assert len(before) == 9
    assert read_rows(desk, number, STAGES, *columns) == [("Pengumuman", *before[0][1:]), *before[1:]]
    package = desk.package(number)
    assert {name for row in value_at(package.stored.file, STAGES)[1:] for name in row} == {"ikut_baris"}
    assert {f"{STAGES}[1].mulai", f"{STAGES}[8].selesai"} <= set(package.drafts["jadwal-pemilihan"].usulan)


def test_a_date_typed_in_a_proposed_stage_moves_the_schedule(desk):
    number = begin(desk, TENDER)
    before = read_rows(desk, number, STAGES, "selesai")
    desk.fill(number, WHO, {f"{STAGES}[4].selesai": str(before[5][0])})
    after = read_rows(desk, number, STAGES, "selesai")
    assert (after[3], after[-1] > before[-1]) == (before[5], True)


def test_untouched_cells_follow_their_source_and_stay_proposals(desk):
    by = begin_order(desk)
    desk.fill(by.package, WHO, {f"{ORDER}[2].uraian": "B baru"})
    package = desk.fill(by.package, WHO, {"isian.hps.rincian[2].volume": "7 buah", "isian.hps.rincian[3].uraian": "D"})
    rows = [("A", "1 buah"), ("B baru", "7 buah"), ("D", "3 buah")]
    assert read_rows(desk, by.package, ORDER, "uraian", "volume") == rows
    proposed = package.drafts["nota-pesanan"].usulan
    assert (f"{ORDER}[2].volume" in proposed, f"{ORDER}[2].uraian" in proposed) == (True, False)


@pytest.mark.parametrize("typed", [None, [{}, {}, {"uraian": "C"}]], ids=["proposed", "by position"])
def test_rows_keep_their_proposals_when_others_come_and_go(desk, typed):
    by = begin_order(desk, typed)
    desk.fill(by.package, WHO, {f"{ORDER}[1]": None})
    assert read_rows(desk, by.package, ORDER, "uraian", "volume") == [("B", "2 buah"), ("C", "3 buah")]
    by.change_rows(f"{ORDER}[1]", "tambah", {})
    by.save({}, {}, f"{ORDER}[4]", "", "")
    assert read_rows(desk, by.package, ORDER, "volume") == [("2 buah",), (None,), ("3 buah",), (None,)]
    for _ in range(3):
        by.undo()
    assert value_at(desk.package(by.package).stored.file, ORDER) == typed


def test_a_row_inserted_in_a_typed_table_is_empty(desk):
    by = begin_order(desk, ITEMS)
    by.change_rows(f"{ORDER}[1]", "tambah", {})
    assert read_rows(desk, by.package, ORDER, "uraian") == [("A",), (None,), ("B",), ("C",)]


@pytest.mark.parametrize("table", ["isian.ba-reviu-dpp.butir_reviu", "isian.bahp.ringkasan", STAGES])
def test_usual_copied_and_scheduled_rows_stay_in_place(desk, table):
    number = begin(desk, TENDER, {table: None})
    first = entry_of(desk.package(number), table).columns[0].name
    before = read_rows(desk, number, table, first)
    desk.fill(number, WHO, {f"{table}[1]": None})
    desk.fill(number, WHO, {f"{table}[2].{first}": "Lain"})
    assert read_rows(desk, number, table, first) == [before[1], ("Lain",), *before[3:]]


def test_an_edited_table_is_issued_and_binds(desk):
    by = begin_order(desk)
    desk.fill(by.package, WHO, {f"{ORDER}[1]": None, "paket.hps": 6660})
    desk.fill(by.package, WHO, {f"{ORDER}[{at}].harga_satuan": 900 for at in (1, 2)})
    desk.issue(by.package, WHO, "nota-pesanan")
    desk.fill(by.package, WHO, {"isian.hps.rincian[2].uraian": "Lain"})
    assert read_rows(desk, by.package, "isian.bast-pembelian.rincian", "uraian", "jumlah") == [("B", 1800), ("C", 2700)]


def test_a_copied_package_keeps_the_links(desk):
    by = begin_order(desk)
    package = desk.fill(by.package, WHO, {f"{ORDER}[1]": None, f"{ORDER}[3].uraian": "Lain"})
    copy = like_earlier(package, "salinan", package.case.tanggal)
    assert value_at(copy, ORDER) == [{"ikut_baris": 2}, {"ikut_baris": 3, "uraian": "Lain"}]


def test_one_member_of_the_profiles_team_changes_alone(desk):
    number = begin(desk, TENDER, {"pejabat.pokja": None})
    team = desk.fill(number, WHO, {"pejabat.pokja[2].nama": "Baru"}).stored.file["pejabat"]["pokja"]
    assert [one["nama"] == "Baru" for one in team] == [False, True, False]


@pytest.mark.parametrize(
    "sample", [PURCHASE, SPK, TENDER, "proses-utama/pengadaan-lengkap-barang", "proses-utama/pengadaan-lengkap-jalan"]
)
def test_links_print_what_the_proposed_tables_printed(sample):
    office, file = Office.open(), load_unnumbered(sample)
    parts = get_parts(office)
    package = Package(StoredCase(0, file, 1, parts.snapshot.digest), parts, left=())
    tables = {
        source.place: rows
        for draft in package.drafts.values()
        for source in draft.sources
        if source.place.startswith("isian.") and value_at(file, source.place) is None
        if source.entry and source.entry.kind == "daftar" and (rows := list_rows(package, source.place))
    }
    linked = office.prepare(with_values(file, dict(sorted(tables.items()))))
    assert tables
    assert {one.production.id: one.parts for one in get_view(linked).drafts} == {
        one.production.id: one.parts for one in package.drafts.values()
    }
    assert linked.findings == package.bound.findings


def test_an_accepted_remark_keeps_the_other_rows(desk):
    by = begin_order(desk)
    draft = Draft(desk.download(by.package, "nota-pesanan")).edit("<2> buah", "5")
    desk.remarks.upload(by.package, "Hukum", "nota.docx", draft.save())
    desk.remarks.accept(by.package, WHO, 1)
    assert read_rows(desk, by.package, ORDER, "uraian", "volume") == [("A", "1 buah"), ("B", "5 buah"), ("C", "3 buah")]


def test_a_shorter_table_replaces_the_old_one(desk):
    by = begin_order(desk)
    assert "12 baris. Jumlah semua butir Rp8.031.500,00" in by.paste(f"{ORDER}[1].uraian", TWELVE)[1]
    message = by.paste(f"{ORDER}[1].uraian", TEN)[1]
    assert message.startswith("Tabel kini berisi 10 baris. Jumlah semua butir Rp3.851.500,00.")
    words = read_words(desk, by.package, "nota-pesanan")
    assert ("3.851.500" in words, words.count("Amplop"), "Kertas HVS" in words) == (True, 1, False)
    by.undo()
    assert "8.031.500" in read_words(desk, by.package, "nota-pesanan")


@pytest.mark.parametrize(
    ("row", "text", "mode", "result"),
    [
        (1, "".join(STATIONERY[2:]), "ganti", "10 baris. Jumlah semua butir Rp3.851.500,00"),
        (1, "".join(STATIONERY[2:]), "timpa", "12 baris. Jumlah semua butir Rp4.172.500,00"),
        (5, TEN, "ganti", "10 baris. Jumlah semua butir Rp3.851.500,00"),
    ],
)
def test_a_paste_that_would_mix_tables_asks(desk, row, text, mode, result):
    by, cell = begin_order(desk), f"{ORDER}[{row}].uraian"
    revision = by.paste(f"{ORDER}[1].uraian", TWELVE)[0].package.revision
    with pytest.raises(InputError, match="sudah berisi 12 baris, dan tempelannya 10"):
        by.paste(cell, text)
    assert desk.package(by.package).revision == revision
    assert result in by.paste(cell, text, mode)[1]


def test_a_pasted_column_completes_the_proposed_rows(desk):
    by = begin_order(desk)
    assert "3 baris. Jumlahnya belum dapat dihitung" in by.paste(f"{ORDER}[1].harga_satuan", "1.000\n2.000")[1]
    sheet, message = by.paste(f"{ORDER}[2].harga_satuan", "2.000\n3.000")
    assert "3 baris. Jumlah semua butir Rp14.000,00" in message
    assert f"{ORDER}[3].uraian" in sheet.form.proposals


def test_an_import_states_the_table_that_it_left(desk, program):
    by = begin_order(desk, ITEMS * 4)
    address = f"/paket/{by.package}/impor?ke={ORDER}"
    seen = re.search(r'name="dilihat" value="([^"]*)"', program.post(address, data={"tabel": TEN}).text)[1]
    done = program.post(address, data={"tabel": TEN, "dilihat": seen, "ambil": "baru"}, follow_redirects=True)
    assert "Tabel kini berisi 10 baris. Jumlah semua butir Rp3.851.500,00." in done.text


def test_the_preview_shows_the_amounts_that_the_paper_will_have(desk, program):
    by = begin_order(desk, ITEMS)
    address = f"/paket/{by.package}/impor?ke={ORDER}"
    table = HEADINGS + "1\tMeja\t2,5\tm\t100.000,50\t0\n"  # a formula that was stored as 0
    preview = program.post(address, data={"tabel": table}).text
    assert "<td>2,5 m</td>" in preview
    assert "Yang akan disimpan: 1 baris, Rp250.001,25" in preview
    seen = re.search(r'name="dilihat" value="([^"]*)"', preview)[1]
    done = program.post(address, data={"tabel": table, "dilihat": seen, "ambil": "baru"}, follow_redirects=True)
    assert "Jumlah semua butir Rp250.001,25." in done.text


def test_a_cell_follows_a_table_that_the_same_edit_replaces(desk):
    number = desk.begin(load_unnumbered(PURCHASE), WHO).id
    changed = desk.fill(number, WHO, {ORDER: ITEMS, f"{ORDER}[2].uraian": "D"})
    assert [row["uraian"] for row in value_at(changed.stored.file, ORDER)] == ["A", "D", "C"]


def test_a_form_that_edits_and_removes_one_row_removes_it(desk):
    by = begin_order(desk, ITEMS)
    by.save({f"{ORDER}[1].uraian": "X", f"{ORDER}[2].uraian": "Y"}, {}, "", f"{ORDER}[1]", "1")
    assert read_rows(desk, by.package, ORDER, "uraian") == [("Y",), ("C",)]
