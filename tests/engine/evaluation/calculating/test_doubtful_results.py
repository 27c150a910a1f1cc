"""An unclear rule is refused, and keeps its value for a stored package. Its clear spelling gives the right value."""

from decimal import Decimal
from pathlib import Path

import pytest

from pbj_rules import Engine, InputError
from tests.engine.evaluation.calculating.procedures import (
    build_branches,
    build_case,
    build_sop,
    declare,
    get_results,
    list_awaited,
    load_engines,
    load_procedure,
    open_office,
    pin,
)
from tests.engine.regulation.amendments.authoring import write_rules

INPUTS = Path(__file__).with_name("inputs")
BALANCE = [
    declare("anggaran", "rupiah"),
    declare("diminta", "rupiah"),
    declare("sisa", "rupiah", "anggaran dikurangi diminta"),
]
OVERSPENT = {"anggaran": 10_000_000, "diminta": 15_000_000}
BILL = {"butir": [{"uraian": "Lemari", "harga": 3_000_000}, {"uraian": "Kursi", "harga": 500_000}]}


@pytest.fixture
def load(tmp_path):
    """Load a file of `inputs`, with some texts replaced."""

    def load_input(name, replacements=None):
        text = (INPUTS / f"{name}.yaml").read_text("utf-8")
        for old, new in (replacements or {}).items():
            assert old in text
            text = text.replace(old, new)
        return Engine.from_directory(write_rules(tmp_path / "contoh", aturan=text))

    return load_input


def evaluate(engine, **parts):
    (sop,) = engine.regulation.sop
    case = build_case(sop, tanggal="2027-01-04", **parts)
    stored = pin(engine).evaluate(case)
    if unclear := [warning for warning in stored.peringatan if "tidak jelas" in warning]:
        with pytest.raises(InputError) as refusal:
            engine.evaluate(case)
        assert [problem.message for problem in refusal.value.problems] == unclear
    else:
        assert engine.evaluate(case) == stored
    return stored


def get_outcome(result):
    return result.keputusan[-1].nilai


def find_doubt(result, name):
    (doubt,) = [warning for warning in result.peringatan if f"{name} tidak jelas" in warning]
    return doubt


def test_a_percentage_beside_a_plain_number_is_unclear(load):
    result = evaluate(load("1-persen"), fakta={"bruto": 111_000_000, "capaian": 5})
    assert get_outcome(result) == "dibayar"
    assert get_results(result) == {"sebelum_ppn": Decimal("110878034.16")}
    assert "`100%`" in find_doubt(result, "`dpp`")
    assert "`tipe: persen`" in find_doubt(result, "`tercapai`")


def test_percentages_that_are_spelled_as_advised_give_the_price_before_tax(load):
    engine = load("1-persen", {"100 dibagi (100 +": "100% dibagi (100% +", "tipe: jumlah": "tipe: persen"})
    result = evaluate(engine, fakta={"bruto": 111_000_000, "capaian": 5})
    assert get_outcome(result) == "ditunda"
    assert get_results(result) == {"sebelum_ppn": 100_000_000}
    assert result.peringatan == ()


def test_arithmetic_after_a_filter_is_refused_with_both_readings(load):
    result = evaluate(load("2-dengan"), nota=BILL)
    assert get_results(result) == {"dipungut": 3_500_000}
    written = "jumlah b.harga untuk setiap b dalam nota.butir dengan b.harga > Rp2.000.000 kali 11%"
    readings = find_doubt(result, "`pungutan`").split("`")[3::2]
    for reading, amount in zip(readings, (3_500_000, 330_000), strict=True):
        clear = evaluate(load("2-dengan", {written: reading}), nota=BILL)
        assert get_results(clear) == {"dipungut": amount}
        assert clear.peringatan == ()


def test_calendar_days_beside_working_days_and_an_unknown_unit_are_unclear(load):
    result = evaluate(load("3-hari"), fakta={"diterima": "2027-01-04", "dijawab": "2027-01-18"})
    assert get_outcome(result) == "terlambat"
    assert get_results(result)["batas_jawab"] == "2027-01-19"
    assert get_results(result)["batas_singkat"] == "2027-01-14"
    assert "`hari kerja dari" in find_doubt(result, "`tepat-waktu`")
    assert "`masa_singkat` tidak dikenal" in find_doubt(result, "`batas_singkat` dari `jawab-terlambat`")


def test_working_days_that_are_spelled_as_advised_meet_the_deadline(load):
    engine = load("3-hari", {"hari dari diterima sampai": "hari kerja dari diterima sampai"})
    for day, outcome in (("2027-01-19", "tepat"), ("2027-01-20", "terlambat")):
        assert get_outcome(evaluate(engine, fakta={"diterima": "2027-01-04", "dijawab": day})) == outcome
    assert evaluate(engine, fakta={"diterima": "2027-01-04", "dijawab": "2027-01-18"}).peringatan == ()


def test_a_delay_in_calendar_days_is_added_as_calendar_days(load):
    result = evaluate(load("3-hari"), fakta={"diterima": "2027-01-04", "dijawab": "2027-02-18"})
    assert get_results(result)["hari_telat"] == 30
    assert get_results(result)["diperpanjang"] == "2027-03-20"


def test_a_match_inside_a_word_warns_if_it_is_the_only_one(load):
    engine = load("4-memuat")
    for names, is_warned in ((["Kemeja batik"], True), (["Meja rapat"], False), (["Kemeja batik", "Meja"], False)):
        result = evaluate(engine, pesanan_kantor={"barang": [{"uraian": name} for name in names]})
        assert get_outcome(result) == "mebel"
        assert ("`memuat kata`" in " ".join(result.peringatan)) is is_warned, names


def test_memuat_kata_matches_whole_words(load):
    engine = load("4-memuat", {'memuat "meja"': 'memuat kata "meja"'})
    outcomes = {"Kemeja batik": "lain", "Mejanya": "lain", "MEJA rapat": "mebel", "Kursi/meja, jati": "mebel"}
    for name, outcome in outcomes.items():
        result = evaluate(engine, pesanan_kantor={"barang": [{"uraian": name}]})
        assert (get_outcome(result), result.peringatan) == (outcome, ()), name


@pytest.mark.parametrize(
    ("written", "given", "is_warned"), [("A+", "A-", True), ("A+", "a+", False), ("PT. Maju", "PT Maju", False)]
)
def test_texts_that_match_only_without_their_signs_warn(written, given, is_warned, load):
    engine = load("4-memuat", {'memuat "meja"': f'= "{written}"'})
    result = evaluate(engine, pesanan_kantor={"barang": [{"uraian": given}]})
    assert get_outcome(result) == "mebel"
    assert ["tandanya diabaikan" in warning for warning in result.peringatan] == [True] * is_warned


def test_a_branch_that_does_not_hold_stops_nothing(load):
    engine = load("7-cabang")
    short = evaluate(engine, fakta={"panjar": 1_000_000, "terpakai": 1_200_000})
    assert (get_outcome(short), short.peringatan) == ("kurang-bayar", ())
    assert get_results(evaluate(engine, fakta={"panjar": 1_000_000, "terpakai": 800_000})) == {"kembali": 200_000}


def test_an_overspent_budget_is_short_whatever_is_typed(tmp_path):
    branches = [
        {"nilai": "cukup", "jika": "sisa >= 0"},
        {"nilai": "kurang", "jika": "sisa < 0", "hasil": {"x": "sisa"}},
    ]
    for engine in load_engines(tmp_path, fakta=BALANCE, sop=[build_branches("hitung", branches)]):
        result = evaluate(engine, fakta=OVERSPENT)
        assert (get_outcome(result), get_results(result), result.peringatan) == ("kurang", {"x": -5_000_000}, ())
        agreeing = evaluate(engine, fakta=OVERSPENT | {"sisa": -5_000_000})
        assert (get_outcome(agreeing), agreeing.peringatan) == ("kurang", ())
        differing = evaluate(engine, fakta=OVERSPENT | {"sisa": 0})
        assert get_outcome(differing) == "kurang"
        assert "`sisa`" in " ".join(differing.peringatan)


@pytest.mark.parametrize(
    ("condition", "is_warned"),
    [("sisa <= 1000", True), ("sisa <= 0", True), ("sisa < 0", False), ("sisa < -1000", False), ("sisa >= 0", False)],
)
def test_a_decision_on_a_negative_amount_warns_unless_a_branch_tests_for_it(condition, is_warned, tmp_path):
    branches = [{"nilai": "pertama", "jika": condition}, {"nilai": "kedua", "jika": "selain itu"}]
    engine = load_procedure(tmp_path, fakta=BALANCE, sop=[build_branches("hitung", branches)])
    result = evaluate(engine, fakta=OVERSPENT)
    assert result.status == "selesai"
    assert ["`sisa` kurang dari nol" in warning for warning in result.peringatan] == [True] * is_warned
    assert evaluate(engine, fakta={"anggaran": 5, "diminta": 5}).peringatan == ()


def test_a_negative_result_warns_as_an_amount_and_not_as_a_decimal(tmp_path):
    facts = [*BALANCE, declare("suhu", "bilangan")]
    sops = [build_sop("uang", {"x": "anggaran dikurangi diminta"}), build_sop("dingin", {"x": "suhu dikurangi 1"})]
    engine = load_procedure(tmp_path, fakta=facts, sop=sops)
    amount = engine.evaluate(build_case("uang", fakta=OVERSPENT))
    assert get_results(amount) == {"x": -5_000_000}
    assert "`x` kurang dari nol" in " ".join(amount.peringatan)
    decimal = engine.evaluate(build_case("dingin", fakta={"suhu": -3}))
    assert (get_results(decimal), decimal.peringatan) == ({"x": -4}, ())


def test_a_negative_for_which_no_branch_holds_makes_the_case_wait(tmp_path):
    branches = [{"nilai": "ada", "jika": "sisa > 0"}, {"nilai": "habis", "jika": "sisa = 0"}]
    for engine in load_engines(tmp_path, fakta=BALANCE, sop=[build_branches("hitung", branches)]):
        waiting = evaluate(engine, fakta=OVERSPENT)
        assert list_awaited(waiting) == ["sisa"]
        assert "kurang dari nol" in " ".join(waiting.peringatan)
        answered = evaluate(engine, fakta=OVERSPENT | {"sisa": 0})
        assert get_outcome(answered) == "habis"
        assert "`sisa`" in " ".join(answered.peringatan)


def test_working_days_in_a_year_with_only_local_holidays_are_asked_for(tmp_path):
    calendar = "kalender: {libur: {2028-04-10: Hari Jadi}}\n"
    office = open_office(tmp_path, calendar, sop=[build_sop("hitung", {"x": "tanggal + 1 hari kerja"})])
    result = office.engine.evaluate(build_case(tanggal="2028-08-16"))
    assert (result.status, [question.fakta for question in result.menunggu]) == ("menunggu", ["hasil-hitung-ya-x"])
    assert "kalender.libur" in " ".join(result.peringatan)
    assert office.engine.evaluate(build_case(tanggal="2026-08-14")).peringatan == ()
