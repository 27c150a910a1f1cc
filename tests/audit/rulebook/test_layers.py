"""The book of a layered regulation says which law rules each point, with its words."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path

import pytest

from pbj_rules.audit.rulebook import RuleBook, rule_book
from pbj_rules.documents.charts.printed import printed_table
from pbj_rules.documents.charts.sop_flow import flow_of
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.engine.explanation.paragraphs import anchor_of
from pbj_rules.engine.regulation.layers import read_layers
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.runtime.resources import rules_directory

AMENDED = rules_directory() / "perpres-12-2021"


@pytest.fixture(scope="module")
def amended() -> Regulation:
    return load_regulation(AMENDED)


@pytest.fixture(scope="module")
def page(amended: Regulation) -> str:
    return page_of(rule_book(beside(amended, AMENDED), AMENDED))


def beside(regulation: Regulation, folder: Path) -> Departures:
    """A layered regulation with the texts of its laws."""
    return Departures(regulation, (regulation,), read_layers(folder).laws)


def page_of(book: RuleBook) -> str:
    (found,) = (paper.content.decode() for paper in book.others if paper.name == "buku-aturan.html")
    return found


def words(html: str) -> str:
    return " ".join(unescape(re.sub(r"<[^>]*>", " ", html)).split())


def row_of(page: str, anchor: str) -> str:
    return words(page.partition(f'<tr id="{anchor}"')[2].partition("</tr>")[0])


def test_every_point_stands_with_both_texts(page: str, amended: Regulation) -> None:
    for point in amended.pengecualian.values():
        said = row_of(page, anchor_of("pengecualian", point.id))
        texts = [point.isi, point.teks.kutipan if point.teks is not None else "Tidak mengaturnya."]
        texts += [text for article in point.menurut for text in (article.pasal, article.kutipan)]
        assert [text for text in texts if " ".join(text.split()) not in f" {said} "] == []


def test_a_rule_that_a_layer_set_is_cited_from_it(page: str) -> None:
    quorum = row_of(page, "baris_tender_seleksi_8")
    assert "menurut Pasal 51 ayat (2) huruf b Perpres 12/2021" in quorum
    onward = row_of(page, "baris_pelaksanaan_kontrak_14")
    assert "menurut Pasal 58 ayat (2) Perpres 12/2021" in onward
    assert "baris_pelaksanaan_kontrak_16" not in page


def test_every_link_leads_somewhere(page: str) -> None:
    links = set(re.findall(r'href="#([^"]*)"', page))
    assert {"baris", "pengecualian", "hukum", "anomali"} <= {link.partition("_")[0] for link in links}
    assert links <= set(re.findall(r'\sid="([^"]*)"', page))


def test_the_period_ends_where_the_next_law_begins(page: str) -> None:
    assert "Berlaku sejak 2 Februari 2021 sampai 29 April 2025." in words(page)


def test_the_head_of_the_tables_is_that_of_the_text_beneath(amended: Regulation, book: RuleBook) -> None:
    name = "lampiran/02-perencanaan-pengadaan.svg"
    layered = rule_book(Departures(amended), AMENDED)
    one, other = ([paper.content for paper in each.others if paper.name == name] for each in (layered, book))
    assert one == other


def test_what_the_law_decides_has_letters_that_the_printed_text_does_not_use(amended: Regulation) -> None:
    row = printed_table(amended, amended.sop["prakualifikasi"], (), {}).rows[6]
    assert [(line.marker, line.text) for line in row.outcomes] == [("c.", "terpenuhi"), ("d.", "gagal")]
    _, edges = flow_of(amended.sop["prakualifikasi"])
    marks = {edge.target: edge.mark for edge in edges if edge.source == "prakualifikasi/7"}
    assert marks == {"prakualifikasi/8": "c", "prakualifikasi/10": "d"}


def test_a_regulation_without_a_layer_has_no_such_chapter(book: RuleBook) -> None:
    assert "Berbeda dari Perbup" not in page_of(book)
