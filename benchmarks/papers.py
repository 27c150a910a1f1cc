"""Papers: one Word file filled in by us and by others, and all papers of a tender."""

from __future__ import annotations

import re
import shutil
import subprocess
from base64 import b64decode
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from io import BytesIO
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from docx import Document
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.text.paragraph import Paragraph
from docxtpl import DocxTemplate
from jinja2 import Environment
from mailmerge import MailMerge

from benchmarks.measuring import ROOT, LeftOutError, Measurement, Turn, Worker, costs, here, list_versions, time_alone
from benchmarks.packages import make_tender
from pbj_rules import Office
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.jinja.letters import build_letter_environment
from pbj_rules.documents.templates.jinja.operations import FILTERS
from pbj_rules.documents.templates.jinja.sentences import SENTENCE_FILTERS

LOGO: Final = ROOT / "docs" / "contoh" / "kabupaten-andai" / "logo.png"
OURS: Final = "pbj-rules, from the case"
PLAIN: Final = "plain docxtpl"
SENTENCES: Final = [f"kalimat_{number}" for number in range(30)]
COLUMNS: Final = ("uraian", "volume", "harga")
VALUES: Final = {name: f"Yang diisikan pada {name}" for name in SENTENCES}
ROWS: Final = [{column: f"{column} {number}" for column in COLUMNS} for number in range(15)]
FIELD: Final = re.compile("«(.+?)»")  # of Word's own mail merge
MANY: Final = 20  # papers a turn, as one is too short to time
NEEDED: Final = ("docxtemplater@3.71.1", "pizzip@3.3.0")
DOCXTEMPLATER: Final = """
const [Docxtemplater, PizZip] = [require("docxtemplater"), require("pizzip")]
const template = require("fs").readFileSync(process.argv[1])
require("readline").createInterface({ input: process.stdin }).on("line", line => {
    const [values, papers] = JSON.parse(line)
    const before = process.cpuUsage()
    let made
    for (let paper = 0; paper < papers; paper++) {
        const document = new Docxtemplater(new PizZip(template))
        document.render(values)
        made = document.getZip().generate({ type: "base64", compression: "DEFLATE" })
    }
    const { user, system } = process.cpuUsage(before)
    console.log(JSON.stringify([(user + system) / 1e6 / papers, made]))
})
"""


def papers() -> Iterator[Measurement]:
    with TemporaryDirectory() as folder:
        yield Measurement(
            "Rendering a paper",
            dict(ways(Path(folder))),
            note="A synthetic paper: 30 values, a picture and a table of 15 rows. "
            "The peers open their template for each paper, while pbj-rules reuses its compiled one, so "
            "a real tender is the fairer comparison. Only pbj-rules seals the paper. "
            f"Versions: {list_versions('docx-mailmerge2', 'docxtpl')}. docxtemplater needs npm.",
            unit="ms",
        )
    yield compare_tender()


def compare_tender() -> Measurement:
    """Compare a tender's papers, from its case, with docxtpl as its documentation shows it."""
    office = Office.open()
    prepared = office.prepare(make_tender(0))
    drafts = prepared.render()
    jobs = []
    copies: Counter[str] = Counter()
    for draft in drafts:
        copies[draft.id] += 1
        opened = prepared.template(f"{draft.id}.{copies[draft.id]}")
        jobs.append((opened.template_file.getvalue(), opened.context))
    jinja = build_plain_environment()

    def render_plainly() -> list[bytes]:
        return [naive(BytesIO(content), values, jinja) for content, values in jobs]

    for draft, content in zip(drafts, render_plainly(), strict=True):
        assert read_without_stops(content) == read_without_stops(draft.content), f"docxtpl writes another {draft.name}"
    cases = map(make_tender, count(1))  # a case of its own each time: what was made of one is remembered

    def time_ours() -> float:
        return time_alone(partial(office.render, next(cases)))

    return Measurement(
        f"The {len(drafts)} papers of a tender",
        {OURS: time_ours, PLAIN: partial(time_alone, render_plainly)},
        [costs(OURS, PLAIN, most=0.5)],
        ours=[OURS],
        unit="ms",
        note="pbj-rules starts from the case: it decides, computes every value, renders with docxtpl and seals. "
        "Plain docxtpl is given the values, our filters and the templates with their blocks in place. "
        f"It calls a new `DocxTemplate`, `render` and `save` for each paper. Version: {list_versions('docxtpl')}.",
    )


def build_plain_environment() -> Environment:
    """Return Jinja's own environment, without a sandbox, and with the filters that the shipped templates need."""
    letters = build_letter_environment(None)
    jinja = Environment(autoescape=True, finalize=letters.finalize)
    jinja.filters |= FILTERS | SENTENCE_FILTERS
    jinja.tests |= letters.tests
    return jinja


def read_without_stops(content: bytes) -> list[str]:
    """Plain docxtpl doubles the full stop after a value that ends with one."""
    return [text.replace(".", "") for text in words(content)]


def ways(folder: Path) -> Iterator[tuple[str, Turn]]:
    """Each fills in the same paper, in its own template."""
    jinja = template(
        folder / "jinja.docx",
        "{{{{ {} }}}}",
        ["{%tr for baris in tabel %}", "", ""],
        [f"{{{{ baris.{column} }}}}" for column in COLUMNS],
        ["{%tr endfor %}", "", ""],
    )
    values = {**VALUES, "tabel": ROWS}
    ours = compile_template(jinja)
    changed = ours.render(values)
    expected = words(ours.pack(changed))
    assert ROWS[-1]["harga"] == expected[-1]
    yield "pbj-rules without its seal", here(lambda: [ours.pack(ours.render(values)) for _ in range(MANY)], MANY)
    yield "pbj-rules", here(lambda: [ours.sealed(ours.render(values), "") for _ in range(MANY)], MANY)
    try:
        curly = template(folder / "curly.docx", "{{{}}}", ["{#tabel}{uraian}", "{volume}", "{harga}{/tabel}"])
        yield "docxtemplater 3.71.1", docxtemplater(folder, curly, values, expected)
    except LeftOutError as reason:
        print(f"Left out: {reason}\n")
    fields = template(folder / "fields.docx", "«{}»", [f"«{column}»" for column in COLUMNS])
    for name, fill in {"docx-mailmerge2": partial(merged, fields), "docxtpl": partial(naive, jinja, values)}.items():
        assert words(fill()) == expected, f"{name} writes something else"
        yield name, here(fill)


def template(file: Path, value: str, *rows: Sequence[str]) -> Path:
    """Writes the paper as somebody takes it: ``value`` is how they name one, ``rows`` those of the table."""
    document = Document()
    document.sections[0].header.paragraphs[0].add_run().add_picture(str(LOGO))
    for name in SENTENCES:
        put(document.add_paragraph(), f"Kalimat yang sama bagi semuanya, dengan isian: {value.format(name)}")
    table = document.add_table(0, len(COLUMNS))
    for row in rows:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            put(cell.paragraphs[0], text)
    document.save(str(file))
    return file


def put(paragraph: Paragraph, text: str) -> None:
    """Text, and in it the fields of Word."""
    for number, piece in enumerate(FIELD.split(text)):
        run = paragraph.add_run(piece)
        for written in run._r.findall(qn("w:t")):
            written.set(qn("xml:space"), "preserve")  # as in all templates of this project
        if number % 2:
            field = OxmlElement("w:fldSimple")
            field.set(qn("w:instr"), f" MERGEFIELD {piece} ")
            run._r.addprevious(field)
            field.append(run._r)


def words(content: bytes) -> list[str]:
    document = Document(BytesIO(content))
    cells = (cell for table in document.tables for row in table.rows for cell in row.cells)
    return [one.text for one in (*document.paragraphs, *cells)]


def naive(file: Path | BytesIO, values: Mapping[str, Any], jinja: Environment | None = None) -> bytes:
    """docxtpl as its documentation shows it."""
    document, content = DocxTemplate(file), BytesIO()
    document.render(dict(values), jinja)
    document.save(content)
    return content.getvalue()


def merged(file: Path) -> bytes:
    content = BytesIO()
    with MailMerge(file) as document:
        document.merge(**VALUES)
        document.merge_rows(COLUMNS[0], ROWS)
        document.write(content)
    return content.getvalue()


def docxtemplater(folder: Path, file: Path, values: Mapping[str, Any], expected: Sequence[str]) -> Turn:
    """Installed where it is gone again afterwards."""
    if shutil.which("npm") is None:
        raise LeftOutError("docxtemplater: it needs Node and npm")
    install: list[str | Path] = ["npm", "install", "--silent", "--prefix", folder, "--cache", folder / "npm", *NEEDED]
    try:
        subprocess.run(install, check=True, capture_output=True)
    except subprocess.CalledProcessError as error:
        raise LeftOutError("docxtemplater: npm cannot install it here") from error
    worker = Worker("node", "-e", DOCXTEMPLATER, file, NODE_PATH=str(folder / "node_modules"))

    def turn() -> float:
        took, made = worker.ask([values, MANY])
        assert words(b64decode(made)) == expected, "docxtemplater writes something else"
        return float(took)

    return turn
