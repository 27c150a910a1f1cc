"""An author's mistake is named at the author's own file and line."""

import re
from pathlib import Path

import pytest

from pbj_rules import Engine, EvaluationError, Office, RuleError
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory
from tests.engine.regulation.amendments.authoring import (
    BY_HAND,
    FACT,
    HEADING,
    PERBUP,
    STEP,
    create_office,
    evaluate_example,
    list_warnings,
    load_frozen,
    load_rules,
    load_sample,
    write_template,
)
from tests.support.frozen_regulation import FROZEN

PARAMETER = "parameter:\n  - id: %s\n    nilai: %s\n"
CHANGE = PARAMETER % ("masa_audit_hari", 14)
ROW = 'sop: laporan-pemilihan\nbaris:\n  - label: "4"\n'
BRANCH = (
    ROW
    + """    keputusan:
      - id: pengesahan-laporan
        cabang:
          - {aturan: pengesahan-laporan-dikembalikan, %s}
"""
)
OVERLAP = BRANCH % "jika: laporan_disetujui = ya"
GAP = """sop: prakualifikasi
baris:
  - label: "9"
    keputusan:
      - id: kuorum-lulus
        cabang:
          - {aturan: kuorum-lulus-terpenuhi, jika: jumlah_lulus > kuorum_lulus}
"""
# The file, its text, the line and a word of the message.
MISTAKES = {
    "tab": ("parameter", "parameter:\n\t- {id: kuorum_penawaran, nilai: 2}\n", 2, "YAML"),
    "indent": ("parameter", "parameter:\n  - id: kuorum_penawaran\n   nilai: 2\n", 3, "YAML"),
    "id": ("parameter", PARAMETER % ("kuorum_penawran", 2), 2, "kuorum_penawaran"),
    "key": ("parameter", CHANGE.replace("nilai", "niali"), 3, "niali"),
    "word": ("parameter", PARAMETER % ("kuorum_penawaran", "dua"), 3, "dua"),
    "date": ("parameter", CHANGE + "    sejak: 2027-31-01\n", 4, "2027-31-01"),
    "twice": ("parameter", CHANGE + "  - {id: masa_audit_hari, nilai: 4}\n", 4, "dua kali"),
    "colon": ("a", ROW + "    kegiatan: Memeriksa: jika setuju\n", 4, "YAML"),
    "target": ("a", BRANCH % 'lanjut: "9"', 7, "9"),
    "fact": ("a", BRANCH % "jika: laporan_disetuji = tidak", 7, "laporan_disetujui"),
    "dated-row": ("a", ROW + "    sejak: 2027-01-01\n", 4, "berkas perubahan"),
    "dated-deadline": ("waktu", "tenggat: [{id: masa-sanggah, lama: 7, sejak: 2027-01-01}]", 1, "berkas perubahan"),
    "no-date": ("a", "dasar_hukum: Perbup 9/2020\n" + CHANGE, 1, "sejak"),
    "no-basis": ("a", "sejak: 2020-04-01\n" + CHANGE, 1, "dasar_hukum"),
    "no-day": ("a", HEADING.replace("2020-04-01", "besok") + CHANGE, 1, "besok"),
    "no-change": ("a", HEADING, 1, "tidak mengubah apa pun"),
}
MALFORMED = [
    "parametr: []",
    "parameter: 14",
    "parameter: {masa_audit_hari: 14}",
    "parameter: [masa_audit_hari]",
    "parameter: [{nilai: 14}]",
    "parameter: [{id: masa_audit, nilai: 14}]",
    "parameter: [{id: masa_audit_hari, nilai: 14, sejak: 2021-01-01}]",
    "parameter: [{id: masa_audit_hari, nilai: 14, dasar_hukum: [a, b]}]",
    "tenggat: [{id: masa-sanggah, lama: seminggu}]",
    "tenggat: [masa-sanggah]",
    "fakta: [{id: baru}]",
    "hapus: [masa-sanggah]",
    "sop: [tender-seleksi]",
    "sop: {tender-seleksi: []}",
    "sop: [{baris: [{label: 9z}]}]",
    "sop: [{sop: tender, hapus: ['3']}]",
    "sop: [{sop: tender-seleksi, hapus: ['77']}]",
    "sop: [{sop: tender-seleksi, baris: 5, hapus: ['3']}]",
    "sop: [{sop: tender-seleksi, baris: ['12']}]",
    "sop: [{sop: tender-seleksi, baris: [{label: 12z, kegiatan: Melapor, sebelum: '77'}]}]",
    "sop: [{sop: tender-seleksi, baris: [{label: 12z, kegiatan: Melapor, lanjut: '77'}]}]",
    "sop: [{sop: tender-seleksi, baris: [{label: '11', keputusan: [{id: jawaban-pa, cabang: [a]}]}]}]",
]


@pytest.mark.parametrize(("name", "text", "line", "word"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_is_refused_at_its_line(tmp_path, name, text, line, word):
    with pytest.raises(RuleError, match=word) as refusal:
        load_frozen(tmp_path, **{name: text})
    problem = refusal.value.problems[0]
    assert (problem.file, problem.line) == (str(tmp_path / f"{name}.yaml"), line)


def test_a_change_without_a_heading_applies_on_every_date(tmp_path):
    dated = load_frozen(tmp_path / "bertanggal", a=HEADING + CHANGE)
    undated = load_frozen(tmp_path / "selalu", a=CHANGE)
    assert undated.parameter["masa_audit_hari"].nilai == dated.parameter["masa_audit_hari"].nilai == 14
    assert len(undated.periode) == len(dated.periode) - 1


@pytest.mark.parametrize("text", MALFORMED)
def test_a_malformed_amendment_is_refused_at_its_line(tmp_path, text):
    with pytest.raises(RuleError) as refusal:
        load_rules(tmp_path, perubahan=f"{HEADING}{text}\n")
    assert {(Path(problem.file).name, problem.line) for problem in refusal.value.problems} == {("perubahan.yaml", 3)}


def test_an_amount_may_be_abbreviated(tmp_path):
    regulation = load_frozen(tmp_path, parameter=PARAMETER % ("ambang_pa_umum", "50 M"))
    assert regulation.parameter["ambang_pa_umum"].nilai == 50_000_000_000


@pytest.mark.parametrize(
    ("condition", "word"), [("paket.jenis = kontruksi", "kontruksi"), ("kontrak.nilia > paket.hps", "nilia")]
)
def test_a_misspelt_check_is_refused(tmp_path, condition, word):
    check = f"pemeriksaan: [{{id: baru, tingkat: salah, dasar: [naskah], bila: {condition}, pesan: Salah.}}]"
    with pytest.raises(RuleError, match=word) as refusal:
        get_parts(Office.open()).checks(load_rules(tmp_path, pemeriksaan=check)).prepare()
    assert refusal.value.problems[0].file == str(tmp_path / "pemeriksaan.yaml")


@pytest.mark.parametrize(("text", "word"), [(GAP, "celah"), (OVERLAP, "tumpang tindih")], ids=["gap", "overlap"])
def test_a_broken_decision_is_shown_with_a_case(tmp_path, text, word):
    regulation = load_frozen(tmp_path, a=text)
    warning = list_warnings(regulation, tmp_path)[-1]
    assert word in warning.message
    assert (warning.file, warning.line) == (str(tmp_path / "a.yaml"), 7)
    with pytest.raises(EvaluationError):
        evaluate_example(regulation, warning)


def test_a_hidden_output_and_an_unknown_duration_are_reported(tmp_path):
    output = "[{teks: Laporan, dokumen: laporan-pelaksanaan-pemilihan}, {teks: BAHP, dokumen: bahp}]"
    text = ROW + f"    output: {output}\n    waktu: secepatnya\n"
    hidden, duration = list_warnings(load_frozen(tmp_path, a=text), tmp_path)
    assert "`dokumen` menutupi `output`" in hidden.message
    assert "tidak dihitung" in duration.message
    assert (hidden.line, duration.line) == (4, 5)


def test_a_condition_reads_a_field_of_the_case(tmp_path):
    step = STEP.replace("sekda_setuju = ya", "paket.hps <= 500").replace("sekda_setuju = tidak", "paket.hps > 500")
    engine = Engine(load_rules(tmp_path, tender=step.replace('lanjut: "11"', 'lanjut: "12"')))
    case = load_sample("mulai/pemenang-oleh-pa")
    for amount, outcome in [(500, "setuju"), (501, "ditolak")]:
        case["paket"]["hps"] = amount
        assert engine.evaluate(case).get_decision("persetujuan-sekda").nilai == outcome
    del case["paket"]["hps"]
    assert [question.fakta for question in engine.questions(case)] == ["paket.hps"]


def test_a_misquotation_points_to_the_offices_file(tmp_path):
    regulation = load_frozen(tmp_path, a=BRANCH % "kutipan: bila ditolak dikembalikan")
    (problem,) = quote_problems(regulation, FROZEN, tmp_path)
    assert (problem.file, problem.line) == (str(tmp_path / "a.yaml"), 7)
    assert str(FROZEN) not in str(problem)


def test_the_tutorials_parameter_is_quoted_rightly(tmp_path):
    page = (Path(__file__).parents[4] / "docs/integration/own-rules.md").read_text(encoding="utf-8")
    files = dict(re.findall(r"# kantor/aturan/([\w-]+)\.yaml\n(.*?)```", page, re.DOTALL))
    for entry in re.findall(r"`(\{id: ambang_besar.*?)`", page):
        files["parameter"] = f"parameter: [{entry}]"
        files["fakta"] = files["fakta"].replace("> 1000000000", "> ambang_besar")
    regulation = load_rules(tmp_path, **files)
    assert regulation.parameter["ambang_besar"].baris
    assert list(map(str, quote_problems(regulation, rules_directory() / PERBUP, tmp_path))) == []


@pytest.mark.lama
def test_check_warns_of_what_loads_and_still_succeeds(tmp_path, capsys):
    office = create_office(tmp_path / "kantor", a=OVERLAP, b=GAP, perubahan=HEADING + FACT + STEP + BY_HAND)
    status = main(["check", "--kantor", str(get_parts(office).folder)])
    printed = " ".join("".join(capsys.readouterr()).split())
    assert status == 0, printed
    for words in ("celah", "tumpang tindih", "hukum nasional melompati", "perubahan aturan melompati", "Contoh kasus"):
        assert words in printed


@pytest.mark.lama
def test_check_names_only_the_broken_templates_beside_a_misquotation(tmp_path, capsys):
    tags = {
        "sppbj": "{{ nama_pakett }}",
        "spmk": "{{ nama_paket }",
        "bast": "{% if pagu %}",
        "hps": "{{ pagu | rupiyah }}",
    }
    office = create_office(tmp_path / "kantor", a=BRANCH % "kutipan: bila ditolak dikembalikan")
    for paper, tag in tags.items():
        write_template(get_parts(office).folder / f"naskah/{paper}.docx", tag)
    capsys.readouterr()
    assert main(["check", "--kantor", str(get_parts(office).folder)]) != 0
    printed = "".join(capsys.readouterr())
    assert set(re.findall(r"([\w-]+)\.(?:docx|yaml)", printed)) - {"profil"} == {"a", *tags}, printed
