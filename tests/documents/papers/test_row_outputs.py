"""Every output of every row, under every law, has a template or says where it comes from.

`tests/office/hosting/test_shipped_templates.py` renders every template.
"""

from collections import Counter

import pytest

from pbj_rules import Office
from pbj_rules.documents.fields.template_folder import SHIPPED
from tests.support.totals import SCOPE

OFFICE = Office.open()
INPUTS = {"sp-pemeriksaan-administratif"}  # rows need it, and none makes it
ORIGINS = {name: origin for name, origin in SHIPPED.fields.origins.items() if name not in INPUTS}


def list_outputs():
    """Return the documents that an Output cell or a row's own list names."""
    outputs = set()
    for law in OFFICE.engine.regulations.values():
        for row in law.rows():
            outputs.update(cell.dokumen for cell in row.output if cell.dokumen)
            outputs.update(document.id for document in row.dokumen)
    return sorted(outputs)


OUTPUTS = list_outputs()


def test_exactly_the_outputs_without_a_template_have_an_origin():
    assert ORIGINS.keys() == set(OUTPUTS) - SHIPPED.files.keys()


def test_the_scope_page_counts_them():
    page = SCOPE.read_text(encoding="utf-8")
    named = {cell.dokumen for row in OFFICE.engine.regulation.rows() for cell in row.output if cell.dokumen}
    counts = Counter(origin.kind for origin in ORIGINS.values())
    assert f"names {len(named)} documents" in page
    assert f"{len(named) - len(ORIGINS)} have a template, and {len(SHIPPED.fields.on_request)} of those" in page
    assert f"The other {len(ORIGINS)} have none" in page
    assert f"| the supplier | {counts['penyedia']} |" in page
    assert f"| another system | {counts['sistem']} |" in page
    assert f"| an attachment | {counts['lampiran']} |" in page
    assert f"| within a generated paper | {counts['naskah']} |" in page


@pytest.mark.parametrize("output", sorted(ORIGINS))
def test_an_origin_within_a_paper_names_its_templates(output):
    origin = ORIGINS[output]
    assert bool(origin.papers) == (origin.kind == "naskah")
    assert set(origin.papers) <= SHIPPED.files.keys()
