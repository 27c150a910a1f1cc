"""`pbj run --pdf`."""

import zipfile
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from tests.cli.cases import QUALIFICATION

pytestmark = pytest.mark.needs("LibreOffice")


def test_papers_are_written_as_pdf_with_an_index_page(case_file: Path, tmp_path: Path) -> None:
    assert main(["run", str(case_file), "--json", "--pdf", "--index", "--out", str(tmp_path / "keluaran")]) == 0
    written = {path.name: path.read_bytes() for path in (tmp_path / "keluaran").iterdir()}
    names = {f"{order:02}-{kind}.{ending}" for order, kind in enumerate(QUALIFICATION, 1) for ending in ("docx", "pdf")}
    assert set(written) == {"indeks.html", *names}
    for name in names:
        assert name.encode() in written["indeks.html"]
        assert written[name].startswith(b"%PDF-" if name.endswith(".pdf") else b"PK")


@pytest.mark.lama
def test_a_zip_holds_pdf_too_and_is_the_same_each_time(case_file: Path, tmp_path: Path) -> None:
    for folder in ("satu", "dua"):
        assert main(["run", str(case_file), "--out", str(tmp_path / folder), "--zip", "--pdf"]) == 0
    first, second = ((tmp_path / folder / "kuorum-kurang.zip").read_bytes() for folder in ("satu", "dua"))
    assert first == second
    with zipfile.ZipFile(tmp_path / "satu" / "kuorum-kurang.zip") as archive:
        names = archive.namelist()
    assert {name.removesuffix(".pdf") for name in names if name.endswith(".pdf")} == {
        name.removesuffix(".docx") for name in names if name.endswith(".docx")
    }
