"""Templates as docxtpl's users write them, installed in an office and rendered."""

import io
from pathlib import Path

import docx
import yaml

from pbj_rules import Office

INPUTS = Path(__file__).with_name("jinja_inputs")


def load_case(**paket):
    case = yaml.safe_load((INPUTS / "kasus.yaml").read_text())
    case["paket"] = {key: value for key, value in (case["paket"] | paket).items() if value is not None}
    team = [{"nama": name, "nip": f"19800101200501100{n}"} for n, name in enumerate(("Citra", "Ani", "Budi"), 1)]
    return case | {"pejabat": {"pokja": team}}


def install(folder, *lines, rows=()):
    document = docx.Document(INPUTS / "blankcmp.docx")
    document._body.clear_content()
    for line in lines:
        document.add_paragraph(line)
    table = document.add_table(len(rows), 3) if rows else None
    for at, row in enumerate(rows):
        for cell, text in zip(table.rows[at].cells, row, strict=False):
            cell.text = text
    document.save(folder / "naskah/uji.docx")
    return Office.open(folder)


def render(office, case=None, **options):
    return office.prepare(case or load_case()).render(["uji"], **options)[0]


def read_lines(paper):
    return [one.text for one in docx.Document(io.BytesIO(paper.content)).paragraphs]
