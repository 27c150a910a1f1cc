"""Validators of the Word format find nothing wrong with any paper."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.packing import pack
from tests.documents.cases import TYPICAL, every_case
from tests.documents.conftest import Render
from tests.documents.reading_word import parts_of
from tests.documents.validators import faults
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

TEMPLATE_PARTS = {
    "[Content_Types].xml", "_rels/.rels", "docProps/app.xml", "docProps/core.xml", "word/_rels/document.xml.rels",
    "word/document.xml", "word/fontTable.xml", "word/footer1.xml", "word/numbering.xml", "word/settings.xml",
    "word/styles.xml", "word/theme/theme1.xml",
}  # fmt: skip


@every_case(TYPICAL, ["auditor"])
def test_validators_find_nothing_wrong_with_a_paper(name: str, make: Any, render: Render, tmp_path: Path) -> None:
    for paper in render(make(name)):
        path = tmp_path / paper.name
        path.write_bytes(paper.content)
        assert faults(path) == []


@pytest.mark.parametrize(
    "sample", subset(["proses-utama/pengadaan-lengkap-jalan", "pelaksanaan-kontrak/kontrak-diputus"], slice(1, 2))
)
def test_validators_find_nothing_wrong_with_the_papers_of_works(sample: str, render: Render, tmp_path: Path) -> None:
    for paper in render(load_yaml(Path(f"samples/{sample}.yaml").read_text(encoding="utf-8"))):
        path = tmp_path / paper.name
        path.write_bytes(paper.content)
        assert faults(path) == []


@pytest.mark.parametrize("path", SHIPPED.files.values(), ids=SHIPPED.files)
def test_a_template_is_small_and_carries_no_foreign_parts(path: Path) -> None:
    assert path.stat().st_size < 40_000
    assert parts_of(path.read_bytes()).keys() <= TEMPLATE_PARTS


def test_validators_notice_damage_to_a_part_that_was_valid_before(tmp_path: Path) -> None:
    assert faults(SHIPPED.files["bapp"]) == []
    parts = parts_of(SHIPPED.files["bapp"].read_bytes())
    parts["word/styles.xml"] = parts["word/styles.xml"].replace(b"</w:styles>", b"<w:tbl/></w:styles>")
    (tmp_path / "bapp.docx").write_bytes(pack(parts))
    assert faults(tmp_path / "bapp.docx")


@pytest.mark.parametrize("path", subset(SHIPPED.files.values(), slice(None, None, 8)), ids=SHIPPED.files)
def test_validators_find_nothing_wrong_with_a_template(path: Path) -> None:
    assert faults(path) == []
