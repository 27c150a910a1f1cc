"""The example of guide.md that needs LibreOffice."""

from pathlib import Path

import pytest
from pypdf import PdfReader

from pbj_rules import InputError, Office
from pbj_rules.documents import to_pdf, write_papers
from tests.docs.harness import GUIDE, SAMPLES, find_blocks


@pytest.mark.needs("LibreOffice")
def test_a_draft_becomes_a_pdf(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (example,) = [block.code for block in find_blocks(GUIDE) if "to_pdf" in block.code]
    (draft,) = Office.open().prepare(SAMPLES / "tender-yang-diketik.yaml").render(["bahp"])
    exec(example, {"draft": draft, "write_papers": write_papers})
    (file,) = Path("pdf").glob("*bahp.pdf")
    assert "HASIL PEMILIHAN" in PdfReader(file).pages[0].extract_text()
    with pytest.raises(InputError, match="daftar naskah"):
        to_pdf(draft)
