"""`pbj batch` on tables as offices have them."""

import json
from datetime import date
from decimal import Decimal

import pytest
from openpyxl import Workbook

from pbj_rules import Office
from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.bulk.unfinished import Unfinished
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.support.batches import expect_status
from tests.support.office_fixtures import example_as_shipped  # noqa: F401

OPTIONS = ("--sop", "prakualifikasi", "--tanggal", "3 Februari 2026")
HEAD = "kasus,sop,tanggal"
ROW = "prakualifikasi,2026-02-03"
TENDERS = """\
tahun_anggaran,kd_klpd,nama_satker,kd_tender,kd_rup,nama_paket,pagu,hps,jenis_pengadaan,mtd_pemilihan,tgl_pengumuman_tender
2026,D000,DINAS A,1001,601,Jalan,1400000000,1399812345.61,Pekerjaan Konstruksi,Tender,2026-01-16 16:00:00
2026,D000,DINAS A,1002,602,Mebel,400000000,399000000,Pengadaan Barang,Tender,2026-01-19 08:00:00
2026,D000,DINAS A,1003,603,Pengawasan,350000000,349000000,Jasa Konsultansi Badan Usaha Konstruksi,Seleksi,
2026,D000,DINAS A,1004,604,Jasa Kebersihan,500000000,499000000,Jasa Lainnya,Tender,2026-01-21 09:00:00
2026,D000,DINAS B,1005,605,Jasa Kebersihan,300000000,299000000,Jasa Lainnya,Tender,2026-01-22 09:00:00
"""


@pytest.fixture
def write(tmp_path):
    """Writes text as it is, and rows by sheet name as a workbook in which `lama` is hidden."""

    def write(content, name="paket.csv"):
        if isinstance(content, str):
            (path := tmp_path / name).write_text(content, "utf-8")
            return path
        book = Workbook(write_only=True)
        for title, rows in content.items():
            sheet = book.create_sheet(title)
            sheet.sheet_state = "hidden" if title == "lama" else "visible"
            for row in rows:
                sheet.append(row)
        book.save(path := tmp_path / "paket.xlsx")
        return path

    return write


@pytest.fixture
def read(write, shipped):
    def read(content):
        table = CaseTable.open(write(content), get_parts(shipped), ("sop", "tanggal"))
        return [table.file(row) for _, row in table.pieces()]

    return read


@pytest.fixture
def batch(tmp_path, capsys, monkeypatch, shipped):
    """Runs the command; gives its lines and what it printed."""
    monkeypatch.setattr(Office, "open", lambda *_, **__: shipped)  # loaded once, for speed

    def batch(path, *options, status=0):
        out = tmp_path / f"hasil-{path.name}.jsonl"
        given = main(["batch", str(path), "--out", str(out), "--proses", "1", *options])
        lines = list(map(json.loads, out.read_text("utf-8").splitlines())) if out.exists() else []
        assert given == (status or expect_status(lines))
        return lines, "".join(capsys.readouterr())

    return batch


def test_a_tender_export_is_read_unedited(read, write, batch):
    packages = [case["paket"] for case in read(TENDERS)]
    assert packages[0] == {
        "tahun_anggaran": 2026,
        "perangkat_daerah": "DINAS A",
        "kode_tender": "1001",
        "kode_rup": "601",
        "nama": "Jalan",
        "pagu": 1_400_000_000,
        "hps": Decimal("1399812345.61"),
        "jenis": "konstruksi",
        "metode_pemilihan": "Tender",
        "metode": "tender",
    }
    assert [one["jenis"] for one in packages[1:]] == ["barang", "konsultansi", "jasa-lainnya", "jasa-lainnya"]
    lines, shown = batch(write(TENDERS), *OPTIONS)
    assert [line["kasus"] for line in lines] == ["1001", "1002", "1003", "1004", "1005"]
    assert "paket.csv: 5 baris diambil, 0 dilewati, 0 ditolak." in shown
    assert shown.count("kd_klpd") == 1


def test_a_rup_export_leaves_out_deleted_packages(read, write, batch):
    table = "kd_rup,nama_paket,tipe_swakelola,status_delete_rup\n601,Rapat,1,false\n602,Lama,1,true\n"
    package = {"kode_rup": "601", "nama": "Rapat", "metode_pemilihan": "Swakelola", "metode": "swakelola"}
    assert read(table) == [{"kasus": "601", "paket": package}]
    assert "Baris 3 dilewati: sudah dihapus dari RUP" in batch(write(table), *OPTIONS)[1]


def test_a_consolidated_package_keeps_all_its_codes(read, write, batch):
    codes = ";".join(f"600000{number:02}" for number in range(20))
    accounts = ";".join(f"5.02.01.2.06.0002.5.1.02.01.01.{number:04}" for number in range(120))
    table = f"kd_nontender,kd_rup,nama_paket,mak\n1001,{codes},Kertas,{accounts}\n"
    (case,) = read(table)
    assert (case["paket"]["kode_rup"], case["paket"]["kode_rekening"]) == (codes, accounts)
    (line,), _ = batch(write(table), *OPTIONS)
    assert (line["kasus"], line["status"]) == ("1001", "menunggu")


def test_a_bidder_export_is_checked_against_the_blacklist(write, batch):
    bidders = write(
        "kd_tender,nama_penyedia,npwp_penyedia,nilai_penawaran,alasan\n"
        "1001,PT Contoh Dua,22223334735000,0,Tidak hadir\n1001,CV Lain,74.444.555.6-735.000,0,\n"
    )
    listed = write("npwp,nama,mulai,selesai\n02.222.333.4-735.000,PT Contoh Dua,2026-01-01,2026-12-31\n", "hitam.csv")
    lines, _ = batch(bidders, *OPTIONS, "--sop", "registrasi-penyedia", "--daftar-hitam", str(listed))
    assert {one["kasus"]: one["status"] for one in lines} == {
        "1001 PT Contoh Dua": "ditolak",
        "1001 CV Lain": "menunggu",
    }


@pytest.mark.parametrize(
    ("table", "package"),
    [
        ("Nama Paket,Pagu (Rp juta)\nJalan,2400", {"nama": "Jalan", "pagu": 2_400_000_000}),
        ("paket.nama,paket.pagu (Rp juta)\nJalan,2400", {"nama": "Jalan", "pagu": 2_400_000_000}),
        ("No,Paket,Pagu (Rp),Peserta\n1,[Ulang] Jalan,1000000,5", {"nama": "[Ulang] Jalan", "pagu": 1_000_000}),
        ("paket.pagu;paket\n5;{nama: Jalan}", {"nama": "Jalan", "pagu": 5}),
        ("kd_rup;kd_tender\n60000001.0;10.000.001.000", {"kode_rup": "60000001", "kode_tender": "10000001000"}),
        ({"a": [["Nama Paket"], ["Cat 97D_x0002_02A"]]}, {"nama": "Cat 97D 02A"}),
        ("Nama Paket\nJalan", {"nama": "Jalan"}),
        ({"a": [["Nama Paket", "HPS"], ["Bata", 962.125]]}, {"nama": "Bata", "hps": Decimal("962.13")}),
    ],
)
def test_headings_and_cell_types_decide_the_values(read, table, package):
    (case,) = read(table)
    assert case == {"kasus": case["kasus"], "paket": package}


def test_an_office_adds_its_own_headings(write, tmp_path):
    (tmp_path / "aturan").mkdir()
    write('paket: {Anggaran Kami: pagu, Tanggal: "-"}', "impor.yaml")
    table = CaseTable.open(write(f"{HEAD},Anggaran Kami\njalan,{ROW},5"), get_parts(Office.open(tmp_path)))
    (case,) = (table.file(row) for _, row in table.pieces())
    assert (case["tanggal"], case["paket"]) == (date(2026, 2, 3), {"pagu": 5})


def test_one_month_first_date_decides_its_column(read):
    cases = read("kasus,tanggal\n" + "awal,6/1/2026\n" * 300 + "akhir,6/15/2026\n")
    assert {case["tanggal"] for case in cases} == {date(2026, 6, 1), date(2026, 6, 15)}


def test_dates_with_one_meaning(read):
    days = ["2026-02-03 16:00:00", "Feb 3, 2026", "2026/02/03", "3 February 2026", "3 Pebruari 2026"]
    cases = read("kasus;tanggal\n" + "".join(f"jalan;{day}\n" for day in days))
    assert [case["tanggal"] for case in cases] == [date(2026, 2, 3)] * 5


def test_visible_sheets_are_read_and_the_others_named(write, batch):
    sheets = {
        "Sampul": [["Daftar paket 2026"]],
        "lama": [["kasus", "Pagu"], ["lama", 1]],
        "PUPR": [["kasus", "Pagu"], ["jalan", 5]],
        "Dinkes": [["Pagu", "kasus"], [7, "obat"], ["=1200000000*2", "rumus"]],
        "Rekap": [["Satker", "Pagu"], ["PUPR", 5]],
    }
    (*lines, refused), shown = batch(write(sheets), *OPTIONS)
    assert [line["kasus"] for line in lines] == ["jalan", "obat"]
    assert refused["kesalahan"][0]["pesan"] == "rumus di sel A3 belum mempunyai nilai (lembar “Dinkes”)"
    assert all(f"Lembar “{name}” tidak dibaca" in shown for name in ("Sampul", "lama", "Rekap"))


@pytest.mark.parametrize(
    ("cells", "told"),
    [('"Gedung', "tanda petik"), ("Jalan,2,4 miliar", "selnya lebih banyak"), ("x" * 140_000, "terlalu panjang")],
    ids=["open quote", "extra cell", "huge cell"],
)
def test_a_broken_row_is_refused_alone(write, batch, cells, told):
    table = f"{HEAD},Nama Paket,Pagu\na,{ROW},{cells}\nb,{ROW},Jalan,1\nc,{ROW},Pasar,2\n"
    (refused, *lines), shown = batch(write(table))
    assert [(one["baris_berkas"], told in one["pesan"]) for one in refused["kesalahan"]] == [(2, True)]
    assert [line["kasus"] for line in lines] == ["b", "c"]
    assert "Baris 2 ditolak" in shown


def test_column_numbers_and_totals_are_skipped_and_money_is_no_count(write, batch):
    table = f"{HEAD},paket.pagu,fakta.jumlah_peserta\n(1),(2),(3),(4),(5)\n"
    table += f"a,{ROW},850.000,Rp5\n   \nb,{ROW},1000000,5\nTotal,,,1850000,\n"
    (refused, taken), shown = batch(write(table))
    assert [one["tempat"] for one in refused["kesalahan"]] == ["fakta.jumlah_peserta"]
    assert taken["kasus"] == "b"
    assert "1 baris diambil, 3 dilewati, 1 ditolak" in shown


def test_options_supply_only_what_a_case_lacks(write, batch, tmp_path):
    cases = [json.dumps({"kasus": "satu"}), json.dumps({"kasus": "dua", "sop": "tender-seleksi"})]
    (tmp_path / "kasus").mkdir()
    for number, case in enumerate(cases):
        write(case, f"kasus/{number}.json")
    table, jsonl = write("kasus,sop\nsatu,\ndua,tender-seleksi"), write("\n".join(cases), "kasus.jsonl")
    for source in (table, jsonl, tmp_path / "kasus"):
        lines, _ = batch(source, *OPTIONS, "--regulasi", "perpres-16-2018")
        assert [line["sop"] for line in lines] == ["prakualifikasi", "tender-seleksi"]
        assert {line["regulasi"] for line in lines} == {"perpres-16-2018"}


@pytest.mark.parametrize("option", ["--sop", "--tanggal", "--regulasi"])
def test_a_wrong_option_is_refused_once(write, batch, option):
    lines, shown = batch(write(TENDERS), *OPTIONS, option, "entah", status=2)
    assert not lines
    assert f"{option}: “entah”" in shown


@pytest.mark.parametrize(("heading", "needs_date"), [("tgl_pengumuman_tender", False), ("diunduh", True)])
def test_an_export_without_options_is_told_which_it_needs(write, batch, heading, needs_date):
    _, shown = batch(write(TENDERS.replace("tgl_pengumuman_tender", heading)), status=2)
    assert "--sop" in shown
    assert ("--tanggal" in shown) is needs_date


@pytest.mark.parametrize(
    ("table", "written"), [("", 0), (HEAD, 0), ("Tanggal,Saldo\n2026-02-03,5", 0), (f"{HEAD}\na,entah,2026-02-03", 1)]
)
def test_reading_no_case_is_a_failure(write, batch, table, written):
    assert len(batch(write(table), *OPTIONS, status=2)[0]) == written


def test_a_resumed_run_accounts_for_every_row(write, batch, monkeypatch, tmp_path):
    rows = [[f"paket-{number}", "?" if number % 40 == 0 else 5] for number in range(120)]
    path = write({"A": [["kasus", "Pagu"], *rows[:60], ["Jumlah", 290]], "B": [["kasus", "Pagu"], *rows[60:]]})
    expected = batch(path, *OPTIONS)
    add = Unfinished.add

    def fill_disk(file, lines):
        add(file, lines)
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(Unfinished, "add", fill_disk)
        assert "100 kasus sudah selesai" in batch(path, *OPTIONS, status=1)[1]
    other, _ = batch(path, *OPTIONS, "--sop", "tender-seleksi")
    assert other[1]["sop"] == "tender-seleksi"  # other options continue nothing
    assert batch(path, *OPTIONS, "--proses", "2") == expected
    assert not list(tmp_path.glob("*.sebagian"))
