"""`pbj batch`: any number of cases, a line each, whatever happens on the way."""

from __future__ import annotations

import csv
import json
import os
import random
import signal
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from pbj_rules.bulk.report import share
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.cli.parquet_files import COLUMNS, write_parquet
from tests.support.batches import expect_status

PBJ = [sys.executable, "-c", "import sys; from pbj_rules.cli.main import main; sys.exit(main())"]
BOTH = ("--perbedaan", "--pemeriksaan")
QUALIFICATION = {
    "kasus": "contoh",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "paket": {"nama": "2020", "pagu": 12_000_000_000},
    "fakta": {"jumlah_peserta": 2, "jumlah_peserta_perpanjangan": 5, "jumlah_lulus": 3},
}
REGISTRATION = {
    "kasus": "pendaftaran",
    "sop": "registrasi-penyedia",
    "tanggal": "2020-04-01",
    "penyedia": [{"nama": "CV Contoh", "npwp": "01.234.567.8-901.000"}],
}


def lines_of(cases: Sequence[Mapping[str, Any] | str]) -> str:
    return "".join(f"{one if isinstance(one, str) else json.dumps(one)}\n" for one in cases)


def batch(source: Path, *options: str) -> list[dict[str, Any]]:
    """What the command writes."""
    out = source.with_name("hasil.jsonl")
    status = main(["batch", str(source), "--out", str(out), "--proses", "1", *options])
    lines = [json.loads(line) for line in out.read_text(encoding="utf-8").splitlines()]
    assert status == expect_status(lines)
    return lines


def test_a_folder_gives_the_lines_of_pbj_run_in_the_order_of_its_files(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = tmp_path / "kasus"
    folder.mkdir()
    for number, sample in enumerate(cases_in(samples_directory())[::12]):
        (folder / f"{number:03}{sample.suffix}").write_bytes(sample.read_bytes())
    assert main(["run", "--json", *map(str, cases_in(folder))]) == 0
    expected = capsys.readouterr().out
    batch(folder, *BOTH)
    assert (tmp_path / "hasil.jsonl").read_text(encoding="utf-8") == expected


def test_a_faulty_case_is_told_in_its_place_and_stops_none(tmp_path: Path) -> None:
    source = tmp_path / "kasus.jsonl"
    misspelt = {**QUALIFICATION, "fakta": {"jumlah_pesreta": 2}}
    twice = '{"kasus": "a", "kasus": "b"}'
    source.write_text(lines_of([QUALIFICATION, '{"kasus": "putus', "", misspelt, twice, "[1]", '"x"', QUALIFICATION]))
    first, *faulty, last = batch(source)
    assert first == last
    assert first["status"] == "selesai"
    told = [(one["baris_berkas"], one["kode"], one["tempat"]) for line in faulty for one in line["kesalahan"]]
    assert told == [
        (2, "tulisan-rusak", ""),
        (4, "fakta-tidak-dikenal", "fakta.jumlah_pesreta"),
        (5, "tulisan-rusak", ""),
        (6, "bukan-kasus", ""),
        (7, "bukan-kasus", ""),
    ]
    assert {one["berkas"] for line in faulty for one in line["kesalahan"]} == {str(source)}


def write_csv(file: Path) -> None:
    with file.open("w", encoding="cp1252", newline="") as stream:
        csv.writer(stream, delimiter=";").writerows([COLUMNS, COLUMNS.values(), [], COLUMNS.values()])


def write_workbook(file: Path) -> None:
    from openpyxl import Workbook

    book = Workbook()
    sheet = book.create_sheet("Paket")  # behind the one that Excel begins with
    for row in (COLUMNS, COLUMNS.values(), [], COLUMNS.values()):
        sheet.append(list(row))
    book.save(file)


def write_nested_parquet(file: Path) -> None:
    import pyarrow
    from pyarrow import parquet

    parquet.write_table(pyarrow.Table.from_pylist([QUALIFICATION, QUALIFICATION]), file)


@pytest.mark.parametrize(
    ("ending", "write"),
    [("csv", write_csv), ("xlsx", write_workbook), ("parquet", write_parquet), ("parquet", write_nested_parquet)],
)
def test_a_table_gives_what_the_same_cases_give_as_lines(ending: str, write: Any, tmp_path: Path) -> None:
    lines, table = tmp_path / "kasus.jsonl", tmp_path / f"kasus.{ending}"
    lines.write_text(lines_of([QUALIFICATION, QUALIFICATION]))
    write(table)
    from_table = batch(table)
    for result in tmp_path.glob("hasil.*"):
        result.unlink()
    assert from_table == batch(lines)


def test_several_answers_stand_in_a_cell_as_in_a_case_file(tmp_path: Path) -> None:
    table = tmp_path / "kasus.csv"
    table.write_text(
        'kasus,sop,tanggal,paket.nama,fakta.jumlah_peserta\na,prakualifikasi,2020-04-01,[Ulang] Jalan,"[2, 5]"\n'
    )
    (line,) = batch(table)
    assert [one["fakta"] for one in line["keputusan"]] == [{"jumlah_peserta": 2}]
    assert line["peringatan"]  # the second answer is for a second visit, which did not come


def test_columns_that_are_no_place_are_refused_once(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    table = tmp_path / "kasus.csv"
    table.write_text("kasus,sop,paket.nam,sop\na,prakualifikasi,Jalan,\nb,prakualifikasi,Jembatan,\n")
    assert main(["batch", str(table), "--out", str(tmp_path / "hasil.jsonl")]) == 2
    told = capsys.readouterr().err
    assert "kolom `paket.nam` tidak dikenal" in told
    assert "Mungkin maksudnya `paket.nama`" in told
    assert "kolom `tanggal` belum ada" in told
    assert "kolom `sop` ada dua" in told
    assert os.listdir(tmp_path) == [table.name]


@pytest.mark.parametrize(
    ("options", "law"), [((), "perpres-46-2025"), (("--tanggal", "2025-01-02"), "perpres-12-2021")]
)
def test_an_spse_export_dates_its_cases_unless_a_date_is_given(tmp_path, options, law):
    table = tmp_path / "spse.csv"
    table.write_text("nama_paket,pagu,tgl_buat_paket\nPagar Contoh,350000000,2025-09-02 10:15:00\n")
    (line,) = batch(table, "--sop", "penentuan-metode", *options)
    assert line["regulasi"] == law


def test_results_never_take_the_place_of_their_cases(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    source = tmp_path / "kasus.jsonl"
    source.write_text(lines_of([QUALIFICATION]))
    assert main(["batch", str(source), "--out", str(source)]) == 2
    assert "pilih nama lain" in capsys.readouterr().err
    assert source.read_text() == lines_of([QUALIFICATION])


def test_one_blacklist_answers_for_every_case(tmp_path: Path) -> None:
    blacklist = tmp_path / "daftar-hitam.csv"
    blacklist.write_text("npwp,nama,mulai,selesai\n012345678901000,CV Contoh,2020-01-01,2020-12-31\n")
    later = {**REGISTRATION, "tanggal": "2021-04-01"}
    denied = {**REGISTRATION, "fakta": {"masuk_daftar_hitam": False}}
    source = tmp_path / "kasus.jsonl"
    source.write_text(lines_of([REGISTRATION, later, {**REGISTRATION, "daftar_hitam": []}, denied]))
    *told, contradicted = batch(source, "--daftar-hitam", str(blacklist))
    assert [result["status"] for result in told] == ["ditolak", "menunggu", "ditolak"]
    assert [one["kode"] for one in contradicted["kesalahan"]] == ["jawaban-bertentangan"]


def test_a_blacklist_that_lost_its_content_clears_nobody(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    source, blacklist = tmp_path / "kasus.jsonl", tmp_path / "daftar-hitam.csv"
    source.write_text(lines_of([REGISTRATION]))
    blacklist.touch()
    asked = ["batch", str(source), "--out", str(tmp_path / "hasil.jsonl"), "--daftar-hitam", str(blacklist)]
    assert main(asked) == 2
    assert "judul kolom tidak ditemukan" in capsys.readouterr().err


def test_a_table_is_read_as_people_type_it_beneath_its_title(tmp_path: Path) -> None:
    source = tmp_path / "paket.csv"
    rows = [
        ["Daftar Paket Dinas Contoh Tahun 2020"],
        [],
        [
            "No",
            "Kasus",
            "SOP",
            "Tanggal",
            "Pagu (Rp)",
            "fakta.jumlah_peserta",
            "fakta.jumlah_lulus",
            "fakta.ada_sanggah",
        ],
        ["1", "seleksi", "prakualifikasi", "1 Apr 2020", "Rp 2.400.000.000,00", "5", "3", "Tidak"],
        ["2", "seleksi", "prakualifikasi", "2020-04-01", "2,4 miliar", "5.0", "3", "TIDAK ADA"],
        ["3", "seleksi", "prakualifikasi", "kapan-kapan", "2,4 miliar", "5", "3", "Tidak"],
    ]
    with source.open("w", newline="") as stream:
        csv.writer(stream, delimiter=";").writerows(rows)
    first, second, faulty = batch(source)
    assert first == second
    assert first["status"] == "selesai"
    assert [(one["baris_berkas"], one["tempat"]) for one in faulty["kesalahan"]] == [(6, "tanggal")]


def test_results_take_the_place_of_nothing_that_they_are_made_from(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    source, blacklist = tmp_path / "kasus.jsonl", tmp_path / "daftar-hitam.jsonl"
    source.write_text(lines_of([REGISTRATION]))
    blacklist.write_text(lines_of([{"nama": "CV Contoh", "npwp": "01.234.567.8-901.000"}]))
    for file in (source, blacklist):
        assert main(["batch", str(source), "--out", str(file), "--daftar-hitam", str(blacklist)]) == 2
        assert "hasilnya akan mengganti" in capsys.readouterr().err


def test_a_share_is_whole_only_where_nothing_is_left_out() -> None:
    assert [share(number, 300) for number in (0, 1, 150, 299, 300)] == [
        "0%",
        "kurang dari 1%",
        "50%",
        "lebih dari 99%",
        "100%",
    ]


def test_the_summary_tells_how_packages_ended_and_what_is_wrong_with_them(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    source = tmp_path / "kasus.jsonl"
    tender = {"kasus": "tender", "sop": "tender-seleksi", "tanggal": "2020-04-01", "fakta": {"jumlah_penawaran": 2}}
    contradicting = {**QUALIFICATION, "paket": {"pagu": 1_000, "hps": 2_000}}
    source.write_text(lines_of([QUALIFICATION, contradicting, tender, "{"]))
    batch(source, *BOTH)
    shown = " ".join(capsys.readouterr().out.split())
    assert "4 paket 2 selesai (50%)" in shown
    assert "1 Isinya saling bertentangan (25%) 1 hps melebihi pagu" in shown
    assert "1 Tidak terbaca (25%) 1 tulisan rusak" in shown
    assert "Kuorum peserta prakualifikasi kurang 2" in shown
    picture = (tmp_path / "hasil.svg").read_text(encoding="utf-8")
    assert "4 paket" in picture
    assert "hps melebihi pagu" in picture


@pytest.mark.parametrize(("suffix", "amount"), [("csv", "-5000000"), ("csv", "banyak"), ("jsonl", "850,000")])
def test_the_summary_says_nothing_false_of_a_refused_amount(tmp_path, capsys, suffix, amount):
    source = tmp_path / f"kasus.{suffix}"
    texts = {
        "jsonl": lines_of([QUALIFICATION, {**QUALIFICATION, "kasus": "ditolak", "paket": {"pagu": amount}}]),
        "csv": f"kasus,sop,tanggal,paket.pagu\na,prakualifikasi,2020-04-01,5\nb,prakualifikasi,2020-04-01,{amount}\n",
    }
    source.write_text(texts[suffix])
    batch(source)
    assert "1 paket.pagu: angka tidak sah" in " ".join(capsys.readouterr().out.split())


def written(folder: Path) -> int:
    return sum(file.stat().st_size for file in folder.glob("*.sebagian"))


def kill_within(command: Sequence[str], folder: Path, rng: random.Random) -> None:
    """Runs the command until it has written something more, and kills it soon after; its workers end by themselves."""
    before = written(folder)
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    while process.poll() is None and written(folder) <= before:
        time.sleep(0.01)
    time.sleep(rng.random() / 20)
    workers = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
    process.kill()
    assert process.wait() == -signal.SIGKILL
    while any(Path(f"/proc/{worker}").exists() for worker in workers):
        time.sleep(0.01)


@pytest.mark.skipif(not Path("/proc/self/task").exists(), reason="workers are found in /proc")
@pytest.mark.parametrize(("cases", "kills"), [(3_000, 2), pytest.param(10_000, 10, marks=pytest.mark.lama)])
def test_killed_again_and_again_every_case_is_there_once_and_in_order(cases: int, kills: int, tmp_path: Path) -> None:
    source, out = tmp_path / "kasus.jsonl", tmp_path / "hasil.jsonl"
    source.write_text(lines_of([{**REGISTRATION, "kasus": f"{number}"} for number in range(cases)]))
    command = [*PBJ, "batch", str(source), "--out", str(out), "--proses", "2"]
    rng = random.Random(cases)
    for _ in range(kills):
        kill_within(command, tmp_path, rng)
        (part,) = tmp_path.glob("*.sebagian")
        with part.open("ab") as stream:
            stream.write(b'{"skema": "pbj-ha')  # as if it had been killed within a line
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    assert [json.loads(line)["kasus"] for line in out.read_text().splitlines()] == [str(n) for n in range(cases)]
    assert sorted(file.name for file in tmp_path.iterdir()) == ["hasil.jsonl", "hasil.svg", "kasus.jsonl"]


def peak_of(cases: int, folder: Path) -> int:
    """The most memory that the command or one of its workers takes, in kilobytes, for so many different cases."""
    source = folder / f"{cases}.jsonl"
    with source.open("w") as stream:
        for number in range(cases):
            facts = {"jumlah_peserta": number % 997, "jumlah_peserta_perpanjangan": number % 1009, "jumlah_lulus": 3}
            stream.write(lines_of([{**QUALIFICATION, "kasus": f"{number}", "fakta": facts}]))
    asked = "import resource as r; print(max(r.getrusage(who).ru_maxrss for who in (r.RUSAGE_SELF, r.RUSAGE_CHILDREN)))"
    run = f"from pbj_rules.cli.main import main; main(); {asked}"
    command = [sys.executable, "-c", run, "batch", str(source), "--out", str(folder / "hasil.jsonl")]
    return int(subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()[-1])


@pytest.mark.lama
@pytest.mark.skipif(sys.platform == "win32", reason="there the memory of a process is asked for in another way")
def test_ten_times_as_many_cases_take_no_more_memory(tmp_path: Path) -> None:
    assert peak_of(100_000, tmp_path) < 1.3 * peak_of(10_000, tmp_path)


def test_a_finished_result_gives_way_only_to_its_own_input(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    first, second, out = (tmp_path / name for name in ("maret.jsonl", "april.jsonl", "hasil.jsonl"))
    first.write_text(lines_of([QUALIFICATION]))
    second.write_text(lines_of([REGISTRATION]))
    batch(first)
    written = {file: file.read_bytes() for file in tmp_path.iterdir()}
    assert main(["batch", str(second), "--out", str(out), "--proses", "1"]) == 2
    assert "sudah ada" in capsys.readouterr().err
    assert {file: file.read_bytes() for file in tmp_path.iterdir()} == written
    first.write_text(lines_of([QUALIFICATION, REGISTRATION]))
    assert len(batch(first)) == 2


@pytest.mark.parametrize("name", ["hasil.jsonl", "hasil.svg"])
def test_a_file_of_unknown_origin_is_not_replaced(name: str, tmp_path: Path) -> None:
    source = tmp_path / "kasus.jsonl"
    source.write_text(lines_of([QUALIFICATION]))
    (tmp_path / name).write_text("milik orang lain")
    assert main(["batch", str(source), "--out", str(tmp_path / "hasil.jsonl"), "--proses", "1"]) == 2
    assert (tmp_path / name).read_text() == "milik orang lain"


def test_a_misspelt_column_of_a_csv_refuses_its_rows(tmp_path: Path) -> None:
    source = tmp_path / "kasus.csv"
    source.write_text("kasus,sop,tanggal,regulsi\na,prakualifikasi,2020-04-01,berlaku\n")
    (line,) = batch(source)
    assert "regulsi" in json.dumps(line["kesalahan"])
