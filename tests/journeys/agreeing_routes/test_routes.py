"""Every route gives a drawn case the same outcome, or refuses it. `Office.decide` lacks none of its findings."""

from collections import Counter
from random import Random

import pytest

from pbj_rules.inputs.places import strip_indexes
from tests.journeys.agreeing_routes.cases import BYPASSED, EXTENDED, FURTHER_FIRM, ONE_LAW, bids
from tests.journeys.agreeing_routes.drawing import READ, draw_case
from tests.journeys.agreeing_routes.routes import Routes, find_decision
from tests.office.hosting.cases import PERBUP, create_office
from tests.support.trials import scale, sizes

OWN_QUORUM = "parameter: [{id: kuorum_penawaran, nilai: 2}, {id: kuorum_peserta, nilai: 4}]\n"
OF_LEFT_OUT = "metode-belum-dipilih"  # it finds that neither a method nor a count of bids is given
# The settings of each office, its rule files, and the laws that its cases name.
OFFICES = {
    "no law": ("", {}, [None, PERBUP, "berlaku", "perpres-16-2018", "perpres-12-2021", "perpres-46-2025"]),
    "one law": (ONE_LAW, {}, [None, None, PERBUP]),
    "own quorum": ("", {"parameter": OWN_QUORUM}, [None, PERBUP]),
}


@pytest.fixture(scope="module")
def offices(tmp_path_factory):
    return {
        name: Routes(create_office(tmp_path_factory.mktemp("undian") / "kantor", settings, **rules))
        for name, (settings, rules, _) in OFFICES.items()
    }


def summarize(answer):
    """Return what all routes must agree on: a refusal's code, or an outcome."""
    return (answer["nilai"], answer["hasil"]) if isinstance(answer, dict) else answer


def list_faults(routes, case, name, results):
    """Return what is wrong with one decision of a case, and how it ended."""
    decisions = routes.decide(name, case)
    lone, result = decisions["Office.decide"], results["prepare"]
    if isinstance(result, str):
        refusals = {*map(str, decisions.values()), *map(str, results.values())}
        return [] if refusals == {result} else [f"the whole case is refused, but not by all: {refusals}"], result
    whole = {route: one if isinstance(one, str) else find_decision(one, name) for route, one in results.items()}
    faults = []
    for answers in (decisions, whole):
        outcomes = {route: summarize(answer) for route, answer in answers.items()}
        if len(set(map(str, outcomes.values()))) > 1:
            faults.append(f"the routes differ: {outcomes}")
    for route in ("HTTP decide", "pbj decide", "pbj decide with values"):
        if decisions[route] != lone:
            faults.append(f"{route} adds other warnings or papers")
    taken = whole["prepare"]
    if isinstance(lone, str):
        if taken and lone != FURTHER_FIRM:
            faults.append(f"`{lone}`, although the whole case decides it")
        return faults, lone
    if taken is None and result["status"] != "menunggu":
        faults.append("it is answered, although the whole case ends without it")
    if taken and summarize(taken) != summarize(lone):
        faults.append(f"{summarize(lone)} alone, {summarize(taken)} in the whole case")
    if taken:
        prepared = routes.office.prepare(case).result.get_decision(name)
        about_held_papers = taken.get("peringatan", ())  # only a whole case has papers that wait
        if set(prepared.peringatan) != {*lone["peringatan"], *about_held_papers}:
            faults.append("the prepared case's decision has other warnings")
    if taken and not set(taken["naskah"]) <= set(lone["naskah"]):
        faults.append(f"papers {lone['naskah']} alone, {taken['naskah']} in the whole case")
    for finding in result.get("pemeriksaan", ()):
        is_read = not READ[name].isdisjoint(map(strip_indexes, finding["tempat"]))
        if (
            is_read
            and finding["id"] != OF_LEFT_OUT
            and not any(finding["pesan"] in text for text in lone["peringatan"])
        ):
            faults.append(f"`{finding['id']}` is missing")
    return faults, "answered"


@sizes("draws", 8, 200)
@pytest.mark.parametrize("office", OFFICES)
def test_the_routes_agree_on_drawn_cases(offices, office, draws):
    routes, faults, ends = offices[office], [], Counter()
    for seed in range(scale(draws // 4, draws)):
        case, names = draw_case(Random(f"{office} {seed}"), OFFICES[office][-1])
        results = routes.evaluate(case)
        for name in names:
            found, end = list_faults(routes, case, name, results)
            faults += [f"{seed} {name}: {fault}: {case}" for fault in found]
            ends[end] += 1
    assert not faults, "\n".join(faults)
    assert ends["answered"], ends
    assert ends[BYPASSED], ends


def test_a_columns_default_for_the_extension_is_refused_on_every_route(offices):
    decisions = offices["no law"].decide(EXTENDED, {"tanggal": "2026-11-16"} | bids(5, 0))
    assert set(decisions.values()) == {BYPASSED}
