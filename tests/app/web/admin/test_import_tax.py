"""A RAB's own PPN is compared with the one that the package's paper will show."""

import re

import pytest

from pbj_rules.app.editor.paper_tax import add_tax_rule
from pbj_rules.app.editor.pasting import parse_table
from pbj_rules.importing.targets import target_named
from pbj_rules.runtime.resources import templates_directory
from tests.app.web.admin.imports import begun, fields, shown

HPS = "isian.hps.rincian"


def bill(label, tax):
    rows = f"Uraian|Volume|Harga Satuan|Jumlah\nBeras|100|10000|1000000\n{label}|||{tax}\nTotal|||{1_000_000 + tax}"
    return rows.replace("|", "\t")


def answer(preview):
    """Return the form that takes the rows as they were read."""
    replies = dict.fromkeys(re.findall(r"jawab_tabel_\w+", preview), "terbaca")
    return fields(preview) | replies | {"ambil": "baru"}


@pytest.mark.parametrize(
    ("package", "label", "tax", "totals"),
    [
        ({"tanggal": "2026-07-01"}, "PPN (dibebaskan)", 0, ("Rp1.000.000,00", "Rp1.110.000,00")),
        ({"tanggal": "2026-07-01"}, "PPN 10%", 100_000, ("Rp1.100.000,00", "Rp1.110.000,00")),
        ({"tanggal": "2026-07-01"}, "PPN 12%", 110_000, ()),
        ({"tanggal": "2020-04-01"}, "PPN 10%", 100_000, ()),
        ({"isian": {"hps": {"ppn": "Rp0,00"}}}, "PPN", 0, ()),
    ],
)
def test_another_tax_is_reported_before_and_after_the_import(program, desk, package, label, tax, totals):
    address = f"{begun(program, **package)}/impor?ke={HPS}"
    preview = shown(program, address, bill(label, tax))
    if totals:
        assert program.post(address, data=fields(preview) | {"ambil": "baru"}).status_code == 422
    result = program.post(address, data=answer(preview), follow_redirects=True).text
    assert "Tabel kini berisi 1 baris" in result
    for text in (preview, result, parse_table(desk.packages()[0], HPS, bill(label, tax)).message):
        assert ("; periksa" in text) == bool(totals)
        assert all(f"dengan total {total}" in text for total in totals)


def test_the_next_import_clears_the_doubts(program):
    address = f"{begun(program)}/impor?ke={HPS}"
    for tax in (0, 100_000):
        sent = answer(shown(program, address, bill("PPN", tax)))
        assert ("; periksa" in program.post(address, data=sent, follow_redirects=True).text) == (tax == 0)


def test_only_the_hps_adds_tax_to_its_table(program, desk):
    begun(program)
    (package,) = desk.packages()
    papers = (file.stem for file in (templates_directory() / "isian").glob("*.yaml"))
    entries = ((paper, one) for paper in papers for one in package.office.templates.fields.entries_of(paper))
    places = [f"isian.{paper}.{entry.name}" for paper, entry in entries if entry.kind == "daftar"]
    rules = {place: add_tax_rule(target_named(package.office, place), package, place).tax for place in places}
    assert [place for place, rule in rules.items() if rule and rule(1_000_000)] == [HPS]
