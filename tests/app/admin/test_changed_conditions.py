"""What the preview warns of, and what papers print, when an office changes a decision's condition."""

from datetime import date

import pytest

from pbj_rules import Office
from pbj_rules.app.admin.rule_cautions import list_cautions
from pbj_rules.app.admin.rule_preview import load_proposed
from pbj_rules.app.admin.rule_targets import find_target, parse_change
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.office.model import get_parts
from pbj_rules.office.rule_edits import add_change
from tests.support.staff import load_tender

DAY = date(2020, 5, 1)
CITED = "Perbup 9/2020"


def propose(decision, first, condition, second):
    office = get_parts(Office.open())
    texts = {f"{decision}-{first}": condition, f"{decision}-{second}": "selain itu"}
    typed = {"jenis": "keputusan", "id": decision, "nilai": texts, "sejak": DAY, "dasar_hukum": "Perbup 9/2020"}
    change = parse_change(office, typed, DAY)
    proposed = load_proposed(office, add_change({}, change), change)
    old, new = (find_target(one, DAY, "keputusan", decision) for one in (office, proposed))
    return Office(proposed), list_cautions(office, old, new, DAY)


def read_papers(office, *papers):
    drafts = {one.paper.id: one.draft for one in office.prepare(load_tender()).reference.reviews}
    return [" ".join(paragraphs_in(open_paper(drafts[one].content))) for one in papers]


@pytest.mark.lama
def test_papers_cite_the_basis_in_place_of_a_dropped_threshold():
    office, (small, papers) = propose("penetap-pemenang", "pa-kpa", "paket.pagu <= 50", "pokja")
    assert "Rp50 sangat kecil" in small
    assert "Berita Acara Hasil Pemilihan".casefold() in papers.casefold()
    for text in read_papers(office, "bahp", "ba-penetapan-pemenang"):
        assert f",00. Menurut {CITED}, pemenang ditetapkan oleh Kelompok Kerja" in text
        assert "[ambang" not in text


@pytest.mark.lama
def test_papers_print_no_quorum_that_was_compared_otherwise():
    office, (_,) = propose("kuorum-penawaran", "terpenuhi", "jumlah_penawaran != kuorum_penawaran", "kurang")
    for text in read_papers(office, "ba-pembukaan-penawaran", "ba-evaluasi"):
        assert f"memenuhi syarat menurut {CITED}" in text
        assert "jumlah paling sedikit" not in text


def test_a_dropped_fact_that_papers_print_is_warned_of():
    _, (_, dropped) = propose("kuorum-penawaran", "terpenuhi", "paket.pagu > 100000", "kurang")
    assert "membuang fakta" in dropped
