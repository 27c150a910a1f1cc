"""Workbooks, Parquet, limits and the account."""

import io
import random
import zipfile
from datetime import date, datetime
from decimal import Decimal

import pyarrow as pa
import pytest
from openpyxl import Workbook
from openpyxl.utils.datetime import MAC_EPOCH
from pyarrow import parquet

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Limits, Merge, fill_merged
from pbj_rules.importing.tables.sources import open_source


def workbook(*rows):
    book = Workbook()
    for row in rows:
        book.active.append(row)
    return book


def saved(book):
    book.save(stream := io.BytesIO())
    return stream.getvalue()


def parquet_of(**columns):
    parquet.write_table(pa.table(columns), stream := io.BytesIO())
    return stream.getvalue()


def with_sheet(rows, prolog=""):
    """A workbook whose sheet is this XML, as other programs write it."""
    namespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    xml = f'{prolog}<worksheet xmlns="{namespace}"><sheetData>{rows}</sheetData></worksheet>'
    stream = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(saved(workbook()))) as old, zipfile.ZipFile(stream, "w") as new:
        for name in old.namelist():
            new.writestr(name, xml if name.endswith("sheet1.xml") else old.read(name))
    return stream.getvalue()


def cells(content, **options):
    return [row.cells for sheet in open_source(content, **options).sheets for row in sheet.rows()]


@pytest.mark.parametrize(
    ("value", "style", "expected"),
    [
        (962.125, "General", 962.125),
        (1399812345.61, '_-"Rp"* #,##0.00_-', 1399812345.61),
        (110.00000000000001, "General", 110),
        (30, r"0\ \h\a\r\i", 30),
        (0.11, "0%", "11%"),
        (88, "0000000000000", "0000000000088"),
        (False, "General", False),
        (date(2026, 2, 3), "[$-421]dd mmmm yyyy", date(2026, 2, 3)),
        (datetime(2026, 2, 3, 16), "m/d/yy h:mm", datetime(2026, 2, 3, 16)),
        (" a_x000D_\nb ", "@", "a\nb"),
    ],
)
def test_cells_keep_their_type(value, style, expected):
    book = workbook([value])
    book.active["A1"].number_format = style
    ((cell,),) = cells(saved(book))
    assert (cell, type(cell)) == (expected, type(expected))


def test_dates_of_a_mac_workbook():
    book = workbook([date(2026, 2, 3)])
    book.epoch = MAC_EPOCH
    assert cells(saved(book)) == [(date(2026, 2, 3),)]


@pytest.mark.parametrize("value", ["=1+1", "#DIV/0!", 6311012345678901])
def test_a_lost_value_names_its_cell(value):
    assert "B2" in cells(saved(workbook(["a"], [None, value])))[1][1].message


def test_calculated_formulas_and_cells_without_references():
    row = '<c><f>1+1</f><v>2</v></c><c t="str"><f>T(0)</f><v></v></c><c/>'
    row += '<c t="inlineStr"><is><r><t>m</t></r><r><t>3</t></r></is></c>'
    assert cells(with_sheet(f"<row>{row}</row>")) == [(2, None, None, "m3")]


def test_hidden_sheets_hidden_rows_and_merges():
    book = workbook(["Dinas", "a"], [None, "b"], [], [None, "c"])
    book.active.merge_cells("A1:A2")
    book.active.row_dimensions[4].hidden = True
    book.create_sheet("lama").sheet_state = "veryHidden"
    first, second = open_source(saved(book)).sheets
    assert (first.hidden, second.name, second.hidden) == (False, "lama", True)
    assert first.merged() == (Merge(1, 0, 2, 0),)
    filled = [(row.line, row.cells[0], row.hidden) for row in fill_merged(first.rows(), first.merged())]
    assert filled == [(1, "Dinas", False), (2, "Dinas", False), (4, None, True)]


def test_parquet_cells():
    content = parquet_of(a=[Decimal("1.61"), None], b=[60000001.0, float("nan")], c=pa.array([0, 2**30], pa.date32()))
    names, first, second = cells(content)
    assert (names, first) == (("a", "b", "c"), (Decimal("1.61"), 60000001, date(1970, 1, 1)))
    assert second[:2] == (None, None)
    assert "C3" in second[2].message


@pytest.mark.parametrize("limits", [Limits(rows=2), Limits(columns=1)])
def test_limits_hold_for_every_format(limits):
    for content in ("a,b\n1,2\n3,4", saved(workbook(*[[1, 2]] * 3)), parquet_of(a=[1, 3], b=[2, 4])):
        assert len(cells(content, limits=Limits(rows=3, columns=2))) == 3
        with pytest.raises(InputError, match="terlalu besar"):
            cells(content, limits=limits)


def test_an_oversize_workbook_is_refused_before_it_is_unpacked():
    with pytest.raises(InputError, match="1 MB setelah dibuka"):
        open_source(with_sheet(" " * 1_000_000), limits=Limits(unpacked=1_000_000))


def test_xml_entities_are_refused():
    with pytest.raises(InputError, match="tidak aman"):
        cells(with_sheet("", '<!DOCTYPE a [<!ENTITY b "c">]>'))


@pytest.mark.parametrize(
    ("content", "told"),
    [(b"\xd0\xcf\x11\xe0", "Excel lama"), (b"%PDF-1.7", "PDF"), (b"<html>", "halaman web"), (bytes(99), "bukan teks")],
)
def test_other_formats_are_named(content, told):
    with pytest.raises(InputError, match=f"unduhan.xlsx: .*{told}"):
        open_source(content, name="unduhan.xlsx")


def test_truncated_files_are_refused():
    rng = random.Random(1)
    for content in (saved(workbook(["a", 1])), parquet_of(a=[1])):
        for _ in range(20):
            with pytest.raises(InputError, match="rusak"):
                cells(content[: rng.randrange(4, len(content))])


def test_the_account_counts_everything_and_keeps_little():
    account = Account()
    account.take("PUPR", 2)
    account.skip_sheet("lama", "tersembunyi")
    account.ignore_columns(["mak", "", "mak"])
    for line in range(1, 1001):
        account.skip(line, "baris jumlah")
        account.refuse(line, f"sebab {line}")
    lines = account.lines()
    assert lines[0] == "Baris 1 ditolak: sebab 1."
    assert lines[-5:-1] == [
        "2 baris diambil, 1.000 dilewati, 1.000 ditolak.",
        "Lembar “PUPR”: 2 baris diambil.",
        "Lembar “lama” tidak dibaca: tersembunyi.",
        "Baris 1, 2, 3, 4, 5 dan 995 lainnya dilewati: baris jumlah.",
    ]
    assert lines[-1] == "Kolom yang tidak dipakai: mak."
    assert len(lines) < 30
    assert account.refused == 1000
