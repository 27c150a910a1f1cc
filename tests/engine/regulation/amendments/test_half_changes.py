"""A change that does less than it seems is reported, and a changed number is cited as the amendment's."""

from datetime import date

import pytest

from pbj_rules import Office
from pbj_rules.audit.proofs.author_warnings import list_author_warnings
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.errors import RuleError
from pbj_rules.runtime.resources import regulation_directories
from tests.documents.cases import full_case
from tests.documents.checks.order.cases import read_word
from tests.support.frozen_regulation import FROZEN

SHIPPED = regulation_directories()[0]
HEADING = "sejak: 2020-03-19\ndasar_hukum: Pasal 3 Perbup 9/2020\n"
FIXED_QUORUM = """parameter: [{id: kuorum_penawaran, nilai: 2}]
sop: tender-seleksi
baris:
  - label: "8"
    keputusan:
      - id: kuorum-penawaran
        cabang:
          - {aturan: kuorum-penawaran-terpenuhi, jika: jumlah_penawaran >= 4}
          - {aturan: kuorum-penawaran-kurang, jika: jumlah_penawaran < 4}
  - label: "9"
    keputusan:
      - id: kuorum-penawaran-perpanjangan
        cabang:
          - {aturan: kuorum-penawaran-perpanjangan-terpenuhi, jika: jumlah_penawaran_perpanjangan >= 4}
          - {aturan: kuorum-penawaran-perpanjangan-gagal, jika: jumlah_penawaran_perpanjangan < 4}
"""


def amend(folder, changes, beneath=SHIPPED):
    folder.mkdir(exist_ok=True)
    (folder / "perubahan.yaml").write_text(HEADING + changes, encoding="utf-8")
    return load_regulation(beneath, folder, day=date.max)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        (FIXED_QUORUM, "`kuorum_penawaran` diubah, tetapi tidak lagi dibaca"),
        ('sop: tender-seleksi\nbaris: [{label: "14", waktu: 9 hari}]', "waktu baris ini diubah, tetapi tenggat"),
    ],
)
def test_half_a_change_is_reported_in_its_file(tmp_path, changes, words):
    regulation = amend(tmp_path, changes)
    (warning,) = list_author_warnings(regulation, tmp_path)
    assert words in warning.message
    assert warning.file == str(tmp_path / "perubahan.yaml")
    assert quote_problems(regulation, SHIPPED, tmp_path) == []


def test_a_removed_row_never_leaves_a_branch_that_leads_to_itself(tmp_path):
    with pytest.raises(RuleError, match="ia dihapus di"):
        amend(tmp_path, 'sop: laporan-pemilihan\nhapus: ["3"]', FROZEN)


def test_a_contract_cites_the_amendment_for_its_fine(tmp_path):
    amend(tmp_path / "aturan", "parameter: [{id: denda_harian_permil, nilai: 2}]")
    case = full_case("kontrak-barang")
    case["isian"]["kontrak"].pop("denda", None)
    (contract,) = Office.open(tmp_path).prepare(case).render(only=["kontrak"])
    text = read_word(contract.content)
    assert "2/1000" in text
    assert "(Pasal 3 Perbup 9/2020)" in text
    assert "Pasal 79 ayat (4)" not in text
