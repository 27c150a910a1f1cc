"""A column is read as a whole."""

from datetime import date
from decimal import Decimal

import pytest

from pbj_rules.errors import InputError
from pbj_rules.values.columns import ColumnScanner
from pbj_rules.values.parse import parse_value
from tests.values.conventions import infer_convention


@pytest.mark.parametrize(
    ("kind", "heading", "cells", "first", "note"),
    [
        ("rupiah", "Pagu (Rp juta)", ["2400"], 2_400_000_000, "1.000.000"),
        ("rupiah", "Pagu (dalam ribuan)", [2400.5], 2_400_500, "1.000"),
        ("rupiah", "Pagu (Rp miliar)", ["2.125", "0.5"], 2_125_000_000, "titik sebagai tanda desimal"),
        ("rupiah", "Pagu (Rp juta)", ["2,4 miliar"], 2_400_000_000, "satuan yang tertulis"),
        ("rupiah", "Harga", [962.125], Decimal("962.13"), "dibulatkan"),
        ("rupiah", "Harga", ["962,125", "65000,5"], Decimal("962.13"), "dibulatkan"),
        ("rupiah", "Harga", ["962.125", "200.000"], 962_125, ""),
        ("ukuran", "Volume", ["1.125 m3", "2.5 m3"], "1,125 m3", "2.5 m3"),
        ("ukuran", "Volume", [1.125, "1.200"], "1,125", "periksa"),
        ("tanggal", "", ["6/1/2026", "6/15/2026"], date(2026, 6, 1), "bulan/hari"),
        ("tanggal", "", ["6/1/2026", "15/1/2026"], date(2026, 1, 6), ""),
        ("tanggal", "", ["6/1/2026"], date(2026, 1, 6), "bila maksudnya 1 Juni 2026"),
        ("tanggal", "", [43922], date(2020, 4, 1), ""),
        ("teks", "Kode", [23456789.0], "23456789", ""),
    ],
)
def test_heading_and_other_cells_settle_the_meaning(kind, heading, cells, first, note):
    convention = infer_convention(kind, heading, cells)
    assert parse_value(kind, cells[0], convention=convention) == first
    assert note in " ".join(convention.notes)
    assert bool(note) == bool(convention.notes)


@pytest.mark.parametrize(
    ("kind", "heading", "cells", "cause"),
    [
        ("tanggal", "", ["6/1/2026", "6/15/2026", "15/6/2026"], "mencampur.*6/15/2026.*15/6/2026"),
        ("rupiah", "", ["850.000", "1200000.5"], "mencampur"),
        ("rupiah", "Pagu (juta)", ["850.000.000"], "rupiah penuh"),
        ("rupiah", "", ["1.39981E+11"], "Excel"),
        ("nip", "", [1.98001012005011e17], "angka terakhirnya hilang"),
    ],
)
def test_a_doubtful_cell_is_refused_with_the_cause(kind, heading, cells, cause):
    with pytest.raises(InputError, match=cause):
        parse_value(kind, cells[0], convention=infer_convention(kind, heading, cells))


def test_a_column_without_evidence_follows_its_neighbours():
    volume, price = ColumnScanner("ukuran"), ColumnScanner("rupiah")
    volume.add("1,200")
    price.add("1,500,000")
    assert parse_value("ukuran", "1,200", convention=volume.convention([volume, price])) == "1200"
