"""Draws cases, and stores them as data engineers do: in each layout, partitioned, and split into files at random."""

import json
from datetime import date, datetime, timedelta, timezone
from itertools import pairwise

import pyarrow as pa
from pyarrow import parquet

from pbj_rules import InputError, Office
from pbj_rules.bulk.evaluating import has_sanctioned_bidder
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.model import get_parts
from tests.support.drawing import draw_answer, draw_case

OFFICE = Office.open()
WITA = timezone(timedelta(hours=8))  # the zone of the shipped office


def draw_cases(engine, count, rng):
    """Return cases in which a fact has one type. Some choose the national law, and a few are refused."""
    regulation = engine.regulation
    cases = []
    for number in range(count):
        case = draw_case(regulation, rng.choice(list(regulation.sop)), rng)
        day = date.fromisoformat(case["tanggal"])
        case["fakta"] = {name: draw_answer(regulation.fakta[name], day, rng) for name in case["fakta"]}
        case["kasus"] = f"k{number:05}"
        if rng.random() < 0.3:
            case["regulasi"] = "berlaku"
        if rng.random() < 0.03:
            case["paket"] = {"pagu": -5}
        cases.append({key: value for key, value in case.items() if value})
    return cases


def as_structs(case):
    midnight = datetime.fromisoformat(case["tanggal"]).replace(tzinfo=WITA)
    return {**case, "tanggal": midnight}


def as_paths(case):
    facts = {f"fakta.{name}": answer for name, answer in case.get("fakta", {}).items()}
    others = {key: value for key, value in case.items() if key != "fakta"}
    return dict(values_at_places(others)) | facts


def as_json(case):
    stored = {key: value for key, value in case.items() if key != "regulasi"}
    return {"id": int(case["kasus"][1:]), "berkas": json.dumps(stored), "regulasi": case.get("regulasi")}


LAYOUTS = {"paths": as_paths, "structs": as_structs, "json": as_json}


def build_table(rows):
    names = dict.fromkeys(name for row in rows for name in row)
    return pa.table({name: [row.get(name) for row in rows] for name in names})


def split_table(table, parts, rng):
    cuts = sorted(rng.randrange(table.num_rows + 1) for _ in range(parts - 1))
    return [table[start:end] for start, end in pairwise([0, *cuts, table.num_rows])]


def write_folder(folder, cases, layout, rng):
    """Write files that lack their empty columns, with INT96 timestamps and Spark's markers."""
    table = build_table([LAYOUTS[layout](case) for case in cases]).drop_columns("regulasi")
    keys = [(case["tanggal"][:4], case.get("regulasi", "__HIVE_DEFAULT_PARTITION__")) for case in cases]
    for year, law in sorted(set(keys)):
        partition = folder / f"tahun={year}" / f"regulasi={law}"
        partition.mkdir(parents=True)
        rows = table.filter([key == (year, law) for key in keys])
        for number, part in enumerate(split_table(rows, 3, rng)):
            empty = [name for name in part.column_names if 0 < part.num_rows == part[name].null_count]
            file = partition / f"part-{number}.parquet"
            parquet.write_table(
                part.drop_columns(empty), file, use_deprecated_int96_timestamps=True, store_schema=False
            )
    (folder / "_SUCCESS").touch()
    (folder / "._SUCCESS.crc").write_bytes(b"crc")


def summarize(line):
    """Return a result without its warnings, which say how a row was read; of a refusal, its case."""
    result = json.loads(line)
    if "kesalahan" in result:
        return {"kasus": result["kasus"]}
    return {key: value for key, value in result.items() if key != "peringatan"}


def evaluate_as_batch(engine, case):
    """Return a case's result. As in a batch, it is checked if a bidder is or may be sanctioned."""
    if has_sanctioned_bidder(get_parts(OFFICE), engine.read(case)):
        return OFFICE.evaluate(case, perbedaan=False)
    return engine.evaluate(case)


def evaluate_alone(engine, case):
    try:
        return summarize(evaluate_as_batch(engine, case).to_json())
    except InputError:
        return {"kasus": case["kasus"]}


def sort_results(lines):
    return sorted(map(summarize, lines), key=lambda result: result["kasus"])
