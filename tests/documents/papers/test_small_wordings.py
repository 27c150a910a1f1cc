"""Signatures, clause numbers and full stops, as a lawyer reads them."""

import io

import docx
import pytest

from pbj_rules import Office
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml


def render(sample, paper, values):
    case = load_yaml((samples_directory() / f"{sample}.yaml").read_bytes())
    return Office.open().render(with_values(case, values), only=[paper])[0].content


@pytest.mark.parametrize(
    ("role", "post", "signed"),
    [
        ("pa", "Camat", "Camat selaku Pengguna Anggaran,"),
        ("kpa", "Lurah", "Lurah selaku Kuasa Pengguna Anggaran,"),
        ("pa", "Camat selaku PA", "Camat selaku PA,"),
    ],
)
def test_a_budget_holder_signs_in_that_capacity(role, post, signed):
    officials = {role: {"nama": "Nama Uji", "nip": "197001011995031001", "jabatan": post}}
    assert signed in whole_text(render("mulai/pemenang-oleh-pa", "ba-penetapan-pemenang", {"pejabat": officials}))


def test_the_clauses_on_construction_are_numbered_like_the_others():
    content = render("proses-utama/tender-yang-diketik", "kontrak", {"paket.jenis": "konstruksi"})
    paragraphs = docx.Document(io.BytesIO(content)).paragraphs
    at = [paragraph.text for paragraph in paragraphs].index("Kegagalan Bangunan")
    heading, clause = (paragraph._p.pPr.numPr for paragraph in paragraphs[at : at + 2])
    assert (clause.numId.val, clause.ilvl.val) == (heading.numId.val, 1)


def test_a_value_with_a_full_stop_ends_its_sentence():
    text = whole_text(render("proses-utama/tender-yang-diketik", "kontrak", {"paket.kode_rekening": "5.2.02."}))
    assert "kode rekening 5.2.02." in text
    assert "5.2.02.." not in text
