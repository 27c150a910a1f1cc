"""Integrated works and foreign currencies are named on every route, and never read as something else in silence."""

import json
from io import BytesIO

import pytest
from openpyxl import Workbook, load_workbook

from pbj_rules import Office, with_values
from pbj_rules.cli.main import main
from tests.app.web.admin.imports import begun
from tests.app.web.admin.previews import HPS, Preview
from tests.documents.guards.cases import AWARD
from tests.office.hosting.cases import EXAMPLE
from tests.support.batches import expect_status

INTEGRATED = "Pekerjaan Konstruksi Terintegrasi"
UNCOVERED = "pekerjaan terintegrasi, seperti rancang dan bangun, tidak dicakup"
WORKS = {"tanggal": "2026-03-09", "paket": {"jenis": INTEGRATED, "pagu": 120_000_000_000}}
PLAN = f"""\
Kode RUP;Nama Paket;Pagu;Jenis Pengadaan;Metode
61000001;Bendung Hulu;9000000000;{INTEGRATED};Tender
61000002;Jalan Hilir;8000000000;Pekerjaan Konstruksi;Tender
"""

BIDDERS = "/paket/1/impor?ke=penyedia"
BILL = "No;Uraian;Volume;Satuan;Harga Satuan{0};Jumlah{0}\n1;Lisensi perangkat lunak;2;unit;1250;2500\n"
FOREIGN_TABLES = {
    "bill's heading": (HPS, BILL.format(" (USD)"), "USD"),
    "bill's sign": (HPS, BILL.format(" (€)"), "€"),
    "bill's title": (HPS, "RAB (dalam USD);;;;;\n" + BILL.format(""), "USD"),
    "bill's rate": (HPS, "RAB, kurs USD 16.000;;;;;\n" + BILL.format(""), "USD"),
    "bill's column": (HPS, "Uraian;Volume;Satuan;Mata Uang;Harga Satuan\nLisensi;2;unit;SGD;1250\n", "SGD"),
    "bidders' heading": (BIDDERS, "Nama;Harga penawaran (USD)\nCV Aruna;30000\n", "USD"),
    "bidders' column": (BIDDERS, "Nama;Mata Uang;Harga penawaran\nCV Aruna;EUR;30000\n", "EUR"),
    "plan's heading": ("/impor", "Nama Paket;Pagu (USD);Jenis Pengadaan\nLisensi;30000;Barang\n", "USD"),
    "plan's column": ("/impor", "Nama Paket;Pagu;Mata Uang;Jenis Pengadaan\nLisensi;30000;JPY;Barang\n", "JPY"),
}
RUPIAH_BILLS = {
    "heading": BILL.format(" (Rp)"),
    "heading under a rate": "RAB, kurs USD 16.000;;;;;\n" + BILL.format(" (Rp)"),
    "column": "Uraian;Volume;Satuan;Mata Uang;Harga Satuan\nLisensi perangkat lunak;2;unit;IDR;1250\n",
}
# Its address, and its rows. The last cell is an amount.
FORMATTED_TABLES = {
    "bill": (HPS, ["Uraian", "Volume", "Satuan", "Harga Satuan"], ["Lisensi perangkat lunak", 2, "unit", 1250]),
    "bidders": (BIDDERS, ["Nama", "Harga penawaran"], ["CV Aruna", 30_000]),
    "plan": ("/impor", ["Nama Paket", "Jenis Pengadaan", "Pagu"], ["Lisensi", "Barang", 30_000]),
}


@pytest.fixture
def run_batch(tmp_path, monkeypatch):
    monkeypatch.setattr(Office, "open", lambda *_, **__: EXAMPLE)  # loaded once, for speed

    def run(table, sop):
        (tmp_path / "paket.csv").write_text(table, "utf-8")
        options = ["--sop", sop, "--tanggal", "2026-03-09", "--proses", "1", "--out", str(tmp_path / "hasil.jsonl")]
        status = main(["batch", str(tmp_path / "paket.csv"), *options])
        lines = [json.loads(line) for line in (tmp_path / "hasil.jsonl").read_text("utf-8").splitlines()]
        assert status == expect_status(lines)
        return lines

    return run


def count_uncovered(warnings):
    return sum(UNCOVERED in warning for warning in warnings)


def write_formatted(headings, cells, number_format):
    book, file = Workbook(), BytesIO()
    book.active.append(headings)
    book.active.append(cells)
    book.active.cell(2, len(cells)).number_format = number_format
    book.save(file)
    return file.getvalue()


@pytest.mark.parametrize(("kind", "count"), [(INTEGRATED, 1), ("Pekerjaan Konstruksi", 0)])
def test_a_case_of_integrated_works_is_decided_with_a_warning(kind, count):
    result = EXAMPLE.evaluate(with_values(AWARD, {"paket.jenis": kind}))
    assert result.get_decision("penetap-pemenang").nilai == "pa-kpa"
    assert count_uncovered(result.peringatan) == count


def test_so_is_a_lone_decision(program):
    assert count_uncovered(EXAMPLE.decide("penetap-pemenang", WORKS).peringatan) == 1
    answer = program.post("/api/evaluasi/keputusan/penetap-pemenang", json=WORKS)
    assert count_uncovered(answer.json()["peringatan"]) == 1


@pytest.mark.parametrize("address", ["/api/evaluasi", "/api/kasus"])
def test_the_api_names_integrated_works(program, address):
    answer = program.post(address, json={"kasus": "bendung", "sop": "tender-seleksi", **WORKS})
    assert answer.is_success
    assert UNCOVERED in answer.text


def test_a_batch_names_them_in_their_row_alone(run_batch):
    results = run_batch(PLAN, "tender-seleksi")
    assert [count_uncovered(result["peringatan"]) for result in results] == [1, 0]


def test_the_check_of_a_plan_names_them(run_batch, tmp_path):
    run_batch(PLAN, "penentuan-metode")
    (row,) = list(load_workbook(tmp_path / "hasil-rencana.xlsx")["Sesuai dengan catatan"].values)[1:]
    assert f"Jenis “{INTEGRATED}” tidak dicakup" in str(row)


def test_an_imported_plan_names_them(program):
    assert UNCOVERED in Preview(program, PLAN).text


@pytest.mark.parametrize("name", FOREIGN_TABLES)
def test_a_foreign_amount_is_refused_with_its_currency(program, name):
    address, table, currency = FOREIGN_TABLES[name]
    begun(program)
    preview = Preview(program, table, address)
    assert f"dalam {currency}, padahal hanya rupiah yang dicakup" in preview.text
    assert "Rp1.250" not in preview.text
    assert "Rp30.000" not in preview.text


@pytest.mark.parametrize("name", RUPIAH_BILLS)
def test_a_bill_in_rupiah_is_read(program, name):
    begun(program)
    preview = Preview(program, RUPIAH_BILLS[name], HPS)
    assert "hanya rupiah yang dicakup" not in preview.text
    assert "Rp2.500" in preview.text


@pytest.mark.parametrize("name", FORMATTED_TABLES)
def test_a_foreign_cell_format_is_refused(program, name):
    address, headings, cells = FORMATTED_TABLES[name]
    begun(program)
    preview = Preview(program, write_formatted(headings, cells, "[$USD] #,##0.00"), address)
    assert "dalam USD, padahal hanya rupiah yang dicakup; lihat format selnya" in preview.text
    assert "Rp1.250" not in preview.text
    assert "Rp30.000" not in preview.text


def test_a_heading_that_says_rupiah_counts_before_the_format(program):
    address, headings, cells = FORMATTED_TABLES["bill"]
    begun(program)
    preview = Preview(program, write_formatted([*headings[:-1], "Harga Satuan (Rp)"], cells, "[$$-409]#,##0"), address)
    assert "Rp2.500" in preview.text


@pytest.mark.parametrize("name", FORMATTED_TABLES)
@pytest.mark.parametrize(
    ("note", "is_foreign"),
    [
        ("*) Harga dalam USD", True),
        ("Mata uang;:;EUR", True),
        ("Harga dalam rupiah", False),
        ("Kurs USD 16.000", True),
    ],
)
def test_a_footnote_about_a_foreign_currency_refuses_the_amounts(program, name, note, is_foreign):
    address, headings, cells = FORMATTED_TABLES[name]
    begun(program)
    lines = [";".join(headings), ";".join(map(str, cells)), note]
    preview = Preview(program, "\n".join(lines), address)
    assert ("padahal hanya rupiah yang dicakup; lihat “" in preview.text) is is_foreign
    assert ("0 baris diambil" in preview.text) is is_foreign


def test_an_item_that_names_a_currency_is_no_footnote(program):
    preview = Preview(program, "Nama Paket;Pagu;Jenis Pengadaan\nLisensi dalam USD;480000000;Barang\n")
    assert "Lisensi dalam USD" in preview.text
    assert "hanya rupiah yang dicakup" not in preview.text


def test_many_footnotes_about_a_currency_cite_the_first(program):
    notes = "".join(f"*) Harga butir {number} dalam USD\n" for number in range(30))
    preview = Preview(program, f"Nama Paket;Pagu;Jenis Pengadaan\nLisensi;30000;Barang\n{notes}")
    assert "lihat “*) Harga butir 0 dalam USD”" in preview.text
    assert "lihat “*) Harga butir 1 dalam" not in preview.text


@pytest.mark.parametrize("number_format", ["[$Rp-421]#,##0", '"Rp"#,##0.00', "[$-421]#,##0"])
def test_a_format_of_rupiah_is_not(program, number_format):
    address, headings, cells = FORMATTED_TABLES["bill"]
    begun(program)
    preview = Preview(program, write_formatted(headings, cells, number_format), address)
    assert "hanya rupiah yang dicakup" not in preview.text
    assert "Rp2.500" in preview.text


def test_a_batch_refuses_only_the_row_in_a_foreign_currency(run_batch):
    table = "Nama Paket;Pagu;Mata Uang;Jenis Pengadaan\nLisensi;30000;USD;Barang\nMebel;900000000;IDR;Barang\n"
    foreign, local = run_batch(table, "tender-seleksi")
    assert [problem["kode"] for problem in foreign["kesalahan"]] == ["mata-uang-asing"]
    assert local["skema"] == "pbj-hasil/1"


@pytest.mark.parametrize("heading", ["Pagu US$", "pagu_usd"])
def test_a_foreign_column_that_is_not_read_is_named(program, heading):
    preview = Preview(program, f"Nama Paket;Pagu;{heading};Jenis Pengadaan\nLisensi;480000000;30000;Barang\n")
    assert f"padahal hanya rupiah yang dicakup; lihat “{heading}”" in preview.text
