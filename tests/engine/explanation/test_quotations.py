"""Every quotation of every law occurs in the text that each surface attributes it to."""

import io
import re
from types import SimpleNamespace

import pytest
from lxml.html import fromstring
from rich.console import Console

from pbj_rules import Keputusan, Office
from pbj_rules.app.web.rendering import _PAGES
from pbj_rules.cli.explain import _Story
from pbj_rules.engine.evaluation.assembling import _source
from pbj_rules.engine.explanation.short_names import ShortNames
from pbj_rules.engine.regulation.laws import read_law
from pbj_rules.engine.regulation.quotes import list_cells, normal_text
from pbj_rules.review.approval.sheet_pages import SheetPages
from pbj_rules.runtime.resources import rules_directory, samples_directory

OFFICE = Office.open()
PERBUP = OFFICE.engine.regulation
LAWS = {name: read_law(rules_directory() / name / "naskah.txt", name, "", False) for name in OFFICE.engine.regulations}
EVERY_LAW = pytest.mark.parametrize("regulation", OFFICE.engine.regulations.values(), ids=OFFICE.engine.regulations)


def list_decisions(regulation):
    """Yield each branch as the decision that it makes."""
    for row in regulation.rows():
        for decision in row.keputusan:
            for branch in decision.cabang:
                cited = branch.citation
                grounds = (cited.dasar.value, branch.aturan, cited.kutipan, cited.anomali)
                yield Keputusan(decision.id, row.id, branch.nilai, branch.lanjut, *grounds, {}, {}, {}, _source(cited))


def assert_attributed(regulation, row, quotation, attribution):
    """``attribution`` names an article of national law, or else the row, which must be one of the Perbup's."""
    cite = OFFICE.templates.definitions.cite_as_amended
    articles = [article for point in regulation.pengecualian.values() for article in point.menurut]
    named = [article for article in articles if article.pasal in attribution or cite(article.pasal) in attribution]
    if named:
        assert any(LAWS[article.regulasi].holds(article.tempat, quotation) for article in named), (row, attribution)
    else:
        assert row in attribution or ShortNames(PERBUP, {}).place(row) in attribution, (row, attribution)
        assert normal_text(quotation) in normal_text(" ".join(list_cells(PERBUP.row(row)))), (row, attribution)


@EVERY_LAW
def test_the_margin_and_the_gallery(regulation):
    """Both print the same macro, for a decision and for the reason why a paper exists."""
    quote, names = _PAGES.get_template("_bagian.html").module.kutipan, ShortNames(regulation, {})
    for decision in list_decisions(regulation):
        shown = fromstring(f"<div>{quote(names, decision)}</div>")
        words = shown.find("blockquote").text.strip("“”")
        assert_attributed(regulation, decision.baris, words, shown.find(".//cite").text_content())
    for row in regulation.rows():
        for paper in row.dokumen:
            source = names.article(row.id, paper.citation.kutipan) or names.place(row.id)
            assert_attributed(regulation, row.id, paper.citation.kutipan, source)


@EVERY_LAW
def test_the_review_sheet(regulation):
    pages = SheetPages(None, None, OFFICE.profile, regulation, ())
    for decision in list_decisions(regulation):
        line = pages._describe_decision(decision)
        assert_attributed(regulation, decision.baris, decision.kutipan, f"{line['baris']} {line['dasar']}")


@EVERY_LAW
def test_the_demo(regulation, capsys):
    demo = {"__file__": str(samples_directory() / "demo.py")}
    exec((samples_directory() / "demo.py").read_text("utf-8"), demo)
    prepared = SimpleNamespace(result=SimpleNamespace(jejak=()))
    for decision in list_decisions(regulation):
        demo["show_decision"](prepared, regulation, decision)
        printed = " ".join(capsys.readouterr().out.split())
        words, source = re.search(r"Dasar: “(.*)” \((.*)\)", printed).groups()
        assert_attributed(regulation, decision.baris, words, source)


@EVERY_LAW
def test_pbj_explain(regulation):
    for decision in list_decisions(regulation):
        console = Console(file=io.StringIO(), width=10_000)
        _Story(regulation, None, None, console, {}).decision(decision)
        printed = console.file.getvalue()
        (words,) = re.findall(r"bunyi peraturan +“(.*)”", printed)
        # An article that is followed by words of its own is not the source of the quotation above it.
        articles = [line for line in re.findall(r"^ +menurut +(.*)", printed, re.MULTILINE) if "“" not in line]
        assert_attributed(regulation, decision.baris, words, " ".join(articles) or decision.baris)


@EVERY_LAW
def test_only_the_thirteen_procedures_are_called_sop(regulation):
    names = ShortNames(regulation, {})
    called_sop = {sop for sop in regulation.sop if names.procedure(sop).startswith("SOP ")}
    assert called_sop == PERBUP.sop.keys()
    assert len(called_sop) == 13
