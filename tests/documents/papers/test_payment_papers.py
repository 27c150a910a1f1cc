"""The papers from contract to payment: what is typed once stands in all of them, and their sums come out."""

from __future__ import annotations

import re
from typing import Any

import pytest

from pbj_rules.documents.fields.declared import PaperFields
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.runtime.resources import samples_directory
from tests.documents.conftest import Render, text_of_paper
from tests.documents.reading_word import every_text
from tests.support.yaml_files import load_yaml

Case = dict[str, Any]


def sample(name: str, sop: str = "pelaksanaan-kontrak") -> Case:
    file = samples_directory() / sop / f"{name}.yaml"
    case: Case = load_yaml(file.read_text(encoding="utf-8"))
    return case


@pytest.fixture
def instalments() -> Case:
    return sample("kontrak-sampai-pembayaran")


def amounts(text: str, row: str) -> int:
    """The amount in the row of a table that begins so."""
    found = re.search(rf"{re.escape(row)}[^\n]*?\s*Rp([0-9.]+),00", text)
    assert found is not None, row
    return int(found[1].replace(".", ""))


def test_everything_that_is_paid_is_the_value_of_the_contract(instalments: Case, render: Render) -> None:
    """To the rupiah, though no instalment is a whole one: advance, instalments, and what was retained of them."""
    instalments["isian"]["kontrak"] |= {
        "nilai": 395_999_999,
        "termin": [{"tahapan": "satu", "persen": "33,33"}, {"tahapan": "dua", "persen": "66,67"}],
    }
    papers = render(instalments)
    advance = amounts(text_of_paper(papers, "ba-uang-muka"), "Uang muka, termasuk PPN")
    paid = [amounts(text_of_paper(papers, "ba-pembayaran", n), "Jumlah pembayaran, termasuk PPN") for n in (1, 2, 3)]
    assert advance + sum(paid) == 395_999_999


def test_a_supplier_gets_what_is_left_after_taxes_and_the_fine(instalments: Case, render: Render) -> None:
    text = text_of_paper(render(instalments, final=True), "ba-pembayaran", 2)
    assert amounts(text, "Pengembalian uang muka") == 47_520_000
    assert amounts(text, "Retensi yang ditahan") == 11_880_000
    assert amounts(text, "PPN yang dipungut") == 16_200_000
    assert amounts(text, "Denda keterlambatan") == 1_440_000  # four days of one per mille, without VAT
    assert "Rp157.320.000,00 (seratus lima puluh tujuh juta tiga ratus dua puluh ribu rupiah)" in text


def test_a_bond_for_maintenance_stands_in_for_what_is_retained(instalments: Case, render: Render) -> None:
    bond = {"jenis": "pemeliharaan", "penerbit": "PT", "nomor": "1", "nilai": 19_800_000}
    instalments["isian"]["kontrak"]["jaminan"].append(bond | {"mulai": "2020-09-10", "selesai": "2020-12-31"})
    papers = render(instalments)
    held = [amounts(text_of_paper(papers, "ba-pembayaran", n), "Retensi yang ditahan") for n in (1, 2)]
    assert held == [7_920_000, 0]  # the first payment precedes the bond


def test_what_is_typed_is_printed_as_typed(instalments: Case, render: Render) -> None:
    instalments["isian"]["ba-pembayaran"][0] |= {"ppn": 1_000_000, "ke": 4}
    text = text_of_paper(render(instalments), "ba-pembayaran")
    assert "pembayaran ke-4 untuk" in text
    assert amounts(text, "PPN yang dipungut") == 1_000_000


def test_progress_is_never_assumed(instalments: Case, render: Render) -> None:
    """Without an inspection nobody knows how much of the work was accepted."""
    del instalments["isian"]["ba-pemeriksaan-termin"]
    instalments["isian"]["bast"]["tanggal"] = "2020-12-31"
    first = next(paper for paper in render(instalments) if paper.id == "ba-pembayaran")
    assert "isian.ba-pembayaran[1].kemajuan" in first.kosong


@pytest.mark.parametrize(("plan", "critical"), [(54, False), (55, True), ("70,01", True), (49, False)])
def test_a_contract_that_lags_behind_is_called_critical(
    plan: int | str, critical: bool, instalments: Case, render: Render
) -> None:
    instalments["isian"]["ba-pemeriksaan-termin"][0]["rencana"] = plan
    assert ("dinyatakan kritis" in text_of_paper(render(instalments), "ba-pemeriksaan-termin")) is critical


def test_an_order_takes_the_place_of_the_agreement_and_gives_its_number_to_the_papers_after_it(render: Render) -> None:
    papers = render(sample("surat-perintah-kerja"), final=True)
    assert [paper.id for paper in papers if paper.id in ("spk", "kontrak")] == ["spk"]
    for kind in ("spp", "bast", "penyerahan-ke-pa", "ba-pembayaran"):
        assert "600/185/SPK/PPK-Dinkes/VII/2020 tanggal 16 Juli 2020" in text_of_paper(papers, kind)


def test_the_agreement_is_made_where_the_data_of_a_contract_are_given(instalments: Case, render: Render) -> None:
    assert "kontrak" in {paper.id for paper in render(instalments)}
    del instalments["isian"]["kontrak"]
    assert "kontrak" not in {paper.id for paper in render(instalments)}


def test_a_handover_that_two_rows_pass_on_is_one_paper(instalments: Case, render: Render) -> None:
    (handover,) = (paper for paper in render(instalments) if paper.id == "penyerahan-ke-pa")
    assert len(handover.salinan) == 1


ADDED = [paper for paper in SHIPPED.fields.papers.values() if paper.extra is not None and paper.extra.ground]


@pytest.mark.parametrize("paper", ADDED, ids=lambda paper: paper.id)
def test_ground_of_an_added_paper_stays_off_its_pages(paper: PaperFields, instalments: Case, render: Render) -> None:
    assert paper.extra is not None
    packages = (sample(f"pengadaan-lengkap-{kind}", "proses-utama") for kind in ("jalan", "konsultansi"))
    cases = (instalments, sample("surat-perintah-kerja"), sample("kontrak-diputus"), *packages)
    asking = {**instalments, "isian": {paper.id: {}}}
    case = next(one for one in (*cases, asking) if paper.id in one["isian"])
    made = next(one for one in render(case) if one.id == paper.id)
    assert f"Dasar: {paper.extra.ground}." not in every_text(made.content)
