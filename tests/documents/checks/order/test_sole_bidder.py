"""Peraturan LKPP 3/2026 gives a sole bidder no objection period, but a case may still hold one."""

import pytest

from tests.documents.checks.order.cases import (
    ROUTES,
    WHO,
    build_goods,
    find_levels,
    issue_until,
    list_unused,
    read_draft,
    send_answer,
)
from tests.documents.checks.packages import OFFICE

UNANSWERED = {"fakta.ada_sanggah": None, "fakta.hasil_disetujui": None, "fakta.anggaran_tersedia": None}
QUICK = {"isian.pengumuman-pemenang.tanggal": "2026-11-10", "isian.sppbj.tanggal": "2026-11-12"}


def test_the_sppbj_may_follow_in_two_days():
    case = build_goods(QUICK, 1)
    assert "salah" not in find_levels(case).values()
    assert "mengajukan sanggah" not in read_draft(case, "pengumuman-pemenang")
    assert "ada_sanggah" not in str(list_unused(case))


def test_a_typed_period_still_runs():
    case = build_goods(QUICK | {"isian.pengumuman-pemenang.sanggah_akhir": "2026-11-16"}, 1)
    assert find_levels(case)["sppbj-dalam-masa-sanggah"] == "salah"
    assert "mengajukan sanggah" in read_draft(case, "pengumuman-pemenang")


@pytest.mark.parametrize(("bids", "fact"), [(1, "hasil_disetujui"), (2, "ada_sanggah")])
def test_only_several_bids_raise_the_question(bids, fact):
    assert OFFICE.evaluate(build_goods(UNANSWERED, bids)).menunggu[0].fakta == fact


@pytest.mark.parametrize(("value", "following"), [("tidak", "hasil_disetujui"), ("ya", "sanggah_diterima")])
@pytest.mark.parametrize("route", ["engine", *ROUTES])
def test_the_answer_is_still_accepted(desk, program, route, value, following):
    case = build_goods(UNANSWERED, 1)
    if route == "engine":
        answered = OFFICE.engine.answer(case, "ada_sanggah", value)
    else:
        desk.begin(case, WHO)
        answered = send_answer(route, desk, program, "ada_sanggah", value).case
    assert answered.fakta["ada_sanggah"] == (value == "ya",)
    assert OFFICE.engine.evaluate(answered).menunggu[0].fakta == following


def test_the_issued_schedule_needs_no_correction(desk):
    desk.begin(build_goods(UNANSWERED | {"fakta.jumlah_penawaran": None}, 1), WHO)
    issue_until(desk, "pengumuman-tender")
    package = desk.answer(1, WHO, "jumlah_penawaran", 1)
    assert [pending.pesan for pending in package.pending] == []
    package = desk.fill(1, WHO, {"fakta.hasil_disetujui": True, "fakta.anggaran_tersedia": True} | QUICK)
    assert [finding.pesan for finding in package.result.pemeriksaan if "sanggah" in finding.id] == []


def test_a_sole_consultant_negotiates_at_once():
    changes = {
        "sop": "tender-seleksi", "paket.jenis": "konsultansi", "paket.metode": "seleksi",
        "isian.penetapan-metode.metode_evaluasi": "biaya terendah", "fakta.negosiasi_tercapai": True,
        "isian.pengumuman-pemenang.tanggal": "2026-11-10", "isian.ba-klarifikasi-negosiasi.tanggal": "2026-11-11",
    }  # fmt: skip
    case = build_goods(UNANSWERED | changes, 1)
    assert OFFICE.evaluate(case).status == "selesai"
    assert [check for check in find_levels(case) if "sanggah" in check or "mendahului" in check] == []
    assert "mengajukan sanggah" not in read_draft(case, "pengumuman-pemenang")
