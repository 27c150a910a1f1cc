"""The amounts of an issued file are read whatever today's formulas make of them."""

from pathlib import Path

from pbj_rules import Office
from pbj_rules.documents.finals.printed_amounts import read_amounts, read_payment
from pbj_rules.runtime.resources import templates_directory
from tests.documents.fields.payments import prepare


def test_amounts_are_read_by_their_labels():
    (paper,) = prepare("02a", {"isian.ba-pembayaran[1].retensi": 0}).render(only=["ba-pembayaran.1"])
    amounts = read_amounts((templates_directory() / "ba-pembayaran.docx").read_bytes(), paper.content)
    assert [amounts[name] for name in ("bruto", "retensi", "ppn", "pph")] == [199_800_000, 0, 19_800_000, 3_150_000]
    assert "denda_disetor" not in amounts


def test_a_payment_of_the_second_release_is_read_without_its_template():
    terms = Office.open().templates.definitions.payments
    content = (Path(__file__).parents[2] / "releases/0be4d61/ba-pembayaran.docx").read_bytes()
    paid = read_payment(content, terms.labels, terms.forms["ba-pembayaran"][0])
    assert (paid.bruto, paid.ppn, paid.pph, paid.bersih) == (178_200_000, 16_200_000, 3_240_000, 157_320_000)
    assert paid.penyedia == "CV Contoh Dua Puluh"
    assert read_payment(content[:99], terms.labels, terms.forms["ba-pembayaran"][0]).bruto is None
