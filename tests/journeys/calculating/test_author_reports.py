"""`pbj check`, `pbj prove` and `pbj test` tell an author what went wrong, once and by name."""

import json

import pytest

from pbj_rules import Office, RuleError
from pbj_rules.cli.init import write_office
from pbj_rules.documents.checks import reading
from pbj_rules.documents.fields.template_folder import SHIPPED
from tests.engine.regulation.amendments.authoring import LAWS, load_rules, load_sample
from tests.journeys.calculating.offices import INPUTS, build_claim, write_files, write_small_office

BANDS = """parameter: [{id: p, tipe: rupiah, nilai: 50000000}, {id: q, tipe: rupiah, nilai: 500000000}]
fakta: [{id: x, tipe: rupiah}, {id: ganda, tipe: rupiah, turunan: {nilai: x kali 2}}]
sop:
  - sop: s
    judul: Pita
    baris:
      - label: "1"
        kegiatan: Memilih
        keputusan: [{id: d, %s}]
"""
THREE_BANDS = "cabang: [{nilai: a, jika: x <= p}, {nilai: b, jika: x > p dan x <= q}, {nilai: c, jika: x > q}]"
ONE_BAND = "cabang: [{nilai: a, jika: selain itu}]"
# The file, and the line of the name.
CLASHES = {
    "list": ((INPUTS / "clashing-list.yaml").read_text("utf-8"), 3),
    "field": ("isian_kasus:\n  - {id: kontrak.catatan, judul: Catatan, tipe: teks}\n", 2),
    "fact": ("fakta:\n  - {id: kontrak, judul: Kontrak, tipe: ya-tidak}\n", 2),
    "parameter": ("parameter:\n  - {id: kontrak, judul: Kontrak, tipe: jumlah, nilai: 1}\n", 2),
    "element": ("parameter:\n  - {id: p, judul: Batas, tipe: jumlah, nilai: 1}\n", 2),
    "role": ("peran:\n  - {id: kontrak, nama: Pejabat Kontrak}\n", 2),
}


def write_shipped_office(folder, rules):
    write_office(folder)
    return write_files(folder, {"aturan/sendiri.yaml": rules})


@pytest.mark.parametrize(("rules", "line"), CLASHES.values(), ids=CLASHES)
def test_a_name_that_clashes_gives_one_error_at_its_line(rules, line, pbj, tmp_path):
    folder = write_shipped_office(tmp_path / "kantor", rules)
    case = load_sample("mulai/pemenang-oleh-pokja")
    for method in (Office.evaluate, Office.render):
        with pytest.raises(RuleError) as refusal:
            method(Office.open(folder), case)
        (problem,) = refusal.value.problems
        assert (problem.file, problem.line) == (str(folder / "aturan/sendiri.yaml"), line)
        assert problem.kode == "nama-bertabrakan"
    printed = pbj("check", "--kantor", folder, status=2)
    assert f"sendiri.yaml:{line}" in printed
    assert " 1 kesalahan" in printed


def test_a_list_that_hides_a_templates_name_gives_one_error_at_its_line(pbj, tmp_path):
    rules, line = CLASHES["list"]
    folder = write_shipped_office(tmp_path / "kantor", rules.replace("kontrak.termin", "belanja.butir"))
    printed = pbj("check", "--kantor", folder, status=2)
    assert f"sendiri.yaml:{line}" in printed
    assert " 1 kesalahan" in printed


def test_the_check_names_the_paper_that_a_changed_actor_does_not_sign(pbj, tmp_path):
    rules = "sejak: 2020-01-02\ndasar_hukum: Perbup 11/2020\n"
    rules += "sop: [{sop: tender-seleksi, baris: [{label: '12', pelaksana: {peran: kepala-ukpbj}}]}]"
    printed = pbj("check", "--kantor", write_shipped_office(tmp_path / "kantor", rules))
    assert "pelaksana baris tender-seleksi/12 menjadi `kepala-ukpbj`" in printed
    assert "penanda tangan naskah `pengumuman-pemenang`" in printed


def test_own_bands_are_proved_at_the_values_of_their_parameters(pbj, tmp_path):
    sound = write_small_office(tmp_path / "urut", BANDS % THREE_BANDS)
    assert "TUMPANG" not in pbj("prove", "--kantor", sound)
    crossed = write_small_office(tmp_path / "silang", BANDS.replace("500000000", "5000000") % THREE_BANDS)
    assert "TUMPANG" in pbj("prove", "--kantor", crossed, status=1)


def test_the_check_warns_of_a_shadowed_branch_and_fails_for_an_unclear_result(pbj, tmp_path):
    branches = "pilih: pertama, cabang: [{nilai: b, jika: x <= q}, {nilai: a, jika: x <= p}, "
    branches += "{nilai: c, jika: selain itu, hasil: {dpp: x kali 100 dibagi (100 + 11%)}}]"
    printed = pbj("check", "--kantor", write_small_office(tmp_path / "kantor", BANDS % branches), status=2)
    assert "cabang `d-a` tidak pernah berlaku" in printed
    assert printed.count("tidak pernah berlaku") == 1
    assert printed.count("hasil `dpp` dari `d-c` tidak jelas") == 1
    assert "`100%`" in printed


def test_a_gap_hides_no_other_case(pbj, tmp_path):
    branches = "cabang: [{nilai: a, jika: x < 5}, {nilai: b, jika: x > 5}]"
    folder = write_small_office(tmp_path / "kantor", BANDS % branches)
    files = {"harapan.yaml": ""}
    for name, amount in (("batas", 5), ("lain", 9), ("tepat", 1)):
        files[f"{name}.yaml"] = json.dumps(build_claim("s", x=amount))
        files["harapan.yaml"] += f"{name}: {{keputusan: {{d: a}}}}\n"
    cases = write_files(tmp_path / "kasus", files)
    printed = pbj("test", cases, "--kantor", folder, status=1)
    for verdict, name in (("BERBEDA", "batas"), ("BERBEDA", "lain"), ("SESUAI", "tepat")):
        assert f"{verdict} {cases / name}.yaml" in printed
    assert "diharapkan a, ternyata b" in printed
    report = json.loads(pbj("test", cases, "--kantor", folder, "--json", status=1))
    assert [case["sesuai"] for case in report["kasus"]] == [False, False, True]


def test_a_case_can_expect_a_calculated_fact(pbj, tmp_path):
    branches = "cabang: [{nilai: a, jika: ganda < 5}, {nilai: b, jika: selain itu}]"
    folder = write_small_office(tmp_path / "kantor", BANDS % branches)
    cases = write_files(tmp_path / "kasus", {"dua.yaml": json.dumps(build_claim("s", x=2))})
    for expected, status, shown in (
        ("ganda: 4", 0, "SESUAI"),
        ("ganda: 5", 1, "fakta ganda: diharapkan 5, ternyata 4"),
        ("gandaa: 4", 2, "`ganda`"),
    ):
        write_files(cases, {"harapan.yaml": f"dua: {{fakta: {{{expected}}}}}"})
        assert shown in pbj("test", cases, "--kantor", folder, status=status)


@pytest.mark.parametrize("law", LAWS)
def test_no_shipped_rule_or_check_is_unclear(law, tmp_path, monkeypatch):
    monkeypatch.setattr(reading, "is_shipped_file", lambda _: False)
    regulation = load_rules(tmp_path, law)
    checks = reading.read_checks(regulation, SHIPPED.fields, SHIPPED.definitions)  # not through the cache
    assert checks.findings
    assert dict(regulation.unclear) == {}
    assert checks.unclear == ()


@pytest.mark.parametrize("write", [write_shipped_office, write_small_office])
def test_an_error_counts_the_entries_of_its_own_file(write, pbj, tmp_path):
    folder = write(tmp_path / "kantor", BANDS.replace("p,", "bawah,").replace("q,", "atas,") % ONE_BAND)
    write_files(folder, {"aturan/z.yaml": "fakta:\n  - {id: lebar, tipe: bilangan}\n  - {id: tinggi, tipe: bilanga}"})
    printed = pbj("check", "--kantor", folder, status=2)
    assert "z.yaml:3: fakta[2].tipe: `bilanga` tidak dikenal" in printed
    assert " 1 kesalahan" in printed
