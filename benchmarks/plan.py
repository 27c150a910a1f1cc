"""`pbj batch` on a year's plan, compared with as many ordinary cases."""

from __future__ import annotations

import csv
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from openpyxl import Workbook

from benchmarks.bulk import Used, run, written
from benchmarks.cases import cases
from benchmarks.measuring import Measurement, costs

ROWS: Final = 20_000
HEADINGS: Final = (
    "Kode RUP",
    "Satuan Kerja",
    "Nama Paket",
    "Jenis Pengadaan",
    "Metode",
    "Pagu",
    "Sumber Dana",
    "Bulan",
)
METHODS: Final = {"Pengadaan Langsung": 48, "Swakelola": 32, "E-Purchasing": 15, "Dikecualikan": 4, "Tender": 1}
KINDS: Final = {
    "Barang": 55,
    "Jasa Lainnya": 20,
    "Pekerjaan Konstruksi": 15,
    "Jasa Konsultansi": 9,
    "Barang;Jasa Lainnya": 1,
}


def plan() -> Iterator[Measurement]:
    with TemporaryDirectory() as home:
        folder = Path(home)
        ordinary = written(folder, list(islice(cases(), 2000)), ROWS)
        text, book, small = (write_plan(folder / name) for name in (f"{ROWS}.csv", f"{ROWS}.xlsx", "2000.csv"))
        check_plan(write_plan(folder / "1.csv"))  # fills the rule cache
        turns = {
            "CSV to workbook": lambda: check_plan(text).busy,
            "Excel to JSON Lines and workbook": lambda: check_plan(book, "hasil.jsonl").busy,
        }
        yield Measurement(
            "A year's plan: time per row",
            {"ordinary case": lambda: run(ordinary, 1).busy, **turns},
            [costs(name, "ordinary case", most=2) for name in turns],
            rounds=3,
            note=f"Whole commands in one process. {ROWS:,} generated rows of {len(HEADINGS)} columns; wider exports "
            "take longer to read. The ordinary cases are those of part `batch`, JSON Lines in and out. A "
            "row is evaluated and also checked; the Excel row is unzipped and parsed, and written to two outputs.",
        )
        yield Measurement(
            "A year's plan: peak memory",
            {"2,000 rows": lambda: check_plan(small).memory, f"{ROWS:,} rows": lambda: check_plan(text).memory},
            [costs(f"{ROWS:,} rows", "2,000 rows", most=1.3)],
            unit="MB",
            rounds=1,
        )


def check_plan(file: Path, out: str = "hasil.xlsx") -> Used:
    return run(file, 1, "--sop", "penentuan-metode", "--tanggal", "2026-02-03", out=out)


def write_plan(file: Path) -> Path:
    """Write as many rows as the file's name says."""
    rows = [HEADINGS, *generate_rows(int(file.stem))]
    if file.suffix == ".csv":
        with file.open("w", newline="") as stream:
            csv.writer(stream).writerows(rows)
    else:
        book = Workbook(write_only=True)
        sheet = book.create_sheet("RUP")
        for row in rows:
            sheet.append(row)
        book.save(file)
    return file


def generate_rows(size: int) -> Iterator[tuple[object, ...]]:
    random = Random(1)
    for number in range(size):
        method, kind = (random.choices([*shares], [*shares.values()])[0] for shares in (METHODS, KINDS))
        unit, name = f"Dinas {random.randrange(60)}", f"Belanja kegiatan {random.randrange(100, 140)} kantor"
        budget = int(random.lognormvariate(16.3, 1.4))
        yield 60_000_000 + number, unit, name, None if method == "Swakelola" else kind, method, budget, "APBD", "Maret"
