"""What is no longer law is marked where it stands in the tables, and leads to the words of the law in one step."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path
from typing import Any

import pytest
from openxml_audit import OpenXmlValidator  # type: ignore[import-untyped]  # it ships no types

from pbj_rules.audit.rulebook import RuleBook, rule_book
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.engine.explanation.paragraphs import anchor_of
from pbj_rules.engine.regulation.laws import same_words
from pbj_rules.engine.regulation.layers import read_layers
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.runtime.resources import rules_directory
from tests.documents.reading_word import body_of, text_of
from tests.support.trials import subset

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
LAW = rules_directory() / "perpres-12-2021"


@pytest.fixture(scope="module")
def national(regulation: Regulation) -> Departures:
    return Departures(regulation, (load_regulation(LAW),), read_layers(LAW).laws)


@pytest.fixture(scope="module")
def compared(national: Departures, shipped: Path) -> RuleBook:
    return rule_book(national, shipped)


def word_file(book: RuleBook, name: str) -> bytes:
    return next(paper.content for paper in book.word if paper.name == name)


def row_of(book: RuleBook, activity: str) -> Any:
    """The row of the Lampiran whose activity begins with these words."""
    rows = [row for row in body_of(word_file(book, "lampiran.docx")).iter(f"{W}tr") if len(row.findall(f"{W}tc")) > 1]
    return next(row for row in rows if text_of(row.findall(f"{W}tc")[1].find(f"{W}p")).startswith(activity))


def styles(cell: Any) -> set[str]:
    return {style.get(f"{W}val") for style in cell.iter(f"{W}pStyle")}


def test_a_row_that_the_law_ended_is_struck_out_beside_the_article_and_its_words(
    compared: RuleBook, national: Departures
) -> None:
    *_, margin = cells = row_of(compared, "Memerintahkan PjPHP/PPHP").findall(f"{W}tc")
    assert styles(cells[1]) == {"SelDicabut"}
    (point,) = (conflict.pokok for conflict in national.points if conflict.ditiadakan)
    assert text_of(margin).endswith(f"{point.menurut[0].pasal}: “{point.menurut[0].kutipan}”")


def test_only_the_cell_whose_words_the_law_departs_from_is_shaded(compared: RuleBook) -> None:
    cells = row_of(compared, "Peserta melakukan sanggah").findall(f"{W}tc")
    shaded = [text_of(cell) for cell in cells if cell.find(f"{W}tcPr/{W}shd") is not None]
    assert shaded == ["SOP sanggah / sanggah banding"]
    assert "Pasal 50 ayat (2) Perpres 12/2021" in text_of(cells[-1])


def test_a_table_that_agrees_with_the_law_is_printed_as_ever(compared: RuleBook, book: RuleBook) -> None:
    one, other = (
        next(paper.content for paper in each.others if paper.name == "lampiran/12-registrasi-auditor.svg")
        for each in (compared, book)
    )
    assert one == other


@pytest.mark.parametrize("name", subset(["buku-aturan.docx", "lampiran.docx"], ["lampiran.docx"]))
def test_the_files_are_whole_and_every_link_leads_somewhere(compared: RuleBook, name: str, tmp_path: Path) -> None:
    path = tmp_path / name
    path.write_bytes(word_file(compared, name))
    assert [str(error) for error in OpenXmlValidator().validate(str(path)).errors] == []
    body = body_of(path.read_bytes())
    marks = [mark.get(f"{W}name") for mark in body.iter(f"{W}bookmarkStart")]
    links = {link.get(f"{W}anchor") for link in body.iter(f"{W}hyperlink")}
    assert links
    assert links <= set(marks)
    assert len(marks) == len(set(marks))
    assert all(len(mark) <= 40 for mark in marks)


def test_each_citation_leads_to_the_words_of_the_law_and_back(compared: RuleBook, national: Departures) -> None:
    page = next(paper.content.decode() for paper in compared.others if paper.name == "buku-aturan.html")
    for point in (conflict.pokok for conflict in national.points):
        for article in point.menurut:
            link = re.search(rf'<a href="#(hukum_[^"]*)">{re.escape(article.pasal)}</a>', page)
            assert link, article.pasal
            text = page.partition(f'id="{link[1]}"')[2].partition("Dikutip pada")
            words = unescape(re.sub(r"<[^>]*>", "", text[0].replace("</p>", " ")))
            assert same_words(article.kutipan) in same_words(words)
            assert f'href="#{anchor_of("pengecualian", point.id)}"' in text[2].partition("</p>")[0]


def test_an_article_that_running_text_names_with_its_law_leads_to_its_words(compared: RuleBook) -> None:
    page = next(paper.content.decode() for paper in compared.others if paper.name == "buku-aturan.html")
    register = page.partition('id="anomali_AN_34"')[2].partition("</tr>")[0]
    link = re.search(r'Menurut <a href="#([^"]*)">Pasal 51 ayat \(2\) huruf b Perpres 16/2018</a>', register)
    assert link
    assert "Tender/Seleksi gagal dalam hal" in page.partition(f'id="{link[1]}"')[2][:400]


def test_no_article_is_named_in_shorthand(compared: RuleBook) -> None:
    page = next(paper.content.decode() for paper in compared.others if paper.name == "buku-aturan.html")
    assert re.findall(r"Pasal [0-9]+\(.{40}", page) == []
