"""The offices that the docs walk through: another district, and a subdistrict whose rules buy nothing."""

from __future__ import annotations

import re
import shutil
from datetime import date
from pathlib import Path
from typing import Final

import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.documents.lint.linting import read_template
from pbj_rules.runtime.resources import rules_directory, templates_directory
from tests.documents.reading_word import every_text

DOCS = Path(__file__).parents[2] / "docs"
DISTRICT, SUBDISTRICT = DOCS / "contoh" / "kabupaten-andai", DOCS / "contoh" / "kecamatan-misal"

# A case of each, the SOP that it shows, and what its last decision could have been.
SHOWN: Final = {
    DISTRICT: ("barang-diganti", "pemeriksaan-tkdn", "kelayakan-tkdn=tidak-layak"),
    SUBDISTRICT: ("diizinkan", "cuti", "izin-cuti=ditolak"),
}
COMMANDS: Final = (
    "check",
    "run CASE --out naskah",
    "explain CASE",
    "missing CASE",
    "why-not CASE VALUE",
    "test kantor/kasus",
    "review CASE --out tinjauan",
    "sop SOP",
    "facts",
    "prove --regulasi LAW",
    "matrix --samples kantor/kasus --orphans",
    "rulebook --out buku",
    "export --format bpmn --out bpmn",
)


@pytest.fixture
def home(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> Path:
    """A copy of an example, as the office of every command."""
    # One copy for all commands: rules are cached by their folder.
    office = tmp_path_factory.getbasetemp() / request.param.name / "kantor"
    if not office.exists():
        shutil.copytree(request.param, office)
    monkeypatch.chdir(office.parent)
    monkeypatch.setenv("PBJ_KANTOR", str(office))
    monkeypatch.setenv("PATH", "")  # without LibreOffice: PDFs are tried elsewhere
    folder: Path = request.param
    return folder


@pytest.mark.parametrize(
    ("home", "command"),
    [
        pytest.param(home, command, id=f"{home.name}-{command.partition(' ')[0]}")
        for home in SHOWN
        for command in COMMANDS
        if (home, command) != (DISTRICT, "check")  # docs/kantor/mengatur.md runs it
    ],
    indirect=["home"],
)
def test_every_command_runs_on_it(home: Path, command: str) -> None:
    case, sop, value = SHOWN[home]
    told = command.replace("CASE", f"kantor/kasus/{case}.yaml").replace("SOP", sop).replace("VALUE", value)
    told = told.replace("LAW", Office.open("kantor").engine.regulation.id)
    # The cases of the district show its own SOP alone, so the matrix names every row that they leave out.
    assert main(told.split()) == int(home == DISTRICT and told.startswith("matrix"))


def test_it_copies_nothing_of_the_shipped_files() -> None:
    shipped = {file.read_bytes() for home in (rules_directory(), templates_directory()) for file in home.rglob("*.*")}
    assert [file for home in SHOWN for file in home.rglob("*.*") if file.read_bytes() in shipped] == []


@pytest.mark.parametrize(
    ("folder", "words"),
    [
        (DISTRICT, ["KABUPATEN ANDAI", "DPA/1.01/07/2021", "62 persen", "Nama Ketua Tim P3DN Andai", "205/TKDN/2020"]),
        (SUBDISTRICT, ["KECAMATAN MISAL", "Nama Pegawai Misal", "3 (tiga) hari", "14 Juni 2021", "Nama Camat Misal"]),
    ],
)
def test_its_paper_says_what_its_own_rules_profile_and_case_hold(folder: Path, words: list[str]) -> None:
    office = Office.open(folder)
    case = office.engine.read(folder / "kasus" / f"{SHOWN[folder][0]}.yaml")
    paper = office.render(case)[-1]
    assert [word for word in words if word not in every_text(paper.content)] == []
    assert [missing for missing in paper.kosong if not missing.endswith(".nomor")] == []


def test_the_page_about_a_regulation_of_ones_own_shows_the_whole_example() -> None:
    page = (DOCS / "hukum/mengubah-aturan.md").read_text(encoding="utf-8")
    linked = re.findall(r"\]\(\.\./contoh/kecamatan-misal/aturan/(\S+)\)", page)
    assert sorted(linked) == sorted(file.name for file in (SUBDISTRICT / "aturan").iterdir())


def test_the_rules_that_the_page_about_offices_shows_can_be_copied_as_they_are(tmp_path: Path) -> None:
    page = (DOCS / "hukum/mengubah-aturan.md").read_text(encoding="utf-8")
    shown = re.findall(r"```yaml\n# kantor/aturan/([\w-]+\.yaml).*?\n(.*?)```", page, re.DOTALL)
    assert shown
    (tmp_path / "aturan").mkdir()
    for name, text in shown:
        (tmp_path / "aturan" / name).write_text(text, encoding="utf-8")
    engine = Office.open(tmp_path).engine
    assert engine.on(date(2026, 12, 31)).regulation.parameter["kuorum_penawaran"].nilai == 3
    regulation = engine.on(date(2027, 1, 1)).regulation
    assert regulation.parameter["kuorum_penawaran"].nilai == 2
    assert regulation.tenggat["masa-sanggah"].lama == 7
    assert "11z" in regulation.sop["tender-seleksi"].baris


def test_a_shipped_template_is_copied_to_be_changed_and_never_over_what_is_there(tmp_path: Path) -> None:
    home = ["--kantor", str(shutil.copytree(DISTRICT, tmp_path / "kantor"))]
    for arguments in (["bapp"], ["kop"], ["daftar-hadir", "--sebagai", "catatan-rapat"]):
        assert main(["template", *arguments, *home]) == 0
        assert main(["template", *arguments, *home]) == 2
    shipped, own = templates_directory(), tmp_path / "kantor"
    assert (own / "naskah" / "bapp.docx").read_bytes() == (shipped / "bapp.docx").read_bytes()
    assert (own / "blok" / "kop.docx").is_file()
    assert "catatan-rapat" in Office.open(own).templates.fields.papers
    assert main(["template", "ba-tkdn"]) == 2  # there is no office to copy it to


def test_a_value_that_an_own_decision_never_has_is_found_in_its_paper(tmp_path: Path) -> None:
    own = shutil.copytree(DISTRICT, tmp_path / "kantor")
    rules = own / "aturan" / "pemeriksaan-tkdn.yaml"
    rules.write_text(rules.read_text(encoding="utf-8").replace("nilai: layak", "nilai: pantas"), encoding="utf-8")
    (problem,) = read_template("ba-tkdn", Office.open(own).templates).problems
    assert "tidak pernah bernilai" in str(problem)
