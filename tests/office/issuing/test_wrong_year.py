"""A purchase that is typed in the wrong year asks about that year once, however many days its papers have."""

from datetime import UTC, datetime

import pytest

from pbj_rules import Office, with_values
from tests.app.web.clock import fix_clock
from tests.documents.cases import full_case
from tests.support.answering import refuse

DAYS = {"penilaian-katalog": 5, "hps": 5, "nota-pesanan": 6, "bast-pembelian": 12, "kuitansi": 13}


@pytest.mark.parametrize("budget_year", [2026, 2027])
def test_one_wrong_year_is_one_question(budget_year):
    days = {f"isian.{paper}.tanggal": f"2027-10-{day:02}" for paper, day in DAYS.items()}
    values = {"tanggal": "2027-10-05", "paket.tahun_anggaran": budget_year, **days}
    case = with_values(full_case("pembelian-lengkap-kuitansi"), values)
    with fix_clock(datetime(2026, 10, 14, tzinfo=UTC)):
        problems = refuse(lambda: Office.open().render(case, final=True))
    (question,) = [problem for problem in problems if problem.path.startswith("alasan.tanggal-k")]
    assert all(f"`{paper}`" in question.message for paper in DAYS)
