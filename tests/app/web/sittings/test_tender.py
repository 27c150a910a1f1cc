"""A tender reaches its letter of award in at most six rounds, and a consultancy's selection in eight."""

import pytest

from tests.app.packages_in_work import WHO
from tests.app.web.sittings.answers import ANSWERS, answer_screen
from tests.app.web.sittings.walker import UNIT
from tests.support.trials import subset

DAY = "2026-12-01"


@pytest.mark.parametrize("law", subset(["perbup-balangan-21-2020", "berlaku"], ["berlaku"]))
@pytest.mark.parametrize(
    ("kind", "method", "qualification", "most"),
    [("konstruksi", "tender", "pascakualifikasi", 6), ("konsultansi", "seleksi", "prakualifikasi", 8)],
)
def test_each_screen_of_questions_brings_one_round_of_papers(new_desk, reader, law, kind, method, qualification, most):
    about = {"nama": "Ruang kelas", "jenis": kind, "metode": method, "perangkat_daerah": UNIT}
    about |= {"pagu": 600_000_000, "hps": 555_000_000}
    case = {"kasus": "ruang-kelas", "sop": "proses-utama", "regulasi": law, "tanggal": DAY, "paket": about}
    number = new_desk.begin(case, WHO).id
    rounds = [set()]
    while "sppbj" not in rounds[-1]:
        answer_screen(reader, number, ANSWERS | {"metode_kualifikasi": qualification})
        papers = {paper.id for paper in new_desk.package(number).papers}
        if papers != rounds[-1]:
            rounds.append(papers)
    assert len(rounds[1:]) <= most
