"""The same table gives the same rows by paste, upload and batch."""

import csv
import io
import random
from decimal import Decimal

import pyarrow as pa
import pytest
from openpyxl import Workbook
from pyarrow import parquet

from pbj_rules import Office
from pbj_rules.app.editor.pasting import parse_clipboard
from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.incoming import load_source, read_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.targets import target_named
from pbj_rules.office.model import get_parts

HEADINGS = {
    "kode_rup": ["kd_rup", "Kode RUP", "ID RUP"],
    "nama": ["nama_paket", "NAMA PAKET", "Paket", "Nama\nPaket"],
    "pagu": ["pagu", "Pagu (Rp)", "Nilai Pagu"],
    "hps": ["hps", "Nilai HPS"],
    "jenis": ["jenis_pengadaan", "Jenis Pengadaan"],
    "unused": ["kd_klpd", "Keterangan"],
}
NAMES = ["Jalan, Tahap II", 'Pipa 2"', '"Maju" Bersama', "Laptop\nRAM 16 GB", "Total Station", "Café; 12 m²", "2026"]
KINDS = {"Pengadaan Barang": "barang", "PEKERJAAN KONSTRUKSI": "konstruksi", "Jasa Lainnya": "jasa-lainnya", "-": None}
MONEY_STYLES = [
    str,
    lambda amount: f"{amount:,}",
    lambda amount: f"{amount:,}".translate(str.maketrans(",.", ".,")),
    lambda amount: f"Rp {amount:,.2f}".translate(str.maketrans(",.", ".,")),
]


def draw_amount(rng):
    return Decimal(rng.randrange(1, 10 ** rng.randint(2, 12))) + rng.choice([0, Decimal("0.61")])


def draw_table(rng):
    """Rows with typed amounts: without and with titles, blanks and totals; and the packages that they mean."""
    order = rng.sample(list(HEADINGS), len(HEADINGS))
    bare, packages = [[rng.choice(HEADINGS[place]) for place in order]], []
    for number in range(rng.randint(1, 6)):
        row = {"kode_rup": f"0600000{number}", "nama": rng.choice(NAMES), "jenis": rng.choice(list(KINDS))}
        row |= {"pagu": draw_amount(rng), "hps": rng.choice([None, draw_amount(rng)])}
        bare.append([row.get(place, "D000") for place in order])
        row |= {"nama": row["nama"].replace("\n", " "), "jenis": KINDS[row["jenis"]]}
        packages.append(row)
    rows = [["No", *bare[0]], *([str(number), *row] for number, row in enumerate(bare[1:], 1))]
    total = ["Jumlah", *(sum(one["pagu"] for one in packages) if place == "pagu" else None for place in order)]
    extras = [(len(rows), total), (2, []), (1, [f"({at})" for at in range(1, 8)]), (0, ["Daftar Paket, 2026"])]
    for at, extra in extras:
        if rng.random() < 0.5:
            rows.insert(at, extra)
    return bare, rows, packages


def as_text(rows, separator, style):
    stream = io.StringIO()
    written = ([style(cell) if isinstance(cell, Decimal) else cell for cell in row] for row in rows)
    csv.writer(stream, delimiter=separator).writerows(written)
    return stream.getvalue()


def as_workbook(rows):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    book.save(stream := io.BytesIO())
    return stream.getvalue()


def as_parquet(rows):
    parquet.write_table(pa.table({name: cells for name, *cells in zip(*rows, strict=True)}), stream := io.BytesIO())
    return stream.getvalue()


def comparable(packages):
    return [{place: str(value) for place, value in one.items() if value is not None} for one in packages]


@pytest.mark.parametrize("tables", [10, pytest.param(100, marks=pytest.mark.lama)])
def test_paste_upload_and_batch_give_the_same_rows(tmp_path, tables):
    office = Office.open()
    headings = Headings(None, target_named(get_parts(office), "paket"))

    def upload(content):
        found = headings.find_tables(load_source(content), Account())
        return comparable(record.value for record in read_rows(headings.target, found, Account()))

    def batch(content):
        (path := tmp_path / "paket").write_bytes(content)
        table = CaseTable.open(path, get_parts(office), ("sop", "tanggal"))
        return comparable(table.file(row)["paket"] for _, row in table.pieces())

    for seed in range(tables):
        rng = random.Random(seed)
        bare, rows, packages = draw_table(rng)
        expected, style = comparable(packages), rng.choice(MONEY_STYLES)
        clipboard = as_text(rows, "\t", style)
        assert comparable(parse_clipboard(clipboard, headings, "nama").rows) == expected, seed
        assert upload(clipboard) == expected, seed
        text = as_text(rows, rng.choice(",;"), style).encode(rng.choice(["utf-8-sig", "cp1252", "utf-16"]))
        for content in (text, as_workbook(rows), as_parquet(bare)):
            assert upload(content) == batch(content) == expected, seed
