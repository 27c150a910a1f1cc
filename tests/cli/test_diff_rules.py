"""``pbj diff`` of two versions of rules, as a lawyer, an office and a head of division meet it."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Any

import pytest

from pbj_rules.cli.main import main
from pbj_rules.documents import verify_paper
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory, samples_directory
from tests.documents.reading_word import whole_text
from tests.documents.validators import faults

Capture = pytest.CaptureFixture[str]
TENDERS = samples_directory() / "tender-seleksi"
TWO_OFFERS = TENDERS / "gagal-dua-penawaran-setelah-perpanjangan.yaml"


def told(arguments: list[str], capsys: Capture) -> dict[str, Any]:
    assert main(["diff", *arguments, "--json"]) == 0
    found: dict[str, Any] = json.loads(capsys.readouterr().out)
    return found


@pytest.fixture
def tenders(tmp_path: Path) -> str:
    """Tenders that fail, wait and end, under the Perbup and under a law of their own."""
    (folder := tmp_path / "kasus").mkdir()
    for name in (
        TWO_OFFERS.stem,
        "tanpa-perubahan-tiga-penawaran",
        "barang-di-atas-100-miliar-ditetapkan-pa",
        "jumlah-penawaran-ditunggu",
        "setelan-lokal-satu-penawaran-cukup",
        "negosiasi-2021-seleksi-ulang",
    ):
        shutil.copy(TENDERS / f"{name}.yaml", folder)
    return str(folder)


@pytest.fixture
def own(tmp_path: Path) -> str:
    """The rules of an office that lets two bids suffice."""
    folder = tmp_path / "kantor" / "aturan"
    folder.mkdir(parents=True)
    (folder / "parameter.yaml").write_text("parameter:\n  - {id: kuorum_penawaran, nilai: 2}\n", encoding="utf-8")
    return str(folder)


def test_equal_versions_are_said_to_be_equal_and_nothing_is_written(tmp_path: Path, capsys: Capture) -> None:
    folder = str(rules_directory() / DEFAULT_REGULATION)
    assert main(["diff", DEFAULT_REGULATION, folder, "--out", str(tmp_path / "beda")]) == 0
    assert "Kedua versi sama" in capsys.readouterr().out
    assert not (tmp_path / "beda").exists()


def test_a_threshold_that_an_office_changed_is_all_that_is_told(own: str, tenders: str, capsys: Capture) -> None:
    found = told([DEFAULT_REGULATION, own, "--kasus", tenders], capsys)
    assert (found["skema"], found["b"]["nama"]) == ("pbj-beda/2", "kantor/aturan")
    (change,) = found["perubahan"]
    assert (change["jenis"], change["id"], change["baris"]) == ("parameter", "kuorum_penawaran", ["tender-seleksi/8"])
    assert "3 penawaran" in change["dahulu"]
    assert "2 penawaran" in change["kini"]
    assert [reason["dasar"] for reason in change["sebab"]] == ["setelan-lokal"]
    effect = next(one for one in found["kasus"] if one["berkas"] == TWO_OFFERS.name)
    assert effect["status"] == ["gagal", "menunggu"]
    assert "Kuorum penawaran" in effect["akibat"]
    # Three bids were enough before, but the minutes say how many are.
    worded = next(one for one in found["kasus"] if one["berkas"] == "tanpa-perubahan-tiga-penawaran.yaml")
    assert (worded["akibat"], len(worded["berbunyi_lain"])) == ("", 1)


def test_a_head_of_division_gets_a_paper_to_sign(tenders: str, tmp_path: Path, capsys: Capture) -> None:
    arguments = ["diff", DEFAULT_REGULATION, "perpres-12-2021", "--kasus", tenders, "--out", str(tmp_path)]
    assert main(arguments) == 0
    screen = capsys.readouterr().out
    assert "Baris 15 sampai dengan 19" in screen
    assert "Untuk ditandatangani" in screen
    content = (tmp_path / "lembar-perubahan.docx").read_bytes()
    words = whole_text(content)
    for expected in ("PERUBAHAN ATURAN", "2 Februari 2021", "Tidak ada lagi.", "Nama Kepala Bagian Contoh"):
        assert expected in words
    assert words.count("Memerintahkan PjPHP/PPHP untuk melaksanakan pemeriksaan administratif") == 1
    assert verify_paper(content).putusan == "asli"
    assert faults(tmp_path / "lembar-perubahan.docx") == []


def test_an_office_gets_what_it_changed_on_its_own_letterhead(tmp_path: Path) -> None:
    home = Path(__file__).parents[2] / "docs" / "contoh" / "kabupaten-andai"
    arguments = ["diff", DEFAULT_REGULATION, str(home / "aturan"), "--kasus", str(home / "kasus")]
    assert main([*arguments, "--out", str(tmp_path)]) == 0
    words = whole_text((tmp_path / "lembar-perubahan.docx").read_bytes())
    for expected in ("KABUPATEN ANDAI", "Nama Kepala Bagian Andai", "Batas nilai TKDN: 40 persen", "Setelan kantor"):
        assert expected in words


def test_a_version_that_is_misspelt_is_refused_with_the_nearest(capsys: Capture) -> None:
    assert main(["diff", DEFAULT_REGULATION, "perpres-12-2012"]) == 2
    assert "Mungkin maksudnya `perpres-12-2021`" in capsys.readouterr().err
