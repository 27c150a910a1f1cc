"""A fourth bid that an evaluation of 0.4.0 passed stays passed."""

import re

from tests.documents.reading_word import whole_text
from tests.releases.full_office import WHO
from tests.releases.restoring import resume_desk
from tests.support.trials import sizes

LATER = ["ba-klarifikasi-negosiasi", "bahp", "ba-penetapan-pemenang", "pengumuman-pemenang", "laporan-hasil-pemilihan"]


@sizes("moves_rules", False, True)
def test_later_papers_agree_with_the_issued_evaluation(tmp_path, moves_rules):
    desk = resume_desk("stores/passed-bids.tar.xz", tmp_path)
    assert "CV Contoh Empat\nMemenuhi" in whole_text(desk.download(1, "ba-evaluasi"))
    if moves_rules:
        desk.move_rules(1, WHO, "Aturan baru")
    assert not desk.package(1).pending
    desk.paper_sets.issue(1, WHO, LATER)
    for paper in ("bahp", "pengumuman-pemenang", "laporan-hasil-pemilihan"):
        text = whole_text(desk.download(1, paper))
        assert re.search(r"CV Contoh Empat\n(Rp.*\n)+Lulus", text), paper
        assert "Tidak dievaluasi" not in text
    assert not desk.package(1).pending
