"""With the setting that CONTRIBUTING.md gives, Git shows a template's change as text."""

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from docx import Document

from tests.support.docx_text import read_lines

ROOT = Path(__file__).parents[2]


def write_letter(file: Path, word: str, *, bold: bool = False) -> Path:
    letter = Document()
    letter.add_paragraph("Permohonan\t").add_run(word).bold = bold
    letter.add_table(1, 1).cell(0, 0).text = f"“{word}”"
    letter.sections[0].header.add_paragraph(f"Kop {word}")
    letter.save(str(file))
    return file


@pytest.mark.skipif(not shutil.which("git"), reason="needs Git")
def test_git_shows_changed_words_of_body_table_and_header(tmp_path: Path) -> None:
    def git(*arguments: str) -> str:
        return subprocess.check_output(["git", *arguments], cwd=tmp_path, encoding="utf-8")

    (tmp_path / "tests/support").mkdir(parents=True)
    for name in (".gitattributes", "tests/support/docx_text.py"):
        shutil.copy(ROOT / name, tmp_path / name)
    page = (ROOT / "CONTRIBUTING.md").read_text(encoding="utf-8")
    [(setting, command)] = re.findall(r'^git config (\S+) "(.+)"$', page, re.MULTILINE)
    git("init", "--quiet")
    git("config", setting, command.replace("python3", f"{shlex.quote(sys.executable)} -S"))  # without any library
    git("add", write_letter(tmp_path / "surat.docx", "diterima").name)
    write_letter(tmp_path / "surat.docx", "ditolak")
    shown = set(git("diff", "--no-color", "--no-ext-diff").splitlines())
    assert {"-Permohonan\tditerima", "+Permohonan\tditolak", "+“ditolak”", "+Kop ditolak"} <= shown


def test_a_change_of_layout_names_its_part(tmp_path: Path) -> None:
    plain = set(read_lines(write_letter(tmp_path / "a.docx", "diterima")))
    (changed,) = set(read_lines(write_letter(tmp_path / "b.docx", "diterima", bold=True))) - plain
    assert changed.startswith("[word/document.xml ")


def test_a_damaged_file_does_not_stop_the_diff(tmp_path: Path) -> None:
    (tmp_path / "a.docx").write_bytes(b"rusak")
    (line,) = read_lines(tmp_path / "a.docx")
    assert line.startswith("[unreadable ")
