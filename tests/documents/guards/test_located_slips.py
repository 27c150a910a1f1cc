"""A slip is told at its own place, also where a check speaks first, or the value is the profile's or the list's."""

import pytest
import yaml

from pbj_rules import Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.documents.papers.profile_guards import list_profile_doubts
from pbj_rules.engine.result import EMPTY_TEXT, ODD_AMOUNT, ODD_DATE, REPEATED_ROW
from tests.documents.checks.packages import package
from tests.documents.guards.cases import (
    QUORUM,
    draft_paper,
    list_findings,
    list_stops,
    list_warned,
)
from tests.documents.guards.slips import SAMPLES
from tests.office.hosting.cases import EXAMPLE, prepare_hosted
from tests.support.answering import answer_case
from tests.support.yaml_files import load_yaml

TENDER = SAMPLES["pemenang-oleh-pokja"]
PURCHASE = package("pembelian-lengkap-kuitansi")


def issue_all(case):
    return {paper.id: paper for paper in prepare_hosted(case).render(final=True)}


def test_a_price_is_compared_with_the_row_that_it_answers_by_position():
    estimated = [
        {"uraian": "Jaring apung", "volume": "10 unit", "harga_satuan": 1_500_000},
        {"uraian": "Serok ikan", "volume": "10 buah", "harga_satuan": 300_000},
    ]
    values = {
        "paket.pagu": 30_000_000,
        "paket.hps": 19_980_000,
        "isian.hps.rincian": estimated,
        "isian.nota-pesanan.rincian": [{"harga_satuan": 160_000}, {"harga_satuan": 320_000}],
    }
    place = "isian.nota-pesanan.rincian[1].harga_satuan"
    case = with_values(PURCHASE, values)
    assert (ODD_AMOUNT, "periksa", place) in list_findings(case)
    mended = list_findings(with_values(case, {place: 1_600_000}))
    assert ODD_AMOUNT not in [finding for finding, _, _ in mended]


def test_an_estimate_that_lacks_a_digit_does_not_fail_the_bids():
    findings = EXAMPLE.check(with_values(TENDER, {"paket.hps": 785_000_000}))
    (finding,) = findings
    assert (finding.id, finding.tingkat, finding.perbaikan) == ("penawaran-di-atas-hps", "salah", "")
    assert finding.tempat == ("paket.hps", "penyedia[1].penawaran.harga", "penyedia[2].penawaran.harga")
    assert "angka yang kurang atau berlebih" in finding.pesan


def test_an_estimate_with_a_digit_too_many_is_told_once():
    case = with_values(TENDER, {"paket.hps": 78_500_000_000})
    assert list_findings(case) == [("hps-melebihi-pagu", "salah", "paket.hps")]


def test_a_paper_before_all_bids_is_doubted_and_not_the_bids():
    case = with_values(TENDER, {"isian.ba-penetapan-pemenang.tanggal": "2020-06-12"})
    assert {place for _, _, place in list_findings(case)} == {"isian.ba-penetapan-pemenang.tanggal"}


def test_a_bid_before_the_announcement_warns_the_paper_that_prints_it():
    case = with_values(TENDER, {"penyedia[1].penawaran.tanggal": "2020-05-25"})
    assert list_warned(issue_all(answer_case(case, issue_all))["bahp"]) == [("penawaran-sebelum-pengumuman", "periksa")]


def test_the_only_paper_of_a_case_is_doubted_months_after_its_day():
    case = with_values(QUORUM, {"isian.ba-tender-gagal.tanggal": "2026-10-16"})
    assert list_findings(case) == [(ODD_DATE, "periksa", "isian.ba-tender-gagal.tanggal")]


@pytest.mark.parametrize(("revoked_on", "is_doubted"), [("2019-07-01", True), ("2020-02-03", False)])
def test_a_sanction_that_was_revoked_before_it_began_is_doubted(revoked_on, is_doubted):
    firm = {key: TENDER["penyedia"][0][key] for key in ("nama", "npwp")}
    entry = firm | {"mulai": "2020-01-06", "selesai": "2021-01-05", "status": "dicabut", "tanggal_status": revoked_on}
    case = with_values(TENDER, {"daftar_hitam": [entry]})
    paper = issue_all(answer_case(case, issue_all) if is_doubted else case)["ba-penetapan-pemenang"]
    assert ((ODD_DATE, "periksa") in list_warned(paper)) == is_doubted


def test_a_doubted_letterhead_holds_the_paper_back(tmp_path):
    write_office(tmp_path / "kantor")
    profile = load_yaml((tmp_path / "kantor" / "profil.yaml").read_text("utf-8"))
    values = {"kantor.tempat": "None", "tembusan.bahp": ["Inspektur", "Inspektur"]}
    (tmp_path / "kantor" / "profil.yaml").write_text(yaml.safe_dump(with_values(profile, values)), "utf-8")
    office = Office.open(tmp_path / "kantor")
    assert list_findings(QUORUM, office) == [(EMPTY_TEXT, "periksa", "kantor.tempat")]
    assert list_warned(draft_paper(QUORUM, "ba-tender-gagal", office)) == [(EMPTY_TEXT, "salah")]
    assert list_stops(QUORUM, "ba-tender-gagal", office) == ["kantor.tempat"]
    assert [doubt.kode for doubt in list_profile_doubts(office.profile)] == [EMPTY_TEXT, REPEATED_ROW]
