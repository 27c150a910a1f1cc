"""Edits a draft with the markup of a word processor, and saves it in LibreOffice."""

from copy import deepcopy
from io import BytesIO

import docx
from docx.oxml import OxmlElement
from docx.text.paragraph import Paragraph

from pbj_rules.documents.ooxml.markup import w
from tests.documents.libreoffice import convert
from tests.support.staff import load_tender


def load_short_case():
    """Return a case whose HPS is ready to issue."""
    case, dated = load_tender(), {"tanggal": "2020-07-07"}
    isian = {"hps": case["isian"]["hps"] | dated, "persetujuan-spek-rab": {"nomor": "1", **dated}}
    facts = {"spek_rab_disetujui": True, "perlu_pendampingan": False}
    return case | {"sop": "persiapan-pengadaan", "fakta": facts, "isian": isian}


def create_mark(name, author="Sari"):
    return OxmlElement(f"w:{name}", {w("id"): "900", w("author"): author, w("date"): "2020-07-08T09:00:00Z"})


class Draft:
    def __init__(self, content):
        self.document = docx.Document(BytesIO(content))

    def find(self, words):
        parts = (self.document, self.document.sections[0].footer)
        lines = (Paragraph(one, part) for part in parts for one in part._element.iter(w("p")))
        return next(one for one in lines if words in one.text)

    def select(self, words):
        """Return one run for each character of the words."""
        line = self.find(words)
        for run in [one for one in line.runs if len(one.text) > 1]:
            for char in run.text:
                run._r.addprevious(copy := deepcopy(run._r))
                copy.text = char
            line._p.remove(run._r)
        return [one for one in line.runs if one.text][line.text.index(words) :][: len(words)]

    def comment(self, words, text, until=None, author="Sari"):
        self.document.add_comment([self.select(words)[0], self.select(until or words)[-1]], text, author)
        return self

    def edit(self, words, new, author="Sari", marks=("del", "ins")):
        """Replace the words, or their part between `<` and `>`. Without an author, nothing is tracked."""
        words = words if "<" in words else f"<{words}>"
        runs, end = self.select(words.replace("<", "").replace(">", "")), words.index(">") - 1
        runs[end - 1]._r.addnext(added := OxmlElement("w:r"))
        added.text = new
        if author and new:
            added.addnext(mark := create_mark(marks[1], author))
            mark.append(added)
        for run in runs[words.index("<") : end]:
            if not author:
                run.text = ""
                continue
            run._r.addnext(mark := create_mark(marks[0], author))
            mark.append(run._r)
            for text in run._r.iter(w("t")):
                text.tag = w("delText" if marks[0] == "del" else "t")
        return self

    def save(self):
        self.document.save(stream := BytesIO())
        return stream.getvalue()


def save_in_libreoffice(folder, files):
    """Open and save these contents, by name, and return the new files."""
    for name, content in files.items():
        (folder / name).write_bytes(content)
    convert([folder / name for name in files], "docx", folder / "kembali")
    return [folder / "kembali" / name for name in files]
