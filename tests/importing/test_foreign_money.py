"""Foreign money is never taken as rupiah unasked, wherever a table names it. An item's own words raise nothing."""

import pytest

from tests.importing.bills import HPS, INPUTS, add_up, propose
from tests.importing.pastes import paste

HEAD = "Uraian|Volume|Satuan|Harga Satuan"
ROWS = "\nSensor|4|unit|600\nPompa|2|unit|1100"
TITLES = (
    *("Dalam USD (kurs Rp16.000)", "RAB Peralatan (USD)", "Semua harga dalam mata uang Euro", "Mata Uang|:|USD"),
    *("RAB Peralatan SGD", "Harga dalam ribuan dolar AS", "Penawaran (RM)", "Mata uang: PLN"),
)
HEADINGS = ("(RM)", "(Rs)", "(PHP)", "(VND)", "(Baht)", "(Poundsterling)", "(USD, kurs Rp16.000)", "(₹)")
FOREIGN = [
    *(f"{title}\n{HEAD}{ROWS}" for title in TITLES),
    *(f"{HEAD} {currency}{ROWS}" for currency in HEADINGS),
    "Uraian|Volume|Rate Rs|Amount\nSensor|4|600|2400\nPompa|2|1100|2200",
    f"{HEAD}\n|||(USD){ROWS}",
    f"{HEAD}|Total (USD)\nSensor|4|unit|600|2400\nPompa|2|unit|1100|2200",
    f"{HEAD}|Jumlah\nSensor|4|unit|600|2400\nPompa|2|unit|1100|2200\nTotal (USD)||||4600",
    "Uraian|Volume|Satuan||Harga Satuan\nSensor|4|unit|$|600\nPompa|2|unit|$|1100",
    f"{HEAD}|Mata Uang\nSensor|4|unit|600|USD (kurs Rp16.000)\nPompa|2|unit|1100|EUR",
    f"{HEAD}{ROWS}\n*) semua harga USD",
]
RUPIAH = [
    *(f"{title}\n{HEAD}{ROWS}" for title in ("Alkes RS Balangan", "Kursus PHP dan CAD", "Barang Milik Daerah (BMD)")),
    f"{HEAD}\nTruk Euro 4 (USD)|4|unit|600\nDetektor dolar $|2|unit|1100",
    f"{HEAD}\nSensor|4|unit|600\n|||\nPompa|2|unit|1100\nMengetahui\n(ttd)",
    f"{HEAD}|Sumber Dana\nSensor|4|unit|600|RM\nPompa|2|unit|1100|PLN",
    f"Kurs USD 16.000\n{HEAD} (Rp)|Harga Asal (USD)\nSensor|4|unit|600|1\nPompa|2|unit|1100|2",
]


@pytest.mark.parametrize("text", FOREIGN)
def test_it_is_asked_once_and_follows_the_reply(text):
    pasted = paste(text)
    (question,) = pasted.unanswered
    assert "periksa apakah jumlahnya dalam rupiah" in question.text
    assert not any(row.get("harga_satuan") or row.get("jumlah") for row in pasted.rows)
    assert add_up(paste(text, HPS, "rupiah").rows) == 4_600


@pytest.mark.parametrize("text", RUPIAH)
def test_other_meanings_raise_nothing(text):
    pasted = paste(text)
    assert (add_up(pasted.rows), pasted.questions) == (4_600, [])


@pytest.mark.parametrize("kind", ["xlsx", "xls", "ods"])
def test_a_cells_format_counts_in_every_kind_of_workbook(kind):
    rows, account = propose((INPUTS / f"rab-format-dolar.{kind}").read_bytes())
    assert [row.get("harga_satuan") for row in rows] == [None, 1100, 5000]
    assert "volume" not in rows[2]  # a formula's error
    assert "(format selnya); periksa" in account
