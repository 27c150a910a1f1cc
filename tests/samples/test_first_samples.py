"""The eight samples that a newcomer runs first: each ends in final papers, one of which states the outcome."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.samples.first.outcomes import OUTCOMES, assert_outcome
from tests.support.yaml_files import load_yaml

FOLDER = samples_directory() / "mulai"


def test_the_folder_holds_the_eight_samples() -> None:
    assert {path.stem for path in cases_in(FOLDER)} == OUTCOMES.keys()


@pytest.mark.parametrize("name", OUTCOMES)
def test_a_first_sample_ends_in_final_papers_that_state_its_outcome(
    name: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    status = main(["run", str(FOLDER / f"{name}.yaml"), "--json", "--final", "--out", str(tmp_path)])
    printed = capsys.readouterr()
    assert status == 0, printed.err
    assert_outcome(OUTCOMES[name], json.loads(printed.out), tmp_path)
    assert "tidak dapat dijalankan" not in printed.err


@pytest.mark.parametrize("name", OUTCOMES)
def test_a_first_sample_opens_with_a_sentence_that_fits_one_line(name: str) -> None:
    first_line = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8").splitlines()[0]
    assert first_line.startswith("# ")
    assert first_line.endswith(".")
    assert len(first_line) <= 100


@pytest.mark.parametrize("name", ["daftar-hitam-bersih", "daftar-hitam-ditolak"])
def test_the_blacklist_samples_leave_the_answer_to_their_list(name: str) -> None:
    case = load_yaml((FOLDER / f"{name}.yaml").read_text(encoding="utf-8"))
    assert case["daftar_hitam"]
    assert "masuk_daftar_hitam" not in case.get("fakta", {})


def test_a_terminal_lists_them_first_and_a_pipe_gets_paths(capsys, monkeypatch):
    assert main(["samples"]) == 0
    assert all(Path(line).is_file() for line in capsys.readouterr().out.splitlines())
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    assert main(["samples"]) == 0
    shown = capsys.readouterr().out
    assert max(shown.index(name) for name in OUTCOMES) < shown.index("tender-seleksi")
    assert len(shown.splitlines()) < 60
