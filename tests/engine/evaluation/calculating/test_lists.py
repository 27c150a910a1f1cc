"""A rule reads an own list or the bidders, and waits until it has what it needs."""

import pytest

from pbj_rules import InputError
from tests.engine.evaluation.calculating.procedures import (
    build_case,
    build_check,
    build_sop,
    declare,
    get_results,
    list_awaited,
    load_procedure,
    open_office,
)

PAGES = "jumlah b.lembar untuk setiap b dalam permintaan.butir dengan b.bentuk = cetak"
IS_LOW = "p.harga < 80% dari paket.hps dan p.tercantum = tidak"
SANCTION = {"nama": "PT Contoh Enam", "npwp": "00.666.777.8-735.000", "mulai": "2026-06-01", "selesai": "2027-05-31"}


@pytest.fixture(scope="module")
def copying(tmp_path_factory):
    sops = [
        build_sop("hitung", {"x": "lembar"}, "lembar >= 0"),
        build_sop("ada", {"x": "ada b dalam permintaan.butir dengan b.lembar > 5"}),
        build_sop("terbesar", {"x": "terbesar b.lembar untuk setiap b dalam permintaan.butir"}),
    ]
    return load_procedure(tmp_path_factory.mktemp("aturan"), fakta=[declare("lembar", "jumlah", PAGES)], sop=sops)


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    facts = [declare("jumlah_penawaran", "jumlah")]
    facts.append(declare("jumlah_rendah", "jumlah", f"banyaknya p dalam penawar dengan ({IS_LOW})"))
    sops = [build_sop("harga-rendah", {"banyak": "jumlah_rendah"}, "jumlah_penawaran > 0")]
    checks = [build_check("rendah-sendiri", IS_LOW, setiap="p dalam penawar")]
    return open_office(tmp_path_factory.mktemp("kantor"), fakta=facts, sop=sops, pemeriksaan=checks)


def test_a_list_gives_a_value_once_it_has_the_cells_that_count(copying):
    printed = {"lembar": 7, "bentuk": "cetak"}
    for sop, items, expected in [
        ("hitung", [], 0),
        ("hitung", [printed, {"lembar": 9, "bentuk": "digital"}, printed], 14),
        ("hitung", [printed, {"bentuk": "digital"}], 7),
        ("hitung", [{"lembar": 0, "bentuk": "cetak"}], 0),
        ("hitung", [printed] * 1000, 7000),
        ("ada", [], False),
        ("ada", [{"bentuk": "cetak"}, printed], True),
        ("terbesar", [printed, {"lembar": 9}], 9),
    ]:
        assert get_results(copying.evaluate(build_case(sop, items))) == {"x": expected}, (sop, items)


def test_a_missing_list_or_cell_is_named(copying):
    printed = {"lembar": 7, "bentuk": "cetak"}
    for sop, items, awaited, advice in [
        ("hitung", None, "lembar", "isi daftar `permintaan.butir`"),
        ("hitung", [printed, {"bentuk": "cetak"}], "lembar", "`permintaan.butir[2].lembar`"),
        ("hitung", [{"lembar": 1}, printed], "lembar", "`permintaan.butir[1].bentuk`"),
        ("hitung", [printed, {}], "lembar", "`permintaan.butir[2].bentuk`"),
        ("hitung", [{"lembar": 1}] * 8, "lembar", "dan 3 isian lain"),
        ("hitung", [printed | {"lembar": 10**6}] * 2, "lembar", "melampaui"),
        ("ada", [{"lembar": 1}, {"bentuk": "cetak"}], "hasil-ada-ya-x", "`permintaan.butir[2].lembar`"),
        ("terbesar", [], "hasil-terbesar-ya-x", "tidak ada baris"),
    ]:
        case = build_case(sop, items)
        result = copying.evaluate(case)
        assert list_awaited(result) == [awaited]
        assert advice in " ".join(result.peringatan)
        with pytest.raises(InputError) as refusal:
            copying.decide(sop, case)
        assert advice in str(refusal.value)


def test_a_wrong_cell_and_too_many_rows_are_refused_at_their_place(copying):
    for items, place in [
        ([{"bentuk": "lisan"}], "permintaan.butir[1].bentuk"),
        ([{"lembar": 1}, {"lembar": -1}], "permintaan.butir[2].lembar"),
        ([{"lembr": 1}], "permintaan.butir[1]"),
        ([{"lembar": 1}] * 1001, "permintaan.butir"),
    ]:
        with pytest.raises(InputError) as refusal:
            copying.evaluate(build_case(items=items))
        assert refusal.value.problems[0].path.startswith(place)


def build_tender(bid=None, firm=None, bids=3, **parts):
    """Return a tender in which only the first firm, with these changes, may be under Rp704.000.000."""
    firms = [
        {"nama": "PT Contoh Enam", "npwp": "00.666.777.8-735.000", "penawaran": {"harga": 703_999_999}},
        {"nama": "PT Contoh Tujuh", "npwp": "00.777.888.9-735.000", "penawaran": {"harga": 704_000_000}},
        {"nama": "PT Contoh Delapan", "npwp": "00.888.999.0-735.000", "penawaran": {"harga": 871_000_000}},
    ]
    firms[0]["penawaran"] = omit_empty(firms[0]["penawaran"] | {"tanggal": "2026-11-13"} | (bid or {}))
    firms[0] = omit_empty(firms[0] | (firm or {}))
    case = {"kasus": "rendah", "sop": "harga-rendah", "tanggal": "2026-11-02"}
    case["paket"] = {"nama": "Meja", "jenis": "barang", "pagu": 900_000_000, "hps": 880_000_000}
    case["fakta"] = {"jumlah_penawaran": bids}
    return omit_empty(case | {"penyedia": firms, "daftar_hitam": []} | parts)


def omit_empty(values):
    return {name: value for name, value in values.items() if value is not None}


def test_a_rule_and_a_check_count_the_same_low_bids(office):
    for case, expected in [
        (build_tender(), 1),
        (build_tender({"harga": 704_000_000}), 0),
        (build_tender({"harga_terkoreksi": 704_000_000}), 0),
        (build_tender({"harga": 800_000_000, "harga_terkoreksi": 700_000_000}), 1),
        (build_tender(daftar_hitam=[SANCTION]), 0),
        (build_tender(daftar_hitam=[SANCTION | {"selesai": "2026-11-13"}]), 0),
        (build_tender(daftar_hitam=[SANCTION | {"selesai": "2026-11-12"}]), 1),
        (build_tender(daftar_hitam=[SANCTION | {"mulai": "2026-11-14"}]), 1),
        (build_tender({"harga": 704_000_000}, daftar_hitam=None), 0),
    ]:
        result = office.evaluate(case)
        findings = [finding.id for finding in result.pemeriksaan]
        assert result.get_decision("harga-rendah").hasil == {"banyak": expected}, case
        assert office.decide("harga-rendah", case).hasil == {"banyak": expected}, case
        assert findings.count("rendah-sendiri") == expected, case


def test_a_rule_waits_for_a_bid_a_price_a_blacklist_or_an_npwp(office):
    for case, advice in [
        (build_tender(bids=4), "sebanyak penawaran yang dijawab"),
        (build_tender(firm={"penawaran": None}), "sebanyak penawaran yang dijawab"),
        (build_tender({"harga": None}), "`penyedia[1].penawaran.harga`"),
        (build_tender(daftar_hitam=None), "`daftar_hitam`"),
        (build_tender(firm={"npwp": None}), "`penyedia[1].npwp`"),
    ]:
        result = office.engine.evaluate(case)
        assert list_awaited(result) == ["jumlah_rendah"]
        assert advice in " ".join(result.peringatan)


def test_a_doubtful_match_waits_for_the_answer_that_it_names(office):
    case = build_tender(daftar_hitam=[SANCTION | {"status": "ditunda"}])
    result = office.engine.evaluate(case)
    assert list_awaited(result) == ["jumlah_rendah"]
    code = " ".join(result.peringatan).partition("`jawaban_daftar_hitam.")[2].partition("`")[0]
    for is_listed, expected in ((True, 0), (False, 1)):
        answered = office.engine.evaluate(case | {"jawaban_daftar_hitam": {code: is_listed}})
        assert answered.get_decision("harga-rendah").hasil == {"banyak": expected}
