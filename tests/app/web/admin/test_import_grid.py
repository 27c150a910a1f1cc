"""The import grid shows what will be stored, and a person can change it."""

import io
import random
import re

import docx
import openpyxl
import pytest

from pbj_rules.app.admin import import_grid
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.runtime.jobs import ignore_progress
from pbj_rules.values.formatting import rupiah
from tests.app.web.admin.previews import HPS, TABLES, Preview, list_packages, run_import
from tests.documents.reading_word import whole_text
from tests.importing import workbooks
from tests.importing.workbooks import DETAILS, LAYOUTS
from tests.support.reviewer import load_short_case
from tests.support.trials import subset


@pytest.fixture
def package(desk):
    case = load_short_case()
    del case["paket"]["hps"], case["isian"]["hps"]["rincian"]
    case["isian"]["hps"].pop("ppn", None)
    case["isian"]["hps"].pop("keuntungan_overhead", None)
    return desk.begin(case, "Sari")


@pytest.mark.parametrize(
    ("name", "budgets", "doubt"),
    [
        ("3a", [45_000_000, 8_000_000], "tidak dikalikan lagi"),
        ("3b", [150_000_000], ""),
        ("6a", [150_000_000, 200_000_000], "jumlah baris-baris di bawahnya"),
        ("6b", [50_000_000, 75_000_000], ""),
        ("6c", [7_000_000], "Dicabut dari RUP"),
    ],
)
def test_a_plan_reads_rightly_for_people_and_programs(desk, program, name, budgets, doubt):
    preview = Preview(program, name)
    assert f"Yang akan disimpan: {len(budgets)} baris, {rupiah(sum(budgets))}" in preview.text
    assert doubt in preview.text
    preview.take()
    assert [one["pagu"] for one in list_packages(desk)] == budgets
    report = run_import(desk, name)
    assert (report["baru"], report["sama"]) == (0, len(budgets))
    assert not doubt or any(doubt in line and "; periksa" in line for line in report["laporan"])


def test_a_list_without_an_agency_changes_no_agencys_package(desk, program):
    run_import(desk, "2a")
    assert "periksa milik siapa" in " ".join(run_import(desk, "2b")["laporan"])
    assert run_import(desk, "2b")["sama"] == 1
    assert [one["pagu"] for one in list_packages(desk)] == [50_000_000, 70_000_000, 12_000_000]
    preview = Preview(program, "2b").send(perangkat_daerah="Dinas Pendidikan", ambil="semua")
    assert re.search(
        r"milik Dinas Pendidikan: pagu anggaran dari \D*70\.000\.000\S* menjadi \D*12\.000\.000", preview.text
    )
    preview.take("semua")
    assert [one["pagu"] for one in list_packages(desk)] == [50_000_000, 12_000_000, 12_000_000]


def test_the_multiplier_is_asked(desk, program):
    assert "Rp53.000.000.000,00" in Preview(program, "3a").send(pengali="ya").text
    run_import(desk, "3a", multiplies=True)
    assert list_packages(desk)[0]["pagu"] == 45_000_000_000


@pytest.mark.parametrize(
    ("name", "column", "values", "total"),
    [
        ("3c", "uraian", ["Meja", "Lemari"], 5_000_000),
        ("5a", "volume", ["5 Orang x 12 Bulan", "1 Orang x 12 Bulan", "20 Buah"], 228_700_000),
        ("5b", "volume", ["5 Orang x 12 Bulan", "1 Orang x 12 Bulan", "20 Buah"], 228_700_000),
        ("5d", "uraian", ["Belanja Barang: Nasi kotak rapat", "Belanja Barang: Kudapan rapat"], 2_350_000),
        ("7", "uraian", ["Laptop", "Printer"], 128_250_000),
    ],
)
@pytest.mark.usefixtures("package")
def test_a_bill_reads_rightly(desk, program, name, column, values, total):
    preview = Preview(program, name, HPS)
    assert f"Yang akan disimpan: {len(values)} baris, {rupiah(total)}" in preview.text
    assert len(preview.list_questions()) == (name == "5b")  # its PPN is not that of the package's year
    preview.answer_all().take()
    assert [row[column] for row in desk.package(1).stored.file["isian"]["hps"]["rincian"]] == values
    assert rupiah(total * 110 // 100) in whole_text(desk.download(1, "hps"))


@pytest.mark.usefixtures("package")
def test_a_discount_is_printed_and_can_be_unticked(desk, program):
    Preview(program, "7", HPS).tick(5).send().take()
    assert "diskon" not in whole_text(desk.download(1, "hps"))
    Preview(program, "7", HPS).take()
    assert re.search(r"Dikurangi diskon\W+Rp6\.750\.000", whole_text(desk.download(1, "hps")))
    assert not [one for one in desk.package(1).result.pemeriksaan if one.id.startswith(("hps-jumlah", "hps-ppn"))]


@pytest.mark.usefixtures("package")
def test_a_table_without_rows_says_so(program):
    preview = Preview(program, "5c", HPS)
    assert (preview.answer.status_code, "hanya berisi judul kolom" in preview.text) == (422, True)


@pytest.mark.usefixtures("package")
@pytest.mark.parametrize(
    ("table", "total"),
    [
        ("Harga;Vol 2;Satuan 2;Vol;Satuan;Uraian\n1000;12;Bulan;5;Orang;Satpam\n", 60_000),
        ("Uraian;Vol;Satuan;Harga;Jumlah\nMeja;2;unit;1000;2000\nDiskon;;;;\u2212500\n", 1_500),
        ("Uraian;Vol;Satuan;Harga;Ket\nMeja;2;unit;1000;tidak dibatalkan\nKursi;1;unit;500;BATAL\n", 2_000),
    ],
)
def test_other_spellings_give_the_same_total(program, table, total):
    assert f"disimpan: 1 baris, {rupiah(total)}" in Preview(program, table, HPS).text


@pytest.mark.usefixtures("package")
def test_a_discount_goes_with_the_rows_that_it_came_with(desk, program):
    Preview(program, "7", HPS).take()
    Preview(program, "5d", HPS).take()
    assert "diskon" not in whole_text(desk.download(1, "hps"))


def test_an_update_does_not_pick_one_of_two_namesakes(desk, program):
    run_import(desk, "6b")
    preview = Preview(program, "Nama Paket;Satuan Kerja;Pagu\nJalan Lingkungan;Dinas Kesehatan;51000000\n")
    assert "tidak jelas mana yang diperbarui" in preview.text
    preview.tick(2).send().take()
    assert [one["pagu"] for one in list_packages(desk)] == [50_000_000, 75_000_000, 51_000_000]


def test_a_hierarchy_without_codes_is_known_by_its_names(program):
    rows = {"Program Sehat": 100, "Kegiatan Sarana": 70, "Meja": 30, "Kursi": 40, "Kegiatan Obat": 30, "Obat": 30}
    table = "Nama Paket;Pagu\n" + "".join(f"{name};{amount}000000\n" for name, amount in rows.items())
    assert [row[0] for row in Preview(program, table).list_ticked()] == ["Meja", "Kursi", "Obat"]


@pytest.mark.parametrize(
    ("rows", "left_out", "warned"),
    [
        ("SUMUR DESA SATU;120|Sumur Desa Dua;60|Sumur Desa Tiga;60", 0, True),
        ("Program Sanitasi Empat;35|Program Sanitasi Lima;35", 0, False),
        ("Program Sehat;70|Meja;30|Kursi;40", 0, True),
        ("Kegiatan Rapat;30|Meja;30", 0, True),
        ("Program Sehat;70|Meja;30|Kursi;40|Jumlah;140", 0, False),
        ("Program Sehat;70|Meja;30|Kursi;40|Jumlah;70", 1, True),
    ],
)
def test_wording_alone_unticks_no_package(desk, program, rows, left_out, warned):
    table = "Nama Paket;Pagu\n" + "".join(f"{row}000000\n" for row in rows.split("|"))
    count = sum(not row.startswith("Jumlah") for row in rows.split("|")) - left_out
    preview = Preview(program, table)
    assert (len(preview.list_ticked()), "diragukan:" in preview.text) == (count, warned)
    assert import_packages(desk, table.encode(), "Sari", "tidak", ignore_progress)["baru"] == count


@pytest.mark.parametrize(
    ("last", "said"), [("", "tidak menyebut jumlah seluruhnya"), ("Total;10000000\n", "(baris 7): Rp10.000.000,00")]
)
def test_a_lists_subtotal_is_not_shown_as_its_total(program, last, said):
    table = "Nama Paket;Pagu\nMeja;1000000\nKursi;2000000\nJumlah;3000000\nRak;7000000\nJumlah;7000000\n"
    assert said in Preview(program, table + last).text


@pytest.mark.usefixtures("package")
@pytest.mark.parametrize("layout", ["summary above", "outdated schedule", "unused rows"])
def test_a_workbook_comes_in_with_its_own_total_and_sections(desk, program, layout):
    preview = Preview(program, workbooks.write_workbook(**LAYOUTS[layout]), HPS)
    assert re.search(r"4 baris, Rp20\.050\.000,00\. Jumlah dalam berkas \(baris \d+\): Rp20\.050\.000", preview.text)
    assert all(question.startswith("RAB menyebut PPN") for question in preview.list_questions())
    preview.answer_all().take()
    printed = whole_text(desk.download(1, "hps"))
    assert re.search(r"(?s)Pekerjaan Tanah.*Galian parit.*Rp4\.000\.000.*Pekerjaan Pagar.*Rp22\.055\.000", printed)


@pytest.mark.usefixtures("package")
def test_a_missed_total_is_said_first_and_the_person_chooses(desk, program):
    summary = [workbooks.HEADINGS, *workbooks.OUTDATED, *workbooks.close(18_000_000)]
    preview = Preview(program, workbooks.write_workbook(RAB=[*summary, *DETAILS]), HPS)
    gap = preview.list_questions()[0]
    assert "Rp18.000.000,00, tetapi butirnya memberi Rp20.050.000,00" in gap
    assert "4 baris, Rp20.050.000" in preview.send(lembar="RAB").text
    assert "tidak cocok" not in preview.send(lembar="RAB, baris 1-7").text
    preview.answer_all().take()
    assert len(desk.package(1).stored.file["isian"]["hps"]["rincian"]) == 2


@pytest.mark.usefixtures("package")
def test_a_sheet_for_each_site_keeps_its_name_and_place(desk, program):
    content = workbooks.write_workbook(Mawar=DETAILS[:5], Melati=DETAILS)
    Preview(program, content, HPS).send(lembar=["Melati", "Mawar"]).take()
    sections = dict.fromkeys(row["bagian"] for row in desk.package(1).stored.file["isian"]["hps"]["rincian"])
    assert list(sections) == ["Mawar: Pekerjaan Tanah", "Melati: Pekerjaan Tanah", "Melati: Pekerjaan Pagar"]


@pytest.mark.usefixtures("package")
def test_a_bills_subtotal_is_not_shown_as_its_total(program):
    text = Preview(program, workbooks.write_workbook(RAB=DETAILS), HPS).text
    assert "4 baris, Rp20.050.000,00. Berkas tidak menyebut jumlah seluruhnya." in text


def test_only_the_cells_that_their_format_scales_are_not_multiplied(desk):
    book = openpyxl.Workbook()
    for row in (["Nama Paket", "Pagu (Rp ribu)"], ["Meja", 25_000_000], ["Kursi", 31_000]):
        book.active.append(row)
    book.active["B2"].number_format = "#,##0,"
    book.save(file := io.BytesIO())
    import_packages(desk, file.getvalue(), "Sari", "baru", ignore_progress)
    assert [one["pagu"] for one in list_packages(desk)] == [25_000_000, 31_000_000]


def test_a_change_is_shown_before_it_is_stored(desk, program):
    preview = Preview(program, "6c").tick(2).send(ambil="baru")
    assert "2 baris, Rp12.000.000,00" in preview.text
    assert list_packages(desk) == []


@pytest.mark.parametrize("seed", subset(range(60), range(5)))
def test_what_is_stored_is_what_the_grid_showed(desk, program, monkeypatch, seed):
    monkeypatch.setattr(import_grid, "PAGE_ROWS", 6)
    draw, lines = random.Random(seed), ["Nama Paket;Rincian X;Satuan Kerja;Pagu;Keterangan"]
    for _ in range(draw.randint(7, 17)):
        name, remark = draw.choice(["Jalan", "PROGRAM", "<b>Meja</b>", "Jumlah"]), draw.choice(["", "", "batal"])
        lines.append(f"{name};{draw.choice(['', 'Desa Satu'])};Dinas Kesehatan;{draw.randint(1, 3)}000000;{remark}")
    preview = Preview(program, "\n".join(lines))
    if draw.random() < 0.5:
        preview.send(kolom=["nama", "nama", "perangkat_daerah", "pagu", ""])
    pages = range(1, (len(lines) + 4) // 6 + 1)
    for page in pages:
        boxes = preview.send(ke_halaman=str(page)).tree.xpath("//input[@name='baris']/@value")
        preview.tick(*(box.partition(":")[2] for box in boxes if draw.random() < 0.3))
    shown = [row for page in pages for row in preview.send(ke_halaman=str(page)).list_ticked()]
    total = re.search(r"disimpan: \d+ baris, (Rp[0-9.,]+\d)", preview.text)[1]
    monkeypatch.setattr("pbj_rules.importing.headings.write_files", list)  # the office is shared
    preview.take()
    stored = list_packages(desk)
    # The grid puts doubtful rows first.
    assert sorted((one["nama"], rupiah(one["pagu"])) for one in stored) == sorted((row[0], row[-1]) for row in shown)
    assert rupiah(sum(one["pagu"] for one in stored)) == total


def read_marks(desk, content):
    letter = desk.letters.read(content, {"judul": "Surat"})
    return {one["tanda"]: one for one in letter["tanda"]}, letter["perubahan"]


@pytest.mark.usefixtures("own_folder")
def test_the_words_of_an_amount_follow_it_or_are_in_doubt(desk):
    marks, _ = read_marks(desk, (TABLES / "4-surat-terbilang.docx").read_bytes())
    assert [name for name in marks if "kegiatan" in name] == ["${nama_kegiatan}"]
    assert marks["${terbilkontrak}"]["ikut"] == "${nilaiKontrak}"
    letter = docx.Document()
    letter.add_paragraph("Sebesar [pagu] ([sebutannya]) untuk #nama#.")
    letter.save(file := io.BytesIO())
    marks, changes = read_marks(desk, file.getvalue())
    assert "terbilangnya" in marks["[sebutannya]"]["ragu"]
    assert any("#nama#" in one for one in changes)
