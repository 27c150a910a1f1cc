"""The output shown on the pages for staff, the treasurer and the legal team is what the program gives.

A `text` block that names this file is an excerpt of what the commands above it print, or of the papers that they write.
Its lines must come in that order, but may be spaced differently.
"""

from pathlib import Path

import docx
import pytest
from docx.table import Table

from tests.docs.harness import PAGES, PageRunner, find_blocks

THIS_FILE = "tests/docs/test_indonesian_outputs.py"
SHOWING = (
    "docs/staf/metode.md",
    "docs/staf/impor.md",
    "docs/staf/baris-perintah.md",
    "docs/hukum/pembayaran.md",
    "docs/hukum/pajak.md",
    "docs/hukum/kontrak.md",
    "docs/hukum/tinjauan.md",
    "docs/hukum/mengubah-aturan.md",
    "docs/hukum/templat.md",
)


def read_paper(file):
    lines = []
    for part in docx.Document(file).iter_inner_content():
        if isinstance(part, Table):
            lines.extend(" ".join(cell.text for cell in row.cells) for row in part.rows)
        else:
            lines.append(part.text)
    return "\n".join(lines)


def find_missing(excerpt, output):
    """Return the first line of the excerpt that does not follow the one before it in the output."""
    rest = " ".join(output.split())
    for line in excerpt.splitlines():
        words = " ".join(line.split())
        if words:
            _, found, rest = rest.partition(words)
            if not found:
                return line
    return None


def list_excerpts(page):
    return [block.code for block in find_blocks(page) if block.tested_by == THIS_FILE]


@pytest.mark.parametrize("page", SHOWING)
def test_shown_output_is_real(page, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("PBJ_KANTOR", raising=False)
    assert list_excerpts(page)
    runner = PageRunner(page)
    output = ""
    for block in find_blocks(page):
        if block.tested_by == THIS_FILE:
            assert find_missing(block.code, output) is None, output
        elif block.language == "yaml":
            runner.write_yaml(block.code)
        elif block.language == "sh":
            capsys.readouterr()
            earlier = set(Path().rglob("*.docx"))
            runner.run_shell(block.code)
            written = sorted(set(Path().rglob("*.docx")) - earlier)
            output = "\n".join([*capsys.readouterr(), *map(read_paper, written)])


def test_first_receipt_is_the_one_that_the_tax_page_computes():
    (receipt,) = list_excerpts("docs/staf/mulai.md")
    assert find_missing(receipt, list_excerpts("docs/hukum/pajak.md")[0]) is None


def test_no_page_with_an_excerpt_is_left_out():
    assert {page for page in PAGES if list_excerpts(page)} == {*SHOWING, "docs/staf/mulai.md"}


@pytest.mark.parametrize(("excerpt", "missing"), [("a  b\n\nc", None), ("a\nd", "d"), ("c\na", "a")])
def test_wrong_or_misplaced_line_is_found(excerpt, missing):
    assert find_missing(excerpt, "a b c") == missing
