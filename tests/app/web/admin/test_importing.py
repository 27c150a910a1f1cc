"""Tables that an office has become packages, bidders and rows; a package leaves as a file and comes in again."""

from __future__ import annotations

import csv
import io
import re
import zipfile
from concurrent.futures import ThreadPoolExecutor
from datetime import date, datetime

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st
from starlette.testclient import TestClient

from pbj_rules.app.admin.importing import Importing
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.uploads import pack_upload, unpack_upload
from pbj_rules.app.workflow.copying import like_earlier
from pbj_rules.errors import InputError
from pbj_rules.importing.incoming import Record, load_source
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.layout import Field, Layout
from pbj_rules.importing.tables.reader import find_tables
from pbj_rules.importing.targets import PACKAGES_PLACE
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.admin.imports import SIRUP, begun, fields, shown, take, workbook
from tests.app.web.pages import words_of
from tests.support.yaml_files import load_yaml


def test_packages_come_from_sirup_and_never_twice(program: TestClient, desk: Desk) -> None:
    page = shown(program, "/impor", SIRUP.encode("cp1252"))
    assert "2 paket baru" in page
    assert "Baris 8, Total Pagu (Rp): “belum tahu” tidak terbaca" in page
    assert "<td>1.250.000.000</td>" in page  # as they were understood
    assert desk.packages() == ()
    take(program, "/impor", SIRUP.encode("cp1252"))
    take(program, "/impor", SIRUP.encode("utf-16"))
    assert [one.case.paket["nama"] for one in desk.packages()] == [
        "Pengadaan Meja Contoh",
        "Rehabilitasi Gedung Contoh; tahap I",
    ]
    package = desk.packages()[1].stored.file["paket"]
    assert (package["kode_rup"], package["pagu"], package["jenis"]) == ("45000001", 1_250_000_000, "konstruksi")


def test_a_table_that_several_bring_at_once_comes_once(desk: Desk) -> None:
    into = Importing(desk, PACKAGES_PLACE)
    records = [Record(row, {"nama": f"Meja Contoh {row}", "kode_rup": str(row)}) for row in range(1, 200)]
    with ThreadPoolExecutor(4) as staff:
        list(staff.map(lambda who: into.take(records, f"Staf {who}", known_too=False), range(4)))
    assert sorted(one.stored.file["paket"]["kode_rup"] for one in desk.packages()) == sorted(map(str, range(1, 200)))


def test_a_package_that_is_there_changes_only_on_demand(program: TestClient, desk: Desk) -> None:
    take(program, "/impor", SIRUP)
    more = SIRUP.replace("850.000", "900.000")
    assert "1 sudah ada, isinya berbeda" in shown(program, "/impor", more)
    take(program, "/impor", more)
    assert desk.packages()[0].case.paket["pagu"] == 850_000
    take(program, "/impor", more, "semua")
    assert [one.case.paket["pagu"] for one in desk.packages()] == [900_000, 1_250_000_000]


def test_bidders_come_from_spse_and_are_known_by_their_npwp(program: TestClient, desk: Desk) -> None:
    address = begun(program, penyedia=[{"nama": "CV Contoh Satu", "npwp": "01.234.567.8-901.000", "nib": "0001"}])
    table = workbook(
        ("No", "Nama Peserta", "NPWP", "Harga Penawaran", "Harga Terkoreksi", "Alasan"),
        (1, "CV. CONTOH SATU", 1234567890100 * 10, 97_500_000.0, None, "-"),
        (2, "CV Contoh Dua", "02.345.678.9-012.000", "Rp 99.000.000,00", "Rp 98.500.000,00", "Tidak ada jaminan"),
    )
    take(program, f"{address}/impor", table, "semua")
    package = desk.package(int(address.rpartition("/")[2]))
    first, second = package.stored.file["penyedia"]
    assert (first["nib"], first["penawaran"]) == ("0001", {"harga": 97_500_000})
    assert second["penawaran"] == {"harga": 99_000_000, "harga_terkoreksi": 98_500_000, "gugur": "Tidak ada jaminan"}
    assert "2 penyedia" in program.get(f"{address}/impor?masuk=2").text
    program.post(f"{address}/impor/urung", follow_redirects=False)
    assert desk.package(package.stored.id).stored.file["penyedia"] == [
        {"nama": "CV Contoh Satu", "npwp": "01.234.567.8-901.000", "nib": "0001"}
    ]


def test_rows_of_a_paper_come_from_excel(program: TestClient, desk: Desk) -> None:
    address = begun(program)
    rows = workbook(("Tahap", "Mulai", "Selesai"), ("Pengumuman", datetime(2020, 4, 2), "13/04/2020"))
    take(program, f"{address}/impor?ke=isian.jadwal-pemilihan.tahapan", rows)
    package = desk.package(int(address.rpartition("/")[2]))
    (row,) = package.stored.file["isian"]["jadwal-pemilihan"]["tahapan"]
    assert row == {"tahap": "Pengumuman", "mulai": "2020-04-02", "selesai": "2020-04-13"}
    assert "1 baris yang ada digantikan" in shown(program, f"{address}/impor?ke=isian.jadwal-pemilihan.tahapan", rows)
    assert program.get(f"{address}/impor?ke=isian.tidak.ada").status_code == 422


def test_one_paper_of_several_is_named_by_its_number(program: TestClient, desk: Desk) -> None:
    address = begun(program, isian={"bapp": [{"nomor": "1"}, {"nomor": "2"}]})
    rows = "Uraian\tLain\nJadwal\t\n"
    place = f"{address}/impor?ke=isian.bapp"
    assert "dibuat beberapa kali" in program.post(f"{place}.pokok_penjelasan", data={"tabel": rows}).text
    take(program, f"{place}[2].pokok_penjelasan", rows)
    assert desk.packages()[0].stored.file["isian"]["bapp"] == [
        {"nomor": "1"},
        {"nomor": "2", "pokok_penjelasan": [{"uraian": "Jadwal"}]},
    ]


@pytest.mark.usefixtures("own_folder")
def test_the_office_says_once_what_a_column_is(program: TestClient, desk: Desk) -> None:
    table = "Pekerjaan\tUang\nMeja Contoh\t1.500.000\n"
    sent = fields(shown(program, "/impor", table)) | {"kolom": ["nama", "pagu"], "ambil": "baru"}
    page = program.post("/impor", data=sent)
    assert "Pilihan Anda berubah" in page.text
    assert desk.packages() == ()
    program.post("/impor", data=fields(page.text) | {"ambil": "baru"}, follow_redirects=False)
    assert desk.packages()[0].case.paket["pagu"] == 1_500_000
    folder = desk.office().folder
    assert folder is not None
    assert "  Pekerjaan: nama\n  Uang: pagu\n" in (folder / "impor.yaml").read_text()
    assert fields(shown(program, "/impor", table))["kolom"] == ["nama", "pagu"]


def test_a_case_file_in_another_encoding_is_refused(program: TestClient, desk: Desk) -> None:
    text = "kasus: pipa\nsop: tender-seleksi\ntanggal: 2026-03-02\npaket:\n  nama: Pipa Ø 4” Hulu – Hilir\n"
    refused = program.post("/impor", files={"berkas": ("kasus.yaml", text.encode("cp1252"))})
    assert (refused.status_code, "UTF-8" in refused.text) == (422, True)
    assert not desk.packages()


def test_a_package_leaves_as_a_file_and_comes_in_again(program: TestClient, desk: Desk) -> None:
    sample = samples_directory() / "proses-utama" / "pengadaan-lengkap-jalan.yaml"
    for file in (sample.read_bytes(), None):
        if file is None:
            file = program.get("/paket/1/berkas").content.replace(b"kasus: ", b"kasus: lagi-", 1)
        came = program.post("/impor", files={"berkas": ("paket.yaml", file)}, follow_redirects=False)
        assert came.status_code == 303, came.text
    again, first = (one.stored.file for one in desk.packages())
    assert again == first | {"kasus": f"lagi-{first['kasus']}"}
    wrong = program.post("/impor", files={"berkas": ("paket.yaml", b"kasus: x\nsop: tidak-ada\n")})
    assert (wrong.status_code, "tidak-ada" in wrong.text) == (422, True)


def test_a_package_begins_like_an_earlier_one(desk: Desk) -> None:
    sample = load_yaml((samples_directory() / "proses-utama" / "pengadaan-lengkap-jalan.yaml").read_text())
    file = like_earlier(desk.begin(sample, "Staf Contoh"), "jalan-2021", date(2021, 3, 1))
    written = yaml.safe_dump(file, allow_unicode=True)
    assert "CV Contoh" not in written
    assert not {"fakta", "penyedia", "alasan"} & file.keys()
    assert file["paket"]["sumber_dana"].endswith("Tahun Anggaran 2021")
    assert file["isian"]["hps"]["rincian"][1] == {"uraian": "Galian untuk selokan drainase", "volume": "1.200 m³"}
    assert set(re.findall(r"\d{4}-\d\d-\d\d", written)) == {"2021-03-01"}
    assert desk.begin(file, "Staf Contoh").case.tanggal == date(2021, 3, 1)
    sample["paket"]["sumber_dana"] = "APBD TA 2020"
    file = like_earlier(desk.begin(sample | {"kasus": "singkat"}, "Staf Contoh"), "lagi", date(2021, 3, 1))
    assert file["paket"]["sumber_dana"] == "APBD TA 2021"


KNOWN = Layout.from_fields(map(Field, ("nama paket", "pagu", "lokasi")), {})
# Formulas and error values are no text.
cells = (
    st.text(st.characters(categories=("L", "P", "S", "Zs")), max_size=12)
    .map(str.strip)
    .filter(lambda cell: not cell.startswith(("=", "#")))
)


@given(st.lists(st.lists(cells, min_size=3, max_size=3), max_size=6))
def test_a_table_is_read_as_it_was_written(rows: list[list[str]]) -> None:
    written = io.StringIO(newline="")
    csv.writer(written).writerows([("Nama Paket", "Pagu", "Lokasi"), *rows])
    (read,) = find_tables(load_source(unpack_upload(pack_upload(written.getvalue()))), KNOWN, Account())
    assert read.headings == ("Nama Paket", "Pagu", "Lokasi")
    found = [[cell or "" for cell in (*row.cells, None, None)[:3]] for row in read.sheet.rows()]
    assert found[1:] == [row for row in rows if any(row)]


def zipped(**parts: bytes) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name.replace("__", "/"), content)
    return file.getvalue()


def with_entities() -> bytes:
    with zipfile.ZipFile(io.BytesIO(workbook(("Nama Paket", "Pagu")))) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    return zipped(**parts | {"xl/workbook.xml": b'<!DOCTYPE x [<!ENTITY a "a">]><x>&a;</x>'})


def oversized() -> bytes:
    file = io.BytesIO(workbook(("Nama Paket", "Pagu")))
    with zipfile.ZipFile(file, "a") as archive:
        archive.writestr("xl/bom", b"")
        archive.getinfo("xl/bom").file_size = 300_000_000
    return file.getvalue()


def endless() -> bytes:
    """A workbook whose only second row is said to be a billion rows further down."""
    with zipfile.ZipFile(io.BytesIO(workbook(("Nama Paket", "Pagu"), ("Meja", 1)))) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    sheet = "xl/worksheets/sheet1.xml"
    parts[sheet] = parts[sheet].replace(b'r="2"', b'r="999999999"').replace(b'"A2"', b'"A999999999"')
    return zipped(**parts)


@pytest.mark.parametrize(
    ("table", "said"),
    [
        (b"Nama Paket;Pagu\n" + b"Meja;1000000\n" * 100_000, "terlalu besar"),
        (b"Nama Paket;" + b"Pagu;" * 200, "terlalu besar"),
        (oversized(), "250 MB setelah dibuka"),
        (with_entities(), "tidak aman"),
        (zipped(**{"word/document.xml": b"<x/>"}), "bukan berkas Excel"),
        (b"PK\x03\x04rusak", "berkas Excel ini rusak"),
        (b"", "judul kolom tidak ditemukan"),
        (bytes(range(256)) * 10, ""),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_hostile_table_is_refused_in_words(table: bytes, said: str) -> None:
    with pytest.raises(InputError) as refused:
        find_tables(load_source(table), KNOWN, Account())
    assert said in str(refused.value)


LAUGHS = b"a0: &a0 [x]\n" + b"".join(b"a%d: &a%d [*a%d, *a%d]\n" % (n, n, n - 1, n - 1) for n in range(1, 60))


@pytest.mark.parametrize(
    ("name", "file", "said"),
    [
        ("paket.yaml", LAUGHS, "terlalu banyak"),
        ("paket.yaml", b"kasus: !!python/object/apply:os.system [id]\n", "tanda jenis"),
        ("paket.json", b"[" * 100_000, "dalam"),
        ("paket.yaml", bytes(range(256)), ""),
        ("paket.xlsx", with_entities(), "tidak aman"),
    ],
)
def test_a_hostile_file_is_refused_on_its_page(program: TestClient, name: str, file: bytes, said: str) -> None:
    refused = program.post("/impor", files={"berkas": (name, file)})
    assert refused.status_code == 422
    assert said in words_of(refused.text, "isi"), words_of(refused.text, "isi")


def test_rows_without_end_are_not_waited_for() -> None:
    assert [row.line for row in load_source(endless()).sheets[0].rows()] == [1, 999_999_999]


def test_an_open_quote_costs_only_its_row(program: TestClient) -> None:
    page = shown(program, "/impor", b'Nama Paket;Pagu\nMeja;1000\n"' + b"x" * 200_000)
    assert "1 paket baru" in page
    assert "Baris 3: tanda petik" in page


def test_a_formula_is_no_value(program: TestClient) -> None:
    page = shown(program, "/impor", 'Nama Paket;Pagu;Kode RUP\nMeja;=1+1;\nKursi;1000;4,5E+7\n="007";1000;\n')
    assert page.partition("<table")[0].count("bukan isi sel yang utuh") == 2
    assert "1 paket baru" in page


def test_a_long_table_may_be_pasted(program: TestClient) -> None:
    long = "Nama Paket\tLokasi\n" + "".join(f"Meja Contoh {number}\t{'Desa Contoh ' * 80}\n" for number in range(1500))
    page = program.post("/impor", data={"tabel": long}, files={"berkas": ("", b"")})
    assert "1500 paket baru" in page.text


def test_one_row_too_many_is_refused_before_any_row_is_read(program, monkeypatch):
    monkeypatch.setattr("pbj_rules.importing.incoming.guess_rows", lambda *_: pytest.fail("a row was read"))
    rows = "".join(f"Paket {number};1000000;barang\n" for number in range(50_001))
    refused = program.post("/impor", files={"berkas": ("paket.csv", f"Nama paket;Pagu;Jenis\n{rows}".encode())})
    assert refused.status_code == 422
    assert "50.000" in words_of(refused.text, "isi")
