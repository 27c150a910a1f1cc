"""A sample that starts on another day has no finding of the move's making."""

import re
from datetime import date

import pytest

from pbj_rules.app.gallery.scenarios import list_scenarios
from pbj_rules.app.gallery.trials import list_texts, try_sample
from pbj_rules.office.model import get_parts
from pbj_rules.values.formatting import MONTHS, bulan_romawi
from tests.app.web.workflow.cards import list_edits
from tests.documents.reading_word import whole_text
from tests.support.internals import get_view
from tests.support.office_fixtures import example_as_office  # noqa: F401
from tests.support.trials import subset

TODAY = date(2027, 1, 4)
# The report's day, the end of a year, the week before Idulfitri, a holiday, and a day under older law.
DAYS = ["2027-01-04", "2026-12-28", "2027-03-05", "2026-08-17", "2023-06-14"]
UNREVIEWED = "tabel-pajak-belum-ditinjau"
CITATION = re.compile(rf"/([IVX]+)/(\d{{4}}) tanggal (\d+) ({'|'.join(MONTHS)}) (\d{{4}})")


def move(office, card, day, edits):
    parts = get_parts(office)
    trial = try_sample(parts, card, card.contoh, list_texts(parts, card, card.contoh, day) | edits, TODAY)
    assert not trial.problems
    return trial


def list_findings(office, case):
    return {finding.id: finding.pesan for finding in get_view(office.prepare(case, issued=())).findings}


@pytest.mark.parametrize("name", list_scenarios())
@pytest.mark.parametrize("day", subset(DAYS, DAYS[:1]))
def test_a_moved_sample_gains_no_finding(office, name, day):
    card = list_scenarios()[name]
    place, texts = list_edits(office, card)
    for text in texts:
        before = list_findings(office, move(office, card, "", {place: text}).case)
        moved = move(office, card, day, {place: text})
        if moved.question and day < "2026":  # older law asks what the sample does not answer, and makes no case
            continue
        after = list_findings(office, moved.case)
        assert {check: after[check] for check in after.keys() - before.keys() - {UNREVIEWED}} == {}, text


@pytest.mark.parametrize("day", DAYS)
def test_a_cited_number_has_the_month_and_year_of_its_working_day(office, day):
    trial = move(office, list_scenarios()["kuorum"], day, {})
    texts = " ".join(" ".join(whole_text(paper.content).split()) for paper in trial.papers)
    citations = CITATION.findall(texts)
    assert citations
    for roman_month, number_year, day_of_month, month, year in citations:
        cited = date(int(year), MONTHS.index(month) + 1, int(day_of_month))
        assert (roman_month, number_year) == (bulan_romawi(cited), year)
        assert not get_parts(office).calendar.closed(cited)
