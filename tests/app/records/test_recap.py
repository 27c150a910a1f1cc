"""The recap says what the issued Word files say."""

import io
import json
import re
from decimal import Decimal
from random import Random

import pytest
from attrs import evolve
from openpyxl import load_workbook
from sqlalchemy import select

from pbj_rules import Desk, InputError, Office, restore
from pbj_rules.app.records.recap_model import GROUPINGS
from pbj_rules.cli.main import main
from pbj_rules.inputs.places import with_values
from pbj_rules.store.rounds import Round, RoundBook
from pbj_rules.store.tables import ISSUED
from tests.app.packages_in_work import WHO, issue_all, load_unnumbered
from tests.app.questions import issue_asked
from tests.app.records.purchases import buy, forget_payments
from tests.documents.fields.payments import prepare
from tests.documents.reading_word import whole_text
from tests.releases.fixtures import unpack
from tests.support.answering import issue_stored
from tests.support.desk_fixtures import JANUARY, desk_in_january  # noqa: F401
from tests.support.staff import load_tender, staff_office
from tests.support.trials import subset

SWAKELOLA = "swakelola/swakelola-tipe-iii-lengkap"
PAYING = ("kuitansi", "ba-uang-muka", "ba-pembayaran", "pembayaran-swakelola")
LABELS = ("Jumlah uang|Pembayaran Ini", "Potongan PPN|PPN yang dipungut", "Potongan PPh|PPh yang dipungut")


def read_file(content):
    """Return gross, PPN, PPh and net as a reader of the paper finds them."""
    text = whole_text(content)
    found = (re.search(rf"(?:{one})\W*Rp([\d.]+,\d\d)", text) for one in (*LABELS, "Diterima bersih|Jumlah Diterima"))
    return tuple(Decimal(one[1].replace(".", "").replace(",", ".")) if one else 0 for one in found)


def list_amounts(entries):
    return sorted((one.nomor, one.bruto, one.ppn, one.pph, one.bersih) for one in entries)


@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 12))])
@pytest.mark.sample(2)
def test_totals_equal_the_files_through_corrections_and_cancellations(desk, seed):
    random, files, states, paid = Random(seed), {}, {}, {}

    def draw():
        return {
            "isian.nota-pesanan.rincian[1].harga_satuan": Decimal(random.randrange(10**7, 22 * 10**7)) / 100,
            "isian.kuitansi.tanggal": f"2026-{random.randint(10, 12)}-{random.randint(13, 30)}",
            "isian.kuitansi.pajak_daerah": random.choice((None, 12_345)),
            "penyedia[1].nama": random.choice(("CV Satu", "CV Dua")),
        }

    acts = ["issue", "correct", "cancel", "reopen", "archive", "edit"] * 2
    random.shuffle(acts)
    for step, act in enumerate(["issue"] * 3 + acts):
        fitting = [number for number, state in states.items() if bool(state) == (act == "reopen")]
        number = random.choice(fitting) if fitting and act != "issue" else None
        if number is None:
            number = buy(desk, f"beli-{step}", draw(), issue=False)
            files[number], states[number] = issue_stored(desk, number, WHO, ["kuitansi"])[0].content, ""
        elif act in ("correct", "archive"):
            desk.corrections.begin(number, WHO, "kuitansi", "salah hitung")
            desk.fill(number, WHO, draw())
            files[number] = issue_stored(desk, number, WHO, ["kuitansi"])[0].content
            states[number] = desk.closing.archive(number, WHO, "selesai").stored.closed if act == "archive" else ""
        elif act == "edit":  # it changes nothing until a correction is issued
            desk.fill(number, WHO, draw())
        elif act == "cancel":
            paid[number] = len(paid) % 2 == 1
            states[number] = desk.closing.cancel(number, WHO, "alasan", paid=paid[number]).stored.closed
        else:
            states[number] = desk.closing.reopen(number, WHO, "alasan").stored.closed
        recap = desk.recap.read(2026)
        counted = [number for number, state in states.items() if state != "dibatalkan" or paid[number]]
        printed = {number: read_file(files[number]) for number in counted}
        assert sorted((one.kasus, (one.bruto, one.ppn, one.pph, one.bersih)) for one in recap.pembayaran) == sorted(
            printed.items()
        )
        total = recap.jumlah
        assert [total.bruto, total.ppn, total.pph, total.bersih] == [
            sum(one[at] for one in printed.values()) for at in range(4)
        ]
        assert {one.potongan_lain for one in recap.pembayaran} <= {0, 12_345}
        assert recap.count_left_out()["dibatalkan"] == len(recap.tidak_dihitung) == len(files) - len(printed)
        assert {sum(one.bersih for one in recap.sum_by(name).values()) for name in GROUPINGS} == {total.bersih}
    assert sum(desk.recap.read(2026, month).jumlah.bruto for month in range(1, 13)) == total.bruto
    forget_payments(desk)
    assert list_amounts(desk.recap.read(2026).pembayaran) == list_amounts(recap.pembayaran)


@pytest.mark.parametrize(
    ("load", "year", "payee"),
    subset(
        [
            (lambda: load_unnumbered("pelaksanaan-kontrak/kontrak-sampai-pembayaran"), 2020, "CV"),
            (
                lambda: with_values(load_unnumbered(SWAKELOLA), {"isian.pembayaran-swakelola[1].pajak": 50_000}),
                2025,
                "",
            ),
        ],
        slice(1),
    ),
    ids=["contract", "swakelola"],
)
def test_advances_instalments_and_swakelola(desk, load, year, payee):
    number = desk.begin(load(), WHO).id
    issue_all(desk, number)
    papers = [one for one in desk.list_issued(number) if one.paper.id in PAYING]
    printed = sorted((one.paper.nomor, *read_file(one.paper.content)) for one in papers)

    def read():
        return [one for each in (year, year + 1) for one in desk.recap.read(each).pembayaran]

    stored = read()
    assert len(stored) >= 2
    assert list_amounts(stored) == [one for one in printed if one[1]]
    assert all(one.penyedia and one.penyedia.startswith(payee) and one.kode_rekening for one in stored), stored
    if not payee:
        assert (stored[0].potongan_lain, stored[0].catatan[:19]) == (50_000, "Pajak tidak dirinci")
    forget_payments(desk)
    assert read() == stored


def test_a_settlement_that_pays_nothing_is_no_payment():
    payments = Office.open().templates.definitions.payments
    assert payments.extract("pembayaran-swakelola", (), {"akhir": 1, "membayar": 0}).bruto == 0
    assert payments.extract("pembayaran-swakelola", (), {"akhir": 1}).bruto is None
    own_template = payments.extract("kuitansi", ["jumlah_pembayaran"], {"jumlah_pembayaran": 5, "ppn": 1})
    assert (own_template.bruto, own_template.ppn) == (5, None)


def test_a_receipt_and_a_payment_record_of_one_payment_count_once(desk):
    contract = {"nomor": "1/K", "tanggal": "2026-10-06", "nilai": 22_200_000, "rekening": {"bank": "B", "nomor": "1"}}
    record = {"tanggal": "2026-11-02", "tagihan": "1/TAG", "kemajuan": 100}
    contract |= {"mulai": "2026-10-06", "masa_hari": 8}
    signer = {"penyedia[1].wakil.jabatan": "Direktur"}
    number = buy(desk, changes={"isian.kontrak": contract, "isian.ba-pembayaran": record, **signer})
    issue_asked(desk, number, ["ba-pembayaran"], "pembayaran-terakhir-sebelum-serah-terima")
    assert [(one.naskah, one.bruto) for one in desk.recap.read(2026).pembayaran] == [("ba-pembayaran", 22_200_000)]
    october = desk.recap.read(2026, 10)
    assert (october.pembayaran, [one.sebab for one in october.tidak_dihitung]) == ((), ["ganda"])


def test_an_ended_round_is_left_out_and_said_so(desk):
    number = buy(desk)
    texts = dict.fromkeys(("akhir", "langkah", "judul", "alasan", "oleh", "kapan"), "")
    with desk.office().store.writing() as kept:
        RoundBook(kept.connection, number).end(
            Round(nomor=1, revisi=1, keputusan=(), tidak_terbit=(), **texts), {}, "", {}
        )
    recap = desk.recap.read(2026)
    assert (recap.jumlah.banyak, recap.count_left_out()["putaran-lama"]) == (0, 1)


def test_what_cannot_be_read_is_unknown_until_the_labels_fit(own_folder, desk):
    buy(desk)
    (whole,) = desk.recap.read(2026).pembayaran
    forget_payments(desk)
    (own_folder / "definisi.yaml").write_text("pembayaran: {label: {pph: [Pajak penghasilan]}}")
    recap = Desk.open(own_folder).recap.read(2026)
    assert [(one.bruto, one.pph, one.potongan_lain) for one in recap.pembayaran] == [(22_200_000, None, None)]
    assert (recap.jumlah.tak_terbaca, "tidak terbaca" in recap.pembayaran[0].catatan) == (1, True)
    (own_folder / "definisi.yaml").unlink()
    assert Desk.open(own_folder).recap.read(2026).pembayaran == (whole,)


def test_a_case_file_counts_and_a_backup_carries_it(own_folder, tmp_path):
    stated = {"isian.belanja.jenis": "jasa boga", "penyedia[1].pkp": True, "penyedia[1].perorangan": False}
    file = tmp_path / "kasus.json"
    file.write_text(json.dumps(prepare("01c", stated).typed.to_dict()))
    only = ["--only", "ba-pembayaran", "--out", str(tmp_path / "keluar")]
    main(["run", str(file), "--final", "--kantor", str(own_folder), *only])
    Desk.open(own_folder).back_up(tmp_path / "cadangan.sqlite")
    restore(tmp_path / "cadangan.sqlite", tmp_path / "pulih")
    (one,) = Desk.open(tmp_path / "pulih").recap.read(2026, 11).pembayaran
    (paper,) = (tmp_path / "keluar").rglob("*.docx")
    assert (one.kasus, one.penyedia, one.perangkat_daerah) == (None, "CV Contoh", "Dinas Kesehatan")
    assert (one.bruto, one.ppn, one.pph, one.bersih) == read_file(paper.read_bytes())


@pytest.mark.parametrize("folder", ["kantor", "dipulihkan"])
def test_a_released_office_and_its_backup(tmp_path, folder):
    home = unpack("e8163de/office.tar.xz", tmp_path)
    if folder == "dipulihkan":
        restore(home / "cadangan.sqlite", home / folder)
    desk = Desk.open(home / folder)
    (one,) = desk.recap.read(2026).pembayaran
    with desk.office().store.reading() as kept:
        content = kept.connection.scalar(select(ISSUED.c.isi).where(ISSUED.c.naskah == "kuitansi"))
    assert (one.bruto, one.ppn, one.pph, one.bersih) == read_file(content)
    assert (one.penyedia[:9], one.perangkat_daerah) == ("CV Contoh", "Dinas Kesehatan")


def test_filters_and_search_on_both_databases(address):
    office = Office.open(register=address)
    desk = Desk(lambda: office, lambda: JANUARY)
    first = buy(desk)
    other = {"penyedia[1].nama": "Toko 88", "penyedia[1].npwp": "01.234.567.4-735.000", "paket.kode_rekening": "5.1.02"}
    second = buy(desk, "meja", other | {"isian.kuitansi.jumlah_pembayaran": "22199999,50"})

    def find(**filters):
        return [one.kasus for one in desk.recap.read(2026, **filters).pembayaran]

    assert find() == find(perangkat_daerah="DINAS KESEHATAN") == [first, second]
    assert find(kode_rekening="5.2") == find(penyedia="cv contoh mebel") == find(cari="mebel") == [first]
    assert find(penyedia="0012345674735000") == find(cari="01.234.567") == [second]
    assert find(kode_rekening="5.1.0") == find(penyedia="Toko") == find(cari="%") == []
    assert desk.recap.read(2026).to_dict()["jumlah"]["bruto"] == "44399999.50"
    for text in ("toko", "kursi TOKO 88", "01.234.567.4-735.000", "0012345674735000", "01234567"):
        assert [one.id for one in desk.search(text).kasus] == [second], text
    assert not desk.search("toko 8").kasus
    forget_payments(desk)
    assert find(penyedia="Toko 88") == [second]
    desk.accounts.add("pphp", "pphp", "sandi-yang-panjang", ["pjphp-pphp"], ["Dinas Kesehatan"])
    desk.accounts.add("admin", "admin", "sandi-yang-panjang", ["administrator"])
    desk.accounts.separate_duties("admin")
    limited = desk.as_account("pphp")
    assert (limited.recap.read(2026).jumlah.banyak, len(limited.search("toko").kasus)) == (2, 1)


def test_callers_see_only_their_packages_and_no_secret_bidder(desk, monkeypatch):
    desk = evolve(staff_office(Office(desk.office()), monkeypatch), now=desk.now)
    buy(desk)
    tender = load_tender()
    desk.begin(tender, WHO)
    desk.accounts.separate_duties("administrator")
    seen = {name: desk.as_account(name).recap.read(2026).jumlah.banyak for name in ("ppk", "ppk-lain", "tanpa-peran")}
    assert seen == {"ppk": 1, "ppk-lain": 0, "tanpa-peran": 0}
    bidder = tender["penyedia"][0]["nama"]
    assert [len(desk.as_account(name).search(bidder).kasus) for name in ("auditor", "ukpbj")] == [1, 0]
    assert [len(desk.as_account(name).search("mebel").kasus) for name in ("ukpbj", "ppk-lain")] == [1, 0]


def test_api_page_and_workbook_agree_and_text_stays_text(desk, program):
    name = '=HYPERLINK("x") <b>Toko</b>'
    buy(desk, changes={"penyedia[1].nama": name, "paket.nama": "@SUM(A1)", "paket.kode_rekening": "+5.2"})
    desk.closing.cancel(buy(desk, "batal"), WHO, "tidak jadi", paid=False)
    answer = program.get("/api/rekap?tahun=2026&menurut=penyedia").json()
    amounts = {"bruto": 22_200_000, "ppn": 2_200_000, "pph": 300_000, "potongan_lain": 0, "bersih": 19_700_000}
    (row,) = answer["pembayaran"]
    assert row.items() >= {"kasus": "1", "tanggal": "2026-10-13", "penyedia": name, **amounts}.items()
    assert (
        answer["menurut"]["penyedia"] == {name: answer["jumlah"]} == {name: {"banyak": 1, "tak_terbaca": 0, **amounts}}
    )
    book = load_workbook(io.BytesIO(program.get("/api/rekap.xlsx?tahun=2026").content))
    assert [cell.value for cell in book["Pembayaran"][2][6:13]] == [name, row["npwp"], *amounts.values()]
    assert book["Pembayaran"]["A2"].value.date().isoformat() == row["tanggal"]
    assert [cell.value for cell in book["Per bulan"][3]][:7] == ["Jumlah", 1, *amounts.values()]
    assert load_workbook(io.BytesIO(desk.recap.export(2019)))["Pembayaran"].max_row == 1
    assert book["Tidak dihitung"]["N2"].value == "Paketnya dibatalkan"
    assert not [cell for sheet in book for line in sheet for cell in line if cell.data_type == "f"]
    for view in ("", "&halaman=9", *(f"&menurut={one}" for one in GROUPINGS), "&daftar=tidak-dihitung"):
        page = program.get(f"/rekap?tahun=2026&bulan={view}").text
        assert ("19.700.000" in page, "1 naskah (paketnya dibatalkan)" in page, "<b>Toko" in page) == (
            True,
            True,
            False,
        )


@pytest.mark.parametrize("query", ["tahun=0", "tahun=20260", "tahun=lalu", "bulan=13", "bulan=0", "bulan=x"])
def test_a_bad_period_is_refused(program, query):
    for path in ("/api/rekap", "/api/rekap.xlsx", "/rekap"):
        answer = program.get(f"{path}?{query}")
        assert answer.status_code == 422
        assert path == "/rekap" or answer.json()["kesalahan"][0]["tempat"] == query[:5]


def test_python_refuses_a_bad_month(desk):
    with pytest.raises(InputError, match="bulan"):
        desk.recap.read(2026, 13)
