"""Bidders and winners against the blacklist."""

import json
import re
from pathlib import Path

import pytest

from pbj_rules.errors import Refusal
from pbj_rules.office.model import get_parts
from tests.engine.sanctions.firms import ENTRY, FIRM, INPUTS, MASK, OFFICE, OTHER, registration, tender

WINNER, BIDDER = "pemenang-dalam-daftar-hitam", "peserta-dalam-daftar-hitam-tidak-gugur"


def findings(case):
    return [one for one in OFFICE.check(case) if "hitam" in one.id]


def levels(case):
    return [(one.id, one.tingkat) for one in findings(case)]


def test_no_listed_winner_passes():
    cases = map(json.loads, (INPUTS / "pemenang.jsonl").read_text().splitlines())
    assert {case["kasus"]: levels(case) for case in cases} == {
        **{
            name: [(WINNER, "salah")] for name in ("benar", "benar-16", "nol-hilang", "tersamar", "pemenang-tanpa-npwp")
        },
        "tanpa-tanggal-naskah": [(WINNER, "periksa")],
    }


@pytest.mark.parametrize(
    ("firms", "check", "level"), [((FIRM, OTHER), WINNER, "salah"), ((OTHER, FIRM), BIDDER, "periksa")]
)
def test_officer_settles_a_doubt_for_that_sanction_alone(firms, check, level):
    masked = {**ENTRY, "npwp": MASK}
    case = tender(*firms, daftar_hitam=[masked])
    doubt, *earlier = findings(case)
    evaluation = [(BIDDER, "periksa")] if check == WINNER else []  # the first paper that passes it is flagged too
    assert [(one.id, one.tingkat) for one in earlier] == evaluation
    assert (doubt.id, doubt.tingkat, MASK in doubt.pesan) == (check, level, True)
    listed = [(one, "salah") for one in dict.fromkeys((check, BIDDER))]
    code = re.search(r"jawaban_daftar_hitam\.(\w+)", doubt.pesan)[1]
    assert levels({**case, "jawaban_daftar_hitam": {code: "ya"}}) == listed
    denied = {**case, "jawaban_daftar_hitam": {code: "tidak"}}
    assert levels(denied) == []
    assert levels({**denied, "daftar_hitam": [{**masked, "mulai": "2026-06-01"}]}) == [(check, level), *evaluation]
    assert levels({**denied, "daftar_hitam": [ENTRY]}) == listed


@pytest.mark.parametrize(
    ("sample", "held", "earlier"),
    [
        ("tender-cepat/tender-cepat-lengkap", ["ba-penetapan-pemenang", "sppbj", "kontrak"], "hps"),
        ("penunjukan-langsung/penunjukan-lengkap-hak-paten", ["sppbj", "kontrak"], "ba-klarifikasi-negosiasi"),
        ("pengadaan-langsung/spk-lengkap-barang", ["sppbj", "spk"], "ba-klarifikasi-negosiasi"),
        ("e-purchasing/katalog-lengkap-berjaminan", ["surat-pesanan"], "hps"),
        ("pembelian-langsung/pembelian-lengkap-kuitansi", ["nota-pesanan", "kuitansi"], "hps"),
    ],
)
def test_doubt_holds_appointment_and_contract_until_answered_or_excused(sample, held, earlier):
    def list_held(file):
        with Refusal() as refusal:
            OFFICE.prepare(file).render([earlier, *held], final=True)
        told = " ".join(one.message for one in refusal.problems if one.kode == "pemeriksaan-salah")
        return [paper for paper in (earlier, *held) if f"`{paper}`" in told]

    case = OFFICE.engine.read(Path(__file__).parents[3] / "samples" / f"{sample}.yaml").to_dict()
    case["daftar_hitam"] = [{"nama": firm["nama"], "status": "berlaku"} for firm in case["penyedia"]]
    assert list_held(case) == held
    doubt = next(one for one in findings(case) if one.tingkat == "salah")
    code = re.search(r"jawaban_daftar_hitam\.(\w+)", doubt.pesan)[1]
    assert list_held(case | {"jawaban_daftar_hitam": {code: "tidak"}}) == []
    assert list_held(case | {"alasan": {doubt.id: "Portal menyebut perusahaan lain"}}) == []


def test_bidder_is_found_before_there_is_a_bid_or_a_winner():
    assert levels(tender(penyedia=[OTHER, FIRM], isian={}, daftar_hitam=[ENTRY])) == [(BIDDER, "periksa")]


@pytest.mark.parametrize("change", [{"status": "CANCELED"}, {"npwp": MASK, "selesai": "2026-06-14"}])
def test_cancelled_or_past_sanction_is_no_finding(change):
    assert levels(tender(FIRM, OTHER, daftar_hitam=[{**ENTRY, **change}])) == []


@pytest.mark.parametrize("year", ["2020", "2023", "2026"])
def test_listed_firms_block_under_every_perpres(year):
    case = json.dumps(tender(FIRM, OTHER, daftar_hitam=[ENTRY, {**ENTRY, **OTHER}])).replace("2026", year)
    assert levels(json.loads(case)) == [(WINNER, "salah"), (BIDDER, "salah"), (BIDDER, "salah")]


def test_applicant_is_no_winner():
    assert levels(registration(daftar_hitam=[ENTRY])) == []


@pytest.mark.parametrize(
    ("firm", "parts", "lacking"),
    [
        (OTHER, {"daftar_hitam": [ENTRY]}, set()),
        (OTHER, {}, {"daftar_hitam"}),
        ({"nama": OTHER["nama"]}, {"daftar_hitam": [ENTRY]}, {"penyedia[1].npwp"}),
    ],
)
def test_check_that_cannot_compare_says_what_it_lacks(firm, parts, lacking):
    undecided = (
        get_parts(OFFICE).checks(OFFICE.engine.regulation).find_undecided(OFFICE.engine.read(tender(firm, **parts)))
    )
    assert {place for one in undecided if one.check == WINNER for place in one.missing} == lacking
