"""A shipped paper's `DocxTemplate` gives what its draft says, in a file that Word can open."""

import logging
import re
from functools import cache

import pytest
from docxtpl import DocxTemplate

from pbj_rules import InputError, with_values
from tests.documents.reading_word import W, body_of, every_text, parts_of, whole_text
from tests.documents.validators import faults
from tests.office.hosting.cases import (
    ACCOUNT,
    AUDIT,
    AWARD,
    EXAMPLE,
    FAILED,
    FAILURE,
    TENDER,
    prepare_hosted,
    save,
)
from tests.support.covering_samples import COVERING, FILLED, SAMPLES
from tests.support.internals import get_view
from tests.support.trials import subset

# Unicode's noncharacters, our own instructions and ids, and Jinja's tags.
MARKS = re.compile(r"[\ufdd0-\ufdef]|<\?pbj-|pbj-ulang-|\{\{|\{%")


def render_template(prepared, name):
    template = prepared.template(name)
    template.render()
    return save(template)


def list_marks(content):
    marks = []
    for name, part in parts_of(content).items():
        if name.endswith(".xml"):
            marks += MARKS.findall(part.decode())
    return marks


def list_picture_sizes(content):
    return [dict(extent.attrib) for extent in body_of(content).iterfind(".//{*}extent")]


def list_numberings(content):
    return [number.get(f"{W}val") for number in body_of(content).iter(f"{W}numId")]


def compare_with_draft(prepared, name):
    """Assert that a paper's template gives its draft's words, pictures and lists. Return the saved file."""
    (draft,) = prepared.render([name])
    content = render_template(prepared, name)
    assert whole_text(content) == whole_text(draft.content), name
    assert list_marks(content) == [], name
    assert list_picture_sizes(content) == list_picture_sizes(draft.content), name
    assert list_numberings(content) == list_numberings(draft.content), name
    return content


@cache
def choose_samples():
    """Return a sample for each template, a filled one where there is one."""
    chosen = {}
    for sample in dict.fromkeys([*FILLED, *COVERING]):
        for paper in get_view(EXAMPLE.prepare(SAMPLES[sample])).productions:
            chosen.setdefault(paper.id, sample)
    return chosen


@pytest.mark.parametrize("paper", subset(EXAMPLE.templates.files, slice(None, None, 4)))
def test_every_template_gives_the_text_of_its_draft(paper, tmp_path):
    prepared = EXAMPLE.prepare(SAMPLES[choose_samples()[paper]])
    content = compare_with_draft(prepared, f"{paper}.1")
    assert whole_text(content)
    file = tmp_path / "naskah.docx"
    file.write_bytes(content)
    assert faults(file) == []


# The sample for CI has no firm, so its evaluation compares one blank name with another.
@pytest.mark.parametrize("sample", subset(COVERING, ["spk-konstruksi-2022"]))
def test_every_paper_of_a_sample_gives_the_text_of_its_draft(sample):
    prepared = EXAMPLE.prepare(SAMPLES[sample])
    for paper in get_view(prepared).productions:
        compare_with_draft(prepared, f"{paper.id}.{paper.number}")


def test_it_is_a_docx_template_whose_values_the_caller_can_replace():
    template = prepare_hosted(AUDIT).template(ACCOUNT)
    assert isinstance(template, DocxTemplate)
    assert "user_id" in template.get_undeclared_template_variables()
    template.render({"user_id": "AUD2"})
    text = whole_text(save(template))
    assert "AUD2" in text
    assert "AUD1" not in text


def test_a_second_render_starts_afresh():
    template = prepare_hosted(AUDIT).template(ACCOUNT)
    template.render({"user_id": "AUD2"})
    template.render()
    assert whole_text(save(template)) == whole_text(render_template(prepare_hosted(AUDIT), ACCOUNT))


@pytest.mark.parametrize(
    "name", ["Meja & <Kursi> {{ 7*7 }} {% if %} {# #}", "Meja\nKursi\tLemari", "Meja {_{ 7 }_} &amp;"]
)
def test_the_text_of_a_case_is_printed_as_in_the_draft(name):
    prepared = prepare_hosted(with_values(FAILED, {"paket.nama": name}))
    (draft,) = prepared.render([FAILURE])
    content = render_template(prepared, FAILURE)
    assert whole_text(content) == whole_text(draft.content)


def test_it_follows_the_issued_papers():
    issued = prepare_hosted(TENDER).render(final=True)
    edited = with_values(TENDER, {"penyedia[1].penawaran.harga": 700_000_000})
    prepared = prepare_hosted(edited, issued=[paper.record for paper in issued])
    text = every_text(render_template(prepared, AWARD))
    assert "CV Uji Dua ditetapkan sebagai" in text
    assert "700.000.000" not in text


def test_a_rewording_that_it_cannot_apply_is_logged(caplog):
    case = with_values(AUDIT, {f"isian.{ACCOUNT}.ubah_kata": [{"semula": "Demikian", "menjadi": "Sekian"}]})
    with caplog.at_level(logging.WARNING, "pbj_rules"):
        prepare_hosted(case).template(ACCOUNT)
    assert f"isian.{ACCOUNT}.ubah_kata" in caplog.text


@pytest.mark.parametrize("name", [AWARD, "surat-yang-tidak-ada", f"{ACCOUNT}.2"])
def test_a_paper_that_the_case_does_not_make_is_refused(name):
    with pytest.raises(InputError) as raised:
        prepare_hosted(AUDIT).template(name)
    assert raised.value.problems[0].kode == "naskah-tidak-dihasilkan"
