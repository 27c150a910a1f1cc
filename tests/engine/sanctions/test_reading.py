"""List files as offices bring them."""

import json
import shutil
from datetime import date

import pytest

from pbj_rules import InputError
from pbj_rules.bulk.listed import read_blacklist
from pbj_rules.cli.main import main
from pbj_rules.importing.tables.sources import open_source
from tests.engine.sanctions.firms import ENTRY, FIRM, INPUTS, OTHER, open_with_list, registration, verdict


def judge(source, firm=FIRM):
    engine = open_with_list(read_blacklist(source)[0]).engine
    case = engine.read(registration(firm))
    assert engine.read(case.to_dict()) == case
    return verdict(engine.evaluate(case).to_dict())


def run_batch(tmp_path, cases):
    out = tmp_path / "h.jsonl"
    options = ["--daftar-hitam", str(INPUTS / "hitam.csv"), "--out", str(out), "--proses", "1"]
    assert main(["batch", str(INPUTS / cases), *options]) == 0
    return {one["kasus"]: verdict(one) for one in map(json.loads, out.read_text().splitlines())}


def test_batch_clears_no_listed_firm(tmp_path):
    certain = ("nol-hilang", "nol-hilang-pemohon", "titik-nol", "nitku", "benar-16", "benar-petik")
    doubtful = ("tersamar", "tanpa-npwp", "cabang", "nik")
    assert run_batch(tmp_path, "pemohon.csv") == dict.fromkeys(certain, "masuk") | dict.fromkeys(doubtful, "tanya")


def test_month_first_dates_clear_nobody(tmp_path):
    assert list(run_batch(tmp_path, "bulan-dahulu.csv").values()) == ["masuk", "masuk"]


@pytest.mark.parametrize("name", ["hitam-angka.xlsx", "hitam-judul.csv", "hitam-dua-lembar.xlsx", "hitam-terbalik.csv"])
def test_list_file(name):
    assert judge(INPUTS / name) == ("tanya" if "terbalik" in name else "masuk")
    assert judge(INPUTS / name, OTHER) == "tidak-masuk"


@pytest.mark.parametrize(
    "row",
    [
        "022223334735000,PT Contoh Dua,2026-02-10,N/A",
        "022223334735000,PT Contoh Dua,2026-02-10,31 Februari 2027",
        "022223334735000,PT Contoh Dua,2026-02-10,9999-12-31",
        "022223334735000,PT Contoh Dua",
        "N/A,Contoh Dua, PT,2026-02-10,2027-02-09",
        '022223334735000,"PT Contoh Dua,2026-02-10,2027-02-09',
        ",PT Contoh Dua,,",
        "**.***.333.*-*35.***,,2026-02-10,2027-02-09",
        "N/A,<b>PT Contoh&nbsp;Dua</b>,2026-02-10,2027-02-09",
    ],
)
def test_damaged_row_neither_refuses_the_list_nor_clears_its_firm(row):
    text = f"npwp,nama,mulai,selesai\n011112223735000,CV Contoh Satu,2026-02-10,2027-02-09\n   \n{row}\n"
    assert (judge(open_source(text)), judge(open_source(text), OTHER)) == ("tanya", "tidak-masuk")


@pytest.mark.parametrize("name", ["TOTAL CONTOH PERSADA", "Jumlah", "PPN Contoh"])
def test_firm_named_like_a_total_is_an_entry(name):
    assert judge(open_source(f"nama,npwp,mulai,selesai\n{name},022223334735000,2026-02-10,2027-02-09\n")) == "masuk"


def test_assumed_date_order_is_in_the_account():
    _, account = read_blacklist(open_source("nama,mulai,selesai\nPT Contoh Dua,02/10/2026,02/09/2027\n"))
    assert [note.partition(":")[0] for note in account.notes] == ["Kolom mulai", "Kolom selesai"]


def test_period_in_one_cell():
    text = "Penyedia;Masa Berlaku Sanksi;Paket\nPT Contoh Dua;10 Feb 2026 s/d 9 Feb 2027;Jalan\n"
    blacklist, account = read_blacklist(open_source(text))
    assert blacklist.entries == ({"nama": "PT Contoh Dua", "mulai": date(2026, 2, 10), "selesai": date(2027, 2, 9)},)
    assert account.unused == ["Paket"]


def test_folder_of_tables_and_json(tmp_path):
    shutil.copy(INPUTS / "hitam-judul.csv", tmp_path)
    (tmp_path / "lain.jsonl").write_text(json.dumps({**ENTRY, **OTHER}))
    (tmp_path / "lagi.json").write_text(json.dumps([ENTRY, ENTRY]))
    assert judge(tmp_path) == judge(tmp_path, OTHER) == "masuk"
    assert read_blacklist(tmp_path)[1].taken == 4


def test_empty_or_wrong_file_is_refused(tmp_path):
    for empty in (tmp_path, INPUTS / "hitam-tanpa-baris.csv"):
        with pytest.raises(InputError, match="tidak ada entri"):
            read_blacklist(empty)
    with pytest.raises(InputError, match="masa sanksi"):
        read_blacklist(open_source("nama_penyedia,npwp_penyedia\nPT Contoh Dua,022223334735000\n"))
