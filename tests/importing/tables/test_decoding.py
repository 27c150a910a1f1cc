"""A table's bytes read as its text, or the report says which encoding was guessed."""

import random

import pytest

from pbj_rules import InputError, Office
from pbj_rules.app.admin.blacklist import read_blacklist
from pbj_rules.importing.tables.sources import open_source
from tests.importing.bills import propose
from tests.office.hosting.cases import TENDER

GUESSED = "dibaca sebagai Windows-1252"
BILL = "Uraian;Volume;Satuan;Harga Satuan\nPipa Ø 4 inci;12;m;25000\nPasir urug;3;m³;250000\n"
MS_DOS = BILL.encode("cp850")
ENCODED_TWICE = BILL.encode().decode("cp1252").encode("utf-8-sig")
MACINTOSH = b"nama;npwp;mulai;selesai\rCV\xcaKenanga\xcaContoh;;16/02/2026;15/02/2027\r"
PLAIN = ["Pasir urug", "Semen 50 kg", "CV Contoh Jaya", "12", "250.000", "buah", "m", "16/02/2026"]
SPECIAL = ["m²", "m³", "Pipa Ø 4", "½ inci", "¾", "Café", "“Maju”", "90°", "± 5", "2 × 3", "A – B", "µm", "Jum’at", "é"]
SPECIAL += ["Pipa Ø½ inci", "2×¾", "Ø\xa04"]  # their bytes in Windows-1252 are valid UTF-8 too
ENCODINGS = ["utf-8", "utf-8-sig", "cp1252", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]


def read_cells(source):
    (sheet,) = source.sheets
    return [row.cells for row in sheet.rows()]


def find_garbled(rows):
    """Return the places in a bill whose letters are doubted."""
    case = TENDER | {"sop": "persiapan-pengadaan", "fakta": {}, "isian": {"hps": {"rincian": rows}}}
    return [finding.tempat[0] for finding in Office.open().check(case) if finding.id == "huruf-rusak"]


@pytest.mark.parametrize("encoding", ENCODINGS)
@pytest.mark.parametrize(("length", "draws"), [(1, 60), (3, 60), (2000, 3)])
def test_a_drawn_table_reads_as_its_text(encoding, length, draws):
    rng = random.Random(length)
    for _ in range(draws):
        table = [["uraian", "satuan"], *(rng.choices(PLAIN, k=2) for _ in range(length))]
        for _ in range(rng.choice([1, 1, 2, length * 2])):
            rng.choice(table[1:])[rng.randrange(2)] = rng.choice(SPECIAL)
        text = rng.choice(["\n", "\r\n"]).join(map(";".join, table)) + rng.choice(["", "\n"])
        source = open_source(text.encode(encoding))
        assert read_cells(source) == list(map(tuple, table)), text[:200]
        assert (GUESSED in "".join(source.notes)) is (encoding == "cp1252")


@pytest.mark.parametrize("text", ["Kitab رياض الصالحين", "Tahanan 5 Ω", "Mutu ≥ K-225"])
def test_utf_8_with_letters_that_windows_lacks_stays_utf_8(text):
    assert read_cells(open_source(f"uraian;satuan\n{text};buah".encode()))[1] == (text, "buah")


def test_a_table_in_the_ms_dos_code_page_is_refused_or_reported():
    with pytest.raises(InputError, match="bukan teks Unicode atau Windows-1252"):
        propose(MS_DOS)
    _, report = propose(BILL.replace("Ø", "PVC").encode("cp850"))  # its bytes are all letters in Windows-1252
    assert GUESSED in report


def test_letters_that_were_encoded_twice_are_doubted():
    rows, _ = propose(ENCODED_TWICE)
    assert find_garbled(rows) == ["isian.hps.rincian[1].uraian", "isian.hps.rincian[2].volume"]


def test_a_bill_in_unicode_draws_no_note_and_no_doubt():
    rows, report = propose(BILL.encode())
    assert GUESSED not in report
    assert (rows[0]["uraian"], find_garbled(rows)) == ("Pipa Ø 4 inci", [])


def test_the_report_of_a_macintosh_blacklist_names_the_guess():
    blacklist, account = read_blacklist(open_source(MACINTOSH), None, None)
    assert len(blacklist.entries) == 1
    assert GUESSED in " ".join(account.lines())


def test_the_report_of_a_web_page_with_a_stray_byte_names_the_guess():
    rows = "".join(f"<tr><td>{line.replace(';', '<td>')}" for line in BILL.splitlines())
    read, report = propose(f"<table>{rows}</table>".encode().replace(b"urug", b"urug\xa0"))
    assert GUESSED in report
    assert find_garbled(read) == ["isian.hps.rincian[1].uraian", "isian.hps.rincian[2].volume"]
