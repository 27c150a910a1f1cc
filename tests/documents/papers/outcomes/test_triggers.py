"""Under every shipped law, a decision names each paper that its outcome triggers, and rendering it gives that paper."""

from typing import NamedTuple

import pytest

from pbj_rules.engine.language.tree import And, Compare, Not, OneOf, Operator, Symbol, symbols_of
from tests.documents.papers.outcomes.choosing import FIELDS, list_values
from tests.documents.papers.outcomes.stories import CHAPTERS, LAWS, STORIES, Story
from tests.documents.papers.outcomes.walks import OFFICE, search_walks
from tests.documents.reading_word import whole_text
from tests.support.trials import subset

PREFIX = "keputusan."


class Trigger(NamedTuple):
    """An outcome and its paper. ``row``: the row whose condition makes the paper; empty if its field file does."""

    decision: str
    value: str
    paper: str
    row: str = ""


# This outcome has a paper only where it sends the package back. Under these laws the case goes on instead.
NO_AGREEMENT = Trigger("swakelola-kesepakatan", "tanpa-kesepakatan", "catatan-metode")
NEEDING_NO_AGREEMENT = ["perpres-46-2025", "peraturan-lkpp-3-2026"]
# These laws exempt all e-purchasing from an HPS. The later ones exempt only an order as small as this.
ESTIMATED_ORDER = Trigger("kewajiban-hps", "wajib", "hps", "e-purchasing/4")
NEEDING_NO_ESTIMATE = ["perpres-16-2018", "perpres-12-2021"]
SMALL_ORDER = Story("e-purchasing", kind="barang", ceiling=50_000_000, method="e-purchasing")


def list_outcomes(law):
    """Return the values of each decision of a law."""
    values = {}
    for sop in CHAPTERS:
        for decision, listed in list_values(law, sop).items():
            values.setdefault(decision, set()).update(listed)
    return values


def list_field_triggers(law):
    outcomes = list_outcomes(law)
    triggers = set()
    for (decision, value), papers in FIELDS.triggered_by.items():
        if value in outcomes.get(decision, ()):
            triggers.update(Trigger(decision, value, paper) for paper, _ in papers)
    if law in NEEDING_NO_AGREEMENT:
        triggers.remove(NO_AGREEMENT)
    return triggers


def list_row_triggers(law):
    outcomes = list_outcomes(law)
    unasked = OFFICE.templates.files.keys() - FIELDS.on_request  # no decision names a paper on request
    triggers = set()
    for table in OFFICE.engine.regulations[law].sop.values():
        for row in table.baris.values():
            for document in row.dokumen:
                if document.jika is not None and document.id in unasked:
                    triggers.update(read_condition(row, document, outcomes))
    if law in NEEDING_NO_ESTIMATE:
        assert find_walk(law, ESTIMATED_ORDER) is None
        triggers.remove(ESTIMATED_ORDER)
    return triggers


def read_condition(row, document, outcomes):
    """Yield each outcome with which a row makes a document."""
    for symbol in symbols_of(document.jika):
        if not symbol.name.startswith(PREFIX):
            continue
        decision = symbol.name.removeprefix(PREFIX)
        for value in outcomes[decision]:
            if allows(document.jika, symbol, value):
                yield Trigger(decision, value, document.id, row.id)


def allows(condition, symbol, value):
    """Return whether a condition can hold while a decision has a value."""
    if symbol not in symbols_of(condition):
        return True
    match condition:
        case And(parts):
            return all(allows(part, symbol, value) for part in parts)
        case Not(part):
            return not allows(part, symbol, value)
        case OneOf(_, literals):
            return value in [literal.value for literal in literals]
        case Compare(Symbol(), Operator.EQ, literal):
            return value == literal.value
        case Compare(Symbol(), Operator.NE, literal):
            return value != literal.value
    raise AssertionError(f"teach this test to read {condition}")


def find_walk(law, trigger):
    """Return the first walk that comes to a trigger, or None."""
    for story in (*STORIES, SMALL_ORDER):
        for walk in search_walks(law, story):
            if reaches(walk.result, trigger):
                return walk
    return None


def reaches(result, trigger):
    if not list_decisions(result, trigger):
        return False
    if trigger.row:
        return (trigger.row, trigger.paper) in [(entry.baris, entry.id) for entry in result.dokumen]
    return FIELDS.papers[trigger.paper].extra.status in ("", result.status)


def list_decisions(result, trigger):
    return [taken for taken in result.keputusan if (taken.id, taken.nilai) == (trigger.decision, trigger.value)]


def find_fault(law, trigger):
    """Return what is wrong with a trigger; empty if nothing is."""
    walk = find_walk(law, trigger)
    if walk is None:
        return "no story reaches it: add a story or an answer to stories.yaml"
    prepared = OFFICE.prepare(walk.case)
    decision = list_decisions(prepared.result, trigger)[0]
    named = [name.partition(".")[0] for name in decision.naskah]
    if trigger.paper not in named:
        return f"the decision names {decision.naskah} in {walk.case.to_dict()}"
    papers = prepared.render(decision)
    rendered = [paper.id for paper in papers]
    if sorted(rendered) != sorted(named):
        return f"the decision names {decision.naskah}, but gives {rendered}"
    if not whole_text(papers[rendered.index(trigger.paper)].content).strip():
        return "the paper is empty"
    return ""


@pytest.mark.parametrize("list_triggers", [list_field_triggers, list_row_triggers])
@pytest.mark.parametrize("law", subset(LAWS, slice(None, None, 3)))
def test_a_decision_names_and_renders_the_paper_that_it_triggers(law, list_triggers):
    triggers = list_triggers(law)
    assert triggers
    faults = []
    for trigger in sorted(triggers):
        if fault := find_fault(law, trigger):
            faults.append(f"{trigger}: {fault}")
    assert faults == []


@pytest.mark.parametrize("law", NEEDING_NO_AGREEMENT)
def test_an_outcome_after_which_the_case_goes_on_does_not_name_the_note_of_its_return(law):
    decisions = []
    for story in (*STORIES, SMALL_ORDER):
        for walk in search_walks(law, story):
            if list_decisions(walk.result, NO_AGREEMENT):
                decisions += list_decisions(OFFICE.prepare(walk.case).result, NO_AGREEMENT)
    assert decisions
    for decision in decisions:
        assert NO_AGREEMENT.paper not in decision.naskah


def test_every_trigger_of_a_field_file_is_an_outcome_of_some_law():
    tested = set()
    for law in LAWS:
        tested.update((trigger.decision, trigger.value) for trigger in list_field_triggers(law))
    assert tested == set(FIELDS.triggered_by)
