"""Advances and guarantees at each threshold and one rupiah above it, on both sides of each change of law."""

from copy import deepcopy

import pytest

from tests.documents.checks.law_cases import list_findings, load_case
from tests.documents.checks.packages import OFFICE, package

OLD, NEW = "2025-04-29", "2025-04-30"
HIGH, LOW = ("uang-muka-di-atas-batas", "salah"), ("uang-muka-di-bawah-batas", "salah")
DOUBT, ASK = ("uang-muka-di-atas-batas", "periksa"), ("uang-muka-tanpa-skala-usaha", "periksa")


def check_advance(day, value, percent, size, **changes):
    case = load_case(16, {"tanggal": day, "isian.kontrak.uang_muka_persen": percent}, value=value)
    case["penyedia"][0] |= {"skala": size} if size else {}
    case["paket"] |= changes
    del case["isian"]["ba-uang-muka"]
    return list_findings(case, "uang-muka")


@pytest.mark.parametrize(
    ("value", "percent", "size", "old", "new"),
    [
        (49_999_999, 30, "mikro", None, None),
        (50_000_000, 30, "mikro", None, LOW),
        (50_000_001, 30, "mikro", None, LOW),
        (200_000_000, 50, "kecil", DOUBT, None),
        (200_000_000, 30, "kecil", None, LOW),
        (200_000_001, 30, "kecil", None, None),
        (2_500_000_000, 29, "koperasi", None, LOW),
        (2_500_000_001, 29, "koperasi", None, None),
        (2_500_000_000, 31, "kecil", DOUBT, None),
        (2_500_000_001, 31, "kecil", HIGH, HIGH),
        (15_000_000_000, 30, "kecil", None, None),
        (15_000_000_001, 30, "kecil", None, HIGH),
        (150_000_000, 20, "non-kecil", None, None),
        (150_000_000, "20,01", "non-kecil", HIGH, HIGH),
        (150_000_000, 0, "kecil", None, None),
        (150_000_000, 20, None, None, ASK),
        (150_000_000, 25, None, ASK, LOW),
    ],
)
def test_advance_by_size_and_date(value, percent, size, old, new):
    assert [check_advance(day, value, percent, size) for day in (OLD, NEW)] == [{old} - {None}, {new} - {None}]


def test_small_firms_cap_is_certain_only_before_2021():
    assert [check_advance(day, 10**8, 31, "kecil") for day in ("2021-02-01", "2021-02-02")] == [{HIGH}, {DOUBT}]


@pytest.mark.parametrize("day", [OLD, NEW])
@pytest.mark.parametrize(("cap", "changes"), [(15, {"tahun_jamak": True}), (20, {"jenis": "konsultansi"})])
def test_caps_for_every_size(day, cap, changes):
    assert [check_advance(day, 10**9, percent, None, **changes) for percent in (cap, cap + 1)] == [set(), {HIGH}]
    assert check_advance(day, 10**9, cap, "kecil", **changes) == ({(LOW[0], "periksa")} if day == NEW else set())


@pytest.mark.parametrize("value", [200_000_000, 200_000_001])
@pytest.mark.parametrize(
    ("day", "method", "exempt"), [(OLD, "E-purchasing", True), (NEW, "E-purchasing", False), (OLD, "Tender", False)]
)
def test_performance_guarantee(day, method, exempt, value):
    case = load_case(31, {"tanggal": day, "paket.metode_pemilihan": method}, value=value)
    is_required = value > 200_000_000 and not exempt
    assert bool(OFFICE.prepare(case).context("sppbj")["jaminan_nilai"]) is is_required
    assert not list_findings(case, "jaminan-pelaksanaan")
    case["alasan"] = {"jaminan-pelaksanaan-tidak-diminta": "Aset penyedia sudah dikuasai pengguna"}
    assert bool(list_findings(case, "jaminan-pelaksanaan")) is is_required


@pytest.mark.parametrize(("day", "warns"), [("2026-09-21", False), ("2026-09-22", True)])
def test_insurer_as_guarantor(day, warns):
    assert bool(list_findings(load_case(30, {"tanggal": day}), "penerbit")) is warns


def test_projected_contract_end_only_warns():
    case = deepcopy(package("tender-yang-diketik"))
    case["fakta"] = {
        name: case["fakta"][name] for name in ("perlu_asistensi", "spek_rab_disetujui", "perlu_pendampingan")
    }
    case["isian"]["kontrak"]["masa_hari"] = 150  # from early September
    (found,) = (one for one in OFFICE.check(case) if one.id == "kontrak-melewati-tahun-anggaran")
    assert (found.tingkat, "Tahun Anggaran 2020" in found.pesan) == ("periksa", True)
