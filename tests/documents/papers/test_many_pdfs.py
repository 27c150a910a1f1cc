"""LibreOffice's Unix launcher drops its arguments after the 253rd."""

from io import BytesIO

import pytest
from pypdf import PdfReader

from pbj_rules import Paper
from pbj_rules.documents.ooxml.packing import pack
from pbj_rules.documents.papers.pdf import to_pdf
from tests.documents.writing_word import line, word_parts


@pytest.mark.lama
@pytest.mark.needs("LibreOffice")
def test_250_papers_are_converted_in_order():
    texts = [f"Surat{number}" for number in range(250)]
    papers = [Paper(None, "surat", f"{text}.docx", pack(word_parts(line(text))), ()) for text in texts]
    assert [PdfReader(BytesIO(one.content)).pages[0].extract_text().strip() for one in to_pdf(papers)] == texts
