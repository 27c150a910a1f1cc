"""Values that a case can no longer use warn; those for steps ahead do not."""

import pytest

from pbj_rules import with_values
from tests.app.web.forms import load_sample
from tests.app.web.pages import words_of
from tests.documents.checks.order.cases import SPSE, WHO, list_unused

PASSED = {"fakta.jumlah_peserta": 3, "isian.pengumuman-prakualifikasi.tanggal": "2026-09-07"}


@pytest.mark.parametrize("awaited", ["dokumen_lengkap", "jumlah_penawaran", "ada_sanggah", "hasil_disetujui"])
def test_values_for_steps_ahead_do_not_warn(awaited):
    changes = {f"fakta.{awaited}": None, "fakta.hasil_sesuai": True, "isian.bast.tanggal": "2026-11-20"}
    assert list_unused(with_values(load_sample(SPSE), changes)) == []


def test_values_for_a_bypassed_step_warn_while_the_case_waits():
    answers, entries = list_unused(with_values(load_sample(SPSE), PASSED))
    assert "`jumlah_peserta`" in answers
    assert "`isian.pengumuman-prakualifikasi.tanggal` (mungkin maksudnya `isian.pengumuman-tender`)" in entries


def test_a_national_answer_warns_under_the_perbup():
    (warning,) = list_unused(
        with_values(load_sample("mulai/pemenang-oleh-pa"), {"fakta.sebab_gagal": "tidak-ada-yang-lulus"})
    )
    assert "`sebab_gagal`" in warning
    assert "`regulasi: berlaku`" in warning


def test_the_page_names_them_without_keys(desk, program):
    desk.begin(load_sample(SPSE), WHO)
    assert "tak-terpakai" not in program.get("/paket/1").text
    desk.fill(1, WHO, PASSED)
    words = words_of(program.get("/paket/1").text, "tak-terpakai")
    assert "peserta" in words
    assert [key for key in ("`", "_", "isian.", "prakualifikasi/", "pengumuman-") if key in words] == [], words
