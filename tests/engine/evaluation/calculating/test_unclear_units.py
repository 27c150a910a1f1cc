"""An expression whose units fit is never called unclear. With one unit broken it always is."""

from decimal import Decimal
from random import Random

import pytest

from pbj_rules import InputError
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
    pin,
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
        result = pin(engine).evaluate(build_filled_case(sop))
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
    with pytest.raises(InputError) as refusal:
        office.evaluate(build_filled_case("hitung"))
    doubts = str(refusal.value)
    wrong = []
    for check in checks:
        if (f"`{check['id']}`" in doubts) != check["id"].startswith("rusak"):
            wrong.append((check["id"], check["bila"]))
    assert wrong == []


@pytest.mark.parametrize("rate", [1, 90])
def test_an_unclear_check_refuses_a_decision_as_it_does_the_case(tmp_path, rate):
    checks = [build_check("mahal", "harga kali tarif dibagi 100 > Rp5.000")]
    facts = [declare("harga", "rupiah"), declare("tarif", "persen")]
    office = open_office(
        tmp_path, fakta=facts, pemeriksaan=checks, sop=[build_sop("hitung", {"x": "tarif dari harga"})]
    )
    case = build_case(fakta={"harga": 1_000_000, "tarif": rate})
    with pytest.raises(InputError) as whole:
        office.evaluate(case)
    with pytest.raises(InputError) as alone:
        office.decide("hitung", case)
    assert alone.value.problems == whole.value.problems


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
    assert len(list_doubts(pin(engine).evaluate(build_case()))) == 1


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


MIXED = {
    "harga kali ppn dibagi 111": "dibagi 111%",
    "harga kali ppn dibagi 1200": "dibagi 12",
    "harga kali ppn dibagi 100": "100%",
    "harga kali 100 dibagi (100 + ppn)": "100%",
    "harga kali ppn dibagi (100 + ppn)": "100%",
    "harga kali (100 + ppn) dibagi 100": "100%",
    "30% kali tkdn + 70% kali volume": "tipe: persen",
    "Rp27.750.000 dibagi harga kali 100%": "kali 100`",
    "(hari kalender dari awal sampai akhir) dikurangi masa": "hari kerja dari",
    "awal + pelihara kali 2 hari": "`bulan`",
    "awal + pelihara hari": "`bulan`",
    "tkdn >= 25": "25%",
    "muatan > batas": "satuan:",
    "muatan + batas": "satuan:",
    "hari_pelihara": "memberi bulan",
    "bulan_berlalu": "padahal satuannya bulan",
    "lima": "dibagi 100",
    "porsi_persen": "hapus `kali 100`",
}
PLAIN = {
    "harga kali ppn dibagi 111%": 11_000_000,
    "10% dari harga dikurangi Rp11.000.000": 100_000,
    "1 dikurangi tkdn": Decimal("0.6"),
    "100% dikurangi tkdn": 60,
    "hari kalender dari awal sampai akhir": 20,
    "bagian": 40_000_000,
    "bagian_atas": 11_000_000,
}


@pytest.fixture(scope="module")
def reported(tmp_path_factory):
    """Return a function that gives the result of one of the expressions above."""
    parameters = [
        declare("ppn", "persen") | {"nilai": 11},
        declare("masa", "hari") | {"nilai": 10, "satuan": "hari kerja"},
        declare("pelihara", "jumlah") | {"nilai": 6, "satuan": "bulan"},
        declare("muatan", "jumlah") | {"nilai": 500, "satuan": "kg"},
        declare("batas", "jumlah") | {"nilai": 2, "satuan": "ton"},
    ]
    facts = [
        *(declare(name, "tanggal") for name in ("awal", "akhir")),
        declare("harga", "rupiah"),
        declare("tkdn", "persen"),
        declare("volume", "bilangan"),
        declare("hari_pelihara", "hari", "pelihara"),
        declare("bulan_berlalu", "jumlah", "hari dari awal sampai akhir") | {"satuan": "bulan"},
        declare("lima", "persen", "5"),
        declare("porsi_persen", "persen", "Rp11 dibagi harga kali 100"),
        declare("sepertiga", "bilangan", "4 dibagi 12"),
        declare("sebelas", "bilangan", "11 dibagi 12"),
        declare("bagian", "rupiah", "Rp120.000.000 kali sepertiga", "ke-bawah"),
        declare("bagian_atas", "rupiah", "Rp12.000.000 kali sebelas", "ke-atas"),
    ]
    texts = [*MIXED, *PLAIN]
    sops = [build_sop(f"s{number}", {"x": text}) for number, text in enumerate(texts)]
    engine = load_procedure(tmp_path_factory.mktemp("satuan"), parameter=parameters, fakta=facts, sop=sops)
    answers = {"harga": 111_000_000, "awal": "2026-09-01", "akhir": "2026-09-21", "tkdn": 40, "volume": "2,5"}
    return lambda text: get_results(engine.evaluate(build_case(f"s{texts.index(text)}", fakta=answers)))["x"]


@pytest.mark.parametrize(("text", "advice"), MIXED.items())
def test_a_reported_expression_is_refused_with_its_clear_spelling(reported, text, advice):
    with pytest.raises(InputError, match="tidak jelas") as refusal:
        reported(text)
    assert advice in str(refusal.value)


@pytest.mark.parametrize(("text", "value"), PLAIN.items())
def test_an_expression_with_one_reading_gives_it(reported, text, value):
    assert reported(text) == value


@pytest.mark.parametrize(
    "condition", ["harga dibagi pagu < 80", "pagu > masa", "pagu > harga + 10%", "harga kali ppn dibagi 111 > pagu"]
)
def test_a_reported_check_is_refused(tmp_path, condition):
    parameters = [declare("ppn", "persen") | {"nilai": 11}, declare("masa", "hari") | {"nilai": 10}]
    facts = [declare("harga", "rupiah"), declare("pagu", "rupiah")]
    rules = {"parameter": parameters, "fakta": facts, "sop": [build_sop("hitung", {"x": "harga + pagu"})]}
    office = open_office(tmp_path, pemeriksaan=[build_check("uji", condition)], **rules)
    with pytest.raises(InputError, match="pemeriksaan `uji` tidak jelas") as refusal:
        office.evaluate(build_case(fakta={"harga": 95_000_000, "pagu": 100_000_000}))
    assert "tipe: persen" not in str(refusal.value)
