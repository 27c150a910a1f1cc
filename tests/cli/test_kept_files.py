"""What a person has changed in a folder of papers is never written over."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from tests.documents.cases import full_case
from tests.documents.tampering import BODY, edited, with_part, zipped
from tests.support.yaml_files import dump_yaml

Screen = pytest.CaptureFixture[str]


@pytest.fixture
def case_file(tmp_path: Path) -> str:
    """A tender as far as its addendum."""
    case, file = full_case("tender"), tmp_path / "kasus.yaml"
    del case["fakta"]["jumlah_penawaran"], case["fakta"]["ada_sanggah"]
    file.write_text(dump_yaml(case), encoding="utf-8")
    return str(file)


def edit(file: Path) -> bytes:
    """Somebody changes a word of a paper."""
    file.write_bytes(edited(file.read_bytes(), BODY, "Pokja", "Panitia"))
    return file.read_bytes()


def names(folder: Path) -> set[str]:
    return {file.name for file in folder.iterdir()}


def test_a_changed_paper_stays_and_the_new_one_lies_beside_it(case_file: str, tmp_path: Path, capsys: Screen) -> None:
    out = tmp_path / "naskah"
    command = ["run", case_file, "--json", "--out", str(out), "--only", "bapp,adendum"]
    assert main(command) == 0
    before = names(out)
    paper = next(out.glob("*-bapp.docx"))
    original, changed = paper.read_bytes(), edit(paper)
    for _ in range(2):
        capsys.readouterr()
        assert main(command) == 0
        shown = capsys.readouterr()
        beside = f"{paper.stem}.baru.docx"
        assert names(out) == {*before, beside}
        assert paper.read_bytes() == changed
        assert (out / beside).read_bytes() == original
        assert f"tidak ditimpa; yang baru ada di sampingnya: {beside}" in shown.err
        assert beside in [entry["berkas"] for entry in json.loads(shown.out)["dokumen"]]


def test_whoever_changes_the_new_one_too_keeps_both(case_file: str, tmp_path: Path) -> None:
    out = tmp_path / "naskah"
    for _ in range(3):
        assert main(["run", case_file, "--out", str(out), "--only", "bapp"]) == 0
        kept = {file: edit(file) for file in out.iterdir() if b"Panitia" not in zipfile.ZipFile(file).read(BODY)}
        assert len(kept) == 1
    assert sorted(file.name.partition("bapp")[2] for file in out.iterdir()) == [
        ".baru.baru.docx",
        ".baru.docx",
        ".docx",
    ]


def test_a_page_that_somebody_wrote_in_stays(case_file: str, tmp_path: Path) -> None:
    out = tmp_path / "naskah"
    command = ["run", case_file, "--out", str(out), "--index"]
    assert main(command) == main(command) == 0
    assert "indeks.baru.html" not in names(out)
    page = out / "indeks.html"
    page.write_text(page.read_text(encoding="utf-8").replace("</body>", "Catatan saya</body>"), encoding="utf-8")
    assert main(command) == 0
    assert "Catatan saya" in page.read_text(encoding="utf-8")
    assert "indeks.baru.html" in names(out)


def test_a_zip_in_which_a_paper_was_changed_stays(case_file: str, tmp_path: Path, capsys: Screen) -> None:
    out = tmp_path / "naskah"
    command = ["run", case_file, "--json", "--out", str(out), "--zip"]
    assert main(command) == main(command) == 0
    (made,) = out.iterdir()
    with zipfile.ZipFile(made) as archive:
        members = {name: archive.read(name) for name in archive.namelist()}
    paper = next(name for name in members if name.endswith("-bapp.docx"))
    made.write_bytes(zipped((members | {paper: edited(members[paper], BODY, "Pokja", "Panitia")}).items()))
    changed = made.read_bytes()
    capsys.readouterr()
    assert main(command) == 0
    assert made.read_bytes() == changed
    assert names(out) == {made.name, f"{made.stem}.baru.zip"}
    files = [entry["berkas"] for entry in json.loads(capsys.readouterr().out)["dokumen"] if entry["berkas"]]
    assert f"{made.stem}.baru.zip/{paper}" in files


@pytest.mark.needs("LibreOffice")
@pytest.mark.lama
def test_a_pdf_that_was_signed_stays_and_so_does_its_paper(case_file: str, tmp_path: Path) -> None:
    out = tmp_path / "naskah"
    command = ["run", case_file, "--out", str(out), "--pdf", "--only", "bapp"]
    assert main(command) == main(command) == 0
    assert len(names(out)) == 2
    (pdf,) = out.glob("*.pdf")
    signed = pdf.read_bytes() + b"tanda tangan elektronik"
    pdf.write_bytes(signed)
    assert main(command) == 0
    assert pdf.read_bytes() == signed
    assert {f"{pdf.stem}.baru.pdf", f"{pdf.stem}.baru.docx"} < names(out)


def test_notes_on_a_review_stay(case_file: str, tmp_path: Path) -> None:
    out = tmp_path / "tinjauan"
    command = ["review", case_file, "--out", str(out)]
    assert main(command) == main(command) == 0
    before = names(out)
    sheet, draft = out / "lembar-tinjauan.docx", next(out.glob("*-bapp-draf.docx"))
    draft.write_bytes(edited(draft.read_bytes(), "word/comments.xml", "aturan", "pendapat"))
    sheet.write_bytes(
        with_part(sheet.read_bytes(), "docProps/app.xml", b"<Properties/>")
    )  # as if saved with a signature
    assert main(command) == 0
    assert names(out) - before == {
        f"{draft.stem}.baru.docx",
        "lembar-tinjauan.baru.docx",
        "lembar-tinjauan.baru.json",
    }
