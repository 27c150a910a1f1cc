"""Papers and checks learn which bonds are held from `bagian/jaminan-dipegang.yaml`, and not from the typed list."""

import re
from collections import Counter
from pathlib import Path

from tests.documents.reading_word import whole_text

ROOT = Path(__file__).parents[3]
TEMPLATES = ROOT / "doc_templates"
RAW_LIST = re.compile(r"(?<![\w.])kontrak\.jaminan(?:_awal)?\b")

FORMULAS = {
    "bagian/jaminan-dipegang.yaml": 1,
    # A contract states the bonds that it was signed with.
    "bagian/perjanjian.yaml": 1,
    "kontrak.yaml": 1,
}
# These judge the list as it was typed.
CHECKS = {
    "adendum-belum-selaras": 2,
    "jaminan-berakhir-sebelum-kontrak": 6,
    "jaminan-perlu-dipastikan": 3,
    "jaminan-tidak-benar": 4,
    "nilai-jaminan-kurang": 5,
    "penerbit-jaminan-bukan-bank": 1,
}


def count_reads(source):
    """A cure names the list as the place to type in, and reads nothing."""
    return len(RAW_LIST.findall(re.sub(r"(?m)(^|\s)(# |perbaiki: ).*", "", source)))


def test_no_further_formula_reads_the_typed_list():
    folder = TEMPLATES / "isian"
    reads = Counter()
    for file in folder.rglob("*.yaml"):
        reads[file.relative_to(folder).as_posix()] = count_reads(file.read_text("utf-8"))
    assert dict(+reads) == FORMULAS


def test_no_further_check_reads_the_typed_list():
    reads = Counter()
    for file in (ROOT / "rules").rglob("*.yaml"):
        for check in file.read_text("utf-8").split("\n  - id: ")[1:]:
            reads[check.split()[0]] += count_reads(check)
    assert dict(+reads) == CHECKS


def test_no_template_reads_the_typed_list():
    for file in TEMPLATES.rglob("*.docx"):
        assert not RAW_LIST.search(whole_text(file.read_bytes())), file.name
