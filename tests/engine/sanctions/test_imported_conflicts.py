"""An imported list keeps what its table says against a sanction, and tells what it loses."""

import io
import zipfile
from datetime import date

import openpyxl
import pytest

from pbj_rules import Office
from pbj_rules.app.admin.blacklist import LostSanctionsError, import_blacklist
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.office.model import get_parts
from tests.engine.sanctions.firms import registration, verdict
from tests.office.hosting.cases import create_office

NAME = "CV Meranti Jaya Lestari"
NPWP = "03.456.789.1-735.000"
HEAD = ["Nama Penyedia", "NPWP", "Tanggal Mulai", "Tanggal Selesai"]
ROW = [NAME, NPWP, "14/03/2026", "14/03/2027"]
OTHER = ["PT Ulin Andai Sentosa", "01.987.654.3-731.000", "15/01/2026", "15/01/2027"]
TODAY = date(2026, 6, 1)


@pytest.fixture
def office(tmp_path):
    return create_office(tmp_path)


def bring(office, content, **options):
    """Import rows or a file's bytes, and return the lines of the account."""
    if isinstance(content, list):
        content = "\n".join(";".join(row) for row in content).encode()
    return import_blacklist(get_parts(office), open_source(content, name="daftar"), TODAY, TODAY, **options)[1].lines()


def screen(office, row=ROW):
    return verdict(office.evaluate(registration({"nama": row[0], "npwp": row[1]}), pemeriksaan=False).to_dict())


def write_workbook(**sheets):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in (HEAD, *rows):
            sheet.append(row)
    book.save(file := io.BytesIO())
    return file.getvalue()


def write_ods(*rows):
    cell = '<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>'
    cells = "".join(f"<table:table-row>{''.join(map(cell.format, row))}</table:table-row>" for row in rows)
    kinds = ("office", "table", "text", "manifest")
    spaces = " ".join(f'xmlns:{kind}="urn:oasis:names:tc:opendocument:xmlns:{kind}:1.0"' for kind in kinds)
    body = f'<office:spreadsheet><table:table table:name="A">{cells}</table:table></office:spreadsheet>'
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", f"<manifest:manifest {spaces}/>")
        content = f"<office:document-content {spaces}><office:body>{body}</office:body></office:document-content>"
        archive.writestr("content.xml", content)
    return file.getvalue()


PAGE = f"<table><tr><th>Penyedia<th>Mulai<th>Selesai<tr><td>{NAME}{{}}<td>14 Mar 2026<td>14 Mar 2027</table>"
TABLES = {
    "second status": ([[*HEAD, "Status Daftar Hitam"], [*ROW, "Dicabut"]], "tanya"),
    "day of revocation": ([[*HEAD, "Tanggal Pencabutan"], [*ROW, "20/04/2026"]], "tanya"),
    "later revocation": ([[*HEAD, "Status", "Tanggal Pencabutan"], [*ROW, "Dicabut", "13/03/2027"]], "masuk"),
    "later revocation beside the day of the status": (
        [[*HEAD, "Status", "Tanggal Status", "Tanggal Pencabutan"], [*ROW, "Dicabut", "14/03/2026", "13/03/2027"]],
        "masuk",
    ),
    "two columns of revocation days": (
        [[*HEAD, "Status", "Tanggal Pembatalan", "Tanggal Pencabutan"], [*ROW, "Tayang", "-", "20/04/2026"]],
        "tanya",
    ),
    "a word for a day of revocation": ([[*HEAD, "Tanggal Pencabutan"], [*ROW, "tidak"]], "masuk"),
    "no day of revocation": ([[*HEAD, "Tanggal Pencabutan"], [*ROW, "-"]], "masuk"),
    "not revoked": ([[*HEAD, "Dicabut?"], [*ROW, "tidak"]], "masuk"),
    "any column": ([[*HEAD, "Tindak lanjut"], [*ROW, "Sanksi ditunda oleh PTUN"]], "tanya"),
    "later row": ([[*HEAD, "No SK", "Status"], [*ROW, "7/2026", "Tayang"], [*ROW, "7/2026", "Dicabut"]], "tanya"),
    "sheet": (write_workbook(Tayang=[OTHER], Dicabut=[ROW]), "tanya"),
    "both sheets": (write_workbook(Tayang=[ROW], Dicabut=[ROW]), "tanya"),
    "running status": ([[*HEAD, "Status"], [*ROW[:3], "14/03/2026", "Tayang"]], "tanya"),
    "two periods": (
        [[*HEAD, "Masa Berlaku Sanksi"], [NAME, NPWP, "14/03/2025", "14/12/2025", "14/03/2026 s/d 14/03/2027"]],
        "tanya",
    ),
    "one period twice": ([[*HEAD, "Masa Berlaku Sanksi"], [*ROW, "14 Maret 2026 s/d 14 Maret 2027"]], "masuk"),
    "month first": (
        [[*HEAD[:2], "Masa Berlaku"], [NAME, NPWP, "9/3/2025 - 9/3/2026"], [*OTHER[:2], "1/15/2026 - 1/15/2027"]],
        "masuk",
    ),
    "line break": (PAGE.format("<br>Jalan Andai 3").encode(), "tanya"),
    "paragraph": (PAGE.format("<div>Jalan Andai 3</div>").encode(), "tanya"),
    "ods": (write_ods(HEAD, ROW), "masuk"),
}


@pytest.mark.parametrize("name", TABLES)
def test_a_table_gives_its_verdict(name, office):
    content, outcome = TABLES[name]
    bring(office, content)
    assert screen(office) == outcome


def test_a_new_list_says_how_many_running_sanctions_it_loses(office):
    ended = ["CV Sudah Lewat", "", "14/03/2020", "14/03/2021"]
    bring(office, [HEAD, ROW, ended, *([f"CV Andai {number}", "", *ROW[2:]] for number in range(300))])
    (warning,) = [line for line in bring(office, [HEAD, OTHER], accepted_losses=301) if line.startswith("Peringatan")]
    assert "301 sanksi yang masih berjalan" in warning
    assert NAME in warning


@pytest.mark.parametrize("status", ["Tayang", "Dicabut"])
def test_a_sanction_that_the_new_list_accounts_for_is_not_lost(status, office):
    bring(office, [HEAD, ROW])
    lines = bring(office, [[*HEAD, "Status"], [NAME.upper(), "**.***.789.*-*35.***", *ROW[2:], status]])
    assert not any("Peringatan" in line for line in lines)


def test_a_person_must_agree_to_the_loss(office):
    bring(office, [HEAD, ROW])
    with pytest.raises(LostSanctionsError, match=NAME):
        bring(office, [HEAD, OTHER])
    assert screen(office) == "masuk"
    bring(office, [HEAD, OTHER], accepted_losses=1)
    assert screen(office) == "tidak-masuk"


def test_an_open_office_uses_each_new_list(office):
    assert screen(office, OTHER) == "tanya"
    for rows, outcome in (([ROW], "tidak-masuk"), ([ROW, OTHER], "masuk")):
        bring(Office.open(get_parts(office).folder), [HEAD, *rows])
        assert screen(office, OTHER) == outcome
