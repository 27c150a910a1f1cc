"""`pbj run` and `pbj explain` name each decision's papers, and the hints can be pasted."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from tests.office.hosting.cases import FAILED, FAILURE, REROUTED, create_office
from tests.samples.first.edits import FOLDER

FAILED_TENDER = str(FOLDER / "kuorum-gagal.yaml")
HINT = re.compile(r"^(?:Alasan tiap baris|Naskah Word|Pertanyaan hukum nasional[^:]*): (.*)$", re.MULTILINE)


def write_case(file, case):
    file.write_text(json.dumps(case), "utf-8")
    return str(file)


def test_json_names_the_papers(capsys):
    assert main(["run", FAILED_TENDER, "--json"]) == 0
    decision = json.loads(capsys.readouterr().out)["keputusan"][-1]
    assert (decision["nilai"], decision["naskah"]) == ("gagal", [FAILURE])


def test_the_screen_names_the_papers(capsys):
    assert main(["run", FAILED_TENDER]) == 0
    assert re.search(rf"kuorum-penawaran-perpanjangan: gagal +{FAILURE}", capsys.readouterr().out)


def test_explain_names_the_papers(capsys):
    assert main(["explain", FAILED_TENDER]) == 0
    last_decision = capsys.readouterr().out.rpartition("◆")[2]
    assert re.search(rf"naskahnya +{FAILURE}", last_decision)


@pytest.mark.parametrize(
    ("case", "skipped", "written"),
    [(FAILED, FAILURE, 2), (REROUTED, "catatan-metode", 0)],
    ids=["beside-others", "alone"],
)
def test_a_final_run_shows_the_paper_that_it_left_out(tmp_path, capsys, case, skipped, written):
    file = write_case(tmp_path / "kasus.json", case)
    assert main(["run", file, "--final", "--out", str(tmp_path / "keluaran")]) == 0
    shown = "".join(capsys.readouterr())
    assert shown.count(f"isian.{skipped}") == 1
    assert len(list(tmp_path.glob("keluaran/**/*.docx"))) == written


@pytest.mark.posix
def test_each_hint_runs_with_the_same_file_and_office(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    create_office(tmp_path / "kantor kami")
    file = "tender (gagal) di Jum'at, dengan nama yang lebih panjang daripada satu baris layar & seterusnya.yaml"
    shutil.copy(FAILED_TENDER, file)
    assert main(["run", file, "--kantor", "kantor kami"]) == 0
    hints = [shlex.split(hint) for hint in HINT.findall(capsys.readouterr().out)]
    assert hints == [
        ["pbj", "explain", file, "--kantor", "kantor kami"],
        ["pbj", "run", file, "--kantor", "kantor kami", "--out", "keluaran"],
    ]
    for hint in hints:
        assert main(hint[1:]) == 0
    assert list(tmp_path.glob(f"keluaran/**/*{FAILURE}*.docx"))


def test_each_of_several_files_gets_its_own_hints(capsys):
    files = [FAILED_TENDER, str(FOLDER / "audit-30-hari.yaml")]
    assert main(["run", *files]) == 0
    explaining = [hint for hint in HINT.findall(capsys.readouterr().out) if " explain " in hint]
    assert len(explaining) == len(files)
    for hint, file in zip(explaining, files, strict=True):
        assert file in hint


@pytest.mark.posix
def test_a_hint_runs_where_pbj_is_not_on_the_path(tmp_path):
    program = Path(sys.executable).with_name("pbj")
    options = {"cwd": tmp_path, "env": {**os.environ, "PATH": str(tmp_path)}, "capture_output": True, "text": True}
    shown = subprocess.run([program, "run", FAILED_TENDER], check=True, **options).stdout
    hint = HINT.findall(shown)[0]
    explained = subprocess.run(["/bin/sh", "-c", hint], check=True, **options).stdout
    assert FAILURE in explained


def test_the_list_of_samples_starts_with_the_first_ones(capsys):
    assert main(["samples"]) == 0
    listed = capsys.readouterr().out.splitlines()
    assert {Path(line).parent.name for line in listed[:8]} == {"mulai"}
