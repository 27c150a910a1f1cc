"""A remark names the file in which its sentence can be edited."""

from pbj_rules import Office
from pbj_rules.runtime.resources import templates_directory
from tests.documents.reading_word import whole_text
from tests.review.remarks.drafts import read
from tests.support.reviewer import Draft
from tests.support.staff import load_tender


def test_a_remark_on_the_general_terms_names_their_block():
    prepared = Office.open().prepare(load_tender())
    (paper,) = prepared.render(["kontrak"])
    printed, draft = whole_text(paper.content), Draft(paper.content)
    files = ("kontrak.docx", "blok/syarat_umum(naskah).docx")
    for file in files:
        lines = whole_text((templates_directory() / file).read_bytes()).splitlines()
        draft.comment(next(line[:50] for line in lines if len(line) > 50 and printed.count(line[:50]) == 1), file)
    found = {one.teks: one.sumber[-1].tempat for one in read(draft, prepared.reference)}
    assert found == {file: file for file in files}
