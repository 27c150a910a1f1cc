"""CSV, TSV and clipboard text."""

import csv
import io
import random
from decimal import Decimal

import pytest

from pbj_rules.importing.tables import delimited
from pbj_rules.importing.tables.cells import BadCell
from pbj_rules.importing.tables.sources import open_source


def rows(content, **options):
    (sheet,) = open_source(content, **options).sheets
    return list(sheet.rows())


def cells(content, **options):
    return [row.cells for row in rows(content, **options)]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_encodings_and_line_endings(encoding, newline):
    content = f"nama;luas{newline}Café “Contoh”;12 m²{newline}".encode(encoding)
    assert cells(content) == [("nama", "luas"), ("Café “Contoh”", "12 m²")]


def test_mixed_encodings_are_read_as_windows_1252_and_reported():
    content = "a,m²\n".encode() + "b,m²\n".encode("cp1252")
    assert cells(content) == [("a", "mÂ²"), ("b", "m²")]
    assert "Windows-1252" in "".join(open_source(content).notes)


@pytest.mark.parametrize(
    ("text", "last"),
    [
        ("Daftar, 2026\nnama;pagu\nJalan, Gang, Parit;1,5\n", ("Jalan, Gang, Parit", "1,5")),
        ("Meja\t1,500,000", ("Meja", "1,500,000")),
        ("nama,kode\na,1;2;3\nb,4;5;6\n", ("b", "4;5;6")),
        ("nama,kode\na,\t0012\n", ("a", "0012")),
        ("a,b,c\n" + r'"Pipa 2\", besi",,"x\r\ny"', ('Pipa 2", besi', None, "x\ny")),
        ("a,b\n" + r'"C:\baru\","x"', ("C:\\baru\\", "x")),
        ("nama|kode\na|1\n", ("a", "1")),
        ("sep=;\na,b;c,d\n", ("a,b", "c,d")),
        ('a, b\n1, "x, y"\n', ("1", "x, y")),
        ('a,b\n"Maju" Jaya,Pipa 2"\n', ('"Maju" Jaya', 'Pipa 2"')),
        ('a,b\n="0012",x,,\n\x1a', ("0012", "x")),
    ],
)
def test_separators_and_quotes(text, last):
    assert cells(text)[-1] == last


def test_a_given_separator_wins():
    assert cells("1,5\n2,5", separator="\t") == [("1,5",), ("2,5",)]


def test_line_numbers_count_blank_and_continued_lines():
    assert [row.line for row in rows('a,b\n\n  \n"x\ny",1\n,\nz,2')] == [1, 4, 7]


@pytest.mark.parametrize("last", ["Pasar", '"Pasar"', '"Pasar, Baru"', 'Pipa 2"'])
def test_an_open_quote_costs_only_its_row(last):
    read = rows(f'kasus,sop,nama\na,x,"Gedung\nb,x,Jalan\nc,x,{last}\n', name="paket.csv")
    assert [row.cells[0] for row in read if not row.problem] == ["kasus", "b", "c"]
    assert str(read[1].problem).startswith("paket.csv:2: tanda petik")


@pytest.mark.parametrize("text", ["#REF!", "#####", "1,23457E+15", "2E+15", "=B2*C2", "x" * 140_000], ids=len)
def test_a_lost_or_huge_cell_is_named(text):
    _, (_, bad), after = cells(f'a;b\n1;"{text}"\n2;ok\n')
    assert isinstance(bad, BadCell)
    assert "B2" in bad.message
    assert after == ("2", "ok")


def test_scientific_notation_that_lost_no_digit_is_a_number():
    assert cells("a;1,39981234561E+09\nb;c")[0] == ("a", Decimal("1399812345.61"))


def test_an_overlong_line_costs_only_its_row(monkeypatch):
    monkeypatch.setattr(delimited, "MAX_RECORD", 1000)
    _, long, after = rows(f"a,b\n1,{'x' * 5000}\n2,ok\n")
    assert (long.problem.kode, long.problem.line) == ("berkas-terlalu-besar", 2)
    assert (after.line, after.cells) == (3, ("2", "ok"))


def test_whatever_the_csv_module_writes_is_read_back():
    rng = random.Random(1)
    for _ in range(500):
        table = [("a", "b", "c", "d")]
        table += [tuple(f"x{''.join(rng.choices(PIECES, k=3))}x" for _ in range(4)) for _ in range(3)]
        stream = io.StringIO()
        quoting = rng.choice([csv.QUOTE_ALL, csv.QUOTE_MINIMAL])
        csv.writer(stream, delimiter=rng.choice(",;\t"), quoting=quoting).writerows(table)
        assert cells(stream.getvalue().encode()) == table


PIECES = ["a", "1", " ", ",", ";", '"', "\n", "é", "\t"]
