"""Lists of packages as offices lay them out give the same packages by upload and by batch."""

import json
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook

from pbj_rules import Office
from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.cli.main import main
from pbj_rules.errors import InputError
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts
from tests.support.office_fixtures import example_as_shipped  # noqa: F401

INPUTS = Path(__file__).parents[1] / "support/imported_tables"
JUTA = 1_000_000
ASKED = "ditanyakan"


@pytest.fixture
def read(shipped, tmp_path):
    def read(text, *places):
        content = (INPUTS / text).read_bytes() if "\n" not in str(text) else text.encode()
        headings, account = Headings(None, target_named(get_parts(shipped), "paket")), Account()
        records = read_rows(headings.target, headings.find_tables(load_source(content), account), account)
        uploaded = [ASKED if one.faults else tuple(map(one.value.get, places)) for one in records]
        (path := tmp_path / "unduhan").write_bytes(content)
        table, batched = CaseTable.open(path, get_parts(shipped), ("sop", "tanggal")), []
        for _, row in table.pieces():
            try:
                batched.append(tuple(map(table.file(row)["paket"].get, places)))
            except InputError:
                batched.append(ASKED)
        assert uploaded == batched
        read.doubts = [note for note in account.notes if "periksa" in note]
        assert len(read.doubts) == sum("periksa" in note for note in table.account.notes)
        return uploaded

    return read


@pytest.fixture
def batch(shipped, tmp_path, monkeypatch):
    monkeypatch.setattr(Office, "open", lambda *_, **__: shipped)

    def batch(path, out, *options):
        command = ["batch", str(path), "--tanggal", "2026-02-03", "--proses", "1", "--out", str(tmp_path / out)]
        return main([*command, *options])

    return batch


@pytest.mark.parametrize(
    ("name", "budgets"),
    [
        ("rencana-dua-pagu.csv", [450, 150]),
        ("rencana-satu-paket-dua-baris.xlsx", [290]),
        ("rencana-dinas-sebagai-bagian.csv", [120, 120]),
        *((f"rencana-{name}", [150, 450]) for name in ("satuan-juta.csv", "portal.csv", "huruf-besar.xlsx")),
        *((f"rencana-{name}.xls", [150, 450]) for name in ("lama", "html", "teks")),
    ],
)
def test_plans_give_their_budgets(read, name, budgets):
    assert read(name, "pagu") == [(budget * JUTA,) for budget in budgets]


@pytest.mark.parametrize(
    ("name", "units"),
    [
        ("rencana-satu-paket-dua-baris.xlsx", [(0, 1, 0, 0, 0)]),
        ("rencana-dinas-sebagai-bagian.csv", [(1, 0, 0, 0, 0)] * 2),
        ("rencana-lama.xls", [(1, 1, 0, 0, 0)]),
    ],
)
def test_the_plan_check_judges_whole_packages(batch, tmp_path, name, units):
    assert batch(INPUTS / name, "hasil.xlsx", "--sop", "penentuan-metode") == 0
    assert [row[3:] for row in load_workbook(tmp_path / "hasil.xlsx")["Per perangkat daerah"].values][1:] == units


def test_batch_asks_for_a_column_and_for_a_unit(batch, tmp_path, capsys):
    rows = "Meja;Barang;Pengadaan Langsung;1;450\nKursi;Barang;Pengadaan Langsung;1;Rp450"
    (path := tmp_path / "rup.csv").write_text(f"Nama Paket;Jenis Pengadaan;Metode;Pagu;Nilai Pagu\n{rows}")
    assert batch(path, "hasil.xlsx", "--sop", "penentuan-metode") == 2
    assert "--kolom" in capsys.readouterr().err
    assert batch(path, "hasil.xlsx", "--sop", "penentuan-metode", "--kolom", "Nilai Pagu") == 0
    assert "ribuan atau jutaan" in capsys.readouterr().out
    assert [row[3] for row in load_workbook(tmp_path / "hasil.xlsx")["Belum dapat dinilai"].values][1:] == ["Meja"]


def test_a_blacklist_with_rival_columns_clears_no_listed_firm(batch, tmp_path, capsys):
    def screen(name, *options):
        options = ("--sop", "registrasi-penyedia", "--daftar-hitam", str(INPUTS / name), *options)
        if batch(INPUTS / "penyedia.csv", "hasil.jsonl", *options):
            return capsys.readouterr().err
        return [
            one["nilai"] for one in json.loads((tmp_path / "hasil.jsonl").read_bytes().splitlines()[0])["keputusan"]
        ]

    assert "masuk" in screen("hitam-dua-npwp.csv")
    assert "“Nama” (B) dan “Nama Perusahaan” (C)" in screen("hitam-dua-nama.csv")
    assert screen("hitam-dua-nama.csv", "--kolom", "Nama Perusahaan") == []  # its masked NPWP is asked about


def test_portal_downloads(read):
    orders = [(f"01CONTOH000{number}", "61000003", None) for number in (1, 2)]
    assert read("realisasi-portal.csv", "kode_tender", "kode_rup", "pagu") == orders
    assert read("e-katalog.csv", "nama", "kode_rup", "tahun_anggaran") == [("Bahan Pelatihan", "61000003", 2026)]
    assert read("paket-jenis-campuran.csv", "jenis", "pagu") == [(None, 150 * JUTA)]


@pytest.mark.parametrize(
    ("above", "below", "budget"),
    [
        ("RUP 2026 (Rp juta)", "", 450 * JUTA),
        ("Satuan;:;Ribu Rupiah", "", 450_000),
        ("RUP (x Rp1.000)", "", 450_000),
        ("", "*) dalam jutaan rupiah", 450 * JUTA),
        ("", ";Keterangan: pagu dalam ribuan", 450_000),
        ("", "Catatan: HPS dalam ribuan", 450),
        ("Gizi dalam 1.000 hari", "Catatan: brosur (ribuan)", 450),
        ("RUP (x 1.000)", "Catatan: kertas 2 x 1.000", 450_000),
        ("Paket di atas Rp200 juta", "Terbilang: dua ratus juta rupiah", 450),
    ],
)
def test_a_unit_in_a_title_or_footnote(read, above, below, budget):
    assert read(f"{above}\nNo;Nama Paket;Pagu;HPS\n1;Meja;450;\n{below}", "pagu") == [(budget,)]


@pytest.mark.parametrize("note", ["*) Pagu indikatif", "* Pagu indikatif", "**Harga dalam rupiah;;"])
def test_a_footnote_with_a_star_is_no_package(read, note):
    assert read(f"Nama Paket;Pagu\nMeja;450000\n{note}", "nama", "pagu") == [("Meja", 450_000)]


def test_units_that_disagree_are_asked_about(read):
    with pytest.raises(InputError, match="satuan angkanya disebut berbeda"):
        read("(dalam juta rupiah)\nNama Paket;Pagu\nMeja;450\n*) dalam ribuan rupiah")


@pytest.mark.parametrize(
    ("rows", "packages"),
    [
        ("7;Meja;DAU;150\n;;DAK;150", [(300 * JUTA, "DAU, DAK")]),
        ("7;Meja;;290\n;;DAU;150\n;;DAK;140", [(290 * JUTA, "DAU, DAK")]),
        ("7;Meja;;\n;;DAU;150\n;;DAK;140", [(290 * JUTA, "DAU, DAK")]),
        ("7;Meja;DAU;150\n8;Kursi;DAU;5\n7;Meja;DAK;140", [(290 * JUTA, "DAU, DAK"), (5 * JUTA, "DAU")]),
        ("7;Meja;DAU;150\n7;Meja;DAK;150", [ASKED]),
        ("7;Meja;DAU;150\n7;Meja;DAU;140", [ASKED]),
        ("7;Meja;;300\n;;DAU;150\n;;DAK;140", [ASKED]),
        ("7;Meja;DAU;150\n;;DAK;banyak", [ASKED]),
    ],
)
def test_a_package_over_several_rows(read, rows, packages):
    assert read(f"Kode RUP;Nama Paket;Sumber Dana;Pagu (juta)\n{rows}", "pagu", "sumber_dana") == packages


@pytest.mark.parametrize(
    "text",
    [
        "No;Nama Paket;Pagu\nI;Dinas A;5\n1;Meja;2\n2;Kursi;3\nII;Dinas B;4\n1;Meja;4",
        "No;Nama Paket;Pagu\nA. Dinas A;;\n1;Meja;2\n2;Kursi;3\n;Jumlah Dinas A;5\nB. Dinas B;;\n1;Meja;4",
        "Nama Paket;Metode;Pagu\nOPD: Dinas A;;\nMeja;Tender;2\nKursi;Tender;3\nDinas B;;4\nMeja;Tender;4",
        "No;Nama Paket;Metode;Pagu\n1;Dinas A;;5\na;Meja;Tender;2\nb;Kursi;Tender;3\n2;Dinas B;;4\n2.1;Meja;Tender;4",
        "No;Nama Paket;Pagu\nI;Dinas A;5\nA;Bidang Umum;5\n1;Meja;2\n2;Kursi;3\nII;Dinas B;4\n1;Meja;4",
        "No;Nama Paket;Pagu;Keterangan\nI;Dinas A;5;dua paket\n1;Meja;2\n2;Kursi;3\nII;Dinas B;4\n1;Meja;4",
        "OPD;Nama Paket;Pagu\nDinas A;Meja;2\n;Kursi;3\nDinas B;Meja;4",
        "OPD;Nama Paket;Pagu\nDinas A;Meja;2\ns.d.a.;Kursi;3\nDinas B;Meja;4",
        'OPD;Nama Paket;Pagu\nDinas A;Meja;2\n-"-;Kursi;3\nDinas B;Meja;4',
        "SKPD : Dinas A\nNama Paket;Pagu\nMeja;2\nKursi;3\nSKPD : Dinas B;\nNama Paket;Pagu\nMeja;4",
        "SKPD : Dinas A\nOPD;Nama Paket;Pagu\nDinas A;Meja;2\n;Kursi;3\nDinas B;Meja;4",
        "OPD;Nama Paket;Pagu\nDinas A;;5\n;Meja;2\n;Kursi;3\nDinas B;;4\n;Meja;4",
    ],
)
def test_agencies_reach_their_packages(read, text):
    assert read(text, "perangkat_daerah", "nama") == [("Dinas A", "Meja"), ("Dinas A", "Kursi"), ("Dinas B", "Meja")]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("No;Nama Paket;Pagu\n1;Pipa PVC;\n;termasuk aksesoris;5\n2;Meja;4", ["Pipa PVC termasuk aksesoris", "Meja"]),
        ("No;Nama Paket;Pagu\n1;Jembatan;5\n;Desa Contoh;\n2;Meja;4", ["Jembatan Desa Contoh", "Meja"]),
        ("No;Nama Paket;Pagu\n1;Jembatan;5\n;Kecamatan Contoh;\n2;Meja;4", ["Jembatan Kecamatan Contoh", "Meja"]),
        ("No;Nama Paket;Metode;Pagu\n1;Kantor Camat;;5\n2;Meja;Tender;4", ["Kantor Camat", "Meja"]),
        ("Nama Paket;Pagu\nKantor Camat;5\nMeja;\nKursi;4", ["Kantor Camat", "Meja", "Kursi"]),
    ],
)
def test_names_stay_whole_and_apart(read, text, names):
    assert read(text, "nama") == [(name,) for name in names]


def test_ditto_marks_repeat_the_row_above(read):
    rows = 'Dinas A;Meja;Barang;2\n-"-;Kursi;sda;3\nidem;Rak;-,,-;4'
    assert read(f"OPD;Nama Paket;Jenis;Pagu\n{rows}", "perangkat_daerah", "jenis") == [("Dinas A", "barang")] * 3


@pytest.mark.parametrize(
    ("title", "agency", "doubts"),
    [
        ("RENCANA 2026\nSKPD : Dinas Contoh", "Dinas Contoh", 0),
        ("Nama OPD;:;1.06.01 - Dinas Contoh;Tahun: 2026", "Dinas Contoh", 0),
        ("Satuan Kerja;: Dinas Contoh", "Dinas Contoh", 0),
        ("Rencana Umum Pengadaan Dinas Contoh T.A. 2026", "Dinas Contoh", 1),
        ("Sekretariat Daerah\nBagian Contoh", None, 1),
        ("SKPD : Semua", None, 0),
        ("SKPD : ......", None, 0),
        ("Pengadaan Kendaraan Dinas Roda Dua", None, 0),
    ],
)
def test_an_agency_above_the_table(read, title, agency, doubts):
    assert read(f"{title}\nNo;Nama Paket;Metode;Pagu\n1;Meja;Tender;2", "perangkat_daerah") == [(agency,)]
    assert len(read.doubts) == doubts


def test_each_sheet_has_its_own_agency(read, tmp_path):
    book = Workbook()
    for name, title in (("Satu", "SKPD : Dinas A"), ("Dinas B", "RENCANA 2026")):
        sheet = book.create_sheet(name)
        for row in ([title], ["Nama Paket", "Pagu"], ["Meja", JUTA]):
            sheet.append(row)
    book.save(tmp_path / "rencana.xlsx")
    assert read(tmp_path / "rencana.xlsx", "perangkat_daerah") == [("Dinas A",), ("Dinas B",)]


@pytest.mark.parametrize(
    ("rows", "budgets", "doubts"),
    [
        ("1;Lampu;;33\na;Desa A;Tender;15\nb;Desa B;Tender;18\n2;Meja;Tender;9\n;JUMLAH;;42", [15, 18, 9], 0),
        ("1;Lampu;;33\n1.1;Desa A;;15\na;Hulu;;7\nb;Hilir;;8\n1.2;Desa B;;18", [7, 8, 18], 0),
        ("1;Lampu;;33\n;- Desa A;Tender;15\n;- Desa B;Tender;18", [15, 18], 0),
        ("1;Lampu;;\na;Desa A;Tender;15\nb;Desa B;Tender;18", [15, 18], 0),
        ("1;Lampu;Tender;33\na;Tiang;;15\nb;Kabel;;18\n2;Meja;Tender;9", [33, 9], 0),
        ("1;Lampu;;40\na;Desa A;Tender;15\nb;Desa B;Tender;18", [ASKED, 15, 18], 0),
        ("1;Lampu;Tender;33\n2;Meja;Tender;15\n3;Kursi;Tender;18", [33, 15, 18], 0),
        (";Kegiatan: Kantor;;\n1;Cat;Tender;4\n;Kegiatan: Taman;;\n2;Pot;Tender;5", [4, 5], 0),
        (";Kegiatan: Kantor;;9\n1;Cat;Tender;4\n2;Pot;Tender;5", [4, 5], 0),
        ("1;Cat;Tender;4\n;Jumlah;;4\n1;Pot;Tender;5\n;Jumlah;;5\n;Total;;9", [4, 5], 0),
        (";Jumlah;;9\n1;Cat;Tender;4\n2;Pot;Tender;5", [4, 5], 0),
        ("1;Cat;Tender;4\n2;Pot;Tender;5\n;Jumlah;;5", [4, 5], 1),
    ],
)
def test_an_amount_counts_once(read, rows, budgets, doubts):
    expected = [one if one == ASKED else (one * JUTA,) for one in budgets]
    assert read(f"No;Nama Paket;Metode;Pagu (juta)\n{rows}", "pagu") == expected
    assert len(read.doubts) == doubts


def test_parts_keep_the_agency_of_their_parent(read):
    text = "No;OPD;Nama Paket;Pagu\n1;Dinas A;Meja;2\n2;Dinas A;Lampu;7\na;;Hulu;3\nb;;Hilir;4"
    assert read(text, "perangkat_daerah", "pagu") == [("Dinas A", 2), ("Dinas A", 3), ("Dinas A", 4)]
