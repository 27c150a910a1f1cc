"""An expression whose units fit is never called unclear. With one unit broken it always is."""

from random import Random

import pytest

from tests.engine.evaluation.calculating.procedures import (
    ITEMS,
    build_branches,
    build_case,
    build_check,
    build_sop,
    declare,
    get_results,
    load_procedure,
    open_office,
)

SEEDS = [1, *[pytest.param(seed, marks=pytest.mark.lama) for seed in range(2, 11)]]
# Each unit has a fact, a parameter, a calculated fact and a column.
UNITS = {
    "persen": {"tipe": "persen"},
    "biasa": {"tipe": "bilangan"},
    "kerja": {"tipe": "hari", "satuan": "hari kerja"},
    "kalender": {"tipe": "hari", "satuan": "hari kalender"},
    "asing": {"tipe": "hari", "satuan": "HK"},
}
BREAKS = [
    ("persen", "biasa"),
    ("biasa", "persen"),
    ("kerja", "kalender"),
    ("kalender", "kerja"),
    ("kerja", "asing"),
    ("kalender", "asing"),
]
SPELLED = {
    "persen": "12,5%",
    "biasa": "80",
    "kerja": "(hari kerja dari 2026-12-01 sampai tanggal)",
    "kalender": "berlalu",  # written out, `hari dari` would count working days beside a name in those
}
FORMS = [
    "({} + {})",
    "({} dikurangi {})",
    "(terkecil {} dan {})",
    "(terbesar {} dan {})",
    "(selisih {} dan {})",
    "({} kali 2 + {})",
]
ROWS = "untuk setiap b dalam permintaan.butir"


def declare_names():
    facts = [declare("berlalu", "hari", "hari dari 2026-12-01 sampai tanggal")]
    parameters = []
    columns = []
    for unit, keys in UNITS.items():
        facts.append({"id": f"f_{unit}", **keys})
        facts.append(declare(f"t_{unit}", keys["tipe"], f"f_{unit} + p_{unit}"))
        parameters.append({"id": f"p_{unit}", "nilai": 3, **keys})
        columns.append({"id": f"k_{unit}", **keys})
    return {"fakta": facts, "parameter": parameters, "koleksi": [ITEMS | {"kolom": columns}]}


def build_filled_case(sop):
    return build_case(sop, [{f"k_{unit}": 4 for unit in UNITS}], fakta={f"f_{unit}": 5 for unit in UNITS})


def draw_name(random, unit):
    return f"{random.choice('fpt')}_{unit}"


def draw_value(random, unit):
    values = [draw_name(random, unit), draw_name(random, unit)]
    values.append(f"({random.choice(['jumlah', 'terbesar'])} b.k_{unit} {ROWS})")
    if unit in SPELLED:
        values.append(SPELLED[unit])
    return random.choice(values)


def draw_pattern(random, depth):
    """Return an expression with `{}` for each value."""
    if depth == 0:
        return "{}"
    return random.choice(FORMS).format(draw_pattern(random, depth - 1), draw_pattern(random, random.randrange(depth)))


def draw_pair(random, pattern, unit, other):
    """Return a pattern filled in one unit, and the same with one value in the other unit."""
    values = [draw_value(random, unit) for _ in range(pattern.count("{}"))]
    clear = pattern.format(*values)
    values[random.randrange(len(values))] = draw_value(random, other)
    return clear, pattern.format(*values)


def draw_truths(random, unit, other):
    sides = [draw_pattern(random, random.randint(1, 2)), draw_pattern(random, random.randrange(2))]
    random.shuffle(sides)
    return draw_pair(random, random.choice([" > ", " <= ", " = "]).join(sides), unit, other)


def list_doubts(result):
    return [warning for warning in result.peringatan if "tidak jelas" in warning]


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.sample(3)
def test_a_rule_is_unclear_exactly_if_a_unit_is_broken(seed, tmp_path):
    random = Random(seed)
    names = declare_names()
    sops = []
    written = {}

    def add(text, is_broken, condition="selain itu", result="1 + 1"):
        branches = [{"nilai": "pertama", "jika": condition, "hasil": {"x": result}}]
        if condition != "selain itu":
            branches.append({"nilai": "kedua", "jika": "selain itu"})
        sop = f"s{len(sops)}"
        sops.append(build_branches(sop, branches))
        written[sop] = (text, is_broken)

    for unit, other in BREAKS * 2:
        for is_broken, text in enumerate(draw_truths(random, unit, other)):
            add(text, is_broken, result=text)
        if UNITS[unit]["tipe"] == "hari":  # a branch refuses a percentage beside a plain number outright
            left, right = random.sample("fpt", 2)
            for is_broken, compared in enumerate([unit, other]):
                text = f"{left}_{unit} >= {right}_{compared}"
                add(text, is_broken, condition=text)
        for is_broken, text in enumerate(draw_pair(random, draw_pattern(random, random.randrange(3)), unit, other)):
            fact = f"h{len(sops)}"
            names["fakta"].append(declare(fact, UNITS[unit]["tipe"], text))
            add(f"{fact}: {text}, beside f_{unit}", is_broken, condition=f"{fact} > f_{unit}")
    for unit, other, word in [
        ("kerja", "kalender", "hari kerja"),
        ("kerja", "asing", "hari"),
        ("kalender", "asing", "hari"),
    ]:
        for sign in ("+", "dikurangi"):
            pattern = f"2025-06-02 {sign} {draw_pattern(random, random.randrange(2))} {word}"
            for is_broken, text in enumerate(draw_pair(random, pattern, unit, other)):
                add(text, is_broken, result=text)
    engine = load_procedure(tmp_path, sop=sops, **names)

    wrong = []
    for sop, (text, is_broken) in written.items():
        result = engine.evaluate(build_filled_case(sop))
        assert result.status == "selesai", text
        if bool(list_doubts(result)) != is_broken:
            wrong.append((text, list_doubts(result)))
    assert wrong == []


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.sample(3)
def test_an_own_check_is_unclear_exactly_if_a_unit_is_broken(seed, tmp_path):
    random = Random(seed)
    checks = []
    for unit, other in BREAKS * 3:
        clear, broken = draw_truths(random, unit, other)
        checks.append(build_check(f"jelas-{len(checks)}", clear))
        checks.append(build_check(f"rusak-{len(checks)}", broken))
    reading_all = build_sop("hitung", {"x": "berlalu"} | {unit: f"t_{unit}" for unit in UNITS})
    office = open_office(tmp_path, pemeriksaan=checks, sop=[reading_all], **declare_names())
    doubts = " ".join(list_doubts(office.evaluate(build_filled_case("hitung"))))
    wrong = []
    for check in checks:
        if (f"`{check['id']}`" in doubts) != check["id"].startswith("rusak"):
            wrong.append((check["id"], check["bila"]))
    assert wrong == []


def test_an_own_check_may_add_a_decimal_before_it_compares(tmp_path):
    checks = [build_check("boros", "liter + 0,5 > 12")]
    sops = [build_sop("hitung", {"x": "liter"})]
    office = open_office(tmp_path, fakta=[declare("liter", "bilangan")], pemeriksaan=checks, sop=sops)
    for litres, expected in (("11,5", []), ("11,6", ["boros"])):
        assert [finding.id for finding in office.check(build_case(fakta={"liter": litres}))] == expected


def test_an_unknown_unit_stays_unclear_through_a_calculated_fact(tmp_path):
    parameters = [declare("masa", "hari") | {"nilai": 10, "satuan": "HK"}]
    sops = [build_sop("hitung", {"x": "tanggal + lama hari"})]
    engine = load_procedure(tmp_path, parameter=parameters, fakta=[declare("lama", "hari", "masa + 2")], sop=sops)
    assert len(list_doubts(engine.evaluate(build_case()))) == 1


def test_days_between_dates_count_working_days_beside_a_period_in_those(tmp_path):
    sops = [build_sop("hitung", {"x": "(hari dari 2026-12-01 sampai tanggal) dikurangi p_kerja"})]
    result = load_procedure(tmp_path, sop=sops, **declare_names()).evaluate(build_case())
    assert (get_results(result), result.peringatan) == ({"x": 10}, ())


def test_a_factor_and_a_ratio_beside_a_percentage_are_clear(tmp_path):
    texts = [
        "Rp111 dibagi (1 + p_persen)",
        "Rp111 dibagi (100% + p_persen)",
        "Rp100 kali (1 dikurangi p_persen)",
        "f_biasa dibagi p_biasa >= p_persen",
        "Rp5 dibagi Rp7 >= 80%",
        "f_persen > 0",
        "tanggal + (p_kerja + 2) hari",
    ]
    results = {f"x{number}": text for number, text in enumerate(texts)}
    engine = load_procedure(tmp_path, sop=[build_sop("hitung", results)], **declare_names())
    result = engine.evaluate(build_filled_case("hitung"))
    assert result.status == "selesai"
    assert list_doubts(result) == []
