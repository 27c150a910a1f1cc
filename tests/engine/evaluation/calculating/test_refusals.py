"""What cannot be calculated is refused at loading, with its file and line."""

import re
import time

import pytest
import yaml

from pbj_rules import Engine, RuleError
from tests.engine.evaluation.calculating.procedures import (
    ITEMS,
    build_case,
    build_check,
    build_sop,
    declare,
    get_results,
    load_procedure,
    open_office,
    write_procedure,
)

INPUTS = [declare("uang", "rupiah"), declare("orang", "jumlah"), declare("lunas", "ya-tidak")]
ROWS = "b dalam permintaan.butir"
WORDS = ["dikurangi", "dibagi", "terkecil", "terbesar", "kali", "selisih", "jumlah", "banyaknya", "kerja", "sampai"]


def refuse(folder, **parts):
    """Return the first problem, and the line that it points to."""
    started = time.process_time()
    with pytest.raises(RuleError) as refusal:
        load_procedure(folder, **parts)
    assert time.process_time() - started < 3
    problem = refusal.value.problems[0]
    assert problem.file.endswith("hitung.yaml")
    lines = (folder / "hitung.yaml").read_text(encoding="utf-8").splitlines()
    return problem, lines[problem.line - 1]


def nest(pattern, times):
    text = "orang"
    for _ in range(times):
        text = pattern.format(text)
    return text


@pytest.mark.parametrize(
    "condition",
    [
        "uang < 80% dari paket.pagu",
        "uang kali orang > 100",
        "uang + 5 > 100",
        "(uang dikurangi 5) dibagi 2 > 1 dan lunas = ya",
        "tanggal + 10 hari > 2026-12-20",
        "hari kerja dari 2026-12-01 sampai tanggal > 10",
        f"ada {ROWS} dengan b.lembar > 1",
        f"banyaknya {ROWS} > 0",
        "ada p dalam penawar dengan (p.harga < paket.pagu)",
        'paket.perangkat_daerah = "Dinas Kesehatan"',
        'paket.nama memuat "Jum\'at"',
    ],
)
def test_a_condition_that_calculates_is_refused_with_a_fact_that_loads(condition, tmp_path):
    problem, line = refuse(tmp_path, fakta=INPUTS, sop=[build_sop("hitung", {}, condition)])
    assert "jika:" in line
    fact = yaml.safe_load(re.search(r"`(\{id: NAMA.*\})`", problem.remedy)[1].replace("NAMA", "syarat"))
    engine = load_procedure(tmp_path, fakta=[*INPUTS, fact], sop=[build_sop("hitung", {}, "syarat = ya")])
    package = {"pagu": 1000, "perangkat_daerah": "dinas kesehatan", "nama": "Pasar Jum'at"}
    case = build_case(items=[{"lembar": 2}], paket=package, fakta={"uang": 100, "orang": 2, "lunas": True})
    case["penyedia"] = [{"nama": "PT Contoh", "penawaran": {"harga": 900}}]
    assert engine.evaluate(case).keputusan[0].nilai == "benar"


FAULTS = [
    ("rupiah", "uang + orang", "satuannya bercampur"),
    ("rupiah", "uang + 5%", "satuannya bercampur"),
    ("rupiah", "terkecil uang dan orang", "satuannya bercampur"),
    ("rupiah", "selisih uang dan orang", "satuannya bercampur"),
    ("ya-tidak", "uang > orang", "satuannya bercampur"),
    ("rupiah", "uang kali uang", "tidak dikalikan dengan rupiah"),
    ("jumlah", "orang dibagi uang", "dibagi dengan rupiah"),
    ("rupiah", "orang kali 500", "tidak memberi rupiah"),
    ("rupiah", "uang dibagi uang", "tidak memberi rupiah"),
    ("jumlah", "uang kali 2", "tipe: rupiah"),
    ("tanggal", "orang + 1", "bukan `tanggal`"),
    ("rupiah", "uang > 5", "bukan `rupiah`"),
    ("ya-tidak", "orang memuat 3", "memuat"),
    ("jumlah", "orang + lunas", "tidak dapat dihitung"),
    ("jumlah", "orang dibagi 2", "pembulatan"),
    ("hari", "50% dari orang", "pembulatan"),
    ("jumlah", f"jumlah b.lembar dibagi 2 untuk setiap {ROWS}", "pembulatan"),
    ("tanggal", "tanggal + orang dibagi 2 hari", "pembulatan"),
    ("tanggal", "tanggal + 5", "`hari` atau `hari kerja`"),
    ("rupiah", "uang * 2", "`kali`"),
    ("jumlah", "orang kali 150.000", "memuat titik"),
    ("rupiah", "terkecil uang dan Rp5 kali 2", "tidak jelas"),
    ("jumlah", f"jumlah b.lembr untuk setiap {ROWS}", "b.lembar"),
    ("jumlah", f"banyaknya {ROWS} dengan b.bentuk = lisan", "lisan"),
    ("jumlah", "banyaknya b dalam uang", "bukan daftar"),
    ("jumlah", f"banyaknya {ROWS}, c dalam permintaan.butir, d dalam permintaan.butir", "paling banyak 2"),
    ("jumlah", "orang" + " + 1" * 600, "2000"),
    ("jumlah", nest("({})", 900), "terlalu dalam"),
    ("ya-tidak", nest("({})", 900) + " > 1", "terlalu dalam"),
    ("jumlah", nest("terkecil 1 dan ({})", 31), "terlalu dalam"),
    ("jumlah", "orang + 1000000000000001", "terlalu besar"),
    ("rupiah", "Rp1.000.000.000.000.001", "terlalu besar"),
    ("tanggal", "tanggal + 1000001 hari", "terlalu besar"),
    ("tanggal", "tanggal + 1001 hari kerja", "paling banyak 1000"),
]


@pytest.mark.parametrize(("kind", "text", "advice"), FAULTS, ids=[text[:40] for _, text, _ in FAULTS])
def test_a_faulty_calculation_is_refused_at_its_line(kind, text, advice, tmp_path):
    facts = [*INPUTS, declare("salah_hitung", kind, text)]
    problem, line = refuse(tmp_path, fakta=facts, sop=[build_sop("hitung", {"x": "salah_hitung"})])
    assert text in line
    assert problem.path.startswith(f"fakta[{len(facts)}]")
    assert advice in f"{problem.message} {problem.expected} {problem.remedy}"


@pytest.mark.parametrize("condition", ["orang > Rp5", "Rp5 < orang", "orang antara Rp5 dan Rp7", "Rp5 < tanggal"])
def test_a_condition_compares_an_amount_only_with_an_amount(condition, tmp_path):
    problem, line = refuse(tmp_path, fakta=INPUTS, sop=[build_sop("hitung", {}, condition)])
    assert condition in line
    assert "tanpa Rp" in problem.remedy


def test_a_calculation_within_the_stated_depth_loads(tmp_path):
    for number, pattern in enumerate(["({} + 1)", "terbesar 1 dan ({})", "terbesar ({}) dan 1"]):
        sops = [build_sop("hitung", {"x": nest(pattern, 14)})]
        engine = load_procedure(tmp_path / str(number), fakta=INPUTS, sop=sops)
        assert get_results(engine.evaluate(build_case(fakta={"orang": 5})))["x"] in (5, 19)


def test_a_regulation_without_facts_of_its_own_reads_the_day_and_the_package(tmp_path):
    sops = [build_sop("hitung", {"x": "paket.pagu", "y": "tanggal + masa hari"})]
    rules = write_procedure(tmp_path, parameter=[declare("masa", "hari") | {"nilai": 2}], sop=sops) / "hitung.yaml"
    rules.write_text(rules.read_text(encoding="utf-8").replace("fakta: []\n", ""), encoding="utf-8")
    result = Engine.from_directory(tmp_path).evaluate(build_case(paket={"pagu": 5}))
    assert get_results(result) == {"x": 5, "y": "2026-12-20"}


def test_a_result_that_may_be_a_fraction_is_a_decimal(tmp_path):
    engine = load_procedure(tmp_path, fakta=INPUTS, sop=[build_sop("hitung", {"x": "orang dibagi 2"})])
    for people, expected in ((5, "Decimal('2.5')"), (4, "2")):
        assert repr(get_results(engine.evaluate(build_case(fakta={"orang": people})))["x"]) == expected


@pytest.mark.parametrize("kind", ["jumlah", "bilangan"])
def test_a_condition_compares_a_percentage_only_with_a_percentage(kind, tmp_path):
    facts = [declare("capaian", kind), declare("sasaran", "persen")]
    problem, line = refuse(tmp_path, fakta=facts, sop=[build_sop("hitung", {}, "capaian >= sasaran")])
    assert "capaian >= sasaran" in line
    assert "tipe: persen" in problem.remedy


def test_a_circle_is_refused_with_its_facts(tmp_path):
    condition = declare("dua", "ya-tidak") | {"turunan": {"jika": "awal > 1"}}
    for facts in [
        [declare("awal", "jumlah", "awal + 1")],
        [declare("awal", "jumlah", "dua + 1"), declare("dua", "jumlah", "awal kali 2")],
        [declare("awal", "jumlah", f"banyaknya {ROWS} dengan dua = ya"), condition],
    ]:
        problem, line = refuse(tmp_path, fakta=facts, sop=[build_sop("hitung", {"x": "awal"})])
        assert re.search("turunan|nilai|jika", line)
        for fact in facts:
            assert fact["id"] in problem.message


def test_a_result_that_reads_its_own_decision_is_refused(tmp_path):
    facts = [declare("awal", "ya-tidak", "keputusan.hitung = benar")]
    problem, _ = refuse(tmp_path, fakta=facts, sop=[build_sop("hitung", {"x": "awal"})])
    assert "`keputusan.hitung` belum diputus" in problem.message


def test_a_condition_takes_rupiah_as_a_calculation_writes_them(tmp_path):
    for number, amount in enumerate(["Rp10.000", "Rp10000", "Rp10.000,00", "10000"]):
        engine = load_procedure(tmp_path / str(number), fakta=INPUTS, sop=[build_sop("hitung", {}, f"uang > {amount}")])
        results = [engine.evaluate(build_case(fakta={"uang": money})) for money in (10_000, 10_001)]
        assert [result.keputusan[0].nilai for result in results] == ["keliru", "benar"]
    for condition, advice in [("uang > Rp10.000,50", "tanpa sen"), ("orang > Rp5", "tanpa Rp")]:
        problem, _ = refuse(tmp_path, fakta=INPUTS, sop=[build_sop("hitung", {}, condition)])
        assert advice in problem.remedy


def test_a_faulty_list_is_refused_at_its_line(tmp_path):
    pages = {"id": "lembar", "tipe": "jumlah"}
    for change, written, advice in [
        ({"id": "butir"}, "id: butir", "permintaan.butir"),
        ({"id": "penawar"}, "id: penawar", "tanpa dinyatakan"),
        ({"id": "paket.pagu"}, "id: paket.pagu", "pakai nama lain"),
        ({"id": "fakta.butir"}, "id: fakta.butir", "pakai nama lain"),
        ({"id": "permintaan.isi.butir"}, "id: permintaan.isi.butir", ""),
        ({"kolom": []}, "kolom", ""),
        ({"kolom": [pages, {**pages}]}, "kolom", "dua kali"),
        ({"kolom": [pages | {"id": "ke"}]}, "id: ke", "nama kolom"),
        ({"kolom": [pages | {"tipe": "pilihan"}]}, "id: lembar", "`nilai:`"),
    ]:
        problem, line = refuse(tmp_path, koleksi=[ITEMS | change], sop=[build_sop("hitung", {})])
        assert written in line
        assert advice in f"{problem.message} {problem.expected} {problem.remedy}"


@pytest.mark.parametrize("sort", ["fakta", "parameter"])
def test_the_words_of_arithmetic_stay_usable_as_names(sort, tmp_path):
    names = []
    sops = []
    for word in WORDS:
        names.append(declare(word, "jumlah") | ({"nilai": 3} if sort == "parameter" else {}))
        results = {"nama": word, "hitung": f"{word} kali {word} dikurangi 1", "kecil": f"terkecil {word} dan 2"}
        results["total"] = f"jumlah b.lembar kali {word} untuk setiap {ROWS}"
        results["dua"] = f"{word} + (jumlah b.lembar untuk setiap {ROWS})"
        sops.append(build_sop(word, results, f"{word} > 2"))
    engine = load_procedure(tmp_path, sop=sops, **{sort: names})
    for word in WORDS:
        case = build_case(word, [{"lembar": 5}], fakta={word: 3} if sort == "fakta" else {})
        assert get_results(engine.evaluate(case)) == {"nama": 3, "hitung": 8, "kecil": 2, "total": 15, "dua": 8}


def test_the_words_of_arithmetic_stay_usable_as_columns_and_choices(tmp_path):
    columns = [{"id": "cara", "tipe": "pilihan", "nilai": WORDS}]
    sops = []
    for word in WORDS:
        columns.append({"id": word, "tipe": "jumlah"})
        total = f"jumlah b.{word} untuk setiap {ROWS} dengan b.cara = {word}"
        sops.append(build_sop(word, {"x": total, "y": f"cara salah satu dari [{word}]"}, f"cara = {word}"))
    choice = declare("cara", "pilihan") | {"nilai": WORDS}
    engine = load_procedure(tmp_path, koleksi=[ITEMS | {"kolom": columns}], fakta=[choice], sop=sops)
    items = [{"cara": word, word: number} for number, word in enumerate(WORDS)]
    for number, word in enumerate(WORDS):
        assert get_results(engine.evaluate(build_case(word, items, fakta={"cara": word}))) == {"x": number, "y": True}


def test_a_check_has_the_same_expressions(tmp_path):
    truths = [
        "paket.pagu dikurangi paket.hps = Rp100",
        "paket.pagu dibagi 3 kali 3 = paket.pagu",
        "(paket.pagu + paket.hps) dibagi 2 = Rp950",
        "(terkecil paket.pagu dan paket.hps) = Rp900",
        "(terbesar paket.pagu dan Rp1.000,01) > paket.pagu",
        "(terbesar p.harga untuk setiap p dalam penawar) = Rp800",
        "(jumlah p.harga untuk setiap p dalam penawar dengan p.harga < Rp800) = Rp700",
        f"(jumlah b.lembar untuk setiap {ROWS}) = 12",
        "tanggal + 10 hari kerja = 2027-01-07",
        "tanggal + 10 hari = 2026-12-28",
    ]
    checks = []
    for number, truth in enumerate(truths):
        for name, condition in ((f"uji-benar-{number}", truth), (f"uji-keliru-{number}", f"tidak ({truth})")):
            checks.append(build_check(name, condition))
    office = open_office(tmp_path, pemeriksaan=checks, sop=[build_sop("hitung", {})])
    case = build_case("hitung", [{"lembar": 5}, {"lembar": 7}], paket={"pagu": 1000, "hps": 900})
    case["penyedia"] = [{"nama": f"PT Contoh {price}", "penawaran": {"harga": price}} for price in (700, 800)]
    found = {finding.id for finding in office.check(case) if finding.id.startswith("uji-")}
    assert found == {f"uji-benar-{number}" for number in range(len(truths))}
