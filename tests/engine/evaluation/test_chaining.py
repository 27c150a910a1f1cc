"""On random rule sets with chained facts, both evaluators agree with each other and with a naive fixpoint."""

import json
import operator
import random
from datetime import date
from decimal import Decimal

import pytest
from attrs import evolve

from pbj_rules import Engine
from pbj_rules.engine.analysis.nearest import why_not
from pbj_rules.engine.analysis.needs import missing
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from tests.support.programs import create_durable_evaluator

SIGNS = {"=": "eq", "!=": "ne", "<": "lt", "<=": "le", ">": "gt", ">=": "ge"}
WORDS = ["merah", "kuning", "hijau", "biru"]
DAYS = [date(2020, 4, day) for day in (1, 2, 3)]
# By name: its type, and the values that cases draw from.
GIVEN = {
    "setuju": ("ya-tidak", [True, False]),
    "lengkap": ("ya-tidak", [True, False]),
    "peserta": ("jumlah", [0, 1, 2, 3]),
    "lulus": ("jumlah", [0, 1, 2, 3]),
    "warna": ("pilihan", WORDS),
    "corak": ("daftar-pilihan", [[], WORDS[:1], WORDS[1:3], WORDS]),
    "tenggat": ("tanggal", DAYS),
    "paket.pagu": ("rupiah", [10**12 - 1, 10**12, Decimal("1000000000000.01")]),
}
ROWS = 4


def draw_test(rng, flags, decisions):
    """Return a simple condition: its text, the names that it reads, and a function of their values."""
    sign = rng.choice([*SIGNS])
    compare, words = getattr(operator, SIGNS[sign]), rng.sample(WORDS, 2)
    one, other = rng.sample(flags, 2)
    latest, truth = flags[-1], rng.random() < 0.5
    tests = [
        *[(f"{latest} = {'ya' if truth else 'tidak'}", [latest], lambda v: v[latest] is truth)] * 4,
        *[(f"{one} = ya", [one], lambda v: v[one])] * 3,
        (f"{one} != {other}", [one, other], lambda v: v[one] != v[other]),
        (f"peserta {sign} lulus", ["peserta", "lulus"], lambda v: compare(v["peserta"], v["lulus"])),
        (f"kuorum {sign} peserta", ["peserta"], lambda v: compare(2, v["peserta"])),
        (f"1 {sign} lulus", ["lulus"], lambda v: compare(1, v["lulus"])),
        (f"paket.pagu {sign} {10**12}", ["paket.pagu"], lambda v: compare(v["paket.pagu"], 10**12)),
        (f"tenggat {sign} {DAYS[1]}", ["tenggat"], lambda v: compare(v["tenggat"], DAYS[1])),
        (f"warna salah satu dari [{', '.join(words)}]", ["warna"], lambda v: v["warna"] in words),
        (f"corak memuat salah satu dari [{', '.join(words)}]", ["corak"], lambda v: bool({*words} & {*v["corak"]})),
        ("corak kosong", ["corak"], lambda v: not v["corak"]),
        ("ada catatan", [], lambda v: "catatan" in v),
        *((f"{name} = kena", [name], lambda v, name=name: v[name] == "kena") for name in decisions),
    ]
    return rng.choice(tests)


def draw_condition(rng, flags, decisions, depth=2):
    if not depth or rng.random() < 0.3:
        text, reads, holds = draw_test(rng, flags, decisions)
        return text, reads, lambda v: holds(v) if v.keys() >= {*reads} else None
    parts = [draw_condition(rng, flags, decisions, depth - 1) for _ in range(2)]
    word, decisive = rng.choice([("dan", False), ("atau", True)])
    negated = rng.random() < 0.3
    text = f"{'tidak ' if negated else ''}({f' {word} '.join(part[0] for part in parts)})"

    def settle(values):
        truths = [part[2](values) for part in parts]
        if decisive in truths:
            return decisive != negated
        return None if None in truths else decisive == negated

    return text, [name for part in parts for name in part[1]], settle


def draw_rules(rng):
    """Return derived facts by name, and for each row the conditions of its decision and of its paper."""
    derived, rows, flags, decisions = {}, [], ["setuju", "lengkap"], []
    for row in range(ROWS):
        for number in range(rng.randrange(1, 4)):
            derived[f"f{row}_{number}"] = draw_condition(rng, flags, decisions)
            flags = [*flags, f"f{row}_{number}"]
        rows.append((draw_condition(rng, flags, decisions, 1), draw_condition(rng, flags, decisions, 0)))
        decisions = [*decisions, f"keputusan.d{row}"]
    return derived, rows


def write_rules(folder, derived, rows, rng):
    facts = [
        {"id": name, "judul": name, "tipe": kind, "pertanyaan": "?", **({"nilai": WORDS} if "pilihan" in kind else {})}
        for name, (kind, _) in GIVEN.items()
    ]
    facts.append({"id": "catatan", "judul": "catatan", "tipe": "jumlah", "pertanyaan": "?", "wajib": False})
    facts += [
        {"id": name, "judul": name, "tipe": "ya-tidak", "turunan": {"jika": text, "kutipan": "x"}}
        for name, (text, _, _) in derived.items()
    ]
    rng.shuffle(facts)
    table = []
    for number, ((text, _, _), (paper, _, _)) in enumerate(rows):
        onward = {"lanjut": str(number + 2), "kutipan": "x"}
        branches = [
            {"aturan": f"d{number}-kena", "nilai": "kena", "jika": text, **onward},
            {"aturan": f"d{number}-bebas", "nilai": "bebas", "jika": f"tidak ({text})", **onward},
        ]
        table.append(
            {
                "label": str(number + 1),
                "kegiatan": "x",
                "keputusan": [{"id": f"d{number}", "judul": "x", "cabang": branches}],
                "dokumen": [{"id": "nota", "jika": paper, "kutipan": "x"}],
            }
        )
    table.append({"label": str(ROWS + 1), "kegiatan": "Selesai", "jenis": "selesai"})
    files = {
        "regulasi": {"id": "acak", "judul": "Acak"},
        "fakta": {"fakta": facts},
        "parameter": {"parameter": [{"id": "kuorum", "judul": "Kuorum", "nilai": 2, "tipe": "jumlah", "kutipan": "2"}]},
        "peran": {"peran": [{"id": "staf", "nama": "Staf"}]},
        "dokumen": {"dokumen": [{"id": "nota", "judul": "Nota", "jenis": "surat"}]},
        "uji": {"sop": "uji", "judul": "Uji", "kolom": [{"judul": "Staf", "peran": "staf"}], "baris": table},
    }
    folder.mkdir()
    for name, content in files.items():
        (folder / f"{name}.yaml").write_text(json.dumps(content))
    return folder


def walk_naively(derived, rows, given):
    """Return the decisions and the rows with a paper up to the first unknown, and all that is known by then."""
    values, decided, papers = dict(given), [], []

    def infer():
        while new := {
            name: holds(values)
            for name, (_, _, holds) in reversed(derived.items())
            if name not in values and holds(values) is not None
        }:
            values.update(new)

    for number, (decision, paper) in enumerate(rows):
        infer()
        if not values.keys() >= {*decision[1]}:
            return "menunggu", decided, papers, values
        decided.append("kena" if decision[2](values) else "bebas")
        values[f"keputusan.d{number}"] = decided[-1]
        infer()
        if not values.keys() >= {*paper[1]}:
            return "menunggu", decided, papers, values
        papers += [f"uji/{number + 1}"] * paper[2](values)
    return "selesai", decided, papers, values


def draw_case(rng):
    given = {name: rng.choice(values) for name, (_, values) in GIVEN.items() if rng.random() < 0.95}
    given |= {"catatan": 1} if rng.random() < 0.5 else {}
    package = {"pagu": given["paket.pagu"]} if "paket.pagu" in given else {}
    answers = {name: [value] for name, value in given.items() if "." not in name}
    return given, {"kasus": "a", "sop": "uji", "tanggal": "2020-04-01", "paket": package, "fakta": answers}


def load_engine(folder, evaluator):
    return Engine(Engine.with_regulations(folder, evaluator="plain").regulation, evaluator)


@pytest.mark.parametrize("seed", [*range(12), *(pytest.param(n, marks=pytest.mark.lama) for n in range(12, 300))])
def test_evaluators_agree_with_a_naive_fixpoint_in_any_order(tmp_path, seed):
    rng = random.Random(seed)
    derived, rows = draw_rules(rng)
    plain = load_engine(write_rules(tmp_path / "a", derived, rows, rng), PlainEvaluator())
    durable = load_engine(write_rules(tmp_path / "b", derived, rows, rng), create_durable_evaluator())
    for _ in range(40):
        given, case = draw_case(rng)
        status, decided, papers, values = walk_naively(derived, rows, given)
        result = plain.evaluate(case)
        assert (result.status, [one.nilai for one in result.keputusan]) == (status, decided)
        assert [one.baris for one in result.dokumen] == papers
        inferred = {item for step in result.jejak if step.jenis == "turunan" for item in step.kesimpulan.items()}
        assert inferred <= {(name, values.get(name)) for name in derived}
        assert {one.fakta for one in result.menunggu} <= GIVEN.keys() - given.keys()
        other = durable.evaluate(case)
        assert sorted(other.peringatan) == sorted(result.peringatan)
        assert evolve(other, versi=result.versi, peringatan=result.peringatan) == result


@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(n, marks=pytest.mark.lama) for n in range(2, 30))])
def test_missing_and_why_not_see_through_derived_facts(tmp_path, seed):
    rng = random.Random(seed)
    derived, rows = draw_rules(rng)
    engine = load_engine(write_rules(tmp_path / "a", derived, rows, rng), PlainEvaluator())
    given, case = draw_case(rng)
    while questions := engine.questions(case):
        given[questions[0].fakta] = rng.choice(GIVEN[questions[0].fakta][1])
        case = engine.answer(case, questions[0].fakta, given[questions[0].fakta])
    file = engine.read(case).to_dict()
    for name in [*file["fakta"].keys() - {"catatan"}]:
        without = {**file, "fakta": {key: value for key, value in file["fakta"].items() if key != name}}
        is_needed = walk_naively(derived, rows, {key: given[key] for key in given if key != name})[0] == "menunggu"
        assert (name in [one.fakta.id for one in missing(engine, without).kurang]) is is_needed
    for number, value in enumerate(walk_naively(derived, rows, given)[1]):
        other = "bebas" if value == "kena" else "kena"
        singles = ({**given, name: one} for name, (_, values) in GIVEN.items() for one in values if name != "corak")
        if any(walk_naively(derived, rows, one)[1][number] == other for one in singles):
            assert why_not(engine, case, f"d{number}={other}").perubahan == 1
