"""Papers of selections, failures and sanctions say what a drafter would write."""

import re

import pytest
from docx import Document

from pbj_rules import Office
from pbj_rules.app.packages.endings import load_endings
from pbj_rules.documents import to_pdf
from pbj_rules.documents.fields.template_folder import SHIPPED
from tests.documents.cases import full_case
from tests.documents.conftest import paper, text_of_paper
from tests.documents.papers.page_ends import ends
from tests.documents.papers.samples import load_sample

FAILURE, PROPOSAL = "ba-tender-gagal", "usulan-daftar-hitam"
REPEAT = {"langkah": "tender/seleksi ulang", "sebab": "Tender/seleksi gagal"}


def list_subject_runs(file):
    """Return the runs of a letter's "Hal", which stands in the table that also has its "Sifat"."""
    runs = []
    for table in Document(str(file)).tables:
        cells = {row.cells[0].text: row.cells[-1] for row in table.rows}
        if {"Sifat", "Hal"} <= cells.keys():
            for line in cells["Hal"].paragraphs:
                runs += [run for run in line.runs if not run.text.startswith("{%p")]
    return runs


def test_the_subject_of_every_letter_is_bold():
    plain = set()
    for kind, file in SHIPPED.files.items():
        if not all(run.bold for run in list_subject_runs(file)):
            plain.add(kind)
    assert plain == set()


def test_the_award_of_the_budget_user_cites_the_number_that_the_proposal_gets():
    papers = Office.open().render(load_sample("pemenang-oleh-pa"), final=True)
    cited = f"Berita Acara Hasil Pemilihan Nomor {paper(papers, 'bahp').nomor} tanggal 23 Juni 2020"
    assert cited in text_of_paper(papers, "ba-penetapan-pemenang")


def test_an_award_that_is_issued_before_the_proposal_cites_its_date():
    case = load_sample("pemenang-oleh-pa")
    case["isian"]["bahp"].pop("nomor", None)
    papers = Office.open().render(case, only=["ba-evaluasi", "ba-penetapan-pemenang"], final=True)
    assert "Berita Acara Hasil Pemilihan tanggal 23 Juni 2020" in text_of_paper(papers, "ba-penetapan-pemenang")


def test_a_failure_names_the_bidders(render):
    text = text_of_paper(render(load_sample("kuorum-gagal")), FAILURE)
    assert "BERITA ACARA TENDER GAGAL" in text
    assert "disampaikan oleh:\nPT Contoh Enam;\nPT Contoh Tujuh." in text


@pytest.mark.parametrize("typed", [0, 1])
def test_a_failure_neither_lists_nor_asks_for_bidders_unless_all_are_typed(render, typed):
    case = load_sample("kuorum-gagal")
    case["penyedia"] = case["penyedia"][:typed]
    papers = render(case)
    assert "disampaikan oleh" not in text_of_paper(papers, FAILURE)
    assert [place for place in paper(papers, FAILURE).kosong if place.startswith("penyedia")] == []


@pytest.mark.parametrize(("kind", "method"), [("barang", "tender"), ("konsultansi", "seleksi")])
def test_a_second_failure_says_what_was_repeated(render, kind, method):
    case = load_sample("kuorum-gagal")
    case["paket"]["jenis"] = kind
    case["isian"]["pengulangan"] = {"putaran": [REPEAT]}
    text = text_of_paper(render(case), FAILURE)
    assert f"BERITA ACARA {method.upper()} ULANG GAGAL" in text
    assert f"diadakan {method} ulang.\nPengulangan itu diadakan karena pemilihan sebelumnya gagal." in text


def test_the_failure_that_led_to_a_repeat_is_not_the_repeat(render):
    case = load_sample("pemenang-oleh-pokja")
    case["isian"]["pengulangan"] = {"putaran": [REPEAT]}
    case["isian"][FAILURE] = {"tanggal": "2020-05-20", "sebab": [{"uraian": "tidak ada penawaran"}]}
    text = text_of_paper(render(case), FAILURE)
    assert "BERITA ACARA TENDER GAGAL" in text
    assert not re.search(r"(?i)\bulang\b", text)


def test_no_title_of_an_ending_is_printed_as_the_reason_for_a_round(render):
    endings = load_endings()
    titles = set()
    for ending in (*endings.akhir, *endings.tanpa_cadangan):
        if any(step.dari for step in ending.steps.values()):
            titles.add(ending.judul)
    assert REPEAT["sebab"] in titles
    case = load_sample("kuorum-gagal")
    case["isian"]["pengulangan"] = {"putaran": [REPEAT | {"sebab": title} for title in sorted(titles)]}
    text = text_of_paper(render(case), "pengumuman-tender")
    assert text.count("diadakan tender ulang") == len(titles)
    assert [title for title in titles if title in text] == []


@pytest.mark.parametrize(("day", "is_amended"), [("2020-09-17", False), ("2026-09-17", True)])
def test_a_blacklisting_proposal_cites_the_amendments_of_its_day(render, day, is_amended):
    case = load_sample("kontrak-diputus")
    case["isian"][PROPOSAL]["tanggal"] = day
    text = text_of_paper(render(case), PROPOSAL)
    assert ("Tahun 2018 beserta perubahannya, kami mengusulkan" in text) == is_amended
    assert "Sebab pemutusan:" not in text


@pytest.mark.needs("LibreOffice")
def test_a_closing_leaves_less_than_a_third_of_the_first_page_empty(render):
    termination = render(load_sample("kontrak-diputus"))
    papers = (
        paper(termination, "ba-pemeriksaan-termin"),
        paper(termination, PROPOSAL),
        paper(render(load_sample("pengadaan-lengkap-jalan")), "ba-keadaan-kahar"),
        paper(render(full_case("kinerja")), "surat-edaran-kinerja"),
    )
    first_ends = {made.id: next(ends(made.content)) for made in to_pdf(papers)}
    assert {kind: end for kind, end in first_ends.items() if end < 0.7} == {}
