"""A reader accounts for every character: it gives the exact value, or none."""

from datetime import date
from decimal import Decimal
from random import Random

import pytest

from pbj_rules import InputError
from pbj_rules.values.parse import parse_value
from pbj_rules.values.quantities import quantity_amount

# Nothing here makes another valid value, as a digit, a separator, `x` or the `e` of a power would.
INSERTED = [*"²³¹₂①⑳Ⅳ٣%+=<>~±?#&@|\\^_:;!\ufffd\u200b\u00a0aOlkq", " ribu ", " setengah ", " koma ", "/2", " 77 77 "]
QUANTITIES = {"125 m3": 125, "40 rim": 40, "1.250,5 kg": "1250.5", "12 org x 3 bln": 36, "2,75m2": "2.75", "300": 300}
AMOUNTS = {"Rp1.250.000,00": 1_250_000, "2,4 miliar": 2_400_000_000, "850000": 850_000, "Rp 75.500,-": 75_500}
DATES = dict.fromkeys(("18 Maret 2026", "18/03/2026", "2026-03-18", "18-Mar-2026"), date(2026, 3, 18))


def read(kind, text):
    try:
        value = parse_value(kind, text)
    except InputError:
        return None
    return quantity_amount(value) if kind == "ukuran" else value


@pytest.mark.parametrize(("kind", "valid"), [("ukuran", QUANTITIES), ("rupiah", AMOUNTS), ("tanggal", DATES)])
def test_inserted_characters_never_give_another_value(kind, valid):
    random = Random(165)
    wrong = {}
    for text, value in valid.items():
        exact = value if kind == "tanggal" else Decimal(value)
        assert read(kind, text) == exact
        for _ in range(1_500):
            at = random.randrange(len(text) + 1)
            spoilt = text[:at] + random.choice(INSERTED) + text[at:]
            is_thousands = kind == "rupiah" and spoilt == f"{text} ribu "
            if read(kind, spoilt) not in (exact * 1000 if is_thousands else exact, None):
                wrong[spoilt] = read(kind, spoilt)
    assert wrong == {}


@pytest.mark.parametrize(
    ("text", "number"),
    [
        *(("2½ m3", "2.5"), ("2 ½", "2.5"), ("2¼ kg", "2.25"), ("½ hari", "0.5"), ("5 (lima) unit", "5")),
        *(("10 m²", "10"), ("10m^3", "10"), ("5 rim A4", "5"), ("5 sak @50kg", "5"), ("3 m'", "3"), ("5OH", "5")),
    ],
)
def test_a_quantity_is_read_whole(text, number):
    assert quantity_amount(text) == Decimal(number)


@pytest.mark.parametrize(
    "text",
    [
        *("2 setengah sak", "2 meter setengah", "2 ribu lembar", "2 rb", "2k", "2 1/2", "2⅓ kg", "2,5½", "2²"),
        *("10O m3", "1 25kg", "5 (enam) unit", "kurang 3", "± 5 m", "(5)", "5-", "5 kg + ongkir", "5 dus isi 5 rim"),
    ],
)
def test_what_may_be_part_of_the_number_is_no_unit(text):
    assert quantity_amount(text) is None
