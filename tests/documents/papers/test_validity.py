"""Validators of the Word format find nothing wrong with any paper."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from ooxml_integrity import check
from openxml_audit import OpenXmlValidator  # type: ignore[import-untyped]  # it ships no types

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.ooxml.packing import pack
from tests.documents.cases import TYPICAL, every_case
from tests.documents.conftest import Render
from tests.documents.reading_word import parts_of
from tests.trials import subset
from tests.yaml_files import load_yaml

pytestmark = pytest.mark.slow

_FOUND: dict[frozenset[tuple[str, bytes]], list[str]] = {}
_VALID_PARTS = set()
TEMPLATE_PARTS = {
    "[Content_Types].xml", "_rels/.rels", "docProps/app.xml", "docProps/core.xml", "word/_rels/document.xml.rels",
    "word/document.xml", "word/fontTable.xml", "word/footer1.xml", "word/numbering.xml", "word/settings.xml",
    "word/styles.xml", "word/theme/theme1.xml",
}  # fmt: skip


def _create_validator():
    """Return a validator that checks each distinct part against the schema once: papers share styles and theme."""
    # One for each file: it caches by id(package), which Python reuses for a later file.
    validator = OpenXmlValidator()
    validate_part = validator._schema_validator.validate_part  # private, but setup.cfg pins the version

    def validate_new_part(part, context):
        key = (part.uri, part.raw_content)
        if key not in _VALID_PARTS and not validate_part(part, context):
            _VALID_PARTS.add(key)
        return context.errors

    validator._schema_validator.validate_part = validate_new_part
    return validator


def faults(path: Path) -> list[str]:
    """What the validators find; a file that is built like an earlier one, with other words in it, is not read again."""
    parts = parts_of(path.read_bytes())
    built = frozenset((name, _structure(data)) for name, data in parts.items())
    if built not in _FOUND:
        found = [str(error) for error in _create_validator().validate(str(path)).errors]
        _FOUND[built] = found + [str(finding) for finding in check(str(path))]
    # A community group's paper has no letterhead, so the template's logo is in the file but unused.
    has_logo = b"<w:drawing" in parts["word/document.xml"]
    return [one for one in _FOUND[built] if has_logo or not one.startswith("[INFO ] REL003")]


def _structure(part: bytes) -> bytes:
    """A part without its words, and without the paragraphs and rows that repeat others to the last attribute."""
    wordless = re.sub(rb">[^<]+<", b"><", part)
    return b"".join(dict.fromkeys(re.split(rb"(?=<w:(?:p|tr|tbl)[ >])", wordless)))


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
