"""What a new package starts with is no unused entry."""

import pytest

from pbj_rules import with_values
from pbj_rules.app.workflow.known_values import list_presets
from tests.app.packages_in_work import WHO
from tests.office.issuing.cases import CATALOGUE, PURCHASE, load


@pytest.mark.parametrize("sample", [CATALOGUE, PURCHASE])
def test_only_a_typed_entry_of_the_single_sheet_is_unused(desk, sample):
    case = load(sample)
    presets = list_presets(desk.office(), case)
    assert "isian.dok-persiapan-pengadaan.satu_lembar" in presets
    package = desk.begin(with_values(case, presets), WHO)
    assert "tidak terpakai" not in str(package.result.peringatan)
    package = desk.fill(1, WHO, {"isian.dok-persiapan-pengadaan.nomor": "7"})
    assert "dok-persiapan-pengadaan.nomor" in str(package.result.peringatan)
    assert "satu_lembar" not in str(package.result.peringatan)
