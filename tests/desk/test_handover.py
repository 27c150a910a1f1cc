"""A tendered building is handed over twice, and its receipts name the treasurer."""

import pytest

from pbj_rules.desk.sheet import Sheet
from tests.web.conftest import desk  # noqa: F401

# ruff: noqa: F811


def begin(desk, kind, **more):
    about = {"nama": "Pagar", "jenis": kind, "pagu": 850_000_000}
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True}
    file = {"kasus": "a", "sop": "pelaksanaan-kontrak", "tanggal": "2020-06-01", "paket": about, "fakta": facts}
    desk.begin(file | more, "Staf")
    return desk.answer(1, "Staf", "hasil_sesuai", True)


@pytest.mark.parametrize(
    ("kind", "typed", "handover"),
    [("konstruksi", {}, "bast-pertama"), ("barang", {}, "bast"), ("konstruksi", {"bast": {"tempat": "Aula"}}, "bast")],
)
def test_construction_gets_the_first_handover_unless_the_plain_one_is_begun(desk, kind, typed, handover):
    package = begin(desk, kind, isian=typed)
    assert [one.id for one in package.papers if one.id.startswith("bast")] == [handover]


def test_the_receipt_names_a_known_treasurer(desk):
    package = begin(desk, "barang", pejabat={"bendahara": {"nama": "Eka Kenari", "nip": "198001012005011005"}})
    assert "Eka Kenari" in Sheet(package, "ba-pembayaran").html
