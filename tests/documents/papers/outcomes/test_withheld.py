"""Withholds each answer of the book in turn: no paper that one of the possible answers refutes issues silently.

What a paper depends on is found by giving every answer, not from `menunggu_jawaban`.
"""

import pytest

from pbj_rules import InputError
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE
from pbj_rules.inputs.paper_keys import find_paper
from tests.documents.papers.outcomes.choosing import FIELDS, choose_walks, list_values
from tests.documents.papers.outcomes.showing import render_walk
from tests.documents.papers.outcomes.stories import CHAPTERS, LAWS
from tests.documents.papers.outcomes.walks import OFFICE
from tests.support.internals import get_view

LAWFULLY_EARLIER = {
    # They say that the sequel is still open.
    ("prakualifikasi_ulang", "ba-pembuktian"),
    ("prakualifikasi_ulang", "ba-penetapan-kualifikasi"),
    # The answer is a response to them.
    ("hasil_pembahasan_reviu", "ba-reviu-dpp"),
    ("penawaran_lulus", "ba-evaluasi"),
    ("sebab_gagal", "ba-evaluasi"),
    ("sebab_gagal", "ba-klarifikasi-negosiasi"),
}


def withhold_answers(law, decision):
    """Yield a walk, its case without one answer to the decision, and that fact."""
    seen = set()
    for walk in choose_walks(law, decision).values():
        taken = next(one for one in walk.result.keputusan if one.id == decision)
        for fact in sorted(taken.fakta.keys() & walk.case.fakta.keys() - seen):
            case = render_walk(walk).case
            facts = {name: value for name, value in case["fakta"].items() if name != fact}
            waiting = OFFICE.prepare(case | {"fakta": facts})
            if fact in [one.fakta for one in waiting.result.menunggu]:
                seen.add(fact)
                yield walk, waiting, fact


def list_found(prepared, check):
    return {find_paper(one.tempat[0]) for one in get_view(prepared).findings if one.id == check}


def list_dependent(walk, waiting, fact, decision):
    """Return the papers of a waiting case that some answer makes false, or gives another conclusion."""
    view = get_view(waiting)
    dependent = set()
    for answer in walk.story.list_answers(view.regulation.fakta[fact], walk.law):
        if answer is None:
            continue
        answered = OFFICE.prepare(OFFICE.engine.answer(waiting.typed, fact, answer))
        dependent |= list_found(answered, FALSE_PREMISE)
        for paper in get_view(answered).productions:
            value = paper.conclusions.decisions.get(decision)
            if any(
                one.value == value and one.needs_branch for one in FIELDS.papers[paper.id].premises.get(decision, ())
            ):
                dependent.add((paper.id, paper.number))
    return dependent & {(one.id, one.number) for one in view.productions}


def try_dependent(law, decision):
    """Return what happens when a program issues each paper that depends on a withheld answer."""
    results = {}
    for walk, waiting, fact in withhold_answers(law, decision):
        for key in sorted(list_dependent(walk, waiting, fact, decision)):
            try:
                (paper,) = waiting.render(["{}.{}".format(*key)], final=True)
            except InputError:
                results[fact, key[0]] = "refused"
            else:
                is_warned = key in list_found(waiting, AWAITED_ANSWER) and "belum diambil" in paper.catatan
                results[fact, key[0]] = "warned" if is_warned else "silent"
    return results


def test_the_award_depends_on_the_answer_of_the_pa():
    assert try_dependent("peraturan-lkpp-3-2026", "jawaban-pa")["jawaban_pa", "ba-penetapan-pemenang"] == "refused"


@pytest.mark.lama
@pytest.mark.parametrize("sop", CHAPTERS)
@pytest.mark.parametrize("law", LAWS)
def test_no_paper_runs_silently_ahead_of_its_answer(law, sop):
    silent = []
    for decision in list_values(law, sop):
        silent += [key for key, result in try_dependent(law, decision).items() if result == "silent"]
    assert set(silent) <= LAWFULLY_EARLIER
