"""The pages of complete packages, as an office signs them."""

from __future__ import annotations

import io
import re
from pathlib import Path

import pytest
from docx import Document
from docx.shared import Pt

from pbj_rules import Paper
from pbj_rules.documents import to_pdf
from tests.documents.conftest import Render
from tests.documents.papers.page_ends import ends
from tests.documents.reading_word import whole_text
from tests.support.covering_samples import SAMPLES
from tests.support.trials import sizes, subset
from tests.support.yaml_files import load_yaml

COMPLETE = [Path(f"samples/proses-utama/pengadaan-lengkap-{kind}.yaml") for kind in ("konsultansi", "jalan", "barang")]
# Ordinary papers that fill their page, so that a little more spacing pushes the signature onto a second one.
FULL_PAGES = {
    "tender-yang-diketik": ["hps", "pengumuman-tender"],
    "pengadaan-lengkap-barang": ["hps", "pengumuman-tender", "adendum", "pengumuman-pemenang", "bast"],
    "pengadaan-lengkap-konsultansi": ["pengumuman-prakualifikasi", "ba-evaluasi-kualifikasi", "keputusan-reviu-hasil"],
    "pengadaan-lengkap-jalan": ["dok-persiapan-pengadaan", "keputusan-reviu-hasil"],
    "gagal-dengan-laporan-lengkap": ["ba-penetapan-kualifikasi"],
    "naskah-usulan-perbaikan-rup": ["ba-rencana-aksi"],
    "swakelola-tipe-iv-lengkap": ["kak-swakelola"],
    "kontrak-sampai-pembayaran": ["penyerahan-ke-pa"],
    "kontrak-diputus": ["usulan-daftar-hitam"],
}


@pytest.fixture(scope="module")
def packages(render: Render) -> list[tuple[Paper, ...]]:
    return [render(load_yaml(sample.read_text(encoding="utf-8"))) for sample in COMPLETE]


@pytest.mark.needs("LibreOffice")
@sizes("step", 18, 1)
def test_no_page_is_nearly_empty(step, packages: list[tuple[Paper, ...]]) -> None:
    one_of_each = {paper.id: paper for papers in packages for paper in papers}
    short = {
        f"{paper.id}, halaman {page}": round(end, 2)
        for paper in to_pdf(tuple(one_of_each.values())[::step])
        for page, end in enumerate(ends(paper.content), 1)
        if end < 0.2  # a closing sentence and the shortest signature
    }
    assert short == {}


@pytest.mark.needs("LibreOffice")
@pytest.mark.parametrize("sample", subset(FULL_PAGES, ["tender-yang-diketik"]))
def test_an_ordinary_paper_is_signed_on_its_first_page(sample: str, render: Render) -> None:
    papers = render(load_yaml(SAMPLES[sample].read_text(encoding="utf-8")))
    chosen = [paper for paper in papers if paper.id in FULL_PAGES[sample]]
    pages = {paper.id: len(list(ends(paper.content))) for paper in to_pdf(chosen)}
    assert pages == dict.fromkeys(FULL_PAGES[sample], 1)


@pytest.mark.needs("LibreOffice")
def test_an_invitation_takes_its_invited_firms_to_the_page_of_its_signature(packages: list[tuple[Paper, ...]]) -> None:
    (invitation,) = to_pdf([paper for paper in packages[0] if paper.id == "pengumuman-tender"])
    assert min(ends(invitation.content)) > 0.25


def test_papers_name_the_budget_user_whom_the_case_names(packages: list[tuple[Paper, ...]]) -> None:
    for paper in (paper for papers in packages for paper in papers):
        assert not re.search("PA/KPA|Pengguna Anggaran/Kuasa", whole_text(paper.content)), paper.name


def test_no_paper_up_to_the_schedule_of_the_selection_knows_the_code_of_the_tender(
    packages: list[tuple[Paper, ...]],
) -> None:
    for papers in packages:
        words = [whole_text(paper.content) for paper in papers]
        schedule = [paper.id for paper in papers].index("jadwal-pemilihan")
        assert not any("Kode Tender" in text for text in words[: schedule + 1])
        assert any("Kode Tender" in text for text in words)


def test_no_table_is_wider_than_the_lines_around_it(packages: list[tuple[Paper, ...]]) -> None:
    for paper in (paper for papers in packages for paper in papers):
        document = Document(io.BytesIO(paper.content))
        page = document.sections[0]
        between = page.page_width - page.left_margin - page.right_margin
        for table in document.tables:
            assert sum(column.width for column in table.columns) <= between + Pt(1), paper.name
