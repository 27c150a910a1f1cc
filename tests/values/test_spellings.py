"""A spelling with one meaning gives the same value in a file, a form and a table."""

import json
import re
from contextlib import suppress
from datetime import date, datetime
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pbj_rules.engine.case.parts import AMOUNT, LINE, MAX_COUNT, SCORE
from pbj_rules.errors import InputError
from pbj_rules.inputs import node_from_python, read_text
from pbj_rules.inputs.shapes import INVALID, Day, Flag, Integer, ListOf, Number, read_shape
from pbj_rules.values.dates import find_date
from pbj_rules.values.formatting import angka, rupiah, rupiah_ringkas, rupiah_terbilang
from pbj_rules.values.money import round_money
from pbj_rules.values.parse import parse_value
from pbj_rules.values.quantities import quantity_amount, quantity_unit
from tests.values.conventions import infer_convention

SHAPES = {"rupiah": AMOUNT, "tanggal": Day(), "jumlah": Integer(0, MAX_COUNT), "bilangan": Number(), "ya-tidak": Flag()}
SEN = Decimal("1399812345.61")
SPELLINGS = [
    ("rupiah", SEN, [SEN, float(SEN), "1399812345,61", "1,399,812,345.61", "Rp\u00a01 399 812 345,61", f"{SEN}00"]),
    ("rupiah", 850_000, ["Rp850.000", "IDR 850,000", "850.000,-", "850 rb", "8.5e5", 850_000.0, "'850000"]),
    ("rupiah", Decimal("0.30"), [0.1 + 0.2]),
    ("jumlah", 3, ["3", "03", 3.0, "3,00", "3 (tiga)", "\uff13"]),
    ("bilangan", "62,5", [62.5, "62.5", "62,5 %"]),
    ("ya-tidak", False, [False, "TIDAK", "No", "tidak ada"]),
    ("tanggal", date(2026, 2, 3), ["2026/02/03", "3 February 2026", "3 Pebruari 2026", "Feb 3rd, 2026", "03-Feb-26"]),
    ("tanggal", date(2026, 2, 3), ["2026-02-03 16:00:00", "2026-02-03T08:00:00.000+08:00", "03.02.2026", 20260203]),
    ("tanggal", date(2026, 2, 3), ["Selasa, 3 Feb. 2026 pukul 10.00 WITA", datetime(2026, 2, 3, 16)]),
    ("tanggal", date(2025, 6, 23), ["Jun 23, 2025", "6/23/2025 4:00 PM", "23-06-2025"]),
]


def read_everywhere(kind, raw):
    values = [read_shape(SHAPES[kind], node_from_python(raw), None)[0]]
    for convention in (None, infer_convention(kind, "", [raw])):
        try:
            values.append(parse_value(kind, raw, convention=convention))
        except InputError:
            values.append(INVALID)
    return {repr(value) for value in values}


def read_file(shape, text, is_json=False):
    return read_shape(shape, read_text(text, None, is_json=is_json), None)[0]


@pytest.mark.parametrize(("kind", "value", "spellings"), SPELLINGS)
def test_one_meaning_is_read_everywhere(kind, value, spellings):
    for raw in spellings:
        assert read_everywhere(kind, raw) == {repr(value)}, raw


@pytest.mark.parametrize(
    ("kind", "spellings"),
    [
        ("rupiah", ["-5", "-Rp5", "(5.000)", "$5", "1.23.456", "5 juta 2 miliar", "Rp2.000 (seribu rupiah)", "500¹"]),
        ("rupiah", [True, float("nan"), Decimal("sNaN"), Decimal("1e999999"), date(2020, 1, 1), "Rp", "5%", "1-2"]),
        ("jumlah", ["Rp5", 2.5, "3 (empat)", "tiga empat", "3 4"]),
        ("tanggal", ["31 Juni 2020", "13/13/2020", "Juni 2020", "Senin, 3 Februari 2026", 12, True]),
    ],
)
def test_nonsense_is_refused_everywhere(kind, spellings):
    for raw in spellings:
        assert read_everywhere(kind, raw) == {"INVALID"}, raw


@given(st.integers(0, 10**17 - 1))
def test_printed_amounts_read_back_exactly(sen):
    amount = round_money(Decimal(sen) / 100)
    for text in (str(amount), rupiah(amount), rupiah_ringkas(amount), rupiah_terbilang(amount), f"Rp {angka(amount)}"):
        assert read_everywhere("rupiah", text) == {repr(amount)}, text
    assert read_file(AMOUNT, str(amount)) == read_file(AMOUNT, str(amount), is_json=True) == amount


@given(st.lists(st.sampled_from([*"0123.,-/ ex(²٣", "2020", "000", "juni", "rp", "juta", "(dua)"])).map("".join))
def test_any_text_gives_a_value_or_a_refusal(text):
    for kind in (*SHAPES, "ukuran"):
        with suppress(InputError):
            value = parse_value(kind, text, convention=infer_convention(kind, text, [text]))
            assert parse_value(kind, value) == value
    found = find_date(text)
    assert not (found.days and found.problem)
    assert quantity_amount(text) is None or re.search("[0-9]", text)


@pytest.mark.parametrize("text", ["0000000000088", "198001012005011001", "+62811", "5.20", "1e5", "12", "9" * 50])
def test_unquoted_digits_are_that_text(text):
    assert read_file(LINE, text) == text
    assert read_shape(LINE, node_from_python(read_text(text, None).plain()), None)[0] == text


def test_a_bare_number_in_a_quantity_is_not_read_as_thousands():
    assert read_file(SCORE, "1.125", is_json=True) == "1,125"
    assert read_file(SCORE, "1.125") is INVALID
    assert read_file(AMOUNT, "850.000", is_json=True) is INVALID


@pytest.mark.parametrize(("other", "day"), [("18/4/2020", date(2020, 5, 4)), ("4/18/2020", date(2020, 4, 5))])
def test_a_file_settles_its_own_date_order(other, day):
    assert read_file(ListOf(Day()), json.dumps(["4/5/2020", other]))[0] == day
    assert read_file(ListOf(Day()), json.dumps(["4/5/2020", "18/4/2020", "4/18/2020"])) is INVALID


def test_a_file_pasted_from_a_chat_is_read_with_its_line_numbers():
    node = read_text("```yaml\na:\u00a01\nb: 2\n```\n", None)
    assert (node.plain(), node.key_lines) == ({"a": 1, "b": 2}, {"a": 2, "b": 3})


@pytest.mark.parametrize("text", ["30 juni 2020", "30/6/2020", "2020-06-30", "30-06-2020", "June 30, 2020"])
def test_a_date_is_found_in_prose(text):
    assert find_date(f"027/12/06/2020 tgl.{text}, pukul 10.00.00 WITA").days == (date(2020, 6, 30),)
    assert "kalender" in find_date(text.replace("30", "31")).problem


@pytest.mark.parametrize(
    ("text", "amount", "unit"),
    [
        ("2.5 m3", "2.5", "m3"),
        ("1.250 m²", "1250", "m²"),
        ("10kg", "10", "kg"),
        ("2x3 box", "6", None),
        ("5 sak 50kg", "5", "sak 50kg"),
        ("-5 m", "-5", "m"),
    ],
)
def test_quantity_amount_and_unit(text, amount, unit):
    assert (quantity_amount(text), quantity_unit(text)) == (Decimal(amount), unit)
