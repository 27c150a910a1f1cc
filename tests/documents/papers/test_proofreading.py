"""Every paper of the samples, read for slips that no official would sign."""

import re
from collections import Counter

import pytest

from pbj_rules.inputs.places import with_values
from tests.documents.cases import name_papers
from tests.documents.papers.samples import open_office
from tests.documents.reading_word import W, body_of, text_of
from tests.documents.writing_word import line, row, run, table, word_file
from tests.support.covering_samples import SAMPLES
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

CLOCK = r"(?<![\d.,/])(?:[01]\d|2[0-4])[.:][0-5]\d(?![\d/]|[.,]\d)"
HOUR_WITHOUT_ZONE = re.compile(rf"{CLOCK}(?! WITA|(?:-| s\.d\. |, sampai ){CLOCK})|waktu setempat|WITA WITA")
DICTUM = r"KE(?:SATU|DUA|TIGA|EMPAT|LIMA|ENAM|TUJUH|DELAPAN|SEMBILAN|SEPULUH)"
LABEL = re.compile(rf"(?:{DICTUM}\b|Pasal \d+(?=$| / )|[A-Z]\.(?= ))")
NOT_WRITTEN = re.compile(r'“\s*”|""|\b0 \(nol\)')


def find_slips(content):
    body = body_of(content)
    lines = [text_of(paragraph) for paragraph in body.iter(f"{W}p")]
    for text in lines:
        if HOUR_WITHOUT_ZONE.search(text) or NOT_WRITTEN.search(text):
            yield text
    for grid in body.iter(f"{W}tbl"):
        if all(cells.find(f"{W}trPr/{W}tblHeader") is not None for cells in grid.findall(f"{W}tr")):
            yield f"only a header: {text_of(grid)}"
    labels = Counter(found[0] for found in map(LABEL.match, lines) if found)
    yield from (f"repeated: {label}" for label, count in labels.items() if count > 1)


def test_no_paper_of_any_sample_has_a_slip():
    office, slips = open_office(), {}
    assert office.profile.zona_waktu == "WITA"
    for name, file in SAMPLES.items():
        prepared = office.prepare(file)
        for paper in prepared.render(name_papers(get_view(prepared).productions)):
            for slip in find_slips(paper.content):
                slips.setdefault((paper.id, slip), name)
    assert slips == {}


@pytest.mark.parametrize(
    "body",
    [
        line(run("sampai 10.00")),
        line(run("pukul 09.00-11.00, di kantor")),
        line(run("ketentuan yang berbunyi “” ditambahkan")),
        line(run("berjumlah 0 (nol) peserta")),
        table(row("KELIMA", ":", "KELIMA : Kelompok Kerja"), columns=3),
        line(run("Pasal 6")) * 2,
        line(run("F. Lampiran")) + line(run("F. Penutup")),
        table(row("No.", "Dokumen")).replace("<w:tr>", "<w:tr><w:trPr><w:tblHeader/></w:trPr>"),
    ],
)
def test_each_kind_of_slip_is_found(body, tmp_path):
    assert list(find_slips(word_file(tmp_path / "naskah.docx", body).read_bytes()))


def test_a_list_that_was_typed_empty_leaves_no_bare_header():
    case = with_values(load_yaml(SAMPLES["tender-yang-diketik"].read_bytes()), {"isian.ba-reviu-dpp.butir_reviu": []})
    (paper,) = open_office().prepare(case).render(["ba-reviu-dpp"])
    assert list(find_slips(paper.content)) == []
