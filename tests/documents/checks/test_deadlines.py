"""The closing date for bids is found however it is written; what cannot be read is a finding."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.documents.checks.deadlines import CLOSING, EARLY, build_case, find_ids
from tests.documents.checks.packages import OFFICE

UNREADABLE = "batas-penawaran-tidak-terbaca"
UNKNOWN = "tahap-tidak-dikenali"


def build_schedule(stage, end="2020-06-30"):
    return {"jadwal-pemilihan": {"tahapan": [{"tahap": stage, "mulai": "2020-06-22", "selesai": end}]}}


@pytest.mark.parametrize(
    "new",
    [
        "30 Juni 2020", "30 juni 2020", "30/6/2020", "2020-06-30", "30-06-2020", "30.06.2020", "30.06.20", "30-Jun-20",
        "30 - 06 - 2020", "Selasa, 30 JUNI 2020 pukul 10.00 WITA", "2020-06-30T10:00:00", "2020-06-30T10:00:00+08:00",
        "25 Juni 2020 s.d. 30 Juni 2020", "25 s/d 30 Juni 2020", "25-30 Juni 2020", "25/6/2020-30/6/2020",
        "25 Juni 2020 08:00 – 30 Juni 2020 10:00", "2020-06-25 sampai dengan 2020-06-30", "s.d. 30 Juni 2020",
        "30 Juni 2020 pukul 08.00 s.d. 10.00 WITA", "30 Juni 2020 pukul 08.00 - 10.00 WITA melalui SPSE",
        "30 Juni 2020 (semula 28 Juni 2020)", "30 Juni 2020 sampai jam 10", "30 Juni 2020 09.00 sampai selesai",
    ],
)  # fmt: skip
def test_every_spelling_of_a_deadline_triggers_the_check(new):
    (found,) = OFFICE.check(build_case(new=new))
    assert found.id == EARLY
    assert found.pesan.endswith("30 Juni 2020.")


@pytest.mark.parametrize(
    "new",
    ["31 Juni 2020", "30 Junni 2020", "30 Juni", "menyusul", "25 Juni 2020 s.d. 30 Juny", "26/6/2020 atau 30/6/2020"],
)
def test_an_unreadable_deadline_blocks_and_does_not_revive_the_old_one(new):
    (found,) = OFFICE.check(build_case(new=new, **build_schedule(CLOSING)))
    assert (found.id, found.tingkat) == (UNREADABLE, "salah")
    assert new in found.pesan
    assert "isian.adendum.perubahan_jadwal[1].menjadi" in found.tempat


@settings(max_examples=60, derandomize=True, deadline=None)
@given(st.integers(0, 40), st.sampled_from(["Juni", "feb", "13", "0", "x"]), st.sampled_from(" /-."))
def test_a_later_deadline_is_never_passed_in_silence(day, month, gap):
    assert find_ids(build_case(new=f"{day}{gap}{month}{gap}2021")) in ([EARLY], [UNREADABLE])


@pytest.mark.parametrize(
    "stage",
    [
        "Upload Dokumen Penawaran", "UNGGAH PENAWARAN", "Penyampaian dokumen penawaran", "Batas waktu penawaran",
        "5. Upload Dok. Penawaran (File I dan II)", "Pemasukan dan Pembukaan Penawaran", "Pemasukan/upload penawaran",
        "Upload Dokumen Kualifikasi dan Penawaran", "Upload Dokumen Penawaran dan Kualifikasi",
    ],
)  # fmt: skip
def test_the_closing_stage_is_recognised_in_addendum_and_schedule(stage):
    assert find_ids(build_case(stage)) == [EARLY]
    assert find_ids(build_case(adendum={}, **build_schedule(stage))) == [EARLY]


@pytest.mark.parametrize(
    "stage",
    [
        "Pengumuman Pascakualifikasi", "Download Dokumen Pemilihan", "Pemberian Penjelasan", "Masa Sanggah",
        "Pembukaan Dokumen Penawaran", "Evaluasi Administrasi, Kualifikasi, Teknis, dan Harga", "Penetapan Pemenang",
        "Pembuktian Kualifikasi", "Surat Penunjukan Penyedia Barang/Jasa", "Penandatanganan Kontrak",
        "Kirim Persyaratan Kualifikasi", "Pembukaan dan Evaluasi Penawaran File II: Harga",
    ],
)  # fmt: skip
def test_other_spse_stages_do_not_move_the_deadline(stage):
    assert find_ids(build_case(stage)) == []
    assert find_ids(build_case(stage, "31 Juni 2020")) == ["jadwal-baru-tidak-terbaca"]


def test_an_unrecognised_stage_is_a_finding():
    assert find_ids(build_case("Setor amplop")) == [UNKNOWN]
    assert find_ids(build_case(adendum={}, **build_schedule("Setor amplop"))) == [UNKNOWN]


def test_a_change_without_a_stage_counts_as_the_deadline():
    assert find_ids(build_case(None)) == [EARLY]


def test_the_latest_change_counts():
    addenda = [build_case(new=new)["isian"]["adendum"] for new in ("30 Juni 2020", "26 Juni 2020")]
    assert find_ids(build_case(adendum=addenda, **build_schedule(CLOSING))) == []
    assert find_ids(build_case(adendum=addenda[::-1])) == [EARLY]
