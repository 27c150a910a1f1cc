"""The recap totals each kind of PPh, and fines."""

import io
import sqlite3
from contextlib import closing

from openpyxl import load_workbook

from pbj_rules import Desk
from pbj_rules.store.tables import CLOSED
from tests.app.packages_in_work import WHO
from tests.app.records.purchases import buy, forget_payments
from tests.app.web.pages import words_of
from tests.app.web.places import KIND
from tests.documents.fields.payments import prepare
from tests.releases.fixtures import unpack

# Of Rp20 million before PPN: 2% of the fee, and 1.5% of the parts.
REPAIR = {KIND: "perbaikan dengan suku cadang", "isian.belanja.imbalan_jasa": 8_000_000}
REPAIR_PPH = {"PPh 23": 160_000, "PPh 22": 180_000}
FINE = 2_000_000  # 20 days at 1/1000 of Rp100 million before PPN


def pay_late(desk):
    """Issue November's payment for goods of Rp111 million, less its fine."""
    stated = {KIND: "barang biasa", "penyedia[1].pkp": True}
    case = prepare("04a", {"isian.perhitungan-denda.nilai_bagian": None} | stated).typed.to_dict()
    desk.issue(desk.begin(case, WHO).id, WHO, "ba-pembayaran")


def make_version_9(file):
    """Take from a store what version 10 added."""
    with closing(sqlite3.connect(file)) as store:
        for column in ("denda_sen", "jenis_pph", "pph_bahan_sen", "jenis_pph_bahan"):
            store.execute(f"ALTER TABLE terbit_bayar DROP COLUMN {column}")
        store.execute(f"ALTER TABLE {CLOSED.name} DROP COLUMN dibayar")
        store.execute("UPDATE pbj_rules SET versi = 9")
        store.commit()
        store.execute("PRAGMA user_version = 9")


def test_api_page_and_workbook_total_each_kind_and_the_fines(desk, program):
    buy(desk)
    buy(desk, "servis", REPAIR)
    buy(desk, "gedung", {KIND: "sewa tanah atau gedung"})
    buy(desk, "bensin", {KIND: "bahan bakar minyak"})
    pay_late(desk)
    desk.closing.cancel(buy(desk, "batal"), WHO, "Tidak jadi", paid=False)

    answer = program.get("/api/rekap?tahun=2026").json()
    rows = {one["nama_kasus"]: (one["jenis_pph"], one["pph_menurut_jenis"]) for one in answer["pembayaran"]}
    assert rows["kursi"] == ("PPh 22", {"PPh 22": 300_000})
    assert rows["servis"] == ("PPh 23 dan PPh 22", REPAIR_PPH)
    assert rows["gedung"] == ("PPh 4(2)", {"PPh 4(2)": 2_000_000})
    assert rows["bensin"] == (None, {})
    assert answer["pph_menurut_jenis"] == {"PPh 22": 1_980_000, "PPh 23": 160_000, "PPh 4(2)": 2_000_000}
    assert answer["jumlah"]["pph"] == 4_140_000
    assert answer["denda"] == answer["jumlah"]["potongan_lain"] == FINE
    assert [one["denda"] for one in answer["pembayaran"]] == [0, 0, 0, 0, FINE]

    shown = words_of(program.get("/rekap?tahun=2026&bulan=").text, "menurut-jenis")
    assert (
        shown == "PPN Rp17.600.000,00 · "
        "PPh 22 Rp1.980.000,00 · PPh 23 Rp160.000,00 · PPh 4(2) Rp2.000.000,00 · Denda Rp2.000.000,00"
    )

    book = load_workbook(io.BytesIO(program.get("/api/rekap.xlsx?tahun=2026").content))
    assert list(book["PPh dan denda"].values) == [
        ("Bulan", "PPh 22", "PPh 23", "PPh 4(2)", "Denda"),
        ("Oktober 2026", 480_000, 160_000, 2_000_000, 0),
        ("November 2026", 1_500_000, 0, 0, FINE),
        ("Jumlah", 1_980_000, 160_000, 2_000_000, FINE),
    ]
    titles, *_, late = book["Pembayaran"].values
    assert (titles[14:16], late[14:16]) == (("Jenis PPh", "Denda dalam potongan lain"), ("PPh 22", FINE))


def test_a_year_without_payments_has_no_kinds(desk, program):
    answer = program.get("/api/rekap?tahun=2019").json()
    assert (answer["pph_menurut_jenis"], answer["denda"]) == ({}, 0)
    sheet = load_workbook(io.BytesIO(desk.recap.export(2019)))["PPh dan denda"]
    assert list(sheet.values) == [("Bulan", "Denda"), ("Jumlah", 0)]


def test_a_word_file_gives_the_kind_and_the_fine_that_were_stored(desk):
    buy(desk, "gedung", {KIND: "sewa tanah atau gedung"})
    pay_late(desk)
    stored = desk.recap.read(2026).pembayaran
    forget_payments(desk)
    assert desk.recap.read(2026).pembayaran == stored


def test_a_released_store_gets_its_kinds_and_keeps_its_amounts(tmp_path):
    folder = unpack("194497f/office.tar.xz", tmp_path) / "kantor"
    query = "SELECT terbit, bruto_sen, ppn_sen, pph_sen, bersih_sen, penyedia, npwp, kode_rekening FROM terbit_bayar"
    with closing(sqlite3.connect(folder / "berkas.sqlite")) as store:
        assert store.execute("PRAGMA user_version").fetchone() == (9,)
        before = store.execute(query).fetchall()
    recap = Desk.open(folder).recap
    entries = [*recap.read(2026).pembayaran, *recap.read(2027).pembayaran]
    assert [(one.jenis_pph, one.pph, one.denda) for one in entries] == [
        ("PPh 22", 300_000, 0),
        ("PPh 22", 1_740_000, 0),
        ("PPh 22", 40_541, 0),
    ]
    with closing(sqlite3.connect(folder / "berkas.sqlite")) as store:
        assert store.execute(query).fetchall() == before
        assert store.execute("SELECT DISTINCT jenis_pph, denda_sen FROM terbit_bayar").fetchall() == [("PPh 22", 0)]


def test_a_store_of_version_9_gets_a_fine_from_its_word_file(own_folder, desk):
    pay_late(desk)
    (stored,) = desk.recap.read(2026).pembayaran
    make_version_9(own_folder / "berkas.sqlite")
    assert Desk.open(own_folder).recap.read(2026).pembayaran == (stored,)
    assert (stored.jenis_pph, stored.denda) == ("PPh 22", FINE)


def test_a_store_of_version_9_gets_both_kinds_of_a_repair(own_folder, desk):
    buy(desk, "servis", REPAIR)
    make_version_9(own_folder / "berkas.sqlite")
    (one,) = Desk.open(own_folder).recap.read(2026).pembayaran
    assert one.pph_menurut_jenis == REPAIR_PPH
