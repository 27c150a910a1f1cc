"""Cases whose final papers would be wrong, and the offices that are asked for them."""

import json
import runpy
from io import BytesIO
from itertools import count
from pathlib import Path

import docx
import yaml

from pbj_rules import Office, with_values

ROOT = Path(__file__).parents[3]
INPUTS = Path(__file__).with_name("inputs")
GUIDE = runpy.run_path(str(ROOT / "docs/contoh/four_decisions.py"))
AWARDED = ["bahp", "ba-penetapan-pemenang"]


def make_plain(case):
    """Return a case as JSON values, which every route takes."""
    return json.loads(json.dumps(case, default=str))


def load_case(name, values=None):
    """Return a case of the guide, of `inputs`, or of the samples, with some values changed."""
    if name.isupper():
        case = GUIDE[name]
    else:
        file = ROOT / "samples" / f"{name}.yaml" if "/" in name else INPUTS / f"{name}.yaml"
        case = yaml.safe_load(file.read_text(encoding="utf-8"))
    return with_values(make_plain(case), make_plain(values or {}))


def open_office(folder, profile="", files=None):
    """Return a new office with the guide's profile, the lines of `profile`, and further files."""
    for name, text in {"profil.yaml": GUIDE["PROFILE"] + profile, **(files or {})}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return Office.open(folder)


class Host:
    """A host that numbers papers itself, and keeps their records."""

    def __init__(self, office):
        self.office, self.numbers, self.records, self.serials = office, {}, [], count(1)

    def number(self, letter, new):
        if new and letter.place not in self.numbers:
            self.numbers[letter.place] = next(self.serials)
        return self.numbers.get(letter.place)

    def prepare(self, case):
        return self.office.prepare(case, issued=self.records, numbers=self.number)

    def issue(self, case, only=None):
        papers = self.prepare(case).render(only, final=True)
        self.records += [paper.record for paper in papers if paper.record]
        return papers


def read_words(paper):
    paragraphs = docx.Document(BytesIO(paper.content)).element.iter("{*}p")
    return " ".join("".join(run.text or "" for run in paragraph.iter("{*}t")) for paragraph in paragraphs)
