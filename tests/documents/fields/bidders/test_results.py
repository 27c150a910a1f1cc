"""A bidder has one result, which follows from every record, and a bidder who failed never wins."""

import re
from functools import partial
from random import Random

import pytest

from pbj_rules import InputError, Office
from pbj_rules.inputs.places import with_values
from tests.documents.cases import full_case
from tests.documents.checks.packages import changed
from tests.documents.fields.bidders.tender import (
    AWARD,
    NAMES,
    list_rows,
    load_award,
    load_tender,
    open_office,
    pass_bids,
)
from tests.documents.reading_word import whole_text
from tests.office.hosting.cases import Numbers
from tests.support.answering import refuse
from tests.support.trials import scale, sizes

OFFICE = open_office()
FAILURES = {
    "kualifikasi.lulus": {"kualifikasi": {"lulus": False, "alasan": "SBU habis masa berlaku"}},
    "pembuktian.sesuai": {"pembuktian": {"sesuai": False, "alasan": "Dokumen asli tidak ada"}},
    "penawaran.memenuhi": {"penawaran.memenuhi": False, "penawaran.tahap_gugur": "teknis", "penawaran.gugur": "Alat"},
    "penawaran.gugur": {"penawaran.gugur": "Alat kurang", "penawaran.tahap_gugur": "teknis"},
}


def fail(number, record):
    return {f"penyedia[{number}].{place}": value for place, value in FAILURES[record].items()}


def render(case, kind, **options):
    (paper,) = OFFICE.prepare(case, numbers=Numbers()).render([kind], **options)
    return paper


def read_winner(case):
    text = whole_text(render(case, "ba-evaluasi").content)
    return re.search(r"peringkat pertama adalah (.+?) dengan harga", text)[1]


def list_findings(case, office=OFFICE):
    return {one.id: one for one in office.check(office.engine.read(case))}


@pytest.mark.parametrize("record", FAILURES)
def test_any_failing_record_moves_the_award_to_the_next_bidder(record):
    assert read_winner(load_award()) == "CV Bina Jalan"
    case = load_award(fail(2, record) | pass_bids(1, 4, 5))
    assert read_winner(case) == "PT Aspal Nusa"
    (row,) = (
        row for row in list_rows(render(case, "ba-evaluasi", final=True)) if "Tidak memenuhi" in row and NAMES[1] in row
    )
    assert ("Memenuhi" in row) is (record != "kualifikasi.lulus")  # that alone implies no earlier stage
    assert NAMES[1] not in whole_text(render(case, "ba-penetapan-pemenang", final=True).content)


def test_the_cheapest_bidder_fails_for_its_sanction_on_the_first_paper():
    rows = list_rows(render(load_award(pass_bids(1, 2, 4)), "ba-evaluasi", final=True))
    reason = "Sedang dikenai sanksi daftar hitam (Keputusan Nomor 800/12/2025)"
    assert ["1.", NAMES[2], "Evaluasi kualifikasi", reason] in rows


@pytest.mark.parametrize(("last_day", "winner"), [("2026-04-20", NAMES[2]), ("2026-04-21", NAMES[1])])
def test_a_sanction_counts_on_the_day_of_the_evaluation(last_day, winner):
    assert read_winner(load_award({"daftar_hitam[1].selesai": last_day})) == winner


def test_a_doubtful_bidder_is_flagged_on_the_evaluation_until_somebody_answers():
    case = load_award({"daftar_hitam[1].npwp": None, "daftar_hitam[1].nama": "PT Batu Hitma Perkasa"})
    finding = list_findings(case)["peserta-dalam-daftar-hitam-tidak-gugur"]
    assert finding.tingkat == "periksa"
    assert "isian.ba-evaluasi.tanggal" in finding.tempat
    with pytest.raises(InputError, match="mungkin dalam daftar hitam"):
        render(case, "ba-penetapan-pemenang", final=True)
    code = re.search(r"jawaban_daftar_hitam\.\w+", finding.pesan)[0]
    assert read_winner(with_values(case, {code: True})) == NAMES[1]
    assert read_winner(with_values(case, {code: False})) == NAMES[2]


def test_a_listed_bidder_whom_somebody_passed_holds_the_evaluation_back():
    with pytest.raises(InputError, match="masih dalam daftar hitam"):
        render(load_award({"penyedia[3].penawaran.memenuhi": True}), "ba-evaluasi", final=True)


@pytest.mark.parametrize("record", ["kualifikasi.lulus", "pembuktian.sesuai"])
def test_the_technical_announcement_passes_no_firm_that_failed_prequalification(record):
    case = changed("konsultansi", {f"penyedia[1].{record}": False})
    with pytest.raises(InputError, match="tidak lulus kualifikasi"):
        Office.open().render(case, only=["pengumuman-hasil-teknis"], final=True)


def test_a_listed_firm_is_flagged_when_its_qualification_is_evaluated():
    case = changed("konsultansi", {}).to_dict()
    firm = {key: case["penyedia"][1][key] for key in ("nama", "npwp")}
    case["daftar_hitam"] = [{**firm, "mulai": "2020-01-01", "selesai": "2021-01-01"}]
    with pytest.raises(InputError, match="tetapi lulus evaluasi kualifikasi"):
        Office.open().render(case, only=["ba-evaluasi-kualifikasi"], final=True)


@pytest.mark.parametrize("record", ["kualifikasi.lulus", "pembuktian.sesuai"])
@pytest.mark.parametrize("kind", ["ba-penetapan-pemenang", "kontrak"])
def test_a_stated_winner_who_failed_is_an_error_that_names_both_places(record, kind):
    ranks = {f"penyedia[{number}].penawaran.peringkat": rank for rank, number in enumerate((1, 4, 5), 1)}
    case = load_tender(ranks | fail(1, record))
    assert render(case, kind).kosong
    with pytest.raises(InputError) as refused:
        render(case, kind, final=True)
    assert f"penyedia[1].{record}" in str(refused.value)
    assert "penyedia[1].penawaran.peringkat" in str(refused.value)
    with pytest.raises(InputError):
        render(case | {"alasan": {"gugur-tetapi-berperingkat": "Tetap menang"}}, kind, final=True)


@pytest.mark.parametrize(
    "records",
    [
        {"kualifikasi.lulus": False, "pembuktian.sesuai": True},
        {"kualifikasi.lulus": False, "penawaran.memenuhi": True},
        {"kualifikasi.lulus": True, "penawaran.tahap_gugur": "kualifikasi", "penawaran.gugur": "SBU"},
        {"pembuktian.sesuai": True, "penawaran.tahap_gugur": "kualifikasi", "penawaran.gugur": "SBU"},
    ],
)
def test_records_that_contradict_each_other_are_an_error(records):
    places = {f"penyedia[2].{place}": value for place, value in records.items()}
    finding = list_findings(load_award(places))["hasil-peserta-bertentangan"]
    assert finding.tingkat == "salah"
    assert set(list(places)[:2]) <= set(finding.tempat)
    with pytest.raises(InputError, match=NAMES[1]):
        render(load_award(places), "ba-evaluasi", final=True)


def test_a_bidder_who_passed_the_evaluation_may_still_fail_the_proof():
    case = load_award({"penyedia[2].penawaran.memenuhi": True} | fail(2, "pembuktian.sesuai"))
    assert "hasil-peserta-bertentangan" not in list_findings(case)
    assert read_winner(case) == NAMES[0]


@pytest.mark.parametrize("record", ["kualifikasi.lulus", "pembuktian.sesuai"])
@pytest.mark.parametrize(
    ("sample", "kind"),
    [
        ("spk-lengkap-barang", "spk"),
        ("penunjukan-lengkap-hak-paten", "ba-hasil-langsung"),
        ("katalog-lengkap-tanpa-hps", "surat-pesanan"),
        ("pembelian-lengkap-kuitansi", "nota-pesanan"),
    ],
)
def test_no_method_appoints_its_one_supplier_after_a_failure(sample, kind, record):
    office, case = Office.open(), full_case(sample)
    assert office.render(case, only=[kind], final=True)
    with pytest.raises(InputError, match=re.escape(f"penyedia[1].{record}")):
        office.render(with_values(case, fail(1, record)), only=[kind], final=True)


def test_an_unstated_pass_is_a_proposal_and_the_paper_waits_for_it():
    stated = {"penyedia[1].penawaran.memenuhi": True, "penyedia[4].kualifikasi.lulus": True}
    for kind in AWARD:
        unstated = [place for place in render(load_award(stated), kind).usulan if "memenuhi" in place]
        assert unstated == ["penyedia[2].penawaran.memenuhi"], kind  # the fifth is not evaluated
        (problem,) = refuse(partial(render, load_award(stated), kind, final=True))
        assert (problem.kode, problem.path) == ("hasil-peserta", unstated[0])
        assert render(load_award(stated | pass_bids(2)), kind, final=True)


def test_the_proof_of_a_postqualification_has_its_stage_and_its_paper():
    proofs = {"penyedia[1].pembuktian.sesuai": True} | fail(2, "pembuktian.sesuai")
    case = load_award({"isian.jadwal-pemilihan.tahapan": None, "isian.ba-pembuktian": {}} | proofs)
    stages = [row[1] for row in list_rows(render(case, "jadwal-pemilihan")) if len(row) > 3]
    at = stages.index("Pembuktian kualifikasi calon pemenang")
    assert (stages[at - 1], stages[at + 1]) == ("Evaluasi penawaran", "Penetapan pemenang")
    paper = render(case, "ba-pembuktian", final=True)
    results = {row[1].splitlines()[0]: row[3] for row in list_rows(paper) if len(row) == 5 and row[0] != "No."}
    assert results == {NAMES[0]: "Lulus", NAMES[1]: "Tidak lulus"}
    assert "prakualifikasi" not in whole_text(paper.content)


def test_the_proof_is_never_printed_as_passed_by_itself():
    assert render(load_award({"isian.ba-pembuktian": {}}), "ba-pembuktian").kosong.count(
        "penyedia[2].pembuktian.sesuai"
    )


def test_a_corrected_price_that_equals_the_offer_is_unchanged():
    case = load_award({"penyedia[5].penawaran.harga_terkoreksi": 2_400_000_000})
    results = [row[-1] for row in list_rows(render(case, "ba-evaluasi")) if row[-1] in ("Tetap", "Berubah")]
    assert results == ["Tetap"] * 4 + ["Berubah"]


def test_the_demo_corrects_a_price_only_under_a_unit_price_contract():
    assert "koreksi-aritmatik-pada-lumsum" not in list_findings(changed("barang", {}), Office.open())
    finding = list_findings(changed("barang", {}, ("isian.kontrak.jenis",)), Office.open())
    assert finding["koreksi-aritmatik-pada-lumsum"].tingkat == "periksa"


def draw_tender(random):
    """Return a tender with random prices, records and sanctions, and the names of those that a record fails."""
    case, failed = load_award({"daftar_hitam": []}), set()
    prices = random.sample(range(2_000, 2_400), len(NAMES))
    for number, (name, price) in enumerate(zip(NAMES, prices, strict=True), 1):
        bidder = f"penyedia[{number}]"
        values = {f"{bidder}.penawaran.{key}": price * 10**6 for key in ("harga", "harga_terkoreksi")}
        for record in FAILURES:
            if random.random() < 0.1:
                values |= fail(number, record)
                failed.add(name)
        if random.random() < 0.25:
            last = random.choice(["2026-04-01", "2027-04-01"])
            entry = {"nama": name, "npwp": case["penyedia"][number - 1]["npwp"], "mulai": "2025-01-01", "selesai": last}
            case["daftar_hitam"].append(entry)
            if last > "2027":
                failed.add(name)
        if random.random() < 0.2 or name not in failed:
            values |= pass_bids(number)
        case = with_values(case, values)
    return case, failed


def issue_award(case):
    """Return the final papers that can be issued, by kind."""
    prepared, papers = OFFICE.prepare(case, numbers=Numbers()), {}
    for kind in AWARD:
        try:
            (papers[kind],) = prepared.render([kind], final=True)
        except InputError:
            continue
    return papers


@sizes("count", 15, scale(40, 300))
def test_no_final_paper_passes_a_failed_bidder_and_order_changes_no_winner(count):
    random, awarded = Random(46), 0
    for _ in range(count):
        case, failed = draw_tender(random)
        papers = issue_award(case)
        for kind, paper in papers.items():
            if kind == "ba-penetapan-pemenang":
                assert not [name for name in failed if name in whole_text(paper.content)]
            for row in (row for row in list_rows(paper) if failed.intersection(row)):
                assert "Lulus" not in row
                assert "Memenuhi" not in row or "Tidak memenuhi" in row
                assert not row[0].isdecimal(), "a rank"
                assert row[0] != "Nama", "the winner"
        if "ba-penetapan-pemenang" in papers:
            awarded += 1
            passed = (one for one in case["penyedia"] if one["nama"] not in failed)
            winner = min(passed, key=lambda one: one["penawaran"]["harga"])["nama"]
            assert read_winner(case) == winner
            assert read_winner(case | {"penyedia": random.sample(case["penyedia"], len(NAMES))}) == winner
    assert awarded > count / 2
