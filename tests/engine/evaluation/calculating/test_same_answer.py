"""Every way of asking gives a case its own amount, and keeps it."""

import decimal
import json
import pickle
from decimal import Decimal

import pytest

from pbj_rules import Engine, Result
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_sop,
    declare,
    get_results,
    load_procedure,
    open_office,
)

BUDGETS = [1000, 2000, 1005, Decimal("1234.56"), 1000, 999_999_999_999]
TENTHS = [100, 200, Decimal("100.50"), Decimal("123.46"), 100, Decimal("99999999999.90")]
EXPECTED = {"utuh": BUDGETS, "persen": TENTHS, "fakta": TENTHS}
TOTAL = "jumlah b.lembar kali b.harga untuk setiap b dalam permintaan.butir"


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    facts = [declare("bagian", "rupiah", "10% dari paket.pagu"), declare("biaya", "rupiah", TOTAL)]
    results = {"x": "biaya", "batas": "tanggal + 10 hari kerja", "mahal": "biaya > Rp5", "n": "2 + 3"}
    sops = [
        build_sop("utuh", {"x": "paket.pagu"}),
        build_sop("persen", {"x": "10% dari paket.pagu"}),
        build_sop("fakta", {"x": "bagian"}, "bagian > 0"),
        build_sop("daftar", results),
        build_sop("langsung", {"x": TOTAL}),
    ]
    return open_office(tmp_path_factory.mktemp("kantor"), "kalender: {masuk: [2026-12-24]}\n", fakta=facts, sop=sops)


def run_batch(source, office):
    out = source.with_suffix(".hasil.jsonl")
    assert (
        main(["batch", str(source), "--out", str(out), "--proses", "1", "--kantor", str(get_parts(office).folder)]) == 0
    )
    lines = out.read_text(encoding="utf-8").splitlines()
    return [Result.from_dict(json.loads(line)) for line in lines]


def write_lines(file, cases):
    file.write_text("".join(json.dumps(case, default=str) + "\n" for case in cases), encoding="utf-8")
    return file


@pytest.mark.parametrize("sop", EXPECTED)
def test_a_decision_a_case_and_a_batch_give_each_budget_its_own_amount(sop, office, tmp_path):
    cases = [build_case(sop, paket={"pagu": budget}) for budget in BUDGETS]
    table = tmp_path / "tabel.csv"
    rows = [f"uji,{sop},2026-12-18,{budget}\n" for budget in BUDGETS]
    table.write_text("kasus,sop,tanggal,paket.pagu\n" + "".join(rows), encoding="utf-8")
    from_lines = run_batch(write_lines(tmp_path / "kasus.jsonl", cases), office)
    from_table = run_batch(table, office)
    for case, amount, line, row in zip(cases, EXPECTED[sop], from_lines, from_table, strict=True):
        whole = office.engine.evaluate(case)
        assert get_results(whole) == {"x": amount}
        assert office.decide(sop, case).hasil == {"x": amount}
        assert office.engine.decide(sop, case).hasil == {"x": amount}
        assert line.keputusan == whole.keputusan
        assert row.keputusan == whole.keputusan


@pytest.mark.parametrize("sop", ["daftar", "langsung"])
def test_cases_that_differ_only_in_a_cell_keep_their_own_amounts(sop, office, tmp_path):
    pages = [1, 2, 3, 1]
    cases = [build_case(sop, [{"lembar": number, "harga": 500}]) for number in pages]
    lines = run_batch(write_lines(tmp_path / "kasus.jsonl", cases), office)
    for case, number, line in zip(cases, pages, lines, strict=True):
        assert get_results(office.evaluate(case))["x"] == number * 500
        assert office.decide(sop, case).hasil["x"] == number * 500
        assert get_results(line) == get_results(office.evaluate(case))


def test_results_cases_and_engines_keep_their_values_when_stored(office):
    case = office.engine.read(build_case("daftar", [{"lembar": 3, "harga": Decimal("0.50"), "bentuk": "cetak"}]))
    expected = {"x": Decimal("1.50"), "batas": "2027-01-06", "mahal": False, "n": 5}
    result = office.engine.evaluate(case)
    stored_engine = pickle.loads(pickle.dumps(office.engine))
    copies = [
        Result.from_dict(result.to_dict()),
        Result.from_dict(json.loads(result.to_json())),
        pickle.loads(pickle.dumps(result)),
        office.engine.evaluate(pickle.loads(pickle.dumps(case))),
        office.engine.evaluate(case.to_dict()),
        stored_engine.evaluate(case),
    ]
    for copy in copies:
        assert copy == result
        assert copy.to_json() == result.to_json()
        for name, value in expected.items():
            assert repr(get_results(copy)[name]) == repr(value)


@pytest.mark.parametrize("traps", [[], [decimal.Inexact, decimal.Rounded, decimal.FloatOperation]])
def test_a_hosts_decimal_context_changes_nothing(traps, tmp_path):
    facts = [declare("uang", "rupiah"), declare("bagian", "rupiah", "12,345% dari uang + Rp1.000,01 dibagi 3")]
    sops = [build_sop("hitung", {"x": "bagian", "y": "pajak kali uang"}, "bagian > 152739")]
    parameters = [declare("pajak", "persen") | {"nilai": 111}]
    case = build_case(fakta={"uang": Decimal("1234567.89")})
    with decimal.localcontext(decimal.Context(prec=2, rounding=decimal.ROUND_DOWN, traps=traps)):
        load_procedure(tmp_path, parameter=parameters, fakta=facts, sop=sops)
        for evaluator in ("plain", "durable"):
            engine = Engine.from_directory(tmp_path, evaluator=evaluator)
            expected = {"x": Decimal("152740.74"), "y": Decimal("1370370.36")}
            assert get_results(engine.evaluate(case)) == expected
            assert engine.decide("hitung", case).hasil == expected
