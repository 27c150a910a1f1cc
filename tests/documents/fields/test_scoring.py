"""Scores and ranks follow from technical scores and prices; a price that was never opened is on no paper."""

from __future__ import annotations

from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from pbj_rules import Engine
from pbj_rules.documents.fields.scoring import scored
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.runtime.resources import templates_directory
from pbj_rules.values.formatting import rupiah
from tests.documents.cases import full_case
from tests.documents.conftest import Render, text_of_paper
from tests.documents.reading_word import whole_text
from tests.support.yaml_files import load_yaml

SAMPLES = Path(__file__).parents[3] / "samples" / "proses-utama"
SELECTION = load_yaml((SAMPLES / "pengadaan-lengkap-konsultansi.yaml").read_text(encoding="utf-8"))
FAILED_EARLY = ("administrasi", "teknis")

Bid = dict[str, Any]


def selection(bids: list[Bid], **method: Any) -> dict[str, Any]:
    """The selection of the complete sample with other bids, scored as the method says."""
    case = deepcopy(SELECTION)
    case["isian"]["penetapan-metode"] |= method
    bidder = case["penyedia"][0]
    day = {"nomor": "1/PEN/2020", "tanggal": "2020-07-24"}
    case["penyedia"] = [
        {**bidder, "nama": f"PT Contoh {number}", "penawaran": day | bid} for number, bid in enumerate(bids, 1)
    ]
    return case


def scores(engine: Engine, bids: list[Bid], **method: Any) -> list[tuple[Any, Any]]:
    """Final score and rank of each bid."""
    made = scored(engine.read(selection(bids, **method)), SHIPPED.fields).case.penyedia
    return [(one["penawaran"].get("nilai_akhir"), one["penawaran"].get("peringkat")) for one in made]


# Worked by hand. Price scores: 100, 900/1000 and 900/1200 of 100.
BIDS = [
    {"nilai_teknis": "70", "harga": 900_000_000},
    {"nilai_teknis": "80,00", "harga": 1_000_000_000},
    {"nilai_teknis": "90,50", "harga": 1_200_000_000},
]


@pytest.mark.parametrize(
    ("method", "expected"),
    [
        ({"bobot_teknis": 80}, [("76,00", 3), ("82,00", 2), ("87,40", 1)]),
        ({"bobot_teknis": 60}, [("82,00", 3), ("84,00", 2), ("84,30", 1)]),
        ({}, [("76,00", 3), ("82,00", 2), ("87,40", 1)]),  # quality and cost: 80 to 20 unless somebody says otherwise
        ({"metode_evaluasi": "Biaya terendah"}, [("100,00", 1), ("90,00", 2), ("75,00", 3)]),
        ({"metode_evaluasi": "Kualitas"}, [("70,00", 3), ("80,00", 2), ("90,50", 1)]),
        ({"metode_evaluasi": "Cara sendiri"}, [(None, None)] * 3),
    ],
)
def test_final_scores_and_ranks_are_those_worked_by_hand(
    method: dict[str, Any], expected: list[tuple[Any, Any]], engine: Engine
) -> None:
    assert scores(engine, BIDS, **method) == expected


def test_the_lowest_price_is_that_of_those_who_passed(engine: Engine) -> None:
    below = {"nilai_teknis": "69,99", "harga": 500_000_000}
    assert scores(engine, [*BIDS, below], ambang_teknis=70) == [("76,00", 3), ("82,00", 2), ("87,40", 1), (None, None)]


def test_equal_bids_are_left_to_the_officials(engine: Engine) -> None:
    assert scores(engine, [BIDS[2], BIDS[0], BIDS[2]]) == [("87,40", None), ("76,00", 3), ("87,40", None)]


def test_a_bid_without_a_score_or_a_price_leaves_all_ranks_open(engine: Engine) -> None:
    for missing in ("nilai_teknis", "harga"):
        other = {key: value for key, value in BIDS[0].items() if key != missing}
        assert {rank for _, rank in scores(engine, [*BIDS, other])} == {None}


def test_what_somebody_typed_stands(engine: Engine) -> None:
    typed = [{**bid, "nilai_akhir": "50,00", "peringkat": rank} for rank, bid in enumerate(BIDS, 1)]
    assert scores(engine, typed, ambang_teknis=99) == [("50,00", 1), ("50,00", 2), ("50,00", 3)]


def test_papers_read_the_same_whether_scores_are_typed_or_follow(render: Render) -> None:
    bare = deepcopy(SELECTION)
    for bidder in bare["penyedia"]:
        for name in ("nilai_akhir", "peringkat"):
            bidder.get("penawaran", {}).pop(name, None)
    typed, followed = ([whole_text(paper.content) for paper in render(case)] for case in (SELECTION, bare))
    assert typed == followed


BID = st.fixed_dictionaries(
    {"nilai_teknis": st.integers(40, 100).map(str)},
    optional={"tahap_gugur": st.sampled_from(["administrasi", "teknis", "harga"])},
)


@settings(max_examples=10, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(st.lists(BID, min_size=1, max_size=6))
def test_no_paper_tells_the_price_of_who_failed_the_technical_stage(render: Render, bids: list[Bid]) -> None:
    """Also where the case knows it: a second file that was opened by mistake is not spread further."""
    for number, bid in enumerate(bids, 1):
        bid |= {"harga": 1_000_000_000 + number, "harga_terkoreksi": 2_000_000_000 + number}
        if "tahap_gugur" in bid:
            bid["gugur"] = "Tidak memenuhi syarat"
    text = "".join(whole_text(paper.content) for paper in render(selection(bids, ambang_teknis=70)))
    for bid in bids:
        failed = bid.get("tahap_gugur") in FAILED_EARLY or ("tahap_gugur" not in bid and int(bid["nilai_teknis"]) < 70)
        assert (rupiah(bid["harga"]) in text) is not failed
        assert (rupiah(bid["harga_terkoreksi"]) in text) is not failed


def test_one_file_holds_the_prices_of_all(render: Render) -> None:
    bids = [{**BIDS[0], "gugur": "Tidak memenuhi syarat", "tahap_gugur": "teknis"}, BIDS[1]]
    text = text_of_paper(render(selection(bids, metode_penyampaian="Satu file")), "ba-evaluasi")
    assert rupiah(BIDS[0]["harga"]) in text


def test_the_appointment_proposes_a_bond_unless_a_reason_waives_it(render: Render) -> None:
    case = full_case("kontrak")
    assert "Jaminan Pelaksanaan" in text_of_paper(render(case), "sppbj")
    del case["isian"]["sppbj"]["jaminan_nilai"], case["isian"]["sppbj"]["batas_tanda_tangan"]
    assert "Jaminan Pelaksanaan sebesar Rp560.000.000,00" in text_of_paper(render(case), "sppbj")
    case["alasan"] = {"jaminan-pelaksanaan-tidak-diminta": "Aset penyedia sudah dikuasai pengguna"}
    text = text_of_paper(render(case), "sppbj")
    assert "Jaminan Pelaksanaan" not in text
    assert "paling lambat tanggal" in text


def test_a_bond_is_proposed_above_the_limit_of_every_law(engine: Engine) -> None:
    fields = load_yaml((templates_directory() / "isian/sppbj.yaml").read_text("utf-8"))
    conditions = [row.get("bila", {}) for row in fields["turunan"]["diwajibkan"]["tabel"]["baris"]]
    (limit,) = (one["pemenang.harga"]["di_atas"] for one in conditions if "pemenang.harga" in one)
    assert limit == "menurut_aturan.batas_jaminan_pelaksanaan"
    parameters = [law.parameter.get("batas_jaminan_pelaksanaan") for law in engine.regulations.values()]
    assert {one.nilai for one in parameters if one} == {200_000_000}


def test_the_minutes_of_the_result_name_the_papers_so_far_where_nobody_sums_up(render: Render) -> None:
    case = deepcopy(SELECTION)
    del case["isian"]["bahp"]["ringkasan"], case["isian"]["laporan-hasil-pemilihan"]["kronologi"]
    made = render(case)
    for name in ("bahp", "laporan-hasil-pemilihan"):
        text = text_of_paper(made, name)
        assert "Berita Acara Pemberian Penjelasan" in text
        assert case["isian"]["bapp"]["nomor"] in text


def test_a_price_negotiated_after_the_objections_is_not_in_the_announcement(render: Render) -> None:
    """Perpres 16/2018 Pasal 50 ayat (3) has it after them, the rows of the Perbup before."""
    negotiated = rupiah(SELECTION["penyedia"][0]["penawaran"]["harga_negosiasi"])
    assert negotiated in text_of_paper(render(SELECTION), "pengumuman-pemenang")
    later = deepcopy(SELECTION)
    later["isian"]["ba-klarifikasi-negosiasi"]["tanggal"] = "2020-08-14"
    made = render(later)
    assert negotiated not in text_of_paper(made, "pengumuman-pemenang")
    assert negotiated in text_of_paper(made, "sppbj")
