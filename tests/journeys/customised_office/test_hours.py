"""Issuing a schedule does not turn its proposed hours into typed ones."""

from datetime import UTC, datetime

from attrs import evolve

from pbj_rules import Office, with_values
from tests.app.conftest import desk
from tests.app.web.forms import load_sample
from tests.journeys.customised_office.observations import name_papers, read_lines
from tests.journeys.customised_office.ways import HostNumbers

__all__ = ["desk"]


def test_an_approval_survives_issuing_the_announcement(desk):
    desk = evolve(desk, now=lambda: datetime(2020, 6, 2, 3, tzinfo=UTC))  # the day of the announcement
    case = with_values(load_sample("mulai/kuorum-gagal"), {"isian.jadwal-pemilihan": None})
    desk.begin(case, "Staf")
    desk.sign(1, "Hukum", desk.review(1).seal, agreed=True)
    approved = read_lines(desk.download(1, "ba-tender-gagal", draft=True))

    desk.issue(1, "Staf", "pengumuman-tender")

    assert read_lines(desk.download(1, "ba-tender-gagal", draft=True)) == approved
    assert not desk.review(1).has_changed


def test_the_offices_usual_hour_stays_above_an_issued_proposal():
    office = Office.open()
    case = load_sample("proses-utama/seleksi-yang-diketik")
    numbers = HostNumbers()
    prepared = office.prepare(case, issued=[], numbers=numbers)
    names = name_papers([paper.id for paper in prepared.render()])
    opening = "ba-pembukaan-penawaran.1"
    earlier = prepared.render(names[: names.index(opening)], final=True)

    for records in ([], [paper.record for paper in earlier]):
        (minutes,) = office.prepare(case, issued=records, numbers=numbers).render([opening])
        assert "pukul 10.30 WITA" in " ".join(read_lines(minutes.content))
