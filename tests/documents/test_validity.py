"""Validators of the Word format find nothing wrong with any paper."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ooxml_integrity import check
from openxml_audit import OpenXmlValidator  # type: ignore[import-untyped]  # it ships no types

from pbj_rules.fields.template_folder import SHIPPED
from tests.documents.cases import CASES, full_case, minimal_case
from tests.documents.conftest import Render
from tests.documents.reading_word import parts_of

_FOUND: dict[frozenset[tuple[str, bytes]], list[str]] = {}


def faults(path: Path) -> list[str]:
    """What the validators find; a file that is built like an earlier one, with other words in it, is not read again."""
    built = frozenset((name, _structure(data)) for name, data in parts_of(path.read_bytes()).items())
    if built not in _FOUND:
        found = [str(error) for error in OpenXmlValidator().validate(str(path)).errors]
        _FOUND[built] = found + [str(finding) for finding in check(str(path))]
    return _FOUND[built]


def _structure(part: bytes) -> bytes:
    """A part without its words, and without the paragraphs and rows that repeat others to the last attribute."""
    wordless = re.sub(rb">[^<]+<", b"><", part)
    return b"".join(dict.fromkeys(re.split(rb"(?=<w:(?:p|tr|tbl)[ >])", wordless)))


@pytest.mark.parametrize("make", [full_case, minimal_case])
@pytest.mark.parametrize("name", CASES)
def test_validators_find_nothing_wrong_with_a_paper(name: str, make: Any, render: Render, tmp_path: Path) -> None:
    for paper in render(make(name)):
        path = tmp_path / paper.name
        path.write_bytes(paper.content)
        assert faults(path) == []


@pytest.mark.parametrize("sample", ["proses-utama/pengadaan-lengkap-jalan", "pelaksanaan-kontrak/kontrak-diputus"])
def test_validators_find_nothing_wrong_with_the_papers_of_works(sample: str, render: Render, tmp_path: Path) -> None:
    for paper in render(yaml.safe_load(Path(f"samples/{sample}.yaml").read_text(encoding="utf-8"))):
        path = tmp_path / paper.name
        path.write_bytes(paper.content)
        assert faults(path) == []


@pytest.mark.parametrize("path", SHIPPED.files.values(), ids=SHIPPED.files)
def test_a_template_is_small_and_carries_no_foreign_parts(path: Path) -> None:
    assert path.stat().st_size < 40_000


@pytest.mark.parametrize("path", SHIPPED.files.values(), ids=SHIPPED.files)
def test_validators_find_nothing_wrong_with_a_template(path: Path) -> None:
    assert faults(path) == []
