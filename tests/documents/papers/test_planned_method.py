"""No paper names a method of qualification before the Pokja has chosen one."""

import pytest

from pbj_rules import Office
from tests.documents.reading_word import every_text

OFFICE = Office.open()
EARLY = {"laporan-reviu-spek-rab", "dok-persiapan-pengadaan", "permohonan-pemilihan", "ba-reviu-dpp"}


def read_papers(package, **answers):
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False, "dokumen_lengkap": True}
    case = {"kasus": "mebel", "sop": "proses-utama", "tanggal": "2027-01-11", "fakta": facts | answers}
    case["paket"] = {"nama": "Mebel", "jenis": "barang", "pagu": 2_000_000_000} | package
    return {paper.id: every_text(paper.content) for paper in OFFICE.prepare(case).render()}


@pytest.mark.parametrize(
    ("package", "printed"),
    [
        ({}, "Tender"),
        ({"jenis": "konsultansi"}, "Seleksi"),
        ({"metode_pemilihan": "Tender - Pascakualifikasi Satu File - Harga Terendah"}, "Tender"),
        ({"metode_pemilihan": "Tender dini"}, "Tender dini"),
    ],
)
def test_the_early_papers_name_only_the_method(package, printed):
    papers = read_papers(package)
    for paper in EARLY:
        assert f"\n{printed}\n" in papers[paper]
        assert "akualifikasi" not in papers[paper]


def test_choosing_prequalification_changes_no_early_paper():
    before, after = read_papers({}), read_papers({}, metode_kualifikasi="prakualifikasi")
    for paper in EARLY:
        assert after[paper].partition("Kode verifikasi")[0] == before[paper].partition("Kode verifikasi")[0]
    assert "Tender, prakualifikasi, harga terendah" in after["pengumuman-prakualifikasi"]


def test_a_case_that_starts_at_prequalification_names_no_postqualification():
    case = {"kasus": "mebel", "sop": "prakualifikasi", "tanggal": "2027-01-11", "paket": {"jenis": "barang"}}
    (announcement,) = OFFICE.prepare(case).render(["pengumuman-prakualifikasi"])
    assert "Tender, prakualifikasi, harga terendah" in every_text(announcement.content)
