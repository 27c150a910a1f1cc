"""Bids are ranked by the method that the papers print, and only the lowest three need an evaluation."""

import re

import pytest

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import samples_directory
from tests.documents.fields.bidders.ranked_bids import FAILED, price, tender
from tests.documents.fields.bidders.tender import INPUTS, list_rows, pass_bids
from tests.documents.reading_word import highlighted, whole_text
from tests.support.answering import refuse
from tests.support.internals import get_view
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
METHOD = "paket.metode_pemilihan"
SKIPPED = "Tidak dievaluasi"
LISTING = ("ba-evaluasi", "bahp", "pengumuman-pemenang", "laporan-hasil-pemilihan")
FAILURE = {
    "tanggal": "2020-06-23",
    "tempat": "Ruang Pokja",
    "sebab": [{"uraian": "tidak ada penawaran yang lulus"}],
    "tindak_lanjut": [{"uraian": "mengumumkan tender ulang"}],
}


def load_input(name, values=None):
    return with_values(load_yaml((INPUTS / f"{name}.yaml").read_text("utf-8")), values or {})


def rank(case):
    """Return a sign for each bid: its rank, x if failed, - if not evaluated, ? if open."""
    prepared, signs = OFFICE.prepare(case), []
    for bidder in get_view(prepared).profile.score_bids(prepared.typed).case.penyedia:
        bid = bidder["penawaran"]
        if bid.get("gugur"):
            signs.append("x")
        else:
            signs.append("-" if bid.get("dievaluasi") is False else str(bid.get("peringkat", "?")))
    return "".join(signs)


def find(case):
    return {one.id: one for one in OFFICE.prepare(case).result.pemeriksaan}


def issue(case, only=None):
    return {paper.id: paper for paper in OFFICE.prepare(case).render(only, final=True)}


@pytest.mark.parametrize("values", [{}, {METHOD: None}], ids=["typed", "profile"])
def test_the_dearer_bid_cannot_win_on_lowest_price(values):
    case = load_input("dearer-wins", values | pass_bids(1, 2, 3))
    assert find(case)["peringkat-bukan-urutan-harga"].tingkat == "salah"
    with pytest.raises(InputError, match="peringkat-bukan-urutan-harga"):
        issue(case)
    unranked = with_values(case, {f"penyedia[{number}].penawaran.peringkat": None for number in (1, 2, 3)})
    text = whole_text(issue(unranked, ["ba-evaluasi"])["ba-evaluasi"].content)
    assert "harga terendah" in text
    assert "peringkat pertama adalah PT Contoh Tujuh" in text


@pytest.mark.parametrize(
    ("method", "ranks"),
    [
        ("Tender - Pascakualifikasi Satu File - Harga Terendah Sistem Gugur", "123"),
        ("Seleksi, biaya terendah", "123"),
        ("Seleksi, kualitas", "321"),
        ("Seleksi, kualitas dan biaya", "321"),
        ("Seleksi, pagu anggaran", "321"),
        ("Tender", "???"),
    ],
)
def test_the_packages_method_ranks_the_bids(method, ranks):
    assert rank(tender([{"nilai_teknis": score} for score in (80, 85, 95)], {METHOD: method})) == ranks


def test_two_typed_methods_that_differ_draw_a_finding():
    bids = [{"nilai_teknis": score, "memenuhi": True} for score in (80, 85, 95)]
    case = tender(bids, {"isian.penetapan-metode": {"metode_evaluasi": "Sistem nilai", "bobot_teknis": 70}})
    assert "harga terendah" in case["paket"]["metode_pemilihan"]
    assert rank(case) == "123" or [one for one in find(case).values() if "terendah" in one.pesan.lower()]


def test_the_profiles_method_is_not_printed_against_a_typed_one():
    bids = [{"nilai_teknis": score, "memenuhi": True} for score in (80, 85, 95)]
    terms = {"metode_evaluasi": "Sistem nilai", "bobot_teknis": 70}
    case = tender(bids, {METHOD: None, "isian.penetapan-metode": terms})
    (paper,) = OFFICE.render(case, only=["pengumuman-pemenang"])
    assert "harga terendah" not in whole_text(paper.content) or find(case)


@pytest.mark.parametrize(
    ("bids", "ranks"),
    [
        ([{"peringkat": 1}, {}, {}], "123"),
        ([{}, {"peringkat": 2}, {}], "123"),
        ([{}, {}, {"peringkat": 1}], "231"),
        ([FAILED, {"peringkat": 1}, {}], "x12"),
        ([{}, {"harga": price(1)}, {}], "??3"),
        ([{}, {"harga": price(1), "peringkat": 1}, {}], "213"),
        ([{}, {}, {"harga": price(2)}], "1??"),
        ([{}, {}, {}, {}, {}], "123--"),
        ([{"harga": price(9)}, {}, {}, {}], "-123"),
        ([{}, {}, {}, {"harga_terkoreksi": price(0)}], "23-1"),
        ([{}, {}, {}, {"harga": price(3)}, {}], "12??-"),
        ([FAILED, FAILED, {}, {}, {}], "xx1--"),
        ([FAILED, FAILED, FAILED, {}, {}], "xxx1-"),
        ([FAILED, FAILED, FAILED, FAILED, {}], "xxxx1"),
        ([{}, {}, {}, {"memenuhi": True}, {}], "1234-"),
        ([{}, {}, {}, {"peringkat": 4}, {}], "1234-"),
        ([{}, {}, {}, {"dievaluasi": True}, {}], "1234-"),
        ([{}, {}, {}, FAILED, {}], "123x-"),
        ([{}, {}, {"dievaluasi": "tidak"}], "12-"),
    ],
)
def test_ranks_follow_from_prices_and_from_what_is_typed(bids, ranks):
    assert rank(tender(bids)) == ranks


def test_a_tie_asks_for_the_ranks():
    assert "sama dengan penawaran lain" in find(tender([{}, {"harga": price(1)}, {}]))["lulus-tanpa-peringkat"].pesan


def test_an_imported_winner_among_eleven_bids_draws_no_finding():
    assert find(tender([{"peringkat": 1}] + [{}] * 10)) == {}


@pytest.mark.parametrize(
    "values",
    [
        {"paket.jenis": "konsultansi", METHOD: "Seleksi, biaya terendah"},
        {METHOD: "Tender, dua file, harga terendah"},
        {"isian.penetapan-metode.metode_penyampaian": "Dua file"},
        {"paket.metode": "tender-cepat"},
        {METHOD: "Tender cepat, harga terendah"},
    ],
)
def test_other_procedures_evaluate_every_bid(values):
    assert rank(tender([{}] * 5, values)) == "12345"


@pytest.mark.parametrize(
    ("values", "is_proposed"),
    [
        ({}, True),
        ({f"penyedia[{number}].penawaran.peringkat": None for number in (1, 2)}, True),
        ({f"penyedia[{number}].penawaran.dievaluasi": "tidak" for number in (4, 5)}, False),
    ],
)
def test_a_bid_that_was_not_evaluated_neither_passes_nor_fails(values, is_proposed):
    papers = issue(load_input("lowest-three", values | pass_bids(1, 2)))
    for kind in LISTING:
        cells = {cell for row in list_rows(papers[kind]) if "CV Contoh Empat" in row for cell in row}
        assert SKIPPED in cells, kind
        assert not cells & {"Memenuhi", "Tidak memenuhi", "Lulus", "Gugur"}, kind
        assert ("penyedia[4].penawaran.dievaluasi" in papers[kind].usulan) == is_proposed, kind
    assert "CV Contoh Empat" not in whole_text(papers["ba-penetapan-pemenang"].content)
    assert "administrasi berjumlah 5" not in whole_text(papers["bahp"].content)


@pytest.mark.parametrize("bids", [[{"dievaluasi": False}, {}, {}], [{}, {}, {"dievaluasi": False, "peringkat": 3}]])
def test_a_bid_that_decides_must_be_evaluated(bids):
    assert find(tender(bids))["tidak-dievaluasi-tetapi-menentukan"].tingkat == "salah"


def test_a_bid_above_the_hps_need_not_be_evaluated():
    assert find(tender([{}, {}, {}, {"harga": 2_390_000_000}])) == {}


def test_when_the_rest_fail_the_refusal_names_the_bid_that_was_not_evaluated():
    case = tender([FAILED, FAILED, FAILED, {"dievaluasi": False}])
    with pytest.raises(InputError) as refusal:
        issue(case)
    assert "dievaluasi" in f"{refusal.value} {find(case)}"


@pytest.mark.parametrize(
    ("later", "contradicts"),
    subset(
        [
            ({"pembuktian.sesuai": True}, False),
            ({"kualifikasi.lulus": True}, False),
            ({"penawaran.memenuhi": False, "penawaran.gugur": "Alat kurang", "penawaran.tahap_gugur": "teknis"}, True),
        ],
        slice(1),
    ),
)
def test_recording_a_pass_later_corrects_no_issued_paper(tmp_path, later, contradicts):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    package = desk.begin(tender([{}, {}, {}], pass_bids(1, 2, 3)), "Ani")
    for paper in package.produced:
        desk.issue(package.id, "Ani", paper)
    values = {f"penyedia[{number}].{place}": value for number in (1, 3) for place, value in later.items()}
    pending = [one.naskah for one in desk.fill(package.id, "Ani", values).pending]
    assert "ba-evaluasi" in pending if contradicts else pending == []


def test_no_stage_is_passed_unless_a_stated_result_implies_it():
    failure = {"penyedia[4].kualifikasi": {"lulus": False, "alasan": "Izin habis"}}
    case = tender([{"memenuhi": True}, {}, FAILED, {}], failure)
    (paper,) = OFFICE.render(case, only=["ba-evaluasi"])
    assert [row[2:] for row in list_rows(paper) if {"Memenuhi", "Tidak dicatat"} & set(row)] == [
        ["Memenuhi"] * 4,
        ["Tidak dicatat"] * 4,
        ["Memenuhi", "Tidak memenuhi", "-", "-"],
        ["Tidak dicatat"] * 3 + ["Tidak memenuhi"],
    ]
    assert [problem.path for problem in refuse(lambda: issue(case, ["ba-evaluasi"]))] == list(pass_bids(2))
    assert highlighted(issue(with_values(case, pass_bids(2)))["ba-evaluasi"].content) == []


@pytest.mark.parametrize("law", [{}, {"regulasi": "berlaku", "fakta.sebab_gagal": "tidak-ada"}])
def test_when_every_bid_fails_the_refusal_says_how_to_record_it(law):
    with pytest.raises(InputError, match=r"semua penawaran gugur.*gagal.*isian\.ba-tender-gagal") as refusal:
        issue(tender([FAILED] * 3, law))
    assert not re.search(r"Isi `[^`]*peringkat", str(refusal.value))


@pytest.mark.parametrize("law", [{}, {"regulasi": "berlaku"}])
def test_following_that_advice_gives_the_minutes_of_a_failed_tender(law):
    case = tender([FAILED] * 3, law)
    assert "tender/seleksi gagal" in find(case)["semua-penawaran-gugur"].pesan
    case["isian"]["ba-tender-gagal"] = FAILURE
    if law:
        assert OFFICE.prepare(case).result.menunggu[0].fakta == "sebab_gagal"
        case["fakta"]["sebab_gagal"] = "tidak-ada-yang-lulus"
    papers = issue(case, ["pengumuman-tender", "bapp", "ba-evaluasi", "ba-tender-gagal"])
    assert "tidak ada penawaran yang lulus" in whole_text(papers["ba-tender-gagal"].content).lower()
    assert "peringkat pertama" not in whole_text(papers["ba-evaluasi"].content)
    assert "semua-penawaran-gugur" not in find(case)


def test_a_leftover_answer_of_the_extension_hides_no_wrong_count():
    case = tender([{}, {}], {"fakta.jumlah_penawaran": 3})
    found = find(case).keys()
    assert found
    assert find(with_values(case, {"fakta.jumlah_penawaran_perpanjangan": 2})).keys() == found


@pytest.mark.parametrize(
    ("values", "is_found"),
    [
        ({}, True),
        ({"isian.ba-penetapan-pemenang.alasan_penolakan": "Evaluasi keliru"}, False),
        ({"fakta.jawaban_pa": "menetapkan"}, False),
    ],
)
def test_the_pas_refusal_needs_a_reason(values, is_found):
    file = samples_directory() / "tender-seleksi" / "pa-menolak-ditender-ulang.yaml"
    dated = {"isian.ba-penetapan-pemenang.tanggal": "2026-12-10"}
    case = with_values(load_yaml(file.read_text("utf-8")), dated | values)
    assert ("penolakan-pa-tanpa-alasan" in find(case)) == is_found
