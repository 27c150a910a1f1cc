"""`.xls`, `.ods`, web pages and unusual `.xlsx` files are recognised by their content."""

from datetime import date
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.sources import open_source
from tests.importing.tables.layouts import read

INPUTS = Path(__file__).parents[2] / "support/imported_tables"


def build_ods(rows):
    spaces = " ".join(f'xmlns:{n}="urn:oasis:names:tc:opendocument:xmlns:{n}:1.0"' for n in ("office", "table", "text"))
    body = f'<office:spreadsheet><table:table table:name="RUP">{rows}</table:table></office:spreadsheet>'
    with ZipFile(file := BytesIO(), "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        content = f"<office:document-content {spaces}><office:body>{body}</office:body></office:document-content>"
        archive.writestr("content.xml", content)
    return file.getvalue()


def ods_text(text):
    return f'<table:table-cell office:value-type="string"><text:p>{text}</text:p></table:table-cell>'


def test_an_ods_keeps_its_types_and_says_what_it_hides():
    number = '<table:table-cell office:value-type="float" office:value="1399.5"/>'
    day = '<table:table-cell office:value-type="date" office:date-value="2026-02-03"/>'
    rows = ("<table:table-cell/>", "".join(map(ods_text, ("Nama", "Pagu", "Tanggal"))), ods_text("Meja") + number + day)
    values, account = read(build_ods("".join(f"<table:table-row>{row}</table:table-row>" for row in rows)))
    assert values == [{"nama": "Meja", "pagu": 1399.5, "tanggal": date(2026, 2, 3)}]
    assert "tersembunyi serta sel gabungan" in account.notes[0]


def test_a_sheet_too_large_for_memory_is_refused():
    cell = ods_text("x").replace("table-cell ", 'table-cell table:number-columns-repeated="16000" ')
    with pytest.raises(InputError, match="terlalu besar"):
        read(build_ods(f'<table:table-row table:number-rows-repeated="1000000">{cell}</table:table-row>'))


def test_the_missing_extra_is_named(monkeypatch):
    monkeypatch.setattr("pbj_rules.importing.tables.calamine.find_spec", lambda _: None)
    with pytest.raises(InputError, match=r"memerlukan python-calamine.*\[xlsx\]"):
        open_source(INPUTS / "rencana-lama.xls")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "cp1252", "utf-16"])
def test_a_web_page_keeps_its_title_and_merged_cells(encoding):
    page = """<!DOCTYPE html><html><head><title>Pagu</title><style>td {}</style></head><body>
    <h3>RUP 2026 (Rp juta)</h3><table><tr><td><table>
    <thead><th>Satker</th><th>Nama<br>Paket</th><th>Pagu</th></thead>
    <tr><td rowspan=2>Dinas</td><td><b>Café</b> &amp; meja</td><td>&nbsp;2</td></tr>
    <tr><td>Kursi<td>3</tr><tr><td colspan="2">Jumlah</td><td>5</td></tr></table></td></tr></table>"""
    assert read(page.encode(encoding))[0] == [
        {"perangkat_daerah": "Dinas", "nama": "Café & meja", "pagu": 2_000_000},
        {"perangkat_daerah": "Dinas", "nama": "Kursi", "pagu": 3_000_000},
    ]


@pytest.mark.parametrize(("old", "new"), [("/", "\\"), ("workbook.xml", "buku.xml"), ("xl/", "XL/")])
def test_the_parts_of_a_workbook_may_be_named_otherwise(old, new):
    with ZipFile(INPUTS / "rencana-huruf-besar.xlsx") as source, ZipFile(file := BytesIO(), "w") as archive:
        for name in source.namelist():
            archive.writestr(
                name.replace(old, new),
                source.read(name).replace(b"workbook.xml", b"buku.xml" if "buku" in new else b"workbook.xml"),
            )
    assert [one["pagu"] for one in read(file.getvalue())[0]] == [150_000_000, 450_000_000]
