"""Under Peraturan LKPP 3/2026: a sanction after the award, and the reserves' proof of qualification."""

import pytest
from starlette.testclient import TestClient

from pbj_rules import with_values
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.workflow.events.cases import RESERVE, THIRD, WINNER, leave, sanction, tender
from tests.app.workflow.money import WHO

UNPROVEN = "pemenang-tanpa-pembuktian"


def works(changes=None):
    """A tender of April 2027 with proposed dates, in which only the cheapest firm was proved."""
    values = {
        "tanggal": "2027-03-01",
        "paket.jenis": "konstruksi",
        "paket.tahun_anggaran": 2027,
        "fakta.kebutuhan_strategis": False,
        "fakta.tanggal_pengumuman": "2027-04-05",
        "fakta.pemilik_manfaat_sama": False,
        "fakta.penyedia_terdekat": "kabupaten-kota",
        "fakta.penawaran_lulus": "lainnya",
        "penyedia[1].pembuktian.sesuai": True,
        "isian": {
            "jadwal": {"pengumuman": "2027-04-05"},
            "penetapan-metode": {"metode_evaluasi": "harga terendah"},
            "ba-pembuktian": {},
        },
    }
    values |= {f"penyedia[{bidder}].penawaran.tanggal": None for bidder in (1, 2, 3)}
    return with_values(tender(values), changes or {})


def test_a_sanction_after_the_announcement_needs_no_invented_failure(begin):
    dates = {"isian.pengumuman-pemenang.tanggal": "2027-04-21", "isian.sppbj.tanggal": "2027-04-29"}
    package = begin(works(dates | sanction(1, "2027-04-26", "2028-04-25")))
    assert "keluar" in package.findings["pemenang-dalam-daftar-hitam"]
    before = {paper: package.read(paper) for paper in ("ba-evaluasi", "pengumuman-pemenang")}
    package.fill(leave(1, "2027-04-26", "dikenai sanksi sesudah diumumkan"))
    assert [finding.pesan for finding in package.result.pemeriksaan if finding.tingkat == "salah"] == []
    assert {paper: package.read(paper) for paper in before} == before
    assert f"Yth. Direktur {RESERVE}" in package.read("sppbj")


@pytest.mark.parametrize("kind", ["konstruksi", "jasa-lainnya"])
def test_reserves_without_proof_draw_a_warning(begin, kind):
    package = begin(works({"paket.jenis": kind}))
    message = package.findings[UNPROVEN]
    assert [firm for firm in (WINNER, RESERVE, THIRD) if firm in message] == [RESERVE, THIRD]
    package.fill({"penyedia[2].pembuktian.sesuai": True, "penyedia[3].pembuktian.sesuai": True})
    assert UNPROVEN not in package.findings
    assert RESERVE in package.read("ba-pembuktian")


def test_a_winner_without_proof_draws_it_only_under_that_law(begin):
    assert WINNER in begin(works({"penyedia[1].pembuktian": None})).findings[UNPROVEN]
    assert UNPROVEN not in begin(tender({"kasus": "agustus"})).findings


def test_the_form_offers_the_missing_proofs(desk):
    desk.begin(works(), WHO)
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    page = client.get("/paket/1/tahap?hanya=ba-evaluasi,ba-pembuktian,ba-penetapan-pemenang").text
    missing = [bidder for bidder in (2, 3) if f'name="penyedia[{bidder}].pembuktian.sesuai"' not in page]
    assert missing == []
