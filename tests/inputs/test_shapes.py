"""Shapes check values and describe themselves as JSON Schema, and both agree."""

from __future__ import annotations

from datetime import date
from typing import Any

import jsonschema
import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from pbj_rules.engine.case.parts import AMOUNT
from pbj_rules.inputs import MAX_PROBLEMS, node_from_python, read_text
from pbj_rules.inputs.shapes import (
    INVALID,
    Anything,
    Choice,
    Day,
    Field,
    Flag,
    Integer,
    ListOf,
    MapOf,
    Number,
    Record,
    Shape,
    Text,
    read_shape,
)
from pbj_rules.values.formatting import angka, tanggal_panjang

PERSON = Record({"nama": Field(Text()), "umur": Field(Integer(0, 150), False, default=7), "lahir": Field(Day(), False)})


def problems_of(shape: Shape, value: Any) -> list[str]:
    read, problems = read_shape(shape, node_from_python(value), None)
    assert (read is INVALID) == bool(problems)
    return [str(problem) for problem in problems]


@pytest.mark.parametrize(
    ("shape", "good", "bad"),
    [
        (Text(), ["x", " x ", 1], ["", "  ", None, True, [], {}]),
        (Text(longest=3), ["abc"], ["abcd"]),
        (Text(blank=True), ["", "x"], [True]),
        (Text(pattern="[a-z]+"), ["abc"], ["ABC", "abc\n"]),
        (Integer(0, 5), [0, 5, 2.0, "3"], [-1, 6, 1.5, True, "Rp3", None, 10**30, float("nan"), float("inf")]),
        (
            Integer(0, 10**9, "rupiah"),
            [0, 850_000, "Rp850.000.000", "850.000.000", "Rp850.000", "Rp0", "850000", "Rp850.000,00", "850,000,000"],
            ["850.000", "850,000", "0.850.000", "2.000.000.000"],
        ),
        (Flag(), [True, False, "ya", "tidak", "Ya", "true", "y", 1, 0], ["t", 2, None, ["ya"]]),
        (
            Day(),
            ["2020-02-29", "29 Februari 2020", "01 April 2020", "1 apr 2020", "1-1-2020", "2020-4-1", 20200101],
            ["2020-02-30", "30 Februari 2020", "2019-02-29", "1-2-2020", "9999-01-01", "٢٠٢٠-٠١-٠١", 2020],
        ),
        (Choice(("a", "b")), ["a"], ["A", "c", None, 1, ["a"], {"a": 1}]),
        (ListOf(Flag(), 1), [[True]], [[], [2], True, {}]),
        (MapOf(Flag(), "[a-z]+"), [{"x": True}], [{"X": True}, {"x": 2}, []]),
        (PERSON, [{"nama": "A"}], [{}, {"nama": "A", "lain": 1}, {"nama": "A", "umur": None}, [], None]),
    ],
)
def test_a_shape_takes_what_fits_and_refuses_the_rest(shape: Shape, good: list[Any], bad: list[Any]) -> None:
    for value in good:
        assert problems_of(shape, value) == []
    for value in bad:
        assert problems_of(shape, value), f"{value!r} must be refused"


@pytest.mark.parametrize(
    "value", [{"nama": "A", "umur": 3}, {"nama": ""}, {}, {"nama": "A", "x": 1}, {"nama": "A", "umur": -1}]
)
def test_the_json_schema_of_a_shape_refuses_what_the_shape_refuses(value: dict[str, Any]) -> None:
    valid = jsonschema.Draft202012Validator(PERSON.schema()).is_valid(value)
    assert valid == (not problems_of(PERSON, value))


@pytest.mark.parametrize(
    ("shape", "written", "meant"),
    [
        (Flag(), "ya", True),
        (Flag(), "tidak", False),
        (AMOUNT, "Rp850.000.000", 850_000_000),
        (AMOUNT, "850.000.000", 850_000_000),
        (Number(), "1.250.000", "1.250.000"),
        (Day(), "2 April 2020", date(2020, 4, 2)),
    ],
)
def test_what_people_write_is_read_as_what_it_plainly_means(shape: Shape, written: str, meant: Any) -> None:
    assert read_shape(shape, node_from_python(written), None) == (meant, [])
    assert jsonschema.Draft202012Validator(shape.schema()).is_valid(written)


def read_back(shape: Shape, written: str) -> Any:
    return read_shape(shape, read_text(written, "x.yaml"), None)[0]


@given(st.integers(0, 10**15), st.dates(date(1900, 1, 1), date(2999, 12, 31)))
def test_amounts_and_days_in_the_words_of_papers_are_read_as_they_were(amount: int, day: date) -> None:
    assert read_back(AMOUNT, f"Rp{angka(amount)}") == amount
    assert read_back(Day(), tanggal_panjang(day)) == day


@given(
    st.integers(0, 10**15),
    st.sampled_from(["Rp {}", "Rp. {}", "rp{}", "IDR {}", "{},00", "Rp{},-"]),
    st.sampled_from("., _"),
)
def test_what_a_refusal_advises_is_read_as_what_was_meant(amount: int, around: str, sign: str) -> None:
    assume(around != "{},00" or sign != ",")  # `1,000,00` may lack a digit
    written = around.format(f"{amount:,}".replace(",", sign))
    _, problems = read_shape(AMOUNT, node_from_python(written), None)
    advised = problems[0].remedy.partition("`")[2].partition("`")[0] if problems else written
    assert read_back(AMOUNT, advised) == amount


def test_reading_gives_plain_values_and_defaults() -> None:
    value, _ = read_shape(PERSON, node_from_python({"nama": "A", "lahir": "2020-04-01"}), None)
    assert value == {"nama": "A", "umur": 7, "lahir": date(2020, 4, 1)}


def test_a_problem_names_file_line_path_expectation_and_remedy() -> None:
    text = "orang:\n  - nama: A\n  - nam: B\n    umur: 200\n"
    _, problems = read_shape(Record({"orang": Field(ListOf(PERSON))}), read_text(text, "x.yaml"), "x.yaml")
    assert [(problem.line, problem.path) for problem in problems] == [
        (3, "orang[2].nam"),
        (3, "orang[2]"),
        (4, "orang[2].umur"),
    ]
    assert "mungkin maksudnya `nama`" in problems[0].remedy
    assert "0 sampai 150" in problems[2].expected
    assert str(problems[2]).startswith("x.yaml:4: orang[2].umur: `200` di luar batas (seharusnya ")


@pytest.mark.parametrize(
    ("shape", "value", "remedy"),
    [
        (Integer(0, 9), 12.5, "tulis bilangannya saja"),
        (AMOUNT, "850.000", "tulis `850000` atau `850`"),
        (AMOUNT, "sekitar 850 juta", "tulis angkanya lengkap, mis. 850000000"),
        (Number(), "1.250", "tulis `1250` atau `1,25`"),
        (Number(), "separuh", "tulis dengan koma"),
        (Flag(), "mungkin", "ya atau tidak"),
        (Day(), "1/4/2020", "tulis `1 April 2020` atau `4 Januari 2020`"),
        (AMOUNT, "850.00.000", "tulis angkanya lengkap, mis. 850000000"),
        (Choice(("barang", "konstruksi")), "brang", "`barang`"),
        (PERSON, None, "hapus kunci ini"),
        (Day(), "April 2020", "tulis mis. `2 April 2020`"),
    ],
)
def test_a_refusal_says_how_to_mend_it(shape: Shape, value: Any, remedy: str) -> None:
    _, (problem,) = read_shape(shape, node_from_python(value), None)
    assert remedy in problem.remedy


def test_the_report_on_a_hopeless_input_is_bounded() -> None:
    problems = problems_of(PERSON, {f"kunci{number}": 1 for number in range(50_000)})
    assert len(problems) == MAX_PROBLEMS + 1
    assert "masih ada kesalahan lain" in problems[-1]


def test_anything_is_read_as_it_is() -> None:
    assert read_shape(Anything(), node_from_python({"a": [1, None]}), None) == ({"a": [1, None]}, [])
