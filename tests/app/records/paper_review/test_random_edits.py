"""Random edits, once accepted, print as they were typed, and nothing else changes."""

import re
from io import BytesIO
from random import Random

import docx
import pytest
from docx.text.paragraph import Paragraph

from pbj_rules import Office
from pbj_rules.documents.ooxml.markup import w
from tests.app.web.forms import load_sample
from tests.support.reviewer import Draft, create_mark
from tests.support.trials import draw, subset

SAMPLES = [
    "pembelian-langsung/pembelian-lengkap-kuitansi",
    "pengadaan-langsung/spk-lengkap-barang",
    "proses-utama/tender-yang-diketik",
]
WORDS = ["segera", "dan", "yang", "3 (tiga)", "c.q.", "R&D", "<b>", "{{ x }}", "{% if %}", "café,", "dan/atau", "“sah”"]


class RandomDraft(Draft):
    def __init__(self, content, seed):
        super().__init__(content)
        self.random = Random(seed)
        self.paragraph = None

    def find(self, _words):
        return self.paragraph

    def change(self, paragraph, author):
        """Edit a paragraph with tracked changes, and return the lines that it should become."""
        self.paragraph, text = paragraph, paragraph.text
        kind = self.random.choice(["words", "words", "words", "sentence", "add", "remove"])
        sentence = f"Para pihak {self.choose_words()} bersepakat."
        if kind == "remove":
            self.edit(text, "", author)
            return []
        if kind == "sentence":
            self.edit(f"{text}<>", f" {sentence}", author)
            return [f"{text} {sentence}"]
        if kind == "add":
            added, mark = paragraph.insert_paragraph_before(sentence), create_mark("ins", author)
            mark.append(added.runs[0]._r)
            added._p.append(mark)
            added._p.get_or_add_pPr().append(properties := added._p.makeelement(w("rPr")))
            properties.append(create_mark("ins", author))
            return [sentence, text]
        spans = [word.span() for word in re.finditer(r"\S+", text)]
        for start, end in sorted(self.random.sample(spans, self.random.randint(1, 2)), reverse=True):
            new = self.random.choice(["", self.choose_words(), f"{text[start:end]} {self.choose_words()}"])
            self.edit(f"{text[:start]}<{text[start:end]}>", new, author)
            text = text[:start] + new + text[end:]
        return [text]

    def choose_words(self):
        return " ".join(self.random.sample(WORDS, self.random.randint(1, 3)))


def list_paragraphs(document):
    return [Paragraph(element, document) for element in document.element.iter(w("p"))]


def tidy(lines):
    return [" ".join(line.split()) for line in lines if line.strip()]


def accept_random_edits(desk, paper, seed):
    """Return the lines that the paper should have, and for each edited paragraph whether it was accepted."""
    draft = RandomDraft(desk.download(1, paper), f"{seed} {paper}")
    paragraphs = list_paragraphs(draft.document)
    lines = [paragraph.text for paragraph in paragraphs]
    # Edits of neighbouring paragraphs may come back as one point.
    long = [at for at, line in enumerate(lines) if len(line.split()) > 7 and line.endswith((".", ";", ":"))][::2]
    chosen = sorted(draft.random.sample(long, min(len(long), 4 + len(long) // 6)), reverse=True)
    wanted = {at: draft.change(paragraphs[at], str(at)) for at in chosen}
    points = desk.remarks.upload(1, "Sari", "draf.docx", draft.save())[1]
    accepted = []
    for at in chosen:
        own = [point for point in points if point.remark.penulis == str(at)]
        assert all(point.remark.ubah_kata or point.remark.usulan or point.remark.keterangan for point in own)
        accepted.append(all(point.remark.ubah_kata for point in own))
        if accepted[-1]:
            lines[at : at + 1] = wanted[at]
            for point in draft.random.sample(own, len(own)):
                desk.remarks.accept(1, "Sari", point.id, only_here=True)
    return tidy(lines), accepted


@pytest.mark.parametrize(("seed", "sample"), subset(enumerate(SAMPLES), slice(1)))
@pytest.mark.sample(1)
def test_accepted_edits_print_as_typed(desk, seed, sample):
    expected, tally = [], []
    names = draw(desk.begin(load_sample(sample), "Staf").produced, 4)
    for name in names:
        lines, accepted = accept_random_edits(desk, name, seed)
        expected.append(lines)
        tally += accepted
    papers = Office(desk.office()).render(desk.package(1).stored.file, only=names)
    for paper, lines in zip(papers, expected, strict=True):
        printed = list_paragraphs(docx.Document(BytesIO(paper.content)))
        assert tidy(paragraph.text for paragraph in printed) == lines, paper.name
    assert sum(tally) >= len(tally) / 3 > 0
