"""Cases as Arrow record batches: whatever shape a row has, it is answered as its case file is."""

from __future__ import annotations

import json
import pickle
import random
from collections.abc import Iterator
from datetime import datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pyarrow as pa
import pytest
from attrs import evolve
from pyarrow import parquet

from pbj_rules import Engine, Office
from pbj_rules.bulk import evaluate_batches
from pbj_rules.cli.main import main
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from tests.bulk.layouts import evaluate_as_batch
from tests.support.drawing import draw_case
from tests.support.trials import scale

CASE = {
    "kasus": "kuorum-kurang",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "paket": {"kode_rup": "23456789", "pagu": 12_000_000_000},
    "fakta": {"jumlah_peserta": 2, "jumlah_peserta_perpanjangan": 3, "jumlah_lulus": 3},
}
ANSWERS = pa.map_(pa.string(), pa.int64())
ROWS = {
    "keys of a case file": CASE,
    "the file as JSON": {"berkas": json.dumps(CASE)},
    "the file as bytes": {"berkas": json.dumps(CASE).encode()},
    "the file as a structure": {"kasus": CASE},
    "parts as JSON": {**CASE, "paket": json.dumps(CASE["paket"]), "fakta": json.dumps(CASE["fakta"])},
    "places, with the types of other systems": {
        "kasus": "kuorum-kurang",
        "sop": "prakualifikasi",
        "tanggal": datetime(2020, 4, 1),
        "paket.kode_rup": 23456789,
        "paket.pagu": Decimal("12000000000.00"),
        "fakta.jumlah_peserta": 2.0,
        "fakta.jumlah_peserta_perpanjangan": "3",
        "fakta.jumlah_lulus": 3,
        "fakta.hasil_sesuai": float("nan"),
        "fakta.ada_sanggah": None,
    },
}


def batch_of(*rows: dict[str, Any]) -> pa.RecordBatch:
    return pa.record_batch(
        {key: [row.get(key) for row in rows] for key in dict.fromkeys(key for row in rows for key in row)}
    )


def answers(batch: pa.RecordBatch) -> list[dict[str, Any]]:
    (answered,) = evaluate_batches([batch])
    return answered.to_pylist(maps_as_pydicts="strict")


@pytest.mark.parametrize("row", ROWS.values(), ids=ROWS)
def test_a_row_is_answered_as_its_case_file_is(engine: Engine, row: dict[str, Any]) -> None:
    (answer,) = answers(batch_of(row))
    assert answer == {
        "kasus": "kuorum-kurang",
        "status": "selesai",
        "keputusan": {
            "kuorum-peserta": "kurang",
            "kuorum-peserta-perpanjangan": "terpenuhi",
            "kuorum-lulus": "terpenuhi",
        },
        "hasil": engine.evaluate(CASE).to_json(),
    }


def test_an_amount_may_be_as_large_as_in_a_case_file(engine: Engine) -> None:
    package = {"jenis": "barang", "pagu": 10**15}
    (answer,) = answers(batch_of({**CASE, "paket": None, **{f"paket.{key}": value for key, value in package.items()}}))
    assert answer["hasil"] == engine.evaluate({**CASE, "paket": package}).to_json()


def test_facts_may_come_as_a_map(engine: Engine) -> None:
    facts = pa.array([CASE["fakta"]], ANSWERS)
    (answer,) = answers(batch_of({**CASE, "fakta": None}).set_column(4, "fakta", facts))
    assert answer["hasil"] == engine.evaluate(CASE).to_json()


def test_a_faulty_row_is_told_in_its_place_and_stops_none() -> None:
    no_day = {**CASE, "tanggal": "2020-04-31"}
    unknown = {**CASE, "kasus": "salah-ketik", "fakta.jumlah_pesreta": 2}
    first, *faulty, last = answers(batch_of(CASE, no_day, unknown, {"kasus": "kosong"}, CASE))
    assert first == last
    assert [(row["kasus"], row["status"], row["keputusan"]) for row in faulty] == [
        ("kuorum-kurang", None, None),
        ("salah-ketik", None, None),
        ("kosong", None, None),
    ]
    told = [json.loads(row["hasil"])["kesalahan"][0] for row in faulty]
    assert [(one["kode"], one["tempat"]) for one in told] == [
        ("bukan-tanggal", "tanggal"),
        ("fakta-tidak-dikenal", "fakta.jumlah_pesreta"),
        ("kunci-wajib-tidak-ada", ""),
    ]


def test_text_that_is_no_case_is_refused_row_by_row() -> None:
    rows = answers(batch_of({"berkas": json.dumps(CASE)}, {"berkas": "{"}, {"berkas": "[]"}, {"berkas": None}))
    assert [row["status"] for row in rows] == ["selesai", None, None, None]


def test_batches_are_answered_one_at_a_time_and_always_with_the_same_columns() -> None:
    taken = []

    def coming() -> Iterator[pa.RecordBatch]:
        for rows in ([CASE, CASE], [{"kasus": "kosong"}]):
            taken.append(len(rows))
            yield batch_of(*rows)
        yield batch_of({"berkas": ""}).slice(1)

    given = evaluate_batches(coming())
    first = next(given)
    assert taken == [2]
    rest = list(given)
    assert [batch.num_rows for batch in (first, *rest)] == [2, 1, 0]
    assert {batch.schema for batch in rest} == {first.schema}


def test_an_office_sent_to_another_machine_answers_by_its_own_rules(tmp_path: Path) -> None:
    (tmp_path / "aturan").mkdir()
    (tmp_path / "aturan" / "parameter.yaml").write_text("parameter: [{id: kuorum_peserta, nilai: 2}]", "utf-8")
    evaluate, office = pickle.loads(pickle.dumps((evaluate_batches, Office.open(tmp_path))))
    (answered,) = evaluate([batch_of(CASE)], office)
    assert dict(answered["keputusan"][0].as_py())["kuorum-peserta"] == "terpenuhi"


def test_what_is_asked_for_besides_stands_in_the_result() -> None:
    (answered,) = evaluate_batches([batch_of(CASE)], perbedaan=True, pemeriksaan=True)
    assert {"perbedaan", "pemeriksaan"} <= json.loads(answered["hasil"][0].as_py()).keys()


def test_pbj_batch_reads_rows_alike(tmp_path: Path) -> None:
    for number, row in enumerate(ROWS.values()):
        batch = batch_of(row, row)
        parquet.write_table(pa.table(batch), source := tmp_path / f"{number}.parquet")
        assert main(["batch", str(source), "--out", str(out := tmp_path / f"{number}.jsonl"), "--proses", "1"]) == 0
        assert out.read_text("utf-8").splitlines() == [answer["hasil"] for answer in answers(batch)]


@pytest.mark.parametrize("cases", [50, pytest.param(scale(1_000, 20_000), marks=pytest.mark.lama)])
def test_both_evaluators_and_the_bulk_path_give_the_same_bytes(engine: Engine, cases: int, tmp_path: Path) -> None:
    plain = Engine(engine.regulation, PlainEvaluator(), engine.templates, engine.regulations)
    rng = random.Random(20_200_318)
    drawn = []
    for number in range(cases):
        law = engine.regulations[rng.choice(list(engine.regulations))]
        drawn.append({**draw_case(law, rng.choice(list(law.sop)), rng), "kasus": f"acak-{number}", "regulasi": law.id})
    (tmp_path / "kasus.jsonl").write_text("".join(f"{json.dumps(case)}\n" for case in drawn), "utf-8")
    assert main(["batch", str(tmp_path / "kasus.jsonl"), "--out", str(tmp_path / "hasil.jsonl")]) == 0
    rows = batch_of(*({"berkas": json.dumps(case)} for case in drawn))
    lines = (tmp_path / "hasil.jsonl").read_text("utf-8").splitlines()
    for case, row, line in zip(drawn, answers(rows), lines, strict=True):
        assert engine.evaluate(case).to_json() == plain.evaluate(case).to_json()
        result = evaluate_as_batch(engine, case)
        assert result.to_json() == line
        is_told = any(finding.id == "jumlah-uang-tidak-wajar" for finding in result.pemeriksaan or ())
        if case.get("paket", {}).get("pagu") == 1 and not is_told:  # a table's amounts may be in millions
            *_, warning = json.loads(row["hasil"])["peringatan"]
            assert "di bawah Rp10.000" in warning
            result = evolve(result, peringatan=(*result.peringatan, warning))
        assert row["hasil"] == result.to_json()


@pytest.mark.parametrize(
    ("name", "answered", "is_evaluated"), [(123, "123", True), ("a\ud83d", "a\\ud83d", False), (["a"], None, False)]
)
def test_an_odd_name_stops_no_other_row(name: Any, answered: str | None, is_evaluated: bool) -> None:
    cases = [json.dumps(case) for case in (CASE, {**CASE, "kasus": name}, {**CASE, "kasus": name, "\ud83d": 1}, CASE)]
    (batch,) = evaluate_batches([pa.record_batch({"json": cases})])
    rows = batch.to_pylist()
    assert [row["kasus"] for row in rows] == [CASE["kasus"], answered, answered, CASE["kasus"]]
    assert [row["status"] is not None for row in rows] == [True, is_evaluated, False, True]
    assert all(json.loads(row["hasil"]) for row in rows)


def test_a_column_of_numbers_names_its_cases() -> None:
    for batch in (batch_of({**CASE, "kasus": 123}), batch_of({"berkas": {**CASE, "kasus": 123}})):
        assert [row["kasus"] for row in next(evaluate_batches([batch])).to_pylist()] == ["123"]


@pytest.mark.parametrize("zone", [None, "UTC"])
@pytest.mark.parametrize("is_nested", [False, True])
def test_nanoseconds_are_dropped(zone: str | None, is_nested: bool) -> None:
    moments = pa.array([1585706400000000000, 1585706400123456789], pa.timestamp("ns", zone))
    batch = pa.record_batch({"kasus": ["a", "a"], "sop": ["prakualifikasi"] * 2, "tanggal": moments})
    batch = pa.record_batch({"berkas": batch.to_struct_array()}) if is_nested else batch
    whole, fine = next(evaluate_batches([batch])).to_pylist()
    assert (fine, fine["status"]) == (whole, "menunggu")


def test_long_results_come_in_several_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    batch = batch_of(*({**CASE, "kasus": f"k{number}"} for number in range(5)))
    (whole,) = evaluate_batches([batch])
    monkeypatch.setattr("pbj_rules.bulk.arrow._MAX_CHARACTERS", 2 * len(whole["hasil"][0].as_py()))
    parts = list(evaluate_batches([batch]))
    assert [part.num_rows for part in parts] == [2, 2, 1]
    assert pa.Table.from_batches(parts).to_pylist() == whole.to_pylist()
