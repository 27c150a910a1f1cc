"""Every paper prints the profile's recipients of copies, once."""

import shutil
from collections import defaultdict

import pytest
from attrs import evolve

from pbj_rules import Office
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.office.model import get_parts
from tests.documents.cases import CASES, full_case, name_papers
from tests.documents.conftest import paper
from tests.documents.reading_word import W, body_of, text_of, whole_text
from tests.releases.fixtures import unpack
from tests.support.covering_samples import COVERING, SAMPLES
from tests.support.internals import get_view

RECIPIENT = "Inspektur Andai"


def copy_all_to(office, *recipients):
    copies = dict.fromkeys(SHIPPED.files, recipients)
    return Office(get_parts(office).using(profile=evolve(office.profile, tembusan=copies)))


def list_copy_lines(made):
    """Return each line below "Tembusan:", with whether it has a number."""
    lines = []
    for line in body_of(made.content).iter(f"{W}p"):
        if line.find(f"{W}pPr/{W}pStyle[@{W}val='Tembusan']") is not None:
            is_numbered = line.find(f"{W}pPr/{W}numPr") is not None
            lines.append((text_of(line), is_numbered))
    return lines[1:]


@pytest.mark.lama
def test_every_paper_prints_its_recipients_once():
    office = copy_all_to(Office.open(), RECIPIENT)
    cases = [SAMPLES[name] for name in COVERING] + [full_case(name) for name in CASES]
    counts = defaultdict(set)
    for case in cases:
        prepared = office.prepare(case)
        for made in prepared.render(name_papers(get_view(prepared).productions)):
            text = whole_text(made.content)
            counts[made.id] |= {text.count(RECIPIENT), text.count("Tembusan:")}
    assert counts.keys() == SHIPPED.files.keys()
    assert {kind for kind, found in counts.items() if found != {1}} == set()


@pytest.mark.parametrize(
    ("recipients", "lines"),
    [([RECIPIENT], [(RECIPIENT, False)]), ([RECIPIENT, "Arsip"], [(RECIPIENT, True), ("Arsip", True)])],
)
def test_only_several_recipients_are_numbered(recipients, lines):
    office = copy_all_to(Office.open(), *recipients)
    papers = office.render(SAMPLES["pemenang-oleh-pokja"], only=["bapp", "bahp"])
    assert [list_copy_lines(made) for made in papers] == [lines, lines]


def test_a_proposal_adds_only_the_recipients_that_the_profile_lacks():
    office = copy_all_to(Office.open(), RECIPIENT)
    proposal = paper(office.render(SAMPLES["pemenang-oleh-pa"]), "bahp")
    assert list_copy_lines(proposal) == [("Pejabat Pembuat Komitmen yang bersangkutan", True), (RECIPIENT, True)]


def test_an_older_copy_that_prints_the_recipients_itself_does_not_repeat_them(tmp_path):
    old = unpack("0be4d61/files.tar.xz", tmp_path / "lama") / "doc_templates"
    kinds = ["bahp", "laporan-hasil-pemilihan"]
    folder = tmp_path / "kantor" / "naskah"
    folder.mkdir(parents=True)
    for kind in kinds:
        shutil.copy(old / f"{kind}.docx", folder)
    office = copy_all_to(Office.open(folder.parent), RECIPIENT)
    papers = office.render(SAMPLES["pemenang-oleh-pokja"], only=kinds)
    assert [whole_text(made.content).count(RECIPIENT) for made in papers] == [1, 1]
