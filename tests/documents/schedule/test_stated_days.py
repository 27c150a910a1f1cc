"""Proposed dates follow stated ones, whenever the case was entered."""

from datetime import date
from functools import cache
from itertools import product

import pytest

from pbj_rules import InputError, Office
from pbj_rules.engine.case.model import PlannedDay
from pbj_rules.inputs.places import value_at, values_at_places, with_values
from pbj_rules.runtime.resources import samples_directory
from tests.support.trials import subset

OFFICE = Office.open()
ENTERED = "2026-12-25"
SPK, SWAKELOLA, ORDER = "spk-lengkap-barang", "swakelola-tipe-i-lengkap", "katalog-lengkap-tanpa-hps"
BID = "penyedia[1].penawaran.tanggal"


@cache
def load_undated(name):
    case = OFFICE.engine.read(next(samples_directory().glob(f"*/{name}.yaml")))
    days = values_at_places({"isian": case.isian, "penyedia": case.penyedia})
    return with_values(case.to_dict(), {place: None for place, one in days if isinstance(one, date)})


def build(name, values, entered=ENTERED):
    given = {
        place if place.startswith(("paket", "penyedia")) else f"isian.{place}": one for place, one in values.items()
    }
    return with_values(load_undated(name), {"tanggal": entered, "regulasi": "berlaku", "isian.jadwal": {}, **given})


def plan(name, values, entered=ENTERED):
    return OFFICE.prepare(build(name, values, entered)).case.isian


def assert_days(isian, expected):
    places = {place if "." in place else f"{place}.tanggal": day for place, day in expected.items()}
    assert {place: str(value_at(isian, place.replace(".", "[1].", 1)))[5:] for place in places} == places


def test_a_construction_job_follows_its_hps_and_its_spk():
    job = {"paket.jenis": "konstruksi", "hps.tanggal": "2026-10-05", "kontrak.masa_hari": 45}
    expected = {"undangan-langsung": "10-09", "ba-klarifikasi-negosiasi": "10-14", "sppbj": "10-16", "spk": "10-19"}
    work = {"spmk": "10-19", "kontrak.mulai": "10-19", "kontrak.selesai": "12-02"}
    assert_days(plan(SPK, job), expected | work)
    assert_days(plan(SPK, job | {"spk.tanggal": "2026-10-19"}), expected | work)


@pytest.mark.parametrize("decree", [{"sk-tim-swakelola.tanggal": "2026-11-02"}, {}])
def test_a_swakelola_follows_its_decree_and_its_period(decree):
    isian = plan(SWAKELOLA, {**decree, "kak-swakelola.mulai": "2026-11-16", "kak-swakelola.selesai": "2026-11-27"})
    period = {"laporan-swakelola.mulai": "11-16", "laporan-swakelola.selesai": "11-27", "laporan-swakelola": "11-30"}
    assert_days(isian, period | {"bast-swakelola": "12-02", "pembayaran-swakelola": "12-03"})
    assert_days(isian, {"kak-swakelola": "11-05" if decree else "11-12"})


def test_the_period_of_a_swakelola_contract_replaces_that_of_its_kak():
    name, kak = "swakelola-tipe-ii-lengkap", {"mulai": "2026-11-16", "selesai": "2026-11-27"}
    values = {f"kak-swakelola.{key}": day for key, day in kak.items()}
    signed = {"kontrak-swakelola.mulai": "2026-11-18", "kontrak-swakelola.selesai": "2026-12-04"}
    assert_days(plan(name, values | signed), {"laporan-swakelola.mulai": "11-18", "laporan-swakelola.selesai": "12-04"})
    late = plan(name, values | {"laporan-swakelola[1].selesai": "2026-12-04"})
    assert late["kontrak-swakelola"].get("selesai") is None, "it still copies the KAK"


@pytest.mark.parametrize("place", ["surat-pesanan.tanggal", "kontrak.tanggal"])
def test_an_e_purchase_follows_its_order(place):
    isian = plan(ORDER, {place: "2026-12-07", "kontrak.masa_hari": 10})
    assert_days(isian, {"surat-pesanan": "12-07", "kontrak.mulai": "12-07", "bast": "12-16", "ba-pembayaran": "12-17"})


@pytest.mark.parametrize(
    ("name", "values"),
    [
        ("pembelian-lengkap-kuitansi", {"nota-pesanan.tanggal": "2026-10-05"}),
        ("pembelian-lengkap-kuitansi", {"kuitansi.tanggal": "2026-10-05"}),
        (SPK, {"spk.tanggal": "2026-10-19"}),
        (SPK, {BID: "2026-10-12"}),
        (SPK, {"kontrak.selesai": "2026-11-17"}),
        (SPK, {"bast.tanggal": "2026-11-17"}),
        (ORDER, {"surat-pesanan.tanggal": "2026-10-19", "kontrak.masa_hari": 10}),
        (SWAKELOLA, {"kak-swakelola.tanggal": "2026-10-19"}),
        ("penunjukan-lengkap-hak-paten", {"hps.tanggal": "2026-10-05"}),
        ("tender-cepat-lengkap", {"jadwal.pembukaan": "2026-10-19"}),
        ("tender-yang-diketik", {"paket.tahun_anggaran": 2026, "jadwal.pemasukan_penawaran": "2026-10-19"}),
    ],
)
def test_the_day_of_entry_changes_no_proposal(name, values):
    early, late = (dict(values_at_places(plan(name, values, day))) for day in ("2026-08-03", ENTERED))
    assert any(isinstance(one, PlannedDay) for one in early.values())
    assert early == late


@pytest.mark.parametrize("name", [SPK, SWAKELOLA, "pembelian-lengkap-kuitansi"])
def test_confirming_a_proposed_date_moves_nothing(name):
    before = dict(values_at_places(plan(name, {}, "2026-10-01")))
    dates = {place: one for place, one in before.items() if isinstance(one, PlannedDay) and place.endswith(".tanggal")}
    assert dates
    for place, day in dates.items():
        assert dict(values_at_places(plan(name, {place: str(day)}, "2026-10-01"))).items() >= before.items(), place


def test_proposals_keep_to_their_side_of_a_bid():
    start = {"hps.tanggal": "2026-10-05"}
    assert_days(plan(SPK, start | {BID: "2026-10-20"}), {"undangan-langsung": "10-09", "ba-hasil-langsung": "10-22"})
    assert_days(plan(SPK, start | {BID: "2026-10-08"}), {"undangan-langsung": "10-08"})


def test_the_inspection_follows_a_late_request_for_handover():
    isian = plan(SPK, {"spk.tanggal": "2026-10-19", "ba-pemeriksaan-hasil.permohonan_tanggal": "2026-12-14"})
    assert_days(isian, {"kontrak.selesai": "11-17", "ba-pemeriksaan-hasil": "12-14"})


def test_a_package_without_dates_starts_in_its_budget_year():
    next_year = {"paket.tahun_anggaran": 2027}
    assert plan(SPK, next_year)["hps"]["tanggal"] == date(2027, 1, 6)
    assert "awal Tahun Anggaran 2027" in OFFICE.schedule(build(SPK, next_year)).peringatan[0]
    assert_days(plan(SPK, next_year | {"hps.tanggal": "2026-12-01"}), {"undangan-langsung": "12-07"})
    assert "sesudah Tahun Anggaran 2026" in OFFICE.schedule(build(SPK, {}, "2027-01-11")).peringatan[0]


@pytest.mark.parametrize(
    ("name", "invitation"), [(SPK, "undangan-langsung"), ("tender-cepat-lengkap", "undangan-tender-cepat")]
)
@pytest.mark.parametrize(("day", "is_wrong"), [("2026-10-16", True), ("2026-10-12", False)])
def test_a_bid_must_follow_its_invitation(name, invitation, day, is_wrong):
    found = OFFICE.check(build(name, {BID: "2026-10-12", f"{invitation}.tanggal": day}))
    assert [one.tingkat for one in found if one.id == "penawaran-sebelum-undangan"] == ["salah"] * is_wrong


def test_a_bid_is_compared_with_its_own_invitation():
    name, second = "spk-lengkap-konstruksi-diulang", "penyedia[2].penawaran.tanggal"
    invitations = {"undangan-langsung": [{"tanggal": "2026-10-08"}, {"tanggal": "2026-10-14"}]}

    def list_messages(values):
        found = OFFICE.check(build(name, invitations | values))
        return [one.pesan for one in found if one.id == "penawaran-sebelum-undangan"]

    assert list_messages({BID: "2026-10-12", second: "2026-10-16"}) == []
    assert list_messages({"penyedia[1].penawaran": None, second: "2026-10-13"}) == [
        "Surat penawaran CV Contoh Bangun bertanggal 13 Oktober 2026, sebelum undangannya 14 Oktober 2026."
    ]


HEAD = {"kasus": "a", "regulasi": "berlaku", "tanggal": "2026-10-01"}
LAW = OFFICE.engine.ruling(OFFICE.engine.read({**HEAD, "sop": "proses-utama"})).regulation


def schedule_subsets(sop, methods):
    count = 0
    for kind, budget, method in product((None, "konstruksi"), (None, 150_000_000), (None, *methods)):
        given = {"jenis": kind, "pagu": budget, "metode": method}
        case = {**HEAD, "sop": sop, "paket": {key: one for key, one in given.items() if one}}
        try:
            walked = OFFICE.engine.evaluate(case).jalur
        except InputError:
            continue
        for file in (case, {**case, "isian": {"jadwal": {}}}):
            assert tuple(one.baris for one in OFFICE.schedule(file).tahap[: len(walked)]) == walked, file
        assert OFFICE.prepare(file).result.jalur == walked
        count += 1
    return count


@pytest.mark.parametrize("sop", subset(LAW.sop, ["proses-utama", "pengadaan-langsung", "kontrak-nasional"]))
def test_a_package_that_can_be_evaluated_can_be_scheduled(sop):
    assert schedule_subsets(sop, ["pengadaan-langsung"])


@pytest.mark.lama
@pytest.mark.parametrize("sop", LAW.sop)
def test_every_method_can_be_scheduled(sop):
    assert schedule_subsets(sop, LAW.fakta["paket.metode"].nilai)
