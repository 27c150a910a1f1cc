"""The papers of an award state one price, and none rests on a later one."""

import re
from datetime import date
from functools import cache

import pytest

from tests.documents.papers.premises import OFFICE, change, load, read
from tests.documents.papers.samples import load_input
from tests.documents.reading_word import whole_text

AWARD = ["ba-penetapan-pemenang", "pengumuman-pemenang"]
LATER = ["laporan-hasil-pemilihan", "tembusan-hasil", "keputusan-reviu-hasil", "ba-rapat-persiapan-kontrak"]


@cache
def read_selection(*, negotiated_first=False):
    case = load("seleksi-yang-diketik") if negotiated_first else load_input("selection")
    case["isian"]["ba-rapat-persiapan-kontrak"] = {}
    return {one.id: whole_text(one.content) for one in OFFICE.render(case)}


def list_prices(text, label):
    return re.findall(rf"{label}\s:\sRp([\d.]+)", text)


@pytest.mark.parametrize("kind", AWARD + LATER)
def test_a_later_negotiation_leaves_the_award_price(kind):
    text = read_selection()[kind]
    assert list_prices(text, "Harga Penetapan") == ["11.180.000.000"]
    assert list_prices(text, "Harga Hasil Negosiasi") == (["11.100.000.000"] if kind in LATER else [])


@pytest.mark.parametrize("kind", AWARD + LATER)
def test_an_earlier_negotiation_gives_the_award_price(kind):
    assert list_prices(read_selection(negotiated_first=True)[kind], "Harga Penetapan") == ["11.100.000.000"]


@pytest.mark.parametrize("is_earlier", [True, False])
def test_only_earlier_minutes_propose_the_winner_and_are_cited(is_earlier):
    papers = read_selection(negotiated_first=is_earlier)
    assert ("Berita Acara Hasil Pemilihan" in papers["ba-penetapan-pemenang"]) == is_earlier
    assert ("diusulkan" in papers["bahp"]) == ("Calon Pemenang" in papers["bahp"]) == is_earlier


def test_the_chronology_is_in_date_order():
    chronology = read_selection()["laporan-hasil-pemilihan"].partition("B. Kronologi")[2].partition("C. Peserta")[0]
    assert re.findall(r"(\d+) Agustus", chronology) == ["13", "14", "18", "26", "26"]


def test_the_report_lists_no_later_paper():
    days = {"isian.bahp.tanggal": date(2026, 8, 28), "isian.laporan-hasil-pemilihan.tanggal": date(2026, 8, 27)}
    assert "Berita Acara Hasil Pemilihan" not in read(change(load_input("selection"), days), "laporan-hasil-pemilihan")


def test_the_sentence_above_the_signature_names_the_winner():
    closing = "PT Contoh Satu Konsultan ditetapkan sebagai pemenang untuk paket tersebut.\nDemikian berita acara ini"
    assert closing in read_selection()["ba-penetapan-pemenang"]


@pytest.mark.parametrize("kind", ["jadwal-pemilihan", "pengumuman-kualifikasi", "pengumuman-tender"])
def test_a_schedule_names_the_invitation_of_its_own_method(kind):
    assert "Undangan seleksi" in read_selection()[kind].splitlines()


def test_the_sample_pays_as_its_addendum_says():
    papers = read_selection(negotiated_first=True)
    assert all("sekaligus" in papers[kind].lower() for kind in ("adendum", "kontrak"))
