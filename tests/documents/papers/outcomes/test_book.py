"""The outcome book: every outcome of every shipped law is rendered, and its papers say what was decided."""

from __future__ import annotations

import pytest
from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode

from pbj_rules.engine.result import FALSE_PREMISE
from tests.documents.papers.outcomes.chapters import write_chapter
from tests.documents.papers.outcomes.choosing import list_values
from tests.documents.papers.outcomes.comparing import find_alike_outcomes, find_alike_papers
from tests.documents.papers.outcomes.showing import show_decision, show_sop
from tests.documents.papers.outcomes.stories import CHAPTERS, LAWS
from tests.documents.papers.outcomes.walks import OFFICE


class Chapter(SingleFileSnapshotExtension):
    """One Markdown file for each test."""

    _write_mode = WriteMode.TEXT
    file_extension = "md"


# With this scope the tests of one SOP follow each other, so that one process renders its cases for all of them.
@pytest.fixture(scope="module", params=CHAPTERS)
def sop(request):
    return request.param


def test_every_outcome_is_reached(sop):
    for law in LAWS:
        for decision, values in list_values(law, sop).items():
            shown = show_decision(law, sop, decision)
            reached = {one.outcome.value for one in shown if (decision, one.outcome.value) in one.rendered.decided}
            assert reached == set(values), f"{decision} under {law}: add a story or an answer to stories.yaml"


def test_no_draft_has_a_blank_or_an_error(sop):
    faults = []
    for shown in show_sop(sop):
        for one in shown:
            faults += [f"{one}: blank at {place}" for place in one.rendered.blanks]
            for error in one.rendered.errors:
                # A plan with the wrong method is an error by right, and has no paper.
                if one.rendered.papers or error.id == FALSE_PREMISE:
                    faults.append(f"{one}: {error.id}: {error.pesan}")
    assert faults == []


def test_an_outcome_has_a_paper_or_a_reason(sop):
    unrecorded = []
    for shown in show_sop(sop):
        unrecorded += [str(one) for one in shown if not one.readings and not one.outcome.reason]
    assert unrecorded == []


def test_no_two_outcomes_read_alike(sop):
    alike = []
    for shown in show_sop(sop):
        alike += find_alike_outcomes(shown)
    assert alike == []


def test_a_paper_tells_its_own_premises_apart(sop):
    alike = []
    for shown in show_sop(sop):
        alike += find_alike_papers(shown)
    assert alike == []


def test_chapter(sop, snapshot):
    assert write_chapter(sop) == snapshot(extension_class=Chapter)


def test_the_book_covers_every_shipped_law_and_sop():
    assert set(LAWS) == set(OFFICE.engine.regulations)
    deciding = set()
    for law, regulation in OFFICE.engine.regulations.items():
        deciding |= {sop for sop in regulation.sop if list_values(law, sop)}
    assert set(CHAPTERS) == deciding


def test_counts(snapshot):
    """Each outcome counts once for each law, however many causes it has."""
    counted = {}
    for sop in CHAPTERS:
        for shown in show_sop(sop):
            for one in shown:
                counted[one.law, one.outcome.decision, one.outcome.value] = _classify(one)
    lines = ["# Jumlah hasil keputusan", "", "| Hasil | Dihitung tiap peraturan | Dihitung sekali |", "|---|---|---|"]
    for kind in sorted(set(counted.values())):
        lines.append(_write_count(kind, [key for key, one in counted.items() if one == kind]))
    lines.append(_write_count("seluruhnya", list(counted)))
    lines += ["", "Hasil yang naskahnya berbeda menurut peraturan dihitung dalam lebih dari satu baris."]
    assert "\n".join(lines) + "\n" == snapshot(extension_class=Chapter)


def _write_count(kind, keys):
    distinct = {(decision, value) for _, decision, value in keys}
    return f"| {kind} | {len(keys)} | {len(distinct)} |"


def _classify(one):
    if one.rendered.blanks:
        return "masih memuat tempat kosong"
    if one.readings:
        return "dicatat naskah, dari kasus tanpa tempat kosong"
    return "dinyatakan tidak memerlukan naskah" if one.outcome.reason else "tanpa naskah dan tanpa alasan"
