"""A first rule file, written from the manual, loads after at most one round of errors."""

import re

import pytest

from pbj_rules import Engine, InputError, Office, RuleError
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.runtime.resources import rules_directory
from tests.engine.regulation.amendments.authoring import INPUTS, PERBUP, write_rules, write_template

TOY, NPWP, SUBMISSION = (
    (INPUTS / f"first-drafts/{name}.yaml").read_text(encoding="utf-8") for name in ("toy", "npwp", "submission")
)
# What the toy lacks: the key, by the line after which the author adds it.
TOY_LACKS = {
    "- sop: order": "judul",
    '- label: "1"': "kegiatan",
}
ORDER = {"kasus": "a", "sop": "order", "tanggal": "2026-03-02", "fakta": {"total": 1200, "years": 4}}
TWO_ROLES = "peran: [helpdesk, verifikator]"
MENDED_NPWP = NPWP.replace(TWO_ROLES, "peran: helpdesk, juga: [verifikator]")


def mend_toy():
    lines = []
    for line in TOY.splitlines():
        start = next((start for start in TOY_LACKS if start in line), "")
        if start:
            line += f"\n{' ' * (line.index('-') + 2)}{TOY_LACKS[start]}: Judul"
        lines.append(line)
    return "\n".join(lines)


def create_folder(home, **files):
    write_office(home / "kantor")
    write_rules(home / "kantor/aturan", **files)
    return home / "kantor"


def run_check(folder, capsys):
    status = main(["check", "--kantor", str(folder)])
    return status, " ".join("".join(capsys.readouterr()).split())


@pytest.mark.parametrize("load", [Engine.from_directory, Engine.default])
def test_the_first_round_names_all_that_the_toy_lacks(tmp_path, load):
    with pytest.raises(RuleError) as refusal:
        load(write_rules(tmp_path / "aturan", order=TOY))
    lines = TOY.splitlines()
    told = {lines[problem.line - 1]: problem.message for problem in refusal.value.problems}
    assert len(told) == len(TOY_LACKS)
    for start, key in TOY_LACKS.items():
        (message,) = [message for line, message in told.items() if start in line]
        assert f"`{key}`" in message
    assert "Node(" not in str(refusal.value)


@pytest.mark.parametrize("load", [Engine.from_directory, Engine.default])
def test_the_mended_toy_decides(tmp_path, load):
    engine = load(write_rules(tmp_path / "aturan", order=mend_toy()))
    assert engine.evaluate(ORDER).get_decision("discount").nilai == "granted"
    (question, *_) = engine.questions(ORDER | {"fakta": {}})
    assert "total" in question.pertanyaan.lower()


@pytest.mark.parametrize("is_in_office", [False, True])
def test_the_mended_toy_misquotes_nothing(tmp_path, is_in_office):
    own = write_rules(tmp_path / "aturan", order=mend_toy())
    folders = (rules_directory() / PERBUP, own) if is_in_office else (own,)
    assert quote_problems(load_regulation(*folders), *folders) == []


@pytest.mark.lama
def test_check_takes_one_round_for_the_toy(tmp_path, capsys):
    folder = create_folder(tmp_path, order=TOY)
    status, printed = run_check(folder, capsys)
    assert status != 0
    for lack in ("`order`", "`judul`", "`kegiatan`"):
        assert lack in printed
    assert "2 kesalahan" in printed

    write_rules(folder / "aturan", order=mend_toy())
    status, printed = run_check(folder, capsys)
    assert status == 0, printed
    assert "order.yaml" not in printed


@pytest.mark.parametrize(
    ("sop", "rules", "column"),
    [
        pytest.param("order", mend_toy(), "Pelaksana", id="without performers"),
        pytest.param("ubah-npwp", re.sub(r"kolom:\n(  - .*\n)+", "", MENDED_NPWP), "Helpdesk LPSE", id="with them"),
    ],
)
def test_a_table_without_columns_is_shown_printed_and_exported(tmp_path, monkeypatch, sop, rules, column):
    monkeypatch.setenv("PATH", "")  # without LibreOffice the rule book has no PDF
    folder = create_folder(tmp_path, tabel=rules)
    assert main(["sop", sop, "--kantor", str(folder)]) == 0
    write_rules(folder / "aturan", regulasi="id: sendiri\njudul: Aturan sendiri")
    options = ["--rules", str(folder / "aturan"), "--out", str(tmp_path / "keluaran")]
    assert main(["rulebook", *options]) == 0
    assert main(["export", "--format", "bpmn", *options]) == 0
    for suffix in ("bpmn", "svg"):
        (diagram,) = (tmp_path / "keluaran").rglob(f"*.{suffix}")
        assert column.split()[0] in diagram.read_text(encoding="utf-8")


def test_a_file_without_a_head_is_called_after_its_folder(tmp_path):
    engine = Engine.from_directory(write_rules(tmp_path / "Toko Kami", order=mend_toy()))
    assert (engine.regulation.id, engine.regulation.judul) == ("toko-kami", "Toko Kami")


def test_two_performers_as_a_list_are_told_of_juga(tmp_path):
    with pytest.raises(RuleError) as refusal:
        Engine.from_directory(write_rules(tmp_path / "aturan", npwp=NPWP))
    (problem,) = refusal.value.problems
    assert "`juga" in problem.remedy


def test_the_mended_npwp_table_gives_its_receipt(tmp_path):
    folder = create_folder(tmp_path, npwp=MENDED_NPWP, regulasi="id: lpse\njudul: SOP LPSE")
    write_template(folder / "naskah/tanda-terima-npwp.docx", "Berkas {{ pemohon.nama }} diterima.")
    case = {"kasus": "a", "sop": "ubah-npwp", "tanggal": "2026-03-02", "fakta": {"berkas_lengkap": True}}
    office = Office.open(folder)
    with pytest.raises(InputError) as refusal:
        office.prepare(case | {"pemohon": {"nama": "CV Rekaan"}})
    assert "`penyedia`" in refusal.value.problems[0].remedy

    prepared = office.prepare(case | {"penyedia": [{"nama": "CV Rekaan"}]})
    (receipt,) = prepared.render(prepared.result.get_decision("kelengkapan"))
    assert receipt.id == "tanda-terima-npwp"


def test_the_submission_table_loads_at_once_and_gives_its_letter(tmp_path):
    folder = create_folder(tmp_path, pengajuan=SUBMISSION)
    write_template(folder / "naskah/penugasan-pokja.docx", "Pokja ditugaskan.")
    case = {"kasus": "a", "sop": "pengajuan-lelang", "tanggal": "2026-03-02", "fakta": {"usulan_lengkap": True}}
    prepared = Office.open(folder).prepare(case)
    (letter,) = prepared.render(prepared.result.get_decision("usulan"))
    assert letter.id == "penugasan-pokja"


@pytest.mark.lama
def test_check_gives_the_submission_table_no_false_warning(tmp_path, capsys):
    folder = create_folder(tmp_path, pengajuan=SUBMISSION)
    write_template(folder / "naskah/penugasan-pokja.docx", "Pokja ditugaskan.")
    status, printed = run_check(folder, capsys)
    assert status == 0, printed
    assert "tidak dicatat naskah" not in printed
    assert "penugasan-pokja.docx" not in printed
