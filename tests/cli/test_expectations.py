"""``pbj test`` tells where cases do not give what ``harapan.yaml`` expects, and helps to write it."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import DEFAULT_REGULATION, cases_in, rules_directory, samples_directory
from tests.support.spoiling import reword

FAILED = "gagal-dua-peserta-setelah-perpanjangan"
EXPECTED = f"""\
{FAILED}:
  status: gagal
  jalur: 1-7 10 12
  keputusan:
    kuorum-peserta: kurang
    kuorum-peserta-perpanjangan: gagal
"""


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder of one's own with one case and what is expected of it."""
    monkeypatch.chdir(tmp_path)
    made = tmp_path / "kasus"
    made.mkdir()
    shutil.copy(samples_directory() / "prakualifikasi" / f"{FAILED}.yaml", made)
    (made / "harapan.yaml").write_text(EXPECTED, encoding="utf-8")
    return made


def test_the_shipped_samples_are_run_where_no_folder_is_named(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["test"]) == 0
    number = len(cases_in(samples_directory()))
    assert capsys.readouterr().out == f"{number} kasus, semuanya memberi hasil yang diharapkan.\n"


def test_what_differs_is_told_with_its_row_and_its_line_the_cause_first(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    reword(folder / "harapan.yaml", ("status: gagal", "status: selesai"), ("1-7 10 12", "1-6 8-9 11-12"))
    reword(folder / "harapan.yaml", ("peserta: kurang", "peserta: terpenuhi"))
    assert main(["test", "kasus"]) == 1
    shown = capsys.readouterr().out
    assert (
        shown
        == f"""\
BERBEDA  kasus/{FAILED}.yaml
  Peserta tetap dua setelah perpanjangan, maka kualifikasi gagal dan PPK menerima laporannya (baris 10). Baris
  7 huruf b: "Jika peserta tetap kurang dari 3 maka kualifikasi dinyatakan gagal".
  prakualifikasi/6  keputusan kuorum-peserta: diharapkan terpenuhi, ternyata kurang (harapan.yaml:5)
  prakualifikasi/6  sesudahnya: diharapkan prakualifikasi/8, ternyata prakualifikasi/7 (harapan.yaml:3)
  prakualifikasi/12  status: diharapkan selesai, ternyata gagal (harapan.yaml:2)

1 kasus: 1 berbeda.
"""
    )


def test_a_case_without_expectation_is_shown_with_the_entry_that_one_may_paste(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (folder / "harapan.yaml").unlink()
    assert main(["test", "kasus"]) == 1
    shown = capsys.readouterr().out
    assert f"\n\n{EXPECTED}\n" in shown
    assert "1 kasus: 1 belum punya harapan." in shown


@pytest.mark.parametrize(
    "sample",
    [
        "proses-utama/setiap-putaran-dijalani",
        "registrasi-auditor/masa-audit-mendahului-tanggal-kasus",
        "tender-seleksi/jenis-dan-pagu-paket-belum-diisi",
    ],
)
def test_the_entry_offered_expects_what_the_case_gives(
    folder: Path, sample: str, capsys: pytest.CaptureFixture[str]
) -> None:
    shutil.copy(samples_directory() / f"{sample}.yaml", folder)
    assert main(["test", "kasus"]) == 1
    entry = capsys.readouterr().out.split("\n\n", 1)[1].rpartition("\n\n")[0]
    (folder / "harapan.yaml").write_text(f"{EXPECTED}\n{entry}\n", encoding="utf-8")
    assert main(["test", "kasus"]) == 0


def test_only_what_is_stated_is_compared(folder: Path) -> None:
    (folder / "harapan.yaml").write_text(f"{FAILED}: {{dokumen: {{ba-pembuktian: 0}}}}\n", encoding="utf-8")
    assert main(["test", "kasus"]) == 0
    (folder / "harapan.yaml").write_text(f"{FAILED}: {{dokumen: {{ba-pembuktian: 1}}}}\n", encoding="utf-8")
    assert main(["test", "kasus"]) == 1


def test_all_that_the_rules_do_not_know_is_refused_at_once_with_its_line(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    reword(
        folder / "harapan.yaml",
        ("gagal\n  jalur: 1-7 10", "gagl\n  jalur: 1-7 13"),
        ("perpanjangan: gagal", "x: gagal"),
    )
    with (folder / "harapan.yaml").open("a", encoding="utf-8") as file:
        file.write("gagal-dua-peserta: {status: gagal}\n")
    assert main(["test", "kasus"]) == 2
    said = capsys.readouterr().err
    for words in (
        "harapan.yaml:2: " + FAILED + ".status: `gagl` tidak dikenal",
        "harapan.yaml:3: " + FAILED + ".jalur: baris `prakualifikasi/13` tidak ada",
        "harapan.yaml:6: " + FAILED + ".keputusan.kuorum-peserta-x: kunci `kuorum-peserta-x` tidak dikenal",
        "harapan.yaml:7: gagal-dua-peserta: kunci `gagal-dua-peserta` tidak dikenal",
        f"Mungkin maksudnya `{FAILED}`",
        "\n4 kesalahan.",
    ):
        assert words in said


def test_a_folder_without_cases_is_refused(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["test", "tidak-ada"]) == 2
    assert capsys.readouterr().err.startswith("tidak-ada: ini bukan folder berkas kasus.")


def test_other_rules_show_what_they_change(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rules = shutil.copytree(rules_directory() / DEFAULT_REGULATION, folder.parent / "aturan")
    reword(
        rules / "05-prakualifikasi.yaml",
        ("jumlah_peserta < kuorum_peserta", "jumlah_peserta < 2"),
        ("jumlah_peserta >= kuorum_peserta", "jumlah_peserta >= 2"),
    )
    assert main(["test", "kasus", "--rules", str(rules), "--json"]) == 1
    told = json.loads(capsys.readouterr().out)
    assert told["skema"] == "pbj-uji/1"
    [case] = told["kasus"]
    assert (case["berkas"], case["sesuai"]) == (f"kasus/{FAILED}.yaml", False)
    assert case["beda"][0] == {
        "tempat": "keputusan.kuorum-peserta",
        "baris_berkas": 5,
        "baris": "prakualifikasi/6",
        "harapan": ["kurang"],
        "hasil": ["terpenuhi"],
    }


def test_all_files_of_a_folder_of_cases_can_be_run(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["run", "--json", *map(str, sorted(folder.iterdir()))]) == 0
    assert json.loads(capsys.readouterr().out)["kasus"] == FAILED
