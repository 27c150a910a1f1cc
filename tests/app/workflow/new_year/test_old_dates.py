"""A January date that is typed with the old year lies far behind its series."""

import pytest
import yaml

from pbj_rules import with_values
from tests.app.direct_contracts import build_purchase
from tests.app.packages_in_work import WHO
from tests.app.web.workflow.purchases import FIRST, Screen, list_issued, row

DOUBT = "jauh sebelum naskah terakhir dalam deretnya"


def issue_order(desk, day):
    """Issue a purchase's order as a program does, and return its warnings."""
    package = desk.begin(build_purchase(day), WHO)
    paper = desk.issue(package.id, WHO, "nota-pesanan")
    return " ".join(warning.pesan for warning in paper.peringatan)


def fill_purchase(program, day):
    return Screen(program).fill(FIRST | {"tempelan": "", "tanggal": day} | row("Kertas", "1 dus", "250.000"))


def test_a_program_is_warned_and_not_stopped(desk):
    issue_order(desk, "2026-12-28")
    assert f"{DOUBT} (28 Desember 2026)" in issue_order(desk, "2026-01-06")


def test_the_first_paper_of_a_series_may_be_old(desk):
    assert DOUBT not in issue_order(desk, "2026-01-06")


def test_late_december_stays_quiet_after_januarys_first_paper(desk):
    issue_order(desk, "2027-01-05")
    assert DOUBT not in issue_order(desk, "2026-12-29")


def test_the_new_years_series_counts_too(desk):
    issue_order(desk, "2027-01-05")
    assert DOUBT in issue_order(desk, "2026-01-06")


@pytest.mark.parametrize(
    ("pattern", "is_one_book"), [("{urut}/{unit}", True), ("{urut}/{kode}/{unit}", False)], ids=["book", "kinds"]
)
def test_each_paper_of_a_set_is_held_against_its_own_series(own_folder, request, pattern, is_one_book):
    file = own_folder / "profil.yaml"
    patterns = {"nota-pesanan": pattern, "bast-pembelian": pattern}
    profile = yaml.safe_load(file.read_bytes()) | {"nomor": {"pola": pattern, "pola_naskah": patterns}}
    file.write_text(yaml.safe_dump(profile), encoding="utf-8")
    desk = request.getfixturevalue("desk")
    issue_order(desk, "2026-12-28")
    received = {"isian.bast-pembelian.tanggal": "2026-01-06"}
    package = desk.begin(with_values(build_purchase("2026-01-06"), received), WHO)

    papers = desk.paper_sets.issue(package.id, WHO, list(patterns))

    is_warned = [any(DOUBT in warning.pesan for warning in paper.peringatan) for paper in papers]
    assert is_warned == [True, is_one_book]


def test_a_clerk_is_told_and_not_stopped(desk, program):
    issue_order(desk, "2026-12-28")
    screen = fill_purchase(program, "6/1/2026")
    assert DOUBT in screen.text
    assert len(list_issued(desk, screen.issue())) == 3


def test_a_clerk_is_not_asked_about_late_december(desk, program):
    issue_order(desk, "2027-01-05")
    assert "naskah terbit" in fill_purchase(program, "29/12/2026").send("terbit").text
