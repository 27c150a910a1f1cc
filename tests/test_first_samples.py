"""The eight samples that a newcomer runs first: each ends in final papers, one of which states the outcome."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.documents.reading_word import highlighted, whole_text
from tests.yaml_files import load_yaml

FOLDER = samples_directory() / "mulai"


class Outcome(NamedTuple):
    """A decision with its value, and the paper and words that state it."""

    decision: str
    value: str
    paper: str
    sentence: str


OUTCOMES = {
    "kuorum-terpenuhi": Outcome(
        "kuorum-penawaran",
        "terpenuhi",
        "ba-evaluasi",
        "berjumlah 3 (tiga) penawaran, memenuhi jumlah paling sedikit 3 (tiga) penawaran",
    ),
    "kuorum-gagal": Outcome(
        "kuorum-penawaran-perpanjangan",
        "gagal",
        "ba-tender-gagal",
        "Setelah perpanjangan waktu terdapat 2 (dua) penawaran, tetap kurang dari 3 (tiga) penawaran",
    ),
    "pemenang-oleh-pokja": Outcome(
        "penetap-pemenang",
        "pokja",
        "ba-penetapan-pemenang",
        "sehingga pemenang ditetapkan oleh Kelompok Kerja Pemilihan",
    ),
    "pemenang-oleh-pa": Outcome(
        "penetap-pemenang",
        "pa-kpa",
        "ba-penetapan-pemenang",
        "sehingga pemenang ditetapkan oleh Pengguna Anggaran",
    ),
    "daftar-hitam-bersih": Outcome(
        "daftar-hitam",
        "tidak-masuk",
        "hasil-daftar-hitam",
        "CV Contoh Sembilan dengan NPWP 00.999.111.2-735.000 tidak masuk dalam daftar hitam",
    ),
    "daftar-hitam-ditolak": Outcome(
        "daftar-hitam",
        "masuk",
        "hasil-daftar-hitam",
        "CV Contoh Dua dengan NPWP 00.222.333.4-735.000 masuk dalam daftar hitam",
    ),
    "audit-30-hari": Outcome(
        "masa-audit",
        "default-30-hari",
        "surat-info-akun",
        "masa audit diberikan selama 30 (tiga puluh) hari",
    ),
    "audit-sesuai-surat-tugas": Outcome(
        "masa-audit",
        "sesuai-surat-tugas",
        "surat-info-akun",
        "14 September 2020 sampai dengan 13 November 2020",
    ),
}


def assert_outcome(outcome: Outcome, result: dict[str, Any], folder: Path) -> None:
    """Check the result of `pbj run --json --final` and the papers that it wrote to `folder`."""
    decided = {decision["id"]: decision["nilai"] for decision in result["keputusan"]}
    assert decided[outcome.decision] == outcome.value
    assert result["regulasi"] == "perbup-balangan-21-2020"
    assert result["status"] != "menunggu"
    assert result["pemeriksaan"] == []
    assert result["peringatan"] == []
    for file in folder.glob("*.docx"):
        assert highlighted(file.read_bytes()) == [], file.name
    (paper,) = folder.glob(f"*-{outcome.paper}.docx")
    assert outcome.sentence in whole_text(paper.read_bytes()).replace("\N{NO-BREAK SPACE}", " ")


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
