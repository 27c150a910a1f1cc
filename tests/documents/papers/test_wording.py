"""What a lawyer strikes out of a paper before signing it, and what they look for."""

import re
from datetime import date
from itertools import pairwise

import pytest

from pbj_rules import Office
from tests.documents.cases import COVERING, full_case
from tests.documents.conftest import paper, text_of_paper
from tests.documents.papers.samples import load_sample
from tests.documents.reading_word import W, body_of, text_of, whole_text

GOODS, ROAD = "pengadaan-lengkap-barang", "pengadaan-lengkap-jalan"
PERPRES = "Peraturan Presiden Nomor 16 Tahun 2018"
BY_PA = "tender-tanpa-perubahan-pa"


@pytest.fixture(scope="module")
def papers(render):
    cases = [load_sample(GOODS), load_sample(ROAD), *map(full_case, COVERING)]
    return [one for case in cases for one in render(case)]


def list_lines(one):
    return [text for line in body_of(one.content).iter(f"{W}p") if (text := text_of(line).strip())]


def list_copies(one):
    lines = list_lines(one)
    return lines[lines.index("Tembusan:") + 1 :] if "Tembusan:" in lines else []


@pytest.mark.parametrize(
    "fault",
    [
        r"\(\d{1,2}[a-z]?( [-+] \d{1,2}[a-z]?)+\)",
        r"\w: (ya|tidak)\.|^(Ya|Tidak), (yaitu|melainkan)",
        r"Yang dibeli:|Pemungut pajak:|^PPh:|^PPN dalam harga:",
        r"\(bundel|\(draf dan|Berita acara/|Undangan/pengumuman| / (SK|BA|materi) ",
        r"Tertim-bang",
    ],
    ids=["row-formula", "yes-or-no", "form-label", "catalogue-label", "typed-hyphen"],
)
def test_no_paper_prints_the_workings_of_a_form(papers, fault):
    assert [(one.name, line) for one in papers for line in list_lines(one) if re.search(fault, line)] == []


def test_no_paper_repeats_its_addressee(papers):
    pairs = [(one.name, *pair) for one in papers for pair in pairwise(list_lines(one))]
    assert [name for name, first, second in pairs if first.startswith("Yth.") and second in first] == []


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("analisa", "laporan-analisa-penyedia"),
        ("prakualifikasi-peserta-kurang", "laporan-prakualifikasi-gagal"),
        ("tender", "usulan-perubahan"),
    ],
)
def test_the_office_follows_only_a_title_that_lacks_it(render, name, kind):
    case = full_case(name)
    lines = list_lines(paper(render(case), kind))
    assert lines[lines.index("Yth. Pejabat Pembuat Komitmen") + 1] == "Dinas Kesehatan"

    official = {"nama": "Nama PPK", "nip": "000000000000000102", "jabatan": "PPK DINAS KESEHATAN"}
    case["pejabat"] = case.get("pejabat", {}) | {"ppk": official}
    lines = list_lines(paper(render(case), kind))
    assert lines[lines.index("Yth. PPK DINAS KESEHATAN") + 1] == "di Tempat"


@pytest.mark.parametrize("kind", ["ba-penetapan-pemenang", "laporan-konsolidasi-risiko", "laporan-kinerja", "bast"])
def test_a_closing_is_tied_to_the_text_before_it(papers, kind):
    for one in (one for one in papers if one.id == kind):
        lines = [line for line in body_of(one.content).iter(f"{W}p") if text_of(line)]
        above = next(first for first, second in pairwise(lines) if text_of(second).startswith("Demikian"))
        keep = above.find(f"{W}pPr/{W}keepNext")
        assert keep is not None, one.name
        assert keep.get(f"{W}val") != "0", one.name


def test_the_report_encloses_the_answer_to_the_objection_and_does_not_wait_for_it():
    case = load_sample(GOODS)
    for missing, is_enclosed in (("nomor", True), ("tanggal", False)):
        del case["isian"]["jawaban-sanggah"][missing]
        (report,) = Office.open().render(case, only=["laporan-hasil-pemilihan"], final=True)
        assert ("dilampiri Jawaban Sanggah tanggal 19 Agustus 2020" in whole_text(report.content)) == is_enclosed
        assert report.kosong == ()


def test_periods_that_leave_out_their_first_day_say_so(render, papers):
    letter = text_of_paper(render(full_case("auditor")), "surat-info-akun")
    assert "1 April 2020 sampai dengan 1 Mei 2020" in letter
    assert "30 (tiga puluh) hari, dihitung mulai hari berikutnya setelah akun dibuat" in letter
    maintenance = "hari kalender setelah tanggal 16 Oktober 2020, yaitu sampai dengan 14 April 2021"
    assert maintenance in text_of_paper(papers, "bast-pertama")


def test_the_contractor_keeps_the_maintenance_after_the_handover_to_the_budget_user(render):
    text = text_of_paper(render(load_sample(ROAD)), "penyerahan-ke-pa")
    assert "selama masa pemeliharaan menurut kontrak, yaitu sampai dengan 14 April 2021" in text
    assert "pengelolaan dan pemeliharaan" not in text
    goods = text_of_paper(render(full_case("spk-lengkap-barang")), "penyerahan-ke-pa")
    assert "juga beralih kepada PIHAK KEDUA, tanpa mengurangi kewajiban" in goods


def test_only_a_release_of_retention_cites_its_article(render):
    payments = [one for one in render(load_sample(ROAD)) if one.id == "ba-pembayaran"]
    cited = ["Pasal 53 ayat (2) " + PERPRES in whole_text(one.content) for one in payments]
    assert cited == [False] * (len(payments) - 1) + [True]


def test_the_award_of_the_budget_user_rests_on_the_power_and_the_proposal(render):
    award = paper(render(full_case(BY_PA)), "ba-penetapan-pemenang")
    assert f"Pasal 9 ayat (1) huruf n {PERPRES}" in whole_text(award.content)
    assert re.search("Berita Acara Hasil Pemilihan Nomor .+ tanggal .+, yang memuat usulan", whole_text(award.content))
    assert "Inspektorat Kabupaten Balangan" in list_copies(award)

    of_team = paper(render(full_case("tender")), "ba-penetapan-pemenang")
    assert "Pasal 9" not in whole_text(of_team.content)
    assert list_copies(of_team) == list_copies(award)


@pytest.mark.parametrize(("name", "blanks"), [(BY_PA, ("isian.bahp.nomor",)), ("tender", ())])
def test_only_an_award_on_a_proposal_waits_for_its_number(render, name, blanks):
    case = full_case(name)
    del case["isian"]["bahp"]["nomor"]
    assert paper(render(case), "ba-penetapan-pemenang").kosong == blanks


def test_a_proposal_to_the_budget_user_is_copied_to_the_ppk_and_the_inspectors(render):
    head = "Kepala Bagian Pengadaan Barang dan Jasa"
    assert list_copies(paper(render(full_case("tender")), "bahp")) == [head]
    assert list_copies(paper(render(full_case(BY_PA)), "bahp")) == [
        "Pejabat Pembuat Komitmen yang bersangkutan",
        "Aparat Pengawasan Intern Pemerintah yang bersangkutan",
        head,
    ]


def test_the_blacklist_proposal_has_copies(render):
    assert "Inspektorat Kabupaten Balangan" in list_copies(
        paper(render(load_sample("kontrak-diputus")), "usulan-daftar-hitam")
    )


@pytest.mark.parametrize(
    ("day", "deadline"),
    [("2020-04-01", "dalam masa sanggah banding menurut Dokumen Pemilihan"), ("2026-10-01", "5 (lima) hari kalender")],
)
def test_a_rejected_builder_is_told_how_to_appeal(render, day, deadline):
    text = text_of_paper(render(full_case("tender-sanggah-adendum-lain") | {"tanggal": day}), "jawaban-sanggah")
    assert "sanggah banding secara tertulis kepada Kuasa Pengguna Anggaran" in text
    assert deadline in text
    assert "1% (satu persen) dari nilai HPS" in text


def test_a_failure_on_the_quorum_does_not_rest_on_the_perpres(render):
    case = full_case("tender-gagal")
    text = text_of_paper(render(case), "ba-tender-gagal")
    assert PERPRES not in text
    assert "kegiatan 9 huruf b" in text
    grounds, _, cause = text.partition("B. Sebab Kegagalan")
    assert "3 (tiga) penawaran" not in grounds
    assert "kurang dari 3 (tiga) penawaran yang disyaratkan" in cause

    case["fakta"] |= {"jumlah_penawaran": 0, "jumlah_penawaran_perpanjangan": 0}
    assert PERPRES in text_of_paper(render(case), "ba-tender-gagal")


def test_finished_work_is_not_more_than_whole(render):
    case = load_sample("kontrak-diputus")
    case["isian"]["ba-pemeriksaan-termin"]["pekerjaan"] = [{"bobot": weight, "kini": 100} for weight in (1, 1, 4)]
    text = text_of_paper(render(case), "ba-pemeriksaan-termin")
    assert "Dikurangi pembulatan" in text
    assert "100,01" not in text


def test_the_circular_has_one_head(papers):
    lines = list_lines(paper(papers, "surat-edaran-kinerja"))
    assert lines[lines.index("SURAT EDARAN") + 1].startswith("Nomor: ")
    assert "Hal" not in lines


@pytest.mark.parametrize(("day", "is_limited"), [(date(2025, 4, 29), True), (date(2025, 4, 30), False)])
def test_the_estimate_states_its_time_limit_while_that_was_law(render, day, is_limited):
    case = full_case("persiapan-pengadaan")
    case["isian"]["hps"] |= {"tanggal": day, "batas_akhir": date(2025, 5, 20)}
    text = text_of_paper(render(case), "hps")
    assert "direncanakan pada tanggal 20 Mei 2025" in text
    assert ("28 (dua puluh delapan) hari kerja setelah penetapan ini" in text) == is_limited
