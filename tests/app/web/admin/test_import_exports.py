"""Exports of SIRUP and SPSE come in unchanged, with an account of what was read."""

import csv
import io
from decimal import Decimal
from pathlib import Path

import pyarrow
import pyarrow.parquet
import pytest
from openpyxl import load_workbook

from pbj_rules.app.editor.filling import Filling
from pbj_rules.documents.fields.scoring import scored
from pbj_rules.importing.incoming import Record
from pbj_rules.importing.matching import identify_package, match_rows
from tests.app.web.admin.imports import begun, fields, finish, shown, take, workbook
from tests.support.trials import scale

INPUTS = Path(__file__).parents[3] / "support/imported_tables"


def given(name):
    return (INPUTS / name).read_bytes()


def test_spse_packages(program, desk):
    take(program, "/impor", given("spse-paket.csv"))
    packages = [one.case.paket for one in reversed(desk.packages())]
    assert [one["jenis"] for one in packages] == ["konstruksi", "barang", "konsultansi", *["jasa-lainnya"] * 2]
    first = [packages[0][key] for key in ("kode_rup", "kode_tender", "metode_pemilihan", "hps")]
    assert first == ["60000001", "10000001000", "Tender", Decimal("1399812345.61")]
    file, rows = io.BytesIO(), csv.DictReader(given("spse-paket.csv").decode().splitlines())
    pyarrow.parquet.write_table(pyarrow.Table.from_pylist([row | {"hps": float(row["hps"])} for row in rows]), file)
    assert "5 sudah ada, tetap sama" in shown(program, "/impor", file.getvalue())


def test_spse_bidders_are_those_of_the_package(program, desk):
    table = given("spse-peserta.csv") + b"10000002000,CV Contoh Lain,05.555.666.7-735.000,5000,5000,1,\n"
    take(program, begun(program, paket={"kode_tender": "10000001000"}) + "/impor", table)
    bidders = desk.packages()[0].case.penyedia
    assert [(one["npwp"][:6], one.get("penawaran", {}).get("harga")) for one in bidders] == [
        ("02.222", Decimal("1338770000.25")),
        ("03.333", None),
        ("74.444", 1_350_000_000),
    ]
    address = begun(program, kasus="tanpa kode") + "/impor"
    page = shown(program, address, table)
    assert "0 penyedia baru" in page
    assert "memuat 2 tender" in page
    assert "1 penyedia baru" in program.post(address, data=fields(page) | {"tender": "10000002000"}).text


def test_the_winner_of_an_export_need_not_be_the_cheapest(program, desk):
    address = begun(program, paket={"kode_tender": "1000", "hps": 9000}) + "/impor"
    head = "kd_tender,nama_penyedia,nilai_penawaran,pemenang\n"
    take(program, address, head + "1000.0,CV Murah,5000,0\n1000.0,CV Menang,6000,1")
    bidders = scored(desk.package(1).case, desk.office().templates.fields).case.penyedia
    assert [one["nama"] for one in bidders if one["penawaran"].get("peringkat") == 1] == ["CV Menang"]
    second = fields(shown(program, address, head + "1000,CV Lain,7000,1")) | {"ambil": "baru"}
    refused = program.post(address, data=second)
    assert (refused.status_code, fields(refused.text)["unggahan"]) == (422, second["unggahan"])


def test_the_preview_accounts_for_everything(program):
    expected = {
        "pagu-juta.csv": ["2.400.000.000", "dikalikan 1.000.000"],
        "sel-lebih.csv": ["0 paket baru", "selnya lebih banyak"],
        "petik-terbuka.csv": ["2 baris diambil, 0 dilewati, 1 ditolak", "Baris 2: tanda petik"],
        "paket-lembar.xlsx": ["2 paket baru", "tidak dibaca: lembar tersembunyi"],
        "rumus-tanpa-nilai.xlsx": ["0 paket baru", "sel F2"],
    }
    for name, texts in expected.items():
        page = shown(program, "/impor", given(name))
        assert [text for text in texts if text not in page] == [], name
    page = shown(program, "/impor", "nama_paket,status_delete_rup\nMeja,false\nKursi,true")
    assert "Baris 3 dilewati: sudah dihapus dari RUP" in page


def test_a_paper_takes_the_chosen_sheet_with_its_typed_cells(program, desk):
    book, file = load_workbook(io.BytesIO(workbook(("Uraian", "Jumlah"), ("Tanah", 962)))), io.BytesIO()
    sheet = book.create_sheet("RAB")
    sheet.append(("Uraian", "Vol", "Harga"))
    sheet.append(("Galian", 1.125, 962.125))
    book.save(file)
    address = begun(program) + "/impor?ke=isian.hps.rincian"
    take(program, address, file.getvalue())
    (row,) = desk.packages()[0].stored.file["isian"]["hps"]["rincian"]
    assert row == {"uraian": "Galian", "volume": "1,125", "harga_satuan": "962.13"}
    other = fields(shown(program, address, file.getvalue())) | {"lembar": "Sheet", "ambil": "baru"}
    assert "Lembar “RAB” tidak dibaca: tidak dipilih" in program.post(address, data=other).text


def test_pastes_reach_the_paper(program, desk):
    facts = {"spek_rab_disetujui": True, "perlu_pendampingan": True}
    begun(program, sop="persiapan-pengadaan", tanggal="2026-02-03", fakta=facts)
    filling = Filling(desk, 1, "hps", "Staf Contoh")
    _, message = filling.paste("isian.hps.rincian[1].uraian", given("hps-subtotal.tsv").decode())
    assert "Baris 4, 5 dilewati: baris jumlah." in message
    assert "3.330.000" in program.get("/paket/1/naskah/hps").text
    filling.paste("isian.jadwal-pemilihan.tahapan[1].tahap", given("jadwal.tsv").decode())
    stages = desk.package(1).stored.file["isian"]["jadwal-pemilihan"]["tahapan"]
    assert stages[7:] == [
        {"tahap": "Masa sanggah", "mulai": "2027-01-28", "selesai": "2027-02-01", "jenis_hari": "kalender"}
    ]


def match_packages(records, stored):
    def identify(row):
        return identify_package(row, row.get("tahun_anggaran", 2026))

    return match_rows([(one, identify(one.value)) for one in records], [(one, identify(one)) for one in stored])


@pytest.mark.parametrize("key", ["perangkat_daerah", "tahun_anggaran", "kode_rup", "kode_tender"])
def test_packages_of_one_name_are_told_apart(key):
    records = [Record(row, {"nama": "Meja", key: value}) for row, value in enumerate("121")]
    arrival = match_packages(records, [])
    assert (len(arrival.new), [fault.row for fault in arrival.faults]) == (2, [2])


def test_a_planned_package_gets_its_repeated_tender():
    plan = {"nama": "Meja", "kode_rup": "1"}
    failed, repeated = (plan | {"kode_tender": code} for code in "78")
    arrival = match_packages([Record(2, failed, cancelled=True), Record(3, repeated)], [plan])
    assert (arrival.new, arrival.changed) == ((failed,), {0: repeated})


def test_a_damaged_form_is_refused(program):
    refused = program.post("/impor", data={"unggahan": "eJwrSS0u"})
    assert (refused.status_code, "tidak terkirim utuh" in refused.text) == (422, True)


@pytest.mark.parametrize("count", [3, pytest.param(scale(5_000, 50_000), marks=pytest.mark.lama)])
def test_a_long_export_is_taken(program, desk, count, monkeypatch):
    monkeypatch.setattr("pbj_rules.app.packages.listing._EVALUATED", 1)
    rows = "".join(f"{code},Meja Contoh,1000000.5,{'x' * 500}\n" for code in range(1, count + 1))
    take(program, "/impor", f"kd_rup,nama_paket,pagu,spesifikasi_pekerjaan\n{rows}".encode())
    assert len(desk.packages()) == count
    assert program.get("/").text.count("Buka untuk melihat langkahnya") == min(count, 50) - 1


def test_rival_columns_are_chosen_on_the_page_and_in_the_api(program, desk):
    table = b"Nama Paket;Pagu (2025);Pagu (2026)\nMeja;150000;450000"
    asked = program.post("/impor", files={"berkas": ("rup.csv", table)}).text
    assert "“Pagu (2025)” (B) dan “Pagu (2026)” (C)" in asked
    assert 'name="ambil"' not in asked
    chosen = program.post("/impor", data=fields(asked) | {"kolom": ["nama", "", "pagu"]}).text
    program.post("/impor", data=fields(chosen) | {"ambil": "baru"})
    assert [one.case.paket["pagu"] for one in desk.packages()] == [450_000]
    refused = finish(program, program.post("/api/impor", content=table), "api/").json()
    assert [one["kode"] for one in refused["kesalahan"]] == ["kolom-ganda"]
    assert finish(program, program.post("/api/impor?kolom=C", content=table), "api/").json()["hasil"]["sama"] == 1


def test_orders_under_one_rup_code_are_separate_packages(program):
    page = shown(program, "/impor", given("realisasi-portal.csv"))
    assert [text in page for text in ("2 paket baru", "nilai pesanan, bukan pagu", "hapus salah")] == [
        True,
        True,
        False,
    ]
    assert "1 paket baru" in shown(program, "/impor", given("paket-jenis-campuran.csv"))
