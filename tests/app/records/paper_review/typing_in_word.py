"""Adds and removes whole paragraphs and rows of a draft, as Word records that with or without Track Changes."""

import copy
import io
import itertools

import docx
from docx.oxml import OxmlElement
from docx.oxml.ns import qn

IDS = itertools.count(9000)


def list_paragraphs(content):
    """Return the paragraphs of a Word file that have words."""
    body = docx.Document(io.BytesIO(content)).element.body
    texts = (" ".join(paragraph.text.split()) for paragraph in body.iter(qn("w:p")))
    return [text for text in texts if text]


class WordDraft:
    def __init__(self, content, *, is_tracked=True):
        self.document, self.is_tracked = docx.Document(io.BytesIO(content)), is_tracked

    def save(self):
        content = io.BytesIO()
        self.document.save(content)
        return content.getvalue()

    def find(self, words):
        """Return the first paragraph with some words. An element stands for itself."""
        if not isinstance(words, str):
            return words
        return next(found for found in self.document.element.body.iter(qn("w:p")) if words in found.text)

    def enter(self, words, *texts):
        """Press Enter at the end of a paragraph, and type."""
        paragraph = self.find(words)
        for text in texts:
            following = self._write_like(paragraph, text)
            paragraph.addnext(following)
            self._track_mark(paragraph, "ins")
            paragraph = following
        return self

    def type_above(self, words, *texts):
        """Type at the beginning of a paragraph, and press Enter."""
        paragraph = self.find(words)
        for text in texts:
            added = self._write_like(paragraph, text)
            self._track_mark(added, "ins")
            paragraph.addprevious(added)
        return self

    def split(self, words, word_count):
        """Press Enter after some words of a paragraph."""
        paragraph = self.find(words)
        runs = [run for run in paragraph.findall(qn("w:r")) if run.find(qn("w:t")) is not None]
        cut = len(" ".join(paragraph.text.split(" ")[:word_count])) + 1
        following = self._write_like(paragraph, "")
        for run in runs:
            text = run.text
            if cut < len(text):
                following.append(copy.deepcopy(run))
                following[-1].text, run.text = text[max(cut, 0) :], text[: max(cut, 0)]
            cut -= len(text)
        paragraph.addnext(following)
        self._track_mark(paragraph, "ins")
        return self

    def add_row(self, words, *texts, below=False):
        """Insert a row above or below that of a paragraph, and fill its first cells."""
        row = next(self.find(words).iterancestors(qn("w:tr")))
        added = copy.deepcopy(row)
        self._track_row(added, "ins")
        for cell, text in itertools.zip_longest(added.findall(qn("w:tc")), texts, fillvalue=""):
            paragraph = self._write_like(cell.find(qn("w:p")), text)
            self._track_mark(paragraph, "ins")
            cell[:] = [*cell.findall(qn("w:tcPr")), paragraph]
        (row.addnext if below else row.addprevious)(added)
        return self

    def retype(self, words, text):
        """Replace all words of a paragraph."""
        paragraph = self.find(words)
        self._strike_runs(paragraph)
        paragraph.append(self._write_run(text))
        return self

    def extend(self, words, text):
        """Type at the end of a paragraph."""
        self.find(words).append(self._write_run(text))
        return self

    def strike(self, *all_words):
        """Delete whole paragraphs."""
        for paragraph in [self.find(words) for words in all_words]:
            self._strike_runs(paragraph)
            self._track_mark(paragraph, "del")
            if not self.is_tracked and len(paragraph.getparent().findall(qn("w:p"))) > 1:
                paragraph.getparent().remove(paragraph)
        return self

    def strike_row(self, words):
        row = next(self.find(words).iterancestors(qn("w:tr")))
        if not self.is_tracked:
            row.getparent().remove(row)
            return self
        self._track_row(row, "del")
        return self.strike(*row.iter(qn("w:p")))

    def _strike_runs(self, paragraph):
        for run in [run for run in paragraph.iter(qn("w:r")) if run.find(qn("w:t")) is not None]:
            if not self.is_tracked:
                run.getparent().remove(run)
                continue
            deletion = make_mark("del")
            run.addprevious(deletion)
            deletion.append(run)
            for text in run.findall(qn("w:t")):
                text.tag = qn("w:delText")

    def _write_like(self, model, text):
        paragraph = OxmlElement("w:p")
        if model.pPr is not None:
            paragraph.append(copy.deepcopy(model.pPr))
            for mark in paragraph.pPr.findall(qn("w:rPr")):
                paragraph.pPr.remove(mark)
        if text:
            paragraph.append(self._write_run(text))
        return paragraph

    def _write_run(self, text):
        run = OxmlElement("w:r")
        run.text = text
        if not self.is_tracked:
            return run
        insertion = make_mark("ins")
        insertion.append(run)
        return insertion

    def _track_mark(self, paragraph, kind):
        if self.is_tracked:
            properties = paragraph.get_or_add_pPr()
            if properties.find(qn("w:rPr")) is None:
                properties.append(OxmlElement("w:rPr"))
            properties.find(qn("w:rPr")).insert(0, make_mark(kind))

    def _track_row(self, row, kind):
        if self.is_tracked:
            row.get_or_add_trPr().append(make_mark(kind))


def make_mark(kind):
    mark = OxmlElement(f"w:{kind}")
    for name, value in (("id", str(next(IDS))), ("author", "Sari"), ("date", "2027-01-04T09:00:00Z")):
        mark.set(qn(f"w:{name}"), value)
    return mark
